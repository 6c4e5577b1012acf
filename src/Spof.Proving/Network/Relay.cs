using System.Diagnostics;
using System.Net;
using System.Net.Sockets;

namespace Spof.Proving.Network;

/// <summary>Forwards TCP connections to one server, counts the traffic, and can simulate an outage of that server.</summary>
internal sealed class Relay : IDisposable
{
    private static readonly TimeSpan ReleaseTimeout = TimeSpan.FromSeconds(10);

    private readonly Lock _lock = new();
    private readonly HashSet<Socket> _clients = [];
    private readonly Func<EndPoint> _getServer;
    private Socket _listener;
    private bool _isRefusing;
    private TaskCompletionSource _forwarding = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _sentBytes;

    /// <summary>Starts to forward connections.</summary>
    /// <param name="endPoint">The endpoint to listen on.</param>
    /// <param name="getServer">Returns the current address of the server.</param>
    /// <exception cref="SocketException">The endpoint is in use.</exception>
    public Relay(IPEndPoint endPoint, Func<EndPoint> getServer)
    {
        _getServer = getServer;
        _listener = Loopback.Bind(endPoint);
        EndPoint = (IPEndPoint)_listener.LocalEndPoint!;
        _forwarding.SetResult();
        _ = Loopback.ServeAsync(_listener, ForwardAsync);
    }

    public IPEndPoint EndPoint { get; }

    /// <summary>Gets the number of bytes that clients have sent.</summary>
    public long SentBytes => Interlocked.Read(ref _sentBytes);

    public bool HasClients
    {
        get
        {
            lock (_lock)
            {
                return _clients.Count > 0;
            }
        }
    }

    /// <summary>Resets all connections and refuses new ones.</summary>
    public void Refuse()
    {
        lock (_lock)
        {
            Dispose();

            // The port stays reserved, so that no outgoing connection takes it during the outage.
            _listener = BindAfterRelease();
        }
    }

    /// <summary>Stops forwarding on all connections, and accepts new ones without forwarding.</summary>
    public void Silence()
    {
        lock (_lock)
        {
            if (_forwarding.Task.IsCompleted)
            {
                _forwarding = new(TaskCreationOptions.RunContinuationsAsynchronously);
            }
        }
    }

    /// <summary>Ends an outage. Connections that were silent continue.</summary>
    public void Restore()
    {
        lock (_lock)
        {
            _forwarding.TrySetResult();
            if (_isRefusing)
            {
                _isRefusing = false;
                _ = Loopback.ServeAsync(_listener, ForwardAsync);
            }
        }
    }

    public void Dispose()
    {
        lock (_lock)
        {
            _isRefusing = true;
            _listener.Dispose();
            foreach (var client in _clients)
            {
                client.Close(timeout: 0);
            }

            _clients.Clear();
            _forwarding.TrySetResult();
        }
    }

    // On Unix, a child process that is starting holds a copy of the closed listener until it executes its program.
    private Socket BindAfterRelease()
    {
        var clock = Stopwatch.StartNew();
        while (true)
        {
            try
            {
                return Loopback.Bind(EndPoint);
            }
            catch (SocketException error)
                when (error.SocketErrorCode is SocketError.AddressAlreadyInUse && clock.Elapsed < ReleaseTimeout)
            {
                Thread.Sleep(1);
            }
        }
    }

    private async Task ForwardAsync(Socket client)
    {
        lock (_lock)
        {
            if (_isRefusing)
            {
                return;
            }

            _clients.Add(client);
        }

        try
        {
            await WaitUntilForwardingAsync();
            using var server = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
            await server.ConnectAsync(_getServer());
            var upload = CopyAsync(client, server, count => Interlocked.Add(ref _sentBytes, count));
            var download = CopyAsync(server, client, _ => { });

            // A failure in one direction ends both. A regular end leaves the other direction open.
            await await Task.WhenAny(upload, download);
            await Task.WhenAll(upload, download);
        }
        finally
        {
            await WaitUntilForwardingAsync();
            lock (_lock)
            {
                _clients.Remove(client);
            }
        }
    }

    private async Task CopyAsync(Socket source, Socket destination, Action<int> count)
    {
        var buffer = new byte[16 * 1024];
        int length;
        while ((length = await source.ReceiveAsync(buffer)) > 0)
        {
            count(length);
            await WaitUntilForwardingAsync();
            await destination.SendAsync(buffer.AsMemory(0, length));
        }

        await WaitUntilForwardingAsync();
        destination.Shutdown(SocketShutdown.Send);
    }

    private Task WaitUntilForwardingAsync()
    {
        lock (_lock)
        {
            return _forwarding.Task;
        }
    }
}
