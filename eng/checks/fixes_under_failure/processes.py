"""Starts, calls and stops the processes of one run."""
import concurrent.futures
import contextlib
import http.client
import json
import os
import pathlib
import shutil
import signal
import socket
import subprocess
import tempfile
import time

REPOSITORY = pathlib.Path(__file__).resolve().parents[3]
LOOPBACK = "127.0.0.1"
OK = "ok"  # The response of a route that did its work. Any other text describes a failure.
BUILD_SECONDS, START_SECONDS, REQUEST_SECONDS, RECOVERY_SECONDS = 900, 90, 60, 30
POSTGRES_OWNER = {"user": "nobody"} if os.geteuid() == 0 else {}  # PostgreSQL refuses to run as root.


class SetupError(Exception):
    """Raised if a setup step fails, which makes the run inconclusive."""


def run_command(command, folder, timeout=BUILD_SECONDS, **options):
    result = subprocess.run(command, cwd=folder, capture_output=True, text=True, timeout=timeout, **options)
    if result.returncode:
        raise SetupError(f"'{' '.join(map(str, command))}' failed:\n{result.stdout}{result.stderr}")
    return result.stdout


def find_free_ports(count):
    with contextlib.ExitStack() as stack:
        return [stack.enter_context(socket.create_server((LOOPBACK, 0))).getsockname()[1] for _ in range(count)]


def wait_until(condition, description):
    deadline = time.monotonic() + START_SECONDS
    while not condition():
        if time.monotonic() > deadline:
            raise SetupError(f"waited {START_SECONDS} s for {description}")
        time.sleep(0.05)


class Process:
    """A child process in its own process group, with its output in a file."""

    def __init__(self, command, folder, kill_signal=signal.SIGKILL, environment=None, **options):
        self.name, self.kill_signal = command[0], kill_signal
        self.frozen = []
        variables = {**os.environ, "LC_ALL": "C.UTF-8", **(environment or {})}
        with tempfile.NamedTemporaryFile(dir=folder, suffix=".log", delete=False) as log:
            self.log = pathlib.Path(log.name)
            streams = {"stdin": subprocess.DEVNULL, "stdout": log, "stderr": log}
            self.child = subprocess.Popen(command, cwd=folder, env=variables, start_new_session=True, **streams, **options)

    def read_log(self):
        return self.log.read_text(errors="replace")

    def has_exited(self):
        return self.child.poll() is not None

    def wait_for(self, text, count=1):
        wait_until(lambda: self.read_log().count(text) >= count or self.has_exited(), f"'{text}' from {self.name}")
        if self.has_exited():
            raise SetupError(f"{self.name} exited:\n{self.read_log()[-2000:]}")
        return self

    def freeze(self):
        """Keeps connections open without a response. The children of PostgreSQL have their own process groups."""
        os.killpg(self.child.pid, signal.SIGSTOP)
        children = subprocess.run(["pgrep", "-P", str(self.child.pid)], capture_output=True, text=True).stdout.split()
        self.frozen = [*map(int, children), self.child.pid]
        self.signal_frozen_groups(signal.SIGSTOP)

    def resume(self):
        self.signal_frozen_groups(signal.SIGCONT)
        self.frozen = []

    def signal_frozen_groups(self, number):
        for group in self.frozen:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(group, number)

    def kill(self):
        self.resume()
        if not self.has_exited():
            os.killpg(self.child.pid, self.kill_signal)
            self.child.wait(START_SECONDS)


class Run(contextlib.ExitStack):
    """One binary in one scenario. Owns a temporary folder and every process that is started for the run."""

    def __init__(self, build, file):
        super().__init__()
        self.build, self.file = build, file
        self.program = self.port = None
        self.folder = pathlib.Path(self.enter_context(tempfile.TemporaryDirectory()))
        self.background = self.enter_context(concurrent.futures.ThreadPoolExecutor())
        if POSTGRES_OWNER:
            shutil.chown(self.folder, **POSTGRES_OWNER)

    def start_process(self, command, **options):
        process = Process(command, self.folder, **options)
        self.callback(process.kill)
        return process

    def start_program(self, key, addresses):
        """Replaces only the addresses in one setting of the binary."""
        section, name = key.split(":")
        value = json.loads((self.build.folder / "appsettings.json").read_text(encoding="utf-8-sig"))[section][name]
        for old, new in addresses.items():
            value = value.replace(old, new)
        self.launch_program({f"{section}__{name}": value})

    def launch_program(self, settings):
        [self.port] = find_free_ports(1)
        environment = {
            "ASPNETCORE_URLS": f"http://{LOOPBACK}:{self.port}",
            "ASPNETCORE_CONTENTROOT": str(self.build.folder),
            "no_proxy": LOOPBACK,
            **settings,
        }
        self.program = self.start_process(["dotnet", self.build.assembly, self.file], environment=environment)
        wait_until(lambda: "Application started" in self.program.read_log() or self.program.has_exited(), "the program")

    def request(self, path="/run", timeout=REQUEST_SECONDS, headers=None):
        """Returns the first line of the response, or the reason why there is none."""
        if self.program.has_exited():
            return "exited: " + self.program.read_log().split("Unhandled exception. ")[-1].partition("\n")[0]
        with contextlib.closing(http.client.HTTPConnection(LOOPBACK, self.port, timeout=timeout)) as connection:
            try:
                connection.request("GET", path, headers=headers or {})
                return connection.getresponse().read().decode().partition("\n")[0]
            except TimeoutError:
                return f"no response in {timeout} s"

    def request_until_ok(self, seconds=RECOVERY_SECONDS):
        deadline = time.monotonic() + seconds
        while (response := self.request()) != OK and not self.program.has_exited() and time.monotonic() < deadline:
            time.sleep(0.5)
        return response

    def require_ok(self, path="/run"):
        if (response := self.request(path)) != OK:
            raise SetupError(f"{path} fails while the servers are healthy: {response}")


def format_address(port):
    return f"{LOOPBACK}:{port}"
