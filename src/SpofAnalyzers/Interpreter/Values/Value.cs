namespace SpofAnalyzers.Interpreter;

/// <summary>
/// An abstract value: what the analysis knows about the result of an expression. A task, a <c>Nullable</c> and a
/// <c>Uri</c> are represented by the value that they contain.
/// </summary>
internal abstract record Value
{
    /// <summary>Any value of the expression's static type.</summary>
    public static Value Unknown { get; } = new MarkerValue(nameof(Unknown));

    /// <summary>The content of a member before its first assignment.</summary>
    public static Value Unassigned { get; } = new MarkerValue(nameof(Unassigned));

    /// <summary>A delegate whose target is analyzed separately, such as the <c>next</c> parameter of middleware.</summary>
    public static Value NextStep { get; } = new MarkerValue(nameof(NextStep));

    public static Value Null { get; } = new Constant(Content: null);

    public static Value True { get; } = new Constant(true);

    public static Value False { get; } = new Constant(false);

    public bool IsUnknown => ReferenceEquals(this, Unknown);

    /// <summary>The content of a string constant; null for any other value.</summary>
    public string? AsString => (this as Constant)?.Content as string;

    public static Value FromBoolean(bool? value) =>
        value switch
        {
            true => True,
            false => False,
            null => Unknown,
        };

    /// <summary>Returns the alternatives of a <see cref="Union"/>, or the value itself.</summary>
    public IReadOnlyList<GuardedValue> GetAlternatives() =>
        this is Union union ? union.Alternatives : [new GuardedValue(this, Condition.True)];

    /// <summary>Applies a function to each alternative and keeps its condition.</summary>
    public Value Map(Func<Value, Value> map)
    {
        if (this is not Union { Alternatives: var alternatives })
        {
            return map(this);
        }

        GuardedValue[]? changed = null;
        for (var index = 0; index < alternatives.Count; index++)
        {
            var option = alternatives[index];
            var mapped = map(option.Value);
            if (!ReferenceEquals(mapped, option.Value))
            {
                changed ??= [.. alternatives];
                changed[index] = option with { Value = mapped };
            }
        }

        return changed is null ? this : Union.Create(changed);
    }
}

/// <summary>A value that equals only itself and has no content.</summary>
internal sealed record MarkerValue(string Name) : Value
{
    private readonly int _hash = Name.GetHashCode();

    public bool Equals(MarkerValue? other) => ReferenceEquals(this, other);

    public override int GetHashCode() => _hash;
}

/// <summary>A string, number, Boolean or null.</summary>
internal sealed record Constant(object? Content) : Value;

/// <summary>A member of an enumeration. Settings refer to it by name.</summary>
internal sealed record EnumMember(string Name) : Value
{
    /// <summary>The value of a member of an <c>int</c> enumeration; null for others.</summary>
    public int? Number { get; init; }

    public bool Equals(EnumMember? other) => other?.Name == Name;

    public override int GetHashCode() => Name.GetHashCode();
}

/// <summary>A configuration value, or a section.</summary>
/// <param name="Key">The key with ':' separators, or the name of the environment variable. It is empty for the root.</param>
internal sealed record Setting(string Key) : Value
{
    public static Setting Root { get; } = new("") { IsSection = true };

    public bool IsSection { get; init; }

    public bool IsEnvironmentVariable { get; init; }

    /// <summary>True if it is read as a nullable value type, so that a missing key is not false or zero.</summary>
    public bool IsNullable { get; init; }

    /// <summary>True if the code has converted it to lower or upper case.</summary>
    public bool IsCaseFolded { get; init; }

    /// <summary>The setting or constant that supplies the value if this setting is not set; null if there is none.</summary>
    public Value? Fallback { get; init; }

    /// <summary>
    /// Returns the condition that the setting equals the given value. The empty string tests that it is not set.
    /// </summary>
    public Condition CreateValueTest(string value) =>
        Condition.CreateSettingTest(ConfigurationKey.Normalize(Key), value, IsEnvironmentVariable);

    public Setting GetChild(string name) => new(ConfigurationApi.CombineKeys(Key, name));

    /// <summary>Returns the setting that is bound to a property.</summary>
    public Setting GetChild(IPropertySymbol property) =>
        GetChild(ConfigurationApi.GetKeyName(property)) with
        {
            IsNullable = property.Type.Name == nameof(Nullable),
        };

    /// <summary>Returns a value that is this setting if it is set, and the fallback otherwise.</summary>
    public Value WithDefault(Value fallback) =>
        Union.Create([new(this, CreateValueTest("").Not()), new(fallback, CreateValueTest(""))]);
}

/// <summary>A string that is built from constants, settings and <see cref="TextHole"/> parts.</summary>
internal sealed record TextValue(ValueList<Value> Parts) : Value;

/// <summary>An unknown part of a <see cref="TextValue"/>.</summary>
/// <param name="Syntax">The expression that supplies it; null if there is none.</param>
internal sealed record TextHole(SyntaxNode? Syntax) : Value;

/// <summary>Represents a Boolean that depends on condition variables. Where both conditions hold, its value is unknown.</summary>
/// <param name="WhenTrue">The condition under which it can be true.</param>
/// <param name="WhenFalse">The condition under which it can be false.</param>
internal sealed record SymbolicBoolean(Condition WhenTrue, Condition WhenFalse) : Value
{
    public static SymbolicBoolean Undecided { get; } = new(Condition.True, Condition.True);

    public static SymbolicBoolean From(Condition condition) => new(condition, condition.Not());

    /// <summary>Interprets a value as a Boolean.</summary>
    public static SymbolicBoolean From(Value value) =>
        value switch
        {
            SymbolicBoolean test => test,
            Constant { Content: bool constant } => From(constant ? Condition.True : Condition.False),
            Setting setting => From(setting.CreateValueTest("true")),
            Union union => union
                .Alternatives.Select(option => From(option.Value).RestrictTo(option.Condition))
                .Aggregate((first, second) => new(first.WhenTrue.Or(second.WhenTrue), first.WhenFalse.Or(second.WhenFalse))),
            _ => Undecided,
        };

    public SymbolicBoolean Not() => new(WhenFalse, WhenTrue);

    public SymbolicBoolean And(SymbolicBoolean other) => new(WhenTrue.And(other.WhenTrue), WhenFalse.Or(other.WhenFalse));

    public SymbolicBoolean Or(SymbolicBoolean other) => Not().And(other.Not()).Not();

    /// <summary>Returns a constant or <see cref="Value.Unknown"/> where no variable is involved.</summary>
    public Value Simplify()
    {
        if (WhenTrue.IsFalse != WhenFalse.IsFalse)
        {
            return FromBoolean(WhenFalse.IsFalse);
        }

        return WhenTrue.Equals(WhenFalse) ? Unknown : this;
    }

    private SymbolicBoolean RestrictTo(Condition condition) => new(WhenTrue.And(condition), WhenFalse.And(condition));
}

/// <summary>A value with the condition under which it applies.</summary>
internal readonly record struct GuardedValue(Value Value, Condition Condition);

/// <summary>One of at least two values, none of which is a union.</summary>
internal sealed record Union(ValueList<GuardedValue> Alternatives) : Value
{
    public static Value Create(Value first, Value second) =>
        first.Equals(second) ? first : Create([new(first, Condition.True), new(second, Condition.True)]);

    /// <summary>Merges alternatives. The result is <see cref="Value.Unknown"/> if there are none.</summary>
    public static Value Create(IEnumerable<GuardedValue> options)
    {
        var list = options as IReadOnlyList<GuardedValue> ?? options.ToList();
        if (FindOnlyValue(list) is { } shared)
        {
            return shared;
        }

        var merged = new List<GuardedValue>(list.Count);
        Dictionary<Value, int>? positions = null;
        for (var index = 0; index < list.Count; index++)
        {
            var option = list[index];
            if (option.Value is not Union union)
            {
                Add(merged, ref positions, option);
                continue;
            }

            foreach (var inner in union.Alternatives)
            {
                Add(merged, ref positions, inner with { Condition = inner.Condition.And(option.Condition) });
            }
        }

        if (merged.Exists(static option => option.Value.IsUnknown && option.Condition.IsTrue))
        {
            merged.RemoveAll(static option => IsPlainData(option.Value));
        }

        return merged switch
        {
            [] => Unknown,
            [var only] => only.Value,
            _ => new Union(new ValueList<GuardedValue>(merged)),
        };
    }

    /// <summary>
    /// Returns true for a value through which no code can be called, so that <see cref="Value.Unknown"/> can replace it in a
    /// union.
    /// </summary>
    private static bool IsPlainData(Value value) => value is Constant or EnumMember or TextValue or SymbolicBoolean or TypeValue;

    /// <summary>
    /// Returns the value that all alternatives have, whose conditions then need not be combined; otherwise, null.
    /// </summary>
    private static Value? FindOnlyValue(IReadOnlyList<GuardedValue> options)
    {
        if (options is not [{ Value: not Union and var first, Condition.IsFalse: false }, ..])
        {
            return null;
        }

        for (var index = 1; index < options.Count; index++)
        {
            if (!first.Equals(options[index].Value))
            {
                return null;
            }
        }

        return first;
    }

    private static void Add(List<GuardedValue> options, ref Dictionary<Value, int>? positions, GuardedValue added)
    {
        if (options.Count >= InterpreterLimits.MaxUnionSize)
        {
            // Some objects are never widened, so a search of the list could take quadratic time.
            positions ??= options
                .Select((option, index) => (option.Value, index))
                .ToDictionary(item => item.Value, item => item.index);
            added =
                IsPlainData(added.Value) || added.Value is Instance { Type.IsScalar: true, HasContents: false }
                    ? new(Unknown, Condition.True)
                    : added with
                    {
                        Value = ContextWidening.WidenPlainObject(added.Value),
                    };
        }

        var index = FindPosition(options, positions, added.Value);
        if (index >= 0)
        {
            options[index] = added with { Condition = options[index].Condition.Or(added.Condition) };
        }
        else if (!added.Condition.IsFalse)
        {
            positions?.Add(added.Value, options.Count);
            options.Add(added);
        }
    }

    private static int FindPosition(List<GuardedValue> options, Dictionary<Value, int>? positions, Value value)
    {
        if (positions is not null)
        {
            return positions.TryGetValue(value, out var position) ? position : -1;
        }

        for (var index = 0; index < options.Count; index++)
        {
            if (options[index].Value.Equals(value))
            {
                return index;
            }
        }

        return -1;
    }
}

/// <summary>A delegate whose target is known.</summary>
/// <param name="Method">The target method.</param>
internal abstract record Function(IMethodSymbol Method) : Value;

/// <summary>A lambda or local function with the state that it has captured.</summary>
internal sealed record Closure(MethodBody Body, Value This, TypeBinding? Types, ValueList<(ISymbol, Value)> Captures)
    : Function(Body.Method!)
{
    /// <summary>The length of the longest chain of closures that capture each other, starting with this one.</summary>
    public int Depth { get; } = 1 + Captures.GetMax(capture => GetDepth(capture.Item2));

    /// <summary>Returns the largest <see cref="Depth"/> among the alternatives of a value; 0 if none is a closure.</summary>
    public static int GetDepth(Value value) =>
        value switch
        {
            Closure closure => closure.Depth,
            Union union => union.Alternatives.GetMax(option => GetDepth(option.Value)),
            _ => 0,
        };
}

/// <summary>A delegate that was created from a method.</summary>
/// <param name="Call">The call that an invocation makes, without arguments.</param>
internal sealed record MethodGroup(EvaluatedCall Call) : Function(Call.Method!);

/// <summary>A <c>System.Type</c>.</summary>
internal sealed record TypeValue(ClosedType Type) : Value;

/// <summary>An exception that is thrown because a dependency is unavailable, or while such a failure is handled.</summary>
/// <param name="Types">The types that it can have. The list is empty if the library's exceptions are unknown.</param>
/// <param name="IsOutage">True for the exception of the failed remote call itself.</param>
internal sealed record ThrownException(ValueList<ClosedType> Types, bool IsOutage) : Value
{
    /// <summary>True if it is the exception of the failed call, or if a handler of that exception throws it.</summary>
    public bool IsCausedByOutage { get; init; } = IsOutage;
}

/// <summary>Represents the result of a call that fails on every path.</summary>
/// <param name="Outcome">A <see cref="ThrownException"/>, or the <see cref="ErrorValue"/> that the call reports.</param>
internal sealed record AbortedResult(Value Outcome) : Value;

/// <summary>A task or lazy sequence that throws when it is awaited or enumerated.</summary>
internal sealed record FaultedResult(ThrownException Exception) : Value;

/// <summary>An error response or failed result.</summary>
/// <param name="IsCausedByOutage">True if it was made from the exception of a failed remote call, or in its handler.</param>
internal sealed record ErrorValue(bool IsCausedByOutage) : Value;
