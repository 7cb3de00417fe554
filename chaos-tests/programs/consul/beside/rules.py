"""The differences that are allowed. Any other difference fails the check."""

import re
from dataclasses import dataclass
from pathlib import Path

PAGE = "docs/consul.md"
SECTION = "## Differences from Consul"
NUMBER = r"[1-9]\d*"
FAILED_PROBE = r'".*(?i:refused|expired|port|URL).*"'
ACCEPTED = r"^status: 400 \| 200$"


@dataclass(frozen=True)
class Rule:
    """Allows a difference in the answers to some requests. Both are regular expressions.

    The text of a request ends with the title of its case, as in the report.
    """

    name: str
    request: str
    difference: str

    def allows(self, request: str, difference: str) -> bool:
        return bool(re.search(self.request, request) and re.search(self.difference, difference))


# Two installations of Consul differ in the same ways, or programs do not read the text.
INCIDENTAL = [
    Rule("counters", "", rf"(\.|Create|Modify|X-Consul-)Index: {NUMBER} \| {NUMBER}$"),
    Rule("counters", "", r"(X-Consul-|\.)LastContact: \d+ \| \d+$"),
    Rule("ids", "", r': "UUID" \| "UUID"$'),
    Rule("ids", "", r'ContentHash: "?[0-9a-f]{8,}"? \| "?[0-9a-f]{8,}"?$'),
    Rule("ports", "/v1/status/", r'"127\.0\.0\.1:\d+" \| "127\.0\.0\.1:\d+"$'),
    Rule("ports", "/v1/agent/(self|members)", r'[Pp]ort: "?\d+"? \| "?\d+"?$'),
    # Programs look for these words in errors.
    Rule("error texts", "", r"^error text: (?![^|]*(?i:invalid session|Session TTL))"),
    Rule("error texts", "", r"^error text: [^|]*((?i:invalid session|Session TTL)).* \| .*\1"),
    # The agents probe at different times, so only one of them may have seen the failure yet.
    Rule("error texts", "", rf'\.Output: (""|{FAILED_PROBE}) \| (""|{FAILED_PROBE})$'),
    Rule("error texts", "/v1/txn", r'^\.Errors\[\]\.What: ".+" \| ".+"$'),
]

# The name of each rule is that of an item in the manual, which gives the reason.
LISTED = [
    Rule("Service mesh", r"^DNS \S+\.virtual\.consul ", r"^status: NOERROR \| NXDOMAIN$"),
    Rule("Operations", "^GET /v1/snapshot", r"^status: 200 \| 404$"),
    Rule(
        "Operations",
        "^GET /v1/agent/self ",
        r"^\.(Coord|DebugConfig[\w.]*|Member\.Tags\.\w+|Stats\.[\w.]+): .* \| absent$",
    ),
    # Consul's only agent is also its server.
    Rule(
        "Operations",
        "^GET /v1/agent/self ",
        r'\.([Ss]erver: "?true"? \| "?false"?|role: "consul" \| "node")$',
    ),
    Rule("Web pages", r'"Host": "consul\.example\.com"|"Origin"', r"^status: 200 \| 403$"),
    Rule("More is accepted", r'/register .*("Port": "|"Passing": ["0]|After": "(1d)?")', ACCEPTED),
    Rule("More is accepted", r'/register .*("Colour"|"Namespace"|"Meta": \{"a)', ACCEPTED),
    Rule("More is accepted", r"\?ns=", ACCEPTED),
    Rule("More is accepted", "^HEAD ", r"^status: 405 \| 200$"),
    Rule("More is accepted", '/session/create {"TTL": "5s"}', r"^status: 500 \| 200$"),
    Rule(
        "More is accepted",
        r"^GET /v1/agent/(checks|services) .*(Deregister|unknown field|meta |weight 0|namespace)",
        r"^\.(service:chk-1|bad): absent \| ",
    ),
    Rule("More is accepted", "^GET /v1/agent/service/r-text ", r"^status: 404 \| 200$"),
    Rule("Lock index", "^GET /v1/kv/lock ", rf"\.LockIndex: 0 \| {NUMBER}$"),
    Rule("Blocking queries", r"[?&]cached", r"^header X-Cache: HIT \| MISS$"),
    Rule(
        "DNS answers",
        r"^DNS dmany\S+ IN (A|SRV)( edns=1232)? \(",
        r"^(answer: \d+ in .* \| [1-9]\d in |additional: |flags: QR AA RD \| QR AA TC RD$)",
    ),
]

NEW_FIELDS = [
    "Backend",
    "BuildDate",
    "Datacenter",
    "ExposedPort",
    "GRPC",
    "GRPCUseTLS",
    "Interval",
    "Mode",
    "NotModified",
    "OSService",
    "Peer",
    "PeerName",
    "PrimaryDatacenter",
    "ResultsFilteredByACLs",
    "ServiceSocketPath",
    "Targets",
    "Timeout",
    "TLSServerName",
    "UDP",
]

# Consul 1.8, the version in Debian, differs from 1.14 in these ways. Rollcall answers like 1.14.
OLD_CONSUL = [
    Rule("new fields", "", rf"\.({'|'.join(NEW_FIELDS)}): absent \| "),
    Rule("new fields", "/v1/agent/self|/v1/agent/members", r"\.([Vv]ersion\w*|build|ft_\w+): "),
    Rule("new fields", "/v1/health/service/r-least", r"\.Port: 0 \| absent$"),
    Rule("new fields", "/v1/(txn|query)", r"^\.Index: 0 \| \d+$"),
    Rule(
        "new checks",
        "/register .*(TLSServerName|H2PING|UDP|FailuresBeforeWarning|SocketPath)",
        r"^status: 400 \| 200$",
    ),
    Rule(
        "new checks",
        "/v1/agent/checks .*(TLSServerName|H2PING|UDP|FailuresBeforeWarning)",
        r"^\.service:chk-1: absent \| ",
    ),
    Rule("new checks", "/v1/agent/services ", r"^\.bad: absent \| .*SocketPath"),
    Rule(
        "unknown ids",
        r"/(check/(pass|warn)|service/deregister|session/renew)/",
        r"^status: 500 \| 404$",
    ),
    Rule("unknown ids", r"/deregister/(none|d-1) ", r"^status: 200 \| 404$"),
    Rule("unknown ids", "/v1/session/info/none", r"^status: 500 \| 200$"),
    Rule("filter of the list", r"/v1/catalog/services\?filter=", r" \| absent$"),
    Rule("transactions", "/v1/txn .*get-or-empty", r"^status: 409 \| 200$"),
    Rule("transactions", "/v1/txn .*x/m0", r"^status: 413 \| 200$"),
    Rule("small answers", "gzip", r"^header Content-Encoding: gzip \| absent$"),
    Rule("intentions without a mesh", "^GET /v1/connect/intentions ", r"^status: 200 \| 500$"),
    Rule("new names", "^GET /v1/peerings ", r"^status: 404 \| 200$"),
    Rule("new names", r"^DNS \S+\.dc\.consul ", r"^status: NXDOMAIN \| NOERROR$"),
]


def for_version(version: str) -> list[Rule]:
    """Returns the rules beside this version of Consul. The first one that applies counts."""
    is_old = [int(part) for part in version.split(".")[:2]] < [1, 14]
    return INCIDENTAL + (OLD_CONSUL if is_old else []) + LISTED


def missing_in_manual() -> list[str]:
    """Returns the names of listed differences for which the manual has no item."""
    page = (Path(__file__).parents[4] / PAGE).read_text()
    section = page.partition(SECTION)[2].partition("\n## ")[0]
    items = re.findall(r"^- \*\*(.+?)[.:]?\*\*", section, re.MULTILINE)
    return sorted({rule.name for rule in LISTED} - set(items))
