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
    private const int Width = 80;

    private static readonly TimeSpan Quiet = TimeSpan.FromSeconds(0.5);
    private static readonly TimeSpan PlainInterval = TimeSpan.FromSeconds(10);

    private readonly Lock _lock = new();
    private readonly bool _isTerminal = isTerminal
        ?? (!Console.IsErrorRedirected && stderr == Console.Error && Environment.GetEnvironmentVariable("TERM") != "dumb");
    private readonly TimeProvider _clock = clock ?? TimeProvider.System;
    private readonly long _start = (clock ?? TimeProvider.System).GetTimestamp();
    private TimeSpan _lastPlain;
    private bool _shown;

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

            if (!enabled || Elapsed < Quiet)
            {
                return;
            }

            if (_isTerminal)
            {
                var text = TextOf(value);
                stderr.Write($"\r\u001b[K{(text.Length < Width ? text : text[..(Width - 2)] + "…")}");
                _shown = true;
            }
            else if (Elapsed - _lastPlain >= PlainInterval)
            {
                stderr.WriteLine(TextOf(value));
                _lastPlain = Elapsed;
            }
        }
    }

    public void Clear()
    {
        lock (_lock)
        {
            if (_shown)
            {
                stderr.Write("\r\u001b[K");
                _shown = false;
            }
        }
    }

    public void Dispose() => Clear();

    private static string TextOf(CodeProgress value) =>
        $"Reading C#: {value.Done} of {value.Total} projects{(value.Slowest is { } slowest ? $", waiting for {SafeText.MakeSafe(slowest)}" : "")}";
}
