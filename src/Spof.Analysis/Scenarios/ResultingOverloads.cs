using Spof.Analysis.Capacities;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.Scenarios;

/// <summary>Represents the certain and possible overloads that a set of failures causes.</summary>
internal sealed class ResultingOverloads
{
    private readonly HashSet<int> _certain = [];
    private readonly HashSet<int> _possible = [];

    public static ResultingOverloads None { get; } = new();

    /// <summary>The certain overloads, followed by those that are only possible.</summary>
    public ImmutableArray<(Overload Overload, OutageCertainty Verdict)> Steps { get; private init; } = [];

    public static ResultingOverloads Compute(TargetIndex index, FailedNodeSet failed)
    {
        if (!Array.Exists(index.Components, c => c.Capacity is not null))
        {
            return None;
        }

        var instances = new Dictionary<int, int>();
        for (var component = 0; component < index.Components.Length; component++)
        {
            var failedDirectly = failed.Components.GetValueOrDefault(component);
            var failedWithDomains = index.Distributions[component].CountFailedInstances(failed.Domains);
            var failedCount = Math.Max(failedDirectly, failedWithDomains);
            if (failedCount > 0)
            {
                instances.Add(component, failedCount);
            }
        }
        var certain = new OverloadCascadeSimulator(index, AnalysisCase.BestCase).Simulate(instances).Steps;
        var possible = new OverloadCascadeSimulator(index, AnalysisCase.WorstCase)
            .Simulate(instances)
            .Steps.Where(p => !certain.Any(c => c.ComponentId == p.ComponentId));
        var result = new ResultingOverloads
        {
            Steps =
            [
                .. certain.Select(o => (o, OutageCertainty.Certain)),
                .. possible.Select(o => (o, OutageCertainty.Possible)),
            ],
        };
        foreach (var (overload, certainty) in result.Steps)
        {
            var overloadedComponents = certainty == OutageCertainty.Certain ? result._certain : result._possible;
            overloadedComponents.Add(index.IndexOf(overload.ComponentId));
        }

        return result;
    }

    public bool IsOverloaded(int component, AnalysisCase analysisCase) =>
        _certain.Contains(component) || (analysisCase == AnalysisCase.WorstCase && _possible.Contains(component));
}
