"""Compares one request before and after each code fix."""
import collections
import contextlib
import functools
import http.server
import re
import subprocess
import threading
import time

from .processes import LOOPBACK, OK, REQUEST_SECONDS, Run, SetupError, find_free_ports, format_address
from .servers import (
    POSTGRES, RABBITMQ, REDIS, configure_broker, configure_sentinel, create_database, run_postgres_tool, start_broker,
    start_port_mapper, start_postgres, start_redis, start_sentinels,
)

Scenario = collections.namedtuple("Scenario", "rule file programs play failure")


def kill_during_query(run, postgres):
    """Returns the future response to the interrupted request, five seconds after the server died."""
    run.require_ok()
    response = run.background.submit(run.request)
    postgres.wait_for("pg_sleep", count=2).kill()
    time.sleep(5)
    return response


def promote_standby(run):
    primary_port, standby_port = find_free_ports(2)
    create_database(run)
    run_postgres_tool(run, "cp", "-a", "primary", "standby")
    (run.folder / "standby" / "standby.signal").touch()
    primary = start_postgres(run, "primary", primary_port)
    upstream = f"primary_conninfo=host={LOOPBACK} port={primary_port} user=postgres"
    start_postgres(run, "standby", standby_port, "-c", upstream).wait_for("started streaming")
    addresses = {"db-a.internal:5432": format_address(primary_port), "db-b.internal:5432": format_address(standby_port)}
    run.start_program("ConnectionStrings:HostList", addresses)
    response = kill_during_query(run, primary)
    run_postgres_tool(run, "pg_ctl", "promote", "-D", "standby")
    return response.result()


def restart_postgres(run):
    [port] = find_free_ports(1)
    create_database(run)
    postgres = start_postgres(run, "primary", port)
    run.start_program("ConnectionStrings:OneHost", {"db-a.internal:5432": format_address(port)})
    response = kill_during_query(run, postgres)
    start_postgres(run, "primary", port)
    return response.result()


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


def kill_cache(run):
    [port] = find_free_ports(1)
    redis = start_redis(run, port)
    run.start_program("ConnectionStrings:Cache", {"redis.internal:6379": format_address(port)})
    run.require_ok()
    redis.kill()
    return run.request()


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


def restart_broker(run, persistent):
    port, cluster_port, mapper_port = find_free_ports(3)
    environment = configure_broker(run, port, cluster_port, mapper_port)
    start_port_mapper(run, mapper_port)
    broker = start_broker(run, environment)
    run.start_program("ConnectionStrings:Broker", {"broker.internal:5672": format_address(port)})
    publish = f"/publish?persistent={persistent}"
    run.require_ok(publish)
    run.require_ok()
    # RabbitMQ 4.2.5 does not recover a quorum queue that was declared just before the kill.
    time.sleep(6)
    run.require_ok(publish)
    broker.kill()
    start_broker(run, environment)
    return run.request()


@contextlib.contextmanager
def serve_http(port, silent_request=None):
    """Responds to every request, except the one with the given number, whose connection stays open."""
    requests, stopped = [], threading.Event()

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            requests.append(self.path)
            if len(requests) == silent_request:
                stopped.wait(REQUEST_SECONDS)
                return
            self.send_response(200)
            self.end_headers()
            self.wfile.write(OK.encode())

        def log_message(self, *_):
            pass

    with http.server.ThreadingHTTPServer((LOOPBACK, port), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield
        finally:
            stopped.set()
            server.shutdown()


def refuse_connections(run, key, address):
    [port] = find_free_ports(1)
    with serve_http(port):
        run.start_program(key, {address: f"http://{format_address(port)}"})
        run.require_ok()
    response = run.background.submit(run.request)
    time.sleep(3)
    with serve_http(port):
        return response.result()


def ignore_first_attempt(run, key, address):
    """The standard handler cancels an attempt after 10 seconds. A plain client waits 100 seconds."""
    [port] = find_free_ports(1)
    with serve_http(port, silent_request=2):
        run.start_program(key, {address: f"http://{format_address(port)}"})
        run.require_ok()
        return run.request(timeout=20)


INVENTORY = {"key": "Inventory:Url", "address": "http://inventory.internal"}
PAYMENTS = {"key": "Payments:Url", "address": "https://api.stripe.com"}
SCENARIOS = {
    "postgres-failover": Scenario("SPOF2003", "PostgresHostList", POSTGRES, promote_standby, "transient failure"),
    "postgres-failover-with-retry": Scenario("SPOF2003", "PostgresHostListWithRetry", POSTGRES, promote_standby, "NpgsqlException"),
    "postgres-restart": Scenario("SPOF2003", "PostgresOneHost", POSTGRES, restart_postgres, "transient failure"),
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
    "cache-down": Scenario("SPOF2018", "CacheAside", REDIS, kill_cache, "Redis(Connection|Timeout)Exception"),
    "cache-down-as-string": Scenario("SPOF2018", "CacheAsideAsString", REDIS, kill_cache, "Redis(Connection|Timeout)Exception"),
    "program-restart": Scenario("SPOF4001", "CartsInMemory", REDIS, restart_program, "is lost"),
    "queue-persistent": Scenario("SPOF2015", "WorkQueue", RABBITMQ, functools.partial(restart_broker, persistent=True), "is empty"),
    "queue-transient": Scenario("SPOF2015", "WorkQueue", RABBITMQ, functools.partial(restart_broker, persistent=False), "is empty"),
    "service-refuses": Scenario("SPOF3001", "InternalService", [], functools.partial(refuse_connections, **INVENTORY), "refused"),
    "service-silent": Scenario("SPOF3001", "InternalService", [], functools.partial(ignore_first_attempt, **INVENTORY), "no response"),
    "third-party-refuses": Scenario("SPOF3001", "ThirdParty", [], functools.partial(refuse_connections, **PAYMENTS), "refused"),
    "third-party-silent": Scenario("SPOF3001", "ThirdParty", [], functools.partial(ignore_first_attempt, **PAYMENTS), "no response"),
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
    if fixed != OK:
        return False, f"after: {fixed}"
    return True, f"before: {shorten_failure(unfixed)}; after: {fixed}"


def shorten_failure(text):
    """Removes the namespace of an exception and the end of its message."""
    return re.sub(r"(\w+\.)+(?=\w+Exception)", "", text)[:70]
