namespace SpofAnalyzers.Entries;

/// <summary>
/// All work that some entries lead to, each piece read once however many entries pass it, and what each piece needs in the end. The cost grows with
/// the code, not with entries times dependencies.
/// </summary>
internal sealed class WorkGraph(ProgramCode code)
{
    /// <summary>More than a large program has; what lies behind is not followed.</summary>
    private const int MaxWork = 100_000;

    private readonly WorkLinks _reader = new(code);
    private readonly HashSet<Work> _read = [];
    private readonly Dictionary<Work, List<(Work From, Link Link)>> _leadsHere = [];
    private readonly List<(Work Work, Link Link)> _asking = [];
    private NeedSpread[]? _needs;

    /// <summary>The types of ours whose code is among the work, or that are made for it.</summary>
    public HashSet<DeclaredType?> Types { get; } = [];

    /// <summary>Adds all that the entries lead to.</summary>
    /// <returns>False when there was more than could be followed.</returns>
    public bool Follow(IEnumerable<Entry> entries)
    {
        _needs = null;
        var open = new Queue<Work>(entries.SelectMany(e => e.Work).Where(_read.Add));
        while (open.Count > 0 && _read.Count - open.Count < MaxWork)
        {
            var work = open.Dequeue();
            Types.Add((work.Made ?? work.Body!.This)?.Declared);
            Types.Add(work.Body?.Owner?.Declared);
            foreach (var link in _reader.Read(work))
            {
                if (link.When == SettingChoice.Never)
                {
                    continue;
                }

                (link.Next is null ? _asking : _leadsHere.GetOrAdd(link.Next, static _ => new(1))).Add((work, link));
                if (link.Next is not null && _read.Add(link.Next))
                {
                    open.Enqueue(link.Next);
                }
            }
        }

        return open.Count == 0 && _read.Count <= MaxWork;
    }

    /// <summary>What the given work needs, the strongest way to each dependency; where a setting decides about a stronger one, that too.</summary>
    public List<FoundNeed> NeedsOf(IReadOnlyList<Work> works)
    {
        var found = new List<FoundNeed>();
        foreach (var spread in _needs ??= [.. _asking.GroupBy(l => (l.Link.Dependency!, l.Link.Route)).Select(group => new NeedSpread(group, _leadsHere))])
        {
            spread.AddNeedsOf(works, found);
        }

        return found;
    }
}
