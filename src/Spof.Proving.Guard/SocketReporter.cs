using System.Collections.Concurrent;
using System.Diagnostics.Tracing;
using Spof.Proving.Programs;

namespace Spof.Proving.Guard;

/// <summary>Reports where the program listens and connects, because its code may ignore the addresses in its configuration.</summary>
internal sealed class SocketReporter : EventListener
{
    private static readonly ConcurrentDictionary<string, bool> ReportedLines = new();

    protected override void OnEventSourceCreated(EventSource eventSource)
    {
        if (eventSource.Name is "System.Net.Sockets" or "Microsoft.AspNetCore.Hosting")
        {
            EnableEvents(eventSource, EventLevel.Informational);
        }
    }

    protected override void OnEventWritten(EventWrittenEventArgs eventData)
    {
        var endPoint = eventData.EventName is "AcceptStart" or "ConnectStart"
            ? ConnectionGuard.ParseEndPoint((string)eventData.Payload[0])
            : null;
        var line = eventData.EventName switch
        {
            "ServerReady" => GuardProtocol.ServerReady,
            "AcceptStart" when endPoint is { Port: > 0 } => GuardProtocol.ListeningPrefix + endPoint.Port,
            "ConnectStart" when endPoint is not null => GuardProtocol.ConnectingPrefix + endPoint,
            _ => null,
        };
        if (line is not null && ReportedLines.TryAdd(line, true))
        {
            ConnectionGuard.WriteLine(line);
        }
    }
}
