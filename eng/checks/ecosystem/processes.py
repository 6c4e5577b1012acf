"""Runs and measures child processes."""
import contextlib
import dataclasses
import os
import signal
import subprocess
import sys
import tempfile
import threading
import time

POLL_SECONDS = 0.02
RSS_UNITS_PER_MEGABYTE = 1024 * 1024 if sys.platform == "darwin" else 1024

_cancelled = threading.Event()


@dataclasses.dataclass(frozen=True)
class Completion:
    """The outcome of a process. The exit code is negative if a signal ended the process, and None if it timed out."""

    exit_code: int | None
    output: str
    cpu_seconds: float
    peak_megabytes: float

    def describe_failure(self):
        if self.exit_code is None:
            return "timed out"
        first_line = self.output.strip().partition("\n")[0]
        return f"exit code {self.exit_code}: {first_line[:200]}"


def cancel_all():
    """Makes every current and future call of run_process kill its process and raise KeyboardInterrupt."""
    _cancelled.set()


def run_process(command, folder, timeout=1800, environment=None, stdout=None):
    """Runs a command for at most `timeout` seconds. The output has stderr, and also stdout unless that goes to a file."""
    with tempfile.TemporaryFile() as output:
        process = subprocess.Popen(
            command,
            cwd=folder,
            env=environment,
            stdin=subprocess.DEVNULL,
            stdout=stdout or output,
            stderr=output,
            start_new_session=True,
        )
        try:
            usage = _wait_for_exit(process, timeout)
        finally:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
            process.wait()
        output.seek(0)
        text = output.read().decode(errors="replace")
    if usage is None:
        return Completion(None, text, 0, 0)
    return Completion(process.returncode, text, usage.ru_utime + usage.ru_stime, usage.ru_maxrss / RSS_UNITS_PER_MEGABYTE)


def _wait_for_exit(process, timeout):
    """Returns the resource usage of the process, which Popen.wait discards, or None after the timeout."""
    deadline = time.monotonic() + timeout
    while time.monotonic() < deadline:
        if _cancelled.wait(POLL_SECONDS):
            raise KeyboardInterrupt
        pid, status, usage = os.wait4(process.pid, os.WNOHANG)
        if pid:
            process.returncode = os.waitstatus_to_exitcode(status)
            return usage
    return None
