"""Checks that a scan with one hidden input has more unknowns, but no other answer."""
import concurrent.futures
import dataclasses
import json
import os
import random
import shutil
import tempfile
from pathlib import Path

from .claims import Claims, Violation, find_violations
from .errors import CheckError
from .omissions import Omission, find_omissions
from .processes import run_process
from .scans import OUTCOMES_BY_EXIT_CODE


@dataclasses.dataclass(frozen=True)
class Trial:
    """The result of hiding one input of the system in a folder."""

    root: Path
    omission: Omission
    violations: list[Violation]


def run_trials(executable, roots, options):
    """Returns up to `options.hide` trials. Raises CheckError if a scan fails."""

    def run_trial(choice):
        root, omission = choice
        return Trial(root, omission, find_violations(full[root], _scan_copy(executable, root, options, omission)))

    pool = concurrent.futures.ThreadPoolExecutor(options.jobs)
    try:
        full = dict(zip(roots, pool.map(lambda root: _scan_copy(executable, root, options), roots)))
        candidates = [(root, omission) for root in roots for omission in find_omissions(root, full[root].document)]
        return list(pool.map(run_trial, _choose(candidates, options.hide, random.Random(options.seed))))
    finally:
        pool.shutdown(wait=False, cancel_futures=True)


def _choose(candidates, count, generator):
    """Chooses the kind and the system first, because settings and large systems would otherwise dominate."""
    for _ in range(min(count, len(candidates))):
        kind = generator.choice(sorted({omission.kind for _, omission in candidates}))
        root = generator.choice(sorted({root for root, omission in candidates if omission.kind == kind}))
        choice = generator.choice([item for item in candidates if (item[0], item[1].kind) == (root, kind)])
        candidates.remove(choice)
        yield choice


def _scan_copy(executable, root, options, omission=None):
    with tempfile.TemporaryDirectory(dir=options.work) as scratch:
        copy = _copy_folder(root, Path(scratch, "system", root.name))
        if omission and omission.is_in_tool:
            executable = _copy_folder(executable.parent, Path(scratch, "tool")) / executable.name
        if omission:
            omission.apply(executable.parent if omission.is_in_tool else copy)

        environment = {name: value for name, value in os.environ.items() if not name.startswith("SPOF_")}
        environment.update(NUGET_PACKAGES=f"{scratch}/packages", XDG_CACHE_HOME=f"{scratch}/cache")

        def run(*arguments):
            with tempfile.TemporaryFile("w+", encoding="utf-8") as stdout:
                completion = run_process([executable, *arguments, "--root", ".", "--nologo"], copy, options.timeout, environment, stdout)
                if completion.exit_code not in OUTCOMES_BY_EXIT_CODE:
                    raise CheckError(f"{root.name}: {completion.describe_failure()}")
                stdout.seek(0)
                return stdout.read()

        result = Path(scratch, "result.json")
        screen = run("scan", "--verbosity", "detailed", "--color", "never", "--output", result)
        document = json.loads(result.read_bytes())
        has_routes = any(entry["kind"] != "startup" for project in document["projects"] for entry in project["entries"])
        return Claims(document, screen, run("routes", "--format", "csv") if has_routes else "")


def _copy_folder(source, destination):
    return shutil.copytree(source, destination, symlinks=True, ignore=shutil.ignore_patterns(".git"), copy_function=_link_or_copy)


def _link_or_copy(source, destination):
    try:
        os.link(source, destination)
    except OSError:
        shutil.copy2(source, destination)
