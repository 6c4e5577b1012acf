namespace SpofAnalyzers.State;

/// <summary>Represents an external input to a method, such as a parameter, a request or a received message.</summary>
/// <param name="Root">The parameter, the request property, or the method that receives the message.</param>
/// <param name="Path">The members accessed on the root, such as <c>.Customer.Id</c>. Empty for the root itself.</param>
internal readonly record struct ValueInput(ISymbol Root, string Path)
{
    public bool Equals(ValueInput other) => SymbolEqualityComparer.Default.Equals(Root, other.Root) && Path == other.Path;

    public override int GetHashCode() => SymbolEqualityComparer.Default.GetHashCode(Root);

    /// <summary>Returns true if <paramref name="other"/> is this input or one of its nested members.</summary>
    public bool Contains(ValueInput other) =>
        SymbolEqualityComparer.Default.Equals(Root, other.Root)
        && other.Path.StartsWith(Path, StringComparison.Ordinal)
        && (other.Path.Length == Path.Length || other.Path[Path.Length] == '.');
}

/// <summary>Describes the sources from which a value is derived.</summary>
internal sealed class ValueOrigin
{
    /// <summary>The inputs that the value contains unchanged.</summary>
    public HashSet<ValueInput> DirectInputs { get; } = [];

    /// <summary>The inputs that were passed to a call whose result is part of the value.</summary>
    public HashSet<ValueInput> IndirectInputs { get; } = [];

    /// <summary>True if the value includes a random number or a new ID, which cannot be recomputed.</summary>
    public bool IsRandom { get; set; }

    /// <summary>True if the value includes the result of a method named after an action, such as <c>CreateSession</c>.</summary>
    public bool IsActionResult { get; set; }

    /// <summary>True if the value includes the result of a method or constructor call.</summary>
    public bool IsComputed { get; set; }

    /// <summary>True if the value includes data that was read from another store or service.</summary>
    public bool IsReadFromStore { get; set; }

    public bool HasExternalInput => DirectInputs.Count > 0 || IndirectInputs.Count > 0;

    /// <summary>Returns true if every input of this value is an input of the key, or a nested member of one.</summary>
    public bool IsCoveredBy(ValueOrigin key) => DirectInputs.All(key.ContainsInput) && IndirectInputs.All(key.ContainsInput);

    public bool ContainsInput(ValueInput input) =>
        DirectInputs.Any(k => k.Contains(input)) || IndirectInputs.Any(k => k.Contains(input));
}
