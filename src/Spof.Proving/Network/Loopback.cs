using System.Net;
using System.Net.Sockets;

namespace Spof.Proving.Network;

/// <summary>Socket helpers for servers that listen only on loopback.</summary>
internal static class Loopback
{
    /// <summary>Gets the loopback endpoint for which the operating system chooses a port.</summary>
    public static IPEndPoint AnyPort => new(IPAddress.Loopback, 0);

    /// <summary>Determines whether a host is loopback, without a DNS query.</summary>
    public static bool Contains(string host) =>
        host.ToLowerInvariant() is "localhost" or "." or "(local)"
        || (IPAddress.TryParse(host, out var address) && IPAddress.IsLoopback(address));

    /// <summary>Reserves an endpoint. Until the socket listens, connections to it are refused.</summary>
    /// <exception cref="SocketException">The endpoint is in use, or its address does not exist on this machine.</exception>
    public static Socket Bind(IPEndPoint endPoint)
    {
        var socket = new Socket(endPoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            socket.Bind(endPoint);
            return socket;
        }
        catch (SocketException)
        {
            socket.Dispose();
            throw;
        }
    }

    /// <summary>Listens, and handles each connection until the socket is disposed. The handler's connection is then closed.</summary>
    public static async Task ServeAsync(Socket listener, Func<Socket, Task> handle)
    {
        listener.Listen();
        while (true)
        {
            try
            {
                var client = await listener.AcceptAsync();
                client.NoDelay = true;
                _ = Task.Run(() => HandleAsync(client, handle));
            }
            catch (SocketException error)
                when (error.SocketErrorCode is SocketError.ConnectionAborted or SocketError.ConnectionReset)
            {
                // The client gave up before its connection was accepted.
            }
            catch (Exception error) when (IsConnectionError(error))
            {
                return;
            }
        }
    }

    /// <summary>Determines whether a server accepts a connection within two seconds.</summary>
    public static async Task<bool> CanConnectAsync(EndPoint server, CancellationToken cancellationToken)
    {
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(TimeSpan.FromSeconds(2));
        try
        {
            await socket.ConnectAsync(server, timeout.Token);
            return true;
        }
        catch (Exception error) when (IsConnectionError(error))
        {
            cancellationToken.ThrowIfCancellationRequested();
            return false;
        }
    }

    public static bool IsConnectionError(Exception error) =>
        error is SocketException or IOException or ObjectDisposedException or OperationCanceledException;

    private static async Task HandleAsync(Socket client, Func<Socket, Task> handle)
    {
        using (client)
        {
            try
            {
                await handle(client);
            }
            catch (Exception error) when (IsConnectionError(error))
            {
                // One side closed the connection.
            }
        }
    }
}
