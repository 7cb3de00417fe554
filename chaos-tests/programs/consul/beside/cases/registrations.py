"""Registrations at the agent, in usual and unusual forms."""

from steps import PORT, Case, Json, checks_of, deregister, fields, get, has, put, register

CHECKS: dict[str, Json] = {
    "TTL": {"TTL": "15s"},
    "TTL as a number": {"TTL": 15000000000},
    "TTL negative": {"TTL": "-15s"},
    "HTTP": {"HTTP": f"http://127.0.0.1:{PORT}/x", "Interval": "10s", "Timeout": "1s"},
    "HTTP, interval without unit": {"HTTP": f"http://127.0.0.1:{PORT}/x", "Interval": "10"},
    "HTTP, short interval": {"HTTP": f"http://127.0.0.1:{PORT}/x", "Interval": "100ms"},
    "HTTP without interval": {"HTTP": f"http://127.0.0.1:{PORT}/x"},
    "HTTP without scheme": {"HTTP": f"127.0.0.1:{PORT}/x", "Interval": "10s"},
    "HTTP with TLSSkipVerify and TLSServerName": {
        "HTTP": f"https://127.0.0.1:{PORT}/x",
        "Interval": "10s",
        "TLSSkipVerify": True,
        "TLSServerName": "x",
    },
    "HTTP with OutputMaxSize": {
        "HTTP": f"http://127.0.0.1:{PORT}/x",
        "Interval": "10s",
        "OutputMaxSize": 100,
    },
    "HTTP and TTL": {"HTTP": f"http://127.0.0.1:{PORT}/x", "Interval": "10s", "TTL": "15s"},
    "HTTP and TCP": {
        "HTTP": f"http://127.0.0.1:{PORT}/x",
        "TCP": f"127.0.0.1:{PORT}",
        "Interval": "10s",
    },
    "TCP without port": {"TCP": "127.0.0.1", "Interval": "10s"},
    "TCP of a name": {"TCP": f"localhost:{PORT}", "Interval": "10s", "Timeout": "500ms"},
    "gRPC of a service": {
        "GRPC": f"127.0.0.1:{PORT}/my.Service",
        "Interval": "10s",
        "GRPCUseTLS": False,
    },
    "Args": {"Args": ["true"], "Interval": "10s"},
    "alias": {"AliasService": "full-1"},
    "H2PING": {"H2PING": f"127.0.0.1:{PORT}", "Interval": "10s", "H2PingUseTLS": False},
    "UDP": {"UDP": f"127.0.0.1:{PORT}", "Interval": "10s"},
    "HTTP with FailuresBeforeWarning": {
        "HTTP": f"http://127.0.0.1:{PORT}/x",
        "Interval": "10s",
        "FailuresBeforeWarning": 1,
        "FailuresBeforeCritical": 3,
        "DisableRedirects": True,
    },
    "Deregister in days": {"TTL": "15s", "DeregisterCriticalServiceAfter": "1d"},
    "Deregister empty": {"TTL": "15s", "DeregisterCriticalServiceAfter": ""},
    "unknown status": {"TTL": "15s", "Status": "up"},
    "status maintenance": {"TTL": "15s", "Status": "maintenance"},
    "unknown field": {"TTL": "15s", "Colour": "red"},
    "only a name": {"Name": "x"},
}

ODD_SERVICES: dict[str, Json] = {
    "no name": {"ID": "x"},
    "text": '"x"',
    "no JSON": "{",
    "nothing": "",
    "blank in the name": {"Name": "my service"},
    "underscore in the name": {"Name": "my_service"},
    "dot in the name": {"Name": "my.service"},
    "long name": {"Name": "n" * 200},
    "port -1": {"Name": "bad", "Port": -1},
    "address of a name": {"Name": "bad", "Address": "db.localhost", "Port": PORT},
    "address with underscore": {"Name": "bad", "Address": "my_db.localhost", "Port": PORT},
    "address with blank": {"Name": "bad", "Address": "127.0.0.1 ", "Port": PORT},
    "address that is a URL": {"Name": "bad", "Address": "http://127.0.0.1", "Port": PORT},
    "tag of a number": {"Name": "bad", "Tags": [1]},
    "empty tag": {"Name": "bad", "Tags": ["", "a"]},
    "tag with comma and umlaut": {"Name": "bad", "Tags": ["ä,b", "urlprefix-/x strip=/x"]},
    "long tag": {"Name": "bad", "Tags": ["t" * 5000]},
    "meta key with a dot": {"Name": "bad", "Meta": {"a.b": "1"}},
    "meta of 513 bytes": {"Name": "bad", "Meta": {"a": "x" * 513}},
    "65 pairs": {"Name": "bad", "Meta": {f"k{i}": "x" for i in range(65)}},
    "64 pairs": {"Name": "bad", "Meta": {f"k{i}": "x" for i in range(64)}},
    "40 pairs of 512": {"Name": "bad", "Meta": {f"k{i}": "x" * 512 for i in range(40)}},
    "weight 0": {"Name": "bad", "Weights": {"Passing": 0, "Warning": 0}},
    "connect proxy": {
        "Name": "bad-proxy",
        "Kind": "connect-proxy",
        "Port": PORT,
        "Proxy": {"DestinationServiceName": "x"},
    },
    "sidecar": {"Name": "bad", "Port": PORT, "Connect": {"SidecarService": {}}},
    "unknown field": {"Name": "bad", "Colour": "red"},
    "namespace": {"Name": "bad", "Namespace": "default"},
    "id with a slash and blanks": {"Name": "bad", "ID": "a/b c"},
    "socket": {"Name": "bad", "SocketPath": "/run/x.sock"},
}


def with_check(title: str, check: Json) -> Case:
    return Case(
        "check: " + title,
        register({"ID": "chk-1", "Name": "chk", "Port": PORT, "Check": check}),
        get("/v1/agent/checks", pick=checks_of("chk-1")),
        *deregister("chk-1"),
    )


def odd_registration(title: str, service: Json) -> Case:
    return Case(
        "odd registration: " + title,
        register(service),
        get("/v1/agent/services", pick=odd_services),
        *deregister("bad", "bad-proxy", "bad-sidecar-proxy", "a/b%20c"),
        *deregister("my%20service", "my_service", "my.service", "n" * 200),
    )


def odd_services(services: Json) -> Json:
    return {
        key: one for key, one in services.items() if one["Service"].startswith(("bad", "my", "n"))
    }


def check_ids_of_again(checks: Json) -> Json:
    return sorted(checks_of("again")(checks))


CASES = [
    Case(
        "register: least",
        register({"Name": "r-least"}),
        get("/v1/agent/service/r-least"),
        get("/v1/agent/services", pick=fields("r-least")),
        get("/v1/health/service/r-least", until=has(1)),
        get("/v1/catalog/service/r-least", until=has(1)),
        get("/v1/health/checks/r-least"),
    ),
    Case(
        "register: all fields",
        register(
            {
                "ID": "full-1",
                "Name": "full",
                "Tags": ["a", "B", "x=1"],
                "Address": "127.0.0.9",
                "Port": PORT,
                "Meta": {"version": "1.2", "Owner_Team": "x", "k-1": ""},
                "EnableTagOverride": True,
                "Weights": {"Passing": 10, "Warning": 2},
                "TaggedAddresses": {
                    "lan": {"address": "127.9.9.9", "port": PORT + 1},
                    "wan": {"Address": "127.1.2.3", "Port": PORT},
                },
                "Checks": [
                    {"Name": "alive", "TTL": "30s", "Status": "passing", "Notes": "a note"},
                    {
                        "CheckID": "full-second",
                        "TTL": "1m",
                        "Status": "passing",
                        "DeregisterCriticalServiceAfter": "90m",
                    },
                ],
            }
        ),
        get("/v1/agent/service/full-1"),
        get("/v1/agent/services", pick=fields("full-1")),
        get("/v1/agent/checks", pick=checks_of("full-1")),
        get("/v1/health/service/full", until=lambda entries: len(entries[0]["Checks"]) >= 2),
        get("/v1/catalog/service/full"),
        get("/v1/health/checks/full"),
        get("/v1/catalog/services", pick=fields("full")),
    ),
    Case(
        "register: numbers as text",
        register({"Name": "r-text", "Port": str(PORT)}),
        get("/v1/agent/service/r-text"),
        register({"Name": "r-text2", "Port": float(PORT)}),
        register({"Name": "r-text3", "Port": "x"}),
        register({"Name": "r-text4", "Weights": {"Passing": "5", "Warning": "1"}}),
        *deregister("r-text", "r-text2", "r-text4"),
    ),
    *[with_check(title, check) for title, check in CHECKS.items()],
    Case(
        "register: two checks without names",
        register(
            {
                "ID": "two-1",
                "Name": "two",
                "Port": PORT,
                "Checks": [{"TTL": "15s"}, {"TCP": f"127.0.0.1:{PORT}", "Interval": "10s"}],
            }
        ),
        get("/v1/agent/checks", pick=checks_of("two-1")),
        *deregister("two-1"),
    ),
    Case(
        "register: the same id of a check twice",
        register(
            {
                "ID": "dup-1",
                "Name": "dup",
                "Checks": [{"CheckID": "x", "TTL": "15s"}, {"CheckID": "x", "TTL": "15s"}],
            }
        ),
        *deregister("dup-1"),
    ),
    *[odd_registration(title, service) for title, service in ODD_SERVICES.items()],
    Case(
        "register: again with other checks",
        register({"Name": "again", "Check": {"CheckID": "one", "TTL": "15s"}}),
        register({"Name": "again", "Check": {"CheckID": "two", "TTL": "15s"}}),
        get("/v1/agent/checks", pick=check_ids_of_again),
        put(
            "/v1/agent/service/register?replace-existing-checks=true",
            {"Name": "again", "Check": {"CheckID": "three", "TTL": "15s"}},
        ),
        get("/v1/agent/checks", pick=check_ids_of_again),
        register({"Name": "again"}),
        get("/v1/agent/checks", pick=check_ids_of_again),
        *deregister("again"),
    ),
    Case(
        "register: two names with one id",
        register({"ID": "moved", "Name": "before", "Port": PORT}),
        get("/v1/health/service/before", until=has(1)),
        register({"ID": "moved", "Name": "after", "Port": PORT}),
        get("/v1/health/service/after", until=has(1)),
        get("/v1/health/service/before", until=has(0)),
        *deregister("moved"),
    ),
    Case(
        "fabio 1.6.9 and older registers itself",
        register(
            {
                "ID": "fabio-1",
                "Name": "fabio",
                "Port": PORT,
                "Address": "127.0.0.1",
                "Checks": [
                    {
                        "CheckID": "fabio-1-ttl",
                        "TTL": "15s",
                        "DeregisterCriticalServiceAfter": "1m0s",
                    },
                    {
                        "HTTP": f"http://[127.0.0.1]:{PORT}/health",
                        "Interval": "1s",
                        "Timeout": "3s",
                    },
                ],
            }
        ),
        *deregister("fabio-1"),
    ),
]
