using Microsoft.CodeAnalysis;
using Spof.Manifests.Values;

namespace Spof.Manifests.Aspire.CSharp;

/// <summary>Represents an object of the interpreted program.</summary>
/// <param name="type">The simple name of the object's class, or an empty string if the code does not specify it.</param>
internal class Instance(string type = "")
{
    private static long _made;

    public string Type => type;

    /// <summary>Gets a sequence number that is higher for objects created later.</summary>
    public long Born { get; private init; } = Interlocked.Increment(ref _made);

    /// <summary>
    /// Gets the fields and properties, or the entries of a dictionary. Change them through <see cref="Branches.Set"/>.
    /// </summary>
    public ValueMap Members { get; } = [];

    /// <summary>Gets the object's class, or null if the class is not declared in source.</summary>
    public SourceType? Class { get; init; }

    /// <summary>Gets the constructor arguments, or the elements of a tuple.</summary>
    public IReadOnlyList<Value> Arguments { get; init; } = [];

    /// <summary>
    /// Gets the delegate that evaluates calls on an emulated library object, including property and indexer accesses. It returns
    /// null for an unsupported call.
    /// </summary>
    public Func<MethodCall, Value?>? Methods { get; init; }

    /// <summary>Gets a value indicating whether this is a placeholder for a library member that was read but never set.</summary>
    public bool IsBlank =>
        IsImplied && Members.Values.All(member => member.Data is Instance { IsImplied: true, Members.Count: 0 });

    private bool IsImplied { get; init; }

    public Value this[string member] => Members.GetValueOrDefault(member, Value.Null);

    public static Value With(params IEnumerable<(string Name, Value Value)> members) =>
        new Instance { Arguments = [.. members.Select(m => m.Value)] }.Fill(members);

    public static Value Answering(Func<MethodCall, Value?> methods) => new(new Instance { Methods = methods });

    /// <summary>Sets the initial members of a new object, without branch tracking, and returns the object as a value.</summary>
    public Value Fill(params IEnumerable<(string Name, Value Value)> members)
    {
        foreach (var (name, value) in members)
        {
            Members[name] = value;
        }

        return new(this);
    }

    /// <summary>Returns the object stored in a member. If there is none, adds a placeholder for the library's default.</summary>
    public Instance Part(string member)
    {
        if (this[member].Data is Instance existing)
        {
            return existing;
        }

        var placeholder = new Instance { Born = Born, IsImplied = true };
        Members[member] = new(placeholder);
        return placeholder;
    }

    /// <summary>Returns the value at a dot-separated member path, or <see cref="Value.Null"/> if it is not set.</summary>
    public Value Find(string path)
    {
        var current = new Value(this);
        foreach (var name in path.Split('.'))
        {
            if (current.Data is Instance inner)
            {
                current = inner[name].DependingOn(current.Unknown);
            }
            else if (current.Unknown is null)
            {
                current = Value.Null;
            }
        }

        return current.Data is Instance { IsBlank: true } ? Value.Null : current;
    }

    /// <summary>Evaluates a call on this object. Returns null if the call is not supported.</summary>
    public virtual Value? Invoke(MethodCall call) => Methods?.Invoke(call);

    /// <summary>Returns whether the object is of the named type, or null if its type is unknown.</summary>
    public virtual bool? IsA(string name)
    {
        if (type == name || Class?.BaseNames.Contains(name) == true)
        {
            return true;
        }

        return type == "" ? null : false;
    }
}

/// <summary>Holds the variables of a block, function or object.</summary>
internal sealed class Scope(Scope? outer) : Instance
{
    public Scope? Outer => outer;

    public Instance? This { get; init; } = outer?.This;

    /// <summary>Gets the type that declares the running code.</summary>
    public SourceType? Owner { get; init; } = outer?.Owner;

    /// <summary>Returns the innermost scope that declares a variable, or null if none does.</summary>
    public Scope? Holding(string name) => Members.ContainsKey(name) ? this : outer?.Holding(name);
}

/// <summary>Represents a lambda, local function, method or accessor together with the scope that it captures.</summary>
internal sealed record Function(SyntaxNode Syntax, Scope Around);

/// <summary>Represents the name of a namespace, a type, or a static library member such as an enum member.</summary>
/// <param name="Last">The last segment of the name.</param>
/// <param name="Declared">The source type that the name refers to, or null if there is none.</param>
internal sealed record StaticName(string Last, SourceType? Declared = null);

/// <summary>Represents one of two objects, selected by an unknown condition.</summary>
internal sealed record OneOf(Value Condition, Value One, Value Other);

/// <summary>Represents a call whose arguments have been evaluated.</summary>
internal sealed record MethodCall(string Name, SourcePosition? At, params IReadOnlyList<(string? Name, Value Value)> Arguments)
{
    /// <summary>The method names that represent reading and writing an indexer.</summary>
    public const string Indexer = "Item",
        IndexerSetter = "SetItem";

    /// <summary>Gets a value indicating whether the call represents reading a property.</summary>
    public bool IsRead { get; init; }

    public IReadOnlyList<StaticName> TypeArguments { get; init; } = [];

    public IEnumerable<Value> Values => Arguments.Select(a => a.Value);

    /// <summary>Gets the first argument that is a function, or <see cref="Value.Null"/> if there is none.</summary>
    public Value Callback => Values.FirstOrDefault(value => value.Data is Function, Value.Null);

    /// <summary>Gets an argument by parameter name or else by position, or <see cref="Value.Null"/> if it is omitted.</summary>
    public Value this[int position, string? parameter = null] => Find(position, parameter) ?? Value.Null;

    /// <summary>Returns an argument by parameter name or else by position, or null if it is omitted.</summary>
    public Value? Find(int position, string? parameter)
    {
        if (Arguments.FirstOrDefault(a => parameter is not null && a.Name == parameter).Value is { } named)
        {
            return named;
        }

        var positional = Arguments.ElementAtOrDefault(position);
        return positional.Name is null || parameter is null ? positional.Value : null;
    }
}
