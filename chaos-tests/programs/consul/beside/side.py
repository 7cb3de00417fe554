"""Sends steps to one agent: Consul's or Rollcall's."""

import gzip
import http.client
import json
import re
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass, field

import dns.edns
import dns.exception
import dns.message
import dns.query

from steps import Claim, Condition, Json, Query, Request

HOST = "127.0.0.1"
TIMEOUT_SECONDS = 30
UNTIL_SECONDS = 6
POLL_SECONDS = 0.2
# Nothing shows that a blocking query has begun to wait. If it begins later, it is answered at
# once with the same content.
BEGIN_SECONDS = 0.7
PLACEHOLDER = re.compile(r"\{\{(\w+)\}\}")


@dataclass(frozen=True)
class Response:
    """An HTTP response. Without one, the status is 0 and the body has the cause."""

    status: int
    body: bytes
    # The names are in lower case.
    headers: dict[str, str] = field(default_factory=dict)
    seconds: float = 0

    def content(self) -> Json:
        """Returns the JSON of the body, or else its text."""
        try:
            return json.loads(self.body)
        except ValueError:
            return self.body.decode(errors="replace")

    def fulfils(self, condition: Condition) -> bool:
        try:
            return condition(self.content())
        except (LookupError, TypeError):
            return False

    def part(self, path: str) -> str:
        """Returns a part as Request.save names it, or "" if it is missing."""
        if path.startswith("header:"):
            return self.headers.get(path.removeprefix("header:").lower(), "")
        value = self.content()
        try:
            for name in path.split("/"):
                value = value[int(name) if isinstance(value, list) else name]
        except (LookupError, TypeError, ValueError):
            return ""
        return str(value)

    def __str__(self) -> str:
        text = self.body[:20_000].decode(errors="replace")
        return f"{self.status} in {self.seconds:.2f} s {json.dumps(self.headers)}\n{text}"


Answer = Response | dns.message.Message


class Side:
    """An agent on loopback, and the values saved from its answers."""

    def __init__(self, ports: str) -> None:
        self.http_port, self.dns_port = map(int, ports.split(","))
        self.saved: dict[str, str] = {}

    def version(self) -> str:
        return self._send(Request("GET", "/v1/agent/self")).part("Config/Version")

    def lacks_value(self, request: Request) -> bool:
        """Returns whether the request needs a value that an earlier answer did not contain."""
        names = PLACEHOLDER.findall(request.path + json.dumps(request.body))
        return not all(self.saved.get(name) for name in names)

    def take(self, step: Request | Query | Claim) -> Answer:
        if isinstance(step, Query):
            return self._resolve(step)
        if isinstance(step, Claim):
            return Response(200, json.dumps(step.holds(self.saved)).encode())
        response = self._send_with_others(step) if step.meanwhile else self._send_until(step)
        self.saved.update({name: response.part(path) for name, path in step.save.items()})
        return response

    def _send_with_others(self, request: Request) -> Response:
        with ThreadPoolExecutor(1) as pool:
            waiting = pool.submit(self._send, request)
            time.sleep(BEGIN_SECONDS)
            for other in request.meanwhile:
                self._send(other)
            return waiting.result()

    def _send_until(self, request: Request) -> Response:
        deadline = time.monotonic() + UNTIL_SECONDS
        response = self._send(request)
        while request.until and not response.fulfils(request.until) and time.monotonic() < deadline:
            time.sleep(POLL_SECONDS)
            response = self._send(request)
        return response

    def _send(self, request: Request) -> Response:
        body = None
        if request.body is not None:
            text = request.body if isinstance(request.body, str) else json.dumps(request.body)
            body = self._fill(text).encode()
        connection = http.client.HTTPConnection(HOST, self.http_port, timeout=TIMEOUT_SECONDS)
        start = time.monotonic()
        try:
            # A server may refuse a large body before it has read all of it.
            with suppress(BrokenPipeError, ConnectionResetError):
                connection.request(request.method, self._fill(request.path), body, request.headers)
            response = connection.getresponse()
            content = response.read()
        except (OSError, http.client.HTTPException) as error:
            return Response(0, repr(error).encode())
        finally:
            connection.close()
        headers = {name.lower(): value for name, value in response.getheaders()}
        if content and headers.get("content-encoding") == "gzip":
            content = gzip.decompress(content)
        return Response(response.status, content, headers, time.monotonic() - start)

    def _fill(self, text: str) -> str:
        return PLACEHOLDER.sub(lambda match: self.saved.get(match[1], ""), text)

    def _resolve(self, query: Query) -> Answer:
        message = dns.message.make_query(query.name + ".", query.kind, query.record_class)
        if query.edns:
            cookie: list[dns.edns.Option] = [dns.edns.CookieOption(b"12345678", b"")]
            message.use_edns(payload=query.edns, options=cookie if query.cookie else [])
        send = dns.query.tcp if query.tcp else dns.query.udp
        try:
            return send(message, HOST, TIMEOUT_SECONDS, self.dns_port)
        except (OSError, EOFError, dns.exception.DNSException) as error:
            return Response(0, repr(error).encode())
