using System.Collections.Concurrent;
using System.Runtime.ExceptionServices;

namespace Spof.Fuzzer;

/// <summary>Watches the current input of a long run. It keeps the exceptions that the scan catches, and stops an input that does not end.</summary>
internal sealed class InputMonitor : IDisposable
{
    /// <summary>CPU time, so that a busy machine causes no failure.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(20);

    private readonly ConcurrentQueue<Exception> _thrown = new();
    private readonly Timer _timer;
    private volatile Input? _input;

    public InputMonitor()
    {
        AppDomain.CurrentDomain.FirstChanceException += Record;
        _timer = new(_ => CheckTime(), null, TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(1));
    }

    /// <summary>Starts the clock for an input, and returns the token that stops it.</summary>
    /// <param name="arguments">The options that reproduce the input.</param>
    public CancellationToken StartInput(string arguments)
    {
        _thrown.Clear();
        _input = new(arguments, Environment.CpuUsage.TotalTime, new());
        return _input.Cancellation.Token;
    }

    /// <summary>Returns the original exception of a failure. A gap holds no stack trace.</summary>
    public Exception FindCause(Failure failure) =>
        _thrown.FirstOrDefault(thrown =>
            failure.Fault.Contains($"({thrown.GetType().Name}", StringComparison.Ordinal)
            && failure.Exception is InternalErrorGapException
        ) ?? failure.Exception;

    /// <summary>Returns the type of an exception and its innermost stack frame in the tool, which identify a fault.</summary>
    public static string DescribeFault(Exception exception) =>
        exception.GetType().Name
        + exception.ToString().Split('\n').FirstOrDefault(line => line.StartsWith("   at Spof", StringComparison.Ordinal));

    public void Dispose()
    {
        AppDomain.CurrentDomain.FirstChanceException -= Record;
        _timer.Dispose();
    }

    private void Record(object? sender, FirstChanceExceptionEventArgs thrown) => _thrown.Enqueue(thrown.Exception);

    private void CheckTime()
    {
        var input = _input;
        var used = Environment.CpuUsage.TotalTime - input?.Start;
        if (used > 2 * Limit)
        {
            Console.Error.WriteLine($"This input ignores cancellation: {input!.Arguments}");
            Environment.Exit(1);
        }
        else if (used > Limit)
        {
            input!.Cancellation.Cancel();
        }
    }

    private sealed record Input(string Arguments, TimeSpan Start, CancellationTokenSource Cancellation);
}
