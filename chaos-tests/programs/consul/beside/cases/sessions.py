"""Sessions, locks and transactions."""

import base64

from steps import (
    Case,
    Claim,
    Json,
    Pause,
    Request,
    delete,
    deregister,
    get,
    has,
    put,
    register,
    size,
)

ODD_SESSIONS: list[Json] = [
    None,
    {},
    {"TTL": "5s"},
    {"TTL": "10"},
    {"TTL": "24h"},
    {"TTL": 10},
    {"TTL": "0s"},
    {"LockDelay": "15s"},
    {"LockDelay": 15000000000},
    {"LockDelay": "61s"},
    {"LockDelay": "x"},
    {"Behavior": "delete"},
    {"Checks": []},
    {"Checks": ["serfHealth"]},
    {"Checks": None},
    {"NodeChecks": ["serfHealth"]},
    {"Node": "none"},
    {"Name": None},
    "[",
    {"ServiceChecks": [{"ID": "x"}]},
]


def created_and_shown(session: Json) -> list[Request]:
    return [
        put("/v1/session/create", session, save={"odd": "ID"}),
        get("/v1/session/info/{{odd}}"),
        put("/v1/session/destroy/{{odd}}", compared=False),
    ]


def encoded(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


def operation(verb: str, key: str, **more: Json) -> Json:
    return {"KV": {"Verb": verb, "Key": key, **more}}


CASES = [
    Case(
        "session: life",
        put(
            "/v1/session/create",
            {"Name": "lock", "TTL": "10s", "LockDelay": "1s", "Behavior": "release"},
            save={"s": "ID"},
        ),
        get("/v1/session/info/{{s}}"),
        get("/v1/session/list", pick=size),
        get("/v1/session/node/host1", pick=size),
        get("/v1/session/node/none", pick=size),
        put("/v1/session/renew/{{s}}"),
        put("/v1/kv/lock?acquire={{s}}", "me"),
        get("/v1/kv/lock"),
        put("/v1/kv/lock?acquire={{s}}", "me again"),
        get("/v1/kv/lock"),
        put("/v1/session/create", {"Name": "other"}, save={"t": "ID"}),
        put("/v1/kv/lock?acquire={{t}}", "other"),
        put("/v1/kv/lock", "without a session"),
        get("/v1/kv/lock"),
        put("/v1/kv/lock?release={{t}}", "x"),
        put("/v1/kv/lock?release={{s}}", "free"),
        get("/v1/kv/lock"),
        put("/v1/kv/lock?acquire={{t}}", "other"),
        delete("/v1/kv/lock"),
        get("/v1/kv/lock"),
        put("/v1/kv/lock?acquire=none", "x"),
        put("/v1/kv/lock?acquire=", "x"),
        put("/v1/kv/lock?release=none", "x"),
        put("/v1/kv/lock?acquire=8b081cb9-31c7-0748-f816-99c4bdcb1391", "x"),
        put("/v1/session/destroy/{{s}}"),
        put("/v1/session/destroy/{{s}}"),
        put("/v1/session/destroy/{{t}}"),
        get("/v1/session/info/{{s}}"),
        put("/v1/session/renew/{{s}}"),
        put("/v1/session/renew/none"),
        get("/v1/session/info/none"),
        get("/v1/session/info/"),
        put("/v1/session/renew/"),
        put("/v1/session/destroy/"),
        delete("/v1/kv/?recurse"),
    ),
    Case(
        "session: odd fields",
        *[step for session in ODD_SESSIONS for step in created_and_shown(session)],
    ),
    Case(
        "session: with the check of a service",
        register(
            {
                "ID": "sc-1",
                "Name": "sc",
                "Check": {"CheckID": "sc-check", "TTL": "600s", "Status": "passing"},
            }
        ),
        get("/v1/health/checks/sc", until=has(1)),
        put(
            "/v1/session/create",
            {"Checks": ["serfHealth", "sc-check"], "LockDelay": "1s"},
            save={"s": "ID"},
        ),
        put("/v1/kv/g?acquire={{s}}", "x"),
        put("/v1/agent/check/fail/sc-check"),
        Pause(1.5),
        get("/v1/session/info/{{s}}", pick=size),
        get("/v1/kv/g"),
        delete("/v1/kv/g"),
        put("/v1/session/destroy/{{s}}", compared=False),
        *deregister("sc-1"),
    ),
    Case(
        "session: ids",
        put("/v1/session/create", {}, save={"one": "ID"}),
        put("/v1/session/create", {}, save={"two": "ID"}),
        Claim("two ids begin alike", lambda saved: saved["one"][:8] == saved["two"][:8]),
        put("/v1/session/destroy/{{one}}", compared=False),
        put("/v1/session/destroy/{{two}}", compared=False),
    ),
    Case(
        "txn",
        put(
            "/v1/txn",
            [
                operation("set", "x/a", Value=encoded("1")),
                operation("set", "x/b", Value=encoded("2"), Flags=7),
                operation("get", "x/a"),
            ],
        ),
        put("/v1/txn", [operation("get", "x/none")]),
        put("/v1/txn", [operation("get-or-empty", "x/none")]),
        put("/v1/txn", [operation("get-tree", "none/")]),
        put("/v1/txn", [operation("cas", "x/a", Value=encoded("1"), Index=987654)]),
        put("/v1/txn", [operation("check-not-exists", "x/a")]),
        put("/v1/txn", [operation("check-index", "x/a", Index=987654)]),
        put(
            "/v1/txn",
            [
                operation(
                    "lock",
                    "x/a",
                    Value=encoded("1"),
                    Session="8b081cb9-31c7-0748-f816-99c4bdcb1391",
                )
            ],
        ),
        put("/v1/txn", [operation("lock", "x/a", Value=encoded("1"))]),
        put("/v1/session/create", {}, save={"s": "ID"}),
        put(
            "/v1/txn",
            [
                operation("lock", "x/l", Value=encoded("1"), Session="{{s}}"),
                operation("check-session", "x/l", Session="{{s}}"),
            ],
        ),
        put("/v1/txn", [operation("unlock", "x/l", Value=encoded("1"), Session="{{s}}")]),
        put("/v1/txn", [operation("delete", "x/a"), operation("delete", "x/none")]),
        put("/v1/txn", [operation("delete-tree", "x/")]),
        get("/v1/kv/x/q"),
        put("/v1/txn", [operation("jump", "x/a")]),
        put("/v1/txn", []),
        put("/v1/txn", ""),
        put("/v1/txn", {}),
        put("/v1/txn", [{}]),
        get("/v1/kv/x/n"),
        put("/v1/txn", [operation("set", "x/n", Value="not base64!")]),
        put("/v1/txn", [operation("set", f"x/m{i}", Value=encoded("1")) for i in range(65)]),
        put("/v1/txn", [operation("set", f"x/m{i}", Value=encoded("1")) for i in range(129)]),
        put("/v1/txn", [{"kv": {"verb": "set", "key": "x/low", "value": encoded("1")}}]),
        put(
            "/v1/txn", [{"Service": {"Verb": "get", "Node": "host1", "Service": {"ID": "shop-1"}}}]
        ),
        get("/v1/txn"),
        Request("POST", "/v1/txn", []),
        put("/v1/txn?stale", [operation("get", "x/n")]),
        put("/v1/session/destroy/{{s}}", compared=False),
        delete("/v1/kv/?recurse"),
    ),
]
