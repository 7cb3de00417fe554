"""What programs ask when they start, while nothing is registered."""

from steps import Case, get, json_type

CASES = [
    Case("start: self", get("/v1/agent/self")),
    Case(
        "start: leader, peers, datacenters",
        get("/v1/status/leader"),
        get("/v1/status/peers"),
        get("/v1/catalog/datacenters"),
    ),
    Case(
        "start: members and other pages of the agent",
        get("/v1/agent/members"),
        get("/v1/agent/members?wan=1"),
        get("/v1/agent/metrics", pick=json_type),
        get("/v1/agent/version"),
    ),
    Case(
        "start: nothing there yet",
        get("/v1/agent/checks"),
        get("/v1/catalog/services"),
        get("/v1/health/state/any"),
        get("/v1/health/service/none"),
        get("/v1/health/checks/none"),
        get("/v1/kv/?recurse"),
    ),
]
