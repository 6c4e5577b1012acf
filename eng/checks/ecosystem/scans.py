"""Runs scans, and stores and loads their results."""
import concurrent.futures
import dataclasses
import gzip
import hashlib
import json
import multiprocessing
import shutil
import tempfile
from pathlib import Path

from .agreement import find_disagreements
from .errors import CheckError
from .findings import Finding, read_findings
from .laws import find_violations
from .processes import run_process

OUTCOMES_BY_EXIT_CODE = {0: "passed", 1: "gate failed", 3: "nothing to analyze", 4: "inconclusive"}

# With the JSON result on stdout, stderr has the same first screen as a scan without options.
# --nologo omits the progress lines, which depend on timing.
SCAN_ARGUMENTS = ["scan", "--no-cache", "--nologo", "--color", "never", "--output", "json=-"]


@dataclasses.dataclass
class Result:
    """The result of one scan. If `failure` is set, its findings and measurements are unknown."""

    failure: str = ""
    was_started: bool = True
    outcome: str = ""
    remarks: str = ""
    screen: str = ""
    cpu_seconds: float = 0
    peak_megabytes: float = 0
    coverage: float | None = None
    document_hash: str = ""
    missing_packages: int = 0
    verdicts: list[str] = dataclasses.field(default_factory=list)
    violations: list[str] = dataclasses.field(default_factory=list)
    findings: list[Finding] = dataclasses.field(default_factory=list)

    @property
    def warnings(self):
        return [finding for finding in self.findings if finding.is_warning]


class Scan:
    """The scan of one checkout by one build."""

    def __init__(self, build, checkout):
        self._build = build
        self._checkout = checkout
        self._record = build.results / f"{checkout.id}.run.json"
        self._document = build.results / f"{checkout.id}.spof.json.gz"

    def is_pending(self, should_retry):
        """Returns whether the scan must run. A crash or timeout is kept unless `should_retry` is set."""
        record = self._read_record()
        return not record.was_started or (should_retry and bool(record.failure))

    def run(self, clones, timeout):
        """Prepares the checkout, scans it for at most `timeout` seconds, and stores the result. Returns a short status."""
        self._record.parent.mkdir(parents=True, exist_ok=True)
        try:
            remarks = self._checkout.prepare(clones)
            record = dataclasses.replace(self._run_tool(timeout), remarks=remarks)
            if not record.failure:
                # A process of its own reads the result, because each later scan would inherit its peak memory.
                with concurrent.futures.ProcessPoolExecutor(1, multiprocessing.get_context("spawn")) as reader:
                    record.violations = reader.submit(self._find_disagreements, record.screen, timeout).result()
            self._build.verify_unchanged()
        except (CheckError, OSError) as error:
            record = Result(failure=str(error), was_started=False)
        self._write_record(record)
        return record.failure or f"{record.cpu_seconds:.0f} CPU s"

    def load_result(self):
        """Returns the stored result with its findings.

        Call this after all scans: a result can be large, and a child process inherits the peak memory of its parent.
        """
        result = self._read_record()
        if result.failure:
            return result
        try:
            text = gzip.decompress(self._document.read_bytes())
            document = json.loads(text)
            return dataclasses.replace(
                result,
                findings=read_findings(self._checkout.repository.name, document),
                verdicts=[verdict for item in document["findings"] if (verdict := item.get("properties", {}).get("callGraph"))],
                violations=[*find_violations(document, result.screen), *result.violations],
                coverage=document["coverage"].get("share"),
                document_hash=hashlib.sha256(text).hexdigest(),
                missing_packages=len({package for project in document["projects"] for package in project["load"]["packagesMissing"]}),
            )
        except (OSError, EOFError, ValueError, LookupError, TypeError) as error:
            result.failure = f"unreadable result: {error!r}"
            self._write_record(result)
            return result

    def _run_tool(self, timeout):
        environment = self._checkout.create_environment()
        with tempfile.TemporaryFile() as stdout, gzip.open(self._document, "wb", compresslevel=1) as document:
            completion = run_process([self._build.executable, *SCAN_ARGUMENTS], self._checkout.root, timeout, environment, stdout)
            stdout.seek(0)
            shutil.copyfileobj(stdout, document)
            is_empty = stdout.tell() == 0
        if is_empty or completion.exit_code not in OUTCOMES_BY_EXIT_CODE:
            return Result(failure=completion.describe_failure(), screen=completion.output)
        return Result(
            outcome=OUTCOMES_BY_EXIT_CODE[completion.exit_code],
            screen=completion.output,
            cpu_seconds=completion.cpu_seconds,
            peak_megabytes=completion.peak_megabytes,
        )

    def _find_disagreements(self, screen, timeout):
        """Compares the result with the commands that read it. Results before version 1.1 do not store enough for that."""
        with tempfile.TemporaryDirectory() as folder:
            path = Path(folder, "spof.json")
            path.write_bytes(gzip.decompress(self._document.read_bytes()))
            try:
                document = json.loads(path.read_bytes())
            except ValueError:
                return []

            def run(*arguments):
                with tempfile.TemporaryFile() as stdout:
                    command = [self._build.executable, *arguments, "--from", str(path)]
                    run_process(command, self._checkout.root, timeout, self._checkout.create_environment(), stdout)
                    stdout.seek(0)
                    return stdout.read().decode()

            return find_disagreements(document, screen, run) if document.get("schemaVersion", "1.0") != "1.0" else []

    def _read_record(self):
        try:
            return Result(**json.loads(self._record.read_bytes()))
        except (FileNotFoundError, ValueError, TypeError):
            return Result(failure="not scanned", was_started=False)

    def _write_record(self, record):
        self._record.write_text(json.dumps(dataclasses.asdict(record)), encoding="utf-8")
