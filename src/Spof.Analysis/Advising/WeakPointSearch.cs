using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.Advising;

/// <summary>
/// Finds the single points of failure and double failures of a target. For a changed target, it solves only the part that the
/// change can affect.
/// </summary>
internal sealed class WeakPointSearch
{
    private readonly NeedIndex _needs;
    private readonly List<KeptCutSets> _questions = [];
    private readonly WeakPoints[] _ofEntryPoint;
    private readonly CancellationToken _cancellation;

    public WeakPointSearch(TargetIndex index, CancellationToken cancellation)
    {
        _needs = new NeedIndex(index);
        _cancellation = cancellation;
        _ofEntryPoint = [.. index.Target.EntryPoints.Select(_ => new WeakPoints())];
        var events = EventTable.All(index);
        foreach (var mode in Modes.All)
        {
            var graph = FunctionGraphBuilder.Build(index, mode, Reading.Favourable);
            var order = new EvaluationOrder(graph, Enumerable.Range(0, graph.FunctionCount));
            foreach (var universe in events)
            {
                var question = new KeptCutSets(graph, order, universe, cancellation);
                _questions.Add(question);
                for (var e = 0; e < _ofEntryPoint.Length; e++)
                {
                    _ofEntryPoint[e].AddCuts(question.Families[e], question.Event);
                }
            }
        }

        Today = new WeakPoints();
        Array.ForEach(_ofEntryPoint, Today.Merge);
    }

    public WeakPoints Today { get; }

    public WeakPoints After(DeploymentTarget changed)
    {
        if (ChangedPart.Between(_needs, changed) is not { } part)
        {
            return new WeakPointSearch(new TargetIndex(changed), _cancellation).Today;
        }

        var points = new WeakPoints();
        foreach (var question in _questions)
        {
            foreach (var family in question.After(part, _cancellation))
            {
                points.AddCuts(family, e => question.Event(e, part));
            }
        }

        foreach (var untouched in Enumerable.Range(0, _ofEntryPoint.Length).Except(part.EntryPoints))
        {
            points.Merge(_ofEntryPoint[untouched]);
        }

        return points;
    }
}
