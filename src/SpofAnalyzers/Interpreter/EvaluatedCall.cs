using System.Runtime.CompilerServices;

namespace SpofAnalyzers.Interpreter;

internal enum CallKind
{
    Method,
    Construction,

    /// <summary>A read of a property, field or indexer.</summary>
    Get,

    /// <summary>A write of a property, field or indexer. The value is the last argument.</summary>
    Set,

    /// <summary>A subscription to an event.</summary>
    Subscription,
}

/// <summary>Identifies a call or member access, with the type arguments of the code that contains it.</summary>
internal readonly record struct CallSite(IOperation Operation, TypeBinding? Types);

/// <summary>Represents an evaluated argument of a call.</summary>
/// <param name="Value">The abstract value of the argument.</param>
/// <param name="Position">The position of the parameter, not counting the receiver of an extension method.</param>
internal sealed record EvaluatedArgument(Value Value, int Position)
{
    /// <summary>The name of the parameter, or null for a positional argument of an unbound call.</summary>
    public string? Name { get; init; }

    /// <summary>The static type of the expression, before implicit conversions.</summary>
    public ClosedType? Type { get; init; }

    public IOperation? Operation { get; init; }
}

/// <summary>
/// A call with evaluated operands. Calls that the compiler could not bind have the same shape, without <see cref="Method"/>, so
/// that library models also apply to packages that were never restored.
/// </summary>
/// <param name="Kind">The form of the call.</param>
/// <param name="Name">The name of the member, or of the type in a construction.</param>
/// <param name="Syntax">The expression.</param>
internal sealed record EvaluatedCall(CallKind Kind, string Name, SyntaxNode Syntax)
{
    /// <summary>The name of an indexer.</summary>
    public const string IndexerName = "this[]";

    /// <summary>The method, constructor or accessor; null if the call is unbound or accesses a field.</summary>
    public IMethodSymbol? Method { get; init; }

    /// <summary>The field, property or event; null for other calls.</summary>
    public ISymbol? Member { get; init; }

    /// <summary>The closed type that declares the member.</summary>
    public ClosedType? DeclaringType { get; init; }

    /// <summary>The object, or the first argument of an extension method; null for a static member.</summary>
    public Value? Receiver { get; init; }

    /// <summary>The static type of the receiver, or the type through which a static member is accessed.</summary>
    public ClosedType? ReceiverType { get; init; }

    /// <summary>True for a call through <c>dynamic</c>.</summary>
    public bool IsDynamic { get; init; }

    /// <summary>
    /// True if this call is recorded as the origin of a callback's parameter and not of the call's result. In
    /// <c>app.Map("/a", branch => …)</c>, it is true for the origin of <c>branch</c>.
    /// </summary>
    public bool IsCallback { get; init; }

    /// <summary>False for a <c>base</c> call.</summary>
    public bool IsVirtual { get; init; } = true;

    /// <summary>The arguments, without omitted optional ones.</summary>
    public EvaluatedArgument[] Arguments { get; init; } = [];

    public ClosedType[] TypeArguments { get; init; } = [];

    /// <summary>The static type of the result; null if it is unknown.</summary>
    public ClosedType? ResultType { get; init; }

    /// <summary>The path condition. For startup code it includes the conditions of all callers.</summary>
    public Condition Condition { get; init; } = Condition.True;

    public bool IsBound => Method is not null || Member is not null;

    public IEnumerable<Value> ArgumentValues => Arguments.IsEmpty ? [] : Array.ConvertAll(Arguments, argument => argument.Value);

    /// <summary>The first delegate among the arguments; null if there is none.</summary>
    public Value? Callback => Array.Find(Arguments, static argument => IsFunction(argument.Value))?.Value;

    /// <summary>The library call that the receiver comes from; null if there is none.</summary>
    public EvaluatedCall? PreviousInChain => (Receiver as Instance)?.Origin;

    /// <summary>The syntax of the member name, which findings use as the location of the call.</summary>
    public SyntaxNode NameSyntax =>
        Syntax switch
        {
            InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax access } => access.Name,
            InvocationExpressionSyntax { Expression: MemberBindingExpressionSyntax binding } => binding.Name,
            _ => Syntax,
        };

    /// <summary>Returns the argument at a position; <see cref="Value.Unknown"/> if there is none.</summary>
    public Value this[int position] => Array.Find(Arguments, argument => argument.Position == position)?.Value ?? Value.Unknown;

    public static bool IsFunction(Value value) =>
        value is Function || (value is Union union && union.Alternatives.Any(o => o.Value is Function));

    public static EvaluatedArgument[] CreateArguments(IEnumerable<Value> values) =>
        [.. values.Select((value, position) => new EvaluatedArgument(value, position))];

    /// <summary>Returns the argument for a parameter; null if the call has none with that name.</summary>
    public Value? FindArgument(string name) => Arguments.FirstOrDefault(argument => argument.Name == name)?.Value;

    /// <summary>Returns the argument for a parameter by its name, or by its position if the call is unbound.</summary>
    public Value? FindArgument(string name, int position) =>
        FindArgument(name) ?? Arguments.FirstOrDefault(argument => argument.Name is null && argument.Position == position)?.Value;

    /// <summary>Returns this call, then the calls that its receiver comes from, such as those of a fluent chain.</summary>
    public IEnumerable<EvaluatedCall> GetChain()
    {
        var seen = new HashSet<EvaluatedCall>();
        for (var call = this; call is not null && seen.Add(call); call = call.PreviousInChain)
        {
            yield return call;
        }
    }

    /// <summary>
    /// Returns the types that the call names: type arguments, <c>typeof</c> arguments and the classes of object arguments.
    /// </summary>
    public IEnumerable<ClosedType> GetNamedTypes() =>
        TypeArguments.Concat(
            ArgumentValues.Select(value => (value as TypeValue)?.Type ?? (value as Instance)?.Type).OfType<ClosedType>()
        );

    public bool Equals(EvaluatedCall? other) => ReferenceEquals(this, other);

    public override int GetHashCode() => RuntimeHelpers.GetHashCode(this);

    public override string ToString() => Name;
}
