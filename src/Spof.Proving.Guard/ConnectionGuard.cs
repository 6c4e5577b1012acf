using System.Diagnostics;
using System.Diagnostics.Tracing;
using System.Globalization;
using System.Net;
using System.Text;
using Spof.Proving.Programs;

namespace Spof.Proving.Guard;

/// <summary>
/// Kills the process before a socket connects to an address that is neither loopback nor allowed. The runtime raises the
/// <c>ConnectStart</c> event on the connecting thread, before the system call. A listener cannot cancel the call in another way.
/// </summary>
internal sealed class ConnectionGuard : EventListener
{
    private static readonly string[] AllowedAddresses = (
        Environment.GetEnvironmentVariable(GuardProtocol.AllowedAddressesVariable) ?? ""
    ).Split(',');

    protected override void OnEventSourceCreated(EventSource eventSource)
    {
        if (eventSource.Name == "System.Net.Sockets")
        {
            EnableEvents(eventSource, EventLevel.Informational);
        }
    }

    protected override void OnEventWritten(EventWrittenEventArgs eventData)
    {
        if (eventData.EventName != "ConnectStart" || ParseEndPoint((string)eventData.Payload[0]) is not { } endPoint)
        {
            return;
        }

        if (IPAddress.IsLoopback(endPoint.Address) || AllowedAddresses.Contains(endPoint.Address.ToString()))
        {
            return;
        }

        WriteLine(GuardProtocol.StoppedPrefix + endPoint);
        Process.GetCurrentProcess().Kill();
        Thread.Sleep(Timeout.Infinite);
    }

    /// <summary>Writes a line to standard error, even if the program has replaced <see cref="Console.Error"/>.</summary>
    public static void WriteLine(string text)
    {
        var bytes = Encoding.UTF8.GetBytes($"\n{text}\n");
        Console.OpenStandardError().Write(bytes, 0, bytes.Length);
    }

    /// <summary>
    /// Parses the text of a <see cref="SocketAddress"/>, such as <c>InterNetwork:16:{0,80,127,0,0,1,0,0,0,0,0,0,0,0}</c>.
    /// </summary>
    /// <returns>Null for an address that is not an IP address, such as a Unix domain socket.</returns>
    public static IPEndPoint? ParseEndPoint(string text)
    {
        var parts = text.Split(':');
        if (parts[0] is not ("InterNetwork" or "InterNetworkV6"))
        {
            return null;
        }

        var bytes = parts[2].Trim('{', '}').Split(',').Select(item => byte.Parse(item, CultureInfo.InvariantCulture)).ToArray();

        // The port comes first. In IPv6, four bytes of flow information precede the address.
        var addressBytes = parts[0] == "InterNetwork" ? bytes.Skip(2).Take(4) : bytes.Skip(6).Take(16);
        var address = new IPAddress(addressBytes.ToArray());
        return new(address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address, (bytes[0] << 8) | bytes[1]);
    }
}
