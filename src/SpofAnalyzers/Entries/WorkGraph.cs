namespace SpofAnalyzers.Entries;

/// <summary>
/// All work that some entries lead to, each piece read once however many entries pass it, and what each piece needs in the end. The cost grows with
/// the code, not with entries times dependencies.
/// </summary>
/// <param name="code">All source that runs in the program.</param>
/// <param name="maxSteps">The limit on steps. A generic method costs steps once for each list of type arguments that it is called with.</param>
internal sealed class WorkGraph(ProgramCode code, long maxSteps)
{
    /// <summary>The limit outside of a scan, where no budget sets one. It is more than a large program needs.</summary>
    public const long DefaultSteps = 10_000_000;

    private const int StepsOfWork = 20;
    private const int StepsOfLink = 10;
    private const int CharactersAStep = 16;

    private readonly WorkLinks _reader = new(code);
    private readonly Dictionary<Work, WorkNode> _nodes = [];
    private readonly List<(WorkNode From, Link Link)> _asking = [];
    private bool _isMarked;
    private long _steps;

    /// <summary>True if the limit on steps left some calls unread.</summary>
    public bool IsCutOff { get; private set; }

    /// <summary>The types of ours whose code is among the work, or that are made for it.</summary>
    public HashSet<Identity> Types { get; } = [];

    /// <summary>Adds all that the entries lead to.</summary>
    /// <returns>False when there was more than could be followed.</returns>
    public bool Follow(IEnumerable<Entry> entries)
    {
        var open = new Queue<WorkNode>();
        foreach (var work in entries.SelectMany(e => e.Work))
        {
            NodeOf(work, open);
        }

        while (open.Count > 0 && _steps < maxSteps)
        {
            var node = open.Dequeue();
            var work = node.Work;
            _steps += StepsOfWork + ((work.Body?.Code.Span.Length ?? 0) / CharactersAStep);
            Types.Add(new((work.Made ?? work.Body?.This)?.Declared));
            Types.Add(new(work.Body?.Owner?.Declared));
            foreach (var link in _reader.Read(work))
            {
                _steps += StepsOfLink;
                if (link.When != SettingChoice.Never)
                {
                    var next = link.Next is null ? null : NodeOf(link.Next, open);
                    (next?.LeadsHere ?? _asking).Add((node, link));
                    _isMarked &= next is { Ways: null }; // Most of what comes later leads to no dependency.
                }
            }
        }

        IsCutOff |= open.Count > 0;
        return !IsCutOff;
    }

    /// <summary>What the given work needs, the strongest way to each dependency, in the order of their ids; where a setting decides about a stronger one, that too.</summary>
    public List<FoundNeed> NeedsOf(IReadOnlyList<Work> works)
    {
        Mark();
        var all = new List<(Way Way, int Work)>();
        for (var i = 0; i < works.Count; i++)
        {
            for (var way = _nodes[works[i]].Ways; way is not null; way = way.Other)
            {
                all.Add((way, i));
            }
        }

        all.Sort(static (a, b) => Rank(a).CompareTo(Rank(b)));
        var (found, ofOne) = (new List<FoundNeed>(), new List<Way>());
        for (var i = 0; i < all.Count; i++)
        {
            var search = all[i].Way.Search;
            if (i == 0 || !ReferenceEquals(all[i - 1].Way.Search, search))
            {
                ofOne.Add(all[i].Way);
            }

            if (i + 1 == all.Count || all[i + 1].Way.Search.Spread != search.Spread)
            {
                search.Spread.AddNeeds(ofOne, found);
                ofOne.Clear();
            }
        }

        return found;
    }

    /// <summary>By what is searched for; then the strongest first, and of equal ones that of the earlier work.</summary>
    private static (int, int, int, int) Rank((Way Way, int Work) found) =>
        (found.Way.Search.Spread.Number, found.Way.Search.Number, -(int)found.Way.Need, found.Work);

    private WorkNode NodeOf(Work work, Queue<WorkNode> open)
    {
        if (!_nodes.TryGetValue(work, out var node))
        {
            _nodes.Add(work, node = new(work));
            open.Enqueue(node);
        }

        return node;
    }

    private void Mark()
    {
        if (_isMarked)
        {
            return;
        }

        _isMarked = true;
        foreach (var node in _nodes.Values)
        {
            node.Ways = null;
        }

        foreach (
            var spread in _asking
                .GroupBy(l => (l.Link.Dependency, l.Link.Route))
                .OrderBy(links => links.Key.Dependency, StringComparer.Ordinal)
                .Select((links, i) => new NeedSpread(i, code.Clients.Find(links.Key.Dependency!)?.Server, [.. links]))
        )
        {
            spread.Mark();
        }
    }
}
