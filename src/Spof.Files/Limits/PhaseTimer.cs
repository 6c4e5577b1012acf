using System.Globalization;
using Spof.Model;

namespace Spof.Files;

/// <summary>The time that one phase of a scan took.</summary>
/// <param name="Phase">A description of the work, such as "linking code and manifests".</param>
/// <param name="Elapsed">The sum of the elapsed times of its units, which may have run at the same time.</param>
/// <param name="UnitCount">The number of units that ended, such as projects.</param>
internal sealed record PhaseTime(string Phase, TimeSpan Elapsed, int UnitCount);

/// <summary>Sums the elapsed time of each phase of a scan. Any thread can use it.</summary>
/// <param name="clock">The time source.</param>
/// <param name="parent">A timer that also receives each unit; null for none.</param>
internal sealed class PhaseTimer(TimeProvider clock, PhaseTimer? parent = null)
{
    /// <summary>The phase that includes all others before the analysis.</summary>
    public const string ReadingPhase = "reading the files";

    private const int MaxDescribedPhases = 3;

    private readonly Lock _lock = new();
    private readonly OrderedDictionary<string, PhaseTime> _timesByPhase = new(StringComparer.Ordinal);
    private readonly List<(string Phase, long Start)> _running = [];

    /// <summary>The sum of all scans that monitor this process.</summary>
    public static PhaseTimer Process { get; } = new(TimeProvider.System);

    /// <summary>Starts to time one unit of a phase.</summary>
    /// <returns>An action that ends the unit. Call it once.</returns>
    public Action Start(string phase)
    {
        var unit = (phase, clock.GetTimestamp());
        lock (_lock)
        {
            _timesByPhase.TryAdd(phase, new(phase, TimeSpan.Zero, UnitCount: 0));
            _running.Add(unit);
        }

        Action end = () => End(unit);
        return end + parent?.Start(phase);
    }

    /// <summary>Returns the phases in the order in which they began. Units that are still running do not count.</summary>
    public PhaseTime[] GetTimes()
    {
        lock (_lock)
        {
            return [.. _timesByPhase.Values.Where(time => time.UnitCount > 0)];
        }
    }

    /// <summary>Returns a sentence that names the longest phases, including running units; empty if none has taken a second.</summary>
    public string DescribeLongest()
    {
        lock (_lock)
        {
            var longest =
                from time in _timesByPhase.Values
                let seconds = time.Elapsed.TotalSeconds
                    + _running.Where(unit => unit.Phase == time.Phase).Sum(unit => clock.GetElapsedTime(unit.Start).TotalSeconds)
                where seconds >= 1 && time.Phase != ReadingPhase
                orderby seconds descending
                select string.Create(CultureInfo.InvariantCulture, $"{time.Phase} ({seconds:0} s)");
            return longest.Take(MaxDescribedPhases).ToArray() is [_, ..] phases
                ? $"The time went to {Phrases.FormatAll(phases)}."
                : "";
        }
    }

    private void End((string Phase, long Start) unit)
    {
        lock (_lock)
        {
            var sum = _timesByPhase[unit.Phase];
            _timesByPhase[unit.Phase] = new(unit.Phase, sum.Elapsed + clock.GetElapsedTime(unit.Start), sum.UnitCount + 1);
            _running.Remove(unit);
        }
    }
}
