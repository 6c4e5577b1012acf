namespace SpofAnalyzers.Entries;

/// <summary>
/// A type as the code writes it, closed over what its parameters stand for. Two that are written alike are equal. Nothing is bound: the type of
/// a library is its simple name.
/// </summary>
internal sealed class CodeType : IEquatable<CodeType>
{
    /// <summary>Deeper than people write; recursion through generic types must end.</summary>
    private const int MaxLength = 400;

    /// <summary>The key of one element of a sequence of services: each of them is asked.</summary>
    public const string Each = "*";

    private int _hash;

    public CodeType(string name, IReadOnlyList<CodeType>? arguments = null, DeclaredType? declared = null, string? key = null, string? client = null)
    {
        Name = name;
        Arguments = arguments ?? [];
        (Declared, Key, Client) = (declared, key, client);
        var id = (declared?.FullName ?? name) + (Arguments.Count == 0 ? "" : "<" + string.Join(",", Arguments.Select(a => a.Id)) + ">")
            + (key is null ? "" : "#" + key) + (client is null ? "" : "@" + client);
        Id = id.Length <= MaxLength ? id : id.Substring(0, MaxLength);
    }

    /// <summary>Simple name; <c>[]</c> for an array, whose only argument is its element.</summary>
    public string Name { get; }

    public IReadOnlyList<CodeType> Arguments { get; }

    /// <summary>The declaration; null for the type of a library.</summary>
    public DeclaredType? Declared { get; }

    /// <summary>The key under which the container keeps the service.</summary>
    public string? Key { get; }

    /// <summary>Id of the dependency that a call on the value asks; null for a value that asks nobody by itself.</summary>
    public string? Client { get; }

    /// <summary>True where it is not known which dependency a call on the value asks, or whether it asks one.</summary>
    public bool HasOpenClient => Client is null || Client.Contains("|");

    /// <summary>What tells it from all others.</summary>
    public string Id { get; }

    /// <summary>True for a class that can be made: what is declared so is that class and no other.</summary>
    public bool IsConcrete => Declared is { IsInterface: false, IsAbstract: false };

    /// <summary>
    /// True where a value is told more exactly than its declaration: by its class, its key, or the dependency that it asks.
    /// </summary>
    public bool SaysMoreThan(CodeType? declared) =>
        declared is null || (Client is not null && Client != declared.Client) || Key is not null || Name == "Type" || (IsConcrete && Declared != declared.Declared);

    public CodeType WithKey(string? key) => key is null ? this : new(Name, Arguments, Declared, key, Client);

    public CodeType WithClient(string? client) => client == Client ? this : new(Name, Arguments, Declared, Key, client);

    public bool Equals(CodeType? other) => other is not null && other.Id == Id;

    public override bool Equals(object? obj) => Equals(obj as CodeType);

    public override int GetHashCode() => _hash != 0 ? _hash : _hash = Id.GetHashCode();

    public override string ToString() => Id;
}
