using System.Diagnostics.Tracing;
using Spof.Proving.Programs;

namespace Spof.Proving.Guard;

/// <summary>Reports the exceptions of requests, because a program may answer them with an error page and log them elsewhere.</summary>
internal sealed class ExceptionReporter : EventListener
{
    private static readonly AsyncLocal<bool> IsInRequest = new();

    private static Exception? s_last;

    public ExceptionReporter() =>
        AppDomain.CurrentDomain.FirstChanceException += (_, thrown) => Report(thrown.Exception.GetBaseException());

    protected override void OnEventSourceCreated(EventSource eventSource)
    {
        if (eventSource.Name == "Microsoft.AspNetCore.Hosting")
        {
            EnableEvents(eventSource, EventLevel.Informational);
        }
    }

    protected override void OnEventWritten(EventWrittenEventArgs eventData)
    {
        if (eventData.EventName is "RequestStart" or "RequestStop")
        {
            IsInRequest.Value = eventData.EventName == "RequestStart";
        }
    }

    private static void Report(Exception exception)
    {
        // Each await throws the same exception again.
        if (!IsInRequest.Value || Interlocked.Exchange(ref s_last, exception) == exception)
        {
            return;
        }

        // An exception while reporting must not be reported.
        IsInRequest.Value = false;
        ConnectionGuard.WriteLine($"{GuardProtocol.ExceptionPrefix}{exception.GetType()}: {exception.Message.Split('\n')[0]}");
        IsInRequest.Value = true;
    }
}
