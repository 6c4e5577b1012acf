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
        reached.ExceptWith(
            graph
                .Declaration.Workloads.Where(w => w.Role != WorkloadRole.Service)
                .Select(w => graph.FindComponent(w.Id)?.Id)
                .OfType<string>()
        );
        var wholeProgramEntryIds = entryPoints
            .Where(e => e.Kind is EntryPointKind.Consumer or EntryPointKind.ScheduledJob or EntryPointKind.Root)
            .Select(e => e.ComponentId)
            .ToHashSet(StringComparer.Ordinal);
        return from component in graph.Components
            let program = graph.GetProgram(component)
            where
                program is not null
                && reached.Contains(component.Id)
                && (
                    !wholeProgramEntryIds.Contains(component.Id)
                    || program.Entries.Any(e => RouteGroupSplitter.IsRequestHandler(e) && e.Kind != EntryKind.Other)
                )
            let work = program
                .Entries.Where(e => e.Needs.Any(n => n.Level > DependencyImpact.Soft && IsBackgroundWork(e, n, component)))
                .ToArray()
            where work.Length > 0
            select (component, work);

        // A hosted service is a consumer if its call path to a broker passes through a file that receives messages.
        bool IsBackgroundWork(ProgramEntry entry, ProgramEntryDependency need, Component component) =>
            entry.Kind is EntryKind.Consumer or EntryKind.Job
            || (
                entry.Kind == EntryKind.Background
                && IsReachedThroughConsumer(need, graph.GetProgram(component)!)
                && graph
                    .GetDependencies(component.Id)
                    .Where(d => d.CodeDependencyIds.Contains(need.Dependency))
                    .SelectMany(d => d.Targets)
                    .Any(IsBroker)
            );

        bool IsBroker(string id) =>
            graph.FindComponent(id)?.Kind == ComponentKind.Broker
            || (
                graph.FindComponent(id)?.Kind == ComponentKind.Route
                && graph
                    .GetDependencies(id)
                    .SelectMany(d => d.Targets)
                    .Any(t => graph.FindComponent(t)?.Kind == ComponentKind.Broker)
            );
    }

    /// <summary>Returns true if the call path to a dependency passes through a file that receives messages.</summary>
    public static bool IsReachedThroughConsumer(ProgramEntryDependency need, CodeProject program) =>
        program.Messages.Any(m => !m.IsSent && need.Chain.Any(step => step.At.Path == m.At.At.Path));
}
