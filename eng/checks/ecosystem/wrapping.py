"""The law that a wrapper keeps a requirement. The oracle is the generated program, which runs while its server refuses calls."""
import csv
import dataclasses
import json
import random
import socket
import tempfile
import urllib.error
import urllib.request
from pathlib import Path

from oracles.state.project import build_project
from oracles.state.trials import TIMEOUT_SECONDS, run_server

from .claims import Violation
from .trials import Change, Trial, copy_system

TITLE = "Wrapping"
MAX_DEPTH = 3

PROJECT = """<Project Sdk="Microsoft.NET.Sdk.Web">
  <PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
  <ItemGroup><PackageReference Include="Scrutor" Version="3.3.0" /></ItemGroup>
</Project>
"""
PROGRAM = """var builder = WebApplication.CreateBuilder(args);
var services = builder.Services;
services.AddHttpClient("rates", client => client.BaseAddress = new Uri(builder.Configuration["Rates:Url"]));
%s
var app = builder.Build();
%s
await app.StartAsync();
Console.In.ReadToEnd(); // Ends the process with its parent, even if that is killed.
"""


@dataclasses.dataclass(frozen=True)
class Wrapper:
    """Code that registers the interface I$N. $Inner is the interface that it wraps."""

    types: str
    registration: str


INTERFACE = "public interface I$N { Task<string> RunAsync(); }"
LOCAL = 'public class Local$N : I$N { public Task<string> RunAsync() => Task.FromResult("local"); }'
PLAIN = "public class Plain$N($Inner inner) : I$N { public Task<string> RunAsync() => inner.RunAsync(); }"
DECORATOR = 'public class Outer$N(I$N inner) : I$N { public async Task<string> RunAsync() => "+" + await inner.RunAsync(); }'
FALLBACK = """public class Outer$N(I$N inner) : I$N
{
    public async Task<string> RunAsync()
    {
        try { return await inner.RunAsync(); }
        catch (HttpRequestException) { return "default"; }
    }
}"""
BY_HAND = "services.AddScoped<Plain$N>().AddScoped<I$N>(provider => new Outer$N(provider.GetRequiredService<Plain$N>()));"
BY_SCRUTOR = "services.AddScoped<I$N, Plain$N>().Decorate<I$N, Outer$N>();"
KEYED_USER = 'public class User$N([FromKeyedServices("%s")] I$N inner) : I$N { public Task<string> RunAsync() => inner.RunAsync(); }'
KEYED = 'services.AddKeyedScoped<I$N, Plain$N>("remote").AddKeyedScoped<I$N, Local$N>("local").AddScoped<I$N, User$N>();'
DICTIONARY = """public class User$N(Plain$N remote) : I$N
{
    private readonly Dictionary<string, I$N> _providers = new() { ["remote"] = remote, ["local"] = new Local$N() };

    public Task<string> RunAsync() => _providers["remote"].RunAsync();
}"""
DELEGATE = """public delegate Task<string> Call$N();
public class User$N(Call$N call) : I$N { public Task<string> RunAsync() => call(); }"""
TIMER = """public class User$N($Inner inner) : I$N
{
    public Task<string> RunAsync() => MeasureAsync(inner.RunAsync);

    private static async Task<T> MeasureAsync<T>(Func<Task<T>> work) => await work();
}"""
CLIENT = """public class Client$N(IHttpClientFactory clients) : I$N
{
    public Task<string> RunAsync() => clients.CreateClient("rates").GetStringAsync("rates");
}"""

# The wrappers with a fallback or a local service are the near misses.
WRAPPERS = {
    "decorator": Wrapper(PLAIN + DECORATOR, BY_HAND),
    "decorator with a fallback": Wrapper(PLAIN + FALLBACK, BY_HAND),
    "Scrutor": Wrapper(PLAIN + DECORATOR, BY_SCRUTOR),
    "Scrutor with a fallback": Wrapper(PLAIN + FALLBACK, BY_SCRUTOR),
    "registered delegate": Wrapper(
        DELEGATE, "services.AddScoped<Call$N>(provider => provider.GetRequiredService<$Inner>().RunAsync).AddScoped<I$N, User$N>();"
    ),
    "passed delegate": Wrapper(TIMER, "services.AddScoped<I$N, User$N>();"),
    "keyed service": Wrapper(PLAIN + LOCAL + KEYED_USER % "remote", KEYED),
    "local keyed service": Wrapper(PLAIN + LOCAL + KEYED_USER % "local", KEYED),
    "dictionary": Wrapper(PLAIN + LOCAL + DICTIONARY, "services.AddScoped<Plain$N>().AddScoped<I$N, User$N>();"),
}


def run_trials(executable, options):
    """Returns a trial for each generated route. Raises CheckError if the program cannot be built or scanned."""
    generator = random.Random(options.seed)
    routes = [generator.choices(list(WRAPPERS), k=generator.randint(1, MAX_DEPTH)) for _ in range(options.trials)]
    with tempfile.TemporaryDirectory(dir=options.work) as scratch, socket.socket() as refusing:
        refusing.bind(("127.0.0.1", 0))
        folder = Path(scratch, "Shop")
        _write_program(routes, folder, refusing.getsockname()[1])
        with copy_system(executable, folder, options) as copy:
            rows = list(csv.DictReader(copy.scan().routes.splitlines()))
        with run_server(build_project(folder), folder) as port:
            return [_judge(number, wrappers, rows, port) for number, wrappers in enumerate(routes)]


def _judge(number, wrappers, rows, port):
    answers = {row["answer"] for row in rows if row["entry"] == f"GET /r{number}"}
    violations = []
    if (is_required := _fails(f"http://127.0.0.1:{port}/r{number}")) != ("hard" in answers):
        kind = "lost requirement" if is_required else "new requirement"
        violations.append(Violation(kind, ", ".join(sorted(answers)), is_all_clear=is_required and "unknown" not in answers))
    return Trial("generated", Change(wrappers[-1], f"({' in '.join(wrappers)})", apply=None), violations)


def _fails(url):
    try:
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url, timeout=TIMEOUT_SECONDS):
            return False
    except urllib.error.HTTPError:
        return True


def _write_program(routes, folder, server_port):
    types, registrations, mappings = [], [], []
    client = Wrapper(CLIENT, "services.AddScoped<I$N, Client$N>();")
    for number, names in enumerate(routes):
        for depth, wrapper in enumerate([client, *map(WRAPPERS.get, names)]):
            for lines, code in ((types, INTERFACE + wrapper.types), (registrations, wrapper.registration)):
                lines.append(code.replace("$Inner", f"IR{number}D{depth - 1}").replace("$N", f"R{number}D{depth}"))
        mappings.append(f'app.MapGet("/r{number}", (IR{number}D{len(names)} service) => service.RunAsync());')

    folder.mkdir()
    files = {
        "Shop.csproj": PROJECT,
        "Program.cs": PROGRAM % ("\n".join(registrations), "\n".join(mappings)),
        "Services.cs": "\n".join(types),
        "appsettings.json": json.dumps({"Rates": {"Url": f"http://127.0.0.1:{server_port}/"}, "Logging": {"LogLevel": {"System": "None"}}}),
    }
    for name, text in files.items():
        (folder / name).write_text(text, encoding="utf-8")
