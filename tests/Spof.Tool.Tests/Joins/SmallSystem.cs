using System.Text.Json;
using Spof.Model;
using Spof.Tool.Scanning;

namespace Spof.Tool.Tests.Joins;

/// <summary>Programs with the manifests that deploy them, written to a folder and scanned.</summary>
internal sealed class SmallSystem
{
    private readonly Dictionary<string, string> _files = [];

    public SmallSystem File(string path, string text)
    {
        _files[path] = text;
        return this;
    }

    /// <summary>A web project; each package as "Id@version".</summary>
    public SmallSystem Program(string name, string setup, string routes, string types = "", params string[] packages) =>
        File(
                $"{name}/Program.cs",
                $"var builder = WebApplication.CreateBuilder(args);\n{setup}\nvar app = builder.Build();\n{routes}\napp.Run();\n{types}"
            )
            .File(
                $"{name}/{name}.csproj",
                $"""
                <Project Sdk="Microsoft.NET.Sdk.Web">
                  <PropertyGroup><TargetFramework>net10.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
                  <ItemGroup>{string.Concat(
                    packages.Select(p => p.Split('@')).Select(p =>
                        $"<PackageReference Include='{p[0]}' Version='{p.ElementAtOrDefault(1) ?? "*"}' />"
                    )
                )}</ItemGroup>
                </Project>
                """
            );

    public SmallSystem Imports(string program, params string[] namespaces) =>
        File($"{program}/Usings.cs", string.Concat(namespaces.Select(n => $"global using {n};\n")));

    /// <summary>A Deployment with its Service, which is public for "desk". More of the container and of the pod is given as entries of a flow mapping.</summary>
    public SmallSystem Deploy(string name, int replicas, string container = "", string pod = "", string? image = null) =>
        File(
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

    /// <summary>The same with a sidecar of Dapr.</summary>
    public SmallSystem Dapr(string name, int replicas) =>
        Deploy(name, replicas)
            .File(
                $"k8s/{name}.yaml",
                _files[$"k8s/{name}.yaml"]
                    .Replace("{ labels:", $"{{ annotations: {{ dapr.io/enabled: 'true', dapr.io/app-id: {name} }}, labels:")
            );

    public SmallSystem Object(string version, string kind, string name, string body, string labels = "") =>
        File(
            $"k8s/{kind}-{name}.yaml",
            $"apiVersion: {version}\nkind: {kind}\nmetadata: {{ name: {name}, labels: {{ {labels} }} }}\n{body}\n"
        );

    /// <summary>The entry of a container that sets one variable.</summary>
    public static string Variable(string name, string value) =>
        $"env: [{{ name: {name}, value: {JsonSerializer.Serialize(value)} }}]";

    public TemporaryFolder WriteTo(TemporaryFolder folder, string below) =>
        _files.Aggregate(folder, (all, file) => all.With(Path.Join(below, file.Key), file.Value));

    public async Task<Assessment> ScanAsync(SpofSettings? settings = null)
    {
        using var folder = WriteTo(new TemporaryFolder(), "");
        var assessment = await Scan.RunAsync(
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

    public async Task<Finding?> FindingAsync(string rule) => (await ScanAsync()).Findings.SingleOrDefault(f => f.RuleId == rule);

    /// <summary>Findings about what certainly stops an entry point by itself, in the order of their names.</summary>
    public async Task<Finding[]> SinglePointsAsync() =>
        [
            .. (await ScanAsync())
                .Findings.Where(f => f is { RuleId: "SPOF7001", Verdict: Verdict.Certain })
                .OrderBy(f => f.NodeName, StringComparer.Ordinal),
        ];
}
