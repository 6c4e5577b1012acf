"""Starts a server with the empty database 'hotel', and sets the connection string 'Hotel' of a pair."""
import collections

from ..fixes_under_failure import servers
from ..fixes_under_failure.processes import LOOPBACK, POSTGRES_OWNER, find_free_ports, run_command

Database = collections.namedtuple("Database", "process query")
SETTING = "ConnectionStrings__Hotel"


def start_postgres(pair, has_pooler=False):
    port, pooler_port = find_free_ports(2)
    servers.create_database(pair)
    process = servers.start_postgres(pair, "primary", port)

    def query(sql, database="hotel"):
        return run_command(["psql", "-h", LOOPBACK, "-p", str(port), "-U", "postgres", database, "-Atc", sql], pair.folder).strip()

    query("create database hotel", "postgres")
    address = f"Port={port}"
    if has_pooler:
        (pair.folder / "pooler.ini").write_text(
            f"[databases]\n* = host={LOOPBACK} port={port} user=postgres\n[pgbouncer]\nlisten_addr = {LOOPBACK}\n"
            f"listen_port = {pooler_port}\nunix_socket_dir =\nauth_type = any\npool_mode = transaction\n"
        )
        pair.start_process(["pgbouncer", "pooler.ini"], **POSTGRES_OWNER).wait_for("process up")
        address = f"Port={pooler_port};No Reset On Close=true"
    pair.settings[SETTING] = f"Host={LOOPBACK};{address};Database=hotel;Username=postgres"
    return Database(process, query)


def start_pooled_postgres(pair):
    return start_postgres(pair, has_pooler=True)


def start_redis(pair):
    """Sets the connection string 'Redis'."""
    [port] = find_free_ports(1)
    pair.settings["ConnectionStrings__Redis"] = f"{LOOPBACK}:{port},abortConnect=false"
    return servers.start_redis(pair, port)
