"""Starts the servers that an example expects, under the host names that its page uses."""
import collections
import functools
import json

from . import servers
from .pages import read_blocks
from .processes import LOOPBACK, find_free_ports

# The victim is the server that fails. It either returns after a restart, or stays down while another server takes over.
Topology = collections.namedtuple("Topology", "victim restart fail_over", defaults=[None, lambda: None])

PROXY_SETTINGS = """defaults
  mode http
  timeout connect 5s
  timeout client 30s
  timeout server 30s
frontend web
  bind {host}:8080
  default_backend shop
{backend}
"""


def start_restartable(start, *arguments, **options):
    restart = functools.partial(start, *arguments, **options)
    return Topology(restart(), restart)


def start_backend(run, host, method="Backend.ServeHttp"):
    environment = {"ASPNETCORE_URLS": f"http://{host}:8080"}
    return run.start_process(["dotnet", run.examples.assembly, method], environment=environment).wait_for("Application started")


def start_http(run):
    run.settings["Inventory__Url"] = run.settings["Payments__Url"] = "http://stock:8080"
    return start_restartable(start_backend, run, run.add_host("stock"))


def start_http_pair(run):
    start_backend(run, run.add_host("shop-b"))
    return Topology(start_backend(run, run.add_host("shop-a")))


def start_http_with_dns(run):
    old, new = run.add_host("stock"), run.add_host()
    start_backend(run, new)
    return Topology(start_backend(run, old), fail_over=lambda: run.move_name("stock", old, new))


def start_proxy(run):
    pair = start_http_pair(run)
    backend = read_blocks("SPOF7012")[0].replace(":80 ", ":8080 ")
    (run.folder / "haproxy.cfg").write_text(PROXY_SETTINGS.format(host=run.add_host("stock"), backend=backend))
    run.start_process(["haproxy", "-db", "-n", "1000", "-f", "haproxy.cfg"], environment=run.settings)
    return pair


def start_grpc_pair(run):
    """The failed instance leaves DNS, as a pod that fails its readiness probe leaves a headless Service."""
    hosts = [run.add_host("orders") for _ in range(2)]
    backends = [start_backend(run, host, "Backend.ServeGrpc") for host in hosts]
    return Topology(backends[0], fail_over=lambda: run.move_name("orders", *hosts))


def start_primary(run, host):
    servers.create_database(run)
    topology = start_restartable(servers.start_postgres, run, "primary", 5432, "-N", "300", host=host)
    for database in ["Stock", "orders", "catalog", "app"]:
        servers.run_postgres_tool(run, "createdb", "-h", host, "-U", "postgres", database)
    return topology


def start_postgres(run):
    return start_primary(run, run.add_host("db", "db-a.internal"))


def start_postgres_pair(run, moves_name=False):
    first = run.add_host("pg01", "pg1.contoso.com", "db-a.internal", "flights-rw")
    second = run.add_host("pg02", "pg2.contoso.com", "db-b.internal")
    primary = start_primary(run, first).victim
    servers.run_postgres_tool(run, "pg_basebackup", "-h", first, "-U", "postgres", "-D", "standby", "-R", "-N", "-c", "fast")
    servers.start_postgres(run, "standby", 5432, "-N", "300", host=second).wait_for("started streaming")

    def promote():
        servers.run_postgres_tool(run, "pg_ctl", "promote", "-D", "standby")
        if moves_name:
            run.move_name("flights-rw", first, second)

    return Topology(primary, fail_over=promote)


def start_postgres_with_dns(run):
    return start_postgres_pair(run, moves_name=True)


def start_redis(run):
    return start_restartable(servers.start_redis, run, 6379, host=run.add_host("redis", "redis.internal"))


def start_sentinels(run):
    primary_port, replica_port = find_free_ports(2)
    primary = servers.start_redis(run, primary_port)
    servers.start_redis(run, replica_port, "--replicaof", LOOPBACK, str(primary_port)).wait_for("Finished with success")
    hosts = [run.add_host(f"sentinel0{number}.corp") for number in (1, 2, 3)]
    files = [servers.configure_sentinel(run, 26379, primary_port, host, "mymaster") for host in hosts]
    for sentinel in servers.start_sentinels(run, files):
        sentinel.wait_for("+slave").wait_for("+sentinel", count=2)
    return Topology(primary)


def start_mongo_member(run, host):
    (run.folder / host).mkdir()
    command = ["mongod", "--replSet", "rs0", "--bind_ip", host, "--dbpath", host, "--nounixsocket", "--oplogSize", "50"]
    return run.start_process(command).wait_for("Waiting for connections")


def start_replica_set(run):
    """The first member has the highest priority, so it is the primary that fails."""
    hosts = [run.add_host(f"mongo0{number}.corp") for number in (1, 2, 3)]
    members = [{"_id": index, "host": host, "priority": 3 - index} for index, host in enumerate(hosts)]
    processes = [start_mongo_member(run, host) for host in hosts]
    replica_set = json.dumps({"_id": "rs0", "members": members})
    environment = {**run.settings, "ReplicaSet": replica_set, "ASPNETCORE_URLS": f"http://{LOOPBACK}:0"}
    run.start_process(["dotnet", run.examples.assembly, "Mongo.InitiateReplicaSet"], environment=environment)
    processes[0].wait_for("Transition to primary complete")
    return Topology(processes[0])


def start_broker_node(run, name, mapper_port, settings=""):
    [cluster_port] = find_free_ports(1)
    environment = servers.configure_broker(run, 5672, cluster_port, mapper_port, run.add_host(name), name, settings)
    return start_restartable(servers.start_broker, run, environment)


def start_broker(run, peers=()):
    [mapper_port] = find_free_ports(1)
    servers.start_port_mapper(run, mapper_port)
    first = start_broker_node(run, "broker1", mapper_port)
    for name in peers:
        nodes = [f"cluster_formation.classic_config.nodes.{node} = {node}@localhost\n" for node in ("broker1", name)]
        start_broker_node(run, name, mapper_port, "".join(nodes))
    return first


def start_broker_cluster(run):
    return Topology(start_broker(run, peers=["broker2", "broker3"]).victim)


REQUIRED_PROGRAMS = {
    start_proxy: ["haproxy"],
    start_postgres: [*servers.POSTGRES, "createdb"],
    start_postgres_pair: [*servers.POSTGRES, "createdb", "pg_basebackup"],
    start_postgres_with_dns: [*servers.POSTGRES, "createdb", "pg_basebackup"],
    start_redis: servers.REDIS,
    start_sentinels: servers.REDIS,
    start_replica_set: ["mongod"],
    start_broker: servers.RABBITMQ,
    start_broker_cluster: servers.RABBITMQ,
}
