using System.Formats.Tar;
using System.IO.Compression;
using Spof.Model;
using Spof.Tool.Scanning;
using Spof.Tool.Settings;

namespace Spof.Tool.Tests.Scanning;

/// <summary>
/// Tests inputs that once caused an internal error. Each is now read or reported as an ordinary gap, and the valid file next to
/// it is still analyzed.
/// </summary>
public sealed class MalformedInputTests
{
    private const string Healthy = """
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: healthy }
        spec: { template: { spec: { containers: [{ name: main, image: shop/healthy }] } } }
        """;

    private const string AppHostProject = """<Project Sdk="Aspire.AppHost.Sdk/13.6.5" />""";

    [Fact]
    public Task A_syntax_error_after_a_nested_Bicep_resource_is_a_gap() =>
        AssertGapAsync(
            "infra/main.bicep:4",
            (
                "infra/main.bicep",
                """
                resource bus 'Microsoft.ServiceBus/namespaces@2024-01-01' = {
                  name: 'bus'
                  resource topic 'topics' = { name: 'a', resource reader 'subscriptions' = { name: 'b' } }
                  location 'westeurope'
                }
                """
            )
        );

    [Theory]
    [InlineData("""builder.AddRedis)"cache");""")]
    [InlineData("""builder.AddRedis("cache").WithDataVolume);""")]
    public Task A_call_without_its_opening_parenthesis_in_an_AppHost_is_a_gap(string statement) =>
        AssertGapAsync(
            "Host/AppHost.cs:2",
            ("Host/Host.csproj", AppHostProject),
            ("Host/AppHost.cs", $"var builder = DistributedApplication.CreateBuilder(args);\n{statement}")
        );

    [Theory]
    [InlineData("rabbitmq.com/v1beta1", "RabbitmqCluster", "replicas: -1, service: { type: LoadBalancer }")]
    [InlineData("elasticsearch.k8s.elastic.co/v1", "Elasticsearch", "nodeSets: [{ count: 2147483647 }, { count: 1 }]")]
    public Task An_out_of_range_operator_replica_count_is_a_gap(string version, string kind, string spec) =>
        AssertGapAsync(
            "k8s/store.yaml:4",
            ("k8s/store.yaml", $"apiVersion: {version}\nkind: {kind}\nmetadata: {{ name: store }}\nspec: {{ {spec} }}")
        );

    [Fact]
    public Task A_list_where_Kustomize_expects_a_map_is_a_gap() =>
        AssertGapAsync(
            "overlay/web.yaml:4",
            ("overlay/kustomization.yaml", "resources: [web.yaml]\nlabels: [{ pairs: { team: shop }, includeSelectors: true }]"),
            (
                "overlay/web.yaml",
                "apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: web }\nspec: { template: { metadata: [null] } }"
            )
        );

    [Fact]
    public Task An_ApplicationSet_without_a_template_is_a_gap() =>
        AssertGapAsync(
            "argo/set.yaml:3",
            (
                "argo/set.yaml",
                "apiVersion: argoproj.io/v1alpha1\nkind: ApplicationSet\nspec: { generators: [{ list: { elements: [{ name: a }] } }] }"
            )
        );

    [Fact]
    public async Task A_packed_chart_with_a_damaged_header_is_a_gap()
    {
        using var tar = new MemoryStream();
        using (var writer = new TarWriter(tar, leaveOpen: true))
        {
            writer.WriteEntry(
                new GnuTarEntry(TarEntryType.RegularFile, "part/Chart.yaml") { ModificationTime = DateTimeOffset.UnixEpoch }
            );
        }

        // The time field holds a binary number that no date can represent. The sum of its bytes stays, so the checksum is valid.
        var bytes = tar.ToArray();
        var time = bytes.AsSpan(136, 12);
        var sum = time.ToArray().Sum(value => value);
        time.Clear();
        time[0] = 0x80;
        time[7..11].Fill((byte)((sum - 0x80) / 4));
        time[11] = (byte)((sum - 0x80) % 4);
        using var folder = new TemporaryFolder()
            .WithFile("shop/Chart.yaml", "name: shop\nversion: 1.0.0")
            .WithFile("shop/charts/part.tgz", "");
        using (var packed = new GZipStream(File.Create(folder["shop/charts/part.tgz"]), CompressionMode.Compress))
        {
            packed.Write(bytes);
        }

        var system = await ScanAsync(folder);

        Assert.Contains(system.Gaps, gap =>
            gap is { At.Path: "shop/charts/part.tgz", Reason: "Helm: the archive cannot be read." }
        );
    }

    [Theory]
    [InlineData("""app.MapGet("/a", () => . log.Run());""")]
    [InlineData("""builder.Services.AddHealthChecks()(); app.MapHealthChecks("/health");""")]
    public async Task A_call_with_a_missing_name_in_a_program_does_not_hide_its_routes(string statement)
    {
        var system = await ScanAsync(
            (
                "Web/Web.csproj",
                """<Project Sdk="Microsoft.NET.Sdk.Web"><PropertyGroup><ImplicitUsings>enable</ImplicitUsings></PropertyGroup></Project>"""
            ),
            (
                "Web/Program.cs",
                $"""
                var builder = WebApplication.CreateBuilder(args);
                var app = builder.Build();
                {statement}
                app.MapGet("/hours", () => "9 to 5");
                app.Run();
                """
            )
        );

        Assert.Contains(Assert.Single(system.Projects).Entries, entry => entry.Name == "GET /hours");
    }

    [Fact]
    public async Task A_node_with_a_fallback_can_also_be_ignored()
    {
        var system = await ScanAsync(
            ("k8s/cache.yaml", Healthy.Replace("healthy", "cache", StringComparison.Ordinal)),
            ("spof.yml", "version: 1\nnodes: [{ match: cache, fallback: cache }, { match: 'k8s:*/Deployment/c*', ignore: true }]")
        );

        Assert.DoesNotContain(system.Targets.SelectMany(target => target.Components), component => component.Name == "cache");
    }

    private static async Task AssertGapAsync(string expected, params (string Path, string Text)[] files)
    {
        var system = await ScanAsync(files);

        Assert.Contains(system.Gaps, gap => gap.At.ToString() == expected);
    }

    private static async Task<SystemModel> ScanAsync(params (string Path, string Text)[] files)
    {
        using var folder = new TemporaryFolder();
        Array.ForEach(files, file => folder.WithFile(file.Path, file.Text));
        return await ScanAsync(folder);
    }

    private static async Task<SystemModel> ScanAsync(TemporaryFolder folder)
    {
        folder.WithFile("k8s/healthy.yaml", Healthy);
        var request = new ScanRequest
        {
            Folder = folder.Root,
            Root = folder.Root,
            Settings = SettingsFile.Load(null, folder.Root, folder.Root),
        };

        var system = (await ScanPipeline.RunAsync(request, null, TestContext.Current.CancellationToken)).System;

        Assert.DoesNotContain(system.Gaps, gap => gap.IsInternalError);
        Assert.Contains(system.Targets.SelectMany(target => target.Components), component => component.Name == "healthy");
        return system;
    }
}
