using System.Globalization;
using Spof.Manifests.Values;

namespace Spof.Manifests.Templates;

/// <summary>
/// Implements the functions of Go templates, Sprig and Helm. Results that depend on the cluster, the clock or randomness are
/// marked as unknown.
/// </summary>
internal sealed class TemplateFunctions(Budget budget)
{
    private readonly TextFunctions _texts = new(budget);
    private readonly CollectionFunctions _collections = new(budget);

    public static Doubt Generated { get; } = new("it is generated when the chart is installed");

    /// <summary>Calls the template function with the given name.</summary>
    /// <exception cref="EvaluationException">No function has this name and argument count, or a limit is exceeded.</exception>
    public Value Call(string name, Value[] arguments)
    {
        name = name switch
        {
            "must_date_modify" => "dateModify",
            ['m', 'u', 's', 't', var first, .. var rest] and not "mustFromJson" => char.ToLowerInvariant(first) + rest,
            _ => name,
        };
        if ((Choose(name, arguments) ?? _collections.Rearrange(name, arguments)) is { } taken)
        {
            return taken;
        }

        if (Inspect(name, arguments) is { } answer)
        {
            return arguments.Aggregate(answer, (value, argument) => value.DependingOn(argument.Unknown));
        }

        Array.ForEach(arguments, argument => budget.Walk(argument));
        var result = _collections.Restructure(name, arguments)
            ?? _texts.Reshape(name, arguments)
            ?? (DoubtIn(arguments) is null ? Dates.Compute(name, arguments) : null)
            ?? NotKnown(name)
            ?? Derived(
                _texts.Compute(name, arguments)
                    ?? Calculate(name, arguments)
                    ?? Versions.Compute(name, arguments)
                    ?? throw new EvaluationException(
                        $"undefined function, or one that does not take {arguments.Length} arguments"
                    ),
                arguments
            );

        // Functions whose result can be much longer than their arguments have also charged the budget in advance.
        budget.SpendOnText((result.Data as string)?.Length ?? 0);
        return result;
    }

    /// <summary>Gives a result the first unknown reason and the last source position among its arguments.</summary>
    private static Value Derived(Value result, Value[] arguments) =>
        result.DependingOn(DoubtIn(arguments)) with
        {
            At = Array.FindLast(arguments, a => a.At is not null)?.At,
        };

    private static Doubt? DoubtIn(IEnumerable<Value> values) =>
        values
            .Select(v =>
                v.Unknown
                ?? v.Data switch
                {
                    ValueMap map => DoubtIn(map.Values),
                    List<Value> items => DoubtIn(items),
                    _ => null,
                }
            )
            .FirstOrDefault(d => d is not null);

    /// <summary>
    /// Calls a function that returns one of its arguments. Only the deciding arguments make the result unknown.
    /// </summary>
    private static Value? Choose(string name, Value[] arguments) =>
        (name, arguments) switch
        {
            ("default", [var fallback]) => fallback,
            ("default", [var fallback, var given, ..]) => FirstTrue([given], fallback),
            ("coalesce", _) => FirstTrue(arguments, Value.Null),
            ("ternary", [var whenTrue, var whenFalse, var condition]) => EvaluateTernary(whenTrue, whenFalse, condition),
            _ => null,
        };

    private static Value EvaluateTernary(Value whenTrue, Value whenFalse, Value condition)
    {
        var selected = condition.IsTrue() ? whenTrue : whenFalse;
        return Equals(whenTrue.Data, whenFalse.Data) ? selected : selected.DependingOn(condition.Unknown);
    }

    private static Value FirstTrue(Value[] values, Value otherwise)
    {
        var chosen = Array.Find(values, v => v.IsTrue()) ?? otherwise;
        chosen = chosen.Unknown is { AbsentOr: not null } doubt ? chosen with { Unknown = new(doubt.Reason) } : chosen;
        return values.TakeWhile(v => !v.IsTrue()).Aggregate(chosen, (value, passed) => value.DependingOn(passed.Unknown));
    }

    /// <summary>Calls a function that tests or describes values without traversing their contents.</summary>
    private static Value? Inspect(string name, Value[] arguments) =>
        (name, arguments) switch
        {
            ("not" or "empty", [var value]) => !value.IsTrue(),
            ("all", _) => arguments.All(GoValues.IsTrue),
            ("any", _) => arguments.Any(GoValues.IsTrue),
            ("len", [var value]) => (long)(value.Text?.Length ?? value.Map?.Count ?? value.Items.Count),
            ("hasKey", [var map, { Text: var key }]) => map.Entries.ContainsKey(key ?? ""),
            ("kindOf", [var value]) => value.Kind(),
            ("typeOf", [var value]) => value.TypeName(),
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
        return expected == (compareKind ? value.Kind() : value.TypeName());
    }

    /// <summary>Returns an unknown value for a function whose result is determined at install time; otherwise null.</summary>
    private static Value? NotKnown(string name) =>
        name switch
        {
            "lookup" => new(new ValueMap()) { Unknown = new("it depends on the result of 'lookup' in the cluster") },
            "env" or "getHostByName" => new((object)"") { Unknown = new("it depends on the machine that installs the chart") },
            "requiredEnv" or "expandenv" => new((object)Doubt.StandIn)
            {
                Unknown = new("it depends on the machine that installs the chart"),
            },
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
            or "decryptAES" => new((object)Doubt.StandIn) { Unknown = Generated },
            _ => null,
        };

    private Value? Calculate(string name, Value[] arguments) =>
        (name, arguments) switch
        {
            ("eq" or "deepEqual", [var one, .. var others]) => others.Any(one.IsSameAs),
            ("ne", [var one, var other]) => !one.IsSameAs(other),
            ("lt", [var one, var other]) => Compare(one, other) < 0,
            ("le", [var one, var other]) => Compare(one, other) <= 0,
            ("gt", [var one, var other]) => Compare(one, other) > 0,
            ("ge", [var one, var other]) => Compare(one, other) >= 0,
            ("has", [var item, var list]) => list.Map?.Methods?.Invoke("Has", [item]) ?? list.Items.Exists(item.IsSameAs),
            ("int" or "int64", [var value]) => value.AsInteger(),
            ("atoi", [var text]) => long.TryParse(text.Text, CultureInfo.InvariantCulture, out var number) ? number : 0,
            ("toDecimal", [var octal]) => YamlConversion.ParseInteger("0" + octal.Text) ?? 0,
            ("float64", [var value]) => value.AsFloat(),
            ("add1", [var value]) => value.AsInteger() + 1,
            ("add1f", [var value]) => value.AsFloat() + 1,
            ("add" or "sub" or "mul" or "div" or "mod" or "max" or "biggest" or "min", [_, ..]) => arguments
                .Select(GoValues.AsInteger)
                .Aggregate((a, b) => Apply(name, a, b)),
            ("addf" or "subf" or "mulf" or "divf" or "maxf" or "minf", [_, ..]) => (double)
                arguments.Select(a => (decimal)a.AsFloat()).Aggregate((a, b) => Apply(name[..^1], a, b)),
            ("floor", [var value]) => Math.Floor(value.AsFloat()),
            ("ceil", [var value]) => Math.Ceiling(value.AsFloat()),
            ("round", [var value, var digits, ..]) => Math.Round(
                value.AsFloat(),
                digits.AsCount(),
                MidpointRounding.AwayFromZero
            ),
            ("until", [var end]) => Steps(0, end.AsCount(), Math.Sign(end.AsCount())),
            ("untilStep", [var start, var end, var step]) => Steps(start.AsCount(), end.AsCount(), step.AsCount()),
            ("seq", [var last]) => Sequence(1, null, last.AsCount()),
            ("seq", [var start, .. var step, var last]) => Sequence(
                start.AsCount(),
                step.FirstOrDefault()?.AsCount(),
                last.AsCount()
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

    private static T Apply<T>(string operation, T a, T b)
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

    private static int Compare(Value one, Value other) =>
        one.Data is string a && other.Data is string b ? string.CompareOrdinal(a, b) : one.AsFloat().CompareTo(other.AsFloat());

    private string Sequence(long start, int? step, long last)
    {
        var direction = last < start ? -1 : 1;
        return string.Join(' ', Steps(start, last + direction, step ?? direction).Items.Select(i => i.Text));
    }

    private Value Steps(long start, long end, long step)
    {
        var count = step == 0 ? 0 : Math.Max(0, (end - start + step - Math.Sign(step)) / step);
        budget.Spend(count * Budget.StepsOfValue);
        return Value.ListOf(Enumerable.Range(0, (int)count).Select(i => (Value)(start + (i * step))));
    }
}
