"""The steps of which cases consist, and the parts of an answer that a step can compare."""

import socket
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, TypedDict, Unpack

Json = Any
Pick = Callable[[Json], Json]
Condition = Callable[[Json], bool]

# The port of registered services. It is bound and does not listen, so checks reach no program.
_RESERVED = socket.socket()
_RESERVED.bind(("127.0.0.1", 0))
PORT: int = _RESERVED.getsockname()[1]


@dataclass(frozen=True)
class Request:
    """An HTTP request. In path and body, {{NAME}} stands for a saved value."""

    method: str
    path: str
    # Text is sent as it is, other values as JSON.
    body: Json = None
    headers: Mapping[str, str] = field(default_factory=dict)
    # Saves parts of the answer by name: "header:NAME", or a path in the JSON such as "0/ID".
    save: Mapping[str, str] = field(default_factory=dict)
    # Selects the part of the JSON that is compared.
    pick: Pick | None = None
    # The request is repeated until the answer fulfils this condition, for a limited time.
    until: Condition | None = None
    # These requests are sent while this one waits.
    meanwhile: Sequence["Request"] = ()
    compared: bool = True


@dataclass(frozen=True)
class Query:
    """A DNS query."""

    name: str
    kind: str = "A"
    record_class: str = "IN"
    # The size of answers that the query offers with EDNS.
    edns: int | None = None
    cookie: bool = False
    tcp: bool = False
    # Compares only the number of records, where the server chooses among them.
    counted: bool = False
    compared: bool = True


@dataclass(frozen=True)
class Claim:
    """A statement about saved values, which must be true for both sides or for neither."""

    text: str
    holds: Callable[[Mapping[str, str]], bool]


@dataclass(frozen=True)
class Pause:
    """The time within which an agent must have passed a change on to the servers."""

    seconds: float


Step = Request | Query | Claim | Pause


class Case:
    """Steps that both sides take at the same time."""

    def __init__(self, title: str, *steps: Step, is_setup: bool = False) -> None:
        self.title = title
        self.steps = steps
        # Later cases depend on this one, so it runs with any selection.
        self.is_setup = is_setup


class Options(TypedDict, total=False):
    headers: Mapping[str, str]
    save: Mapping[str, str]
    pick: Pick
    until: Condition
    meanwhile: Sequence[Request]
    compared: bool


def get(path: str, **options: Unpack[Options]) -> Request:
    return Request("GET", path, **options)


def put(path: str, body: Json = None, **options: Unpack[Options]) -> Request:
    return Request("PUT", path, body, **options)


def delete(path: str, **options: Unpack[Options]) -> Request:
    return Request("DELETE", path, **options)


def register(service: Json, **options: Unpack[Options]) -> Request:
    return put("/v1/agent/service/register", service, **options)


def deregister(*ids: str) -> list[Request]:
    return [put("/v1/agent/service/deregister/" + one, compared=False) for one in ids]


def index_as(name: str) -> dict[str, str]:
    return {name: "header:X-Consul-Index"}


def has(count: int) -> Condition:
    return lambda answer: len(answer) == count


def fields(*names: str) -> Pick:
    return lambda answer: {name: answer.get(name) for name in names}


def checks_of(service_id: str) -> Pick:
    """Selects the checks of a service from a list, or from the agent's checks by id."""

    def pick(checks: Json) -> Json:
        if isinstance(checks, list):
            return [check for check in checks if check["ServiceID"] == service_id]
        return {key: check for key, check in checks.items() if check["ServiceID"] == service_id}

    return pick


def service_ids(entries: Json) -> Json:
    return [one["Service"]["ID"] if "Service" in one else one["ServiceID"] for one in entries]


def check_ids(checks: Json) -> Json:
    return sorted(check["CheckID"] for check in checks)


def size(answer: Json) -> Json:
    return len(answer) if isinstance(answer, list | str) else answer


def json_type(answer: Json) -> Json:
    return type(answer).__name__


def nothing(_: Json) -> Json:
    return None
