using System.Collections.Concurrent;
using Spof.Model;

namespace Spof.Files;

/// <summary>
/// Limits the evaluation steps, CPU time and memory of one scan. Each limit grows with the size of the files that are read.
/// Create one instance for each scan.
/// </summary>
/// <remarks>
/// Steps are counted, so the step limit is deterministic across machines. CPU time and memory are measured. They only guard
/// against hostile input to work that cannot count steps, such as that of the C# compiler, so they are far above normal use.
/// </remarks>
public sealed class ScanBudget
{
    /// <summary>The advice that ends every message about a limit.</summary>
    public const string RaiseLimitsAdvice = "If you trust the files, raise the limits with --limit-factor.";

    private const double Megabyte = 1024 * 1024;
    private const double BaseSteps = 40_000_000;
    private const double StepsPerByte = 40;
    private const double BaseCallGraphSteps = 4_000_000;
    private const double CallGraphStepsPerCharacter = 10;
    private const double BaseSyntaxDepth = 10_000;
    private const double BaseUnpackRatio = 200;
    private const double BaseCpuSeconds = 40;
    private const double CpuSecondsPerMegabyte = 300;
    private const double BaseMemory = 1600 * Megabyte;
    private const double MemoryPerByte = 300;

    private readonly double _factor;
    private readonly ResourceMonitor _monitor;
    private readonly ConcurrentDictionary<string, bool> _countedInputPaths = new(StringComparer.Ordinal);
    private long _inputBytes;

    /// <summary>Initializes the limits for one scan.</summary>
    /// <param name="factor">The multiplier for every limit. Positive infinity removes the limits.</param>
    /// <param name="process">The process to measure, or null to limit only steps in a process that also does other work.</param>
    /// <exception cref="ArgumentOutOfRangeException">The factor is not positive.</exception>
    public ScanBudget(double factor = 1, IMonitoredProcess? process = null)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(factor);
        _factor = factor;
        _monitor = new(process, GetLimits);
        StepsLeft = factor * BaseSteps;
    }

    /// <summary>The remaining steps for the manifest evaluators, which all run on one thread.</summary>
    internal double StepsLeft { get; set; }

    /// <summary>The maximum depth of an analyzed C# syntax tree, in nodes. Analysis time is quadratic in the depth.</summary>
    internal double MaxSyntaxDepth => _factor * BaseSyntaxDepth;

    /// <summary>
    /// The maximum ratio of the decompressed size of a fragment (the exported model of one repository) to its file size.
    /// </summary>
    internal double MaxUnpackRatio => _factor * BaseUnpackRatio;

    /// <inheritdoc cref="PhaseTimer.GetTimes"/>
    internal PhaseTime[] GetPhaseTimes() => _monitor.Timer.GetTimes();

    /// <summary>Creates the gap for a unit of input that a limit stopped.</summary>
    /// <param name="position">The file that defines the unit.</param>
    /// <param name="limit">The name of the limit, which follows "limit on" in the message.</param>
    internal static Gap CreateGap(SourcePosition position, string limit) =>
        new(position, $"Not fully analyzed: it exceeds the scan's limit on {limit}. {RaiseLimitsAdvice}", GapKind.Error)
        {
            IsOverLimit = true,
        };

    /// <summary>Raises the limits on CPU time and memory for a file that is read. Any thread can call this method.</summary>
    /// <param name="realPath">The path with its links resolved. A file counts once, however many links lead to it.</param>
    /// <param name="bytes">The size of the file.</param>
    internal void AddInput(string realPath, long bytes) =>
        Interlocked.Add(ref _inputBytes, _countedInputPaths.TryAdd(realPath, true) ? bytes : 0);

    /// <summary>Raises the step limit for a manifest. Source files add no steps, because they are read in parallel.</summary>
    internal void AddSteps(long manifestBytes) => StepsLeft += _factor * StepsPerByte * manifestBytes;

    /// <summary>Returns the step limit for one program's call graph. It is fixed, as programs are analyzed in parallel.</summary>
    /// <param name="sourceLength">The total length of the program's source code, in characters.</param>
    /// <param name="programCount">The number of programs in the scan.</param>
    internal long GetCallGraphStepLimit(long sourceLength, int programCount) =>
        (long)(_factor * ((BaseCallGraphSteps / programCount) + (CallGraphStepsPerCharacter * sourceLength)));

    /// <summary>
    /// Monitors CPU time and memory until the result is disposed. Terminates the process if they exceed a limit.
    /// </summary>
    /// <param name="phase">A description of the work that follows "while" in messages.</param>
    internal MonitoredWork StartMonitoring(string phase) => _monitor.Start(phase, position: null, canStop: false);

    /// <summary>Runs monitored work on a <see cref="LargeStackThread"/> and waits for it.</summary>
    /// <inheritdoc cref="StartMonitoring"/>
    internal T Run<T>(string phase, Func<T> work)
    {
        using var monitored = StartMonitoring(phase);
        return LargeStackThread.Start(work).GetAwaiter().GetResult();
    }

    /// <inheritdoc cref="Run{T}"/>
    internal void Run(string phase, Action work) => Run(phase, () =>
        {
            work();
            return true;
        });

    /// <summary>Runs work that checks <see cref="MonitoredWork.ExceededLimit"/> and stops its current unit by itself.</summary>
    /// <inheritdoc cref="StartMonitoring"/>
    internal T RunUnits<T>(string phase, Func<MonitoredWork, T> work)
    {
        using var monitored = _monitor.Start(phase, position: null, canStop: true);
        return LargeStackThread.Start(() => work(monitored)).GetAwaiter().GetResult();
    }

    /// <summary>
    /// Runs one unit of work on a <see cref="LargeStackThread"/>. If it exceeds its share, its token is canceled and this method
    /// returns without waiting, because the compiler can ignore the token. The work stays monitored until it ends.
    /// </summary>
    /// <param name="position">The file that defines the unit.</param>
    /// <param name="phase">A description of the work that follows "while" in messages.</param>
    /// <param name="work">The work. Its exceptions propagate to the caller.</param>
    /// <param name="cancellationToken">Cancels the scan.</param>
    /// <returns>The gap if a limit stopped the work; otherwise, null.</returns>
    internal Gap? RunUnit(
        SourcePosition position,
        string phase,
        Action<CancellationToken> work,
        CancellationToken cancellationToken
    )
    {
        var monitored = _monitor.Start(phase, position, canStop: true);
        var task = LargeStackThread.Start(() =>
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
        catch (Exception e) when (cancellationToken.IsCancellationRequested && InternalErrors.IsCancellation(e))
        {
            // A parallel loop treats a cancellation with another token, such as the linked one, as a failure.
            throw new OperationCanceledException(cancellationToken);
        }
        catch (Exception) when (monitored.ExceededLimit is { } limit)
        {
            return CreateGap(position, limit);
        }
    }

    private ResourceUsage GetLimits()
    {
        var bytes = Interlocked.Read(ref _inputBytes);
        return new(
            _factor * (BaseCpuSeconds + (CpuSecondsPerMegabyte * bytes / Megabyte)),
            _factor * (BaseMemory + (MemoryPerByte * bytes))
        );
    }
}
