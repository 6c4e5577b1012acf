namespace SpofAnalyzers.Entries;

/// <summary>What some work needs of a dependency.</summary>
/// <param name="When">What a setting has to be for that; null where no setting has a say.</param>
/// <param name="Way">The strongest way there.</param>
internal sealed record FoundNeed(SettingChoice? When, Way Way)
{
    public string Dependency => Way.Search.Spread.Dependency;

    public Need Need => Way.Need;
}

/// <summary>How much all work needs one dependency; of another program, one of its routes.</summary>
/// <param name="number">Its place among all of a program.</param>
/// <param name="server">What kind of server it is.</param>
/// <param name="asking">The links that ask the dependency.</param>
internal sealed class NeedSpread(int number, string? server, (WorkNode From, Link Link)[] asking)
{
    /// <summary>Settings that are told apart; more decide together.</summary>
    private const int MaxChoices = 24;

    private readonly HashSet<SettingChoice> _choices = [];

    public int Number { get; } = number;

    /// <summary>Id of the dependency.</summary>
    public string Dependency { get; } = asking[0].Link.Dependency!;

    /// <summary>
    /// Leaves ways at all work that leads to the dependency: one whatever the settings are; and where they have a say, one on which none has, and one for each choice.
    /// </summary>
    public void Mark()
    {
        Spread(new(this, 0, SettingChoice.Several));
        if (_choices.Count > 0)
        {
            var apart = _choices
                .Where(c => c != SettingChoice.Several)
                .OrderBy(c => c.Key, StringComparer.Ordinal)
                .ThenBy(c => c.Text, StringComparer.Ordinal)
                .Take(MaxChoices);
            apart.Prepend(null).Select((when, i) => new Search(this, i + 1, when)).ToList().ForEach(Spread);
        }
    }

    /// <summary>What work needs whatever the settings are, and where one of them, or several together, say that it needs more.</summary>
    /// <param name="ways">Its strongest way of each search, in their order.</param>
    /// <param name="found">Takes the needs.</param>
    public void AddNeeds(List<Way> ways, List<FoundNeed> found)
    {
        if (_choices.Count == 0)
        {
            found.Add(new(null, ways[0]));
        }
        else
        {
            found.AddRange(NeedsBySettings(ways.ConvertAll(w => new FoundNeed(w.Search.When, w))));
        }
    }

    private static IEnumerable<FoundNeed> NeedsBySettings(List<FoundNeed> all)
    {
        var chosen = all.FindAll(n => n.When is not null && n.When != SettingChoice.Several);

        // Where each value of a setting leads there, it has no say.
        var always = chosen
            .GroupBy(n => n.When!.Key, StringComparer.OrdinalIgnoreCase)
            .Where(g => g.Select(n => n.When!.Otherwise).Aggregate((a, b) => a.And(b)) == SettingChoice.Never)
            .Select(g => g.OrderBy(n => n.Need).First() with { When = null });
        var sure = all.Where(n => n.When is null).Concat(always).OrderByDescending(n => n.Need).FirstOrDefault();
        FoundNeed[] known = [.. new[] { sure }.OfType<FoundNeed>(), .. chosen.Where(n => sure is null || n.Need > sure.Need)];
        return known.Concat(all.Where(n => n.When == SettingChoice.Several && Array.TrueForAll(known, k => n.Need > k.Need)));
    }

    /// <summary>From the calls that ask the dependency back to all that leads there, strongest ways first: each piece of work is settled once.</summary>
    private void Spread(Search search)
    {
        var open = new Queue<(WorkNode From, Link Link, Way? Behind)>?[(int)Need.Hard + 1];
        foreach (var (from, link) in asking)
        {
            Open(from, link, null);
        }

        for (var need = Need.Hard; need >= Need.Start; need--)
        {
            while (open[(int)need] is { Count: > 0 } next)
            {
                var (work, link, behind) = next.Dequeue();
                if (!ReferenceEquals(work.Ways?.Search, search))
                {
                    work.Ways = new(search, need, link, behind, work.Ways);
                    foreach (var (from, leading) in work.LeadsHere)
                    {
                        Open(from, leading, work.Ways);
                    }
                }
            }
        }

        void Open(WorkNode from, Link link, Way? behind)
        {
            if (link.Server is not null && link.Server != server)
            {
                return;
            }

            if (link.When is { } choice)
            {
                _choices.Add(choice);
            }

            if (
                !ReferenceEquals(from.Ways?.Search, search)
                && (link.When is null || link.When == search.When || search.When == SettingChoice.Several)
            )
            {
                (open[(int)(behind?.Need < link.Need ? behind.Need : link.Need)] ??= new()).Enqueue((from, link, behind));
            }
        }
    }
}
