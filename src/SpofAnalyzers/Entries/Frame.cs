namespace SpofAnalyzers.Entries;

/// <summary>A body of code together with what it works on there: the same method of a base class asks another table for each class that inherits it.</summary>
/// <param name="Code">The method, constructor, accessor or lambda; of top-level code the whole file.</param>
/// <param name="This">The class of the object; null for static code.</param>
/// <param name="Owner">The type that declares the code, closed.</param>
/// <param name="Arguments">What type parameters stand for.</param>
/// <param name="Given">The classes of arguments that are declared wider, by the name of the parameter.</param>
internal sealed record Frame(
    SyntaxNode Code,
    CodeType? This,
    CodeType? Owner,
    ImmutableDictionary<string, CodeType> Arguments,
    ImmutableDictionary<string, CodeType> Given
)
{
    private int _hash;

    public static Frame OfStatic(SyntaxNode code, CodeType? owner = null) => OfMember(code, owner, null);

    /// <summary>A member as it runs on an object of a class.</summary>
    public static Frame OfMember(SyntaxNode code, CodeType? owner, CodeType? self) =>
        new(code, self, owner, TypeArgumentsOf(owner), ImmutableDictionary<string, CodeType>.Empty);

    /// <summary>Code that is written inside of this one and runs on its own, such as a lambda.</summary>
    public Frame Inner(SyntaxNode code) => this with { Code = code, _hash = 0 };

    /// <summary>The same code on an object of another class; null for static code.</summary>
    public Frame On(CodeType? self) => this with { This = self, _hash = 0 };

    public static ImmutableDictionary<string, CodeType> TypeArgumentsOf(CodeType? type) =>
        type?.ByParameter ?? ImmutableDictionary<string, CodeType>.Empty;

    public bool Equals(Frame? other) =>
        ReferenceEquals(this, other)
        || (
            other is not null
            && other.Code == Code
            && Equals(other.This, This)
            && AreSame(other.Arguments, Arguments)
            && AreSame(other.Given, Given)
        );

    public override int GetHashCode() =>
        _hash != 0
            ? _hash
            : _hash = Code.GetHashCode() ^ (This?.GetHashCode() ?? 0) ^ (HashOf(Arguments) * 3) ^ (HashOf(Given) * 5);

    private static bool AreSame(ImmutableDictionary<string, CodeType> some, ImmutableDictionary<string, CodeType> others) =>
        some == others || (some.Count == others.Count && AreAmong(some, others));

    private static bool AreAmong(ImmutableDictionary<string, CodeType> some, ImmutableDictionary<string, CodeType> others) =>
        some.All(t => others.TryGetValue(t.Key, out var other) && other.Equals(t.Value));

    private static int HashOf(ImmutableDictionary<string, CodeType> types)
    {
        var hash = 0;
        if (!types.IsEmpty)
        {
            foreach (var type in types)
            {
                hash += type.Value.GetHashCode();
            }
        }

        return hash;
    }
}
