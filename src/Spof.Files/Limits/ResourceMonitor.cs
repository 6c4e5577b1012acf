using System.Globalization;
using Spof.Model;

namespace Spof.Files;

/// <summary>
/// Samples the CPU time and memory of the process during a scan. Stops a unit of work, such as one project, once it has used
/// more than remains of the scan's limit. Terminates the process if the whole scan exceeds a limit.
/// </summary>
/// <param name="process">The process; null to measure nothing.</param>
/// <param name="getLimits">Returns the current limits.</param>
internal sealed class ResourceMonitor(IMonitoredProcess? process, Func<ResourceUsage> getLimits)
{
    /// <summary>The name of the CPU time limit in messages.</summary>
    public const string CpuTimeLimitName = "CPU time";

    private const string MemoryLimitName = "memory";

    private static readonly TimeSpan SamplingInterval = TimeSpan.FromMilliseconds(50);

    private readonly Lock _lock = new();
    private readonly List<MonitoredWork> _runningWork = [];
    private ResourceUsage _lastSample;
    private double _cpuSeconds;
    private int _stoppedUnitCount;
    private bool _isSampling;

    /// <summary>The elapsed time of all work, by the phase with which it was started.</summary>
    public PhaseTimer Timer { get; } = new(TimeProvider.System, process is null ? null : PhaseTimer.Process);

    /// <summary>Monitors work until the result is disposed.</summary>
    /// <param name="phase">A description of the work that follows "while" in messages.</param>
    /// <param name="position">The file that is being processed, or null.</param>
    /// <param name="canStop">True if the scan can continue without the current unit of this work.</param>
    public MonitoredWork Start(string phase, SourcePosition? position, bool canStop)
    {
        lock (_lock)
        {
            if (process is not null && !_isSampling)
            {
                (_isSampling, _lastSample) = (true, process.Measure());

                // A timer would not fire while all thread pool threads are busy.
                new Thread(() => SampleWhileRunning(process)) { IsBackground = true, Name = "scan budget" }.Start();
            }

            var work = new MonitoredWork(this, canStop, Timer.Start(phase));
            BeginUnit(work, phase, position);
            _runningWork.Add(work);
            return work;
        }
    }

    /// <summary>Starts the next unit of the work and resets its resource counters.</summary>
    public void BeginUnit(MonitoredWork work, string phase, SourcePosition? position)
    {
        lock (_lock)
        {
            (work.Phase, work.Position, work.ExceededLimit) = (phase, position, null);
            (work.CpuSeconds, work.MemoryAtStart) = (0, _lastSample.MemoryBytes);
        }
    }

    /// <summary>Stops monitoring the work. Returns false if it had already ended.</summary>
    public bool End(MonitoredWork work)
    {
        lock (_lock)
        {
            return _runningWork.Remove(work);
        }
    }

    private void SampleWhileRunning(IMonitoredProcess measured)
    {
        while (true)
        {
            Thread.Sleep(SamplingInterval);
            string? failure;
            lock (_lock)
            {
                _isSampling = _runningWork.Count > 0;
                if (!_isSampling)
                {
                    return;
                }

                failure = EnforceLimits(measured.Measure());
            }

            if (failure is not null)
            {
                measured.Terminate(failure);
                return;
            }
        }
    }

    /// <summary>Stops units that exceed their share. Returns an error message if the scan exceeds a limit, or null.</summary>
    private string? EnforceLimits(ResourceUsage now)
    {
        var limits = getLimits();
        var cpuSecondsSinceLastSample = now.CpuSeconds - _lastSample.CpuSeconds;
        _lastSample = now;
        _cpuSeconds += cpuSecondsSinceLastSample;

        // .NET has no portable way to read the CPU time of another thread, so the units share it equally.
        var units = _runningWork.FindAll(work => work.CanStop);
        units.ForEach(unit => unit.CpuSeconds += cpuSecondsSinceLastSample / units.Count);
        if (_cpuSeconds > limits.CpuSeconds)
        {
            return DescribeFailure($"{limits.CpuSeconds:0} s of {CpuTimeLimitName}");
        }

        if (now.MemoryBytes > limits.MemoryBytes)
        {
            return DescribeFailure($"{limits.MemoryBytes / 1024 / 1024:0} MB of {MemoryLimitName}");
        }

        foreach (var unit in units.Where(unit => unit.ExceededLimit is null))
        {
            // Each stopped unit lowers the share of the others, so that many expensive units leave time for the cheap ones.
            if (unit.CpuSeconds * (1 + _stoppedUnitCount) > limits.CpuSeconds - _cpuSeconds)
            {
                _stoppedUnitCount++;
                unit.Stop(CpuTimeLimitName);
            }
            else if (now.MemoryBytes - unit.MemoryAtStart > limits.MemoryBytes - now.MemoryBytes)
            {
                unit.Stop(MemoryLimitName);
            }
        }

        return null;
    }

    private string DescribeFailure(FormattableString limit)
    {
        // Name the most expensive unit, or else the innermost phase.
        var work = _runningWork.OrderBy(work => work.CpuSeconds).Last();
        var location = work.Position is null or { Path: "." } ? "" : $" ({work.Position.Path})";
        return $"The scan exceeded its limit of {limit.ToString(CultureInfo.InvariantCulture)} while {work.Phase}{location}. Nothing was written. {ScanBudget.RaiseLimitsAdvice} {Timer.DescribeLongest()}".TrimEnd();
    }
}
