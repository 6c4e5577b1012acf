namespace SpofAnalyzers.Entries;

/// <summary>One piece of work in the graph.</summary>
internal sealed class WorkNode(Work work)
{
    public Work Work { get; } = work;

    public List<(WorkNode From, Link Link)> LeadsHere { get; } = new(1);

    /// <summary>The way that the last search found from here; through it, those of earlier searches.</summary>
    public Way? Ways { get; set; }
}

/// <summary>One look for the ways to a dependency.</summary>
/// <param name="Spread">What is looked for.</param>
/// <param name="Number">Its place among the searches for that.</param>
/// <param name="When">What a setting has to be on these ways; null where none has a say.</param>
internal sealed record Search(NeedSpread Spread, int Number, SettingChoice? When);

/// <summary>The strongest way from a piece of work to a dependency. Ways that meet share their rest.</summary>
internal sealed class Way(Search search, Need need, Link first, Way? rest, Way? other)
{
    public Search Search { get; } = search;

    /// <summary>That of its weakest link.</summary>
    public Need Need { get; } = need;

    public Link First { get; } = first;

    /// <summary>Null where the first link asks the dependency.</summary>
    public Way? Rest { get; } = rest;

    /// <summary>What an earlier search found from the same work.</summary>
    public Way? Other { get; } = other;

    /// <summary>Number of its links.</summary>
    public int Length { get; } = 1 + (rest?.Length ?? 0);
}
