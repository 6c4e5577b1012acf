"""Runs the services and observes which of them lose state."""
import contextlib
import http.client
import re
import subprocess
import tempfile
import time
from pathlib import Path

from checks.ecosystem.errors import CheckError

TIMEOUT_SECONDS = 120
SETTLE_ROUNDS = 5


def find_losses(services, assembly, work):
    """Returns when state was lost, by the name of the service. Raises CheckError if a service fails without any disturbance."""
    shared, crashed = work / "shared", work / "crashed"
    for service in services:
        for folder in (shared, crashed):
            (folder / service.name / "done").mkdir(parents=True)
    with run_server(assembly, shared) as first, run_server(assembly, shared) as second:
        _write_all(first, services)
        if broken := _find_failures(services, lambda service: _send(first, service)[0] == 200):
            raise CheckError(f"no answer from the process that took the write: {', '.join(broken)}")
        expected = {service.name: _send(first, service) for service in services}
        unshared = _find_failures(services, lambda service: _send(second, service) == expected[service.name])

    # Repeats the write in an empty store. Workers wait while this file exists, so the kill always finds their work unfinished.
    (crashed / "maintenance").touch()
    with run_server(assembly, crashed) as port:
        _write_all(port, services)
    (crashed / "maintenance").unlink()
    with run_server(assembly, crashed) as port:
        forgotten = _find_failures(services, lambda service: _send(port, service) == expected[service.name])
    trials = {"in a second process": unshared, "after a restart": forgotten}
    return {name: " and ".join(trial for trial, names in trials.items() if name in names) for name in unshared + forgotten}


@contextlib.contextmanager
def run_server(assembly, folder):
    """Yields the port of a new process that keeps its files in `folder`, and then kills the process."""
    command = ["dotnet", assembly, "--urls=http://127.0.0.1:0", "--environment=Production", f"--contentRoot={assembly.parent}"]
    with tempfile.NamedTemporaryFile() as log, subprocess.Popen(command, cwd=folder, stdin=subprocess.PIPE, stdout=log) as process:
        try:
            deadline = time.monotonic() + TIMEOUT_SECONDS
            while not (match := re.search(rb"listening on: http://127\.0\.0\.1:(\d+)\s", Path(log.name).read_bytes())):
                if process.poll() is not None or time.monotonic() > deadline:
                    raise CheckError("the services did not start")
                time.sleep(0.1)
            time.sleep(1)  # Lets workers finish reading the store before requests write to it.
            yield int(match[1])
        finally:
            process.kill()


def _write_all(port, services):
    if broken := [service.name for service in services if _send(port, service, service.body)[0] != 200]:
        raise CheckError(f"the write failed: {', '.join(broken)}")


def _find_failures(services, check):
    """Returns the names of the services that still fail the check after workers had time to finish."""
    for _ in range(SETTLE_ROUNDS):
        if services := [service for service in services if not check(service)]:
            time.sleep(1)
    return [service.name for service in services]


def _send(port, service, body=None):
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=TIMEOUT_SECONDS)) as connection:
        try:
            connection.request("POST" if body else "GET", service.url, body, {"Content-Type": "application/json"})
            response = connection.getresponse()
            return response.status, response.read()
        except (http.client.HTTPException, OSError) as error:
            raise CheckError(f"{service.name} did not answer ({error!r})") from None
