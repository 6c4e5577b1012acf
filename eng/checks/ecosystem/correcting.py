"""The law that the lines which `spof explain` prints for a premise confirm or remove the claim in every output."""
import dataclasses
import functools
import json
import re

from .claims import Violation, get_warnings
from .files import find_files, write_text
from .trials import Change

TITLE = "Correcting"

# Limits the share of large systems, and the number of processes.
MAX_FINDINGS = 6

PREMISE_LINE = re.compile(r"  (read|confirmed|guessed|unknown) +(.+?)(?:  \S+)?")
ENTRY_LINE = re.compile(r"    (confirm|deny) +(.+)")


@dataclasses.dataclass(frozen=True)
class Correction:
    """An answer to a premise of a finding."""

    finding: dict
    statement: str
    is_denial: bool


def find_changes(copy, claims):
    if find_files(copy.root, "spof.y*ml"):
        return
    findings = [item for item in claims.document["findings"] if item["targetRole"] == "analyzed" and "class" in item]
    changes = {}
    for finding in findings[:MAX_FINDINGS]:
        for statement, _, entries in _read_premises(copy, finding):
            for answer, line in entries:
                kind = f"{answer} {line.partition(':')[0]}"
                correction = Correction(finding, statement, is_denial=answer == "deny")
                changes.setdefault(line, Change(kind, line, functools.partial(_write_settings, line), subject=correction))
    yield from changes.values()


def check(change, _original, copy):
    correction = change.subject
    claims = copy.scan(includes_routes=False)
    outputs = {
        "JSON": json.dumps([item.get("condition") for item in get_warnings(claims)], ensure_ascii=False),
        "screen": " ".join(claims.screen.split()),
        "SARIF": _read_messages(copy.run("scan", "--root", ".", "--output", "sarif=-")),
    }
    condition = re.compile(rf'(\bif |Assuming that |"){re.escape(correction.statement)}')
    violations = [Violation(f"a condition in the {name}", correction.statement) for name, text in outputs.items() if condition.search(text)]
    violations += [Violation("rejected", gap["reason"]) for gap in claims.document["gaps"] if gap["at"]["path"] == "spof.yml"]

    bases = [
        basis
        for finding in claims.document["findings"]
        if _is_same(finding, correction.finding)
        for statement, basis, _ in _read_premises(copy, finding)
        if statement == correction.statement
    ]
    if correction.is_denial and bases:
        violations.append(Violation("not removed", correction.statement))
    elif {"guessed", "unknown"} & set(bases):
        violations.append(Violation("not confirmed", correction.statement))
    return sorted(violations)


def _is_same(one, other):
    return all(one.get(member) == other.get(member) for member in ("ruleId", "nodeId", "class", "targetId", "targetRole"))


def _read_messages(sarif):
    return " ".join(result["message"]["text"] for result in json.loads(sarif)["runs"][0]["results"])


def _read_premises(copy, finding):
    """Returns the statement, the basis and the entries of each premise."""
    text = copy.run("explain", finding["fingerprint"], "--from", copy.result, "--color", "never")
    premises = []
    for line in text.partition("\nPremises\n")[2].partition("\n\n")[0].splitlines():
        if entry := ENTRY_LINE.fullmatch(line):
            premises[-1][2].append(entry.groups())
        elif premise := PREMISE_LINE.fullmatch(line):
            premises.append((premise[2], premise[1], []))
    return premises


def _write_settings(line, root):
    write_text(root / "spof.yml", f"{line}\n")
