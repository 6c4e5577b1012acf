namespace Spof.Analysis.Graphs;

/// <summary>Compiles a target to a <see cref="FunctionGraph"/>.</summary>
internal static class FunctionGraphBuilder
{
    /// <param name="index">The target.</param>
    /// <param name="mode">The mode to analyze.</param>
    /// <param name="reading">Whether to assume the best or the worst case for unknown values.</param>
    /// <param name="withSoft">True to include soft dependencies. A function that is down only with them is degraded.</param>
    /// <param name="withUnknown">True to include dependencies of unknown strength even in the best case.</param>
    public static FunctionGraph Build(
        TargetIndex index,
        Mode mode,
        Reading reading,
        bool withSoft = false,
        bool withUnknown = false
    )
    {
        var count = index.Components.Length;
        var redundancy = new Redundancy[count];
        var primaryOf = new int[count];
        var componentOf = new List<int>(count);
        for (var c = 0; c < count; c++)
        {
            redundancy[c] = Redundancy.OfComponent(index.Components[c], reading, mode);
            primaryOf[c] = c;
            componentOf.Add(c);
        }

        for (var c = 0; c < count; c++)
        {
            if (!redundancy[c].HasPrimary)
            {
                continue;
            }

            primaryOf[c] = componentOf.Count;
            componentOf.Add(c);
        }

        var edges = new GraphEdges(componentOf.Count);
        var dependencies = index.Target.Dependencies;
        var children = new List<int>();
        for (var d = 0; d < dependencies.Length; d++)
        {
            var dependency = dependencies[d];
            var from = index.Dependencies.From(d);
            var isIncluded = withSoft || (withUnknown && dependency.Strength == Strength.Unknown);
            if (from < 0 || !Counts(dependency, index.Background[from], mode, reading, isIncluded))
            {
                continue;
            }

            // Any instance serves a reader address, and only the primary serves a writer address. Others depend on the mode.
            var needsPrimary = NeedsPrimary(dependency, mode);
            children.Clear();
            foreach (var target in index.Dependencies.Targets(d))
            {
                children.Add(needsPrimary ? primaryOf[target] : target);
            }

            var threshold = dependency.Targets.Length - Math.Clamp(dependency.Needed, 0, dependency.Targets.Length) + 1;
            edges.AddEdge(from, threshold, children, d);
            if (primaryOf[from] != from)
            {
                edges.AddEdge(primaryOf[from], threshold, children, d);
            }
        }

        edges.Sort();
        return new FunctionGraph
        {
            Index = index,
            Mode = mode,
            Reading = reading,
            FunctionCount = componentOf.Count,
            ComponentOf = [.. componentOf],
            PrimaryOf = primaryOf,
            Redundancy = redundancy,
            NeedStart = edges.NeedStart,
            NeedChild = edges.NeedChild,
            NeedDependency = edges.NeedDependency,
            GateStart = edges.GateStart,
            GateThreshold = edges.GateThreshold,
            GateDependency = edges.GateDependency,
            GateChildStart = edges.GateChildStart,
            GateChild = edges.GateChild,
        };
    }

    private static bool Counts(Dependency dependency, BackgroundWork.Role background, Mode mode, Reading reading, bool withSoft)
    {
        var unfavourable = reading == Reading.Unfavourable;
        var isStrong = dependency.Strength switch
        {
            Strength.Hard => true,
            Strength.Unknown => unfavourable || withSoft,
            _ => withSoft,
        };
        if (!isStrong)
        {
            return false;
        }

        if (mode == Mode.Start)
        {
            return (dependency.Phase & (Phase.Startup | Phase.Request)) != 0;
        }

        var access = mode == Mode.Read ? Access.Read : Access.Write;
        if ((dependency.Access & access) == 0)
        {
            return false;
        }

        return (dependency.Phase & Phase.Request) != 0
            || (
                (dependency.Phase & Phase.Background) != 0
                && (background == BackgroundWork.Role.Purpose || (background == BackgroundWork.Role.Unknown && unfavourable))
            );
    }

    private static bool NeedsPrimary(Dependency dependency, Mode mode) =>
        dependency.Reaches switch
        {
            Access.Write => true,
            Access.Read => false,
            _ => mode switch
            {
                Mode.Read => false,
                Mode.Write => true,
                _ => (dependency.Access & Access.Write) != 0,
            },
        };
}
