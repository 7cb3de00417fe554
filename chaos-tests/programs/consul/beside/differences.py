"""Describes how two answers differ, in lines of the form "WHAT: Consul's | Rollcall's"."""

import json
import re
from collections.abc import Iterator

import dns.flags
import dns.rcode
import dns.rdatatype
from dns.message import Message
from dns.rrset import RRset

from side import Answer, Response
from steps import Claim, Json, Query, Request

# The headers that client libraries read.
HEADERS = (
    "X-Consul-Index",
    "X-Consul-KnownLeader",
    "X-Consul-LastContact",
    "X-Consul-ContentHash",
    "X-Consul-Translate-Addresses",
    "X-Cache",
    "Content-Type",
    "Content-Encoding",
    "Allow",
    "Location",
)
ABSENT = "absent"
UUID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", re.IGNORECASE)
SECONDS_OF_UNIT = {"m": 60, "s": 1, "ms": 1e-3, "us": 1e-6}


def differences(step: Request | Query | Claim, consul: Answer, ours: Answer) -> Iterator[str]:
    if _status(consul) != _status(ours):
        # All other differences follow from this one.
        yield f"status: {_status(consul)} | {_status(ours)}"
    elif isinstance(step, Query) and isinstance(consul, Message) and isinstance(ours, Message):
        yield from _of_dns(step, consul, ours)
    elif isinstance(consul, Response) and isinstance(ours, Response):
        if consul.status == 0:
            yield f"no answer: {consul.content()} | {ours.content()}"
        elif isinstance(step, Request):
            yield from _of_http(step, consul, ours)
        else:
            yield from _of_json(consul.content(), ours.content(), "")


def abridged(value: Json, length: int = 200) -> str:
    text = UUID.sub("UUID", json.dumps(value, ensure_ascii=False))
    text = re.sub(r"(.)\1{30,}", r"\1…", text)
    return text if len(text) <= length else text[:length] + "…"


def _status(answer: Answer) -> str:
    return str(answer.status) if isinstance(answer, Response) else dns.rcode.to_text(answer.rcode())


def _of_http(request: Request, consul: Response, ours: Response) -> Iterator[str]:
    if consul.status >= 400:
        yield from _of_errors(consul.content(), ours.content())
        return
    for name in HEADERS:
        one, other = (answer.headers.get(name.lower(), ABSENT) for answer in (consul, ours))
        if one.replace(" ", "").lower() != other.replace(" ", "").lower():
            yield f"header {name}: {one} | {other}"
    if _ending(request, consul) != _ending(request, ours):
        yield f"ends: {_ending(request, consul)} | {_ending(request, ours)}"
    yield from _of_json(_compared_part(request, consul), _compared_part(request, ours), "")


def _of_errors(consul: Json, ours: Json) -> Iterator[str]:
    if isinstance(consul, dict | list):
        yield from _of_json(consul, ours, "")
    elif abridged(str(consul).strip()) != abridged(str(ours).strip()):
        yield f"error text: {abridged(consul)} | {abridged(ours)}"


def _ending(request: Request, response: Response) -> str:
    """Says whether a query waited as long as it was allowed to. Exact times depend on the load."""
    wait = re.search(r"[?&]wait=([^&]*)", request.path)
    parts = re.findall(r"([\d.]+)(ms|us|m|s)", wait[1]) if wait else []
    seconds = sum(float(count) * SECONDS_OF_UNIT[unit] for count, unit in parts)
    return "after the wait" if parts and response.seconds >= 0.95 * seconds else "early"


def _compared_part(request: Request, response: Response) -> Json:
    value = response.content()
    try:
        value = request.pick(value) if request.pick else value
    except (LookupError, TypeError, AttributeError, ValueError):
        return f"unexpected form: {abridged(value)}"
    if request.path.startswith("/v1/catalog/services") and isinstance(value, dict):
        # Consul returns the tags in random order.
        return {name: tags and sorted(tags) for name, tags in value.items()}
    return value


def _of_json(consul: Json, ours: Json, path: str) -> Iterator[str]:
    if isinstance(consul, dict) and isinstance(ours, dict):
        for name in consul | ours:
            if name in consul and name in ours:
                yield from _of_json(consul[name], ours[name], f"{path}.{name}")
            else:
                one, other = (abridged(v[name]) if name in v else ABSENT for v in (consul, ours))
                yield f"{path}.{name}: {one} | {other}"
    elif isinstance(consul, list) and isinstance(ours, list):
        if len(consul) != len(ours):
            one, other = (f"{len(v)} in {abridged(v)}" for v in (consul, ours))
            yield f"{path or 'body'}: {one} | {other}"
        else:
            for elements in zip(consul, ours, strict=True):
                yield from _of_json(*elements, f"{path}[]")
    elif consul != ours or isinstance(consul, bool) != isinstance(ours, bool):
        yield f"{path or 'body'}: {abridged(consul)} | {abridged(ours)}"


def _of_dns(query: Query, consul: Message, ours: Message) -> Iterator[str]:
    if consul.flags != ours.flags:
        yield f"flags: {dns.flags.to_text(consul.flags)} | {dns.flags.to_text(ours.flags)}"
    for section in ("answer", "authority", "additional"):
        one, other = (_records(getattr(message, section)) for message in (consul, ours))
        if len(one) != len(other) or (one != other and not query.counted):
            texts = (f"{len(records)} in {abridged(records[:3])}" for records in (one, other))
            yield f"{section}: {' | '.join(texts)}"


def _records(section: list[RRset]) -> list[str]:
    """Returns the records as resolvers use them: without order, and weights by their ratio."""
    records = [(rrset, record) for rrset in section for record in rrset]
    weights = [record.weight for rrset, record in records if rrset.rdtype == dns.rdatatype.SRV]
    texts = set()
    for rrset, record in records:
        data = record.to_text()
        if rrset.rdtype == dns.rdatatype.SOA:
            data = str(record.mname)
        elif rrset.rdtype == dns.rdatatype.SRV:
            ratio = round(record.weight / max(1, min(weights)))
            data = f"{record.priority} {ratio} {record.port} {record.target}"
        elif "consul-network-segment=" in data:
            continue
        text = f"{str(rrset.name).lower()} {rrset.ttl} {rrset.rdtype.name} {data}"
        # Both forms of the name of an address resolve on both sides.
        texts.add(text.replace(".addr.dc1.consul.", ".addr.consul."))
    return sorted(texts)
