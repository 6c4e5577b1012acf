using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>Only a store that certainly does not replicate is an error. Anything that could configure replication leaves it unknown.</summary>
public sealed class StockImageTests
{
    [Theory]
    [InlineData("image: 'postgres:17'", ReplicationStyle.Independent)]
    [InlineData(
        "image: 'mirror.example.com/docker/library/mysql:9', environment: { MYSQL_DATABASE: shop }",
        ReplicationStyle.Independent
    )]
    [InlineData(
        "image: redis, command: [redis-server, --appendonly, 'yes'], volumes: ['data:/data']",
        ReplicationStyle.Independent
    )]
    [InlineData("image: 'acme/postgres:17'", ReplicationStyle.Unknown)]
    [InlineData("image: memcached", ReplicationStyle.Unknown)]
    [InlineData("image: 'postgres:17', command: [bash, /start.sh]", ReplicationStyle.Unknown)]
    [InlineData("image: 'postgres:17', environment: { REPLICATION_USER: standby }", ReplicationStyle.Unknown)]
    [InlineData("image: 'postgres:17', volumes: ['./init:/docker-entrypoint-initdb.d']", ReplicationStyle.Unknown)]
    public async Task Two_instances_are_independent_only_without_any_sign_of_replication(
        string settings,
        ReplicationStyle expected
    )
    {
        var assessment = await CreateSystem(settings).ScanAsync(SpofSettings.Default);

        Assert.Equal(expected, assessment.System.Targets[0].Components.Single(c => c.Name == "db").Replication);
        Assert.Equal(
            expected == ReplicationStyle.Independent,
            assessment.Findings.Any(f => f is { RuleId: "SPOF7013", Level: FindingLevel.Error })
        );
    }

    [Fact]
    public async Task A_declared_failover_overrides_the_image()
    {
        var settings = Tool.Settings.SettingsReader.Read("spof.yml", "nodes: [{ match: db, failover: automatic }]");

        var assessment = await CreateSystem("image: 'postgres:17'").ScanAsync(settings);

        Assert.DoesNotContain(assessment.Findings, f => f is { NodeName: "db", RuleId: "SPOF7013" or "SPOF7001" });
    }

    private static SmallSystem CreateSystem(string settings)
    {
        var system = new SmallSystem();
        system.AddFile(
            "compose.yaml",
            $$"""
            services:
              web: { image: shop/web, ports: ['80'], environment: { DB: 'postgres://db/shop' } }
              db: { {{settings}}, deploy: { replicas: 2 } }
            volumes: { data: {} }
            """
        );
        return system;
    }
}
