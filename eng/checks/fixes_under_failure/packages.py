"""Applies fixes that add a package to restored projects, and checks that they still restore and build."""
import pathlib
from typing import NamedTuple

from .processes import SetupError, run_command

PROJECT = """<Project Sdk="Microsoft.NET.Sdk.Web">
  <PropertyGroup>
    <TargetFramework>{framework}</TargetFramework>
    <ImplicitUsings>enable</ImplicitUsings>
    <NuGetAudit>false</NuGetAudit>
  </PropertyGroup>
  <ItemGroup>
    <PackageReference Include="{package}" Version="{version}" />
  </ItemGroup>
</Project>
"""
CLIENT = """var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient("rates", client => client.BaseAddress = new Uri("https://api.stripe.com"));
var app = builder.Build();
app.MapGet("/", (IHttpClientFactory factory) => factory.CreateClient("rates").GetStringAsync("rates"));
app.Run();
"""
COOKIES = """using Microsoft.EntityFrameworkCore;

var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Shop>(options => options.UseNpgsql(builder.Configuration["Shop"]));
builder.Services.AddAuthentication().AddCookie();
builder.Build().Run();

public class Shop(DbContextOptions<Shop> options) : DbContext(options)
{
}
"""
LOCKED = '<RestorePackagesWithLockFile>true</RestorePackagesWithLockFile>'


class Graph(NamedTuple):
    """A project with one package, and the text that 'spof fix' must print for it."""

    package: str
    version: str
    expected: str
    framework: str = "net8.0"
    properties: str = ""  # Those of Directory.Build.props.
    program: str = CLIENT
    options: tuple[str, ...] = ("SPOF3001",)


ADDED = 'Http.Resilience" Version="9.2.0"'
GRAPHS = {
    "package-old-insights": Graph("Microsoft.ApplicationInsights.AspNetCore", "2.22.0", "to 2.23.0"),
    "package-new-insights": Graph("Microsoft.ApplicationInsights.AspNetCore", "2.23.0", ADDED),
    "package-old-autofac": Graph("Autofac.Extensions.DependencyInjection", "8.0.0", "to 9.0.0"),
    "package-new-autofac": Graph("Autofac.Extensions.DependencyInjection", "9.0.0", ADDED),
    "package-resilience": Graph("Microsoft.Extensions.Resilience", "8.10.0", "to 9.2.0"),
    "package-polly": Graph("Polly.Extensions", "8.3.0", "to 8.4.2"),
    "package-property": Graph("Microsoft.Extensions.Http", "$(Libraries)", "to 8.0.1", properties="<Libraries>8.0.0</Libraries>"),
    "package-lock-file": Graph("Microsoft.Extensions.Http", "8.0.1", "packages.lock.json", properties=LOCKED),
    "package-indirect-ef": Graph(
        "Aspire.Npgsql.EntityFrameworkCore.PostgreSQL", "13.6.5", 'DataProtection.EntityFrameworkCore" Version="10.',
        framework="net11.0", program=COOKIES, options=("SPOF4004", "--notes", "--unsafe"),
    ),
}


def check_graph(name: str, tool: pathlib.Path, parent: pathlib.Path) -> tuple[bool, str]:
    """Returns whether the scenario passed, and what happened."""
    graph, folder = GRAPHS[name], parent / name
    folder.mkdir()
    (folder / "Web.csproj").write_text(PROJECT.format(**graph._asdict()))
    (folder / "Directory.Build.props").write_text(f"<Project><PropertyGroup>{graph.properties}</PropertyGroup></Project>")
    (folder / "Program.cs").write_text(graph.program)
    run_command(["dotnet", "restore"], folder)
    output = " ".join(run_command([tool, "fix", *graph.options, "--write", "--root", "."], folder).split())
    try:
        run_command(["dotnet", "build", "-p:RestoreLockedMode=true", "--disable-build-servers"], folder)
    except SetupError as error:
        return False, f"{name}: {error}"
    has_passed = graph.expected in output
    return has_passed, f"{name}: builds; {graph.expected if has_passed else output}"
