using Spof.Code;

namespace Spof.Tool.Output;

/// <summary>Shows scan progress: one line that is updated on a terminal, or elsewhere a new line after five seconds and then every ten.</summary>
/// <param name="stderr">The writer that receives the progress.</param>
/// <param name="enabled">False to hide the progress line.</param>
/// <param name="everyStep">True to write each step on its own line, with the elapsed time.</param>
/// <param name="isTerminal">Whether a line can be overwritten; null to detect this from the console.</param>
/// <param name="clock">The time source; null for the system clock.</param>
internal sealed class ProgressLine(
    TextWriter stderr,
    bool enabled,
    bool everyStep = false,
    bool? isTerminal = null,
    TimeProvider? clock = null
) : IProgress<CodeProgress>, IDisposable
{
    /// <summary>The text before the first report.</summary>
    public const string FirstPhase = "Reading the files";

    /// <summary>The number of columns that every terminal is assumed to have.</summary>
    private const int MinTerminalWidth = 80;

    /// <summary>Moves the cursor to the start of the line and erases the line (an ANSI escape code).</summary>
    private const string EraseLine = "\r\u001b[K";

    private static readonly TimeSpan InitialDelay = TimeSpan.FromSeconds(0.5);
    private static readonly TimeSpan RefreshInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan RedirectedOutputInterval = TimeSpan.FromSeconds(10);

    private readonly Lock _lock = new();
    private readonly bool _isTerminal = isTerminal
        ?? (!Console.IsErrorRedirected && stderr == Console.Error && Environment.GetEnvironmentVariable("TERM") != "dumb");
    private readonly TimeProvider _clock = clock ?? TimeProvider.System;
    private readonly long _start = (clock ?? TimeProvider.System).GetTimestamp();
    private TimeSpan _nextRedirectedWriteTime = RedirectedOutputInterval / 2;
    private bool _isLineVisible;
    private string _text = FirstPhase;
    private ITimer? _timer;

    private TimeSpan Elapsed => _clock.GetElapsedTime(_start);

    /// <summary>Keeps showing the progress until <see cref="Clear"/> is called. Returns this instance.</summary>
    public ProgressLine Start()
    {
        if (enabled && !everyStep && (isTerminal is not null || stderr == Console.Error))
        {
            _timer = _clock.CreateTimer(_ => Refresh(), state: null, RefreshInterval, RefreshInterval);
        }

        return this;
    }

    public void Report(CodeProgress value)
    {
        lock (_lock)
        {
            _text = FormatProgress(value);
            if (everyStep)
            {
                var counts = value.CallGraph is { } graph
                    ? $": {graph.Bodies} bodies, {graph.Contexts} contexts, {graph.Steps} steps, {graph.FailurePasses} failure passes"
                    : "";
                stderr.WriteLine(
                    $"{Elapsed.TotalSeconds, 6:0.0} s  C# {value.Done} of {value.Total}  {SafeText.MakeSafe(value.Project)}{counts}"
                );
                return;
            }

            if (enabled && _isTerminal && Elapsed >= InitialDelay)
            {
                WriteTerminalLine();
            }
        }
    }

    /// <summary>Sets the phase that the next update shows.</summary>
    public void Show(string phase) => _text = phase;

    public void Clear()
    {
        lock (_lock)
        {
            _timer?.Dispose();
            _timer = null;
            if (_isLineVisible)
            {
                stderr.Write(EraseLine);
                _isLineVisible = false;
            }
        }
    }

    public void Dispose() => Clear();

    private static string FormatProgress(CodeProgress value)
    {
        if (value.CallGraph is not null)
        {
            return value.Done < value.Total
                ? $"Building call graphs: {value.Done} of {value.Total} programs"
                : "Running the code rules";
        }

        if (value.Done == value.Total)
        {
            return "Building call graphs";
        }

        var waitingSuffix = value.Slowest is { } slowest ? $", waiting for {SafeText.MakeSafe(slowest)}" : "";
        return $"Reading C#: {value.Done} of {value.Total} projects{waitingSuffix}";
    }

    private void Refresh()
    {
        lock (_lock)
        {
            if (_timer is not null && _isTerminal)
            {
                WriteTerminalLine();
            }
            else if (_timer is not null && Elapsed >= _nextRedirectedWriteTime)
            {
                stderr.WriteLine($"{Elapsed.TotalSeconds:0} s  {_text}");
                _nextRedirectedWriteTime = Elapsed + RedirectedOutputInterval;
            }
        }
    }

    private void WriteTerminalLine()
    {
        var text = $"{Elapsed.TotalSeconds:0} s  {_text}";
        stderr.Write(EraseLine + (text.Length < MinTerminalWidth ? text : text[..(MinTerminalWidth - 2)] + "…"));
        _isLineVisible = true;
    }
}
