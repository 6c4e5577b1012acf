"""The law that the default gate stops a harmful change to a real system, and passes a harmless one."""
import dataclasses
from collections.abc import Iterator

from . import renaming
from .claims import Claims, Violation
from .edits import HARMFUL, Edits
from .files import read_text, write_text
from .trials import Change, SystemCopy

TITLE = "Gating"

BASELINE = ".spof/baseline.json"
OTHER_CHECKOUT = "harmless: other checkout name"


def find_changes(copy: SystemCopy, claims: Claims) -> Iterator[Change]:
    """Yields the changes, each with the baseline of the unchanged system as its subject."""
    copy.run("baseline", "create", "--root", ".")
    baseline = read_text(copy.root / BASELINE)
    renamed_projects = [change for change in renaming.find_changes(copy, claims) if change.kind == "project"]
    changes = [
        *Edits(copy.root, claims.document).find_all(),
        *(dataclasses.replace(change, kind="harmless: renamed project") for change in renamed_projects),
        Change(OTHER_CHECKOUT, "", lambda _: None),
    ]
    for change in changes:
        yield dataclasses.replace(change, subject=baseline)


def check(change: Change, _original: Claims, copy: SystemCopy) -> list[Violation]:
    """An inconclusive result stops a change, like a failure."""
    if change.kind == OTHER_CHECKOUT:
        copy.root = copy.root.rename(copy.root.with_name(renaming.NEW_NAME))
    baseline = copy.result.with_name("baseline.json")
    write_text(baseline, str(change.subject))
    exit_code, comment = copy.run_with_exit_code("scan", "--root", ".", "--since", baseline, "--format", "comment")
    if change.kind.startswith(HARMFUL):
        return [] if exit_code else [Violation("passed", "", is_all_clear=True)]
    rows = [line.replace("|", "") for line in comment.splitlines() if line.startswith(("✖", "!", "| new", "| worse"))]
    return [Violation(f"exit code {exit_code}", "".join(rows[:1]))] if exit_code else []
