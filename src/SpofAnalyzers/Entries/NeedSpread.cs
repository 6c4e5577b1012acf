namespace SpofAnalyzers.Entries;

/// <summary>What some work needs of a dependency.</summary>
/// <param name="Dependency">Its id.</param>
/// <param name="Need">How much it is needed.</param>
/// <param name="When">What a setting has to be for that; null where no setting has a say.</param>
/// <param name="Way">The strongest way there, link by link.</param>
internal sealed record FoundNeed(string Dependency, Need Need, SettingChoice? When, List<Link> Way);

/// <summary>How much all work needs one dependency; of another program, one of its routes.</summary>
internal sealed class NeedSpread
{
    /// <summary>Settings that are told apart; more decide together.</summary>
    private const int MaxChoices = 24;

    private readonly string _dependency;
    private readonly Dictionary<Work, List<(Work From, Link Link)>> _leadsHere;

    /// <summary>By what a setting has to be; the first one is for all ways where none has a say, the last for all ways whatever the settings are.</summary>
    private readonly List<(SettingChoice? When, Dictionary<Work, (Need Need, Link Link)> Ways)> _spreads = [];

    /// <param name="asking">The links that ask the dependency.</param>
    /// <param name="leadsHere">For each piece of work the links that lead to it.</param>
    public NeedSpread(IEnumerable<(Work Work, Link Link)> asking, Dictionary<Work, List<(Work From, Link Link)>> leadsHere)
    {
        _leadsHere = leadsHere;
        var links = asking.ToArray();
        _dependency = links[0].Link.Dependency!;
        var choices = new HashSet<SettingChoice>();
        var all = Spread(links, l =>
        {
            if (l.When is { } choice)
            {
                choices.Add(choice);
            }

            return true;
        });
        if (choices.Count == 0)
        {
            _spreads.Add((null, all));
            return;
        }

        _spreads.Add((null, Spread(links, l => l.When is null)));
        _spreads.AddRange(choices.Where(c => c != SettingChoice.Several).OrderBy(c => c.Key, StringComparer.Ordinal).ThenBy(c => c.Text, StringComparer.Ordinal).Take(MaxChoices)
            .Select(c => ((SettingChoice?)c, Spread(links, l => l.When is null || l.When == c))));
        _spreads.Add((SettingChoice.Several, all));
    }

    /// <summary>What the work needs whatever the settings are, and where one of them, or several together, say that it needs more.</summary>
    public void AddNeedsOf(IReadOnlyList<Work> works, List<FoundNeed> found)
    {
        if (_spreads is not [var only])
        {
            found.AddRange(NeedsBySettings(works));
        }
        else if (Strongest(works, null, only.Ways) is { } need)
        {
            found.Add(need);
        }
    }

    private IEnumerable<FoundNeed> NeedsBySettings(IReadOnlyList<Work> works)
    {
        FoundNeed[] all = [.. _spreads.Select(s => Strongest(works, s.When, s.Ways)).OfType<FoundNeed>()];
        var chosen = Array.FindAll(all, n => n.When is not null && n.When != SettingChoice.Several);

        // Where each value of a setting leads there, it has no say.
        var always = chosen.GroupBy(n => n.When!.Key, StringComparer.OrdinalIgnoreCase)
            .Where(g => g.Select(n => n.When!.Otherwise).Aggregate((a, b) => a.And(b)) == SettingChoice.Never).Select(g => g.OrderBy(n => n.Need).First() with { When = null });
        var sure = all.Where(n => n.When is null).Concat(always).OrderByDescending(n => n.Need).FirstOrDefault();
        FoundNeed[] known = [.. new[] { sure }.OfType<FoundNeed>(), .. chosen.Where(n => sure is null || n.Need > sure.Need)];
        return known.Concat(all.Where(n => n.When == SettingChoice.Several && Array.TrueForAll(known, k => n.Need > k.Need)));
    }

    private FoundNeed? Strongest(IReadOnlyList<Work> works, SettingChoice? when, Dictionary<Work, (Need Need, Link Link)> ways)
    {
        var best = default((Need Need, Link? Link));
        for (var i = 0; i < works.Count; i++)
        {
            if (ways.TryGetValue(works[i], out var way) && (best.Link is null || way.Need > best.Need))
            {
                best = way;
            }
        }

        if (best.Link is not { } link)
        {
            return null;
        }

        List<Link> links = [link];
        while (link.Next is { } next)
        {
            links.Add(link = ways[next].Link);
        }

        return new FoundNeed(_dependency, best.Need, when, links);
    }

    /// <summary>From the calls that ask the dependency back to all that leads there, strongest ways first: each piece of work is settled once.</summary>
    private Dictionary<Work, (Need Need, Link Link)> Spread(IEnumerable<(Work Work, Link Link)> asking, Func<Link, bool> counts)
    {
        var ways = new Dictionary<Work, (Need Need, Link Link)>();
        var open = new Queue<(Work Work, Link Link)>[(int)Need.Hard + 1];
        for (var i = 0; i < open.Length; i++)
        {
            open[i] = new();
        }

        foreach (var (work, link) in asking.Where(a => counts(a.Link)))
        {
            open[(int)link.Need].Enqueue((work, link));
        }

        for (var need = Need.Hard; need >= Need.Start; need--)
        {
            while (open[(int)need].Count > 0)
            {
                var (work, link) = open[(int)need].Dequeue();
                if (ways.ContainsKey(work))
                {
                    continue;
                }

                ways.Add(work, (need, link));
                if (_leadsHere.TryGetValue(work, out var before))
                {
                    foreach (var (from, leading) in before.Where(b => counts(b.Link)))
                    {
                        open[Math.Min((int)need, (int)leading.Need)].Enqueue((from, leading));
                    }
                }
            }
        }

        return ways;
    }
}
