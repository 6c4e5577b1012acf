using Microsoft.CodeAnalysis;
using Spof.Manifests.Values;

namespace Spof.Manifests.Aspire.CSharp;

/// <summary>Represents an object of the interpreted program.</summary>
/// <param name="type">The simple name of the object's class, or an empty string if the code does not specify it.</param>
internal class InterpretedObject(string type = "")
{
    private static long _creationCounter;

    public string Type => type;

    /// <summary>Gets a sequence number that is higher for objects created later.</summary>
    public long CreationOrder { get; private init; } = Interlocked.Increment(ref _creationCounter);

    /// <summary>
    /// Gets the fields and properties, or the entries of a dictionary. Change them through <see cref="BranchTracker.SetMember"/>.
    /// </summary>
    public ValueMap Members { get; } = [];

    /// <summary>Gets the object's class, or null if the class is not declared in source.</summary>
    public InterpretedType? DeclaredType { get; init; }

    /// <summary>Gets the constructor arguments, or the elements of a tuple.</summary>
    public IReadOnlyList<Value> ConstructorArguments { get; init; } = [];

    /// <summary>
    /// Gets the delegate that evaluates calls on an emulated library object, including property and indexer accesses. It returns
    /// null for an unsupported call.
    /// </summary>
    public Func<InterpretedCall, Value?>? CallHandler { get; init; }

    /// <summary>Gets a value indicating whether this is a placeholder for a library member that was read but never set.</summary>
    public bool IsEmptyPlaceholder =>
        IsPlaceholder && Members.Values.All(member => member.Data is InterpretedObject { IsPlaceholder: true, Members.Count: 0 });

    private bool IsPlaceholder { get; init; }

    public Value this[string member] => Members.GetValueOrDefault(member, Value.Null);

    public static Value FromMembers(params IEnumerable<(string Name, Value Value)> members) =>
        new InterpretedObject { ConstructorArguments = [.. members.Select(m => m.Value)] }.InitializeMembers(members);

    public static Value FromCallHandler(Func<InterpretedCall, Value?> callHandler) =>
        new(new InterpretedObject { CallHandler = callHandler });

    /// <summary>Sets the initial members of a new object, without branch tracking, and returns the object as a value.</summary>
    public Value InitializeMembers(params IEnumerable<(string Name, Value Value)> members)
    {
        foreach (var (name, value) in members)
        {
            Members[name] = value;
        }

        return new(this);
    }

    /// <summary>Returns the object stored in a member. If there is none, adds a placeholder for the library's default.</summary>
    public InterpretedObject GetOrCreateMemberObject(string member)
    {
        if (this[member].Data is InterpretedObject existing)
        {
            return existing;
        }

        var placeholder = new InterpretedObject { CreationOrder = CreationOrder, IsPlaceholder = true };
        Members[member] = new(placeholder);
        return placeholder;
    }

    /// <summary>Returns the value at a dot-separated member path, or <see cref="Value.Null"/> if it is not set.</summary>
    public Value FindByPath(string path)
    {
        var current = new Value(this);
        foreach (var name in path.Split('.'))
        {
            if (current.Data is InterpretedObject inner)
            {
                current = inner[name].WithUnknownReason(current.Unknown);
            }
            else if (current.Unknown is null)
            {
                current = Value.Null;
            }
        }

        return current.Data is InterpretedObject { IsEmptyPlaceholder: true } ? Value.Null : current;
    }

    /// <summary>Evaluates a call on this object. Returns null if the call is not supported.</summary>
    public virtual Value? Invoke(InterpretedCall call) => CallHandler?.Invoke(call);

    /// <summary>Returns whether the object is of the named type, or null if its type is unknown.</summary>
    public virtual bool? IsOfType(string name)
    {
        if (type == name || DeclaredType?.AllBaseTypeNames.Contains(name) == true)
        {
            return true;
        }

        return type == "" ? null : false;
    }
}

/// <summary>Holds the variables of a block, function or object.</summary>
internal sealed class InterpreterScope(InterpreterScope? outer) : InterpretedObject
{
    public InterpretedObject? This { get; init; } = outer?.This;

    /// <summary>Gets the type that declares the running code.</summary>
    public InterpretedType? ContainingType { get; init; } = outer?.ContainingType;

    /// <summary>Returns the innermost scope that declares a variable, or null if none does.</summary>
    public InterpreterScope? FindDeclaringScope(string name) =>
        Members.ContainsKey(name) ? this : outer?.FindDeclaringScope(name);
}

/// <summary>Represents a lambda, local function, method or accessor together with the scope that it captures.</summary>
internal sealed record InterpretedFunction(SyntaxNode Syntax, InterpreterScope EnclosingScope);

/// <summary>Represents the name of a namespace, a type, or a static library member such as an enum member.</summary>
/// <param name="SimpleName">The last segment of the name.</param>
/// <param name="DeclaredType">The source type that the name refers to, or null if there is none.</param>
internal sealed record StaticSymbolName(string SimpleName, InterpretedType? DeclaredType = null);

/// <summary>Represents one of two objects, selected by an unknown condition.</summary>
internal sealed record ConditionalObject(Value Condition, Value WhenTrue, Value WhenFalse);

/// <summary>Represents a call whose arguments have been evaluated.</summary>
internal sealed record InterpretedCall(
    string Name,
    SourcePosition? At,
    params IReadOnlyList<(string? Name, Value Value)> Arguments
)
{
    /// <summary>The method names that represent reading and writing an indexer.</summary>
    public const string IndexerGetterName = "Item",
        IndexerSetterName = "SetItem";

    /// <summary>Gets a value indicating whether the call represents reading a property.</summary>
    public bool IsPropertyRead { get; init; }

    public IReadOnlyList<StaticSymbolName> TypeArguments { get; init; } = [];

    public IEnumerable<Value> ArgumentValues => Arguments.Select(a => a.Value);

    /// <summary>Gets the first argument that is a function, or <see cref="Value.Null"/> if there is none.</summary>
    public Value Callback => ArgumentValues.FirstOrDefault(value => value.Data is InterpretedFunction, Value.Null);

    /// <summary>Gets an argument by parameter name or else by position, or <see cref="Value.Null"/> if it is omitted.</summary>
    public Value this[int position, string? parameter = null] => FindArgument(position, parameter) ?? Value.Null;

    /// <summary>Returns an argument by parameter name or else by position, or null if it is omitted.</summary>
    public Value? FindArgument(int position, string? parameter)
    {
        if (Arguments.FirstOrDefault(a => parameter is not null && a.Name == parameter).Value is { } named)
        {
            return named;
        }

        var positional = Arguments.ElementAtOrDefault(position);
        return positional.Name is null || parameter is null ? positional.Value : null;
    }
}
