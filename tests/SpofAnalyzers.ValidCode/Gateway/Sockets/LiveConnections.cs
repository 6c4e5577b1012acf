using System.Collections.Concurrent;
using System.Net.WebSockets;

namespace Harbor.Gateway.Sockets;

/// <summary>Ends the open connections at shutdown. No request uses the connection of another.</summary>
public sealed class LiveConnections : IDisposable
{
    private readonly ConcurrentDictionary<Guid, WebSocket> _open = new();

    public Guid Add(WebSocket socket)
    {
        var id = Guid.NewGuid();
        _open[id] = socket;
        return id;
    }

    public void Remove(Guid id) => _open.TryRemove(id, out _);

    public void Dispose()
    {
        foreach (var socket in _open.Values)
        {
            socket.Abort();
        }
    }
}
