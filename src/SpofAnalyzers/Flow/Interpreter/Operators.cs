using System.Globalization;

namespace SpofAnalyzers.Flow;

/// <summary>Comparisons and type tests on abstract values.</summary>
internal static class Operators
{
    public static Value CreateConstant(object? content, ITypeSymbol? type)
    {
        if (content is null || type is not { TypeKind: TypeKind.Enum })
        {
            return content is bool boolean ? Value.FromBoolean(boolean) : new Constant(content);
        }

        var member = type.GetMembers().OfType<IFieldSymbol>().FirstOrDefault(field => content.Equals(field.ConstantValue));
        return member is null ? Value.Unknown : new EnumMember(member.Name) { Number = content as int? };
    }

    /// <summary>Formats a constant as a configuration value, with null as "". Returns null for any other value.</summary>
    public static string? GetText(Value value) =>
        value switch
        {
            Constant constant => Convert.ToString(constant.Content, CultureInfo.InvariantCulture),
            EnumMember member => member.Name,
            _ => null,
        };

    /// <summary>Applies a test to each alternative of a value.</summary>
    public static Test Distribute(Value value, Func<Value, Test> test) =>
        value is Union union
            ? Test.From(
                new Union(new ValueList<Option>(union.Options.Select(option => option with { Value = test(option.Value) })))
            )
            : test(value);

    public static Test TestNull(Value value) => Distribute(value, static option => option switch
            {
                Constant constant => Decide(constant.Content is null),
                Setting { IsSection: false } setting => Test.From(setting.Is("")),
                Instance instance => Decide(instance.IsExact ? false : null),
                Marker or Test or Aborted or OutageDetail => Test.Undecided,
                _ => Decide(false),
            });

    public static Test TestEqual(Value left, Value right) =>
        Distribute(left, first => Distribute(right, second => Compare(first, second)));

    public static Test TestType(Value value, ClosedType? type, CallGraph graph) => Distribute(value, option => option switch
            {
                _ when type is null or { IsParameter: true } => Test.Undecided,
                Thrown thrown => Decide(ExceptionTypes.IsInstanceOf(thrown, type, graph)),
                Instance { IsExact: true, Type: { } own } => Decide(IsSubtype(own, type)),
                Constant { Content: null } => Decide(false),
                Setting or Constant when type.IsScalar => TestNull(option).Not(),
                _ => Test.Undecided,
            });

    /// <summary>Returns whether a type is a subtype of another, or null if a missing supertype makes that unknown.</summary>
    public static bool? IsSubtype(ClosedType type, ClosedType other)
    {
        if (type.IsSubtypeOf(other))
        {
            return true;
        }

        var isComplete = other.IsSource || !(other.IsMissing || type.Supertypes.Any(supertype => supertype.IsMissing));
        return type.IsParameter || !(isComplete || type.Supertypes.All(supertype => supertype.IsSource || supertype.IsSystem))
            ? null
            : false;
    }

    private static Test Decide(bool? result) => Test.From(Value.FromBoolean(result));

    /// <summary>
    /// Returns true if the literal may be a secret. Conditions appear in the output, so they must omit secrets.
    /// </summary>
    private static bool MayBeSecret(Setting setting, string literal)
    {
        var isSwitch = literal.Length == 0 || bool.TryParse(literal, out _);
        return !isSwitch
            && (Redaction.IsSecretKey(setting.Key) || Redaction.LooksSecret(literal) || literal.Count(char.IsDigit) > 1);
    }

    private static Test Compare(Value left, Value right) =>
        CompareDirected(left, right) ?? CompareDirected(right, left) ?? Test.Undecided;

    private static Test? CompareDirected(Value value, Value other) =>
        (value, other) switch
        {
            (_, Constant { Content: null }) => TestNull(value),
            (Test test, Constant { Content: bool expected }) => expected ? test : test.Not(),
            (Setting setting, Constant { Content: false }) => Test.From(setting.Is("true")).Not(),
            (Setting setting, _) when GetText(other) is { } text && !MayBeSecret(setting, text) => Test.From(setting.Is(text)),
            (Constant first, Constant second) when first.Content?.GetType() == second.Content!.GetType() => Decide(
                first == second
            ),
            (EnumMember first, EnumMember second) => Decide(first == second),
            (TypeValue first, TypeValue second) when !first.Type.IsParameter && !second.Type.IsParameter => Decide(
                first.Type.Matches(second.Type)
            ),
            (OutageDetail, Constant or EnumMember) => Decide(ExceptionTypes.DescribesOutage(other)),
            (RequestProperty property, Constant { Content: string text }) => property.Test(RequestTest.Equal, text),
            _ => null,
        };
}
