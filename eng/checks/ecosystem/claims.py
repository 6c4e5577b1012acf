"""Compares what two scans of one system claim, if the second could read less."""
import collections
import csv
import dataclasses
import re

# A warning may appear if the hidden input held the protection. It must then name what was not read.
UNREAD_PROTECTION = "could not read"


@dataclasses.dataclass(frozen=True)
class Claims:
    """The JSON result of a scan, its detailed screen, and the CSV of its routes."""

    document: dict
    screen: str
    routes: str


@dataclasses.dataclass(frozen=True, order=True)
class Violation:
    """A claim that breaks a law."""

    kind: str
    subject: str
    is_all_clear: bool = False


def find_violations(full, reduced):
    """Returns the new warnings, requirements and all-clears of the reduced scan."""
    warnings = [Violation("new warning", name) for name in _find_new_warnings(full, reduced)]
    outages = [Violation("new outage", name) for name in _get_complete_outages(reduced) - _get_complete_outages(full)]
    marks = [Violation("new ✓", name, is_all_clear=True) for name in get_safe_rows(reduced) - get_safe_rows(full)]
    return sorted([*warnings, *outages, *marks, *_compare_routes(_read_routes(full), _read_routes(reduced))])


def get_warnings(claims):
    return [item for item in claims.document["findings"] if item["level"] in ("warning", "error") and item["targetRole"] != "development"]


def _find_new_warnings(full, reduced):
    """A warning is not new if one was about the same component or line of code, because a scan merges related findings."""

    def get_subjects(item):
        lines = {(step["at"]["path"], step["at"]["line"]) for step in item["chain"] if step["layer"] == "code"}
        return {(item["ruleId"], item["nodeName"]), *lines}

    known = {subject for item in get_warnings(full) for subject in get_subjects(item)}
    for item in get_warnings(reduced):
        is_explained = "targetId" not in item and any(UNREAD_PROTECTION in unknown["reason"] for unknown in item["unknowns"])
        if not get_subjects(item) & known and not is_explained:
            yield f"{item['ruleId']} {item['nodeName']}"


def _get_complete_outages(claims):
    return {
        f"{service['name']} without {item['nodeName']}"
        for item in claims.document["findings"]
        if item.get("class") in ("instance", "thirdParty") and item["verdict"] == "certain" and item["modes"] != ["start"]
        for service in item["services"]
        if not service["routes"] + service["jobs"] and service["name"] != item["nodeName"] and item["targetRole"] != "development"
    }


def get_safe_rows(claims):
    return set(re.findall(r"(?m)^✓ (\S+)", claims.screen))


def _read_routes(claims):
    rows_by_route = collections.defaultdict(list)
    for row in csv.DictReader(claims.routes.splitlines()):
        rows_by_route[f"{row['program']} {row['entry']}"].append(row)
    return rows_by_route


def _compare_routes(full, reduced):
    for route in full.keys() & reduced.keys():
        required = [row for row in full[route] if row["answer"] == "hard"]
        # Two programs can have the same name.
        was_independent = any(row["answer"] == "none" for row in full[route])
        for row in reduced[route]:
            if row["answer"] == "hard" and not any(_is_same_dependency(row, other) for other in required):
                yield Violation("new requirement", f"{route}: {row['dependency']}")
            elif row["answer"] != "none" or was_independent:
                continue
            elif any(other["answer"] in ("hard", "unknown") for other in full[route]):
                yield Violation("no remote dependencies", route, is_all_clear=True)
            else:
                yield Violation("no optional dependencies", route)


def _is_same_dependency(row, other):
    """A dependency whose address is hidden has another name, but the same technology or the same last call."""
    return row["dependency"].partition(":")[0] == other["dependency"].partition(":")[0] != "Http" or (
        row["dependency"] == other["dependency"] or row["way"].split()[-1:] == other["way"].split()[-1:]
    )
