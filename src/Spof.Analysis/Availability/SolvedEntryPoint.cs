using Spof.Analysis.FaultTrees;
using Spof.Analysis.FaultTrees.Solving;
using Spof.Analysis.SystemTrees;

namespace Spof.Analysis.Availability;

/// <summary>The fault tree of an entry point with the figures of its events, solved once for all questions about probabilities.</summary>
internal sealed class SolvedEntryPoint
{
    private readonly EntryPointTree _tree;
    private readonly ImmutableArray<Figure> _figures;
    private readonly TopFunction? _function;
    private readonly ProbabilityBounds? _bounds;
    private ImmutableArray<AvailabilityShare>? _shares;

    /// <param name="tree">What brings the entry point down.</param>
    /// <param name="figures">In the order of its events.</param>
    /// <param name="isStated">True when all of them are the user's.</param>
    /// <param name="nodeLimit">Nodes that a diagram may have; beyond, there are only bounds.</param>
    /// <param name="cancellation">Ends the work early.</param>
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

    /// <summary>True when all figures are the user's.</summary>
    public bool IsStated { get; }

    /// <summary>Ids of the components and domains whose failures are in the tree.</summary>
    public IEnumerable<string> NodeIds => _tree.Events.Select(e => e.Failure.NodeId);

    /// <summary>Why there are only bounds; null when the answers are exact.</summary>
    public string? WhyBounds { get; }

    /// <summary>True when this is the answer for the other tree as well.</summary>
    public bool IsOf(EntryPointTree tree) => _tree.IsSameAs(tree);

    /// <summary>Share of time that the entry point is down: twice the same number where it is exact.</summary>
    /// <param name="of">Which of the figures count.</param>
    public (double Lower, double Upper) Unavailability(Func<Figure, double> of) => Unavailability([.. _figures.Select(of)]);

    /// <summary>The same for the expected figures, where some components fail by themselves with another probability.</summary>
    /// <param name="losses">By id; each of these components has one event of its own, or none where it takes no part.</param>
    public double UnavailabilityWith(IReadOnlyDictionary<string, double> losses) =>
        Unavailability([
            .. _tree.Events.Zip(_figures, (e, f) =>
                e.Kind != SystemEventKind.Domain && losses.TryGetValue(e.Failure.NodeId, out var loss) ? loss : f.Expected
            ),
        ]).Upper;

    /// <summary>True when nothing brings it down, or one event and no other.</summary>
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

    /// <summary>True when something that takes part was measured.</summary>
    public bool HasMeasured => _figures.Any(f => f.Measured > 0);

    /// <summary>What each component and domain matters; empty where there are only bounds.</summary>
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
            return new AvailabilityShare(
                failureClass,
                node,
                Rounded.RoundToShown((top - without) * EntryPointAvailability.MinutesInYear),
                Rounded.RoundToShown(birnbaum),
                Rounded.RoundToShown((top - without) / top),
                Rounded.RoundToShown(birnbaum > 0 ? (top - without) / birnbaum * with / top : 0),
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
