namespace SpofAnalyzers.Entries;

/// <summary>One line that tells the container how to make a service.</summary>
/// <param name="Service">What is asked for; null where only the type of <paramref name="Maker"/> says it.</param>
/// <param name="Made">The class that is given out; null where only <paramref name="Maker"/> knows.</param>
/// <param name="Maker">The function that makes it, or the instance itself; null where the container calls a constructor.</param>
/// <param name="Frame">Where the line stands.</param>
/// <param name="IsSingleton">True for what is made once and kept.</param>
/// <param name="Wraps">True for a decorator: it is handed what was registered before it.</param>
/// <param name="IsConditional">True inside of a branch.</param>
internal sealed record Registration(
    CodeType? Service,
    CodeType? Made,
    ExpressionSyntax? Maker,
    Frame Frame,
    bool IsSingleton,
    bool Wraps,
    bool IsConditional
)
{
    public string? Key { get; init; }

    /// <summary>True for <c>TryAdd…</c>, which does nothing where the service is registered already.</summary>
    public bool GivesWay { get; init; }

    /// <summary>The call that registers it.</summary>
    public SyntaxNode At => Frame.Code;
}

/// <summary>A class that stands for a service, and what runs while it is made.</summary>
/// <param name="Type">Its class; null where a factory makes it and does not show of what class.</param>
/// <param name="Factory">The function that makes it; null for a constructor.</param>
/// <param name="IsSingleton">True for what is made once and kept.</param>
internal sealed record Provided(CodeType? Type, Frame? Factory, bool IsSingleton)
{
    /// <summary>The setting that chooses it among others; null where none does.</summary>
    public SettingChoice? When { get; init; }
}

/// <summary>What a service may be.</summary>
/// <param name="All">The classes that stand for it.</param>
/// <param name="IsOpen">True when it is one of them and nothing that was read tells which.</param>
internal sealed record ProvidedSet(IReadOnlyList<Provided> All, bool IsOpen)
{
    public static ProvidedSet None { get; } = new([], false);
}
