using Spof.Analysis.Graphs;
using Spof.Analysis.SystemTrees;

namespace Spof.Analysis.Availability;

/// <summary>How available the entry points of a target are, exactly, with parts that several share counted once.</summary>
internal sealed class AvailabilityAnalysis
{
    private const int MostNodes = 1 << 16;
    private const int LeastNodes = 1 << 14;

    /// <summary>
    /// Events and gates in the trees of all entry points together, for one mode: about ten seconds. Only systems in which most things need thousands of
    /// others get there.
    /// </summary>
    private const int MostTreeNodes = 2_000_000;

    private const string TooLarge = "the system is too large, so only the more critical entry points are estimated";
    private readonly TargetIndex _index;
    private readonly EventFigures _figures;
    private readonly CancellationToken _cancellation;

    /// <summary>By entry point: reading and writing, and both readings of what is unknown, often ask the same.</summary>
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

    /// <param name="index">The target; what the user states about its components takes part.</param>
    /// <param name="figures">What stands in where nothing is stated.</param>
    /// <param name="cancellation">Ends the work early.</param>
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
    /// The estimates alone, without ranges and shares: for whoever compares many changed systems. Entry points that have no estimate are left
    /// out.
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
                // Without a fault tree there is no estimate; the assessment says why.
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

            // Entry points of one component have one answer.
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
                    // No other mode will ask for the trees.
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

    /// <summary>Positions of the entry points, in the order in which they are answered while there is room.</summary>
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
        // Where all instances are needed, a domain that fails more often takes them together: one loss instead of several. So an end of the
        // figures is not always an end of the range.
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
    /// Returns the name of a deployed component in the tree whose replica count is unknown; null when there is none. The figure for a
    /// service as a whole suits an external or managed one, but could be better than that of the single instance that may run.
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

    // A billionth of a percent is a third of a millisecond a year; further digits differ between machines.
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
                // Where one entry point is beyond reach, the others mostly are as well.
                _nodeLimit = Math.Max(LeastNodes, _nodeLimit / 2);
            }

            _used.AddFiguresOf(tree.Events);
        }

        return last;
    }
}
