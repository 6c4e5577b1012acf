namespace Spof.Linking;

/// <summary>
/// Adds the dependencies that health probes create. If a health endpoint checks a dependency and that dependency fails, all
/// instances fail the probe together, so the whole program is down.
/// </summary>
internal static class ProbeEdges
{
    private const string GrpcHealthService = "grpc.health.v1.Health";

    private static readonly Remedy GrpcLivenessFix = new(
        "Let the liveness probe request a gRPC health service that does not check other systems.",
        "A restart fixes only problems in the process itself."
    );

    private static readonly Remedy LivenessFix = new(
        "Point the liveness probe at an endpoint that does not check other systems (in 'MapHealthChecks': 'Predicate = _ => false').",
        "A restart fixes only problems in the process itself."
    )
    {
        Edit = EditKind.IsolateLiveness,
    };

    private static readonly Remedy ReadinessFix = new(
        "Remove that check from the readiness endpoint, or set 'failureStatus: HealthStatus.Degraded'.",
        "Requests that need the dependency then reach the instances and must fail fast."
    );

    /// <summary>Adds the edges for a container's probes. Call it after all clients are linked, also those without an address.</summary>
    public static void AddProbeEdges(TargetGraph graph, Component component, ContainerDeclaration container)
    {
        if (graph.GetProgram(component) is not { } program)
        {
            return;
        }

        var unreadChecks =
            from probe in container.Probes
            from endpoint in FindProbedEndpoints(probe, program)
            from call in endpoint.Unknowns
            where call is { IsInMissingPackage: true, What: UnknownFact.PackageCallSubject }
            select new UnknownFact(DescribeKind(probe), call.Reason, probe.At.At);
        var unknownPaths =
            from probe in container.Probes
            where MayMissEndpoint(probe, program)
            select new UnknownFact(DescribeKind(probe), DescribeMissingEndpoint(probe), probe.At.At);
        var current = graph.FindComponent(component.Id)!;
        graph.ReplaceComponent(
            current with
            {
                LivenessPath = container.Probes.FirstOrDefault(probe => probe.IsLiveness)?.Path ?? current.LivenessPath,
                ProbeUnknowns = [.. unreadChecks, .. unknownPaths],
            }
        );

        var routes = program.Entries.Where(RouteGroupSplitter.IsRequestHandler).ToArray();
        var unmatchedProbe = container.Probes.FirstOrDefault(probe => !FindProbedEndpoints(probe, program).Any());
        if (unmatchedProbe is not null && graph.GetDependencies(component.Id).Any(d => !d.CodeDependencyIds.IsEmpty))
        {
            graph.AddUnknown(
                new(
                    $"the checks behind the probe of '{component.Name}'",
                    DescribeMissingEndpoint(unmatchedProbe),
                    unmatchedProbe.At.At
                )
            );
        }

        var httpCalls =
            from probe in container.Probes
            from endpoint in FindProbedEndpoints(probe, program)
            select (Probe: probe, Endpoint: endpoint);
        var grpcCalls =
            from probe in container.GrpcProbes
            from endpoint in program.Entries
            where endpoint.AnswersGrpcProbe(probe.Path)
            select (Probe: probe with { Path = GrpcHealthService }, Endpoint: endpoint);
        var probeEdges =
            from call in httpCalls.Concat(grpcCalls)
            let probe = call.Probe
            from checkedDependency in call.Endpoint.Needs
            where checkedDependency.Level >= DependencyStrength.Unknown
            where probe.IsLiveness || !Array.TrueForAll(routes, route => MayRequire(route, checkedDependency))
            from edge in graph
                .GetDependencies(component.Id)
                .Where(d => d.CodeDependencyIds.Contains(checkedDependency.Dependency))
                .Take(1)
            orderby checkedDependency.Level descending, probe.IsLiveness descending
            select CreateProbeEdge(probe, checkedDependency, edge);

        // Run the query to completion first, because it reads the dependencies of the graph.
        foreach (var edge in probeEdges.DistinctBy(d => d.Targets[0]).ToList())
        {
            graph.AddDependency(edge);
        }

        Dependency CreateProbeEdge(ProbeDeclaration probe, ProgramEntryDependency checkedDependency, Dependency edge)
        {
            var dependencyName = graph.FindComponent(edge.Targets[0])!.Name;
            var isHard = checkedDependency.Level == DependencyStrength.Hard;
            ImmutableArray<UnknownFact> unknowns = isHard
                ? []
                :
                [
                    new UnknownFact(
                        UnknownFact.StrengthSubject,
                        $"a probe calls {probe.Path}, and {checkedDependency.Reason}",
                        probe.At.At
                    ),
                ];
            return new Dependency
            {
                From = component.Id,
                Targets = edge.Targets,
                Reaches = edge.Reaches,
                Strength = EntryDependencyResolver.ToEdgeStrength(checkedDependency.Level),
                Weakness = probe.IsLiveness
                    ? CreateLivenessWeakness(probe, component.Name, dependencyName)
                    : CreateReadinessWeakness(
                        probe,
                        component.Name,
                        dependencyName,
                        ClassifyReadiness(checkedDependency, edge, routes)
                    ),
                Evidence = [.. checkedDependency.Chain, .. edge.Evidence.Where(e => e.Layer != EvidenceLayer.Code), probe.At],
                Unknowns = unknowns,
            };
        }
    }

    private static string DescribeKind(ProbeDeclaration probe) => probe.IsLiveness ? "liveness probe" : "readiness probe";

    private static string DescribeMissingEndpoint(ProbeDeclaration probe) => $"no endpoint {probe.Path} was found in its code";

    /// <summary>Returns true if a program has a health endpoint, but nothing in its code is known to answer the probe.</summary>
    private static bool MayMissEndpoint(ProbeDeclaration probe, CodeProject program) =>
        program.WebServer is { ExtraEndpoints: not ExtraEndpoints.All } server
        && program.Entries.Any(entry => entry.Kind == EntryKind.Health)
        && !program.Entries.Any(entry => ProbePathMatcher.MayAnswer(entry, probe.Path, server));

    /// <summary>
    /// Returns the endpoints that a probe calls. Tries, in order: an endpoint with exactly the probe's path; the health endpoint
    /// with the longest path that ends the probe's path (<c>/health</c> for <c>/api/health</c>); the health endpoints whose path
    /// could not be read from the code.
    /// </summary>
    private static IEnumerable<ProgramEntry> FindProbedEndpoints(ProbeDeclaration probe, CodeProject program)
    {
        var healthEndpoints = program.Entries.Where(entry => entry.Kind == EntryKind.Health);
        var exactMatches = program.Entries.Where(entry =>
            probe.Path.Equals(GetPathOfGetEndpoint(entry), StringComparison.OrdinalIgnoreCase)
        );
        var pathBaseMatches = healthEndpoints
            .Where(entry =>
                GetPathOfGetEndpoint(entry) is { Length: > 1 } path
                && probe.Path.EndsWith(path, StringComparison.OrdinalIgnoreCase)
            )
            .OrderBy(entry => entry.Name.Length)
            .TakeLast(1)
            .Select(entry => entry with { Needs = [.. entry.Needs.Select(MarkAsInferred)] });
        var unresolvedPaths = healthEndpoints
            .Where(entry => entry.Name.Contains('{'))
            .Select(entry => entry with { Needs = [.. entry.Needs.Select(DowngradeHardToUnknown)] });
        IEnumerable<ProgramEntry>[] candidates = [exactMatches, pathBaseMatches, unresolvedPaths];
        return Array.Find(candidates, entries => entries.Any()) ?? [];
    }

    private static ProgramEntryDependency MarkAsInferred(ProgramEntryDependency dependency) =>
        dependency with
        {
            Chain = [.. dependency.Chain.Select((step, i) => step.MarkAsGuess(i == 0))],
        };

    private static ProgramEntryDependency DowngradeHardToUnknown(ProgramEntryDependency dependency) =>
        dependency.Level == DependencyStrength.Hard
            ? dependency with
            {
                Level = DependencyStrength.Unknown,
                Reason = "the code does not show the path of its health check endpoint",
            }
            : dependency;

    private static string? GetPathOfGetEndpoint(ProgramEntry entry) =>
        entry.Name.Split(' ', 2) is ["GET" or "ANY", var path] ? path : null;

    private static bool MayRequire(ProgramEntry route, ProgramEntryDependency checkedDependency) =>
        route.Needs.Any(need => need.Dependency == checkedDependency.Dependency && need.Level >= DependencyStrength.Unknown);

    /// <summary>A route with an unresolved call may require the dependency, and so may all if a library uses its client.</summary>
    private static WeaknessKind ClassifyReadiness(
        ProgramEntryDependency checkedDependency,
        Dependency edge,
        ProgramEntry[] routes
    )
    {
        var isRequired = Array.Exists(routes, route => MayRequire(route, checkedDependency));
        if (!isRequired && edge.Strength == DependencyStrength.Soft)
        {
            return WeaknessKind.ReadinessOfOptional;
        }

        var independentCount = routes.Count(route => !MayRequire(route, checkedDependency) && !route.GetUnresolvedWork().Any());
        var isUsedByLibrary = !isRequired && edge.Phase.HasFlag(UsagePhases.Request);
        return 2 * independentCount > routes.Length && !isUsedByLibrary
            ? WeaknessKind.ReadinessOfFew
            : WeaknessKind.ReadinessOfSome;
    }

    private static Weakness CreateLivenessWeakness(ProbeDeclaration probe, string program, string dependencyName)
    {
        var duration = probe.FailureSeconds is { } seconds ? $" for {seconds} s" : "";
        return new(
            WeaknessKind.Liveness,
            $"If '{dependencyName}' is down{duration}, every instance of '{program}' is restarted, because its liveness probe ({probe.Path}) checks it.",
            probe.Path == GrpcHealthService ? GrpcLivenessFix : LivenessFix
        );
    }

    private static Weakness CreateReadinessWeakness(
        ProbeDeclaration probe,
        string program,
        string dependencyName,
        WeaknessKind kind
    )
    {
        var need = kind switch
        {
            WeaknessKind.ReadinessOfOptional => "no route requires it",
            WeaknessKind.ReadinessOfFew => "most routes do not need it",
            _ => "only some routes require it",
        };
        return new(
            kind,
            $"The readiness probe of '{program}' calls {probe.Path}, which checks '{dependencyName}'. If that fails, no instance gets requests, although {need}.",
            ReadinessFix
        );
    }
}
