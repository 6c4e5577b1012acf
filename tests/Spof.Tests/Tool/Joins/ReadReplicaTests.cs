namespace Spof.Tool.Tests.Joins;

public sealed class ReadReplicaTests
{
    [Theory]
    [InlineData("azurerm_postgresql_flexible_server", "create_mode = \"Replica\"", false)]
    [InlineData("azurerm_mysql_flexible_server", "create_mode = \"Replica\"", false)]
    [InlineData("azurerm_postgresql_flexible_server", "create_mode = \"PointInTimeRestore\"", true)]
    [InlineData("azurerm_postgresql_flexible_server", "create_mode = var.unknown", true)]
    [InlineData("aws_db_instance", "engine = \"sqlserver-ee\"\nreplicate_source_db = \"ledger\"", false)]
    [InlineData("aws_db_instance", "engine = \"sqlserver-ee\"", true)]
    [InlineData("aws_db_instance", "engine = \"postgres\"\nreplicate_source_db = \"ledger\"", true)]
    public async Task A_standby_is_advised_only_where_the_cloud_offers_one(string type, string attributes, bool canHaveStandby)
    {
        var scan = await new SmallSystem()
            .AddFile(
                "main.tf",
                $$"""
                variable "unknown" {}
                resource "{{type}}" "mirror" {
                  {{attributes}}
                }
                """
            )
            .ScanAsync();

        var server = Assert.Single(scan.System.Targets[0].Components);
        Assert.StartsWith(
            canHaveStandby ? "Set " : "Also read from the primary",
            server.InstanceFix!.Change,
            StringComparison.Ordinal
        );
        Assert.Equal(canHaveStandby, server.Checks.Any(check => check.IsAboutRedundancy()));
    }
}
