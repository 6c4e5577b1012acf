"""Checks that the first screen of a scan, its result and the commands that read that result state the same."""

import collections
import csv
import io
import json
import re
from collections.abc import Callable, Iterator
from typing import Any

Document = dict[str, Any]
RunCommand = Callable[..., str]

RETRY_RULES = ("SPOF2003", "SPOF3001")


def find_disagreements(document: Document, screen: str, run: RunCommand) -> list[str]:
    """Returns a sentence for each disagreement. `run` returns the output of a spof command for the saved result."""
    risks = [item for item in document["findings"] if _is_open(item)]
    return [
        *_check_outages(risks, run),
        *_check_clients(risks, run),
        *_check_counts(document, screen, run),
        *_check_blocks(screen, run),
    ]


def _is_open(finding: Document) -> bool:
    return finding["level"] in ("warning", "error") and finding["targetRole"] == "analyzed"


def _check_outages(risks: list[Document], run: RunCommand) -> Iterator[str]:
    """The routes that a finding lists, and the numbers in its statement, are those that `spof fail` takes down."""
    for finding in risks:
        if finding["ruleId"] != "SPOF7001" or finding["modes"] == ["start"]:
            continue
        output = run("fail", finding["nodeId"], "--target", finding["targetId"], "--format", "json")
        if not output:
            yield f"'spof fail {finding['nodeName']}' gives no result"
            continue
        result = json.loads(output)
        down = {
            service["name"]: {route["name"] for route in service.get("routes", []) if route["state"] == "down"}
            for target in result["targets"]
            for service in target["services"]
        }
        for service in finding["services"]:
            if missing := set(service["routes"]) - down.get(service["name"], set()):
                yield f"'spof fail {finding['nodeName']}' spares {len(missing)} routes that the finding lists"
        listed = {service["name"]: len(service["routes"]) for service in finding["services"]}
        for count, name in re.findall(r"(\d+) routes? of ([^\s,]+)", finding["statement"]):
            if listed.get(name, int(count)) != int(count):
                yield f"the finding about '{finding['nodeName']}' states {count} routes of {name}, but lists others"


def _check_clients(risks: list[Document], run: RunCommand) -> Iterator[str]:
    """A client has a call path of its own, and fails no more routes than `spof routes` gives one dependency."""
    clients = [item for item in risks if item["ruleId"] in RETRY_RULES and "callPath" in item]
    if not clients:
        return
    entries: dict[tuple[str, str], set[str]] = collections.defaultdict(set)
    for row in csv.DictReader(io.StringIO(run("routes", "--format", "csv"))):
        if row["answer"] == "hard":
            entries[row["program"], row["dependency"]].add(row["entry"])
    owners: dict[str, str] = {}
    for client in clients:
        path = client["callPath"]
        if not any(path["entry"] in names and len(names) >= path["entryCount"] for names in entries.values()):
            yield f"'{client['nodeName']}' affects more routes than 'spof routes' lists"
        if owners.setdefault(json.dumps([client["ruleId"], path]), client["nodeId"]) != client["nodeId"]:
            yield f"'{client['nodeName']}' shows the call path of another client"


def _check_counts(document: Document, screen: str, run: RunCommand) -> Iterator[str]:
    """The headline and the gate count the questions of the result, and `spof doctor` has the unresolved calls."""
    text = " ".join(screen.split())
    headline = screen.split("\n\n")[0]
    expected = len(document["questions"])
    if _find_number(r"(\d+)\s+questions?", headline) != expected:
        yield f"the headline does not count {expected} questions"
    if _find_number(r"(\d+) open questions?", text) not in (0, expected):
        yield f"the gate does not count {expected} questions"
    calls = _find_number(r"(\d+) calls? (?:was|were) not resolved", text)
    if calls and _find_number(r"(\d+) calls? not resolved", run("doctor")) != calls:
        yield f"'spof doctor' does not list {calls} unresolved calls"


def _check_blocks(screen: str, run: RunCommand) -> Iterator[str]:
    """Each name and number of a block comes from the result, so a saved result gives the same blocks."""
    saved = _get_blocks(run("scan", "--color", "never"))
    for block in _get_blocks(screen):
        if block not in saved:
            yield f"the saved result does not give the block: {block.splitlines()[0]}"


def _get_blocks(screen: str) -> list[str]:
    return [text for text in screen.split("\n\n") if text.startswith(("✖ ", "! "))]


def _find_number(pattern: str, text: str) -> int:
    match = re.search(pattern, text)
    return int(match[1]) if match else 0
