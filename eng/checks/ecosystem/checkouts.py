"""Checks out and restores the pinned repositories."""
import dataclasses
import os
import shutil
from pathlib import Path

from .errors import CheckError
from .processes import run_process
from .tables import Repository

# Outside this repository, whose MSBuild files would otherwise apply to the restored projects.
DEFAULT_WORK = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "spof-ecosystem"

# These variables would redirect a command to the repository whose hook runs the check.
GIT_HOOK_VARIABLES = ("GIT_DIR", "GIT_COMMON_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE", "GIT_OBJECT_DIRECTORY")


def run_git(folder, *arguments):
    """Returns the output of a Git command. Raises CheckError if it fails."""
    environment = {name: value for name, value in os.environ.items() if name not in GIT_HOOK_VARIABLES}
    environment.update(GIT_TERMINAL_PROMPT="0", GIT_LFS_SKIP_SMUDGE="1")
    completion = run_process(["git", *arguments], folder, environment=environment)
    if completion.exit_code != 0:
        raise CheckError(f"git {arguments[0]}: {completion.describe_failure()}")
    return completion.output.strip()


@dataclasses.dataclass(frozen=True)
class Checkout:
    """The files of a repository in the work folder, with or without restored packages."""

    repository: Repository
    work: Path
    is_restored: bool = False

    @property
    def label(self):
        return self.repository.name + (" (restored)" if self.is_restored else "")

    @property
    def id(self):
        suffix = "-restored" if self.is_restored else ""
        return f"{self.repository.name.replace('/', '__')}-{self.repository.commit[:12]}{suffix}"

    @property
    def root(self):
        """The repository root. It has the name of the repository, because spof names the system after the folder."""
        return self._folder / self.repository.short_name

    @property
    def packages(self):
        """The checkout's own package folder, which keeps the packages of this machine from affecting a result."""
        return self._folder / ".packages"

    @property
    def _folder(self):
        return self.work / "checkouts" / self.id

    @property
    def _remarks(self):
        """The file that is written last when the checkout is prepared."""
        return self._folder / ".ready"

    def create_environment(self):
        """Returns the environment variables with which spof runs in this checkout."""
        environment = {name: value for name, value in os.environ.items() if not name.startswith("SPOF_")}
        return {**environment, "NUGET_PACKAGES": str(self.packages)}

    def discard_if_incomplete(self):
        """Discards a checkout that lacks files or packages, and the results of all builds for it."""
        if self._remarks.exists() and self._remarks.read_bytes():
            for result in self.work.glob(f"results/*/{self.id}.*"):
                result.unlink()
            self._remarks.unlink()

    def prepare(self, clones):
        """Creates the checkout from the folder `clones`, or from GitHub if that is None, unless it exists.

        Returns remarks on what is incomplete, or an empty string. Raises CheckError if the commit is unavailable.
        """
        if not self._remarks.exists():
            shutil.rmtree(self._folder, ignore_errors=True)
            self.root.mkdir(parents=True)
            remarks = [self._check_out(clones)]
            if self.is_restored:
                remarks.append(self._restore())
            self._remarks.write_text("; ".join(filter(None, remarks)), encoding="utf-8")
        return self._remarks.read_text(encoding="utf-8")

    def _check_out(self, clones):
        run_git(self.root, "init", "--quiet")
        if clones:
            (self.root / ".git/objects/info/alternates").write_text(f"{self._find_objects(clones)}\n", encoding="utf-8")
        else:
            run_git(self.root, "fetch", "--quiet", "--depth=1", f"https://github.com/{self.repository.name}", self.repository.commit)
        run_git(self.root, "read-tree", self.repository.commit)
        try:
            run_git(self.root, "checkout-index", "--all")
        except CheckError:
            # A partial clone lacks some files. Git has written all others.
            missing = run_git(self.root, "ls-files", "--deleted").splitlines()
            if not missing:
                raise
            return f"files missing from the clone: {len(missing)}"
        return ""

    def _find_objects(self, clones):
        name = self.repository.name
        for clone in (name, name.replace("/", "__"), name.replace("/", "+") + "/repo"):
            for objects in (clones / clone / ".git/objects", clones / clone / "objects"):
                if objects.is_dir():
                    return objects.resolve()
        raise CheckError(f"{clones} has no clone of {name}")

    def _restore(self):
        for folder in (self.work, *self.work.parents):
            if any(folder.glob("Directory.*.props")):
                raise CheckError(f"the MSBuild files in {folder} would affect the restore; select another --work folder")

        # Use the installed SDK and the user's package sources instead of those that the repository selects.
        for path in list(self.root.rglob("*")):
            if path.name.lower() == "nuget.config":
                path.unlink()
            elif path.name == "global.json" and not path.is_symlink():
                path.write_bytes(path.read_bytes().replace(b'"sdk"', b'"ignored-sdk"'))
        completion = run_process(
            ["dotnet", "restore", self.repository.solution, "--verbosity=quiet", "-p:NuGetAudit=false", "-p:TreatWarningsAsErrors=false"],
            self.root,
            environment={**os.environ, "NUGET_PACKAGES": str(self.packages), "NUGET_XMLDOC_MODE": "skip"},
        )
        log = self._folder / "restore.log"
        log.write_text(completion.output, encoding="utf-8")
        if completion.exit_code is None or not any(self.packages.glob("*/*/*.nuspec")):
            raise CheckError(f"the restore failed; see {log}")
        return "" if completion.exit_code == 0 else "the restore reported errors"
