namespace Spof.Linking;

/// <summary>
/// Finds the consumers and jobs of programs that also serve requests. Requests keep working when these fail, so no other entry
/// point reveals the failure.
/// </summary>
internal static class WorkBesideRequests
{
    public static IEnumerable<(Component Program, ProgramEntry[] Entries)> Find(
        TargetGraph graph,
        ImmutableArray<EntryPoint> entryPoints
    )
    {
        var reached = new ReachedComponents(graph).From(entryPoints.Select(e => e.ComponentId));
        reached.ExceptWith(
            graph
                .Declaration.Workloads.Where(w => w.Role != WorkloadRole.Service)
                .Select(w => graph.Find(w.Id)?.Id)
                .OfType<string>()
        );
        var wholes = entryPoints
            .Where(e => e.Kind is EntryPointKind.Consumer or EntryPointKind.ScheduledJob or EntryPointKind.Root)
            .Select(e => e.ComponentId)
            .ToHashSet(StringComparer.Ordinal);
        return from component in graph.Components
            let program = graph.ProgramOf(component)
            where
                program is not null
                && reached.Contains(component.Id)
                && (
                    !wholes.Contains(component.Id)
                    || program.Entries.Any(e => RouteGroups.AnswersRequests(e) && e.Kind != EntryKind.Other)
                )
            let work = program.Entries.Where(e => e.Needs.Any(n => n.Level > NeedLevel.Soft && IsWork(e, n, component))).ToArray()
            where work.Length > 0
            select (component, work);

        // A hosted service is a consumer if its call path to a broker passes through a file that receives messages.
        bool IsWork(ProgramEntry entry, EntryNeed need, Component component) =>
            entry.Kind is EntryKind.Consumer or EntryKind.Job
            || (
                entry.Kind == EntryKind.Background
                && PassesConsumer(need, graph.ProgramOf(component)!)
                && graph
                    .DependenciesOf(component.Id)
                    .Where(d => d.Code.Contains(need.Dependency))
                    .SelectMany(d => d.Targets)
                    .Any(IsBroker)
            );

        bool IsBroker(string id) =>
            graph.Find(id)?.Kind == ComponentKind.Broker
            || (
                graph.Find(id)?.Kind == ComponentKind.Route
                && graph.DependenciesOf(id).SelectMany(d => d.Targets).Any(t => graph.Find(t)?.Kind == ComponentKind.Broker)
            );
    }

    /// <summary>Returns true if the call path to a dependency passes through a file that receives messages.</summary>
    public static bool PassesConsumer(EntryNeed need, CodeProject program) =>
        program.Messages.Any(m => !m.IsSent && need.Chain.Any(step => step.At.Path == m.At.At.Path));
}
