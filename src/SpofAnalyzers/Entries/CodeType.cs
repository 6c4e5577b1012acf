namespace SpofAnalyzers.Entries;

/// <summary>
/// A type as the code writes it, closed over what its parameters stand for. Two that are written alike are equal. Nothing is bound: the type of
/// a library is its simple name.
/// </summary>
internal sealed class CodeType : IEquatable<CodeType>
{
    /// <summary>Names in one type argument, more than people write. A larger one is not known: recursion through generic types must end.</summary>
    private const int MaxSize = 32;

    /// <summary>The key of one element of a sequence of services: each of them is asked.</summary>
    public const string Each = "*";

    private readonly int _size = 1;
    private int _hash;
    private ImmutableDictionary<string, CodeType>? _byParameter;
    private CodeType[]? _alone;

    public CodeType(
        string name,
        CodeType[]? arguments = null,
        DeclaredType? declared = null,
        string? key = null,
        string? client = null
    )
    {
        arguments ??= [];
        (Name, Declared, Key, Client) = (name, declared, key, client);
        Arguments = Array.Exists(arguments, a => a._size > MaxSize)
            ? Array.ConvertAll(arguments, a => a._size > MaxSize ? new CodeType("?") : a)
            : arguments;
        foreach (var argument in Arguments)
        {
            _size += argument._size;
        }
    }

    /// <summary>Simple name; <c>[]</c> for an array, whose only argument is its element.</summary>
    public string Name { get; }

    public CodeType[] Arguments { get; }

    /// <summary>The declaration; null for the type of a library.</summary>
    public DeclaredType? Declared { get; }

    /// <summary>The key under which the container keeps the service.</summary>
    public string? Key { get; }

    /// <summary>Id of the dependency that a call on the value asks; null for a value that asks nobody by itself.</summary>
    public string? Client { get; }

    /// <summary>True where it is not known which dependency a call on the value asks, or whether it asks one.</summary>
    public bool HasOpenClient => Client is null || Client.Contains("|");

    /// <summary>What its type parameters stand for.</summary>
    public ImmutableDictionary<string, CodeType> ByParameter =>
        _byParameter ??=
            Declared is null || Arguments.Length == 0
                ? ImmutableDictionary<string, CodeType>.Empty
                : ImmutableDictionary<string, CodeType>.Empty.SetItems(
                    Declared.TypeParameters.Zip(Arguments, (name, argument) => new KeyValuePair<string, CodeType>(name, argument))
                );

    /// <summary>A list of itself; not to be changed.</summary>
    public CodeType[] Alone => _alone ??= [this];

    /// <summary>True for a class that can be made: what is declared so is that class and no other.</summary>
    public bool IsConcrete => Declared is { IsInterface: false, IsAbstract: false };

    /// <summary>
    /// True where a value is told more exactly than its declaration: by its class, its key, or the dependency that it asks.
    /// </summary>
    public bool SaysMoreThan(CodeType? declared) =>
        declared is null
        || (Client is not null && Client != declared.Client)
        || Key is not null
        || Name == "Type"
        || (IsConcrete && Declared != declared.Declared);

    public CodeType WithKey(string? key) => key is null ? this : new(Name, Arguments, Declared, key, Client);

    public CodeType WithClient(string? client) => client == Client ? this : new(Name, Arguments, Declared, Key, client);

    public bool Equals(CodeType? other) =>
        ReferenceEquals(this, other)
        || (
            other is not null
            && other.Declared == Declared
            && other.Name == Name
            && other.Key == Key
            && other.Client == Client
            && other._size == _size
            && (Arguments.Length == 0 || Arguments.SequenceEqual(other.Arguments))
        );

    public override bool Equals(object? obj) => Equals(obj as CodeType);

    public override int GetHashCode()
    {
        if (_hash == 0)
        {
            _hash = Declared?.GetHashCode() ?? Name.GetHashCode();
            foreach (var argument in Arguments)
            {
                // Not linear: List<T[]> and List<T>[] would have the same hash code.
                _hash = (_hash + argument.GetHashCode()) * -1521134295;
                _hash ^= _hash >> 15;
            }
        }

        return _hash;
    }

    public override string ToString() =>
        (Declared?.FullName ?? Name) + (Arguments.Length == 0 ? "" : $"<{string.Join<CodeType>(",", Arguments)}>");
}
