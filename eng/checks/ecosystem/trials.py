"""Scans changed copies of a system. The laws that compare two scans share this code."""
import concurrent.futures
import contextlib
import dataclasses
import json
import os
import random
import shutil
import tempfile
from collections.abc import Callable
from pathlib import Path

from .claims import Claims, Violation
from .errors import CheckError
from .processes import run_process
from .scans import OUTCOMES_BY_EXIT_CODE


@dataclasses.dataclass(frozen=True)
class Change:
    """One change. `apply` edits a copy of the scanned folder, or of the tool's folder if `is_in_tool` is set."""

    kind: str
    name: str
    apply: Callable[[Path], None]
    is_in_tool: bool = False

    # What the law needs to compare the scans.
    subject: object = None


@dataclasses.dataclass(frozen=True)
class Trial:
    """The result of one change to the system with a name."""

    system: str
    change: Change
    violations: list[Violation]


class SystemCopy:
    """A temporary copy of a system, in which the tool runs."""

    def __init__(self, executable, root, scratch, timeout):
        self.root = root
        self.result = scratch / "result.json"
        self._executable = executable
        self._timeout = timeout
        self._environment = {name: value for name, value in os.environ.items() if not name.startswith("SPOF_")}
        self._environment.update(NUGET_PACKAGES=f"{scratch}/packages", XDG_CACHE_HOME=f"{scratch}/cache")

    def run(self, *arguments):
        """Returns the stdout of a command. Raises CheckError if it fails."""
        return self.run_with_exit_code(*arguments)[1]

    def run_with_exit_code(self, *arguments):
        """Returns the exit code and the stdout of a command. Raises CheckError if it has no result."""
        with tempfile.TemporaryFile("w+", encoding="utf-8") as stdout:
            completion = run_process([self._executable, *arguments, "--nologo"], self.root, self._timeout, self._environment, stdout)
            if completion.exit_code not in OUTCOMES_BY_EXIT_CODE:
                raise CheckError(f"{self.root.name}: {completion.describe_failure()}")
            stdout.seek(0)
            return completion.exit_code, stdout.read()

    def scan(self, includes_routes=True):
        screen = self.run("scan", "--root", ".", "--verbosity", "detailed", "--color", "never", "--output", self.result)
        document = json.loads(self.result.read_bytes())
        has_routes = includes_routes and any(entry["kind"] != "startup" for project in document["projects"] for entry in project["entries"])
        return Claims(document, screen, self.run("routes", "--root", ".", "--format", "csv") if has_routes else "")


@contextlib.contextmanager
def copy_system(executable, root, options, change=None):
    with tempfile.TemporaryDirectory(dir=options.work) as scratch:
        copy = _copy_folder(root, Path(scratch, "system", root.name))
        if change and change.is_in_tool:
            executable = _copy_folder(executable.parent, Path(scratch, "tool")) / executable.name
        if change:
            change.apply(executable.parent if change.is_in_tool else copy)
        yield SystemCopy(executable, copy, Path(scratch), options.timeout)


def run_trials(law, executable, roots, options):
    """Returns up to `options.trials` trials of a module with `find_changes` and `check`. Raises CheckError if a scan fails."""

    def prepare(root):
        with copy_system(executable, root, options) as copy:
            claims = copy.scan()
            return claims, list(law.find_changes(copy, claims))

    def run_trial(choice):
        root, change = choice
        with copy_system(executable, root, options, change) as copy:
            return Trial(root.name, change, law.check(change, prepared[root][0], copy))

    pool = concurrent.futures.ThreadPoolExecutor(options.jobs)
    try:
        prepared = dict(zip(roots, pool.map(prepare, roots)))
        candidates = [(root, change) for root in roots for change in prepared[root][1]]
        return list(pool.map(run_trial, _choose(candidates, options.trials, random.Random(options.seed))))
    finally:
        pool.shutdown(wait=False, cancel_futures=True)


def _choose(candidates, count, generator):
    """Chooses the kind and the system first, because settings and large systems would otherwise dominate."""
    for _ in range(min(count, len(candidates))):
        kind = generator.choice(sorted({change.kind for _, change in candidates}))
        root = generator.choice(sorted({root for root, change in candidates if change.kind == kind}))
        choice = generator.choice([item for item in candidates if (item[0], item[1].kind) == (root, kind)])
        candidates.remove(choice)
        yield choice


def _copy_folder(source, destination):
    return shutil.copytree(source, destination, symlinks=True, ignore=shutil.ignore_patterns(".git"), copy_function=_link_or_copy)


def _link_or_copy(source, destination):
    try:
        os.link(source, destination)
    except OSError:
        shutil.copy2(source, destination)
