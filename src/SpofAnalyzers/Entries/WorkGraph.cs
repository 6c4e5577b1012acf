namespace SpofAnalyzers.Entries;

/// <summary>
/// All work that some entries lead to, each piece read once however many entries pass it, and what each piece needs in the end. The cost grows with
/// the code, not with entries times dependencies.
/// </summary>
internal sealed class WorkGraph
{
    /// <summary>More than a large program has; what lies behind is not followed.</summary>
    private const int MaxWork = 100_000;

    private readonly HashSet<Work> _read = [];
    private readonly Dictionary<Work, List<(Work From, Link Link)>> _leadsHere = [];
    private readonly NeedSpread[] _needs;

    public WorkGraph(ProgramCode code, IEnumerable<Work> starts)
    {
        var reader = new WorkLinks(code);
        var asking = new List<(Work Work, Link Link)>();
        var open = new Queue<Work>(starts);
        while (open.Count > 0)
        {
            var work = open.Dequeue();
            if (_read.Contains(work))
            {
                continue;
            }

            if (_read.Count >= MaxWork)
            {
                IsCutOff = true;
                break;
            }

            _read.Add(work);
            foreach (var link in reader.Read(work))
            {
                if (link.When == SettingChoice.Never)
                {
                    continue;
                }

                if (link.Next is { } next)
                {
                    _leadsHere.GetOrAdd(next, static _ => []).Add((work, link));
                    open.Enqueue(next);
                }
                else
                {
                    asking.Add((work, link));
                }
            }
        }

        _needs = [.. asking.GroupBy(l => (l.Link.Dependency!, l.Link.Route)).Select(group => new NeedSpread(group, _leadsHere))];
    }

    /// <summary>True when there was more than could be followed.</summary>
    public bool IsCutOff { get; }

    /// <summary>The types of ours whose code is among the work, or that are made for it.</summary>
    public HashSet<DeclaredType> Types =>
        [.. _read.Select(w => (w.Made ?? w.Body!.This)?.Declared).Concat(_read.Select(w => w.Body?.Owner?.Declared)).OfType<DeclaredType>()];

    /// <summary>What the given work needs, the strongest way to each dependency; where a setting decides about a stronger one, that too.</summary>
    public IEnumerable<FoundNeed> NeedsOf(IReadOnlyList<Work> works) => _needs.SelectMany(n => n.NeedsOf(works));
}
