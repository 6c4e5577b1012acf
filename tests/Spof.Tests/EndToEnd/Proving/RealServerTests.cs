using System.Diagnostics;
using Spof.Tool.Tests.Proving;
using static Spof.Tool.Tests.Proving.ProofFolder;

namespace Spof.EndToEnd.Tests.Proving;

/// <summary>Tests <c>spof prove</c> with PostgreSQL, Redis and RabbitMQ. <c>samples/prove</c> installs them.</summary>
[EndToEnd]
public sealed class RealServerTests
{
    private const string Program = """
        var redis = StackExchange.Redis.ConnectionMultiplexer.Connect(builder.Configuration.GetConnectionString("Cache"));
        var db = Npgsql.NpgsqlDataSource.Create(builder.Configuration.GetConnectionString("Orders"));
        var queue = await new RabbitMQ.Client.ConnectionFactory { HostName = builder.Configuration["Queue:Host"] }.CreateConnectionAsync();
        if (builder.Configuration["Bypass"] == "true")
        {
            builder.Services.AddSingleton(new System.Net.Sockets.TcpClient("127.0.0.1", 15000 + 432));
        }

        queue.ConnectionShutdownAsync += (_, _) => { Environment.Exit(0); return Task.CompletedTask; };
        var app = builder.Build();
        if (app.Environment.IsDevelopment())
        {
            // This must not refute the claim that production starts without the database.
            await db.CreateCommand("SELECT 1").ExecuteScalarAsync();
        }

        app.MapGet("/orders", () => db.CreateCommand("SELECT 1").ExecuteScalarAsync());
        app.MapGet("/banner", async () =>
        {
            try { return (string)await redis.GetDatabase().StringGetAsync("banner") ?? "none"; }
            catch (Exception) { return "none"; }
        });
        app.Run();
        """;

    private const string Compose = """
        services:
          shop:
            build: Shop
            ports: ["80:8080"]
            environment:
              ConnectionStrings__Orders: Host=db;Timeout=2;Command Timeout=2;Cancellation Timeout=500
              ConnectionStrings__Cache: cache:6379,syncTimeout=2000
              Queue__Host: queue
          db: { image: "postgres:18" }
          cache: { image: "redis:8" }
          queue: { image: "rabbitmq:4" }
        """;

    private const string Settings = """
        servers: { queue: "127.0.0.1:15673" }
        programs:
          shop:
            ConnectionStrings:Orders: Host=127.0.0.1;Port=15432;Username=postgres
            ConnectionStrings:Cache: 127.0.0.1:16379
            Queue:Host: localhost

        """;

    [Fact]
    public async Task Outages_of_real_servers_have_the_predicted_effect()
    {
        var installed = Checkout.GetPath("artifacts", "tools", "servers", "bin", "rabbitmq-server");
        Assert.SkipUnless(OperatingSystem.IsLinux() && File.Exists(installed), "Run samples/install-servers on Linux.");
        using var shop = new ProofFolder(Program, "Npgsql/10.0.3", "StackExchange.Redis/3.4.35", "RabbitMQ.Client/7.2.2");
        shop.Add("compose.yaml", Compose).Add(".spof/prove.yml", Settings);

        // The servers stop when the standard input of the shell closes.
        var start = new ProcessStartInfo("bash", ["-c", "source \"$0\"; echo ready; read", Checkout.GetSamplePath("servers.sh")])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        };
        using var servers = Process.Start(start)!;
        try
        {
            await shop.BuildAsync();
            Assert.Equal("ready", await servers.StandardOutput.ReadLineAsync(TestContext.Current.CancellationToken));
            await AssertClaimsAsync(shop);
        }
        finally
        {
            servers.StandardInput.Close();
            await servers.WaitForExitAsync(CancellationToken.None);
        }
    }

    private static async Task AssertClaimsAsync(ProofFolder shop)
    {
        var (_, result) = await shop.ProveAsync();

        Assert.Equal("fails confirmed", GetVerdicts(result, "GET /orders", "db"));
        Assert.Equal("fails confirmed", GetVerdicts(result, "GET /orders", "db", "shortOutage"));
        Assert.Equal("works confirmed", GetVerdicts(result, "startup", "db"));
        Assert.Equal("fails confirmed", GetVerdicts(result, "startup", "cache"));
        Assert.Equal("works confirmed", GetVerdicts(result, "GET /banner", "db"));
        Assert.Equal("works confirmed", GetVerdicts(result, "GET /banner", "cache"));
        Assert.Equal("works confirmed", GetVerdicts(result, "process", "cache"));
        Assert.Equal("works refuted", GetVerdicts(result, "process", "queue"));
        Assert.Contains("exited with code 0", result.ToJsonString(), StringComparison.Ordinal);

        shop.Add(".spof/prove.yml", Settings + "    Bypass: 'true'");
        var (code, bypassed) = await shop.ProveAsync("db");

        Assert.Equal((4, "fails notTested"), (code, GetVerdicts(bypassed, "GET /orders", "db")));
        Assert.Contains("bypasses the relay", bypassed.ToJsonString(), StringComparison.Ordinal);
    }
}
