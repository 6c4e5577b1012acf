"""Builds or locates the versions of spof to compare."""
import dataclasses
import hashlib
import json
import subprocess
import sys
import tempfile
from pathlib import Path

from .checkouts import run_git
from .errors import CheckError
from .processes import run_process

PROJECT = Path(__file__).resolve().parents[3]


@dataclasses.dataclass(frozen=True)
class Build:
    """A spof executable, the IDs of its rules, and the folder that keeps its results."""

    executable: Path
    rule_ids: list[str]
    results: Path

    def verify_unchanged(self):
        """Raises CheckError if the build was replaced, so that the results of its successor are not stored as its own."""
        if _compute_hash(self.executable) != self.results.name:
            raise CheckError(f"{self.executable} changed during the check")


def prepare_build(name, work):
    """Returns the build for the path of an executable, for a Git revision, or for the working tree if `name` is None.

    Raises CheckError if the build does not exist, compile or run.
    """
    if name is None:
        executable = _publish(PROJECT, "the working tree") / "spof"
    elif Path(name).is_file():
        executable = Path(name).resolve()
    else:
        executable = _publish_revision(name, work) / "spof"
    return Build(executable, _list_rules(executable), work / "results" / _compute_hash(executable))


def _publish_revision(revision, work):
    try:
        commit = run_git(PROJECT, "rev-parse", "--quiet", "--verify", f"{revision}^{{commit}}")
    except CheckError:
        raise CheckError(f"'{revision}' is neither a spof executable nor a Git revision") from None
    folder = work / "builds" / commit
    if not folder.exists():
        folder.parent.mkdir(exist_ok=True)
        with tempfile.TemporaryDirectory(dir=folder.parent) as source:
            run_git(source, "clone", "--quiet", "--shared", "--no-checkout", PROJECT, ".")
            run_git(source, "checkout", "--quiet", commit)
            _publish(Path(source), revision).rename(folder)
    return folder


def _publish(source, description):
    print(f"Building {description}", file=sys.stderr)
    if subprocess.run([PROJECT / "eng" / "build-tool", source], stdout=sys.stderr, check=False).returncode != 0:
        raise CheckError(f"the build of {description} failed")
    return source / "artifacts" / "tool"


def _list_rules(executable):
    completion = run_process([executable, "rules", "--format", "json"], PROJECT)
    try:
        return [rule["id"] for rule in json.loads(completion.output)["rules"]]
    except (ValueError, LookupError, TypeError):
        raise CheckError(f"{executable} does not list its rules ({completion.describe_failure()})") from None


def _compute_hash(executable):
    """Identifies a build by its content, so that a rebuilt executable never gets the results of its predecessor."""
    digest = hashlib.sha256()
    patterns = ("*.dll", "*.runtimeconfig.json", "libraries/**/*", ".store/**/*")
    companions = sorted(path for pattern in patterns for path in executable.parent.glob(pattern) if path.is_file())
    for path in [executable, *companions]:
        with open(path, "rb") as file:
            digest.update(hashlib.file_digest(file, "sha256").digest())
    return digest.hexdigest()[:16]
