using Spof.Analysis.CutSets;

namespace Spof.Analysis.Findings;

/// <summary>Represents an entry point that a failure takes down in one mode.</summary>
/// <param name="EntryPoint">The index of the entry point in the target.</param>
/// <param name="Mode">The mode in which the entry point is down.</param>
/// <param name="Cut">The minimal cut set that takes it down.</param>
internal sealed record EntryPointImpact(int EntryPoint, OperationMode Mode, CutSet Cut)
{
    /// <summary>Returns an impact for every listed cut set of the specified order.</summary>
    public static IEnumerable<EntryPointImpact> FindAll(TargetAnalysis analysis, int order) =>
        from assessmentIndex in Enumerable.Range(0, analysis.Assessment.EntryPoints.Length)
        let assessment = analysis.Assessment.EntryPoints[assessmentIndex]
        let entryPointIndex = assessmentIndex / Graphs.Modes.All.Length // Each entry point has one assessment per mode.
        from cut in assessment.CutSets
        where cut.Order == order
        select new EntryPointImpact(entryPointIndex, assessment.Mode, cut);
}

/// <summary>Summarizes all impacts of one failure for a finding.</summary>
internal sealed class FailureImpacts
{
    private readonly ImmutableArray<EntryPoint> _entryPoints;

    private FailureImpacts(
        ImmutableArray<EntryPoint> entryPoints,
        ImmutableArray<EntryPointImpact> triggeringImpacts,
        IReadOnlyCollection<EntryPointImpact> all
    )
    {
        _entryPoints = entryPoints;
        Verdict = triggeringImpacts[0].Cut.Verdict;
        All = all;
        TriggeringImpacts = triggeringImpacts;
        var triggeringEntryPoints = triggeringImpacts.Select(i => i.EntryPoint).ToHashSet();
        ReportedImpacts =
        [
            .. triggeringImpacts,
            .. all.Where(i => i.Cut.Verdict <= Verdict && !triggeringEntryPoints.Contains(i.EntryPoint)),
        ];
        Modes = [.. ReportedImpacts.Select(i => i.Mode).Distinct().Order()];
        var startOnly = ReportedImpacts.All(i => i.Mode == OperationMode.Start);
        DownEntryPointIndexes = GetEntryPointIndexes(ReportedImpacts);
        PossiblyDownEntryPointIndexes = GetEntryPointIndexes(all);
        var down = DownEntryPointIndexes.ToHashSet();
        StartOnlyImpacts = [.. triggeringImpacts.Where(i => i.Mode == OperationMode.Start && !down.Contains(i.EntryPoint))];

        ImmutableArray<int> GetEntryPointIndexes(IEnumerable<EntryPointImpact> impacts) =>
            [.. impacts.Where(i => startOnly || i.Mode != OperationMode.Start).Select(i => i.EntryPoint).Distinct().Order()];
    }

    /// <summary>All certain and possible impacts of the failure.</summary>
    public IReadOnlyCollection<EntryPointImpact> All { get; }

    /// <summary>The impacts that the finding is created for. If any of them is certain, only the certain ones are kept.</summary>
    public ImmutableArray<EntryPointImpact> TriggeringImpacts { get; }

    /// <summary>
    /// <see cref="TriggeringImpacts"/>, followed by impacts on other entry points that are at least as certain. Other findings
    /// report those too, but they are included so that the list of entry points matches a simulation of the failure.
    /// </summary>
    public ImmutableArray<EntryPointImpact> ReportedImpacts { get; }

    /// <summary>The impacts on entry points that stay up and cannot restart, while other entry points are down.</summary>
    public ImmutableArray<EntryPointImpact> StartOnlyImpacts { get; }

    public OutageCertainty Verdict { get; }

    public ImmutableArray<OperationMode> Modes { get; }

    /// <summary>The ascending indexes of the entry points that are down or, if none is down, that cannot start.</summary>
    public ImmutableArray<int> DownEntryPointIndexes { get; }

    /// <summary>The ascending indexes of the entry points that are or may be down. All others stay up.</summary>
    public ImmutableArray<int> PossiblyDownEntryPointIndexes { get; }

    public ImmutableArray<EntryPoint> DownEntryPoints => ImmutableArray.CreateRange(DownEntryPointIndexes, e => _entryPoints[e]);

    /// <summary>The most critical tier among the entry points that are down.</summary>
    public int MostCriticalTier => DownEntryPointIndexes.Min(e => _entryPoints[e].Tier);

    /// <summary>Summarizes the impacts of one failure.</summary>
    /// <param name="entryPoints">The entry points of the target.</param>
    /// <param name="triggeringImpacts">The impacts that the finding is created for. Must not be empty.</param>
    /// <param name="all">All impacts of the failure, including <paramref name="triggeringImpacts"/>.</param>
    public static FailureImpacts Create(
        ImmutableArray<EntryPoint> entryPoints,
        IReadOnlyCollection<EntryPointImpact> triggeringImpacts,
        IReadOnlyCollection<EntryPointImpact> all
    )
    {
        var highestCertainty = triggeringImpacts.Min(i => i.Cut.Verdict);
        return new FailureImpacts(entryPoints, [.. triggeringImpacts.Where(i => i.Cut.Verdict == highestCertainty)], all);
    }

    /// <summary>Returns the triggering impact with the highest level. Ties go to the most certain basis, then to the shortest path.</summary>
    /// <param name="getFacts">Returns the effect and the basis of an impact.</param>
    public (EntryPointImpact Impact, SeverityFacts Facts) FindMostSevere(Func<EntryPointImpact, SeverityFacts> getFacts) =>
        TriggeringImpacts
            .Select(impact => (Impact: impact, Facts: getFacts(impact) with { EntryPoint = _entryPoints[impact.EntryPoint] }))
            .MinBy(item =>
                (
                    -(int)SeverityPolicy.Rate(item.Facts).Level,
                    item.Facts.Basis,
                    item.Impact.Cut.Path.Length,
                    item.Impact.EntryPoint,
                    (int)item.Impact.Mode
                )
            );
}
