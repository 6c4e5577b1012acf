"""Checks that a fixed program gives up in time if its server does not return, and with the same exception as before the fix."""
import concurrent.futures
import contextlib
import itertools
import os
import socket
import time
from collections.abc import Callable, Iterator
from typing import NamedTuple

from .builds import Build
from .fixes import serve_http
from .processes import Run

PATIENCE_SECONDS, PORT = 150, 8080
HOSTS = itertools.count(1)  # Each run has its own loopback address, so that parallel runs do not reach each other.


class Client(NamedTuple):
    """A route, and the replacements that point its setting to a server. They have the placeholders 'host' and 'port'."""

    file: str
    key: str
    addresses: dict[str, str]
    path: str = "/run?order=1"


class Outage(NamedTuple):
    client: Client
    server: Callable[[str], contextlib.AbstractContextManager]
    seconds: int  # The longest time that the request may take after the fix: the deadline, and one attempt.
    logs_retries: bool = True


def refuse(_host: str) -> contextlib.AbstractContextManager:
    return contextlib.nullcontext()


def stay_silent(host: str) -> contextlib.AbstractContextManager:
    return socket.create_server((host, PORT), backlog=128)


@contextlib.contextmanager
def drop_packets(host: str) -> Iterator[None]:
    """Linux ignores a new connection while the queue of a listener is full."""
    with socket.create_server((host, PORT), backlog=0), socket.create_connection((host, PORT)):
        yield


def answer(**response: int) -> Callable[[str], contextlib.AbstractContextManager]:
    return lambda host: serve_http(PORT, host=host, **response)


HTTP = Client("InternalService", "Inventory:Url", {"inventory.internal": "{host}:{port}"})
HURRIED = HTTP._replace(file="ClientsWithTimeouts")
HOST_LIST = Client(
    "PostgresHostList", "ConnectionStrings:HostList",
    {"db-a.internal:5432": "{host}:{port}", "db-b.internal:5432": "{host}:{port};Timeout=3"},
)
STRATEGY = Client("PostgresWithRetries", "ConnectionStrings:OneHost", {"db-a.internal:5432": "{host}:{port}"}, "/count")
DAPPER = Client("MariaDapper", "ConnectionStrings:Dapper", {"maria-a.internal,maria-b.internal": "{host};Port={port}"})
MARIA = DAPPER._replace(file="MariaContext", key="ConnectionStrings:Maria")
SQL_SERVER = Client("SqlServerContext", "ConnectionStrings:SqlServer", {"sql.internal,1433": "{host},{port}"})
OUTAGES = {
    "deadline-http-refused": Outage(HTTP, refuse, 12),
    "deadline-http-429": Outage(HTTP, answer(status=429, retry_after=60), 5, logs_retries=False),
    "deadline-http-429-brief": Outage(HTTP, answer(status=429, retry_after=4), 12),
    "deadline-http-short-timeout": Outage(HURRIED, refuse, 5),
    "deadline-http-slow-503": Outage(HURRIED, answer(status=503, delay=2), 5, logs_retries=False),
    "deadline-http-silent": Outage(HURRIED, stay_silent, 6, logs_retries=False),
    "deadline-http-connect-timeout": Outage(HURRIED._replace(path="/connect"), drop_packets, 15),
    "deadline-postgres-refused": Outage(HOST_LIST, refuse, 40),
    "deadline-postgres-silent": Outage(HOST_LIST, stay_silent, 50),
    "deadline-postgres-strategy": Outage(STRATEGY, refuse, 70, logs_retries=False),  # The owner's retries take 60 s, as before.
    "deadline-mysql-refused": Outage(MARIA, refuse, 40, logs_retries=False),  # AutoDetect runs before there is a logger.
    "deadline-mysql-silent": Outage(DAPPER, stay_silent, 50),
    "deadline-sqlserver-refused": Outage(SQL_SERVER, refuse, 50),
    "deadline-sqlserver-silent": Outage(SQL_SERVER, stay_silent, 50),
}


class Result(NamedTuple):
    exception: str
    seconds: float
    retries: int  # Those that a helper has logged.


def observe(outage: Outage, build: Build) -> Result:
    client = outage.client
    host = f"127.{1 + os.getpid() % 250}.0.{next(HOSTS)}"
    with Run(build, client.file) as run, outage.server(host):
        run.start_program(client.key, {old: new.format(host=host, port=PORT) for old, new in client.addresses.items()})
        start = time.monotonic()
        response = run.request(client.path, timeout=PATIENCE_SECONDS)
        seconds = time.monotonic() - start
        log = run.program.read_log() if run.program else ""
    retries = log.count("Retrying the database connection") + log.count("Retrying an HTTP request")
    return Result(response.partition(":")[0].partition(" (")[0].rpartition(".")[2], seconds, retries)


def check_outage(name: str, before: Build, after: Build) -> tuple[bool, str]:
    """Returns whether the scenario passed, and what happened."""
    outage = OUTAGES[name]
    unfixed, fixed = observe(outage, before), observe(outage, after)
    fails_alike = fixed.exception == unfixed.exception and fixed.exception.endswith("Exception")
    has_passed = fails_alike and fixed.seconds <= outage.seconds and (fixed.retries > 0) == outage.logs_retries
    return has_passed, (
        f"{name}: before: {unfixed.exception} in {unfixed.seconds:.0f} s; "
        f"after: {fixed.exception} in {fixed.seconds:.0f} s, {fixed.retries} retries"
    )


def check_outages(names: list[str], before: Build, after: Build, jobs: int) -> Iterator[tuple[bool, str]]:
    with concurrent.futures.ThreadPoolExecutor(jobs) as pool:
        yield from pool.map(lambda name: check_outage(name, before, after), names)
