using Spof.Analysis.Graphs;
using Spof.Analysis.Scenarios;

namespace Spof.Analysis.CommonCauses;

/// <summary>
/// Computes the effect of each common-cause failure: a failure domain, a third party, a shared image or configuration, or the
/// loss of a store's data.
/// </summary>
internal sealed class CommonCauseAnalysis
{
    private readonly TargetIndex _index;
    private readonly ImmutableArray<EntryPoint> _entryPoints;
    private readonly (ImmutableArray<OperationMode> Modes, DownEntryPointFinder[] Finders)[] _scenarios;

    /// <summary>Caches results by component, because most images, configurations and data affect only one component.</summary>
    private readonly Dictionary<int, CommonCauseFailure> _resultByComponent = [];

    private CommonCauseAnalysis(TargetIndex index)
    {
        _index = index;
        _entryPoints = index.Target.EntryPoints;
        _scenarios = index.AreReadAndWriteEquivalent
            ? [(Modes.Serving, CreateFinders(OperationMode.Read))]
            : [.. Modes.Serving.Select(m => (ImmutableArray.Create(m), CreateFinders(m)))];

        DownEntryPointFinder[] CreateFinders(OperationMode mode) =>
            Array.ConvertAll(ModeSimulation.BuildGraphs(index, mode), graph => new DownEntryPointFinder(graph));
    }

    /// <summary>Returns one result for each common-cause failure, by cause and then by most entry points down.</summary>
    public static ImmutableArray<CommonCauseFailure> Analyze(TargetIndex index)
    {
        var analysis = new CommonCauseAnalysis(index);
        return
        [
            .. analysis
                .AnalyzeDomains()
                .Concat(analysis.AnalyzeThirdParties())
                .Concat(analysis.AnalyzeSharedArtifacts())
                .Concat(analysis.AnalyzeDataLoss())
                .OrderBy(l => ((int)l.Cause, -l.Stops.Length, -l.MayStop.Length))
                .ThenBy(l => l.NodeId, StringComparer.Ordinal),
        ];
    }

    private IEnumerable<CommonCauseFailure> AnalyzeDomains()
    {
        foreach (var domain in _index.Target.Domains)
        {
            var failed = FailedNodeSet.FromNodes(_index, [new FailedNode(domain.Id)]);
            int[] components =
            [
                .. _index.GetComponentsInDomain(_index.Domains.IndexOf(domain.Id)),
                .. failed.Components.Keys,
                .. failed.PossiblyFailed.Keys,
            ];
            if (components.Length > 0)
            {
                yield return Simulate((CommonFailureCause)domain.Kind, domain.Id, domain.Name, graph =>
                    components.SelectMany(graph.GetComponentFunctions).Distinct().Where(f => failed.IsFunctionFailed(graph, f))
                );
            }
        }
    }

    private IEnumerable<CommonCauseFailure> AnalyzeThirdParties() =>
        from c in FindFallibleComponents(Redundancy.IsThirdParty)
        select SimulateComponentFailure(CommonFailureCause.ThirdParty, _index.Components[c].Id, _index.Components[c].Name, [c]);

    /// <summary>Analyzes bad deployments of shared images and configurations, which affect all instances at once.</summary>
    private IEnumerable<CommonCauseFailure> AnalyzeSharedArtifacts() =>
        from component in FindFallibleComponents(_ => true)
        from artifact in _index.Components[component].SharedResources
        group (Component: component, ArtifactName: artifact.Name) by artifact.Id into uses
        select SimulateComponentFailure(
            CommonFailureCause.BadDeployment,
            uses.Key,
            uses.First().ArtifactName,
            [.. uses.Select(use => use.Component)]
        );

    private IEnumerable<CommonCauseFailure> AnalyzeDataLoss() =>
        from c in FindFallibleComponents(HasDurableData)
        select SimulateComponentFailure(CommonFailureCause.DataLoss, _index.Components[c].Id, _index.Components[c].Name, [c]);

    /// <summary>Returns true for stores other than caches and coordination services, which can rebuild their data.</summary>
    private static bool HasDurableData(Component component) =>
        component.Kind.IsStore() && component.Kind is not (ComponentKind.Cache or ComponentKind.Coordination);

    private IEnumerable<int> FindFallibleComponents(Func<Component, bool> predicate) =>
        Enumerable.Range(0, _index.Components.Length).Where(c => _index.Components[c].CanFail && predicate(_index.Components[c]));

    private CommonCauseFailure SimulateComponentFailure(CommonFailureCause cause, string id, string name, int[] components)
    {
        if (components is [var only])
        {
            if (!_resultByComponent.TryGetValue(only, out var result))
            {
                result = SimulateAll();
                _resultByComponent[only] = result;
            }

            return result with
            {
                Cause = cause,
                NodeId = id,
                Name = name,
            };
        }

        return SimulateAll();

        CommonCauseFailure SimulateAll() =>
            Simulate(cause, id, name, graph =>
                components.Concat(components.Select(c => graph.PrimaryFunctionByComponent[c])).Distinct()
            );
    }

    private CommonCauseFailure Simulate(
        CommonFailureCause cause,
        string id,
        string name,
        Func<FunctionGraph, IEnumerable<int>> getFailedFunctions
    )
    {
        var failedComponents = new HashSet<int>();
        var states = new Dictionary<int, EntryPointState>();
        var stoppedModes = new HashSet<OperationMode>();
        foreach (var (modes, finders) in _scenarios)
        {
            var stateInMode = new Dictionary<int, EntryPointState>();
            foreach (var (state, finder) in ModeSimulation.StateByGraph.Zip(finders))
            {
                int[] failed = [.. getFailedFunctions(finder.Graph)];
                if (finder.Graph.Case == AnalysisCase.BestCase)
                {
                    failedComponents.UnionWith(failed.Select(f => finder.Graph.ComponentByFunction[f]));
                }

                foreach (var entryPoint in finder.FindDownEntryPoints(failed))
                {
                    stateInMode.TryAdd(entryPoint, state);
                }
            }

            foreach (var (entryPoint, state) in stateInMode)
            {
                var worstSoFar = states.GetValueOrDefault(entryPoint);
                states[entryPoint] = worstSoFar > state ? worstSoFar : state;
                if (state == EntryPointState.Down)
                {
                    stoppedModes.UnionWith(modes);
                }
            }
        }

        return new CommonCauseFailure
        {
            Cause = cause,
            NodeId = id,
            Name = name,
            TakesDown = [.. failedComponents.Order().Select(c => _index.Components[c].Id)],
            Stops = GetEntryPointIds(EntryPointState.Down),
            MayStop = GetEntryPointIds(EntryPointState.PossiblyDown),
            Degrades = GetEntryPointIds(EntryPointState.Degraded),
            OnlyWrites = stoppedModes.Count == 1 && stoppedModes.Contains(OperationMode.Write),
        };

        ImmutableArray<string> GetEntryPointIds(EntryPointState state) =>
            !states.ContainsValue(state)
                ? []
                : [.. states.Where(s => s.Value == state).Select(s => s.Key).Order().Select(e => _entryPoints[e].Id)];
    }
}
