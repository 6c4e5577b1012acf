using Spof.Analysis.FaultTrees;
using Spof.Analysis.FaultTrees.Solving;
using Spof.Analysis.SystemTrees;

namespace Spof.Analysis.Availability;

/// <summary>The fault tree of an entry point and its event probabilities, solved once for all probability queries.</summary>
internal sealed class SolvedEntryPoint
{
    private readonly EntryPointTree _tree;
    private readonly ImmutableArray<Figure> _figures;
    private readonly TopFunction? _function;
    private readonly ProbabilityBounds? _bounds;
    private ImmutableArray<AvailabilityShare>? _shares;

    /// <param name="tree">The fault tree of the entry point.</param>
    /// <param name="figures">The probability of each event, in the order of the tree's events.</param>
    /// <param name="isStated">True when the user configured all of the probabilities.</param>
    /// <param name="nodeLimit">The maximum number of BDD nodes. If it is exceeded, only bounds are computed.</param>
    /// <param name="cancellation">A token that cancels the operation.</param>
    public SolvedEntryPoint(
        EntryPointTree tree,
        ImmutableArray<Figure> figures,
        bool isStated,
        int nodeLimit,
        CancellationToken cancellation
    )
    {
        IsStated = isStated;
        _tree = tree;
        _figures = figures;
        var solution = FaultTreeSolution.Solve(
            tree.WithProbabilities([.. figures.Select(f => f.Expected)]),
            new FaultTreeOptions { CutSets = false, NodeLimit = nodeLimit },
            cancellation
        );
        _function = solution.Function;
        _bounds = _function is null ? new ProbabilityBounds(tree.Tree) : null;
        WhyBounds = solution.WhyNoProbability;
    }

    /// <summary>True when all probabilities come from availabilities that the user configured.</summary>
    public bool IsStated { get; }

    /// <summary>Ids of the components and domains whose failures are in the tree.</summary>
    public IEnumerable<string> NodeIds => _tree.Events.Select(e => e.Failure.NodeId);

    /// <summary>The reason why only bounds are available, or null when the results are exact.</summary>
    public string? WhyBounds { get; }

    /// <summary>Returns true if this solution also applies to <paramref name="tree"/>.</summary>
    public bool IsOf(EntryPointTree tree) => _tree.IsSameAs(tree);

    /// <summary>
    /// Returns bounds on the fraction of time that the entry point is down. They are equal for an exact result.
    /// </summary>
    /// <param name="of">Selects the value to use from the range of each event.</param>
    public (double Lower, double Upper) Unavailability(Func<Figure, double> of) => Unavailability([.. _figures.Select(of)]);

    /// <summary>Returns the expected unavailability when some components have a different failure probability.</summary>
    /// <param name="losses">The new probabilities by component ID. Each such component has at most one event in the tree.</param>
    public double UnavailabilityWith(IReadOnlyDictionary<string, double> losses) =>
        Unavailability([
            .. _tree.Events.Zip(_figures, (e, f) =>
                e.Kind != SystemEventKind.Domain && losses.TryGetValue(e.Failure.NodeId, out var loss) ? loss : f.Expected
            ),
        ]).Upper;

    /// <summary>True when the tree has no more than one event.</summary>
    public bool HasOneEvent => _tree.Events.Length <= 1;

    private (double Lower, double Upper) Unavailability(double[] events)
    {
        if (_bounds is not null)
        {
            return _bounds.AnyOfEvents(events);
        }

        var exact = _function!.Probability(events);
        return (exact, exact);
    }

    /// <summary>True when at least one event has a measured probability.</summary>
    public bool HasMeasured => _figures.Any(f => f.Measured > 0);

    /// <summary>The contribution of each component and domain to the downtime. Empty when only bounds are available.</summary>
    public ImmutableArray<AvailabilityShare> Shares => _shares ??= [.. FindShares()];

    private IEnumerable<AvailabilityShare> FindShares()
    {
        const double Smallest = 0.001;
        const double NoDifference = 1e-12;
        double[] events = [.. _figures.Select(f => f.Expected)];
        if (_function?.Differentiate(events) is not (> 0 and var top, var derivatives))
        {
            return [];
        }

        return
        [
            .. Enumerable
                .Range(0, events.Length)
                .GroupBy(e => (_tree.Events[e].Failure.Class, _tree.Events[e].Failure.NodeId))
                .Select(g => Share(g.Key.Class, g.Key.NodeId, [.. g]))
                .Where(s => s.Criticality >= Smallest)
                .OrderByDescending(s => s.MinutesPerYear)
                .ThenBy(s => s.NodeId, StringComparer.Ordinal)
                .ThenBy(s => s.Class),
        ];

        AvailabilityShare Share(FailureClass failureClass, string node, int[] own)
        {
            var (with, without) = own is [var e]
                ? (top + ((1 - events[e]) * derivatives[e]), top - (events[e] * derivatives[e]))
                : (With(own, 1), With(own, 0));
            without = Math.Max(0, without);
            var birnbaum = with - without;
            var fussellVesely = birnbaum > 0 ? (top - without) / birnbaum * with / top : 0;
            return new AvailabilityShare(
                failureClass,
                node,
                Rounded.RoundToShown((top - without) * EntryPointAvailability.MinutesInYear),
                Rounded.RoundToShown(birnbaum),
                Rounded.RoundToShown((top - without) / top),
                Rounded.RoundToShown(fussellVesely),
                Rounded.RoundToShown(with / top),
                without > top * NoDifference ? Rounded.RoundToShown(top / without) : null
            );
        }

        double With(int[] own, double probability)
        {
            double[] changed = [.. events];
            foreach (var e in own)
            {
                changed[e] = probability;
            }

            return _function!.Probability(changed);
        }
    }
}
