using Microsoft.CodeAnalysis;
using Spof.Manifests.Values;

namespace Spof.Manifests.Aspire.CSharp;

/// <summary>An object of a program that is evaluated.</summary>
/// <param name="type">Simple name of its class; empty where the code does not write it.</param>
internal class Instance(string type = "")
{
    private static long _made;

    public string Type => type;

    /// <summary>Higher for what is made later.</summary>
    public long Born { get; private init; } = Interlocked.Increment(ref _made);

    /// <summary>Fields and properties; of a dictionary its entries. They are changed through <see cref="Branches.Set"/>.</summary>
    public ValueMap Members { get; } = [];

    /// <summary>Null for a class that is not in the source.</summary>
    public SourceType? Class { get; init; }

    /// <summary>What its constructor was given; of a tuple its parts.</summary>
    public IReadOnlyList<Value> Arguments { get; init; } = [];

    /// <summary>Of an object of a library: the answer to a call, null for one that is not known. A property and an indexer are asked for as calls too.</summary>
    public Func<MethodCall, Value?>? Methods { get; init; }

    /// <summary>True for a member of an object of a library that was read, and of which nothing is known.</summary>
    public bool IsBlank =>
        IsImplied && Members.Values.All(member => member.Data is Instance { IsImplied: true, Members.Count: 0 });

    private bool IsImplied { get; init; }

    public Value this[string member] => Members.GetValueOrDefault(member, Value.Null);

    public static Value With(params IEnumerable<(string Name, Value Value)> members) =>
        new Instance { Arguments = [.. members.Select(m => m.Value)] }.Fill(members);

    public static Value Answering(Func<MethodCall, Value?> methods) => new(new Instance { Methods = methods });

    /// <summary>Gives a new object its first members.</summary>
    public Value Fill(params IEnumerable<(string Name, Value Value)> members)
    {
        foreach (var (name, value) in members)
        {
            Members[name] = value;
        }

        return new(this);
    }

    /// <summary>The object in a member. Where there is none, the library is taken to have put one there.</summary>
    public Instance Part(string member) =>
        this[member].Data as Instance ?? (Instance)(Members[member] = new(new Instance { Born = Born, IsImplied = true })).Data!;

    /// <summary>Follows members that dots separate.</summary>
    public Value Find(string path) =>
        path.Split('.')
            .Aggregate(new Value(this), (value, name) => value.Data is Instance inner ? inner[name].DependingOn(value.Unknown)
                : value.Unknown is null ? Value.Null
                : value)
            is { Data: not Instance { IsBlank: true } } found
            ? found
            : Value.Null;

    /// <inheritdoc cref="Methods"/>
    public virtual Value? Invoke(MethodCall call) => Methods?.Invoke(call);

    /// <summary>Whether it is of a type; null where that is not known.</summary>
    public virtual bool? IsA(string name) =>
        type == name || Class?.BaseNames.Contains(name) == true ? true
        : type == "" ? null
        : false;
}

/// <summary>The variables of a block, a function or an object.</summary>
internal sealed class Scope(Scope? outer) : Instance
{
    public Scope? Outer => outer;

    public Instance? This { get; init; } = outer?.This;

    /// <summary>The type whose code runs.</summary>
    public SourceType? Owner { get; init; } = outer?.Owner;

    /// <summary>The innermost that has a variable; null where none has.</summary>
    public Scope? Holding(string name) => Members.ContainsKey(name) ? this : outer?.Holding(name);
}

/// <summary>A lambda, local function, method or accessor, with what it sees.</summary>
internal sealed record Function(SyntaxNode Syntax, Scope Around);

/// <summary>A name that is no variable: a namespace, a type, or a static member of a library, such as that of an enumeration.</summary>
/// <param name="Last">Its last part.</param>
/// <param name="Declared">The type in the source that it means.</param>
internal sealed record StaticName(string Last, SourceType? Declared = null);

/// <summary>One of two objects; the condition that chooses is not known.</summary>
internal sealed record OneOf(Value Condition, Value One, Value Other);

/// <summary>A call with its arguments evaluated.</summary>
internal sealed record MethodCall(string Name, SourcePosition? At, params IReadOnlyList<(string? Name, Value Value)> Arguments)
{
    /// <summary>The names by which an indexer is read and written.</summary>
    public const string Indexer = "Item",
        IndexerSetter = "SetItem";

    /// <summary>True where a property is read.</summary>
    public bool IsRead { get; init; }

    public IReadOnlyList<StaticName> TypeArguments { get; init; } = [];

    public IEnumerable<Value> Values => Arguments.Select(a => a.Value);

    /// <summary>The first argument that is a function.</summary>
    public Value Callback => Values.FirstOrDefault(value => value.Data is Function, Value.Null);

    /// <summary>The argument for a parameter, by its name or else by its position; null where there is none.</summary>
    public Value this[int position, string? parameter = null] => Find(position, parameter) ?? Value.Null;

    public Value? Find(int position, string? parameter) =>
        Arguments.FirstOrDefault(a => parameter is not null && a.Name == parameter).Value
        ?? (
            Arguments.ElementAtOrDefault(position) is var placed && (placed.Name is null || parameter is null)
                ? placed.Value
                : null
        );
}
