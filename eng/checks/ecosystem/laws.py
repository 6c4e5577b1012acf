"""Checks the rules that every first screen must follow."""
import itertools
import re

SCREEN_WIDTH = 100
MAX_BLOCKS = 6
MAX_ROWS = 6
MAX_LINES = 50
TABLE_HEADER = "If this is down"
MAX_STATUS_LINES = 3
NOT_A_NAME = r"^API \(|typeof\(|nameof\(|\$\{|\*\*\*"
CALL_SITE_OR_ID = r"\.(cs|razor|cshtml):\d|^(code|k8s|tf|arm|compose|aspire|host|domain|undeclared):"


def find_violations(document, screen):
    """Returns a sentence for each broken rule. A result of a build without failure modes has none."""
    if "failureModes" not in document:
        return []
    rows = document["failureModes"]["rows"]
    return [*_check_names(rows), *_check_order(document, rows), *_check_blocks(document, screen), *_check_table(screen)]


def _get_fingerprints(row):
    return [row["failure"], *row["weaknesses"]] if "failure" in row else row["weaknesses"]


def _is_risk(row):
    return row["status"] in ("warning", "error") or bool(row["weaknesses"])


def _is_open(row):
    return _is_risk(row) or row["status"] == "question"


def _is_proven(row):
    loss = row["loss"]
    return "certain" in loss or loss["blocksRestart"] or loss["kind"] in ("signIn", "state")


def _check_names(rows):
    seen = set()
    for row in rows:
        keys = {(row["targetId"], row["name"]), (row["targetId"], row.get("nodeId", row["name"]))}
        if keys & seen:
            yield f"'{row['name']}' has two rows"
        if re.search(CALL_SITE_OR_ID, row["name"]):
            yield f"'{row['name']}' is a call site or an ID"
        if re.search(NOT_A_NAME, row["name"]):
            yield f"'{row['name']}' is not a name that its owner uses"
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


def _check_table(screen):
    if len(screen.splitlines()) > MAX_LINES:
        yield f"the screen has {len(screen.splitlines())} lines"
    if len(re.findall(r"^\? ", screen, re.M)) > 1:
        yield "the screen asks several questions"

    table = next((text for text in screen.split("\n\n") if text.startswith(TABLE_HEADER)), "")
    names = [line.split("  ")[0] for line in table.splitlines()[1:] if "  " in line]
    if len(names) > MAX_ROWS:
        yield f"the table has {len(names)} rows"
    for name in names:
        if names.count(name) > 1 or re.search(f"{NOT_A_NAME}|{CALL_SITE_OR_ID}|^database$|localhost|example\\.com$", name):
            yield f"'{name}' is not the one name of a server"


def _check_blocks(document, screen):
    paragraphs = screen.strip().split("\n\n")
    blocks = [text for text in paragraphs if text.startswith(("✖ ", "! "))]
    if len(blocks) > MAX_BLOCKS:
        yield f"the screen has {len(blocks)} blocks"
    for block in blocks:
        if not re.search(r"^  \S.*:\d+", block, re.M) or not re.search(r"^  Fix", block, re.M):
            yield f"a block has no line or no fix: {block.splitlines()[0]}"

    is_open = lambda item: item["level"] in ("warning", "error") and item["targetRole"] == "analyzed" and "acceptance" not in item
    missing = {item["ruleId"] for item in filter(is_open, document["findings"])} - set(re.findall(r"SPOF\d{4}", screen))
    if missing and not re.search(r"^\d+ more risk", screen, re.M):
        yield f"no block describes {', '.join(sorted(missing))}"

    status = [] if paragraphs[-1].startswith(("✖ ", "! ", "? ", TABLE_HEADER)) else paragraphs[-1].splitlines()
    if len(status) > MAX_STATUS_LINES:
        yield f"{len(status)} lines are about the scan"
    for line in screen.splitlines():
        if len(line) > SCREEN_WIDTH and " " in line.strip() and not line.startswith(("gate: ", "'spof")):
            yield f"a line is wider than the screen: {line}"
