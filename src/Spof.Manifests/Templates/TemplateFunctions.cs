using System.Globalization;
using Spof.Manifests.Values;

namespace Spof.Manifests.Templates;

/// <summary>
/// Implements the functions of Go templates, Sprig and Helm. Results that depend on the cluster, the clock or randomness are
/// marked as unknown.
/// </summary>
internal sealed class TemplateFunctions(EvaluationBudget budget)
{
    private readonly TextFunctions _textFunctions = new(budget);
    private readonly CollectionFunctions _collectionFunctions = new(budget);

    public static UnknownValueInfo GeneratedAtInstallReason { get; } = new("it is generated when the chart is installed");

    /// <summary>Calls the template function with the given name.</summary>
    /// <exception cref="EvaluationException">No function has this name and argument count, or a limit is exceeded.</exception>
    public Value Call(string name, Value[] arguments)
    {
        // Sprig's "must" variants, such as mustMerge, differ only in how they report errors.
        name = name switch
        {
            "must_date_modify" => "dateModify",
            ['m', 'u', 's', 't', var first, .. var rest] and not "mustFromJson" => char.ToLowerInvariant(first) + rest,
            _ => name,
        };
        var selected = TryCallSelectionFunction(name, arguments) ?? _collectionFunctions.TryCallShallowFunction(name, arguments);
        if (selected is not null)
        {
            return selected;
        }

        if (TryCallInspectionFunction(name, arguments) is { } inspectionResult)
        {
            return arguments.Aggregate(inspectionResult, (value, argument) => value.WithUnknownReason(argument.Unknown));
        }

        Array.ForEach(arguments, argument => budget.SpendOnTraversal(argument));
        var result = _collectionFunctions.TryCallDeepFunction(name, arguments)
            ?? _textFunctions.TryCallLinePreservingFunction(name, arguments)
            ?? (FindUnknownReason(arguments) is null ? DateFunctions.TryCall(name, arguments) : null)
            ?? TryCallNondeterministicFunction(name)
            ?? InheritArgumentOrigins(CallScalarFunction(name, arguments), arguments);

        // Functions whose result can be much longer than their arguments have also charged the budget in advance.
        budget.SpendOnText((result.Data as string)?.Length ?? 0);
        return result;
    }

    private Value CallScalarFunction(string name, Value[] arguments) =>
        _textFunctions.TryCall(name, arguments)
        ?? TryCallMathOrComparisonFunction(name, arguments)
        ?? SemverFunctions.TryCall(name, arguments)
        ?? throw new EvaluationException($"undefined function, or one that does not take {arguments.Length} arguments");

    /// <summary>Gives a result the first unknown reason and the last source position among its arguments.</summary>
    private static Value InheritArgumentOrigins(Value result, Value[] arguments) =>
        result.WithUnknownReason(FindUnknownReason(arguments)) with
        {
            At = Array.FindLast(arguments, a => a.At is not null)?.At,
        };

    private static UnknownValueInfo? FindUnknownReason(IEnumerable<Value> values) =>
        values
            .Select(v =>
                v.Unknown
                ?? v.Data switch
                {
                    ValueMap map => FindUnknownReason(map.Values),
                    List<Value> items => FindUnknownReason(items),
                    _ => null,
                }
            )
            .FirstOrDefault(unknown => unknown is not null);

    /// <summary>
    /// Calls a function that returns one of its arguments. Only the deciding arguments make the result unknown.
    /// </summary>
    private static Value? TryCallSelectionFunction(string name, Value[] arguments) =>
        (name, arguments) switch
        {
            ("default", [var fallback]) => fallback,
            ("default", [var fallback, var value, ..]) => GetFirstTruthy([value], fallback),
            ("coalesce", _) => GetFirstTruthy(arguments, Value.Null),
            ("ternary", [var whenTrue, var whenFalse, var condition]) => EvaluateTernary(whenTrue, whenFalse, condition),
            _ => null,
        };

    private static Value EvaluateTernary(Value whenTrue, Value whenFalse, Value condition)
    {
        var selected = condition.IsTruthy() ? whenTrue : whenFalse;
        return Equals(whenTrue.Data, whenFalse.Data) ? selected : selected.WithUnknownReason(condition.Unknown);
    }

    private static Value GetFirstTruthy(Value[] values, Value fallback)
    {
        var chosen = Array.Find(values, v => v.IsTruthy()) ?? fallback;
        chosen = chosen.Unknown is { NumberIfPresent: not null } unknown ? chosen with { Unknown = new(unknown.Reason) } : chosen;
        return values
            .TakeWhile(v => !v.IsTruthy())
            .Aggregate(chosen, (value, skipped) => value.WithUnknownReason(skipped.Unknown));
    }

    /// <summary>Calls a function that tests or describes values without traversing their contents.</summary>
    private static Value? TryCallInspectionFunction(string name, Value[] arguments) =>
        (name, arguments) switch
        {
            ("not" or "empty", [var value]) => !value.IsTruthy(),
            ("all", _) => arguments.All(GoValueExtensions.IsTruthy),
            ("any", _) => arguments.Any(GoValueExtensions.IsTruthy),
            ("len", [var value]) => (long)(value.Text?.Length ?? value.Map?.Count ?? value.Items.Count),
            ("hasKey", [var map, { Text: var key }]) => map.Entries.ContainsKey(key ?? ""),
            ("kindOf", [var value]) => value.GetGoKind(),
            ("typeOf", [var value]) => value.GetGoTypeName(),
            ("kindIs" or "typeIs" or "typeIsLike", [{ Text: var type }, var value]) => IsOfType(
                value,
                type,
                compareKind: name == "kindIs"
            ),
            _ => default(Value),
        };

    private static bool IsOfType(Value value, string? type, bool compareKind)
    {
        var expected = type == "int" ? "int64" : type;
        return expected == (compareKind ? value.GetGoKind() : value.GetGoTypeName());
    }

    /// <summary>Returns an unknown value for a function whose result is determined at install time; otherwise null.</summary>
    private static Value? TryCallNondeterministicFunction(string name) =>
        name switch
        {
            "lookup" => new(new ValueMap()) { Unknown = new("it depends on the result of 'lookup' in the cluster") },
            "env" or "getHostByName" => new((object)"") { Unknown = new("it depends on the machine that installs the chart") },
            "requiredEnv" or "expandenv" => new((object)UnknownValueInfo.PlaceholderText)
            {
                Unknown = new("it depends on the machine that installs the chart"),
            },
            // The list patterns match names that start with "rand", "gen" or "date", such as randAlphaNum and genCA.
            ['r', 'a', 'n', 'd', _, ..]
            or ['g', 'e', 'n', _, ..]
            or ['d', 'a', 't', 'e', ..]
            or "uuidv4"
            or "shuffle"
            or "now"
            or "ago"
            or "unixEpoch"
            or "toDate"
            or "htmlDate"
            or "htmlDateInZone"
            or "durationRound"
            or "bcrypt"
            or "htpasswd"
            or "derivePassword"
            or "buildCustomCert"
            or "encryptAES"
            or "decryptAES" => new((object)UnknownValueInfo.PlaceholderText) { Unknown = GeneratedAtInstallReason },
            _ => null,
        };

    private Value? TryCallMathOrComparisonFunction(string name, Value[] arguments) =>
        (name, arguments) switch
        {
            ("eq" or "deepEqual", [var left, .. var others]) => others.Any(left.HasSameData),
            ("ne", [var left, var right]) => !left.HasSameData(right),
            ("lt", [var left, var right]) => Compare(left, right) < 0,
            ("le", [var left, var right]) => Compare(left, right) <= 0,
            ("gt", [var left, var right]) => Compare(left, right) > 0,
            ("ge", [var left, var right]) => Compare(left, right) >= 0,
            ("has", [var item, var list]) => list.Map?.MethodInvoker?.Invoke("Has", [item])
                ?? list.Items.Exists(item.HasSameData),
            ("int" or "int64", [var value]) => value.AsInteger(),
            ("atoi", [var text]) => long.TryParse(text.Text, CultureInfo.InvariantCulture, out var number) ? number : 0,
            ("toDecimal", [var octal]) => YamlValueConverter.ParseInteger("0" + octal.Text) ?? 0,
            ("float64", [var value]) => value.AsFloat(),
            ("add1", [var value]) => value.AsInteger() + 1,
            ("add1f", [var value]) => value.AsFloat() + 1,
            ("add" or "sub" or "mul" or "div" or "mod" or "max" or "biggest" or "min", [_, ..]) => arguments
                .Select(GoValueExtensions.AsInteger)
                .Aggregate((a, b) => ApplyArithmetic(name, a, b)),
            ("addf" or "subf" or "mulf" or "divf" or "maxf" or "minf", [_, ..]) => (double)
                arguments.Select(a => a.AsFloat().ToShortestDecimal()).Aggregate((a, b) => ApplyArithmetic(name[..^1], a, b)),
            ("floor", [var value]) => Math.Floor(value.AsFloat()),
            ("ceil", [var value]) => Math.Ceiling(value.AsFloat()),
            ("round", [var value, var digits, ..]) => Math.Round(
                value.AsFloat(),
                digits.AsInt32(),
                MidpointRounding.AwayFromZero
            ),
            ("until", [var end]) => CreateNumberRange(0, end.AsInt32(), Math.Sign(end.AsInt32())),
            ("untilStep", [var start, var end, var step]) => CreateNumberRange(start.AsInt32(), end.AsInt32(), step.AsInt32()),
            ("seq", [var last]) => FormatNumberSequence(1, null, last.AsInt32()),
            ("seq", [var start, .. var step, var last]) => FormatNumberSequence(
                start.AsInt32(),
                step.FirstOrDefault()?.AsInt32(),
                last.AsInt32()
            ),
            ("duration", [var seconds]) => FormatDuration(seconds.AsInteger()),
            _ => default(Value),
        };

    private static string FormatDuration(long seconds)
    {
        var hours = seconds >= 3600 ? $"{seconds / 3600}h" : "";
        var minutes = seconds >= 60 ? $"{seconds / 60 % 60}m" : "";
        return $"{hours}{minutes}{seconds % 60}s";
    }

    private static T ApplyArithmetic<T>(string operation, T a, T b)
        where T : System.Numerics.INumber<T> =>
        operation switch
        {
            "add" => a + b,
            "sub" => a - b,
            "mul" => a * b,
            "div" => a / b,
            "mod" => a % b,
            "min" => T.Min(a, b),
            _ => T.Max(a, b),
        };

    private static int Compare(Value left, Value right) =>
        left.Data is string a && right.Data is string b ? string.CompareOrdinal(a, b) : left.AsFloat().CompareTo(right.AsFloat());

    private string FormatNumberSequence(long start, int? step, long last)
    {
        var direction = last < start ? -1 : 1;
        return string.Join(' ', CreateNumberRange(start, last + direction, step ?? direction).Items.Select(i => i.Text));
    }

    private Value CreateNumberRange(long start, long end, long step)
    {
        var count = step == 0 ? 0 : Math.Max(0, (end - start + step - Math.Sign(step)) / step);
        budget.Spend(count * EvaluationBudget.StepsPerValue);
        return Value.CreateList(Enumerable.Range(0, (int)count).Select(i => (Value)(start + (i * step))));
    }
}
