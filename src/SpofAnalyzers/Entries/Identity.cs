using System.Runtime.CompilerServices;

namespace SpofAnalyzers.Entries;

/// <summary>An object as a key that equals only itself. A class would be compared through code that all classes share, at several times the cost.</summary>
internal readonly struct Identity(object? value) : IEquatable<Identity>
{
    private readonly object? _value = value;

    public static implicit operator Identity(SyntaxNode node) => new(node);

    public static implicit operator Identity(SyntaxTree tree) => new(tree);

    public static implicit operator Identity(DeclaredType type) => new(type);

    public bool Equals(Identity other) => _value == other._value;

    public override bool Equals(object? obj) => obj is Identity other && Equals(other);

    public override int GetHashCode() => RuntimeHelpers.GetHashCode(_value);
}
