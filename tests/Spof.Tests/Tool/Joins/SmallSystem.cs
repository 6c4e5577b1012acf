using System.Text.Json;
using Spof.Model;
using Spof.Tool.Scanning;

namespace Spof.Tool.Tests.Joins;

/// <summary>Builds programs and their deployment manifests, writes them to a folder, and scans them.</summary>
internal sealed class SmallSystem
{
    private readonly Dictionary<string, string> _files = [];

    public SmallSystem AddFile(string path, string text)
    {
        _files[path] = text;
        return this;
    }

    /// <summary>Adds a web project. Each package is specified as "Id@version".</summary>
    public SmallSystem AddProgram(string name, string setup, string routes, string types = "", params string[] packages) =>
        AddFile(
                $"{name}/Program.cs",
                $"var builder = WebApplication.CreateBuilder(args);\n{setup}\nvar app = builder.Build();\n{routes}\napp.Run();\n{types}"
            )
            .AddFile(
                $"{name}/{name}.csproj",
                $"""
                <Project Sdk="Microsoft.NET.Sdk.Web">
                  <PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
                  <ItemGroup>{string.Concat(
                    packages.Select(p => p.Split('@')).Select(p =>
                        $"<PackageReference Include='{p[0]}' Version='{p.ElementAtOrDefault(1) ?? "*"}' />"
                    )
                )}</ItemGroup>
                </Project>
                """
            );

    /// <summary>Adds a library with the packages of the first program, and references it from each of the programs.</summary>
    public SmallSystem AddLibrary(string name, string code, params string[] programs)
    {
        var projects = programs.Select(program => $"{program}/{program}.csproj").ToList();
        var library = _files[projects[0]]
            .Replace("Sdk.Web", "Sdk")
            .Replace("<ItemGroup>", "<ItemGroup><FrameworkReference Include='Microsoft.AspNetCore.App' />");
        foreach (var project in projects)
        {
            AddFile(
                project,
                _files[project].Replace("<ItemGroup>", $"<ItemGroup><ProjectReference Include='../{name}/{name}.csproj' />")
            );
        }

        return AddFile($"{name}/{name}.csproj", library).AddFile($"{name}/Setup.cs", code);
    }

    public SmallSystem AddUsings(string program, params string[] namespaces) =>
        AddFile($"{program}/Usings.cs", string.Concat(namespaces.Select(n => $"global using {n};\n")));

    /// <summary>
    /// Adds a Deployment and its Service, which is public for "desk". Additional container and pod fields are specified as flow
    /// mapping entries.
    /// </summary>
    public SmallSystem Deploy(string name, int replicas, string container = "", string pod = "", string? image = null) =>
        AddFile(
            $"k8s/{name}.yaml",
            $$"""
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: {{name}} }
            spec:
              replicas: {{replicas}}
              selector: { matchLabels: { app: {{name}} } }
              template:
                metadata: { labels: { app: {{name}} } }
                spec: { containers: [{ name: main, image: "{{image ?? "acme/" + name}}", {{container}} }], {{pod}} }
            ---
            apiVersion: v1
            kind: Service
            metadata: { name: {{name}} }
            spec: { type: {{(
                name == "desk" ? "LoadBalancer" : "ClusterIP"
            )}}, selector: { app: {{name}} }, ports: [{ port: 80 }] }
            """
        );

    /// <summary>Adds a Deployment and its Service, with a Dapr sidecar.</summary>
    public SmallSystem DeployWithDapr(string name, int replicas) =>
        Deploy(name, replicas)
            .AddFile(
                $"k8s/{name}.yaml",
                _files[$"k8s/{name}.yaml"]
                    .Replace("{ labels:", $"{{ annotations: {{ dapr.io/enabled: 'true', dapr.io/app-id: {name} }}, labels:")
            );

    public SmallSystem AddObject(string version, string kind, string name, string body, string labels = "") =>
        AddFile(
            $"k8s/{kind}-{name}.yaml",
            $"apiVersion: {version}\nkind: {kind}\nmetadata: {{ name: {name}, labels: {{ {labels} }} }}\n{body}\n"
        );

    /// <summary>Returns the container entry that sets one environment variable.</summary>
    public static string FormatVariable(string name, string value) =>
        $"env: [{{ name: {name}, value: {JsonSerializer.Serialize(value)} }}]";

    public TemporaryFolder WriteTo(TemporaryFolder folder, string below) =>
        _files.Aggregate(folder, (all, file) => all.WithFile(Path.Join(below, file.Key), file.Value));

    public void WriteTo(Action<string, string> writeFile)
    {
        foreach (var (path, text) in _files)
        {
            writeFile(path, text);
        }
    }

    public async Task<Assessment> ScanAsync(SpofSettings? settings = null)
    {
        using var folder = WriteTo(new TemporaryFolder(), "");
        var assessment = await ScanPipeline.RunAsync(
            new ScanRequest
            {
                Folder = folder.Root,
                Root = folder.Root,
                Settings = settings ?? SpofSettings.Default,
            },
            null,
            TestContext.Current.CancellationToken
        );
        Assert.DoesNotContain(assessment.System.Gaps, g => g is { Kind: GapKind.Error, Deploys: null });
        return assessment;
    }

    public async Task<Finding?> GetFindingAsync(string rule) =>
        (await ScanAsync()).Findings.SingleOrDefault(f => f.RuleId == rule);

    /// <summary>Returns the findings for definite single points of failure, ordered by name.</summary>
    public async Task<Finding[]> GetSinglePointsAsync() =>
        [
            .. (await ScanAsync())
                .Findings.Where(f => f is { RuleId: "SPOF7001", Verdict: OutageCertainty.Certain })
                .OrderBy(f => f.NodeName, StringComparer.Ordinal),
        ];
}
