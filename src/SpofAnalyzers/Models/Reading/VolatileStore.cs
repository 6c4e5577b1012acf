namespace Spof.Libraries;

/// <summary>Specifies what a volatile store holds, and thereby which rule reports it.</summary>
internal enum VolatileStoreKind
{
    State,
    Jobs,
    Cluster,
    Sagas,
    Transport,
    Database,
    Cache,
    Keys,
    Backplane,
}

/// <summary>A store of a library that is lost with its process, and that replicas do not share.</summary>
internal sealed record VolatileStore(Library Library, VolatileStoreKind Kind)
{
    /// <summary>The code that selects the store explicitly.</summary>
    public CodePattern[] SelectedBy { get; init; } = [];

    /// <summary>The registrations that use the store unless code replaces it.</summary>
    public CodePattern[] DefaultOf { get; init; } = [];

    /// <summary>The first major version in which the store is no longer the default. Null if there is none.</summary>
    public int? DefaultBeforeVersion { get; init; }

    /// <summary>The setup methods that leave the default in place. If there are any, other setup methods may replace it.</summary>
    public string[] SetupMethods { get; init; } = [];

    /// <summary>The code that replaces the store, or makes its loss harmless.</summary>
    public CodePattern[] ReplacedBy { get; init; } = [];

    /// <summary>The code that selects a store that can coexist with this one. It replaces only a conditional selection.</summary>
    public CodePattern[] Alternatives { get; init; } = [];

    /// <summary>True if stores are registered by name, so that an alternative with the same name replaces this one.</summary>
    public bool IsNamed { get; init; }

    /// <summary>True if a conditional selection is assumed to be for development.</summary>
    public bool IsIgnoredInBranch { get; init; }

    /// <summary>The code without which the store is not reported. One match is enough.</summary>
    public CodePattern[] Requires { get; init; } = [];

    /// <summary>The code without which it is unknown whether users notice the loss. One match is enough.</summary>
    public CodePattern[] ConfirmedBy { get; init; } = [];

    /// <summary>Names of the methods without which a scheduler runs its jobs in each replica, even with a persistent store.</summary>
    public string[] ClusteredBy { get; init; } = [];

    /// <summary>What the store holds, as a noun phrase without an article.</summary>
    public string Content { get; init; } = "";

    /// <summary>True if the content is an ID that must differ between instances, instead of data that they must share.</summary>
    public bool IsInstanceId { get; init; }

    /// <summary>The message, in which <c>{member}</c> stands for the selecting member. Null for the standard message.</summary>
    public string? Message { get; init; }

    /// <summary>The text that completes the sentence "… runs 3 replicas:". Null if replicas do not raise the severity.</summary>
    public string? WithReplicas { get; init; }

    public StoreCaveat? Caveat { get; init; }

    public string Fix { get; init; } = "";

    /// <summary>The code at which the store is reported.</summary>
    public IEnumerable<CodePattern> Triggers => SelectedBy.Concat(DefaultOf);
}

/// <summary>Limits the harm of a store in a single instance.</summary>
/// <param name="Text">The reason, as a clause.</param>
/// <param name="When">The code of which the program must contain some. Empty if there is no such condition.</param>
/// <param name="Unless">The code of which the program must contain none.</param>
internal sealed record StoreCaveat(string Text, CodePattern[] When, CodePattern[] Unless);
