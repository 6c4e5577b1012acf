"""Places orders from several threads while a database fails, and compares the responses with the stored rows."""
import collections
import getpass
import itertools
import threading
import time

from .processes import LOOPBACK, OK, find_free_ports, format_address, run_command
from .servers import create_database, run_postgres_tool, start_postgres

MARIADB = ["mariadb-install-db", "mariadbd", "mariadb"]
THREADS, ROWS_PER_ORDER, OUTAGE_SECONDS = 4, 2, 3


def place_orders(run, server, recover, query):
    """Only the order that each thread is placing when the server dies may fail."""
    run.require_ok("/create")
    responses, numbers, stopped = {0: run.request("/run?order=0")}, itertools.count(1), threading.Event()
    if responses[0] != OK:
        return responses[0]

    def place_until_stopped():
        while not stopped.wait(0.02):
            number = next(numbers)
            responses[number] = run.request(f"/run?order={number}")

    threads = [run.background.submit(place_until_stopped) for _ in range(THREADS)]
    try:
        time.sleep(2)
        server.kill()
        time.sleep(OUTAGE_SECONDS)
        recover()
        time.sleep(12)  # Npgsql checks the role of a host every 10 s.
    finally:
        stopped.set()
    for thread in threads:
        thread.result()
    rows = collections.Counter(map(int, run_command([*query, "SELECT number FROM order_lines"], run.folder).split()))
    failed = {number for number, response in responses.items() if response != OK}
    if wrong := [number for number in responses if rows[number] != ROWS_PER_ORDER and (rows[number] or number not in failed)]:
        return f"wrong rows for the orders {wrong}"
    summary = f"{len(failed)} of {len(responses)} orders failed"
    return f"{OK}, {summary}" if len(failed) <= THREADS else summary


def format_psql(port):
    return ["psql", "-h", LOOPBACK, "-p", str(port), "-U", "postgres", "-d", "shop", "-Atc"]


def promote_standby(run):
    primary_port, standby_port = find_free_ports(2)
    create_database(run)
    run_postgres_tool(run, "cp", "-a", "primary", "standby")
    (run.folder / "standby" / "standby.signal").touch()
    primary = start_postgres(run, "primary", primary_port, "-c", "synchronous_standby_names=*", "-c", "synchronous_commit=remote_apply")
    upstream = f"primary_conninfo=host={LOOPBACK} port={primary_port} user=postgres"
    start_postgres(run, "standby", standby_port, "-c", upstream).wait_for("started streaming")
    run_command(["createdb", "-h", LOOPBACK, "-p", str(primary_port), "-U", "postgres", "shop"], run.folder)
    addresses = {"db-a.internal:5432": format_address(primary_port), "db-b.internal:5432": format_address(standby_port)}
    run.start_program("ConnectionStrings:HostList", addresses)

    def promote():
        run.require_ok("/is-down")
        run_postgres_tool(run, "pg_ctl", "promote", "-D", "standby")

    return place_orders(run, primary, promote, format_psql(standby_port))


def restart_postgres(run):
    [port] = find_free_ports(1)
    create_database(run)
    postgres = start_postgres(run, "primary", port)
    run.start_program("ConnectionStrings:OneHost", {"db-a.internal:5432": format_address(port)})
    return place_orders(run, postgres, lambda: start_postgres(run, "primary", port), format_psql(port))


def restart_mariadb(run, key):
    [port] = find_free_ports(1)
    options = ["--no-defaults", f"--datadir={run.folder}/data", f"--user={getpass.getuser()}"]
    run_command(["mariadb-install-db", *options, "--auth-root-authentication-method=normal"], run.folder)

    def start():
        command = ["mariadbd", *options, f"--bind-address={LOOPBACK}", f"--port={port}", f"--socket={run.folder}/socket"]
        return run.start_process(command).wait_for("ready for connections")

    server = start()
    run.start_program(key, {"maria-a.internal,maria-b.internal": f"{LOOPBACK};Port={port}"})
    return place_orders(run, server, start, ["mariadb", "--no-defaults", "-h", LOOPBACK, "-P", str(port), "-u", "root", "shop", "-Ne"])
