namespace SpofAnalyzers.Entries;

/// <summary>What starts work in a program.</summary>
internal enum EntryForm
{
    Route,
    GrpcMethod,
    HubMethod,
    Consumer,
    Job,
    Background,
    Startup,
    Health,
    Other,
}

/// <summary>One thing that starts work in a program.</summary>
/// <param name="Form">What it is.</param>
/// <param name="Name">Method and path, or the type that does the work.</param>
/// <param name="At">Where it is declared.</param>
/// <param name="Work">All that runs for it: what it is handed, what stands before it, its own code.</param>
internal sealed record Entry(EntryForm Form, string Name, SyntaxNode At, IReadOnlyList<Work> Work)
{
    /// <summary>Dependencies that it asks by itself, such as the broker of a consumer.</summary>
    public IReadOnlyList<string> Asks { get; init; } = [];

    /// <summary>Of those, the ones that only the health check of an integration asks, where its call leaves that to the configuration.</summary>
    public IReadOnlyList<string> AsksByIntegration { get; init; } = [];

    /// <summary>Why it is open whether all of that runs for it; null where it does.</summary>
    public string? Doubt { get; init; }

    /// <summary>Dependencies of which it asks some by itself, and the code does not show which.</summary>
    public IReadOnlyList<string> MayAsk { get; init; } = [];

    /// <summary>True where requests may come by another path than its name says.</summary>
    public bool IsPathGuessed { get; init; }

    /// <summary>Why its own code is not among the work; null where it is.</summary>
    public string? Unread { get; init; }
}

/// <summary>An entry with what its work needs.</summary>
/// <param name="Entry">The entry.</param>
/// <param name="Needs">One for each dependency that it leads to, strongest first.</param>
/// <param name="IsCutOff">True when the program has more code than is followed, so that some needs may be missing.</param>
internal sealed record EntryFact(Entry Entry, IReadOnlyList<EntryNeedFact> Needs, bool IsCutOff);

/// <summary>One dependency that an entry's work leads to.</summary>
/// <param name="Dependency">Its id.</param>
/// <param name="Need">How much it is needed.</param>
/// <param name="Reason">Why it is not hard; null where it is.</param>
/// <param name="Way">The places that the call passes, from the entry to the call that leaves the process.</param>
internal sealed record EntryNeedFact(string Dependency, Need Need, string? Reason, SyntaxNode[] Way)
{
    /// <summary>What a setting has to be for it to count; null where no setting has a say.</summary>
    public SettingChoice? When { get; init; }

    /// <summary>The route of another program that is asked; null where the code does not show it.</summary>
    public string? Route { get; init; }
}
