using System.Runtime.CompilerServices;

namespace SpofAnalyzers.Interpreter;

/// <summary>An element of a collection.</summary>
/// <param name="Value">The element.</param>
/// <param name="Condition">The condition under which the collection contains it.</param>
/// <param name="Key">Its key in a dictionary; null in other collections.</param>
internal sealed record Element(Value Value, Condition Condition, Value? Key = null);

/// <summary>An abstract heap object. It stands for all objects that one expression creates in one calling context.</summary>
/// <param name="Type">Its class, or a supertype if it is not exact; null if the type is unknown.</param>
internal sealed record Instance(ClosedType? Type) : Value
{
    private Dictionary<string, Value>? _members;
    private Dictionary<string, int>? _conditionalAssignmentCounts;

    /// <summary>True if the object is not null and has exactly <see cref="Type"/>.</summary>
    public bool IsExact { get; init; }

    /// <summary>True for an object whose creation was not analyzed. Nothing is known of it but its type.</summary>
    public bool IsPlaceholder { get; init; }

    /// <summary>
    /// True for an object that lives as long as the process: a singleton service, or one that a singleton has created.
    /// </summary>
    public bool IsSingleton { get; init; }

    /// <summary>
    /// True for a hosted service, job or consumer. If such an object catches an exception and only logs it, its work is still not
    /// done, so the call counts as failed.
    /// </summary>
    public bool IsWorker { get; set; }

    /// <summary>True if one of its methods waits for messages from a broker. Routes can use the same object to send.</summary>
    public bool ReceivesMessages { get; set; }

    /// <summary>
    /// True if the object keeps its identity when it is passed to a method, as a service from the container does. Other objects
    /// can be replaced with a placeholder for their type, to limit the number of calling contexts.
    /// </summary>
    public bool IsPinned { get; set; }

    /// <summary>
    /// True for an object that a method creates or returns after a failure. Callers see its state at the return.
    /// </summary>
    public bool IsFailureResult { get; set; }

    /// <summary>True if a method returns this object instead of its normal result, so its members signal the failure.</summary>
    public bool ReportsFailure { get; set; }

    /// <summary>True once library code, which can change its properties, has received the object.</summary>
    public bool HasEscaped { get; set; }

    /// <summary>The call-graph node that created it; null for objects that no body creates.</summary>
    public CallNode? Creator { get; init; }

    /// <summary>The path condition of its creation, in startup code.</summary>
    public Condition CreationCondition { get; init; } = Condition.True;

    /// <summary>The library call that returned the object, or that passed it to a callback.</summary>
    public EvaluatedCall? Origin { get; set; }

    /// <summary>The configuration section that is bound to its properties.</summary>
    public Setting? Section { get; set; }

    /// <summary>The connection that its remote calls use, if it is a client.</summary>
    public ClientConnection? Connection { get; set; }

    /// <summary>The known elements, in order; null if it is not a collection.</summary>
    public List<Element>? Elements { get; set; }

    /// <summary>True if the collection can contain more than <see cref="Elements"/>.</summary>
    public bool HasUnknownElements { get; set; }

    /// <summary>True for an empty collection that is returned as the fallback for a failed call.</summary>
    public bool IsEmptyFallback => this is { IsFailureResult: true, Elements: [], HasUnknownElements: false };

    /// <summary>The values that were assigned to its fields and properties.</summary>
    public Dictionary<string, Value> Members => _members ??= new(StringComparer.Ordinal);

    /// <summary>For each member, the number of conditional assignments in startup code since the last certain one.</summary>
    public Dictionary<string, int> ConditionalAssignmentCounts => _conditionalAssignmentCounts ??= new(StringComparer.Ordinal);

    public bool HasMembers => _members is not null;

    public bool HasContents => HasMembers || Elements is not null;

    public IEnumerable<Value> Contents
    {
        get
        {
            var members = _members?.Values ?? Enumerable.Empty<Value>();
            return Elements is null ? members : members.Concat(Elements.Select(element => element.Value));
        }
    }

    /// <summary>Creates a collection that is never changed.</summary>
    public static Instance CreateSequence(IEnumerable<Element> elements, bool hasUnknownElements = false) =>
        new(Type: null)
        {
            Elements = [.. elements],
            HasUnknownElements = hasUnknownElements,
            IsExact = true,
        };

    public static Instance CreateSequence(IEnumerable<Value> values) =>
        CreateSequence(values.Select(value => new Element(value, Condition.True)));

    public Value? FindMember(string name) => _members is not null && _members.TryGetValue(name, out var value) ? value : null;

    public bool Equals(Instance? other) => ReferenceEquals(this, other);

    public override int GetHashCode() => RuntimeHelpers.GetHashCode(this);

    public override string ToString() => $"instance of {Type}";
}
