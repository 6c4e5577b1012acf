namespace Spof.Linking;

/// <summary>
/// Finds the consumers and jobs of programs that also serve requests. Requests keep working when these fail, so no other entry
/// point reveals the failure.
/// </summary>
internal static class BackgroundWorkFinder
{
    public static IEnumerable<(Component Program, ProgramEntry[] Entries)> FindBackgroundWork(
        TargetGraph graph,
        ImmutableArray<EntryPoint> entryPoints
    )
    {
        var reached = new ComponentReachability(graph).GetReachableIds(entryPoints.Select(e => e.ComponentId));
        var nonServiceIds = graph
            .Declaration.Workloads.Where(w => w.Role != WorkloadRole.Service)
            .Select(w => graph.FindComponent(w.Id)?.Id)
            .OfType<string>();
        reached.ExceptWith(nonServiceIds);
        var wholeProgramEntryIds = entryPoints
            .Where(e => e.Kind is EntryPointKind.Consumer or EntryPointKind.ScheduledJob or EntryPointKind.Root)
            .Select(e => e.ComponentId)
            .ToHashSet(StringComparer.Ordinal);
        return graph
            .Components.Select(c => (Program: c, Entries: FindBackgroundEntries(c)))
            .Where(work => work.Entries.Length > 0);

        ProgramEntry[] FindBackgroundEntries(Component component)
        {
            if (graph.GetProgram(component) is not { } program || !reached.Contains(component.Id))
            {
                return [];
            }

            if (wholeProgramEntryIds.Contains(component.Id) && !HandlesRequests(program))
            {
                return [];
            }

            return
            [
                .. program.Entries.Where(e =>
                    e is { Kind: EntryKind.Consumer or EntryKind.Job, Unknowns.IsEmpty: false }
                    || e.Needs.Any(n => n.Level > DependencyStrength.Soft && IsBackgroundWork(e, n, component))
                ),
            ];
        }

        static bool HandlesRequests(CodeProject program) =>
            program.Entries.Any(e => RouteGroupSplitter.IsRequestHandler(e) && e.Kind != EntryKind.Other);

        bool IsBackgroundWork(ProgramEntry entry, ProgramEntryDependency dependency, Component component)
        {
            if (entry is { Kind: EntryKind.Consumer or EntryKind.Job } or { Kind: EntryKind.Background, IsRepeated: false })
            {
                return true;
            }

            // A hosted service is a consumer if its call path to a broker passes through a file that receives messages.
            if (entry.Kind != EntryKind.Background || !IsReachedThroughConsumer(dependency, graph.GetProgram(component)!))
            {
                return false;
            }

            return graph
                .GetDependencies(component.Id)
                .Where(d => d.CodeDependencyIds.Contains(dependency.Dependency))
                .SelectMany(d => d.Targets)
                .Any(id => IsBroker(id) || IsRouteToBroker(id));
        }

        bool IsBroker(string id) => graph.FindComponent(id)?.Kind == ComponentKind.Broker;

        bool IsRouteToBroker(string id) =>
            graph.FindComponent(id)?.Kind == ComponentKind.Route
            && graph.GetDependencies(id).SelectMany(d => d.Targets).Any(IsBroker);
    }

    /// <summary>Returns true if the call path to a dependency passes through a file that receives messages.</summary>
    public static bool IsReachedThroughConsumer(ProgramEntryDependency dependency, CodeProject program) =>
        program.Messages.Any(m => !m.IsSent && dependency.Chain.Any(step => step.At.Path == m.At.At.Path));
}
