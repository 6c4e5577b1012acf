"""Runs programs with two instances before and after 'spof fix'. Each obstacle must fail before it, and pass after it."""
import collections
import functools
import json
import re
import shutil
import time

from ..fixes_under_failure.builds import build_program
from ..fixes_under_failure.processes import REPOSITORY, SetupError, run_command
from . import databases
from .pair import INSTANCES, Browser, Pair

BOOKINGS, CHAT = REPOSITORY / "samples/Bookings", REPOSITORY / "eng/checks/two_instances/chat"
RACE_ATTEMPTS, PERIODS = 4, 10
WORDS = {True: "works", False: "fails"}
IDENTITY_EDITS = [
    (r"</ItemGroup>", r'<PackageReference Include="Microsoft.AspNetCore.Identity.EntityFrameworkCore" Version="11.0.1" />\n\g<0>'),
    (r": DbContext\(options\)", ": Microsoft.AspNetCore.Identity.EntityFrameworkCore.IdentityDbContext(options)"),
    (r"using Bookings;", r"\g<0>\nusing Microsoft.AspNetCore.Identity;"),
    (r"var app =", r"builder.Services.AddIdentityCore<IdentityUser>().AddRoles<IdentityRole>().AddEntityFrameworkStores<Hotel>();\n\g<0>"),
    (
        r"app.UseSession",
        r"""using var accounts = app.Services.CreateScope();
var roles = accounts.ServiceProvider.GetRequiredService<RoleManager<IdentityRole>>();
if (!await roles.RoleExistsAsync("Clerk"))
{
    await Task.Delay(2000);
    if (!(await roles.CreateAsync(new("Clerk"))).Succeeded) throw new InvalidOperationException("The role exists.");
}
\g<0>""",
    ),
]
FLUENT_MIGRATOR_EDITS = [
    (r'dbup-postgresql" Version="[\d.]+', r'FluentMigrator.Runner" Version="8.0.1" />\n<PackageReference Include="Npgsql" Version="11.0.0'),
    (r"using DbUp;", "using FluentMigrator;\nusing FluentMigrator.Runner;"),
    (
        r"(?s)var upgrader.*?\n}\n",
        """builder.Services.AddFluentMigratorCore().ConfigureRunner(runner => runner.AddPostgres()
    .WithGlobalConnectionString(builder.Configuration.GetConnectionString("Hotel")).ScanIn(typeof(AddRoom).Assembly).For.Migrations());
""",
    ),
    (r"app.UseSession", r"app.Services.CreateScope().ServiceProvider.GetRequiredService<IMigrationRunner>().MigrateUp();\n\g<0>"),
    (
        r"internal sealed class Lobby",
        r'''[Migration(1)]
public sealed class AddRoom : ForwardOnlyMigration
{
    public override void Up() => Execute.Sql("""select pg_sleep(2); create table "Rooms" as select 'Garden' as name""");
}
\g<0>''',
    ),
]

Version = collections.namedtuple("Version", "build manifest code")


def build_version(source, target):
    [project], [manifest] = source.rglob("*.csproj"), source.rglob("web.yaml")
    return Version(build_program(project.parent, target), manifest.read_text(), (project.parent / "Program.cs").read_text())


def build_before_and_after(program, edits, tool, folder):
    source = shutil.copytree(program, folder / "source", ignore=shutil.ignore_patterns("bin", "obj"))
    for file in [*source.rglob("*.csproj"), *source.rglob("*.cs")]:
        file.write_text(functools.reduce(lambda text, edit: re.sub(*edit, text), edits, file.read_text()))
    before = build_version(source, folder / "before")
    # The first run changes the code, and the second raises the count.
    output = "".join(run_command([tool, "fix", "web", "--unsafe", "--write"], source) for _ in range(2))
    after = build_version(source, folder / "after")
    if "replicas: 2" not in after.manifest:
        raise SetupError(f"'spof fix' added no instance:\n{output}")
    return before, after


def count_rows(database, table):
    return int(database.query(f'select count(*) from "{table}"'))


def sets_up_once(version, start_database, is_existing):
    """A race does not occur in every attempt."""
    for _ in range(RACE_ATTEMPTS):
        with Pair() as pair:
            database = start_database(pair)
            databases.start_redis(pair)
            if is_existing:
                pair.start(version.build, ["a"])
                database.query('delete from "Rooms"')
                if "DbUp" in version.code:
                    database.query("delete from schemaversions where scriptname <> '1'")
            if not pair.start(version.build) or count_rows(database, "Rooms") != 1:
                return False
    return True


def sign_in(pair, instance):
    browser = Browser(pair)
    browser.send("POST", "/guests", instance)
    return browser


def is_signed_in(browser, instance=None):
    return browser.send("GET", "/rooms", instance)[0] == 200


def runs_once_per_period(database):
    count = count_rows(database, "Bills")
    time.sleep(PERIODS)
    return abs(count_rows(database, "Bills") - count - PERIODS) <= 1


def connect_to_hub(browser, instance=None):
    """Returns the address to poll, or None if a request reached another instance."""
    token = json.loads(browser.send("POST", "/lobby/negotiate?negotiateVersion=1", instance)[1])["connectionToken"]
    address = f"/lobby?id={token}"
    handshake = [("GET", None), ("POST", '{"protocol":"json","version":1}\x1e'), ("GET", None)]
    return address if all(browser.send(method, address, instance, body)[0] == 200 for method, body in handshake) else None


def receives_news_of_other_instance(pair):
    browser = Browser(pair)
    address = connect_to_hub(browser, "a")
    time.sleep(2)  # The backplane subscribes after the handshake.
    Browser(pair).send("POST", "/news", "b")
    return "news" in browser.send("GET", address, "a", timeout=5)[1]


def observe(version, start_database):
    """Returns two sets of results by name: the obstacles, and what already works with the old version."""
    obstacles = {
        "setup of an empty database": sets_up_once(version, start_database, is_existing=False),
        "setup of an existing database": sets_up_once(version, start_database, is_existing=True),
    }
    with Pair(has_affinity="affinity: cookie" in version.manifest) as pair:
        database, _ = start_database(pair), databases.start_redis(pair)
        pair.settings["BillingPeriod"] = "00:00:01"
        if not (pair.start(version.build, ["a"]) and pair.start(version.build, ["b"])):
            raise SetupError("".join(process.read_log()[-2000:] for process in pair.instances.values()))
        kept = {}
        guest = sign_in(pair, "a")
        if "MapHub" in version.code:
            obstacles["hub connection"] = connect_to_hub(Browser(pair)) is not None
            obstacles["hub message"] = receives_news_of_other_instance(pair)
        if "Billing" in version.code:
            kept["timer"] = runs_once_per_period(database)
        if probe := re.search(r"httpGet: \{ path: ([^,]+)", version.manifest):
            pair.start(version.build, ["a"])
            (pair.folder / "a/appsettings.json").unlink()
            kept["local health check"] = guest.send("GET", probe[1], "a")[0] == 503
            database.process.kill()
            obstacles["liveness without the database"] = guest.send("GET", probe[1], "b")[0] == 200
    return obstacles, kept


def check_steps(program, edits, start_database, tool, folder):
    """Yields whether each check passed, and what happened."""
    before, after = build_before_and_after(program, edits, tool, folder)
    results = [observe(version, start_database) for version in (before, after)]
    for should_work_before, old, new in zip((False, True), *results):
        for name in old:
            yield (old[name], new.get(name)) == (should_work_before, True), f"{name}: {WORDS[old[name]]} before, {WORDS.get(new.get(name))} after"


def check_obstacle(program, edits, is_working, tool, folder):
    """Checks one obstacle in a variant of a program."""
    before, after = (is_working(version) for version in build_before_and_after(program, edits, tool, folder))
    yield (before, after) == (False, True), f"{WORDS[before]} before, {WORDS[after]} after"


def sets_up_empty_database(version):
    return sets_up_once(version, databases.start_postgres, is_existing=False)


def seeds_roles_once(version):
    with Pair() as pair:
        database = databases.start_postgres(pair)
        pair.start(version.build, ["a"])
        database.query('delete from "AspNetRoles"')
        return pair.start(version.build) and count_rows(database, "AspNetRoles") == 1


def check_loss_of_keys(tool, folder):
    """Runs the caveat of the keys in Redis: if it returns empty, a restart of all instances restores the sign-in."""
    _, version = build_before_and_after(CHAT, [], tool, folder)
    with Pair() as pair:
        databases.start_postgres(pair), databases.start_redis(pair)
        for name in INSTANCES:
            pair.start(version.build, [name])
        guest = sign_in(pair, "a")
        port = re.search(r":(\d+)", pair.settings["ConnectionStrings__Redis"])[1]
        run_command(["redis-cli", "-p", port, "flushall"], pair.folder)
        yield is_signed_in(guest, "b"), "running instances keep users signed in"
        for name in INSTANCES:
            pair.start(version.build, [name])
        yield not is_signed_in(guest, "b") and is_signed_in(sign_in(pair, "a"), "b"), "after a restart, users must and can sign in again"


SCENARIOS = {
    "bookings-postgres": functools.partial(check_steps, BOOKINGS, [], databases.start_postgres),
    "bookings-pgbouncer": functools.partial(check_steps, BOOKINGS, [], databases.start_pooled_postgres),
    "bookings-identity": functools.partial(check_obstacle, BOOKINGS, IDENTITY_EDITS, seeds_roles_once),
    "chat-fluent-migrator": functools.partial(check_obstacle, CHAT, FLUENT_MIGRATOR_EDITS, sets_up_empty_database),
    "chat-lost-keys": check_loss_of_keys,
    "chat-redis": functools.partial(check_steps, CHAT, [], databases.start_postgres),
}
