"""Lookups of services with their parameters, and blocking queries."""

from urllib.parse import quote

from steps import (
    PORT,
    Case,
    Pause,
    Request,
    check_ids,
    deregister,
    get,
    has,
    index_as,
    nothing,
    put,
    register,
    service_ids,
    size,
)


def shop(number: int, tags: list[str], env: str, status: str) -> Request:
    service = {
        "ID": f"shop-{number}",
        "Name": "shop",
        "Port": PORT + number,
        "Address": f"127.0.0.{10 + number}",
        "Tags": tags,
        "Meta": {"version": str(number), "env": env},
        "Check": {"TTL": "600s", "Status": status},
    }
    return register(service, compared=False)


def where(expression: str) -> str:
    return "filter=" + quote(expression)


SHOP = [
    shop(0, ["v1", "blue", "primary"], "prod", "passing"),
    shop(1, ["v2", "blue"], "prod", "passing"),
    shop(2, ["v2", "green"], "test", "critical"),
    shop(3, [], "test", "warning"),
]


CASES = [
    Case("a service to ask for", *SHOP, Pause(2), is_setup=True),
    Case(
        "lookups: of a service",
        get("/v1/health/service/shop", until=has(4), pick=service_ids),
        Pause(1),
        *[
            get("/v1/health/service/shop?" + query, pick=service_ids)
            for query in [
                "passing",
                "passing=false",
                "passing=0",
                "passing=",
                "passing=no",
                "tag=v2",
                "tag=V2",
                "tag=",
                "tag=none",
                "near=_agent",
                "near=host1",
                "node-meta=x:y",
                "node-meta=zone:z",
                "dc=dc1",
                "dc=dc2",
                "dc=",
                "stale",
                "cached",
                "stale&consistent",
                "stale=&passing=1",
                "consistent=true",
                "token=",
                "ns=default",
                "merge-central-config",
                "state=passing",
                where("Service.Meta.env == prod"),
                where('Service.Meta.env == "prod"'),
                where(f'"v2" in Service.Tags and Service.Port == {PORT + 1}'),
                where(f"Service.Port == {PORT + 1}"),
                where('Service.Address == "127.0.0.11"'),
                where("Node.Node == host1"),
                where("Node.Datacenter == dc1"),
                where("Checks.Status == critical"),
                where("Service.Meta is not empty"),
                where("env in Service.Meta"),
                where("Service.Tags is empty"),
                where("Service.Service == shop"),
                where("Service.Colour == 1"),
                where("Service.Weights.Passing == 1"),
            ]
        ],
    ),
    Case(
        "lookups: of the catalog",
        *[
            get("/v1/catalog/service/shop?" + query, pick=service_ids)
            for query in [
                "tag=v2",
                "tag=v2&tag=blue",
                "near=_agent",
                "dc=dc2",
                where('"blue" in ServiceTags'),
                where(f"ServicePort == {PORT + 1}"),
                where('NodeMeta.env == "stg"'),
                where("Node == host1"),
                where('ServiceTags contains "blue"'),
                where("ServiceName == shop"),
            ]
        ],
    ),
    Case(
        "lookups: lists",
        get("/v1/catalog/services?node-meta=env:x"),
        get("/v1/catalog/services?" + where('NodeMeta.env == "stg"')),
        get("/v1/catalog/services?dc=none"),
        get("/v1/catalog/services?stale=&wait=1000ms"),
        get("/v1/catalog/nodes?node-meta=env:x"),
        get("/v1/catalog/nodes?near=_agent"),
        get("/v1/catalog/node/host1", pick=lambda n: dict(n, Services=sorted(n["Services"]))),
        get("/v1/catalog/node/127.0.0.1"),
        get("/v1/catalog/node/none"),
        get("/v1/health/node/host1", pick=check_ids),
        get("/v1/health/state/passing", pick=check_ids),
        get("/v1/health/state/warning", pick=check_ids),
        get("/v1/health/state/any", pick=check_ids),
        get("/v1/health/state/any?near=_agent&node-meta=a:b"),
        get("/v1/health/state/"),
        get("/v1/health/state/any?" + where("ServiceName == shop"), pick=check_ids),
        get("/v1/health/checks/shop?" + where("Status == critical"), pick=check_ids),
        get("/v1/health/connect/shop"),
        get("/v1/health/ingress/shop"),
        get("/v1/agent/services?" + where("Service == shop"), pick=sorted),
        get("/v1/agent/checks?" + where("Status == critical"), pick=sorted),
        get("/v1/health/service/"),
        get("/v1/health/checks/"),
    ),
    Case(
        "waiting: edge cases",
        get("/v1/health/service/shop", save=index_as("i"), pick=size),
        *[
            get("/v1/health/service/shop?" + q, pick=size)
            for q in [
                "index=0&wait=2s",
                "index={{i}}&wait=2s",
                "index={{i}}&wait=1500ms",
                "index={{i}}&wait=0m2s",
                "index={{i}}&wait=1.0621795654296875s",  # as Patroni sends it
                "index={{i}}&wait=2000000us",
                "index=-1&wait=1s",
                "index=abc",
                "index=1.5",
                "wait=2s",
                "index=999999999&wait=2s",
                "index={{i}}&wait=2s&cached",
                "index={{i}}&wait=2s&consistent",
                "index={{i}}&wait=1s&passing&tag=v2",
            ]
        ],
        get("/v1/health/service/never", save=index_as("n")),
        get("/v1/health/service/never?index={{n}}&wait=2s"),
        get("/v1/kv/never", save=index_as("k")),
        get("/v1/kv/never?index={{k}}&wait=2s"),
        get("/v1/kv/never/?recurse&index={{k}}&wait=2s"),
        get("/v1/catalog/services", save=index_as("s"), pick=nothing),
        get("/v1/catalog/services?index={{s}}&wait=2s", pick=nothing),
        get("/v1/catalog/nodes", save=index_as("m"), pick=nothing),
        get("/v1/health/state/any", save=index_as("h"), pick=nothing),
        get("/v1/health/state/any?index={{h}}&wait=2s", pick=nothing),
        get("/v1/session/list", save=index_as("e")),
        get("/v1/session/list?index={{e}}&wait=2s"),
    ),
    Case(
        "waiting: ends with a change",
        get("/v1/health/service/shop", save=index_as("i"), pick=size),
        get(
            "/v1/health/service/shop?index={{i}}&wait=6s",
            pick=size,
            meanwhile=[register({"ID": "shop-9", "Name": "shop", "Port": PORT})],
        ),
        get("/v1/health/service/shop", save=index_as("i"), pick=size),
        get(
            "/v1/health/service/shop?index={{i}}&wait=6s", pick=size, meanwhile=deregister("shop-9")
        ),
        get("/v1/health/service/shop", save=index_as("i"), pick=size),
        get(
            "/v1/health/service/shop?index={{i}}&wait=3s",
            pick=size,
            meanwhile=[register({"Name": "unrelated", "Port": PORT})],
        ),
        get("/v1/health/service/shop", save=index_as("i"), pick=size),
        get(
            "/v1/health/service/shop?index={{i}}&wait=6s",
            pick=size,
            meanwhile=[put("/v1/agent/check/fail/service:shop-0")],
        ),
        get("/v1/catalog/services", save=index_as("s"), pick=nothing),
        get(
            "/v1/catalog/services?index={{s}}&wait=3s",
            pick=nothing,
            meanwhile=[put("/v1/agent/check/pass/service:shop-0")],
        ),
        get("/v1/catalog/services", save=index_as("s"), pick=nothing),
        get(
            "/v1/catalog/services?index={{s}}&wait=6s",
            pick=nothing,
            meanwhile=deregister("unrelated"),
        ),
        get("/v1/agent/service/shop-0", save={"hash": "header:X-Consul-ContentHash"}, pick=nothing),
        get("/v1/agent/service/shop-0?hash={{hash}}&wait=2s", pick=nothing),
    ),
]
