using Spof.Tool.Tests.Commands;
using Spof.Tool.Tests.Joins;

namespace Spof.Tool.Tests.Fixing;

/// <summary>Tests the edits of manifests that depend on the code of the program.</summary>
public sealed class ProgramFixTests
{
    private const string Job = "class Report : IJob { public Task Execute(IJobExecutionContext context) => Task.CompletedTask; }";

    [Theory]
    [InlineData("AddDistributedMemoryCache()", 2)]
    [InlineData("AddQuartz(q => q.UsePersistentStore(s => s.UseClustering()))", 2)]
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
                "Quartz",
                "Quartz.Extensions.DependencyInjection"
            )
            .AddUsings("desk", "Quartz")
            .Deploy("desk", 1);

        Assert.Contains($"replicas: {replicas}", await FixAsync(system, "SPOF7001"), StringComparison.Ordinal);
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
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                """builder.Services.AddSingleton(Npgsql.NpgsqlDataSource.Create("Host=db")).AddHealthChecks().AddNpgSql();""",
                """app.MapGet("/", (Npgsql.NpgsqlDataSource db) => db.OpenConnection()); app.MapHealthChecks("/health");"""
                    + otherEndpoint,
                "",
                "Npgsql",
                "AspNetCore.HealthChecks.NpgSql"
            )
            .Deploy("desk", 2, "livenessProbe: { httpGet: { path: /health, port: 8080 } }")
            .Deploy("db", 1, image: "postgres:17");

        Assert.Contains(probe, await FixAsync(system, "SPOF7009"), StringComparison.Ordinal);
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

        await folder.WriteAsync("SPOF7001");

        Assert.Contains("webReplicas: 2", folder.Read("values-prod.yaml"), StringComparison.Ordinal);
        Assert.Contains(
            "replicas: 1",
            await folder.RunProgramAsync("helm", "template", ".", "-f", "values-dev.yaml"),
            StringComparison.Ordinal
        );
    }

    private static async Task<string> FixAsync(SmallSystem system, string ruleId)
    {
        using var folder = system.WriteTo(new TemporaryFolder(), "");
        await ShopFixture.RunAsync("fix", ruleId, "--write", "--path", folder.Root);
        return await File.ReadAllTextAsync(folder["k8s/desk.yaml"], TestContext.Current.CancellationToken);
    }
}
