"""Checks the rules that every first screen must follow."""
import itertools
import re

SCREEN_WIDTH = 100
MAX_LINES = 25
HEADINGS = ("Users lose", "Why", "Fix")
CALL_SITE_OR_ID = r"\.(cs|razor|cshtml):\d|^(code|k8s|tf|arm|compose|aspire|host|domain|undeclared):"


def find_violations(document, screen):
    """Returns a sentence for each broken rule. A result of a build without failure modes has none."""
    if "failureModes" not in document:
        return []
    rows = document["failureModes"]["rows"]
    return [*_check_names(rows), *_check_order(document, rows), *_check_first_fix(document, rows), *_check_layout(screen.splitlines())]


def _get_fingerprints(row):
    return [row["failure"], *row["weaknesses"]] if "failure" in row else row["weaknesses"]


def _is_risk(row):
    return row["status"] in ("warning", "error") or bool(row["weaknesses"])


def _is_open(row):
    return _is_risk(row) or row["status"] == "question"


def _is_proven(row):
    loss = row["loss"]
    return "certain" in loss or loss["blocksRestart"] or loss["kind"] in ("signIn", "state")


def _is_limited(row):
    return row["status"] == "accepted" or row["loss"]["kind"] in ("failover", "state")


def _check_names(rows):
    seen = set()
    for row in rows:
        keys = {(row["targetId"], row["name"]), (row["targetId"], row.get("nodeId", row["name"]))}
        if keys & seen:
            yield f"'{row['name']}' has two rows"
        if re.search(CALL_SITE_OR_ID, row["name"]):
            yield f"'{row['name']}' is a call site or an ID"
        seen |= keys


def _check_order(document, rows):
    open_rows = list(filter(_is_open, rows))
    for earlier, later in itertools.pairwise(open_rows):
        if _is_proven(later) and not _is_proven(earlier):
            yield f"the guessed loss of '{earlier['name']}' comes before a proven one"

    counted = [row for row in open_rows if row["loss"]["kind"] == "outage" and row["loss"].get("certain", {}).get("services") == 0]
    for earlier, later in itertools.pairwise(counted):
        is_growing = _count_lost(earlier) < _count_lost(later)
        if is_growing and _is_risk(earlier) == _is_risk(later):
            yield f"'{earlier['name']}' comes before a greater loss"
        if is_growing != (earlier["loss"]["share"] < later["loss"]["share"]):
            yield f"the bar of '{earlier['name']}' does not match its number"

    urgent = [item["fingerprint"] for item in document["findings"] if item["level"] in ("warning", "error") and "acceptance" not in item]
    in_rows = list(dict.fromkeys(fingerprint for row in rows for fingerprint in _get_fingerprints(row) if fingerprint in urgent))
    if in_rows != urgent[: len(in_rows)]:
        yield "the findings are not in the order of the rows"


def _count_lost(row):
    return row["loss"]["certain"]["routes"] + row["loss"]["certain"]["jobs"]


def _check_first_fix(document, rows):
    fingerprint = document["failureModes"].get("fixFirst")
    if fingerprint is None:
        return
    row = next(row for row in rows if fingerprint in _get_fingerprints(row))
    finding = next(item for item in document["findings"] if item["fingerprint"] == fingerprint)
    if finding["verdict"] != "certain" or not _is_proven(row):
        yield "the first fix is not certain"
    if "spof" in finding["fix"].partition(". ")[0]:
        yield "the first fix does not change the system"
    outages = [other for other in rows if _is_risk(other) and _is_proven(other) and not _is_limited(other)]
    if any(other["loss"]["share"] > 2 * row["loss"]["share"] for other in outages):
        yield "a much greater loss than that of the first fix is open"


def _check_layout(lines):
    if len(lines) > MAX_LINES:
        yield f"the screen has {len(lines)} lines"
    if len(lines) > 1 and (len(lines[0]) > SCREEN_WIDTH or not lines[1].startswith(("Serves users:", "Analyzed:"))):
        yield "the headline does not fit one line"

    table = list(itertools.takewhile(bool, itertools.dropwhile(lambda line: not line.startswith("  If this fails"), lines)))
    starts = {table[0].find(heading) for heading in HEADINGS} if table else set()
    for line in table:
        if any(gap.end() not in starts for gap in re.finditer(r"(?<=\S) {2,}|^ {5,}", line)):
            yield f"a cell is outside its column: {line}"
        if re.search(r"\bspof ", line):
            yield f"a fix is a command of the tool: {line}"
