using Microsoft.CodeAnalysis;
using SpofAnalyzers.Code;
using SpofAnalyzers.Rules;
using SpofAnalyzers.State;
using SpofAnalyzers.Tests.Harness;
using SpofAnalyzers.Tests.Http;

namespace SpofAnalyzers.Tests.Rules;

public sealed class CriticalStateFindingTests
{
    private const string PutCart = """app.MapPut("/carts", (string user, Cart cart) => { Store.Carts[user] = cart; });""";

    private static readonly CriticalStateRule Rule = new();

    [Theory]
    [InlineData(1, "Shop.Lease", """app.MapPost("/", (Lease lease) => Store.Leases.Add((1, lease)));""")]
    [InlineData(0, "Shop.Order", """app.MapPost("/", (Lease lease) => Store.Leases.Add((1, lease)));""")]
    [InlineData(0, "Shop.Lease", "Store.Leases.Add((1, new Lease(args[0])));")]
    public void A_critical_type_is_a_warning_if_it_is_written_after_startup(int count, string type, string write)
    {
        var program = $$"""
            var app = WebApplication.Create(args);
            {{write}}

            record Lease(string Owner);

            static class Store
            {
                public static readonly List<(int, Lease)> Leases = [];
            }
            """;

        var findings = Rule.Analyze(program, new FactOptions { CriticalStateTypes = [type] });

        Assert.Equal(Enumerable.Repeat(DiagnosticSeverity.Warning, count), findings.Select(finding => finding.Severity));
    }

    [Theory]
    [InlineData(0, "builder.Environment.IsDevelopment()")]
    [InlineData(1, "builder.Environment.IsProduction()")]
    public void State_is_reported_unless_only_development_registers_its_writer(int count, string condition)
    {
        var findings = AnalyzeCarts(
            $$"""
            if ({{condition}})
            {
                builder.Services.AddScoped<IWriter, Writer>();
            }

            app.MapPut("/", (string user, Cart cart, IWriter writer) => writer.Put(user, cart));

            interface IWriter
            {
                void Put(string user, Cart cart);
            }

            class Writer : IWriter
            {
                public void Put(string user, Cart cart) => Store.Carts[user] = cart;
            }
            """
        );

        Assert.Equal(count, findings.Length);
    }

    [Theory]
    [InlineData(PutCart, "PUT /carts")]
    [InlineData("class Import { public void Put(string user, Cart cart) => Store.Carts[user] = cart; }", "PUT /note")]
    public void The_writer_is_the_request_that_stores_an_entry_or_else_one_that_changes_it(string insertion, string writer)
    {
        const string Change = """app.MapPut("/note", (string user, string note) => { Store.Carts[user].Note = note; });""";

        var finding = Assert.Single(AnalyzeCarts(Change + insertion));

        Assert.Contains($"what {writer} stored", finding.FormatMessage(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "true")]
    [InlineData("builder.Services.AddDistributedMemoryCache();", null)]
    public void A_cache_server_is_a_shared_cache_unless_the_memory_cache_may_replace_it(string setup, string? expected)
    {
        var findings = AnalyzeCarts("builder.Services.AddStackExchangeRedisCache(options => { });" + setup + PutCart);

        Assert.Equal(expected, Assert.Single(findings).Properties["hasSharedCache"]);
    }

    [Fact]
    public void Entries_that_end_with_a_connection_are_short_lived_if_a_request_reads_them()
    {
        var findings = AnalyzeCarts(
            """
            class CartHub : Microsoft.AspNetCore.SignalR.Hub
            {
                public void Put(Cart cart) => Store.Carts[Context.ConnectionId] = cart;

                public override async Task OnDisconnectedAsync(Exception? exception)
                {
                    Store.Carts.Remove(Context.ConnectionId);
                }
            }
            """
        );

        Assert.Equal("an entry ends with its connection", Assert.Single(findings).Caveat);
    }

    [Fact]
    public void The_message_of_a_sequence_says_that_numbers_repeat()
    {
        var findings = Rule.Analyze(
            """
            var last = 0;
            WebApplication.Create(args).MapPost("/tickets", () => Interlocked.Increment(ref last));
            """
        );

        Assert.Contains(
            "POST /tickets repeats numbers after each restart",
            Assert.Single(findings).FormatMessage(),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("""app.MapGet("/", (string user, WebSocket socket) => Chat.Join(user, socket));""", "each reaches only its own")]
    [InlineData("", null)]
    public void Connections_affect_replicas_only_if_a_request_is_known_to_store_them(string route, string? impact)
    {
        var program = $$"""
            using System.Net.WebSockets;

            var app = WebApplication.Create(args);
            app.MapPost("/", (string user, byte[] data) =>
                Chat.Sockets[user].SendAsync(data, WebSocketMessageType.Text, true, default));
            {{route}}

            public static class Chat
            {
                public static readonly Dictionary<string, WebSocket> Sockets = [];

                public static void Join(string user, WebSocket socket) => Sockets[user] = socket;
            }
            """;

        var finding = Assert.Single(Rule.Analyze(program));

        Assert.Equal(("true", impact), (finding.Properties["isLive"], finding.MultiReplicaImpact?.Consequence));
    }

    [Theory]
    [InlineData("CartsController.Save", "OrdersController.Find", "Save", "Find")]
    [InlineData("ShoppingCartHub.Save", "ShoppingCartHub.Find", "Save", "Find")]
    [InlineData("CartHub.SaveShoppingCart", "OrderHub.FindShoppingCart", "CartHub", "OrderHub")]
    [InlineData("CartHub.SaveShoppingCart", "CartHub.SaveShoppingCart", "CartHub", "CartHub")]
    [InlineData("PUT /v1.0/carts", "CustomerOrdersController.Find", "PUT /v1.0/carts", "Find")]
    public void Entry_points_are_shortened_so_that_a_long_message_keeps_its_action(
        string writer,
        string reader,
        string shortWriter,
        string shortReader
    )
    {
        var field = new string('C', 70);
        var (context, files) = ClientCode.CreateContext(FactOptions.Default, CreateProgram(PutCart).Replace("Carts", field));
        var state = Assert.Single(StateFactExtractor.Extract(context, files, TestContext.Current.CancellationToken));

        var findings = Rule.AnalyzeFacts(
            new()
            {
                State =
                [
                    state with
                    {
                        Writer = writer,
                        Reader = reader,
                        Evidence = state.Evidence with { Harm = StateHarm.HandOver },
                    },
                ],
            },
            context,
            TestContext.Current.CancellationToken
        );

        Assert.Equal(
            $"'Store.{field}' is kept in memory, so on another instance, "
                + $"{shortReader} misses what {shortWriter} gave out. Use a shared store.",
            Assert.Single(findings).FormatMessage()
        );
    }

    private static RuleFinding[] AnalyzeCarts(string code) => Rule.Analyze(CreateProgram(code));

    private static string CreateProgram(string code) =>
        $$"""
            var builder = WebApplication.CreateBuilder(args);
            var app = builder.Build();
            app.MapGet("/carts", (string user) => Store.Carts[user]);
            {{code}}

            class Cart
            {
                public string? Note { get; set; }
            }

            static class Store
            {
                public static readonly Dictionary<string, Cart> Carts = [];
            }
            """;
}
