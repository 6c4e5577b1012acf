using System.Text;
using System.Text.RegularExpressions;

namespace SpofAnalyzers.Interpreter;

/// <summary>Models strings, URIs and parsing. A converted or parsed setting is still tracked as that setting.</summary>
internal sealed class TextIntrinsics : IIntrinsic
{
    private static readonly Regex FormatItemPattern = new(@"\{(\d{1,2})[^{}]*\}");

    /// <summary>Converts a value to a string part. A value with unknown text becomes a placeholder for its expression.</summary>
    public static Value ToStringPart(Value value, SyntaxNode? syntax) =>
        FoldDefaultsIntoSettings(value) switch
        {
            Union union when union.Alternatives.All(option => option.Value is Constant or Setting or TextValue) => union,
            var part and (Constant or EnumMember or Setting or TextValue or ErrorValue or TextHole) => part,
            ThrownException thrown => new ErrorValue(thrown.IsCausedByOutage),
            _ => new TextHole(syntax),
        };

    /// <summary>Turns each alternative that applies only when a setting is missing into the fallback of that setting.</summary>
    public static Value FoldDefaultsIntoSettings(Value value)
    {
        if (value is not Union union)
        {
            return value;
        }

        var primaryOptions = union.Alternatives.Where(option => !union.Alternatives.Any(other => IsDefaultFor(option, other)));
        return Union.Create(primaryOptions.Select(AttachFallback));

        GuardedValue AttachFallback(GuardedValue option)
        {
            if (option.Value is not Setting setting)
            {
                return option;
            }

            var settingWithFallback = setting with { Fallback = FindFallback(option) };
            return option with { Value = settingWithFallback };
        }

        Value? FindFallback(GuardedValue option) =>
            union.Alternatives.Where(other => IsDefaultFor(other, option)).ToList() is [_, ..] defaults
                ? FoldDefaultsIntoSettings(Union.Create(defaults))
                : null;

        static bool IsDefaultFor(GuardedValue option, GuardedValue other) =>
            other.Value is Setting setting
            && other.Value != option.Value
            && option.Condition.And(setting.CreateValueTest("").Not()).IsFalse;
    }

    public static Value Concat(IReadOnlyList<Value> values)
    {
        var parts = values.Select(value => ToStringPart(value, null)).ToList();
        if (parts.Find(part => part is ErrorValue) is { } error)
        {
            return error;
        }

        // Only the first union is expanded, because the number of combinations grows exponentially.
        var index = parts.FindIndex(part => part is Union);
        if (index < 0)
        {
            return JoinParts(parts);
        }

        return parts[index].Map(option => JoinParts(parts.Select((part, position) => position == index ? option : part)));
    }

    /// <summary>Returns a text with <c>{name}</c> for its unknown parts; null if no part is constant.</summary>
    public static string? ToTemplate(Value value) =>
        FoldDefaultsIntoSettings(value) switch
        {
            Constant { Content: string text } => text,
            TextValue text => string.Concat(
                text.Parts.Select(part => ValueOperators.FormatConstant(part) ?? FormatPlaceholder(part))
            ),
            _ => null,
        };

    /// <summary>
    /// Formats an expression as <c>{expression}</c>. Returns <c>{…}</c> instead if it contains a literal other than a
    /// configuration key, because the literal could be a secret.
    /// </summary>
    public static string FormatPlaceholder(SyntaxNode? syntax)
    {
        var isSafe = syntax
            ?.DescendantTokens()
            .Where(token => token.Parent is InterpolatedStringTextSyntax or LiteralExpressionSyntax)
            .All(text =>
                text.Parent!.Parent?.Parent is BracketedArgumentListSyntax
                && text.ValueText.Split(':').All(UrlPathRedactor.IsReadableName)
            );
        return isSafe == true ? "{" + syntax + "}" : "{…}";
    }

    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        var owner = (call.DeclaringType ?? call.ReceiverType)?.Name;
        if (call.Kind == CallKind.Construction)
        {
            return call.Name switch
            {
                nameof(Uri) when call[1] is Constant { Content: string } or TextValue or Setting => Concat([
                    call[0],
                    new Constant("/"),
                    call[1],
                ]),
                nameof(Uri) or "PathString" or "HttpMethod" => call[0],
                _ => null,
            };
        }

        if (call.Name == nameof(Equals) && call.Kind == CallKind.Method)
        {
            return EvaluateEquals(call, scope.Graph);
        }

        if (call.Receiver is null or { IsUnknown: true })
        {
            return EvaluateStaticCall(call, owner, scope);
        }

        return call.Receiver switch
        {
            Constant { Content: string text } => EvaluateOnString(text, call),
            Setting setting when IsCaseConversion(call.Name) => setting with { IsCaseFolded = true },
            Setting or TextValue when IsTextPreservingMember(call.Name) => call.Receiver,
            Setting setting when call.Name is nameof(string.Split) or nameof(Uri.Host) => setting,
            EnumMember member when call.Name == nameof(ToString) => new Constant(member.Name),
            Instance { Origin: { } origin, Type.Name: var type } when IsBuilderResult(type, call.Name) =>
                AddressValues.FindInObject(call.Receiver) ?? origin[0],
            _ => null,
        };
    }

    private static bool IsBuilderResult(string type, string member) =>
        (type == nameof(UriBuilder) || type.EndsWith("ConnectionStringBuilder", StringComparison.Ordinal))
        && member is nameof(ToString) or nameof(Uri) or "ConnectionString";

    private static bool IsCaseConversion(string name) =>
        name is "ToLower" or "ToLowerInvariant" or "ToUpper" or "ToUpperInvariant";

    private static bool IsTextPreservingMember(string name) =>
        IsCaseConversion(name)
        || name is nameof(ToString) or "Trim" or "TrimEnd" or "TrimStart" or "AbsoluteUri" or "OriginalString";

    private static string FormatPlaceholder(Value part) =>
        part switch
        {
            Setting { Key: var key } when key.Split(':').All(UrlPathRedactor.IsReadableName) => "{" + key.Replace(':', '.') + "}",
            _ => FormatPlaceholder((part as TextHole)?.Syntax),
        };

    private static Value JoinParts(IEnumerable<Value> values)
    {
        var parts = new List<Value>();
        var text = new StringBuilder();
        foreach (var part in values.SelectMany<Value, Value>(value => value is TextValue nested ? nested.Parts : [value]))
        {
            if (ValueOperators.FormatConstant(part) is { } constant)
            {
                text.Append(constant);
                continue;
            }

            Flush();
            parts.Add(part is Union ? new TextHole(null) : part);
        }

        Flush();
        return parts switch
        {
            [] => new Constant(""),
            [Constant or Setting] => parts[0],
            _ when parts.Count > InterpreterLimits.MaxStringParts || parts.TrueForAll(part => part is TextHole) => Value.Unknown,
            _ => new TextValue(new(parts)),
        };

        void Flush()
        {
            if (text.Length > 0)
            {
                parts.Add(text.Length > InterpreterLimits.MaxStringLength ? new TextHole(null) : new Constant(text.ToString()));
                text.Clear();
            }
        }
    }

    private static Value EvaluateEquals(EvaluatedCall call, CallGraph graph)
    {
        var operands = call.ArgumentValues.ToList();
        if (call.Method?.IsStatic != true && call.Receiver is not null)
        {
            operands.Insert(0, call.Receiver);
        }

        if (operands is not [var left, var right, ..])
        {
            return Value.Unknown;
        }

        var ignoresCase = operands.Count > 2 && operands[2] is not EnumMember { Name: nameof(StringComparison.Ordinal) };
        if (ignoresCase && left.AsString is { } first && right.AsString is { } second)
        {
            return Value.FromBoolean(first.Equals(second, StringComparison.OrdinalIgnoreCase));
        }

        var test = ignoresCase ? ValueOperators.TestEqual(left, right) : ValueOperators.TestOrdinalEqual(left, right, graph);
        return test.Simplify();
    }

    private static Value? EvaluateStaticCall(EvaluatedCall call, string? owner, CallScope scope) =>
        (owner, call.Name) switch
        {
            (nameof(String), nameof(string.Empty)) => new Constant(""),
            (nameof(String), "IsNullOrEmpty" or "IsNullOrWhiteSpace") => ValueOperators
                .TestEachAlternative(call[0], TestEmpty)
                .Simplify(),
            (nameof(String), nameof(string.Concat)) => Concat([.. Flatten(call.ArgumentValues)]),
            (nameof(String), nameof(string.Format)) => EvaluateFormat([
                .. Flatten(call.ArgumentValues).SkipWhile(value => value.IsUnknown),
            ]),
            (nameof(Boolean) or nameof(Enum) or nameof(Int32), "Parse") or (nameof(Convert), "ToBoolean" or "ToString") =>
                EvaluateParse(call),
            (nameof(Boolean) or nameof(Enum), "TryParse") or (nameof(Uri), nameof(Uri.TryCreate)) => EvaluateTryParse(
                call,
                scope
            ),
            _ => null,
        };

    private static Value EvaluateParse(EvaluatedCall call) =>
        (call[0] is TypeValue ? call[1] : call[0]).Map(value =>
            value switch
            {
                Setting => value,
                Constant { Content: string text } when bool.TryParse(text, out var boolean) => Value.FromBoolean(boolean),
                Constant { Content: string text } when call.DeclaringType?.Name == nameof(Enum) => new EnumMember(text),
                _ => Value.Unknown,
            }
        );

    private static Value EvaluateTryParse(EvaluatedCall call, CallScope scope)
    {
        var parsed = EvaluateParse(call);
        scope.Graph.Dispatcher.SetOutValue(call, parsed);
        return parsed is Setting setting ? SymbolicBoolean.From(setting.CreateValueTest("")).Not() : Value.Unknown;
    }

    private static IEnumerable<Value> Flatten(IEnumerable<Value> values) =>
        values.SelectMany(value =>
            value is Instance { Elements: { } elements } ? elements.Select(element => element.Value) : [value]
        );

    private static SymbolicBoolean TestEmpty(Value value) =>
        value switch
        {
            Constant constant => SymbolicBoolean.From(
                Value.FromBoolean(string.IsNullOrWhiteSpace(ValueOperators.FormatConstant(constant)))
            ),
            Setting setting => SymbolicBoolean.From(setting.CreateValueTest("")),
            ErrorValue => SymbolicBoolean.From(Value.False),
            _ => SymbolicBoolean.Undecided,
        };

    private static Value EvaluateFormat(List<Value> arguments)
    {
        if (arguments is not [Constant { Content: string format }, ..])
        {
            return arguments.FirstOrDefault() as Setting ?? Value.Unknown;
        }

        // Split returns the captured item numbers at the odd positions.
        return Concat([
            .. FormatItemPattern.Split(format).Select((piece, index) => index % 2 == 0 ? new Constant(piece) : GetItem(piece)),
        ]);

        Value GetItem(string number) => arguments.ElementAtOrDefault(int.Parse(number, null) + 1) ?? Value.Unknown;
    }

    private static Value? EvaluateOnString(string text, EvaluatedCall call)
    {
        var argument = ValueOperators.FormatConstant(Flatten(call.ArgumentValues).FirstOrDefault() ?? Value.Unknown);
        var comparison =
            call[1] is EnumMember { Name: var mode } && mode.EndsWith("IgnoreCase", StringComparison.Ordinal)
                ? StringComparison.OrdinalIgnoreCase
                : StringComparison.Ordinal;
        object? result = (call.Name, argument) switch
        {
            ("ToLower" or "ToLowerInvariant", _) => text.ToLowerInvariant(),
            ("ToUpper" or "ToUpperInvariant", _) => text.ToUpperInvariant(),
            ("Trim", not null) => text.Trim(argument.ToCharArray()),
            ("TrimEnd", not null) => text.TrimEnd(argument.ToCharArray()),
            ("TrimStart", not null) => text.TrimStart(argument.ToCharArray()),
            ("StartsWith", not null) => text.StartsWith(argument, comparison),
            ("EndsWith", not null) => text.EndsWith(argument, comparison),
            ("Contains", not null) => text.IndexOf(argument, comparison) >= 0,
            ("Replace", { Length: > 0 })
                when ValueOperators.FormatConstant(call[1]) is { } replacement
                    && replacement.Length <= argument.Length + text.Length
                    && text.Length < InterpreterLimits.MaxStringLength => text.Replace(argument, replacement),
            _ => IsTextPreservingMember(call.Name) ? text : null,
        };
        return result is null ? null : new Constant(result);
    }
}
