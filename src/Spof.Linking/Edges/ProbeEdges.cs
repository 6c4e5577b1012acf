namespace Spof.Linking;

/// <summary>What the page of a probe asks, the whole program needs: all instances fail the probe together, and then none gets a request.</summary>
internal static class ProbeEdges
{
    private static readonly Remedy LivenessFix = new(
        "Point the liveness probe at an endpoint that does not check other systems (in 'MapHealthChecks': 'Predicate = _ => false').",
        "A restart fixes only problems in the process itself."
    );

    private static readonly Remedy ReadinessFix = new(
        "Remove that check from the readiness endpoint, or set 'failureStatus: HealthStatus.Degraded'.",
        "Requests that need the dependency then reach the instances and must fail fast."
    );

    /// <summary>After the edges of the program's code.</summary>
    public static void AddProbeEdges(TargetGraph graph, Component component, ContainerDeclaration container)
    {
        if (graph.ProgramOf(component) is not { } program)
        {
            return;
        }

        var routes = program.Entries.Where(RouteGroups.AnswersRequests).ToArray();
        if (
            container.Probes.FirstOrDefault(probe => !PagesOf(probe, program).Any()) is { } lost
            && graph.DependenciesOf(component.Id).Any(d => !d.Code.IsEmpty)
        )
        {
            graph.AddUnknown(
                new(
                    $"the checks behind the probe of '{component.Name}'",
                    $"no endpoint {lost.Path} was found in its code",
                    lost.At.At
                )
            );
        }

        var probed =
            from probe in container.Probes
            from page in PagesOf(probe, program)
            from need in page.Needs
            where need.Level >= NeedLevel.Unknown
            let needing = routes.Count(r => r.Needs.Any(n => n.Dependency == need.Dependency && n.Level >= NeedLevel.Unknown))
            where probe.IsLiveness || needing < routes.Length
            from edge in graph.DependenciesOf(component.Id).Where(d => d.Code.Contains(need.Dependency)).Take(1)
            orderby need.Level descending, probe.IsLiveness descending
            select new Dependency
            {
                From = component.Id,
                Targets = edge.Targets,
                Reaches = edge.Reaches,
                Strength = EntryNeeds.StrengthOf(need.Level),
                Weakness = WeaknessOf(
                    probe,
                    component.Name,
                    graph.Find(edge.Targets[0])!.Name,
                    isOptional: needing == 0 && edge.Strength == Strength.Soft
                ),
                Evidence = [.. need.Chain, .. edge.Evidence.Where(e => e.Layer != EvidenceLayer.Code), probe.At],
                Unknowns =
                    need.Level == NeedLevel.Hard
                        ? []
                        : [new Unknown(Unknown.Strength, $"a probe calls {probe.Path}, and {need.Reason}", probe.At.At)],
            };
        probed.DistinctBy(d => d.Targets[0]).ToList().ForEach(graph.AddDependency);
    }

    /// <summary>The page of that path; else a health page below a path base; else, in doubt, those whose path the code does not show.</summary>
    private static IEnumerable<ProgramEntry> PagesOf(ProbeDeclaration probe, CodeProject program)
    {
        var health = program.Entries.Where(page => page.Kind == EntryKind.Health);
        IEnumerable<ProgramEntry>[] ways =
        [
            program.Entries.Where(page => probe.Path.Equals(PathOf(page), StringComparison.OrdinalIgnoreCase)),
            health
                .Where(page =>
                    PathOf(page) is { Length: > 1 } path && probe.Path.EndsWith(path, StringComparison.OrdinalIgnoreCase)
                )
                .OrderBy(page => page.Name.Length)
                .TakeLast(1)
                .Select(page =>
                    page with
                    {
                        Needs =
                        [
                            .. page.Needs.Select(n =>
                                n with
                                {
                                    Chain = [.. n.Chain.Select((hop, i) => i == 0 ? hop with { How = Certainty.Inferred } : hop)],
                                }
                            ),
                        ],
                    }
                ),
            health
                .Where(page => page.Name.Contains('{'))
                .Select(page =>
                    page with
                    {
                        Needs =
                        [
                            .. page.Needs.Select(n =>
                                n.Level == NeedLevel.Hard
                                    ? n with
                                    {
                                        Level = NeedLevel.Unknown,
                                        Reason = "the code does not show the path of its health check endpoint",
                                    }
                                    : n
                            ),
                        ],
                    }
                ),
        ];
        return Array.Find(ways, pages => pages.Any()) ?? [];
    }

    private static string? PathOf(ProgramEntry page) => page.Name.Split(' ', 2) is ["GET" or "ANY", var path] ? path : null;

    private static Weakness WeaknessOf(ProbeDeclaration probe, string program, string asked, bool isOptional) =>
        probe.IsLiveness
            ? new(
                WeaknessKind.Liveness,
                $"The liveness probe of '{program}' calls {probe.Path}, which checks '{asked}'. If that is unavailable, all instances restart repeatedly.",
                LivenessFix
            )
            : new(
                isOptional ? WeaknessKind.ReadinessOfOptional : WeaknessKind.ReadinessOfSome,
                $"The readiness probe of '{program}' calls {probe.Path}, which checks '{asked}'. If that fails, no instance gets requests, although "
                    + (isOptional ? "no route requires it." : "only some routes require it."),
                ReadinessFix
            );
}
