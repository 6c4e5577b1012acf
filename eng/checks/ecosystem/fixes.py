"""Previews the edits of 'spof fix', and counts the errors and warnings that they resolve."""
import collections
import json
import tempfile

from .processes import run_process

FIX_ARGUMENTS = ["fix", "--unsafe", "--no-cache", "--nologo", "--format", "json"]

FixCount = collections.namedtuple("FixCount", "findings edited safe")


class FixPreview:
    """The output of 'spof fix --unsafe' for one checkout and one build. It changes no file of the checkout."""

    def __init__(self, build, checkout):
        self._build = build
        self._checkout = checkout
        self._document = build.results / f"{checkout.id}.fixes.json"

    def run(self, timeout, should_retry):
        """Stores the output unless it exists, and returns a short status. A failed run leaves an empty file."""
        if not self._checkout.root.is_dir():
            return "no checkout"
        if self._document.exists() and (self._document.stat().st_size or not should_retry):
            return "fixes kept"
        with tempfile.TemporaryFile() as stdout:
            command = [self._build.executable, *FIX_ARGUMENTS]
            completion = run_process(command, self._checkout.root, timeout, self._checkout.create_environment(), stdout)
            stdout.seek(0)
            self._document.write_bytes(stdout.read())
        return f"fixes in {completion.cpu_seconds:.0f} CPU s" if completion.exit_code == 0 else completion.describe_failure()

    def count(self):
        """Returns the FixCount, or None if the run failed. A finding that an earlier fix reveals is counted too."""
        try:
            fixes = json.loads(self._document.read_bytes())["fixes"]
        except (OSError, ValueError, LookupError):
            return None
        fixable = [fix for fix in fixes if fix["status"] == "fixable"]
        edited = sum(map(_count_resolved, fixable))
        safe = sum(_count_resolved(fix) for fix in fixable if fix["isSafe"])
        return FixCount(len(fixes) - len(fixable) + edited, edited, safe)


def _count_resolved(fix):
    return sum(finding["level"] != "note" for finding in fix["resolves"])
