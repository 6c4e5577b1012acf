namespace SpofAnalyzers.Entries;

/// <summary>A name inside of a node, as a key. A tuple would compare through code that is shared by all classes, at several times the cost.</summary>
internal readonly struct NameAt(string name, SyntaxNode at) : IEquatable<NameAt>
{
    private readonly string _name = name;
    private readonly SyntaxNode _at = at;

    public bool Equals(NameAt other) => _at == other._at && _name == other._name;

    public override bool Equals(object? obj) => obj is NameAt other && Equals(other);

    public override int GetHashCode() => _at.GetHashCode() ^ _name.GetHashCode();
}
