using System.Net;
using System.Net.Sockets;

namespace Spof.Proving.Network;

/// <summary>
/// The HTTP proxy of one program. It leads host names that are written in the code to their relays, and refuses all others. It
/// does not decrypt TLS.
/// </summary>
internal sealed class ForwardProxy : IDisposable
{
    private readonly Socket _listener = Loopback.Bind(Loopback.AnyPort);
    private readonly Func<Uri, EndPoint?> _route;

    /// <summary>Starts the proxy.</summary>
    /// <param name="route">Returns the endpoint that serves the host of a URL, or null to refuse the request.</param>
    public ForwardProxy(Func<Uri, EndPoint?> route)
    {
        _route = route;
        EndPoint = (IPEndPoint)_listener.LocalEndPoint!;
        _ = Loopback.ServeAsync(_listener, ForwardAsync);
    }

    public IPEndPoint EndPoint { get; }

    public void Dispose() => _listener.Dispose();

    private async Task ForwardAsync(Socket socket)
    {
        await using var client = new NetworkStream(socket);
        var head = await HttpRequestHead.ReadAsync(client);
        var isTunnel = head.Method == "CONNECT";
        var address = isTunnel ? "https://" + head.Target : head.Target;
        if (!Uri.TryCreate(address, UriKind.Absolute, out var url) || _route(url) is not { } destination)
        {
            await client.WriteAsync("HTTP/1.1 403 Blocked by spof\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"u8.ToArray());
            return;
        }

        using var serverSocket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        await serverSocket.ConnectAsync(destination);
        await using var server = new NetworkStream(serverSocket);
        if (isTunnel)
        {
            await client.WriteAsync("HTTP/1.1 200 OK\r\n\r\n"u8.ToArray());
        }
        else
        {
            // A client would reuse an open proxy connection for other hosts.
            await server.WriteAsync(head.FormatAsLastRequest(url.PathAndQuery));
        }

        await await Task.WhenAny(client.CopyToAsync(server), server.CopyToAsync(client));
    }
}
