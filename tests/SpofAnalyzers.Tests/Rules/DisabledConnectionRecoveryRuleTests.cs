using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class DisabledConnectionRecoveryRuleTests
{
    private static string CreateProgram(string statements) =>
        $$"""
            using RabbitMQ.Client;
            var builder = WebApplication.CreateBuilder(args);
            {{statements}}
            builder.Build().Run();
            """;

    private static RuleTest Rule => new() { Analyzer = new DefaultRulesAnalyzer(), Rule = "SPOF2014" };

    [Theory]
    [InlineData("var factory = new ConnectionFactory { HostName = args[0], [|AutomaticRecoveryEnabled = false|] };")]
    [InlineData("var factory = new ConnectionFactory(); [|factory.AutomaticRecoveryEnabled = false|];")]
    [InlineData("ConnectionFactory factory = new() { [|TopologyRecoveryEnabled = false|] };")]
    [InlineData(
        "var factory = new ConnectionFactory { [|AutomaticRecoveryEnabled = false|], [|TopologyRecoveryEnabled = false|] };"
    )]
    [InlineData(
        "builder.Services.AddSingleton<IConnectionFactory>(_ => new ConnectionFactory { [|AutomaticRecoveryEnabled = false|] });"
    )]
    [InlineData("const bool Recover = false; var factory = new ConnectionFactory { [|AutomaticRecoveryEnabled = Recover|] };")]
    [InlineData(
        "if (!builder.Environment.IsDevelopment()) { var factory = new ConnectionFactory { [|AutomaticRecoveryEnabled = false|] }; }"
    )]
    [InlineData("var options = new NATS.Client.Core.NatsOpts { [|MaxReconnectRetry = 0|] };")]
    [InlineData("var options = NATS.Client.Core.NatsOpts.Default with { Url = args[0], [|MaxReconnectRetry = 0|] };")]
    [InlineData(
        "var factory = new ConnectionFactory { [|AutomaticRecoveryEnabled = false|] }; builder.Services.AddSingleton(await factory.CreateConnectionAsync());"
    )]
    [InlineData(
        "Use(new ConnectionFactory { [|AutomaticRecoveryEnabled = false|] }); static void Use(ConnectionFactory factory) { }"
    )]
    public Task Disabled_recovery_is_reported(string statements) => Rule.VerifyAsync(CreateProgram(statements));

    [Fact]
    public Task A_consumer_that_keeps_its_connection_is_reported() =>
        Rule.VerifyAsync(
            CreateProgram("builder.Services.AddHostedService<Consumer>();")
                + """

                class Consumer : BackgroundService
                {
                    protected override async Task ExecuteAsync(CancellationToken stop)
                    {
                        var factory = new ConnectionFactory { [|AutomaticRecoveryEnabled = false|] };
                        await using var connection = await factory.CreateConnectionAsync(stop);
                        while (!stop.IsCancellationRequested) { await Task.Delay(1000, stop); }
                    }
                }
                """
        );

    private static string CreateSingletonBusProgram(string body) =>
        CreateProgram("builder.Services.AddSingleton<Bus>();")
        + $$"""

            class Bus
            {
                private readonly ConnectionFactory _factory = new() { AutomaticRecoveryEnabled = false };
                private IConnection? _connection;
                {{body}}
            }
            """;

    [Fact]
    public Task A_connection_that_is_retried_only_at_startup_is_reported() =>
        Rule.VerifyAsync(
            CreateSingletonBusProgram(
                    """
                    public async Task<IConnection> OpenAsync()
                    {
                        for (var attempt = 1; ; attempt++)
                        {
                            try { return _connection = await _factory.CreateConnectionAsync(); }
                            catch (IOException) when (attempt < 3) { await Task.Delay(1000); }
                        }
                    }
                    """
                )
                .Replace("AutomaticRecoveryEnabled = false", "[|AutomaticRecoveryEnabled = false|]")
        );

    [Theory]
    [InlineData(
        "public async Task<IConnection> GetAsync() => _connection is { IsOpen: true } ? _connection : _connection = await _factory.CreateConnectionAsync();"
    )]
    [InlineData(
        "public async Task RunAsync() { while (true) { _connection = await OpenAsync(); await Task.Delay(1000); } } async Task<IConnection> OpenAsync() { while (true) { return await _factory.CreateConnectionAsync(); } }"
    )]
    public Task A_connection_that_is_reopened_on_demand_is_not_reported(string body) =>
        Rule.VerifyAsync(CreateSingletonBusProgram(body));

    [Fact]
    public Task A_connection_that_another_file_opens_for_each_message_is_not_reported() =>
        Rule.VerifyAsync(
            CreateProgram("builder.Services.AddSingleton(_ => new ConnectionFactory { AutomaticRecoveryEnabled = false });"),
            """
            using RabbitMQ.Client;
            public sealed class Publisher(ConnectionFactory factory)
            {
                public async Task SendAsync()
                {
                    await using var connection = await factory.CreateConnectionAsync();
                    await using var channel = await connection.CreateChannelAsync();
                }
            }
            """
        );

    [Fact]
    public Task Consumers_that_are_registered_again_need_no_topology_recovery() =>
        Rule.VerifyAsync(
            CreateProgram(
                "var factory = new ConnectionFactory { TopologyRecoveryEnabled = false }; var connection = await factory.CreateConnectionAsync(); connection.RecoverySucceededAsync += (_, _) => Task.CompletedTask;"
            )
        );

    [Theory]
    [InlineData("var factory = new ConnectionFactory { HostName = args[0] };")]
    [InlineData("var factory = new ConnectionFactory { AutomaticRecoveryEnabled = true, TopologyRecoveryEnabled = true };")]
    [InlineData("var factory = new ConnectionFactory { AutomaticRecoveryEnabled = args.Length > 0 };")]
    [InlineData(
        "if (builder.Environment.IsDevelopment()) { var factory = new ConnectionFactory { AutomaticRecoveryEnabled = false }; }"
    )]
    [InlineData(
        "var factory = new ConnectionFactory { AutomaticRecoveryEnabled = false }; var connection = await factory.CreateConnectionAsync(); connection.ConnectionShutdownAsync += (_, _) => Task.CompletedTask;"
    )]
    [InlineData(
        "var factory = new ConnectionFactory { AutomaticRecoveryEnabled = false }; void Reconnect() => factory.CreateConnectionAsync(); Reconnect();"
    )]
    [InlineData(
        "var factory = new ConnectionFactory { AutomaticRecoveryEnabled = false }; await using var connection = await factory.CreateConnectionAsync(); var isOpen = connection.IsOpen;"
    )]
    [InlineData(
        "var factory = new ConnectionFactory { AutomaticRecoveryEnabled = false }; await using (var connection = await factory.CreateConnectionAsync()) { await connection.CloseAsync(); }"
    )]
    [InlineData(
        "var factory = new ConnectionFactory { AutomaticRecoveryEnabled = false }; while (true) { try { var connection = await factory.CreateConnectionAsync(); } catch (IOException) { await Task.Delay(1000); } }"
    )]
    [InlineData("var options = new NATS.Client.Core.NatsOpts { MaxReconnectRetry = -1 };")]
    [InlineData("var options = new NATS.Client.Core.NatsOpts { MaxReconnectRetry = 10 };")]
    [InlineData("var own = new Own { AutomaticRecoveryEnabled = false, MaxReconnectRetry = 0 };")]
    [InlineData("var factory = new ConnectionFactory(); var on = factory.AutomaticRecoveryEnabled == false;")]
    public Task Enabled_or_manual_recovery_is_not_reported(string statements) =>
        Rule.VerifyAsync(
            CreateProgram(statements)
                + "\nclass Own { public bool AutomaticRecoveryEnabled { get; set; } public int MaxReconnectRetry { get; set; } }"
        );
}
