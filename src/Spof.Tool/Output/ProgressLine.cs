using Spof.Code;

namespace Spof.Tool.Output;

/// <summary>Shows scan progress: one line that is updated on a terminal, or a new line every ten seconds elsewhere.</summary>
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
    /// <summary>The number of columns that every terminal is assumed to have.</summary>
    private const int MinTerminalWidth = 80;

    /// <summary>Moves the cursor to the start of the line and erases the line (an ANSI escape code).</summary>
    private const string EraseLine = "\r\u001b[K";

    private static readonly TimeSpan InitialDelay = TimeSpan.FromSeconds(0.5);
    private static readonly TimeSpan RedirectedOutputInterval = TimeSpan.FromSeconds(10);

    private readonly Lock _lock = new();
    private readonly bool _isTerminal = isTerminal
        ?? (!Console.IsErrorRedirected && stderr == Console.Error && Environment.GetEnvironmentVariable("TERM") != "dumb");
    private readonly TimeProvider _clock = clock ?? TimeProvider.System;
    private readonly long _start = (clock ?? TimeProvider.System).GetTimestamp();
    private TimeSpan _lastRedirectedWriteTime;
    private bool _isLineVisible;

    private TimeSpan Elapsed => _clock.GetElapsedTime(_start);

    public void Report(CodeProgress value)
    {
        lock (_lock)
        {
            if (everyStep)
            {
                stderr.WriteLine(
                    $"{Elapsed.TotalSeconds, 6:0.0} s  C# {value.Done} of {value.Total}  {SafeText.MakeSafe(value.Project)}"
                );
                return;
            }

            if (!enabled || Elapsed < InitialDelay)
            {
                return;
            }

            if (_isTerminal)
            {
                var text = FormatProgress(value);
                var visibleText = text.Length < MinTerminalWidth ? text : text[..(MinTerminalWidth - 2)] + "…";
                stderr.Write(EraseLine + visibleText);
                _isLineVisible = true;
            }
            else if (Elapsed - _lastRedirectedWriteTime >= RedirectedOutputInterval)
            {
                stderr.WriteLine(FormatProgress(value));
                _lastRedirectedWriteTime = Elapsed;
            }
        }
    }

    public void Clear()
    {
        lock (_lock)
        {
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
        var waitingSuffix = value.Slowest is { } slowest ? $", waiting for {SafeText.MakeSafe(slowest)}" : "";
        return $"Reading C#: {value.Done} of {value.Total} projects{waitingSuffix}";
    }
}
