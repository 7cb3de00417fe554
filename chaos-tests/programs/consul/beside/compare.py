"""Sends the same requests to an agent of Consul and to one of Rollcall, and prints what differs.

bin/drill consul-check --beside starts both, and runs this program.
"""

import argparse
import json
import sys
import time
from collections import Counter, defaultdict
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from typing import TextIO

import rules
from cases import CASES
from differences import abridged, differences
from side import Answer, Side
from steps import Case, Claim, Pause, Query, Request

# The most answers that may have a difference that the manual lists.
LISTED_MAX = 35
# On a busy machine a change may arrive late on one side. So a read that differs is repeated, and
# the whole run has this many repeats.
REPEATS_OF_READ = 3
REPEATS_OF_RUN = 60
REPEAT_SECONDS = 1


@dataclass(frozen=True)
class Result:
    """The comparison of two answers."""

    request: str
    # Each difference, with the rule that allows it.
    differences: dict[str, rules.Rule | None]

    def unexplained(self) -> list[str]:
        return [text for text, rule in self.differences.items() if rule is None]

    def needs(self, group: list[rules.Rule]) -> list[rules.Rule]:
        """Returns the rules of a group that this answer needs."""
        return [rule for rule in group if rule in self.differences.values()]


class Comparison:
    def __init__(self, consul: Side, ours: Side, answers: TextIO) -> None:
        self.sides = (consul, ours)
        self.answers = answers
        self.pool = ThreadPoolExecutor(len(self.sides))
        self.repeats_left = REPEATS_OF_RUN
        self.version = consul.version()
        self.rules = rules.for_version(self.version)

    def run(self, case: Case) -> Iterator[Result]:
        for step in case.steps:
            if isinstance(step, Pause):
                time.sleep(step.seconds)
            elif isinstance(step, Claim) or self._is_compared(step):
                yield self._compare_with_repeats(case, step)
            else:
                self._take(step)

    def _is_compared(self, step: Request | Query) -> bool:
        # If a side lacks a value, the answer that should have contained it has shown that.
        lacks = isinstance(step, Request) and any(side.lacks_value(step) for side in self.sides)
        return step.compared and not lacks

    def _compare_with_repeats(self, case: Case, step: Request | Query | Claim) -> Result:
        result = self._compare(case, step)
        for _ in range(min(REPEATS_OF_READ, self.repeats_left) if _is_read(step) else 0):
            if not result.unexplained():
                break
            self.repeats_left -= 1
            time.sleep(REPEAT_SECONDS)
            result = self._compare(case, step)
        return result

    def _compare(self, case: Case, step: Request | Query | Claim) -> Result:
        consul, ours = self._take(step)
        request = f"{_describe(step)} ({case.title})"
        print(f"--- {request}\nConsul: {consul}\nRollcall: {ours}", file=self.answers)
        return Result(
            request,
            {
                text: next((rule for rule in self.rules if rule.allows(request, text)), None)
                for text in differences(step, consul, ours)
            },
        )

    def _take(self, step: Request | Query | Claim) -> list[Answer]:
        return list(self.pool.map(lambda side: side.take(step), self.sides))


def _is_read(step: Request | Query | Claim) -> bool:
    if isinstance(step, Request):
        return step.method == "GET" and not step.meanwhile
    return isinstance(step, Query)


def _describe(step: Request | Query | Claim) -> str:
    if isinstance(step, Claim):
        return step.text
    if isinstance(step, Query):
        edns = f" edns={step.edns}" if step.edns else ""
        return f"DNS {step.name} {step.record_class} {step.kind}{edns}{' tcp' if step.tcp else ''}"
    headers = f" {json.dumps(step.headers)}" if step.headers else ""
    body = "" if step.body is None else f" {abridged(step.body, 160)}"
    return f"{step.method} {step.path}{headers}{body}"


def print_unexplained(results: list[Result]) -> None:
    requests = defaultdict(list)
    for result in results:
        for text in result.unexplained():
            requests[text].append(result.request)
    if requests:
        print("Differences without a rule (Consul | Rollcall):")
    for text, causes in sorted(requests.items(), key=lambda item: -len(item[1])):
        print(f"{len(causes):5}  {text}")
        for cause in causes if text.startswith("status") else causes[:2]:
            print(f"         {cause}")


def print_counts(heading: str, results: list[Result], group: list[rules.Rule]) -> None:
    counts = Counter(name for one in results for name in {rule.name for rule in one.needs(group)})
    if counts:
        print(heading)
    for name, count in counts.most_common():
        print(f"{count:5}  {name}")


def report(results: list[Result], version: str) -> bool:
    """Prints the differences, and returns whether the check has passed."""
    print_unexplained(results)
    print_counts("Answers in which this Consul differs from 1.14:", results, rules.OLD_CONSUL)
    print_counts(f"Answers with a difference that {rules.PAGE} lists:", results, rules.LISTED)
    failed = sum(bool(result.unexplained()) for result in results)
    listed = sum(bool(result.needs(rules.LISTED)) for result in results)
    print(
        f"{len(results)} answers beside Consul {version}: {failed} differ without a rule,"
        f" {listed} need a rule other than for counters, ids, ports and error texts"
        f" (at most {LISTED_MAX})"
    )
    return failed == 0 and listed <= LISTED_MAX


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("consul", type=Side, help="the ports of Consul's agent: HTTP,DNS")
    parser.add_argument("rollcall", type=Side, help="the ports of Rollcall's agent: HTTP,DNS")
    parser.add_argument("answers", type=Path, help="the file that gets all answers")
    parser.add_argument("only", nargs="*", help="parts of the titles of the cases to run")
    arguments = parser.parse_args()

    if missing := rules.missing_in_manual():
        print(f"{rules.PAGE} does not list these differences: {', '.join(missing)}")
    chosen = [c for c in CASES if any(part in c.title for part in arguments.only or [""])]
    if not chosen:
        parser.error(f"no title of a case contains {' or '.join(arguments.only)}")
    with arguments.answers.open("w") as answers:
        comparison = Comparison(arguments.consul, arguments.rollcall, answers)
        cases = [case for case in CASES if case.is_setup or case in chosen]
        results = [result for case in cases for result in comparison.run(case)]
    return 0 if report(results, comparison.version) and not missing else 1


if __name__ == "__main__":
    sys.exit(main())
