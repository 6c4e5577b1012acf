namespace Spof.Linking;

/// <summary>Applies an entry under <c>links</c> to the <c>routes</c> that it lists.</summary>
/// <param name="graph">The graph to change.</param>
/// <param name="callerId">The component that has the routes.</param>
/// <param name="serverId">Its dependency.</param>
internal sealed class StatedRoutes(TargetGraph graph, string callerId, string serverId)
{
    private CodeProject? Program => graph.GetProgram(graph.FindComponent(callerId)!);

    /// <summary>Returns true if a pattern matches routes, and the files show that all of them require the server.</summary>
    public bool IsRequired(string pattern)
    {
        var clientIds = graph
            .GetDependencies(callerId)
            .Where(edge =>
                IsCallOfServer(edge) && edge.Strength == DependencyStrength.Hard && edge.Evidence.GetBasis() == PremiseBasis.Read
            )
            .SelectMany(edge => edge.CodeDependencyIds)
            .ToHashSet();
        var routes = Program?.Entries.Where(entry => IsSelected(entry, pattern)).ToList() ?? [];
        return pattern != LinkSetting.AllRoutes
            && routes.Count > 0
            && routes.TrueForAll(route =>
                route.Needs.Any(call => call.Level == DependencyStrength.Hard && clientIds.Contains(call.Dependency))
            );
    }

    /// <summary>Makes the routes that match a pattern require the server. Returns false if none matches.</summary>
    public bool Require(string pattern, Evidence evidence)
    {
        var edge = new Dependency
        {
            From = callerId,
            Targets = [serverId],
            Strength = DependencyStrength.Hard,
            IsStrengthConfigured = true,
            Evidence = [evidence],
        };
        if (pattern is LinkSetting.AllRoutes or LinkSetting.Startup)
        {
            graph.AddDependency(pattern == LinkSetting.Startup ? edge with { Phase = UsagePhases.Startup } : edge);
            return true;
        }

        if (Program?.Entries.Any(entry => IsSelected(entry, pattern)) != true)
        {
            return false;
        }

        var call = new ProgramEntryDependency(
            $"{callerId}@{serverId}",
            DependencyStrength.Hard,
            AccessModes.Both,
            Reason: null,
            Chain: []
        );
        graph.SetProgram(callerId, Update(Program, pattern, calls => calls.Prepend(call)));
        graph.UpdateReportedPrograms(callerId, program =>
            Update(program, pattern, calls => calls.Prepend(call with { Dependency = graph.FindComponent(serverId)!.Name }))
        );
        graph.AddDependency(edge with { CodeDependencyIds = [call.Dependency] });
        return true;
    }

    /// <summary>Makes the calls of the routes that match a pattern soft, or removes them. Returns false if they have none.</summary>
    public bool Weaken(string pattern, bool isRemoved)
    {
        var edges = graph.GetDependencies(callerId).Where(IsCallOfServer).ToList();
        var clientIds = edges.SelectMany(edge => edge.CodeDependencyIds).ToHashSet();
        if (pattern == LinkSetting.Startup)
        {
            graph.ReplaceDependencies(edge => IsCallOfServer(edge) ? RemoveStartupPhase(edge) : edge);
            graph.UpdateReportedPrograms(callerId, WeakenReportedCalls);
            return edges.Exists(edge => edge.Phase.HasFlag(UsagePhases.Startup));
        }

        if (
            Program?.Entries.Any(entry =>
                IsSelected(entry, pattern) && entry.Needs.Any(call => clientIds.Contains(call.Dependency))
            ) != true
        )
        {
            return false;
        }

        graph.SetProgram(callerId, Update(Program, pattern, calls => calls.Select(WeakenCall)));
        graph.UpdateReportedPrograms(callerId, WeakenReportedCalls);
        return true;

        CodeProject WeakenReportedCalls(CodeProject program) =>
            Update(program, pattern, calls => calls.Select(WeakenCall).Where(call => !call.IsDisabled)) with
            {
                DeniedDependencies = [.. program.DeniedDependencies.Union(clientIds)],
            };

        ProgramEntryDependency WeakenCall(ProgramEntryDependency call) =>
            clientIds.Contains(call.Dependency)
                ? call with
                {
                    Level = DependencyStrength.Soft,
                    IsDisabled = isRemoved,
                    Reason = CorrectedClients.SoftReason,
                }
                : call;
    }

    private static Dependency? RemoveStartupPhase(Dependency edge) =>
        edge.Phase == UsagePhases.Startup ? null : edge with { Phase = edge.Phase & ~UsagePhases.Startup };

    private static bool IsSelected(ProgramEntry entry, string pattern) =>
        pattern == LinkSetting.Startup
            ? entry.Kind == EntryKind.Startup
            : RouteGroupSplitter.IsRequestHandler(entry) && RouteGroupSplitter.MatchesRoute(pattern, entry.Name);

    private static CodeProject Update(
        CodeProject program,
        string pattern,
        Func<IEnumerable<ProgramEntryDependency>, IEnumerable<ProgramEntryDependency>> change
    ) =>
        program with
        {
            Entries =
            [
                .. program.Entries.Select(entry =>
                    IsSelected(entry, pattern) ? entry with { Needs = [.. change(entry.Needs)] } : entry
                ),
            ],
        };

    private bool IsCallOfServer(Dependency edge) => edge.From == callerId && edge.Targets.Contains(serverId);
}
