namespace SpofAnalyzers.Entries;

/// <summary>Finds what starts work in a program, and what each needs.</summary>
internal static class EntryFacts
{
    /// <param name="code">All source that runs in the program.</param>
    /// <param name="own">Of it, the source of the project that is the program.</param>
    public static IReadOnlyList<EntryFact> Extract(ProgramCode code, IReadOnlyList<SyntaxTree> own)
    {
        var work = new EntryWork(code);
        IEntrySource[] sources =
            [
                new MinimalRoutes(code, work), new ControllerRoutes(code, work), new RazorPages(code, work), new WorkerEntries(code, work), new QueuedJobs(code, work),
                new FastEndpoints(code, work), new HealthPages(code, work), new StartUp(code, work, own)];
        var common = new CommonSteps(code, work);
        Entry[] entries = [.. sources.SelectMany(s => s.Find()).Select(common.Before)
            .Select(e => e.Form is EntryForm.Route or EntryForm.Health ? e with { Name = RouteText.NameToShow(e.Name) } : e)];
        var graph = new WorkGraph(code, entries.SelectMany(e => e.Work));
        Entry[] others = [.. new OtherCode(code, own, graph.Types).Find()];
        var further = new WorkGraph(code, others.SelectMany(e => e.Work));
        return
        [
            .. entries.Select(e => new EntryFact(e, Doubted(NeedsOf(e, graph, code), e), graph.IsCutOff)),
            .. others.Select(e => new EntryFact(e, NeedsOf(e, further, code), further.IsCutOff)).Where(f => f.Needs.Count > 0),
        ];
    }

    private static IReadOnlyList<EntryNeedFact> NeedsOf(Entry entry, WorkGraph graph, ProgramCode code) =>
    [
        .. entry.Asks.Select(a => entry is not { Form: EntryForm.Consumer, Asks.Count: > 1 } ? new EntryNeedFact(a, Need.Hard, null, [entry.At.GetLocation()])
            : code.Choices.OfClient(a) is { } choice ? new EntryNeedFact(a, Need.Hard, null, [entry.At.GetLocation()]) { When = choice }
            : new EntryNeedFact(a, Need.Unknown, "nothing that was read tells which of several brokers its messages come from", [entry.At.GetLocation()])),
        .. graph.NeedsOf(entry.Work).Where(n => !entry.Asks.Contains(n.Dependency))
            .OrderByDescending(n => n.Need).ThenBy(n => n.Dependency, StringComparer.Ordinal).Select(n => FactOf(n, entry)),
    ];

    private static IReadOnlyList<EntryNeedFact> Doubted(IReadOnlyList<EntryNeedFact> needs, Entry entry) => entry is { Doubt: null, MayAsk.Count: 0 } ? needs :
    [
        .. needs.Select(n => n.Need == Need.Hard && entry.Doubt is { } doubt ? n with { Need = Need.Unknown, Reason = doubt } : n),
        .. entry.MayAsk.Except(needs.Select(n => n.Dependency))
            .Select(id => new EntryNeedFact(id, Need.Unknown, "nothing that was read tells whether one of its checks asks it", [entry.At.GetLocation()])),
    ];

    private static EntryNeedFact FactOf(FoundNeed found, Entry entry)
    {
        IReadOnlyList<Location> way = [entry.At.GetLocation(), .. found.Way.Select(l => l.At.GetLocation())];
        var isSeveral = found.When == SettingChoice.Several;
        var reason = isSeveral ? "several settings decide: " + string.Join(", ", found.Way.Select(l => l.When?.Key).Where(k => !string.IsNullOrEmpty(k)).Distinct())
            : found.Way.FirstOrDefault(l => l.Need == found.Need)?.Reason;
        return new(found.Dependency, isSeveral ? Need.Unknown : found.Need, reason, way) { When = isSeveral ? null : found.When, Route = found.Way[found.Way.Count - 1].Route };
    }
}
