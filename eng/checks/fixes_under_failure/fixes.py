"""Compares the responses and side effects of a program before and after each code fix."""
import collections
import contextlib
import functools
import http.server
import re
import subprocess
import tempfile
import threading
import time

from .orders import MARIADB, promote_standby, restart_mariadb, restart_postgres
from .processes import LOOPBACK, OK, Run, SetupError, find_free_ports, format_address
from .servers import POSTGRES, REDIS, configure_sentinel, start_redis, start_sentinels

Scenario = collections.namedtuple("Scenario", "rule file programs play failure")


def start_redis_late(run, key, address):
    [port] = find_free_ports(1)
    run.start_program(key, {address: format_address(port)})
    start_redis(run, port)
    return run.request_until_ok()


def promote_replica(run):
    """The program starts while the master and the sentinels are down. The sentinels return and promote the replica.

    A failure of only the master proves nothing: while a sentinel responds, the unfixed program starts too.
    """
    master_port, replica_port, *sentinel_ports = find_free_ports(5)
    master = start_redis(run, master_port)
    start_redis(run, replica_port, "--replicaof", LOOPBACK, str(master_port)).wait_for("Finished with success")
    files = [configure_sentinel(run, port, master_port) for port in sentinel_ports]
    sentinels = start_sentinels(run, files)
    for sentinel in sentinels:
        sentinel.wait_for("+slave").wait_for("+sentinel", count=2)
    addresses = {f"sentinel-{name}.internal:26379": format_address(port) for name, port in zip("abc", sentinel_ports)}
    run.start_program("ConnectionStrings:Sentinels", addresses)
    run.require_ok()
    for process in [run.program, *sentinels, master]:
        process.kill()
    run.start_program("ConnectionStrings:Sentinels", addresses)
    start_sentinels(run, files)[0].wait_for("+switch-master")
    return run.request_until_ok()


def restart_program(run):
    [port] = find_free_ports(1)
    start_redis(run, port)
    addresses = {"redis.internal:6379": format_address(port)}
    run.start_program("ConnectionStrings:Cache", addresses)
    run.request("/save?owner=ada")
    run.require_ok("/run?owner=ada")
    run.program.kill()
    run.start_program("ConnectionStrings:Cache", addresses)
    return run.request("/run?owner=ada")


def replace_instance(run):
    """Each instance has its own home folder, which holds the default keys."""
    [port] = find_free_ports(1)
    start_redis(run, port)
    run.launch_program({"ConnectionStrings__Cache": format_address(port), "HOME": tempfile.mkdtemp(dir=run.folder)})
    cookie = run.request("/sign-in")
    run.program.kill()
    run.launch_program({"ConnectionStrings__Cache": format_address(port), "HOME": tempfile.mkdtemp(dir=run.folder)})
    return run.request(headers={"Cookie": cookie})


@contextlib.contextmanager
def serve_http(port, text=OK, status=200, delay=0, keep_alive=False, retry_after=None, host=LOOPBACK):
    """Yields the targets of the requests. With keep_alive, open connections are still served after the listener closes."""
    requests = []

    class Handler(http.server.BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1" if keep_alive else "HTTP/1.0"

        def do_GET(self):
            self.rfile.read(int(self.headers.get("Content-Length", 0)))
            requests.append(self.path)
            time.sleep(delay)
            with contextlib.suppress(ConnectionError):
                self.send_response(status)
                self.send_header("Content-Length", len(text))
                if retry_after is not None:
                    self.send_header("Retry-After", retry_after)
                self.end_headers()
                self.wfile.write(text.encode())

        do_POST = do_GET

        def log_message(self, *_):
            pass

    with http.server.ThreadingHTTPServer((host, port), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield requests
        finally:
            server.shutdown()


def start_client(run, key, address):
    """Starts the program, and returns the port that it calls."""
    [port] = find_free_ports(1)
    run.start_program(key, {address: f"http://{format_address(port)}"})
    return port


def refuse_connections(run, key, address):
    """The first response takes longer than the standard resilience handler would wait."""
    port = start_client(run, key, address)
    with serve_http(port, delay=11):
        run.require_ok()
    pending = run.background.submit(run.request)
    time.sleep(2)
    with serve_http(port) as requests:
        response = pending.result()
    return response if len(requests) == int(response == OK) else f"{len(requests)} requests arrived"


def fail_requests(run, **fault):
    with serve_http(start_client(run, **INVENTORY), text="not the fallback", **fault):
        return run.request()


def replace_server(run):
    """New connections reach another server, as after a change in DNS."""
    port = start_client(run, **INVENTORY)
    with serve_http(port, text="the old server", keep_alive=True):
        run.request()
    with serve_http(port):
        return run.request_until_ok(seconds=130)


def move_server(run):
    """Without its settings file, the program must still call the original address."""
    [port] = find_free_ports(1)
    with serve_http(port) as requests:
        for setting in ({"ASPNETCORE_CONTENTROOT": str(run.folder)}, {"EndpointOverrides__Remote": "http://standby.invalid"}):
            run.launch_program({"http_proxy": f"http://{format_address(port)}", **setting})
            run.require_ok()
    return OK if requests == ["http://10.20.4.17/", "http://standby.invalid/"] else f"called {requests}"


def interrupt_polling(run):
    """The program must show what its server answers after an outage of one second."""
    [port] = find_free_ports(1)
    with serve_http(port, text="the answer before the outage", delay=0.1):
        run.launch_program({"Inventory__Url": f"http://{format_address(port)}"})
        time.sleep(1)
    time.sleep(1)
    with serve_http(port, delay=0.1):
        return run.request_until_ok(seconds=10)


def call_without_server(run):
    start_client(run, **INVENTORY)
    return run.request()


INVENTORY = {"key": "Inventory:Url", "address": "http://inventory.internal"}
PAYMENTS = {"key": "Payments:Url", "address": "https://api.stripe.com"}
SCENARIOS = {
    "server-moves": Scenario("SPOF1002", "FixedAddress", [], move_server, "called"),
    "postgres-failover": Scenario("SPOF2003", "PostgresHostList", POSTGRES, promote_standby, r"^\d+ of"),
    "postgres-restart": Scenario("SPOF2004", "PostgresWithRetries", POSTGRES, restart_postgres, "user-initiated transactions"),
    "mariadb-context": Scenario("SPOF2003", "MariaContext", MARIADB, functools.partial(restart_mariadb, key="ConnectionStrings:Maria"), r"^\d+ of"),
    "mariadb-dapper": Scenario("SPOF2003", "MariaDapper", MARIADB, functools.partial(restart_mariadb, key="ConnectionStrings:Dapper"), r"^\d+ of"),
    "redis-late-settings": Scenario(
        "SPOF2008", "RedisInSettings", REDIS,
        functools.partial(start_redis_late, key="ConnectionStrings:Redis", address="redis.internal:6379"),
        "exited: .*RedisConnectionException",
    ),
    "redis-late-callback": Scenario(
        "SPOF2008", "RedisFromDeployment", REDIS,
        functools.partial(start_redis_late, key="ConnectionStrings:LocalRedis", address="localhost:6379"),
        "exited: .*RedisConnectionException",
    ),
    "redis-sentinels": Scenario("SPOF2008", "RedisWithSentinels", REDIS, promote_replica, "exited: .*RedisConnectionException"),
    "program-restart": Scenario("SPOF4001", "CartsInMemory", REDIS, restart_program, "is lost"),
    "other-instance": Scenario("SPOF4004", "LocalKeys", REDIS, replace_instance, "signed out"),
    "fallback-503": Scenario("SPOF3001", "WithoutFallback", [], functools.partial(fail_requests, status=503), "503"),
    "fallback-timeout": Scenario("SPOF3001", "WithoutFallback", [], functools.partial(fail_requests, delay=8), "Timeout"),
    "server-replaced": Scenario("SPOF3006", "StaticClient", [], replace_server, "old server"),
    "service-refuses": Scenario("SPOF3001", "InternalService", [], functools.partial(refuse_connections, **INVENTORY), "refused"),
    "third-party-refuses": Scenario("SPOF3001", "ThirdParty", [], functools.partial(refuse_connections, **PAYMENTS), "refused"),
    "loop-stops-host": Scenario("SPOF5009", "PollingLoop", [], interrupt_polling, "exited"),
    "loop-ends": Scenario("SPOF5010", "DroppedLoop", [], interrupt_polling, "before the outage"),
    "timer-crashes": Scenario("SPOF5009", "PollingTimer", [], interrupt_polling, "exited"),
    "fallback-misses": Scenario("SPOF3001", "RefitFallback", [], call_without_server, "ApiRequestException"),
}


def play_scenario(scenario, build):
    with Run(build, scenario.file) as run:
        return scenario.play(run)


def check_scenario(scenario, before, after):
    """Returns whether the scenario passed, and what happened."""
    if (scenario.file, scenario.rule) not in before.warnings:
        return False, f"no warning in {scenario.file}.cs"
    if scenario.file in after.errors:
        return False, f"the fixed {scenario.file}.cs does not compile: {after.errors[scenario.file]}"
    if (scenario.file, scenario.rule) in after.warnings:
        return False, f"the warning in {scenario.file}.cs remains after the fix"
    try:
        unfixed, fixed = play_scenario(scenario, before), play_scenario(scenario, after)
    except (SetupError, OSError, subprocess.TimeoutExpired) as error:
        return False, f"could not run: {error}"
    if not re.search(scenario.failure, unfixed):
        return False, f"before: expected '{scenario.failure}', got: {unfixed}"
    if not fixed.startswith(OK):
        return False, f"after: {fixed}"
    return True, f"before: {shorten_failure(unfixed)}; after: {fixed}"


def shorten_failure(text):
    """Removes the namespace of an exception and the end of its message."""
    return re.sub(r"(\w+\.)+(?=\w+Exception)", "", text)[:70]
