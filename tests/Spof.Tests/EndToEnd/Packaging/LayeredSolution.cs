using System.Text.RegularExpressions;
using System.Xml.Linq;
using Spof.Tool.Tests;

namespace Spof.EndToEnd.Tests.Packaging;

/// <summary>
/// A solution that uses the package. Core has the classes, Infrastructure registers them, Defaults can protect the clients, and
/// Web has the routes and settings.
/// </summary>
internal sealed partial class LayeredSolution : IDisposable
{
    public const string StateWarning = "Core/Code.cs:3 warning SPOF4001";
    public const string ClientWarning = "Infrastructure/Code.cs:6 warning SPOF3001";
    public const string AddressWarning = "Infrastructure/Code.cs:7 warning SPOF1001";
    public const string Secret = "k3y-0f-the-h0st";

    public const string HostCode = """
        var builder = WebApplication.CreateBuilder(args);
        builder.Services.AddInfrastructure(builder.Configuration);
        var app = builder.Build();
        app.MapPost("/seats/{id}", (int id, string name, Seats seats) => seats.Reserve(id, name));
        app.MapGet("/seats/{id}", (int id, Seats seats) => seats.GetHolder(id));
        app.MapGet("/rates", (Rates rates) => rates.GetAsync());
        app.Run();
        """;

    private const string CoreCode = """
        public class Seats
        {
            private readonly System.Collections.Concurrent.ConcurrentDictionary<int, string> _holders = new();
            public void Reserve(int seat, string name) => _holders[seat] = name;
            public string GetHolder(int seat) => _holders[seat];
        }
        public class Rates(HttpClient client)
        {
            public Task<string> GetAsync() => client.GetStringAsync("rates");
        }
        """;

    private const string InfrastructureCode = """
        public static class Setup
        {
            public static void AddInfrastructure(this IServiceCollection services, IConfiguration configuration)
            {
                services.AddSingleton<Seats>();
                services.AddHttpClient<Rates>(client =>
                    client.BaseAddress = new Uri("https://rates.harborbank.net/"));
            }
        }
        """;

    private const string DefaultsCode = """
        public static class Defaults
        {
            public static void AddDefaults(this IServiceCollection services) =>
                services.ConfigureHttpClientDefaults(client => client.AddStandardResilienceHandler());
        }
        """;

    private readonly TemporaryFolder _folder = new();

    public LayeredSolution(PackedPackage package, string properties = "")
    {
        Packages = Path.Combine(package.Folder, "layered-packages");
        Write(
            "Directory.Build.props",
            $"""
            <Project>
              <PropertyGroup>
                <ImplicitUsings>enable</ImplicitUsings>
                <UseAppHost>false</UseAppHost>
                <EnableNETAnalyzers>false</EnableNETAnalyzers>
                <NuGetAudit>false</NuGetAudit>
                <NoWarn>NU1603;NU1608</NoWarn>
                <RestoreAdditionalProjectSources>{package.Feed}</RestoreAdditionalProjectSources>
                {properties}
              </PropertyGroup>
              <ItemGroup>
                <PackageReference Include="SpofAnalyzers" Version="{package.Version}" PrivateAssets="all" />
              </ItemGroup>
            </Project>
            """
        );
        var libraryItems = $"""
            <FrameworkReference Include="Microsoft.AspNetCore.App" />
            <Using Include="Microsoft.Extensions.Configuration;Microsoft.Extensions.DependencyInjection" />
            {FormatPackageReference("Microsoft.Extensions.Http.Resilience")}
            """;
        AddProject("Core", "Microsoft.NET.Sdk", CoreCode, "");
        AddProject("Infrastructure", "Microsoft.NET.Sdk", InfrastructureCode, libraryItems + FormatReference("Core"));
        AddProject("Defaults", "Microsoft.NET.Sdk", DefaultsCode, libraryItems);
        AddHost("Web");
    }

    public string Root => _folder.Root;

    public string Packages { get; }

    public string this[string relative] => _folder[relative];

    public static string FormatReference(string project) => $"""<ProjectReference Include="../{project}/{project}.csproj" />""";

    /// <summary>Returns the file, line, severity and ID of each warning and error, including duplicates.</summary>
    public static string[] GetDiagnostics(DotNetResult build) =>
        [
            .. GetDiagnosticRegex()
                .Matches(build.Output.Replace('\\', '/'))
                .Select(m => m.Result("${file}:${line} ${id}"))
                .Order(StringComparer.Ordinal),
        ];

    public void AddHost(string name)
    {
        AddProject(name, "Microsoft.NET.Sdk.Web", HostCode, FormatReference("Infrastructure") + FormatReference("Defaults"));
        Write($"{name}/appsettings.json", $$"""{ "ApiKey": "{{Secret}}" }""");
    }

    public void AddProject(string name, string sdk, string code, string items)
    {
        Write($"{name}/Code.cs", code);
        Write(
            $"{name}/{name}.csproj",
            $"""
            <Project Sdk="{sdk}">
              <PropertyGroup><TargetFramework>net11.0</TargetFramework></PropertyGroup>
              <ItemGroup>{items}</ItemGroup>
            </Project>
            """
        );
    }

    public void WriteSolutionFile()
    {
        var projects = Directory.GetFiles(Root, "*.csproj", SearchOption.AllDirectories).Order(StringComparer.Ordinal);
        new XElement(
            "Solution",
            projects.Select(path => new XElement("Project", new XAttribute("Path", Path.GetRelativePath(Root, path))))
        ).Save(this["All.slnx"]);
    }

    public void SetProperty(string project, string name, string value) =>
        Replace($"{project}/{project}.csproj", "</PropertyGroup>", $"<{name}>{value}</{name}></PropertyGroup>");

    public void ProtectClients(string host) => Replace($"{host}/Code.cs", "var app", "builder.Services.AddDefaults(); var app");

    public string Read(string relative) => File.ReadAllText(this[relative]);

    public void Write(string relative, string text) => _folder.WithFile(relative, text);

    public void Replace(string relative, string oldText, string newText)
    {
        Assert.Contains(oldText, Read(relative), StringComparison.Ordinal);
        Write(relative, Read(relative).Replace(oldText, newText, StringComparison.Ordinal));
    }

    public Task<DotNetResult> RunAsync(params string[] arguments) => DotNet.RunAsync(Root, Packages, arguments);

    /// <summary>Builds with <c>dotnet msbuild</c>, which does not repeat the warnings in a summary.</summary>
    public Task<DotNetResult> BuildAsync(params string[] arguments) => RunAsync(["msbuild", "-restore", "-tl:off", .. arguments]);

    /// <summary>Runs a build that must succeed, and returns its warnings.</summary>
    public async Task<string[]> GetWarningsAsync(params string[] arguments)
    {
        var build = await BuildAsync(arguments);
        Assert.True(build.ExitCode == 0, build.Output);
        return GetDiagnostics(build);
    }

    public void Dispose() => _folder.Dispose();

    private static string FormatPackageReference(string id)
    {
        var versions = XElement.Load(Checkout.GetPath("Directory.Packages.props")).Descendants("PackageVersion");
        var version = versions.Single(item => (string?)item.Attribute("Include") == id).Attribute("Version")!.Value;
        return $"""<PackageReference Include="{id}" Version="{version}" />""";
    }

    [GeneratedRegex(@"(?:(?<file>\w+/\w+\.\w+)\((?<line>\d+),\d+\))?: (?<id>(?:warning|error) \w+):")]
    private static partial Regex GetDiagnosticRegex();
}
