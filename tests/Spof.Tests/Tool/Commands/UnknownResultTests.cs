namespace Spof.Tool.Tests.Commands;

/// <summary>Verifies that neither the first screen nor <c>spof fail</c> gives an all-clear when something is unknown.</summary>
public sealed class UnknownResultTests : IDisposable
{
    private readonly ShopFixture _shop = new();

    public void Dispose() => _shop.Dispose();

    private void Deploy(string container) =>
        _shop.Write(
            "deploy/app.yaml",
            $$"""
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: web }
            spec:
              replicas: 3
              selector: { matchLabels: { app: web } }
              template:
                metadata: { labels: { app: web } }
                spec:
                  affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: topology.kubernetes.io/zone, labelSelector: { matchLabels: { app: web } } }] } }
                  containers: [{ name: web, image: "acme/web:1"{{container}} }]
            ---
            apiVersion: v1
            kind: Service
            metadata: { name: web }
            spec: { type: LoadBalancer, selector: { app: web }, ports: [{ port: 80 }] }
            ---
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: { name: ledger }
            spec:
              selector: { matchLabels: { app: ledger } }
              template: { metadata: { labels: { app: ledger } }, spec: { containers: [{ name: db, image: "postgres:17" }] } }
            """
        );

    [Fact]
    public async Task A_component_without_known_callers_may_be_required_by_any_service()
    {
        Deploy("");
        Assert.Contains("No caller found for ledger\n", (await _shop.ScanAsync()).Out, StringComparison.Ordinal);
        var (code, text, _) = await ShopFixture.RunAsync("fail", "ledger", "--expect", "survive", "--path", _shop.Folder);
        Assert.Equal(4, code);
        Assert.Contains("  unknown  web  the callers of ledger are unknown\n", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("ConnectionStrings__Orders", "Server=SQLPROD01;Database=orders", "sqlprod01")]
    [InlineData("ConnectionStrings__Orders", "Server=tcp:sqlprod01,1433;Database=orders", "sqlprod01")]
    [InlineData("DB_HOST", "sqlprod01", "sqlprod01")]
    [InlineData("PGHOST", "sqlprod01", "sqlprod01")]
    [InlineData("DB_HOST", "orders-db", "orders-db")]
    public async Task A_database_that_no_manifest_declares_is_reported_regardless_of_its_name(
        string key,
        string value,
        string host
    )
    {
        Deploy($", env: [{{ name: {key}, value: \"{value}\" }}]");
        var (_, text, _) = await _shop.ScanAsync();
        Assert.Matches($@"\n.*{host}\)? +maybe everything +unknown\n", text);
    }
}
