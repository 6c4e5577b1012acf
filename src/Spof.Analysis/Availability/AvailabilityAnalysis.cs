using Spof.Analysis.Graphs;
using Spof.Analysis.SystemTrees;

namespace Spof.Analysis.Availability;

/// <summary>Computes the availability of a target's entry points from fault trees, so shared dependencies count once.</summary>
internal sealed class AvailabilityAnalysis
{
    private const int MostNodes = 1 << 16;
    private const int LeastNodes = 1 << 14;

    /// <summary>
    /// The maximum total number of events and gates in the fault trees of all entry points, for one mode. Solving that many takes
    /// about ten seconds. Only systems in which most components depend on thousands of others reach this limit.
    /// </summary>
    private const int MostTreeNodes = 2_000_000;

    private const string TooLarge = "the system is too large, so only the more critical entry points are estimated";
    private readonly TargetIndex _index;
    private readonly EventFigures _figures;
    private readonly CancellationToken _cancellation;

    /// <summary>The solved trees of each entry point. Different modes and assumptions often produce the same tree.</summary>
    private readonly List<SolvedEntryPoint>[] _solved;
    private readonly UsedFigures _used;
    private int _nodeLimit = MostNodes;
    private int _room;

    private AvailabilityAnalysis(TargetIndex index, AvailabilityFigures figures, CancellationToken cancellation)
    {
        _index = index;
        _figures = new EventFigures(index, figures);
        _used = new UsedFigures(_figures);
        _cancellation = cancellation;
        _solved = [.. index.Target.EntryPoints.Select(_ => new List<SolvedEntryPoint>())];
    }

    /// <summary>Estimates the read and write availability of every entry point.</summary>
    /// <param name="index">The target, including any availability that the user configured for its components.</param>
    /// <param name="figures">The defaults for components without a configured availability.</param>
    /// <param name="cancellation">A token that cancels the operation.</param>
    public static AvailabilityAssessment Estimate(
        TargetIndex index,
        AvailabilityFigures figures,
        CancellationToken cancellation = default
    )
    {
        var analysis = new AvailabilityAnalysis(index, figures, cancellation);
        var read = analysis.EstimateMode(Mode.Read);
        var write = index.WritesAsItReads
            ? [.. read.Select(e => e with { Mode = Mode.Write })]
            : analysis.EstimateMode(Mode.Write);
        return new AvailabilityAssessment
        {
            EntryPoints =
            [
                .. Enumerable
                    .Range(0, index.Target.EntryPoints.Length)
                    .SelectMany(e => (EntryPointAvailability[])[read[e], write[e]]),
            ],
            Figures = analysis._used.All(),
        };
    }

    /// <summary>
    /// Solves the fault tree of each entry point without computing ranges or downtime shares, for callers that compare many
    /// changed targets. Entry points that have no estimate are omitted.
    /// </summary>
    public static Dictionary<(string EntryPointId, Mode Mode), SolvedEntryPoint> EstimatesOf(
        TargetIndex index,
        AvailabilityFigures figures,
        CancellationToken cancellation = default
    )
    {
        var analysis = new AvailabilityAnalysis(index, figures, cancellation);
        var estimates = new Dictionary<(string, Mode), SolvedEntryPoint>();
        foreach (var mode in Modes.Serving)
        {
            try
            {
                var system = new SystemFigures(FunctionGraphBuilder.Build(index, mode, Reading.Favourable), analysis._figures);
                var known = new Dictionary<int, SolvedEntryPoint>();
                foreach (var e in analysis.MostCriticalFirst())
                {
                    var top = system.Seen.TopOf(e);
                    if (!known.TryGetValue(top, out var solved))
                    {
                        if (analysis._room <= 0)
                        {
                            continue;
                        }

                        known.Add(top, solved = analysis.Solve(system, e));
                    }

                    estimates[(index.Target.EntryPoints[e].Id, mode)] = solved;
                }
            }
            catch (SystemTreeException)
            {
                // Without a fault tree there is no estimate. The full assessment reports the reason.
            }
        }

        return estimates;
    }

    private EntryPointAvailability[] EstimateMode(Mode mode)
    {
        var entryPoints = _index.Target.EntryPoints;
        try
        {
            var favourable = new SystemFigures(FunctionGraphBuilder.Build(_index, mode, Reading.Favourable), _figures);
            var unfavourable = new SystemFigures(FunctionGraphBuilder.Build(_index, mode, Reading.Unfavourable), _figures);

            // The estimate counts a dependency of unknown strength, so that knowing less never lowers the downtime.
            var expected = _index.Target.Dependencies.Any(d => d.Strength == Strength.Unknown)
                ? new SystemFigures(FunctionGraphBuilder.Build(_index, mode, Reading.Favourable, withUnknown: true), _figures)
                : favourable;

            // Entry points of the same component share one estimate.
            var known = new Dictionary<(int, int, int), EntryPointAvailability>();
            var answers = new EntryPointAvailability[entryPoints.Length];
            foreach (var e in MostCriticalFirst())
            {
                var tops = (favourable.Seen.TopOf(e), expected.Seen.TopOf(e), unfavourable.Seen.TopOf(e));
                if (!known.TryGetValue(tops, out var answer))
                {
                    answer =
                        _room > 0
                            ? EstimateEntryPoint(
                                entryPoints[e],
                                mode,
                                Solve(favourable, e),
                                Solve(expected, e),
                                Solve(unfavourable, e)
                            )
                            : new EntryPointAvailability
                            {
                                EntryPointId = entryPoints[e].Id,
                                Mode = mode,
                                WhyNotExact = TooLarge,
                            };
                    known.Add(tops, answer);
                }

                answers[e] = answer with { EntryPointId = entryPoints[e].Id };
                if (_index.WritesAsItReads)
                {
                    // No other mode needs these trees.
                    _solved[e].Clear();
                }
            }

            return answers;
        }
        catch (SystemTreeException problem)
        {
            return
            [
                .. entryPoints.Select(e => new EntryPointAvailability
                {
                    EntryPointId = e.Id,
                    Mode = mode,
                    WhyNotExact = problem.Message,
                }),
            ];
        }
    }

    /// <summary>Resets the tree node budget and returns the entry point indexes, most critical first.</summary>
    private IEnumerable<int> MostCriticalFirst()
    {
        _room = MostTreeNodes;
        return Enumerable.Range(0, _index.Target.EntryPoints.Length).OrderBy(e => _index.Target.EntryPoints[e].Tier);
    }

    private EntryPointAvailability EstimateEntryPoint(
        EntryPoint entryPoint,
        Mode mode,
        SolvedEntryPoint favourable,
        SolvedEntryPoint expected,
        SolvedEntryPoint unfavourable
    )
    {
        // When all instances are required, a less reliable domain takes them down together, which is one outage instead of
        // several. The extreme input figures therefore do not always give the extreme results, so the range is widened to
        // include the estimate.
        var percent = Percent(expected.Unavailability(f => f.Expected).Upper);
        var estimate = new EntryPointAvailability
        {
            EntryPointId = entryPoint.Id,
            Mode = mode,
            Percent = percent,
            HighestPercent = Math.Max(percent, Percent(favourable.Unavailability(f => f.Best).Lower)),
            LowestPercent = Math.Min(percent, Percent(unfavourable.Unavailability(f => f.Worst).Upper)),
            AtMostPercent = favourable.HasMeasured ? Percent(favourable.Unavailability(f => f.Measured).Lower) : null,
            IsStated = expected.IsStated,
            WhyNotExact = expected.WhyBounds ?? favourable.WhyBounds ?? unfavourable.WhyBounds,
            Shares = expected.Shares,
        };
        return FindUnknownReplicaCount(expected) is { } name
            ? estimate with
            {
                Percent = null,
                LowestPercent = null,
                WhyNotExact = $"the replica count of '{name}' is unknown",
                Shares = [],
            }
            : estimate;
    }

    /// <summary>
    /// Returns the name of a deployed component in the tree whose replica count is unknown, or null if there is none. The default
    /// figure for a whole service suits external and managed services, but is too optimistic if only one instance runs.
    /// </summary>
    private string? FindUnknownReplicaCount(SolvedEntryPoint tree) =>
        tree
            .NodeIds.Select(_index.IndexOf)
            .Where(number => number >= 0)
            .Select(number => _index.Components[number])
            .FirstOrDefault(c =>
                c
                    is {
                        Instances.IsUnknown: true,
                        Availability: null,
                        Kind: not ComponentKind.ThirdParty,
                        Cloud: not { IsManaged: true }
                    }
                && !c.Id.StartsWith("host:", StringComparison.Ordinal)
            )
            ?.Name;

    // A billionth of a percent is a third of a millisecond per year. Further digits differ between machines.
    public static double Percent(double unavailability) => Math.Round(100 * (1 - unavailability), 9);

    private SolvedEntryPoint Solve(SystemFigures system, int e)
    {
        _cancellation.ThrowIfCancellationRequested();
        var tree = system.Seen.Below(e);
        _room -= tree.Events.Length + tree.Tree.Gates.Length;
        var last = _solved[e].Find(s => s.IsOf(tree));
        if (last is null)
        {
            var isStated = tree.Events.Length > 0 && tree.Events.All(x => _figures.ToldOf(x).Grade == FigureGrade.Stated);
            last = new SolvedEntryPoint(
                tree,
                [.. tree.Events.Select(x => system.Figures[x])],
                isStated,
                _nodeLimit,
                _cancellation
            );
            _solved[e].Add(last);
            if (last.WhyBounds is not null)
            {
                // If one entry point exceeds the node limit, the others usually do too, so give up on them sooner.
                _nodeLimit = Math.Max(LeastNodes, _nodeLimit / 2);
            }

            _used.AddFiguresOf(tree.Events);
        }

        return last;
    }
}
