namespace SpofAnalyzers.Flow;

/// <summary>A server that the program calls, as the facts describe it or as the value flow has refined it.</summary>
/// <param name="Id">Identifies it within the scan.</param>
/// <param name="Server">The kind of server.</param>
/// <param name="CreatedAt">Where its client is created or registered.</param>
internal sealed record RemoteDependency(string Id, Server Server, Location CreatedAt)
{
    /// <summary>The simple names of the types whose members call it.</summary>
    public IReadOnlyCollection<string> TypeNames { get; init; } = [];

    /// <summary>The calls that the facts attribute to it.</summary>
    public IReadOnlyList<Location> Calls { get; init; } = [];

    /// <summary>The configuration key and the hosts of its address; empty if the facts show none.</summary>
    public IReadOnlyCollection<string> Addresses { get; init; } = [];

    /// <summary>The library of its client; null for HTTP and gRPC clients.</summary>
    public Library? Library { get; init; }

    /// <summary>The full names of the exceptions that its calls throw, if they differ from those of its library.</summary>
    public IReadOnlyList<string> Exceptions { get; init; } = [];

    /// <summary>True for the database of an Entity Framework Core context.</summary>
    public bool IsContext { get; init; }

    /// <summary>True if <see cref="TypeNames"/> are types of a library. A source type with such a name is another type.</summary>
    public bool HasLibraryTypes { get; init; }

    /// <summary>True if creating the client succeeds without the server.</summary>
    public bool ConnectsLater { get; init; }

    /// <summary>True if a client integration of Aspire registers it.</summary>
    public bool IsOfIntegration { get; init; }

    /// <summary>The dependency of the facts that this one refines; null for all others.</summary>
    public RemoteDependency? Template { get; init; }

    /// <summary>The address that the value flow has found; null for a dependency of the facts.</summary>
    public AddressFact? Address { get; init; }

    public bool IsBroker => Server.Kind == ServerKind.Broker;

    /// <summary>Returns true if both fail together, because they are the same or have the same address.</summary>
    public bool IsSameServerAs(RemoteDependency? other) =>
        Equals(other) || (other?.Server == Server && Addresses.Count > 0 && Addresses.SequenceEqual(other.Addresses));

    public bool Equals(RemoteDependency? other) => other?.Id == Id;

    public override int GetHashCode() => Id.GetHashCode();
}
