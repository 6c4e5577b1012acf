using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class CriticalStateRegistryTests
{
    [Theory]
    [InlineData(true, "public void Join(string user, WebSocket socket) => _sockets[user] = socket;")]
    [InlineData(
        false,
        "public WebSocket Join(string user, WebSocket unused) => _sockets.GetOrAdd(user, _ => new ClientWebSocket());"
    )]
    public async Task A_registry_of_connected_clients_is_state_and_a_pool_is_not(bool isState, string insertion)
    {
        var found = await new RuleTest { Analyzer = new CriticalStateAnalyzer(), Rule = "SPOF4001" }.RunAsync(
            $$"""
            using System.Collections.Concurrent;
            using System.Net.WebSockets;
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddSingleton<Sockets>();
            var app = builder.Build();
            app.MapGet("/", (Sockets sockets, string user, WebSocket socket) => { sockets.Join(user, socket); });
            app.MapPost("/", (Sockets sockets, string user, byte[] data) => sockets.Send(user, data));
            public class Sockets
            {
                private readonly ConcurrentDictionary<string, WebSocket> _sockets = new();
                {{insertion}}
                public void Remove(string user) => _sockets.TryRemove(user, out _);
                public Task Send(string user, byte[] data) => _sockets[user].SendAsync(data, WebSocketMessageType.Text, true, default);
            }
            """
        );
        Assert.Equal(isState, found.Any(diagnostic => !diagnostic.Properties.ContainsKey("hasUnknownWriter")));
    }
}
