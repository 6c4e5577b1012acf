using Spof.Analysis.Calls;
using Spof.Analysis.Capacities;
using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;
using Spof.Analysis.Scenarios;

namespace Spof.Analysis;

/// <summary>
/// All that <see cref="WhatIf"/> has decided about a target before any loss, as numbers: who follows a loss through it needs to know nothing of strengths, phases or
/// replication. Components, domains and entry points are positions in their lists.
/// </summary>
public sealed class LossModel
{
    /// <param name="system">The system.</param>
    /// <param name="target">One of its targets.</param>
    /// <param name="fixIds">Advice that is taken first.</param>
    public LossModel(SystemModel system, DeploymentTarget target, params IReadOnlyList<string> fixIds)
    {
        var today = new TargetIndex(target);
        var index = fixIds.Count == 0 ? today : new TargetIndex(WhatIf.Change(system, target, fixIds));
        var domains = Enumerable.Range(0, index.Domains.Count).ToArray();
        Components = [.. index.Components.Select(c => c.Id)];
        Whole = [.. index.Components.Select(c => LostNodes.InstancesOf(c.Id, c, today))];
        Domains = Array.ConvertAll(domains, index.Domains.IdOf);
        DomainParents = Array.ConvertAll(domains, index.Domains.ParentOf);
        Layouts =
        [
            .. Enumerable
                .Range(0, Components.Length)
                .SelectMany(
                    c => index.Shares[c].AllLayouts,
                    (c, layout) => new DomainLayout(c, layout.Domains, layout.Instances, layout.IsComplete)
                ),
        ];
        EntryPoints = [.. target.EntryPoints.Select(e => index.IndexOf(e.ComponentId))];
        Held =
        [
            .. index
                .Components.Select((part, c) => new HeldPart(c, [.. LostNodes.HoldersOf(index, part)]))
                .Where(held => held.Holders.Length > 0),
        ];
        Unreached = [.. target.Unreached];
        var reading = WalksOf(Mode.Read);
        Walks = [reading, index.WritesAsItReads ? reading : WalksOf(Mode.Write), WalksOf(Mode.Start)];
        Loads = Array.Exists(index.Components, c => c.Capacity is not null)
            ? [.. new[] { Reading.Favourable, Reading.Unfavourable }.Select(how => new CascadeWalk(index, how).Describe(WalkOf))]
            : [];
        Open = new OpenWays(index).Describe();

        LossWalk[] WalksOf(Mode mode) => Array.ConvertAll(Scenario.GraphsOf(index, mode), WalkOf);
    }

    public string[] Components { get; }

    /// <summary>The instances that go when a component is lost as a whole: all but those that a fix adds.</summary>
    public int[] Whole { get; }

    public string[] Domains { get; }

    /// <summary>-1 for an outermost one.</summary>
    public int[] DomainParents { get; }

    public DomainLayout[] Layouts { get; }

    /// <summary>The component of each; -1 where there is none.</summary>
    public int[] EntryPoints { get; }

    public HeldPart[] Held { get; }

    /// <inheritdoc cref="DeploymentTarget.Unreached"/>
    public string[] Unreached { get; }

    /// <summary>Lists of numbers, each once: most walks share most of theirs.</summary>
    public List<int[]> Lists { get; } = [];

    /// <summary>For reading, writing and starting: the walks that tell what is stopped, possibly stopped and degraded.</summary>
    public LossWalk[][] Walks { get; }

    /// <summary>For what is certain and for what is possible; none where no load is known.</summary>
    public LoadModel[] Loads { get; }

    public OpenModel Open { get; }

    private LossWalk WalkOf(FunctionGraph graph) =>
        new(
            Keep(graph.ComponentOf),
            Keep(graph.PrimaryOf),
            Keep([.. Enumerable.Range(0, graph.FunctionCount).Select(f => LeafFamilies.DomainThreshold(graph, f))]),
            Keep(graph.NeedStart),
            Keep(graph.NeedChild),
            Keep(graph.GateStart),
            Keep(graph.GateThreshold),
            Keep(graph.GateChildStart),
            Keep(graph.GateChild)
        );

    private int Keep(int[] list)
    {
        var known = Lists.FindIndex(other => other.AsSpan().SequenceEqual(list));
        Lists.AddRange(known < 0 ? [list] : []);
        return known < 0 ? Lists.Count - 1 : known;
    }
}

/// <summary>One graph of functions, by positions in <see cref="LossModel.Lists"/>. A function is down by itself from its threshold of lost instances on.</summary>
public sealed record LossWalk(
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

/// <summary>A pod, queue or topic that may go with any instance of its holders.</summary>
public sealed record HeldPart(int Component, int[] Holders);

/// <summary>How many instances of a component each of some domains holds; complete where none lies elsewhere.</summary>
public sealed record DomainLayout(int Component, int[] Domains, int[] Instances, bool IsComplete);

/// <param name="Walks">For reading and writing, without regard to load.</param>
/// <param name="Groups">The components whose load is known.</param>
public sealed record LoadModel(LossWalk[] Walks, LoadGroup[] Groups);

/// <param name="Component">The component.</param>
/// <param name="Instances">Before any loss.</param>
/// <param name="Carriers">How many of them take load at a time.</param>
/// <param name="Load">Of all its instances, in its own unit.</param>
/// <param name="Limit">The load that one carrier can take.</param>
/// <param name="Sources">Whose load moves here when they are down.</param>
public sealed record LoadGroup(int Component, int Instances, int Carriers, decimal Load, decimal Limit, MovedLoad[] Sources);

/// <summary>The load of a component, which those of its alternatives share that are left.</summary>
public sealed record MovedLoad(int Component, decimal Load, int[] Alternatives);

/// <summary>The calls that lead nobody knows where.</summary>
/// <param name="Callers">The component that makes each.</param>
/// <param name="Kinds">For each, its position in <paramref name="Ends"/>.</param>
/// <param name="Ends">For each kind of call, the components that it may lead to.</param>
/// <param name="Programs">For each component, its program. An unresolved address does not lead to the program of its caller.</param>
public sealed record OpenModel(int[] Callers, int[] Kinds, int[][] Ends, int[] Programs);
