namespace Spof.Model;

/// <summary>Describes what the IL of a package shows about a call. A call that is neither remote nor unknown is local.</summary>
public sealed record CallClassification
{
    public static CallClassification Local { get; } = new();

    /// <summary>The name of the assembly that implements a remote call; null for other calls.</summary>
    public string? RemoteAssembly { get; init; }

    /// <summary>What makes the call unknown, as a predicate such as "runs native code"; null if it is not.</summary>
    public string? UnknownReason { get; init; }

    /// <summary>True if the called method catches the failure of its remote call and returns.</summary>
    public bool SwallowsFailure { get; init; }

    /// <summary>The full metadata names of the database, cache and broker clients that the call may use.</summary>
    public ImmutableArray<string> StoreClients { get; init; } = [];

    /// <summary>True if the call contacts a server other than through <see cref="StoreClients"/>.</summary>
    public bool HasOwnConnection { get; init; }

    /// <summary>True if the call can contact a server, and its object holds a connection or a client.</summary>
    public bool IsOnClient { get; init; }

    /// <summary>The full names of the exceptions with which a remote call may report an outage.</summary>
    public ImmutableArray<string> Exceptions { get; init; } = [];

    /// <summary>The scheme and host of the only base URL in the client's code; null if there is none, or several.</summary>
    public string? DefaultAddress { get; init; }
}
