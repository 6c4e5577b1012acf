using Spof.Analysis.CutSets;

namespace Spof.Analysis.Findings;

/// <summary>Represents an entry point that a failure takes down in one mode.</summary>
/// <param name="EntryPoint">The index of the entry point in the target.</param>
/// <param name="Mode">The mode in which the entry point is down.</param>
/// <param name="Cut">The minimal cut set that takes it down.</param>
internal sealed record Impact(int EntryPoint, Mode Mode, CutSet Cut)
{
    /// <summary>Returns an impact for every listed cut set of the specified order.</summary>
    public static IEnumerable<Impact> All(TargetAnalysis analysis, int order) =>
        from a in Enumerable.Range(0, analysis.Assessment.EntryPoints.Length)
        let answer = analysis.Assessment.EntryPoints[a]
        from cut in answer.CutSets
        where cut.Order == order
        select new Impact(a / Graphs.Modes.All.Length, answer.Mode, cut);
}

/// <summary>Summarizes all impacts of one failure for a finding.</summary>
internal sealed class Impacts
{
    private readonly ImmutableArray<EntryPoint> _entryPoints;

    private Impacts(ImmutableArray<EntryPoint> entryPoints, ImmutableArray<Impact> own, IReadOnlyCollection<Impact> all)
    {
        _entryPoints = entryPoints;
        Verdict = own[0].Cut.Verdict;
        All = all;
        Own = own;
        var news = own.Select(i => i.EntryPoint).ToHashSet();
        Told = [.. own, .. all.Where(i => i.Cut.Verdict <= Verdict && !news.Contains(i.EntryPoint))];
        Modes = [.. Told.Select(i => i.Mode).Distinct().Order()];
        var startOnly = Told.All(i => i.Mode == Mode.Start);
        Stopped = Positions(Told);
        Hit = Positions(all);

        ImmutableArray<int> Positions(IEnumerable<Impact> impacts) =>
            [.. impacts.Where(i => startOnly || i.Mode != Mode.Start).Select(i => i.EntryPoint).Distinct().Order()];
    }

    /// <summary>All certain and possible impacts of the failure.</summary>
    public IReadOnlyCollection<Impact> All { get; }

    /// <summary>The impacts that the finding is created for. If any of them is certain, only the certain ones are kept.</summary>
    public ImmutableArray<Impact> Own { get; }

    /// <summary>
    /// <see cref="Own"/>, followed by impacts on other entry points that are at least as certain. Other findings report those
    /// too, but they are included so that the list of entry points matches a simulation of the failure.
    /// </summary>
    public ImmutableArray<Impact> Told { get; }

    public Verdict Verdict { get; }

    public ImmutableArray<Mode> Modes { get; }

    /// <summary>The ascending indexes of the entry points that are down or, if none is down, that cannot start.</summary>
    public ImmutableArray<int> Stopped { get; }

    /// <summary>The ascending indexes of the entry points that are or may be down. All others stay up.</summary>
    public ImmutableArray<int> Hit { get; }

    public ImmutableArray<EntryPoint> StoppedEntryPoints => ImmutableArray.CreateRange(Stopped, e => _entryPoints[e]);

    /// <summary>The most critical tier among the entry points that are down.</summary>
    public int Tier => Stopped.Min(e => _entryPoints[e].Tier);

    /// <param name="entryPoints">The entry points of the target.</param>
    /// <param name="own">The impacts that the finding is created for. Must not be empty.</param>
    /// <param name="all">All impacts of the failure, including <paramref name="own"/>.</param>
    public static Impacts FromEntryPoints(
        ImmutableArray<EntryPoint> entryPoints,
        IReadOnlyCollection<Impact> own,
        IReadOnlyCollection<Impact> all
    )
    {
        var verdict = own.Min(i => i.Cut.Verdict);
        return new Impacts(entryPoints, [.. own.Where(i => i.Cut.Verdict == verdict)], all);
    }

    /// <summary>Returns the impact with the highest severity, then the highest confidence, then the shortest witness.</summary>
    public (Impact Impact, JudgedLevel Level, Confidence Confidence) Leading(
        Func<Impact, Confidence> confidenceOf,
        Func<Impact, int, Confidence, JudgedLevel> levelOf
    )
    {
        var judged = Own.Select(i =>
        {
            var confidence = confidenceOf(i);
            return (Impact: i, Level: levelOf(i, _entryPoints[i.EntryPoint].Tier, confidence), Confidence: confidence);
        });
        var leading = judged.MinBy(j =>
            (-(int)j.Level.Level, -(int)j.Confidence, j.Impact.Cut.Witness.Length, j.Impact.EntryPoint, (int)j.Impact.Mode)
        );
        return Own.All(i => i.EntryPoint == Own[0].EntryPoint)
            ? leading
            : leading with
            {
                Level = leading.Level with
                {
                    Reason = $"{leading.Level.Reason} (entry point '{_entryPoints[leading.Impact.EntryPoint].Name}')",
                },
            };
    }
}
