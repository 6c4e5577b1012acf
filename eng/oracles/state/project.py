"""Writes and builds the web project that hosts all services."""
from checks.ecosystem.errors import CheckError
from checks.ecosystem.processes import run_process

PROJECT = """<Project Sdk="Microsoft.NET.Sdk.Web"><PropertyGroup>
  <TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings><Nullable>enable</Nullable>
</PropertyGroup></Project>
"""
PROGRAM = """var builder = WebApplication.CreateBuilder(args);
builder.Services.AddMemoryCache().ConfigureHttpJsonOptions(options => options.SerializerOptions.IncludeFields = true);
builder.Services.AddControllers().AddJsonOptions(options => options.JsonSerializerOptions.IncludeFields = true);
%s
var app = builder.Build();
app.MapControllers();
%s
await app.StartAsync();
Console.In.ReadToEnd(); // Ends the process with its parent, even if that is killed.
"""


def write_project(services, folder):
    folder.mkdir(parents=True, exist_ok=True)
    registrations = "\n".join(f"Shop.{service.name}.Module.Register(builder.Services);" for service in services)
    routes = "\n".join(f"Shop.{service.name}.Module.Map(app);" for service in services)
    files = {f"{service.name}.cs": service.source for service in services}
    for name, text in {**files, "Shop.csproj": PROJECT, "Program.cs": PROGRAM % (registrations, routes)}.items():
        (folder / name).write_text(text, encoding="utf-8")


def build_project(folder):
    """Returns the path of the assembly. Raises CheckError if the build fails."""
    options = ["--disable-build-servers", "-clp:ErrorsOnly", "-p:RunAnalyzers=false", "-p:UseAppHost=false"]
    completion = run_process(["dotnet", "build", "--output", folder / "bin", *options], folder)
    if completion.exit_code != 0:
        raise CheckError(f"the build failed ({completion.describe_failure()})\n{completion.output[-4000:]}")
    return folder / "bin" / "Shop.dll"
