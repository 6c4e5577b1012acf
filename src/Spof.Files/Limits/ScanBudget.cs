using System.Collections.Concurrent;
using Spof.Model;

namespace Spof.Files;

/// <summary>
/// The steps, CPU time and memory that one scan may use. Each limit grows with the size of the files that are read. Create one instance
/// for each scan.
/// </summary>
/// <remarks>
/// Steps are counted, so the same files stop at the same place on every machine. CPU time and memory are measured. They limit the work
/// that cannot count steps, such as that of the C# compiler.
/// </remarks>
public sealed class ScanBudget
{
    /// <summary>The advice that ends every message about a limit.</summary>
    public const string Advice = "If you trust the files, raise the limits with --limit-factor.";

    private const double Megabyte = 1024 * 1024;
    private const double BaseSteps = 40_000_000;
    private const double StepsPerByte = 40;
    private const double BaseCallGraphSteps = 4_000_000;
    private const double CallGraphStepsPerCharacter = 10;
    private const double BaseSyntaxDepth = 10_000;
    private const double BaseUnpackRatio = 200;
    private const double BaseCpuSeconds = 40;
    private const double CpuSecondsPerMegabyte = 15;
    private const double BaseMemory = 1600 * Megabyte;
    private const double MemoryPerByte = 100;

    private readonly double _factor;
    private readonly ResourceMonitor _monitor;
    private readonly ConcurrentDictionary<string, bool> _inputs = new(StringComparer.Ordinal);
    private long _inputBytes;

    /// <param name="factor">Multiplies every limit. Positive infinity removes the limits.</param>
    /// <param name="process">The process to measure. Null limits the steps only, which suits a process that does other work too.</param>
    /// <exception cref="ArgumentOutOfRangeException">The factor is not positive.</exception>
    public ScanBudget(double factor = 1, IMonitoredProcess? process = null)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(factor);
        _factor = factor;
        _monitor = new(process, GetLimits);
        StepsLeft = factor * BaseSteps;
    }

    /// <summary>The steps that the evaluators of manifests have left. They run on one thread.</summary>
    internal double StepsLeft { get; set; }

    /// <summary>The deepest syntax tree of C# that is analyzed, in nodes. The time to analyze a tree grows with the square of its depth.</summary>
    internal double MaxSyntaxDepth => _factor * BaseSyntaxDepth;

    /// <summary>How many times larger than its file a fragment may be when it is unpacked.</summary>
    internal double MaxUnpackRatio => _factor * BaseUnpackRatio;

    /// <summary>Creates the gap for a unit of input that a limit stopped.</summary>
    /// <param name="at">The file that defines the unit.</param>
    /// <param name="limit">The limit, as it follows the words "the limit on".</param>
    internal static Gap CreateGap(SourcePosition at, string limit) =>
        new(at, $"Not fully analyzed: it exceeds the scan's limit on {limit}. {Advice}", GapKind.Error) { IsOverLimit = true };

    /// <summary>Raises the limits on CPU time and memory for a file that is read. Any thread can call this method.</summary>
    /// <param name="realPath">The path with its links resolved. A file counts once, however many links lead to it.</param>
    /// <param name="bytes">The size of the file.</param>
    internal void AddInput(string realPath, long bytes) =>
        Interlocked.Add(ref _inputBytes, _inputs.TryAdd(realPath, true) ? bytes : 0);

    /// <summary>Raises the limit on steps for a manifest. Source files add no steps, because other threads read them in no fixed order.</summary>
    internal void AddSteps(long manifestBytes) => StepsLeft += _factor * StepsPerByte * manifestBytes;

    /// <summary>Returns the steps for the call graph of one program. Programs are analyzed in parallel, so each has a fixed share.</summary>
    /// <param name="sourceLength">The characters of source code that the program runs.</param>
    /// <param name="programs">The number of programs in the scan.</param>
    internal long GetCallGraphSteps(long sourceLength, int programs) =>
        (long)(_factor * ((BaseCallGraphSteps / programs) + (CallGraphStepsPerCharacter * sourceLength)));

    /// <summary>Counts the CPU time and memory of the process until the result is disposed. The process ends if they exceed the limits.</summary>
    /// <param name="phase">The work, as it follows the word "while".</param>
    internal MonitoredWork Monitor(string phase) => _monitor.Start(phase, null, canStop: false);

    /// <summary>Runs monitored work on a <see cref="LargeStack"/> and waits for it.</summary>
    /// <inheritdoc cref="Monitor"/>
    internal T Run<T>(string phase, Func<T> work)
    {
        using var monitored = Monitor(phase);
        return LargeStack.Start(work).GetAwaiter().GetResult();
    }

    /// <inheritdoc cref="Run{T}"/>
    internal void Run(string phase, Action work) => Run(phase, () =>
        {
            work();
            return true;
        });

    /// <summary>Runs work that checks <see cref="MonitoredWork.ExceededLimit"/> and stops its current unit by itself.</summary>
    /// <inheritdoc cref="Monitor"/>
    internal T RunUnits<T>(string phase, Func<MonitoredWork, T> work)
    {
        using var monitored = _monitor.Start(phase, null, canStop: true);
        return LargeStack.Start(() => work(monitored)).GetAwaiter().GetResult();
    }

    /// <summary>
    /// Runs the work for one unit on a <see cref="LargeStack"/>. If it uses more than its share, its token is canceled and this method
    /// returns without waiting, because the compiler can ignore a token. Such work stays monitored until it ends.
    /// </summary>
    /// <param name="at">The file that defines the unit.</param>
    /// <param name="phase">The work, as it follows the word "while".</param>
    /// <param name="work">The work. Its exceptions pass through.</param>
    /// <param name="cancellationToken">Cancels the scan.</param>
    /// <returns>The gap if a limit stopped the work; otherwise, null.</returns>
    internal Gap? RunUnit(SourcePosition at, string phase, Action<CancellationToken> work, CancellationToken cancellationToken)
    {
        var monitored = _monitor.Start(phase, at, canStop: true);
        var task = LargeStack.Start(() =>
        {
            using (monitored)
            {
                using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, monitored.StopToken);
                work(linked.Token);
                return true;
            }
        });
        try
        {
            Task.WaitAny([task], monitored.StopToken);
            task.GetAwaiter().GetResult();
            return null;
        }
        catch (Exception) when (monitored.ExceededLimit is { } limit)
        {
            return CreateGap(at, limit);
        }
    }

    private ResourceUse GetLimits()
    {
        var bytes = Interlocked.Read(ref _inputBytes);
        return new(
            _factor * (BaseCpuSeconds + (CpuSecondsPerMegabyte * bytes / Megabyte)),
            _factor * (BaseMemory + (MemoryPerByte * bytes))
        );
    }
}
