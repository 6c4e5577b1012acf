using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class JobWithoutLeaderRuleTests
{
    private const string Host = """
        var builder = WebApplication.CreateBuilder(args);
        builder.Services.AddHostedService<Cleanup>();
        builder.Build().Run();
        public sealed class Order { public Guid Id { get; set; } }
        public class ShopContext : Microsoft.EntityFrameworkCore.DbContext { public Microsoft.EntityFrameworkCore.DbSet<Order> Orders => Set<Order>(); }
        public interface IOrderRepository { Task UpdateAsync(Order order); Task<Order[]> GetAllAsync(); }
        public interface IBus { Task PublishAsync(Order order); }
        public interface ILeases { Task<bool> AcquireAsync(string name); }
        public class Purge(ShopContext context) { public Task RunAsync() => context.SaveChangesAsync(); }
        public class SafePurge(ShopContext context, ILeases leases) { public async Task RunAsync() { if (await leases.AcquireAsync("purge")) { await context.SaveChangesAsync(); } } }
        """;

    internal const string LockLibrary = """
        namespace Medallion.Threading;
        public static class Gate { public static System.Threading.Tasks.Task<System.IAsyncDisposable> AcquireAsync() => null!; }
        """;

    private static RuleTest Test => new() { Analyzer = new OptInRulesAnalyzer(), Rule = "SPOF4009" };

    /// <summary>Creates a service. Only a service that acquires a lease has the lease in its constructor.</summary>
    private static string CreateServiceSource(string name, string loop, string more = "") =>
        $$"""
            public sealed class {{name}}(ShopContext context, IOrderRepository orders, IBus bus, Purge purge, SafePurge safe{{(
                loop.Contains("leases.") ? ", ILeases leases" : ""
            )}}) : BackgroundService
            {
                protected override async Task ExecuteAsync(CancellationToken stoppingToken)
                {
                    using var timer = new PeriodicTimer(TimeSpan.FromMinutes(5));
                    await Task.Yield();
                    Use(context, orders, bus, purge, safe);
                    {{loop}}
                }
                {{more}}
                static void Use(params object[] all) { }
            }
            """;

    [Theory]
    [InlineData(
        "while (await timer.WaitForNextTickAsync(stoppingToken)) { context.Orders.RemoveRange(context.Orders); await context.SaveChangesAsync(); }"
    )]
    [InlineData(
        "while (!stoppingToken.IsCancellationRequested) { await context.SaveChangesAsync(); await Task.Delay(1000, stoppingToken); }"
    )]
    [InlineData(
        "while (true) { await Task.Delay(TimeSpan.FromHours(1)); foreach (var order in await orders.GetAllAsync()) { await orders.UpdateAsync(order); } }"
    )]
    [InlineData("for (;;) { await bus.PublishAsync(new Order()); await Task.Delay(1000, stoppingToken); }")]
    [InlineData("do { await context.SaveChangesAsync(); } while (await timer.WaitForNextTickAsync(stoppingToken));")]
    [InlineData(
        "while (await timer.WaitForNextTickAsync(stoppingToken)) { try { await context.SaveChangesAsync(); } catch (InvalidOperationException) { } }"
    )]
    [InlineData("while (await timer.WaitForNextTickAsync(stoppingToken)) { await purge.RunAsync(); }")]
    [InlineData(
        "while (await timer.WaitForNextTickAsync(stoppingToken)) { if (DateTime.UtcNow.Hour == 3) { await context.SaveChangesAsync(); } }"
    )]
    public Task A_loop_that_writes_to_a_shared_store_is_reported(string loop) =>
        Test.VerifyAsync(Host, CreateServiceSource("[|Cleanup|]", loop));

    [Fact]
    public Task A_write_in_a_separate_method_is_reported() =>
        Test.VerifyAsync(
            Host,
            CreateServiceSource(
                "[|Cleanup|]",
                "while (await timer.WaitForNextTickAsync(stoppingToken)) { await RoundAsync(); }",
                "private Task RoundAsync() => context.SaveChangesAsync();"
            )
        );

    [Fact]
    public Task A_hosted_service_without_the_base_class_is_reported() =>
        Test.VerifyAsync(
            Host,
            """
            public sealed class [|Cleanup|](ShopContext context) : IHostedService
            {
                public Task StartAsync(CancellationToken cancellationToken) { _ = LoopAsync(); return Task.CompletedTask; }
                public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
                private async Task LoopAsync() { while (true) { await context.SaveChangesAsync(); await Task.Delay(1000); } }
            }
            """
        );

    [Fact]
    public async Task The_message_names_the_service_and_the_write() =>
        Assert.Equal(
            "'Cleanup' writes to a shared store ('SaveChangesAsync') periodically on every instance. Every replica repeats the work. Claim each period in a shared store.",
            Assert
                .Single(
                    await Test.RunAsync(
                        Host,
                        CreateServiceSource(
                            "Cleanup",
                            "while (await timer.WaitForNextTickAsync(stoppingToken)) { await context.SaveChangesAsync(); }"
                        )
                    )
                )
                .GetMessage()
        );

    [Theory]
    [InlineData("await context.SaveChangesAsync();")]
    [InlineData("while (await timer.WaitForNextTickAsync(stoppingToken)) { Console.WriteLine(\"still here\"); }")]
    [InlineData(
        "while (await timer.WaitForNextTickAsync(stoppingToken)) { var rabbit = await new RabbitMQ.Client.ConnectionFactory().CreateConnectionAsync(); await rabbit.CreateChannelAsync(); }"
    )]
    [InlineData(
        "while (await timer.WaitForNextTickAsync(stoppingToken)) { using var sql = new Npgsql.NpgsqlConnection(); using var count = sql.CreateCommand(); }"
    )]
    [InlineData("while (await timer.WaitForNextTickAsync(stoppingToken)) { _ = await orders.GetAllAsync(); }")]
    [InlineData(
        "while (await timer.WaitForNextTickAsync(stoppingToken)) { if (await leases.AcquireAsync(\"cleanup\")) { await context.SaveChangesAsync(); } }"
    )]
    [InlineData("while (await timer.WaitForNextTickAsync(stoppingToken)) { await safe.RunAsync(); }")]
    [InlineData(
        "var sql = \"SELECT id FROM orders FOR UPDATE SKIP LOCKED\"; while (await timer.WaitForNextTickAsync(stoppingToken)) { Use(sql); await context.SaveChangesAsync(); }"
    )]
    [InlineData("while (await timer.WaitForNextTickAsync(stoppingToken)) { await File.WriteAllTextAsync(\"alive\", \"\"); }")]
    [InlineData("await Task.Delay(1000, stoppingToken); await context.SaveChangesAsync();")]
    [InlineData("foreach (var order in await orders.GetAllAsync()) { await orders.UpdateAsync(order); }")]
    public Task Other_services_are_not_reported(string loop) => Test.VerifyAsync(Host, CreateServiceSource("Cleanup", loop));

    [Theory]
    [InlineData("await using var held = await Gate.AcquireAsync(); await context.SaveChangesAsync();", true)]
    [InlineData(
        "await using var held = await Gate.AcquireAsync(); if (context.Orders.Any()) { await context.SaveChangesAsync(); }",
        false
    )]
    [InlineData("if (await sql.ExecuteSqlRawAsync(Insert) == 1) { await context.SaveChangesAsync(); }", false)]
    [InlineData("await sql.ExecuteSqlRawAsync(Insert); await context.SaveChangesAsync();", true)]
    public Task A_period_must_be_claimed_or_its_work_marked_as_done(string tick, bool isReported)
    {
        var test = new RuleTest
        {
            Analyzer = new OptInRulesAnalyzer(),
            Rule = "SPOF4009",
            Libraries = [("DistributedLock.Core", LockLibrary)],
        };
        var loop = $$"""
            const string Insert = "INSERT INTO periods VALUES (1) ON CONFLICT DO NOTHING";
            var sql = context.Database;
            while (await timer.WaitForNextTickAsync(stoppingToken)) { {{tick}} }
            """;
        var service = CreateServiceSource(isReported ? "[|Cleanup|]" : "Cleanup", loop);
        return test.VerifyAsync(Host, $"using Medallion.Threading; using Microsoft.EntityFrameworkCore; {service}");
    }

    [Fact]
    public Task A_loop_outside_of_hosted_services_is_not_reported() =>
        Test.VerifyAsync(
            Host,
            CreateServiceSource("Cleanup", "await purge.RunAsync();"),
            "public class Retry(ShopContext context) { public async Task RunAsync() { while (true) { await context.SaveChangesAsync(); await Task.Delay(10); } } }"
        );

    [Fact]
    public void The_rule_is_off_by_default() =>
        Assert.DoesNotContain(new DefaultRulesAnalyzer().SupportedDiagnostics, d => d.Id == "SPOF4009");
}
