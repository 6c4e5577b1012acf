"""Runs the examples of the state rules with two instances. Each obstacle must stop the "Bad" example, but not the "Good" one.

An observer starts the servers and the instances. It returns two sets of results by name: the obstacles, and the controls,
which both examples must pass. The controls show that the "Bad" example does not fail for another reason.
"""
import atexit
import base64
import functools
import json
import os
import pathlib
import re
import shutil
import tempfile
import time
import uuid

from ..fixes_under_failure import servers
from ..fixes_under_failure.builds import build_program
from ..fixes_under_failure.pages import insert_examples
from ..fixes_under_failure.processes import LOOPBACK, REPOSITORY, SetupError, find_free_ports, wait_until
from . import databases
from .pair import INSTANCES, Browser, Pair
from .steps import connect_to_hub

SOURCES = REPOSITORY / "eng/checks/two_instances/examples"
SECTIONS = ("Good", "Bad")
SAGA_ASSEMBLY = "SPOF_MASSTRANSIT_EF"
PERIOD_SECONDS, PERIODS, MESSAGES, RACE_ATTEMPTS = 2, 6, 10, 3
DELIVERY_SECONDS, TAKEOVER_SECONDS = 20, 40
JSON = {"Content-Type": "application/json", "Accept": "application/json, text/event-stream"}
TABLES = """create table runs (work text, instance text);
create table reminder_periods (period bigint primary key);
create table "Invoices" ("Id" text primary key)"""
# The only changes to the code of the pages: an address, a period, and the work for which a comment stands.
REPLACEMENTS = {
    'Connect("cache")': 'Connect(builder.Configuration.GetConnectionString("Redis")!)',
    "PeriodicTimer(TimeSpan.FromMinutes(5))": "PeriodicTimer(Instance.JobPeriod)",
    "// send the reminders that are due": 'await Instance.RecordAsync("periodic");',
}


def complete_template(template, section):
    """A line that starts with [good] or [bad] belongs only to that example."""
    code = template.replace(f"[{section.lower()}]", "").replace("{{section}}", section)
    code = insert_examples(re.sub(r"(?m)^\[(good|bad)\].*\n", "", code), section)
    for old, new in REPLACEMENTS.items():
        code = code.replace(old, new)
    return code


@functools.cache
def build_examples():
    """Returns the build or its error, so that a failed build is not repeated either."""
    folder = pathlib.Path(tempfile.mkdtemp())
    atexit.register(shutil.rmtree, folder)
    source = shutil.copytree(SOURCES, folder / "source", ignore=shutil.ignore_patterns("bin", "obj"))
    try:
        for template in source.glob("*.template"):
            for section in SECTIONS:
                template.with_suffix(f".{section}.cs").write_text(complete_template(template.read_text(), section))
        return build_program(source, folder / "build")
    except SetupError as error:
        return error


def start_instances(pair, names=INSTANCES):
    if not pair.start(build_examples(), names):
        logs = [process.read_log()[-3000:] for process in pair.instances.values() if process.has_exited()]
        raise SetupError(f"an instance exited:\n{''.join(logs)}")


def start_database(pair):
    database = databases.start_postgres(pair)
    database.query(TABLES)
    pair.settings["ConnectionStrings__Orders"] = pair.settings[databases.SETTING]
    return database


def start_quartz_database(pair):
    """Takes the script for the tables from an embedded resource, which is preceded by its length."""
    assembly = (build_examples().folder / "Quartz.dll").read_bytes()
    start = assembly.rindex(b"--", 0, assembly.index(b"-- Quartz.NET schema -- PostgreSQL"))
    script = assembly[start : start + int.from_bytes(assembly[start - 4 : start], "little")].decode()
    database = start_database(pair)
    database.query(script.replace("{0}", "qrtz_").replace("{1}", "qrtz_"))
    start_instances(pair, ["a"])  # As the page requires for a new store.
    return database


def start_silo_store(pair):
    databases.start_redis(pair)
    for name, port in zip(INSTANCES, find_free_ports(2)):
        pair.settings[f"SiloPorts__{name}"] = str(port)


def start_azurite(pair):
    [port] = find_free_ports(1)
    key = base64.b64encode(os.urandom(32)).decode()
    options = ["--inMemoryPersistence", "--skipApiVersionCheck", "--disableTelemetry"]
    command = ["azurite-blob", "--blobHost", LOOPBACK, "--blobPort", str(port), *options]
    pair.start_process(command, environment={"AZURITE_ACCOUNTS": f"shop:{key}"}).wait_for("successfully listens")
    pair.settings["ConnectionStrings__Blobs"] = f"AccountName=shop;AccountKey={key};BlobEndpoint=http://{LOOPBACK}:{port}/shop"


def start_broker(pair):
    port, cluster_port, mapper_port = find_free_ports(3)
    servers.start_port_mapper(pair, mapper_port)
    servers.start_broker(pair, servers.configure_broker(pair, port, cluster_port, mapper_port))
    pair.settings.update(Broker__Host=LOOPBACK, Broker__Port=str(port), MASSTRANSIT_USAGE_TELEMETRY="false")


def becomes_true(condition, seconds):
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(0.2)
    return True


def send(browser, method, path, instance=None, body=None, headers=None):
    """Returns the body of a request that must succeed."""
    status, text = browser.send(method, path, instance, body, headers)
    if status != 200:
        raise SetupError(f"{method} {path} returned {status}")
    return text


def find_answer(browser, path, status=200, body=None):
    """Returns a function that tells whether an instance gives that answer."""

    def is_on(instance):
        answer = browser.send("GET", path, instance)
        return answer[0] == status and body in (None, answer[1])

    return is_on


def put_item(browser, item, instance):
    send(browser, "PUT", f"/items/{item}", instance)
    return find_answer(browser, f"/items/{item}", body="true")


def post_invoice(browser, item, instance):
    send(browser, "POST", "/invoices", instance, json.dumps({"id": item}), JSON)
    return find_answer(browser, f"/items/{item}", body="true")


def put_order(browser, item, instance):
    send(browser, "PUT", f"/orders/{item}?item=tea", instance)
    return find_answer(browser, f"/orders/{item}", body="tea")


def revoke_token(browser, item, instance):
    send(browser, "DELETE", f"/tokens/{item}", instance)
    return find_answer(browser, f"/tokens/{item}", status=401)


def request_code(browser, item, instance):
    code = send(browser, "POST", f"/codes?user={item}", instance)
    return find_answer(browser, f"/codes/{code}", body=item)


def change_price(browser, item, instance):
    send(browser, "PUT", f"/prices/{item}?price=1", instance)
    for reader in INSTANCES:
        browser.send("GET", f"/prices/{item}", reader)
    send(browser, "PUT", f"/prices/{item}?price=2", instance)
    return find_answer(browser, f"/prices/{item}", body="2")


def observe_items(pair, start_store, write=put_item, takeover_seconds=2):
    def write_item(instance):
        """Returns a function that tells whether an instance has the item. Each item has its own cookies."""
        is_on = write(Browser(pair), uuid.uuid4().hex, instance)
        return lambda reader, seconds=2: becomes_true(lambda: is_on(reader), seconds)

    start_store(pair)
    start_instances(pair)
    controls = {"read on the same instance": write_item("a")("a")}
    obstacles = {"read on the other instance": write_item("a")("b") and write_item("b")("a")}
    items = [write_item("a") for _ in range(MESSAGES)]
    pair.kill("a")
    obstacles["read after the writer is killed"] = all(is_on(None, takeover_seconds) for is_on in items)
    controls["write on the remaining instance"] = write_item(None)(None)
    return obstacles, controls


def receives_news(pair, sender, receiver):
    browser = Browser(pair)
    address = connect_to_hub(browser, receiver)
    time.sleep(2)  # The backplane subscribes after the handshake.
    send(Browser(pair), "POST", "/news", sender)
    return "news" in browser.send("GET", address, receiver, timeout=5)[1]


def observe_hub(pair):
    databases.start_redis(pair)
    start_instances(pair)
    obstacles = {"message from the other instance": receives_news(pair, "a", "b") and receives_news(pair, "b", "a")}
    pair.kill("a")
    return obstacles, {"message on the remaining instance": receives_news(pair, None, None)}


def count_runs(database, work):
    return int(database.query(f"select count(*) from runs where work = '{work}'"))


def runs_once_per_period(database):
    """Waits until the job runs, and until it has made up for missed periods."""
    count = count_runs(database, "periodic")
    becomes_true(lambda: count_runs(database, "periodic") > count, TAKEOVER_SECONDS)
    time.sleep(PERIOD_SECONDS * 1.25)
    count = count_runs(database, "periodic")
    time.sleep(PERIOD_SECONDS * PERIODS)
    return abs(count_runs(database, "periodic") - count - PERIODS) <= 1


def observe_jobs(pair, start_store=start_database, can_schedule=True):
    database = start_store(pair)
    start_instances(pair)
    obstacles = {"one run per period": runs_once_per_period(database)}
    if can_schedule:
        send(Browser(pair), "POST", "/later", "a")
    pair.kill("a")
    controls = {"one run per period on the remaining instance": runs_once_per_period(database)}
    if can_schedule:
        obstacles["job that the killed instance scheduled"] = becomes_true(lambda: count_runs(database, "later") == 1, DELIVERY_SECONDS)
    return obstacles, controls


def reset_database(pair, database, migration=None):
    for name in INSTANCES:
        pair.kill(name)
    database.query("drop schema public cascade; create schema public")
    if migration:
        pair.settings["Migration"] = migration
        start_instances(pair, ["a"])
        del pair.settings["Migration"]


def is_migrated_once(database):
    return database.query('select count(*), (select count(*) from rooms) from "__EFMigrationsHistory"') == "4|1"


def migrates_once(pair, database, migration=None):
    """A race does not occur in every attempt."""
    for _ in range(RACE_ATTEMPTS):
        reset_database(pair, database, migration)
        if not pair.start(build_examples()) or not is_migrated_once(database):
            return False
    return True


def completes_interrupted_migration(pair, database):
    reset_database(pair, database, "CreateRooms")
    start = pair.background.submit(pair.start, build_examples())
    query = "select application_name from pg_stat_activity where wait_event = 'PgSleep'"
    wait_until(lambda: database.query(query), "the slow migration")
    pair.kill(database.query(query))
    start.result()
    return sum(not process.has_exited() for process in pair.instances.values()) == 1 and is_migrated_once(database)


def observe_migrations(pair):
    database = start_database(pair)
    obstacles = {
        "migration of an empty database": migrates_once(pair, database),
        "migration of an existing database": migrates_once(pair, database, "CreateRooms"),
    }
    return obstacles, {"migration that the killed instance began": completes_interrupted_migration(pair, database)}


def observe_tools(pair):
    def call(instance, method, parameters):
        message = {"jsonrpc": "2.0", "id": uuid.uuid4().hex, "method": method, "params": parameters}
        return browser.send("POST", "/mcp", instance, json.dumps(message), headers)[1]

    def is_answered_by(name, instance):
        return f"instance {name}" in call(instance, "tools/call", {"name": "identify"})

    start_instances(pair)
    browser, headers, version = Browser(pair), dict(JSON), "2025-06-18"
    call("a", "initialize", {"protocolVersion": version, "capabilities": {}, "clientInfo": {"name": "check", "version": "1"}})
    headers["MCP-Protocol-Version"] = version
    if session := browser.response_headers.get("Mcp-Session-Id"):
        headers["Mcp-Session-Id"] = session
    controls = {"call on the same instance": is_answered_by("a", "a")}
    obstacles = {"call on the other instance": is_answered_by("b", "b")}
    pair.kill("a")
    obstacles["call after the first instance is killed"] = is_answered_by("b", None)
    return obstacles, controls


def observe_messages(pair):
    def publish(work):
        for _ in range(MESSAGES):
            send(Browser(pair), "POST", f"/work/{work}", "a")

    def is_done(work):
        return becomes_true(lambda: count_runs(database, work) == MESSAGES, DELIVERY_SECONDS)

    database = start_database(pair)
    start_broker(pair)
    start_instances(pair)
    publish("quick")
    controls = {"each message once": is_done("quick")}
    obstacles = {"messages on both instances": database.query("select count(distinct instance) from runs") == "2"}
    publish("slow")
    pair.kill("a")
    obstacles["messages that the killed instance had taken"] = is_done("slow")
    return obstacles, controls


def observe_sagas(pair):
    def publish(state, orders, instance):
        for order in orders:
            send(browser, "POST", f"/orders/{state}/{order}", instance)

    def reach(state, orders, instances):
        def find_orders():
            return {order for name in instances for order in json.loads(send(browser, "GET", f"/orders/{state}", name))}

        return becomes_true(lambda: find_orders() >= set(orders), DELIVERY_SECONDS)

    database, browser = start_database(pair), Browser(pair)
    start_broker(pair)
    start_instances(pair)
    database.query(send(browser, "GET", "/tables", "a"))
    orders = [str(uuid.uuid4()) for _ in range(2 * MESSAGES)]
    publish("Placed", orders, "a")
    controls = {"each saga on some instance": reach("Placed", orders, INSTANCES)}
    publish("Paid", orders[:MESSAGES], "b")
    obstacles = {"next step through the other instance": reach("Paid", orders[:MESSAGES], ["b"])}
    pair.kill("a")
    publish("Paid", orders[MESSAGES:], None)
    obstacles["next step after an instance is killed"] = reach("Paid", orders[MESSAGES:], ["b"])
    return obstacles, controls


def check_example(method, observe, options, _tool, _folder):
    """Yields whether each check passed, and what happened."""
    if observe is observe_sagas and not os.environ.get(SAGA_ASSEMBLY):
        yield None, f"set {SAGA_ASSEMBLY} to the path of MassTransit.EntityFrameworkCoreIntegration.dll"
        return
    if isinstance(build := build_examples(), SetupError):
        raise build
    for section in SECTIONS:
        with Pair() as pair:
            pair.settings.update(Example=f"{section}.{method}", ASPNETCORE_ENVIRONMENT="Production")
            obstacles, controls = observe(pair, **options)
        for name, works in {**obstacles, **controls}.items():
            should_work = section == "Good" or name in controls
            yield works == should_work, f"{section}: {name} {'works' if works else 'fails'}"


def define_scenario(method, observe, **options):
    return functools.partial(check_example, method, observe, options)


SCENARIOS = {
    "good-spof2005": define_scenario("Databases.ReplaceFile", observe_items, start_store=start_database),
    "good-spof2006": define_scenario("Databases.ReplaceMemory", observe_items, start_store=start_database),
    "good-spof2017": define_scenario("Libraries.SendMessages", observe_messages),
    "good-spof4001-record": define_scenario("Web.KeepState", observe_items, start_store=databases.start_redis, write=put_order),
    "good-spof4001-barrier": define_scenario("Web.KeepState", observe_items, start_store=databases.start_redis, write=revoke_token),
    "good-spof4001-hand-over": define_scenario("Web.KeepState", observe_items, start_store=databases.start_redis, write=request_code),
    "good-spof4001-copy": define_scenario("Web.KeepState", observe_items, start_store=databases.start_redis, write=change_price),
    "good-spof4002": define_scenario("Databases.AcceptInvoices", observe_items, start_store=start_database, write=post_invoice),
    "good-spof4003": define_scenario("Web.KeepSession", observe_items, start_store=databases.start_redis),
    "good-spof4004": define_scenario("Web.SignIn", observe_items, start_store=databases.start_redis),
    "good-spof4005": define_scenario("Web.SendNews", observe_hub),
    "good-spof4006-hangfire": define_scenario("Schedulers.UseHangfire", observe_jobs),
    "good-spof4006-quartz": define_scenario("Schedulers.UseQuartz", observe_jobs, start_store=start_quartz_database),
    "good-spof4007": define_scenario("Libraries.UseOrleans", observe_items, start_store=start_silo_store, takeover_seconds=TAKEOVER_SECONDS),
    "good-spof4008": define_scenario("Sagas.ProcessOrders", observe_sagas),
    "good-spof4009": define_scenario("Databases.SendReminders", observe_jobs, can_schedule=False),
    "good-spof4011": define_scenario("Libraries.SaveFiles", observe_items, start_store=start_azurite),
    "good-spof4012": define_scenario("Libraries.ServeTools", observe_tools),
    "good-spof4013": define_scenario("Databases.Migrate", observe_migrations),
}
