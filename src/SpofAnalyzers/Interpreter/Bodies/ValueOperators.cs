using System.Globalization;
using System.Runtime.CompilerServices;

namespace SpofAnalyzers.Interpreter;

/// <summary>Comparisons and type tests on abstract values.</summary>
internal static class ValueOperators
{
    private static readonly ConditionalWeakTable<ITypeSymbol, ILookup<object?, Value>> EnumMembers = new();

    public static Value CreateConstant(object? content, ITypeSymbol? type)
    {
        if (content is null || type is not { TypeKind: TypeKind.Enum })
        {
            return content is bool boolean ? Value.FromBoolean(boolean) : new Constant(content);
        }

        return EnumMembers.GetValue(type.OriginalDefinition, ReadEnumMembers)[content].FirstOrDefault() ?? Value.Unknown;
    }

    /// <summary>Formats a constant as a configuration value, with null as "". Returns null for any other value.</summary>
    public static string? FormatConstant(Value value) =>
        value switch
        {
            Constant constant => Convert.ToString(constant.Content, CultureInfo.InvariantCulture),
            EnumMember member => member.Name,
            _ => null,
        };

    /// <summary>Applies a test to each alternative of a value.</summary>
    public static SymbolicBoolean TestEachAlternative(Value value, Func<Value, SymbolicBoolean> test) =>
        value is Union union
            ? SymbolicBoolean.From(
                new Union(
                    new ValueList<GuardedValue>(union.Alternatives.Select(option => option with { Value = test(option.Value) }))
                )
            )
            : test(value);

    public static SymbolicBoolean TestNull(Value value) => TestEachAlternative(value, static option => option switch
            {
                Constant constant => CreateConstantTest(constant.Content is null),
                Setting { IsSection: false } setting => SymbolicBoolean.From(setting.CreateValueTest("")),
                Instance instance => CreateConstantTest(instance.IsExact || IsRouteGroup(instance) ? false : null),
                MarkerValue or SymbolicBoolean or AbortedResult or OutageErrorCode => SymbolicBoolean.Undecided,
                _ => CreateConstantTest(false),
            });

    public static SymbolicBoolean TestEqual(Value left, Value right) =>
        TestEachAlternative(left, first => TestEachAlternative(right, second => Compare(first, second)));

    /// <summary>Tests for equality, and records each setting whose case then matters.</summary>
    public static SymbolicBoolean TestOrdinalEqual(Value left, Value right, CallGraph graph)
    {
        if ((left.AsString ?? right.AsString) is { Length: > 0 } text)
        {
            var settings = left.GetAlternatives()
                .Concat(right.GetAlternatives())
                .Select(option => option.Value)
                .OfType<Setting>();
            foreach (var setting in settings.Where(setting => !setting.IsCaseFolded && !CanBeSecret(setting, text)))
            {
                graph.OrdinalComparisons.Add((ConfigurationKey.Normalize(setting.Key), text));
            }
        }

        return TestEqual(left, right);
    }

    public static SymbolicBoolean TestType(Value value, ClosedType? type, CallGraph graph) =>
        TestEachAlternative(value, option => option switch
            {
                _ when type is null or { IsTypeParameter: true } => SymbolicBoolean.Undecided,
                ThrownException thrown => CreateConstantTest(OutageExceptions.IsInstanceOf(thrown, type, graph)),
                Instance { IsExact: true, Type: { } exactType } => CreateConstantTest(IsSubtype(exactType, type)),
                Constant { Content: null } => CreateConstantTest(false),
                Setting or Constant when type.IsScalar => TestNull(option).Not(),
                _ => SymbolicBoolean.Undecided,
            });

    /// <summary>Returns whether a type is a subtype of another, or null if a missing supertype makes that unknown.</summary>
    public static bool? IsSubtype(ClosedType type, ClosedType other)
    {
        if (type.IsSubtypeOf(other))
        {
            return true;
        }

        if (type.IsTypeParameter)
        {
            return null;
        }

        var isHierarchyKnown = other.IsSource || (!other.IsMissing && !type.Supertypes.Any(supertype => supertype.IsMissing));
        if (isHierarchyKnown || type.Supertypes.All(supertype => supertype.IsSource || supertype.IsSystem))
        {
            return false;
        }

        return null;
    }

    /// <summary>A group that might be null would give each of its routes a second path, without the prefix.</summary>
    private static bool IsRouteGroup(Instance instance) =>
        instance.Origin?.GetChain().Any(call => call.Name == "MapGroup") == true;

    private static SymbolicBoolean CreateConstantTest(bool? result) => SymbolicBoolean.From(Value.FromBoolean(result));

    private static ILookup<object?, Value> ReadEnumMembers(ITypeSymbol type) =>
        type.GetMembers()
            .OfType<IFieldSymbol>()
            .ToLookup(
                field => field.ConstantValue,
                Value (field) => new EnumMember(field.Name) { Number = field.ConstantValue as int? }
            );

    /// <summary>
    /// Returns true if the literal may be a secret. Conditions appear in the output, so they must omit secrets.
    /// </summary>
    private static bool CanBeSecret(Setting setting, string literal)
    {
        var isSwitch = literal.Length == 0 || bool.TryParse(literal, out _);
        return !isSwitch
            && (Redaction.IsSecretKey(setting.Key) || Redaction.IsLikelySecret(literal) || literal.Count(char.IsDigit) > 1);
    }

    /// <summary>The binder reads the number of an enumeration member too, and a missing key as zero.</summary>
    private static Condition TestOtherSpellings(Setting setting, Value value)
    {
        var byNumber = value is EnumMember { Number: { } number }
            ? setting.CreateValueTest(number.ToString(CultureInfo.InvariantCulture))
            : Condition.False;
        var isDefault = !setting.IsNullable && value is EnumMember { Number: 0 } or Constant { Content: 0 };
        return isDefault ? byNumber.Or(setting.CreateValueTest("")) : byNumber;
    }

    private static SymbolicBoolean Compare(Value left, Value right) =>
        CompareInGivenOrder(left, right) ?? CompareInGivenOrder(right, left) ?? SymbolicBoolean.Undecided;

    private static SymbolicBoolean? CompareInGivenOrder(Value value, Value other) =>
        (value, other) switch
        {
            (_, Constant { Content: null }) => TestNull(value),
            (SymbolicBoolean test, Constant { Content: bool expected }) => expected ? test : test.Not(),
            (Setting { IsNullable: false } setting, Constant { Content: false }) => SymbolicBoolean
                .From(setting.CreateValueTest("true"))
                .Not(),
            (Setting setting, _) when FormatConstant(other) is { } text && !CanBeSecret(setting, text) => SymbolicBoolean.From(
                setting.CreateValueTest(text).Or(TestOtherSpellings(setting, other))
            ),
            (Constant first, Constant second) when first.Content?.GetType() == second.Content!.GetType() => CreateConstantTest(
                first == second
            ),
            (EnumMember first, EnumMember second) => CreateConstantTest(first == second),
            (TypeValue first, TypeValue second) when !first.Type.IsTypeParameter && !second.Type.IsTypeParameter =>
                CreateConstantTest(first.Type.Matches(second.Type)),
            (OutageErrorCode, Constant or EnumMember) => CreateConstantTest(OutageExceptions.IsOutageErrorCode(other)),
            (RequestProperty property, Constant { Content: string text }) => property.CreateTest(RequestComparison.Equal, text),
            _ => null,
        };
}
