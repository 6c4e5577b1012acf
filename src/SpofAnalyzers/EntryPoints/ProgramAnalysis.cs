namespace SpofAnalyzers.EntryPoints;

/// <summary>Finds the entry points of a program and their dependencies.</summary>
internal static class ProgramAnalysis
{
    /// <summary>Evaluates the startup code, then each entry point, then the failure of each remote call.</summary>
    /// <param name="graph">An empty call graph of the program.</param>
    /// <param name="complete">Adjusts the entry points before their dependencies are determined; null to keep them.</param>
    public static IReadOnlyList<EntryResult> Run(CallGraph graph, Func<IReadOnlyList<Entry>, IEnumerable<Entry>>? complete = null)
    {
        var views = new RazorViews(graph);
        graph.Intrinsics.Add(views);
        graph.Log.ObservedNames.UnionWith(QueuedJobs.MethodNames.Concat(MessageUses.GetMethodNames(graph.Dependencies.Models)));
        var startup = Startup.Evaluate(graph);
        var web = new WebApplicationModel(graph);
        List<Entry> entries =
        [
            .. HostedServices.Find(graph, startup),
            .. MinimalApis.Find(web),
            .. new Controllers(web).Find(),
            .. RazorPages.Find(web, views),
            .. BlazorPages.Find(web, views),
            .. FastEndpoints.Find(web),
            .. RemoteMethods.Find(web),
            .. HealthEndpoints.Find(web),
            .. Consumers.Find(graph),
            .. AzureFunctions.Find(graph),
        ];
        graph.Dispatcher.Delegates.Resolve();
        entries.AddRange(QueuedJobs.Find(graph));
        entries.ForEach(web.Pipeline.AddTo);
        entries = [.. entries.Select(web.CompleteName)];
        entries.AddRange(startup is null ? [] : [startup]);
        graph.Dispatcher.Delegates.Resolve();
        entries.AddRange(UnreachedClasses.Find(graph));
        graph.Dispatcher.Delegates.Resolve();

        var flow = new ExceptionFlow(graph);
        return
        [
            .. (complete?.Invoke(entries) ?? entries)
                .Select(entry => entry with { Condition = entry.Condition.Assume(graph.HostCondition).GetPossibleSettings() })
                .Where(entry => !entry.Condition.IsFalse)
                .Select(entry => EntryDependencies.Collect(entry, flow))
                .OfType<EntryResult>(),
        ];
    }
}
