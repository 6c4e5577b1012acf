using Spof.Analysis.FaultTrees;
using Spof.Analysis.FaultTrees.Solving;
using Spof.Analysis.SystemTrees;

namespace Spof.Analysis.Availability;

/// <summary>The fault tree of an entry point and its event probabilities, solved once for all probability queries.</summary>
internal sealed class SolvedEntryPoint
{
    private readonly EntryPointTree _tree;
    private readonly ImmutableArray<UnavailabilityRange> _eventProbabilities;
    private readonly TopEventFunction? _topEventFunction;
    private readonly ProbabilityBounds? _bounds;
    private ImmutableArray<AvailabilityShare>? _shares;

    /// <summary>Solves the fault tree of an entry point.</summary>
    /// <param name="tree">The fault tree of the entry point.</param>
    /// <param name="eventProbabilities">The probability of each event, in the order of the tree's events.</param>
    /// <param name="isBasedOnConfiguredValues">True when the user configured all of the probabilities.</param>
    /// <param name="nodeLimit">The maximum number of BDD nodes. If it is exceeded, only bounds are computed.</param>
    /// <param name="cancellation">A token that cancels the operation.</param>
    public SolvedEntryPoint(
        EntryPointTree tree,
        ImmutableArray<UnavailabilityRange> eventProbabilities,
        bool isBasedOnConfiguredValues,
        int nodeLimit,
        CancellationToken cancellation
    )
    {
        IsBasedOnConfiguredValues = isBasedOnConfiguredValues;
        _tree = tree;
        _eventProbabilities = eventProbabilities;
        var solution = FaultTreeSolution.Solve(
            tree.WithProbabilities([.. eventProbabilities.Select(f => f.Expected)]),
            new FaultTreeOptions { ShouldFindCutSets = false, NodeLimit = nodeLimit },
            cancellation
        );
        _topEventFunction = solution.ProbabilityFunction;
        _bounds = _topEventFunction is null ? new ProbabilityBounds(tree.Tree) : null;
        InexactReason = solution.MissingProbabilityReason;
    }

    /// <summary>True when all probabilities come from availabilities that the user configured.</summary>
    public bool IsBasedOnConfiguredValues { get; }

    /// <summary>Ids of the components and domains whose failures are in the tree.</summary>
    public IEnumerable<string> NodeIds => _tree.Events.Select(e => e.Failure.NodeId);

    /// <summary>The reason why only bounds are available, or null when the results are exact.</summary>
    public string? InexactReason { get; }

    /// <summary>Returns true if this solution also applies to <paramref name="tree"/>.</summary>
    public bool IsSolutionFor(EntryPointTree tree) => _tree.IsSameAs(tree);

    /// <summary>
    /// Returns bounds on the fraction of time that the entry point is down. They are equal for an exact result.
    /// </summary>
    /// <param name="selectValue">Selects the value to use from the range of each event.</param>
    public (double Lower, double Upper) ComputeUnavailability(Func<UnavailabilityRange, double> selectValue) =>
        ComputeUnavailability([.. _eventProbabilities.Select(selectValue)]);

    /// <summary>Returns the expected unavailability when some components have a different failure probability.</summary>
    /// <param name="overrides">The new probabilities by component ID. Each such component has at most one event in the tree.</param>
    public double ComputeUnavailabilityWithOverrides(IReadOnlyDictionary<string, double> overrides) =>
        ComputeUnavailability([
            .. _tree.Events.Zip(_eventProbabilities, (e, f) =>
                e.Kind != SystemEventKind.Domain && overrides.TryGetValue(e.Failure.NodeId, out var probability)
                    ? probability
                    : f.Expected
            ),
        ]).Upper;

    /// <summary>True when the tree has no more than one event.</summary>
    public bool HasAtMostOneEvent => _tree.Events.Length <= 1;

    private (double Lower, double Upper) ComputeUnavailability(double[] events)
    {
        if (_bounds is not null)
        {
            return _bounds.ComputeBounds(events);
        }

        var exact = _topEventFunction!.ComputeProbability(events);
        return (exact, exact);
    }

    /// <summary>True when at least one event has a measured probability.</summary>
    public bool HasMeasuredEvent => _eventProbabilities.Any(f => f.Measured > 0);

    /// <summary>The contribution of each component and domain to the downtime. Empty when only bounds are available.</summary>
    public ImmutableArray<AvailabilityShare> DowntimeShares => _shares ??= [.. ComputeDowntimeShares()];

    private IEnumerable<AvailabilityShare> ComputeDowntimeShares()
    {
        const double MinCriticality = 0.001;
        const double RelativeTolerance = 1e-12;
        double[] events = [.. _eventProbabilities.Select(f => f.Expected)];
        if (_topEventFunction?.Differentiate(events) is not (> 0 and var topProbability, var derivatives))
        {
            return [];
        }

        var shares = Enumerable
            .Range(0, events.Length)
            .GroupBy(e => (_tree.Events[e].Failure.Class, _tree.Events[e].Failure.NodeId))
            .Select(g => CreateShare(g.Key.Class, g.Key.NodeId, [.. g]))
            .Where(s => s.Criticality >= MinCriticality);
        return
        [
            .. shares.OrderByDescending(s => s.MinutesPerYear).ThenBy(s => s.NodeId, StringComparer.Ordinal).ThenBy(s => s.Class),
        ];

        AvailabilityShare CreateShare(FailureClass failureClass, string node, int[] eventIndexes)
        {
            // The probability that the entry point is down when this node has certainly failed, and when it never fails.
            var (downIfFailed, downIfPerfect) = eventIndexes is [var e]
                ? (topProbability + ((1 - events[e]) * derivatives[e]), topProbability - (events[e] * derivatives[e]))
                : (ComputeTopProbability(eventIndexes, 1), ComputeTopProbability(eventIndexes, 0));
            downIfPerfect = Math.Max(0, downIfPerfect);
            var birnbaum = downIfFailed - downIfPerfect;
            var fussellVesely = birnbaum > 0 ? (topProbability - downIfPerfect) / birnbaum * downIfFailed / topProbability : 0;
            return new AvailabilityShare(
                failureClass,
                node,
                MinutesPerYear: ReportRounding.RoundToSixDigits(
                    (topProbability - downIfPerfect) * EntryPointAvailability.MinutesInYear
                ),
                Birnbaum: ReportRounding.RoundToSixDigits(birnbaum),
                Criticality: ReportRounding.RoundToSixDigits((topProbability - downIfPerfect) / topProbability),
                FussellVesely: ReportRounding.RoundToSixDigits(fussellVesely),
                RiskAchievementWorth: ReportRounding.RoundToSixDigits(downIfFailed / topProbability),
                RiskReductionWorth: downIfPerfect > topProbability * RelativeTolerance
                    ? ReportRounding.RoundToSixDigits(topProbability / downIfPerfect)
                    : null
            );
        }

        double ComputeTopProbability(int[] eventIndexes, double probability)
        {
            double[] changed = [.. events];
            foreach (var e in eventIndexes)
            {
                changed[e] = probability;
            }

            return _topEventFunction!.ComputeProbability(changed);
        }
    }
}
