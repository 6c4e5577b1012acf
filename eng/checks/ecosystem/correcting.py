"""The law that the lines which `spof explain` prints for a premise confirm or remove the claim in every output."""
import dataclasses
import functools
import json
import re

from .claims import Violation, get_warnings
from .errors import CheckError
from .files import find_files, write_text
from .trials import Change

TITLE = "Correcting"

# Limits the share of large systems, and the number of processes.
MAX_SUBJECTS = 3

PREMISE_LINE = re.compile(r"  (read|confirmed|guessed|unknown) +(.+?)(?:  \S+)?")
ENTRY_LINE = re.compile(r"    (confirm|deny) +(.+)")


@dataclasses.dataclass(frozen=True)
class Correction:
    """An answer to a premise of a finding or of a row."""

    subject: dict
    statement: str
    is_denial: bool


def find_changes(copy, claims):
    if find_files(copy.root, "spof.y*ml"):
        return
    findings = [item for item in claims.document["findings"] if item["targetRole"] == "analyzed"]
    groups = [
        [item for item in findings if "class" in item],
        [item for item in findings if "class" not in item],
        [row for row in claims.document["failureModes"]["rows"] if "failure" not in row],
    ]
    changes = {}
    for subject in (item for group in groups for item in group[:MAX_SUBJECTS]):
        for statement, _, entries in _read_premises(copy, subject):
            for answer, line in entries:
                kind = f"{answer} {line.partition(':')[0]}"
                correction = Correction(subject, statement, is_denial=answer == "deny")
                changes.setdefault(line, Change(kind, line, functools.partial(_write_settings, line), subject=correction))
    yield from changes.values()


def check(change, _original, copy):
    correction = change.subject
    try:
        claims = copy.scan(includes_routes=False)
    except CheckError as error:
        return [Violation("rejected", str(error))]
    outputs = {
        "JSON": json.dumps([item.get("condition") for item in get_warnings(claims)], ensure_ascii=False),
        "screen": " ".join(claims.screen.split()),
        "SARIF": _read_messages(copy.run("scan", "--root", ".", "--output", "sarif=-")),
    }
    condition = re.compile(rf'(\bif |Assuming that |"){re.escape(correction.statement)}')
    violations = [Violation(f"a condition in the {name}", correction.statement) for name, text in outputs.items() if condition.search(text)]
    violations += [Violation("rejected", gap["reason"]) for gap in claims.document["gaps"] if gap["at"]["path"] == "spof.yml"]
    violations += [Violation("rejected", remark["text"]) for remark in claims.document.get("remarks", []) if "overrides" not in remark["text"]]

    bases = [
        basis
        for subject in [*claims.document["findings"], *claims.document["failureModes"]["rows"]]
        if _is_same(subject, correction.subject)
        for statement, basis, _ in _read_premises(copy, subject)
        if statement == correction.statement
    ]
    if correction.is_denial and bases:
        violations.append(Violation("not removed", correction.statement))
    elif {"guessed", "unknown"} & set(bases):
        violations.append(Violation("not confirmed", correction.statement))
    return sorted(violations)


def _is_same(one, other):
    return all(one.get(member) == other.get(member) for member in ("name", "ruleId", "nodeId", "class", "targetId", "targetRole"))


def _read_messages(sarif):
    return " ".join(result["message"]["text"] for result in json.loads(sarif)["runs"][0]["results"])


def _read_premises(copy, subject):
    """Returns the statement, the basis and the entries of each premise."""
    text = copy.run("explain", subject.get("fingerprint") or subject["name"], "--from", copy.result, "--color", "never")
    premises = []
    for line in "\n".join(re.findall(r"(?s)\n(?:Further p|P)remises\n(.*?)\n\n", text)).splitlines():
        if entry := ENTRY_LINE.fullmatch(line):
            premises[-1][2].append(entry.groups())
        elif premise := PREMISE_LINE.fullmatch(line):
            premises.append((premise[2], premise[1], []))
    return premises


def _write_settings(line, root):
    write_text(root / "spof.yml", f"{line}\n")
