namespace Spof.Analysis.Ranking;

/// <summary>Finds the calls of the primary function whose destination is unknown.</summary>
internal sealed class UnresolvedPrimaryCalls(SystemModel system)
{
    private readonly ILookup<(string ProjectId, string Route), UnknownFact> _callsByRoute = (
        from project in system.Projects
        from entry in project.Entries
        from call in entry.Unknowns
        where call is { At: not null, What: not UnknownFact.OptionalCallSubject }
        select (Route: (project.Id, entry.Name), Call: call)
    ).ToLookup(pair => pair.Route, pair => pair.Call);

    /// <summary>Returns a question for each client of a package that all routes call, as one in a middleware is.</summary>
    public IEnumerable<FailureModeRow> CreateRows(PrimaryFunction function, LossCalculator losses) =>
        from use in FindCalls(function)
        where use.Call is { What: UnknownFact.PackageCallSubject, Client: not null }
        group use.Route by use.Call.Client into routes
        let loss = losses.Calculate(routes.Distinct().ToDictionary(route => route, _ => DependencyKind.Possible), kind: null)
        where loss.Possible?.Routes > 1 && function.Routes.Except(routes).All(route => route.IsJob)
        select new FailureModeRow(function.Target.Id, $"server of {routes.Key}", FailureModeStatus.Question, loss);

    /// <summary>Counts the calls of unknown methods, and those to unknown addresses without a row. Returns null if there are none.</summary>
    public UnresolvedCallCount? Count(List<PrimaryFunction> functions, List<FailureModeRow> rows)
    {
        var unknownMethods = functions.SelectMany(FindCalls);
        var namesInRows = rows.SelectMany(row => row.UnknownIds).ToHashSet();
        var unknownAddresses =
            from function in functions
            from endpoint in function.Target.Unlinked
            where endpoint.IsNamedAfterLocation() && !namesInRows.Contains(endpoint.Describe())
            from use in function.Uses.GetValueOrDefault(function.GetKey(endpoint)) ?? []
            select (Route: use.Key, Call: new UnknownFact("address", endpoint.Reason, endpoint.Evidence[0].At));

        var calls = unknownMethods.Concat(unknownAddresses).ToList();
        var isJob = calls.Select(call => call.Route).Distinct().ToLookup(route => route.IsJob);
        var lines = calls
            .GroupBy(use => (use.Call.At!.Path, use.Call.At.Line), use => use.Call)
            .OrderByDescending(line => line.Count());
        ImmutableArray<UnknownFact> sites = [.. lines.Select(line => line.First())];
        return sites.IsEmpty ? null : new(sites.Length, isJob[false].Count(), isJob[true].Count()) { Sites = sites };
    }

    /// <summary>Returns true if a primary route or job, or an internal service behind them, calls a package that was not found.</summary>
    public bool NeedRestore(PrimaryFunction function)
    {
        // A type is also missing if a build generates it, so a program counts only if it lacks a package.
        var incompletePaths = system.Gaps.Where(gap => gap.Subject == GapSubject.Packages).Select(gap => gap.At.Path).ToHashSet();
        var entriesByProjectId = system
            .Projects.Where(project => incompletePaths.Contains(project.Path))
            .SelectMany(project => project.Entries.Where(CallsMissingPackage), (project, entry) => (project.Id, Entry: entry))
            .ToLookup(pair => pair.Id, pair => pair.Entry);
        var routeNamesByServiceId = function.Routes.ToLookup(route => route.Service.Id, route => route.Route.Name);
        return function.Target.Components.Any(component =>
            component.Projects.SelectMany(id => entriesByProjectId[id]).Any(entry => IsPrimary(component.Id, entry))
        );

        bool IsPrimary(string serviceId, ProgramEntry entry) =>
            routeNamesByServiceId[serviceId].Contains(entry.Name)
            || (entry.Kind is EntryKind.Route or EntryKind.GrpcMethod && function.Uses.ContainsKey(serviceId));
    }

    private IEnumerable<(PrimaryRoute Route, UnknownFact Call)> FindCalls(PrimaryFunction function) =>
        from route in function.Routes
        join program in function.Target.Components on route.Service.Id equals program.Id
        from projectId in program.Projects
        from call in _callsByRoute[(projectId, route.Route.Name)]
        select (route, call);

    private static bool CallsMissingPackage(ProgramEntry entry) =>
        entry.Unknowns.Any(call => call is { What: not UnknownFact.OptionalCallSubject, IsInMissingPackage: true });
}
