namespace SpofAnalyzers.Entries;

/// <summary>Finds what starts work in a program, and what each needs.</summary>
internal static class EntryFacts
{
    /// <param name="code">All source that runs in the program.</param>
    /// <param name="own">Of it, the source of the project that is the program.</param>
    /// <param name="graph">An empty graph of that source, which receives the calls; null for one with the default limit.</param>
    public static IReadOnlyList<EntryFact> Extract(ProgramCode code, IReadOnlyList<SyntaxTree> own, WorkGraph? graph = null)
    {
        graph ??= new WorkGraph(code, WorkGraph.DefaultSteps);
        var work = new EntryWork(code);
        var authentication = new Authentication(code, work);
        var authorization = new Authorization(code, work, authentication);
        var guards = new RouteGuards(code, work, authorization);
        IEntrySource[] sources =
        [
            new MinimalRoutes(code, work, guards),
            new ControllerRoutes(code, work, guards),
            new RazorPages(code, work, guards),
            new WorkerEntries(code, work, guards),
            new QueuedJobs(code, work),
            new FastEndpoints(code, work, authorization),
            new HealthPages(code, work),
            new StartUp(code, work, own),
        ];
        var common = new CommonSteps(code, work, authentication);
        Dictionary<string, string> segments = new(StringComparer.Ordinal);
        Entry[] entries =
        [
            .. sources
                .SelectMany(s => s.Find())
                .Select(common.Before)
                .Select(e =>
                    e.Form is EntryForm.Route or EntryForm.Health ? e with { Name = RouteText.NameToShow(e.Name, segments) } : e
                ),
        ];
        var isCutOff = !graph.Follow(entries);

        // Before the others: the settings that they ask must not crowd out those of the entries.
        var facts = Array.ConvertAll(entries, e => new EntryFact(e, Doubted(NeedsOf(e, graph, code), e), isCutOff));
        Entry[] others = [.. new OtherCode(code, own, graph.Types).Find()];
        var areOthersCutOff = !graph.Follow(others);
        return
        [
            .. facts,
            .. others.Select(e => new EntryFact(e, NeedsOf(e, graph, code), areOthersCutOff)).Where(f => f.Needs.Count > 0),
        ];
    }

    private static List<EntryNeedFact> NeedsOf(Entry entry, WorkGraph graph, ProgramCode code)
    {
        var found = graph.NeedsOf(entry.Work);
        var needs = new List<EntryNeedFact>(entry.Asks.Count + found.Count);
        foreach (var dependency in entry.Asks)
        {
            needs.Add(AskedByItself(dependency, entry, code));
        }

        for (var level = Need.Hard; level >= Need.Start; level--)
        {
            foreach (var need in found)
            {
                if (need.Need == level && !entry.Asks.Contains(need.Dependency))
                {
                    needs.Add(FactOf(need, entry));
                }
            }
        }

        return needs;
    }

    private static EntryNeedFact AskedByItself(string dependency, Entry entry, ProgramCode code) =>
        entry is not { Form: EntryForm.Consumer, Asks.Count: > 1 } ? new(dependency, Need.Hard, null, [entry.At])
        : code.Choices.OfClient(dependency) is { } choice ? new(dependency, Need.Hard, null, [entry.At]) { When = choice }
        : new(dependency, Need.Unknown, "the messages may come from any of several brokers", [entry.At]);

    private static IReadOnlyList<EntryNeedFact> Doubted(IReadOnlyList<EntryNeedFact> needs, Entry entry) =>
        entry is { Doubt: null, MayAsk.Count: 0 }
            ? needs
            :
            [
                .. needs.Select(n =>
                    n.Need == Need.Hard && entry.Doubt is { } doubt ? n with { Need = Need.Unknown, Reason = doubt } : n
                ),
                .. entry
                    .MayAsk.Except(needs.Select(n => n.Dependency))
                    .Select(id => new EntryNeedFact(id, Need.Unknown, "a health check may call it", [entry.At])),
            ];

    private static EntryNeedFact FactOf(FoundNeed found, Entry entry)
    {
        var places = new SyntaxNode[found.Way.Length + 1];
        places[0] = entry.At;
        var (weakest, last) = (default(Link), found.Way.First);
        for (var way = found.Way; way is not null; way = way.Rest)
        {
            last = way.First;
            places[places.Length - way.Length] = last.At;
            weakest ??= last.Need == found.Need ? last : null;
        }

        return found.When == SettingChoice.Several
            ? new(
                found.Dependency,
                Need.Unknown,
                ("it depends on several settings: " + string.Join(", ", SettingsOn(found.Way).Distinct())).TrimEnd(' ', ':'),
                places
            )
            {
                Route = last.Route,
            }
            : new(found.Dependency, found.Need, weakest?.Reason, places) { When = found.When, Route = last.Route };
    }

    private static IEnumerable<string> SettingsOn(Way? way)
    {
        for (; way is not null; way = way.Rest)
        {
            if (way.First.When is { Key: { Length: > 0 } key })
            {
                yield return key;
            }
        }
    }
}
