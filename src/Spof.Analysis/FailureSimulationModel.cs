using Spof.Analysis.Calls;
using Spof.Analysis.Capacities;
using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;
using Spof.Analysis.Scenarios;

namespace Spof.Analysis;

/// <summary>
/// The precomputed, numeric form of a target that the HTML report uses to simulate failures as <see cref="FailureSimulator"/> does,
/// without knowledge of dependency strengths, phases or replication. Components, domains and entry points are referred to
/// by their index in the corresponding list.
/// </summary>
public sealed class FailureSimulationModel
{
    /// <summary>Encodes one deployment target, optionally with fixes applied.</summary>
    /// <param name="system">The system.</param>
    /// <param name="target">The deployment target to describe.</param>
    /// <param name="fixIds">The IDs of the fixes to apply to the target first.</param>
    public FailureSimulationModel(SystemModel system, DeploymentTarget target, params IReadOnlyList<string> fixIds)
    {
        var originalIndex = new TargetIndex(target);
        var index = fixIds.Count == 0 ? originalIndex : new TargetIndex(FailureSimulator.ApplyFixes(system, target, fixIds));
        var domains = Enumerable.Range(0, index.Domains.Count).ToArray();
        Components = [.. index.Components.Select(c => c.Id)];
        Whole = [.. index.Components.Select(c => FailedNodeSet.GetFailedInstanceCount(c.Id, c, originalIndex))];
        Domains = Array.ConvertAll(domains, index.Domains.GetId);
        DomainParents = Array.ConvertAll(domains, index.Domains.GetParent);
        Layouts =
        [
            .. Enumerable
                .Range(0, Components.Length)
                .SelectMany(
                    c => index.Distributions[c].AllLayouts,
                    (c, layout) => new DomainLayout(c, layout.Domains, layout.Instances, layout.IsComplete)
                ),
        ];
        PossibleLayouts = [.. index.DomainExposure.PossibleLayouts];
        Jobs = [.. index.DomainExposure.Jobs];
        EntryPoints = [.. target.EntryPoints.Select(e => index.IndexOf(e.ComponentId))];
        Held =
        [
            .. index
                .Components.Select(
                    (component, c) => new HostedComponent(c, [.. FailedNodeSet.FindHostingComponents(index, component)])
                )
                .Where(hosted => hosted.Holders.Length > 0),
        ];
        Unreached = [.. target.Unreached];
        UnreachedClients = [.. UnreachedClient.FindAll(index)];
        var readGraphs = EncodeGraphs(OperationMode.Read);
        Walks =
        [
            readGraphs,
            index.AreReadAndWriteEquivalent ? readGraphs : EncodeGraphs(OperationMode.Write),
            EncodeGraphs(OperationMode.Start),
        ];
        Loads = Array.Exists(index.Components, c => c.Capacity is not null)
            ?
            [
                .. new[] { AnalysisCase.BestCase, AnalysisCase.WorstCase }.Select(analysisCase =>
                    new OverloadCascadeSimulator(index, analysisCase).ToLoadModel(EncodeGraph)
                ),
            ]
            : [];
        Open = new UnresolvedCallIndex(index).ToSimulationModel();

        EncodedFunctionGraph[] EncodeGraphs(OperationMode mode) =>
            Array.ConvertAll(ModeSimulation.BuildGraphs(index, mode), EncodeGraph);
    }

    public string[] Components { get; }

    /// <summary>
    /// For each component, the number of instances that fail when the whole component fails. Instances that a simulated fix adds
    /// are not counted, so they survive that failure.
    /// </summary>
    public int[] Whole { get; }

    public string[] Domains { get; }

    /// <summary>For each domain, the index of its parent domain, or -1 if it has none.</summary>
    public int[] DomainParents { get; }

    public DomainLayout[] Layouts { get; }

    /// <inheritdoc cref="DomainExposure.PossibleLayouts"/>
    public DomainLayout[] PossibleLayouts { get; }

    public JobDomains[] Jobs { get; }

    /// <summary>For each entry point, the index of its component, or -1 if it has none.</summary>
    public int[] EntryPoints { get; }

    /// <summary>The components that are hosted by other components, such as a queue in its broker.</summary>
    public HostedComponent[] Held { get; }

    /// <inheritdoc cref="DeploymentTarget.Unreached"/>
    public string[] Unreached { get; }

    public UnreachedClient[] UnreachedClients { get; }

    /// <summary>The distinct integer arrays that the graphs refer to by index. Most arrays are shared between graphs.</summary>
    public List<int[]> Lists { get; } = [];

    /// <summary>
    /// For the read, write and start modes, the graphs that determine which components are down, possibly down and degraded.
    /// </summary>
    public EncodedFunctionGraph[][] Walks { get; }

    /// <summary>The load models for certain and for possible overloads. Empty when no load is known.</summary>
    public LoadModel[] Loads { get; }

    /// <summary>The calls whose destination is unknown, and the components that each of them may reach.</summary>
    public UnresolvedCallModel Open { get; }

    private EncodedFunctionGraph EncodeGraph(FunctionGraph graph) =>
        new(
            InternList(graph.ComponentByFunction),
            InternList(graph.PrimaryFunctionByComponent),
            InternList([.. Enumerable.Range(0, graph.FunctionCount).Select(f => LeafCutSets.GetDomainThreshold(graph, f))]),
            InternList(graph.HardEdgeOffsets),
            InternList(graph.HardEdgeTargets),
            InternList(graph.GateOffsets),
            InternList(graph.GateThresholds),
            InternList(graph.GateChildOffsets),
            InternList(graph.GateChildFunctions)
        );

    /// <summary>Returns the index of an equal array in <see cref="Lists"/>, adding the array if there is none.</summary>
    private int InternList(int[] list)
    {
        var existingIndex = Lists.FindIndex(other => other.AsSpan().SequenceEqual(list));
        if (existingIndex >= 0)
        {
            return existingIndex;
        }

        Lists.Add(list);
        return Lists.Count - 1;
    }
}

/// <summary>
/// A <see cref="FunctionGraph"/> in which each array is replaced by its index in <see cref="FailureSimulationModel.Lists"/>.
/// Each graph node ("function") is a condition such as "the database accepts writes". <c>Threshold</c> holds, for each node,
/// the number of failed instances that takes it down. <c>NeedStart</c> and <c>NeedChild</c> hold the hard dependencies.
/// </summary>
public sealed record EncodedFunctionGraph(
    int ComponentOf,
    int PrimaryOf,
    int Threshold,
    int NeedStart,
    int NeedChild,
    int GateStart,
    int GateThreshold,
    int GateChildStart,
    int GateChild
);

/// <summary>A pod, queue or topic that may fail when any instance of a component that hosts it fails.</summary>
public sealed record HostedComponent(int Component, int[] Holders);

/// <summary>
/// The number of instances of a component in each listed domain. The layout is complete when no instance runs elsewhere.
/// </summary>
public sealed record DomainLayout(int Component, int[] Domains, int[] Instances, bool IsComplete);

/// <summary>The only domains of one kind in which a job can run. It is down when all of them fail.</summary>
public sealed record JobDomains(int Component, int[] Domains);

/// <summary>The data needed to simulate overload cascades.</summary>
/// <param name="Walks">The graphs for the read and write modes, ignoring load.</param>
/// <param name="Groups">The components whose load is known.</param>
public sealed record LoadModel(EncodedFunctionGraph[] Walks, LoadGroup[] Groups);

/// <summary>The load and capacity of one component.</summary>
/// <param name="Component">The index of the component.</param>
/// <param name="Instances">The number of instances before any failure.</param>
/// <param name="Carriers">The number of instances that serve load at the same time.</param>
/// <param name="Load">The total load of all instances, in the component's own unit.</param>
/// <param name="Limit">The maximum load of one serving instance.</param>
/// <param name="Sources">The components whose load moves to this one when they are down.</param>
public sealed record LoadGroup(int Component, int Instances, int Carriers, decimal Load, decimal Limit, MovedLoad[] Sources);

/// <summary>The load of a component, which its surviving alternatives share when it is down.</summary>
public sealed record MovedLoad(int Component, decimal Load, int[] Alternatives);

/// <summary>Describes the calls whose destination could not be resolved.</summary>
/// <param name="Callers">For each call, the component that makes it.</param>
/// <param name="Kinds">For each call, the index of its kind in <paramref name="Ends"/>.</param>
/// <param name="Ends">For each kind of call, the components that it may reach.</param>
/// <param name="Programs">For each component, its program. An unresolved call never reaches its caller's program.</param>
/// <param name="Names">For each call, the name of its address.</param>
public sealed record UnresolvedCallModel(int[] Callers, int[] Kinds, int[][] Ends, int[] Programs, string[] Names);
