namespace SpofAnalyzers.Interpreter;

/// <summary>Represents a server that the program calls, as found by fact extraction or refined by the interpreter.</summary>
/// <param name="Id">The identifier, unique within the scan.</param>
/// <param name="Server">The kind of server.</param>
/// <param name="CreatedAt">The location where the client is created or registered.</param>
internal sealed record RemoteDependency(string Id, Server Server, Location CreatedAt)
{
    private readonly int _hash = Id.GetHashCode();

    /// <summary>The identifier, unique within the scan.</summary>
    public string Id
    {
        get;
        init => (field, _hash) = (value, value.GetHashCode());
    } = Id;

    /// <summary>The simple names of the types whose members call the server.</summary>
    public IReadOnlyCollection<string> TypeNames { get; init; } = [];

    /// <summary>The locations of the calls that fact extraction attributed to the dependency.</summary>
    public IReadOnlyList<Location> Calls { get; init; } = [];

    /// <summary>The configuration key and the hosts of the server's address. Empty if they are unknown.</summary>
    public IReadOnlyCollection<string> Addresses { get; init; } = [];

    /// <summary>The library of its client; null for HTTP and gRPC clients.</summary>
    public Library? Library { get; init; }

    /// <summary>The full names of the exceptions that its calls throw, if they differ from those of its library.</summary>
    public IReadOnlyList<string> ExceptionTypeNames { get; init; } = [];

    /// <summary>True for the database of an Entity Framework Core context.</summary>
    public bool IsDbContext { get; init; }

    /// <summary>True if <see cref="TypeNames"/> are library types, so that source types of the same name do not match.</summary>
    public bool HasLibraryTypes { get; init; }

    /// <summary>True if the code creates no client for the dependency, so that it is known only from how it is used.</summary>
    public bool IsInferred { get; init; }

    /// <summary>True if only the class of a client in a missing package suggests it. Only startup reports such a dependency.</summary>
    public bool IsPresumed { get; init; }

    /// <summary>The cloud region that the code specifies for a client without an address; otherwise null.</summary>
    public string? Region { get; init; }

    /// <summary>True if creating the client succeeds without the server.</summary>
    public bool IsConnectedLazily { get; init; }

    /// <summary>True if an Aspire client integration registers the client.</summary>
    public bool IsAspireIntegration { get; init; }

    /// <summary>
    /// The dependency from fact extraction that this one copies with a more exact address; null if there is none.
    /// </summary>
    public RemoteDependency? RefinedFrom { get; init; }

    /// <summary>The address that the interpreter found; null for a dependency from fact extraction.</summary>
    public AddressFact? Address { get; init; }

    /// <summary>The independent servers of which the client requires a majority. Empty for a client of one server.</summary>
    public IReadOnlyList<RemoteDependency> MajorityOf { get; init; } = [];

    /// <summary>What a call that would be hard is instead, because a hedging handler tries other hosts; null if there is none.</summary>
    public (CallDependencyStrength Strength, string Reason)? Hedging { get; init; }

    public bool IsBroker => Server.Kind == ServerKind.Broker;

    /// <summary>Returns true if both fail together, because they are the same or have the same address.</summary>
    public bool IsSameServerAs(RemoteDependency? other) =>
        Equals(other) || (other?.Server == Server && Addresses.Count > 0 && Addresses.SequenceEqual(other.Addresses));

    public bool Equals(RemoteDependency? other) => other?.Id == Id;

    public override int GetHashCode() => _hash;
}
