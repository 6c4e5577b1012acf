using Spof.Tool.Tests.Commands;
using Spof.Tool.Tests.Joins;

namespace Spof.Tool.Tests.Fixing;

/// <summary>Tests the edits of manifests that depend on the code of the program.</summary>
public sealed class ProgramFixTests
{
    private const string Job = "class Report : IJob { public Task Execute(IJobExecutionContext context) => Task.CompletedTask; }";

    [Theory]
    [InlineData("AddDistributedMemoryCache()", 2)]
    [InlineData("""AddQuartz(q => { q.SchedulerId = "AUTO"; q.UsePersistentStore(s => s.UseClustering()); })""", 2)]
    [InlineData("AddQuartz(q => q.UsePersistentStore(s => { }))", 1)]
    [InlineData("AddQuartz()", 1)]
    public async Task A_cache_or_a_clustered_scheduler_allows_a_second_instance(string registration, int replicas)
    {
        var job = registration.Contains("Quartz", StringComparison.Ordinal) ? Job : "";
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                $"builder.Services.{registration};",
                """app.MapGet("/", () => 1);""",
                job,
                "Quartz@3.15.1",
                "Quartz.Extensions.DependencyInjection@3.15.1"
            )
            .AddUsings("desk", "Quartz")
            .Deploy("desk", 1);

        Assert.Contains($"replicas: {replicas}", await FixAsync(system, "SPOF7001", "--unsafe"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "tcpSocket: { port: 8080 }")]
    [InlineData("""app.MapHealthChecks("/self", new() { Predicate = _ => false });""", "httpGet: { path: /self, port: 8080 }")]
    [InlineData(
        """app.MapHealthChecks("/self", new() { Predicate = _ => false }).RequireHost("*:9090");""",
        "tcpSocket: { port: 8080 }"
    )]
    public async Task A_liveness_probe_stops_checking_the_database(string otherEndpoint, string probe)
    {
        var system = CreateSystemWithDatabaseCheck(otherEndpoint)
            .Deploy("desk", 2, "livenessProbe: { httpGet: { path: /health, port: 8080 } }");

        Assert.Contains(probe, await FixAsync(system, "SPOF7009"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("path: /health", "port: 8080")]
    [InlineData("port: 8080", "path: /health")]
    public async Task A_liveness_probe_in_block_style_loses_only_its_path(string first, string second)
    {
        var manifest = $$"""
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: desk }
            spec:
              replicas: 2
              selector: { matchLabels: { app: desk } }
              template:
                metadata: { labels: { app: desk } }
                spec:
                  containers:
                    - name: main
                      image: acme/desk
                      livenessProbe:
                        httpGet:
                          {{first}}
                          {{second}}
                        periodSeconds: 5
            """;
        var system = CreateSystemWithDatabaseCheck(otherEndpoint: "")
            .AddFile("k8s/desk.yaml", manifest)
            .AddObject("v1", "Service", "desk", "spec: { type: LoadBalancer, selector: { app: desk }, ports: [{ port: 80 }] }");

        Assert.Matches(@"livenessProbe:\s+tcpSocket:\s+port: 8080\s+periodSeconds: 5", await FixAsync(system, "SPOF7009"));
    }

    [Fact]
    public async Task A_replica_count_in_a_shared_Helm_template_becomes_a_value()
    {
        using var folder = new FixFolder(
            ("Chart.yaml", "apiVersion: v2\nname: web\nversion: 1.0.0\n"),
            ("values.yaml", "tag: a\n"),
            ("values-prod.yaml", "tag: b\n"),
            ("values-dev.yaml", "tag: c\n"),
            ("templates/web.yaml", FixFolder.Deployment),
            ("templates/service.yaml", FixFolder.Service)
        );

        await folder.WriteAsync("SPOF7001", "--unsafe");

        Assert.Contains("webReplicas: 2", folder.Read("values-prod.yaml"), StringComparison.Ordinal);
        Assert.Contains(
            "replicas: 1",
            await folder.RunProgramAsync("helm", "template", ".", "-f", "values-dev.yaml"),
            StringComparison.Ordinal
        );
    }

    private static SmallSystem CreateSystemWithDatabaseCheck(string otherEndpoint) =>
        new SmallSystem()
            .AddProgram(
                "desk",
                """builder.Services.AddSingleton(Npgsql.NpgsqlDataSource.Create("Host=db")).AddHealthChecks().AddNpgSql();""",
                """app.MapGet("/", (Npgsql.NpgsqlDataSource db) => db.OpenConnection()); app.MapHealthChecks("/health");"""
                    + otherEndpoint,
                "",
                "Npgsql",
                "AspNetCore.HealthChecks.NpgSql"
            )
            .Deploy("db", 1, image: "postgres:17");

    private static async Task<string> FixAsync(SmallSystem system, params string[] options)
    {
        using var folder = system.WriteTo(new TemporaryFolder(), "");
        await ShopFixture.RunAsync(["fix", .. options, "--write", "--path", folder.Root]);
        return await File.ReadAllTextAsync(folder["k8s/desk.yaml"], TestContext.Current.CancellationToken);
    }
}
