"""Starts single servers on loopback."""
import signal

from .processes import LOOPBACK, POSTGRES_OWNER, START_SECONDS, run_command

POSTGRES, REDIS, RABBITMQ = ["initdb", "postgres", "pg_ctl"], ["redis-server"], ["rabbitmq-server", "epmd"]


def run_postgres_tool(run, *command):
    run_command(command, run.folder, START_SECONDS, **POSTGRES_OWNER)


def create_database(run):
    run_postgres_tool(run, "initdb", "-D", "primary", "-U", "postgres", "-A", "trust", "--no-sync", "--no-locale", "-E", "UTF8")


def start_postgres(run, data, port, *options, host=LOOPBACK):
    """SIGQUIT ends all processes of the server at once and without a checkpoint, like a crash."""
    command = ["postgres", "-D", data, "-h", host, "-p", str(port), "-k", "", "-F", "-c", "log_statement=all", *options]
    return run.start_process(command, kill_signal=signal.SIGQUIT, **POSTGRES_OWNER).wait_for("ready to accept")


def start_redis(run, port, *options, host=LOOPBACK):
    command = ["redis-server", "--bind", host, "--port", str(port), "--save", "", "--repl-diskless-sync-delay", "0", *options]
    return run.start_process(command).wait_for("Ready to accept")


def configure_sentinel(run, port, master_port, host=LOOPBACK, service="shop"):
    settings = run.folder / f"sentinel-{host}-{port}.conf"
    settings.write_text(
        f"bind {host}\nport {port}\nsentinel announce-ip {host}\n"
        f"sentinel monitor {service} {LOOPBACK} {master_port} 2\n"
        f"sentinel down-after-milliseconds {service} 3000\n"
        f"sentinel failover-timeout {service} 10000\n"
    )
    return settings


def start_sentinels(run, files):
    return [run.start_process(["redis-server", file, "--sentinel"]) for file in files]


def configure_broker(run, port, cluster_port, mapper_port, host=LOOPBACK, name="rabbit", settings=""):
    """Returns the environment that keeps the files and the ports of RabbitMQ apart from any other installation."""
    (run.folder / "plugins").write_text("[].")
    (run.folder / f"{name}.conf").write_text(
        f"listeners.tcp.1 = {host}:{port}\ndistribution.listener.interface = {LOOPBACK}\n{settings}"
    )
    return {
        "HOME": str(run.folder),
        "ERL_EPMD_PORT": str(mapper_port),
        "RABBITMQ_NODENAME": f"{name}@localhost",
        "RABBITMQ_DIST_PORT": str(cluster_port),
        "RABBITMQ_CONFIG_FILE": str(run.folder / f"{name}.conf"),
        "RABBITMQ_ENABLED_PLUGINS_FILE": str(run.folder / "plugins"),
        "RABBITMQ_MNESIA_BASE": str(run.folder / "data"),
        "RABBITMQ_LOG_BASE": str(run.folder),
        "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS": "+S 1 +sbwt none +sbwtdcpu none +sbwtdio none",  # No busy waiting.
        "RABBITMQ_LOGS": "-",
    }


def start_broker(run, environment):
    return run.start_process(["rabbitmq-server"], environment=environment).wait_for("Server startup complete")


def start_port_mapper(run, mapper_port):
    # Erlang would otherwise start its port mapper as a daemon that outlives the script.
    run.start_process(["epmd", "-d", "-address", LOOPBACK, "-port", str(mapper_port)]).wait_for("epmd running")
