using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.Arm;

/// <summary>
/// Implements the ARM template functions that do not depend on the deployment. Hashes such as <c>uniqueString</c> yield an
/// unknown value that is the same for the same arguments.
/// </summary>
internal sealed partial class ArmFunctions(Evaluation evaluation)
{
    private const int MaxRange = 10_000;

    /// <summary>The functions that do not inspect the items of their list and object arguments.</summary>
    private static readonly HashSet<string> Shallow =
    [
        "array",
        "concat",
        "empty",
        "filter",
        "first",
        "flatten",
        "groupby",
        "items",
        "last",
        "length",
        "map",
        "mapvalues",
        "objectkeys",
        "reduce",
        "shallowmerge",
        "skip",
        "take",
        "toobject",
        "union",
    ];

    /// <summary>Evaluates a function.</summary>
    /// <param name="name">The function name in lowercase.</param>
    /// <param name="arguments">The evaluated arguments.</param>
    public Value Invoke(string name, Value[] arguments) =>
        (name, arguments) switch
        {
            ("any", [var value]) => value,
            ("base64", [{ Unknown: null } text]) when Symbols.HasMark(text.Text) => text,
            ("json", [var text]) => evaluation.Decode(text),
            ("empty", [var value]) when evaluation.IsFilled(value) => false,
            ("split", [var id, { Data: "/" }]) when id.Text?.StartsWith("/subscriptions/", StringComparison.Ordinal) == true =>
                OfTexts(name, arguments)!,
            ("fail", _) => throw new EvaluationException("the template calls 'fail'"),
            _ => evaluation.Apply(
                name == Call.Interpolate ? "format" : name,
                arguments,
                a => OfCollections(name, a) ?? OfTexts(name, a),
                Shallow.Contains(name) || (name, arguments) is ("contains", [{ Map: not null }, _])
            ),
        };

    public static Value Run(Value lambda, params Value[] arguments) =>
        (lambda.Data as Func<Value[], Value> ?? throw Operands.Wanted("a function"))(arguments);

    private static string Print(Value value) =>
        value.Data switch
        {
            bool flag => flag.ToString(),
            null => "",
            _ => value.Text ?? Templates.GoText.ToJson(value, escapesMarkup: false),
        };

    private static int LengthOf(Value value) =>
        value switch
        {
            { IsNull: true } => 0,
            { Text: { } text } => text.Length,
            { IsList: true } => value.Items.Count,
            _ => value.Object.Count,
        };

    private static Value Union(Value one, Value other) =>
        one.Map is not null && other.Map is not null
            ? Operands.Merge([one, other], Union).DependingOn(one.Unknown ?? other.Unknown)
            : other;

    private static IEnumerable<KeyValuePair<string, Value>> Sorted(Value map) =>
        map.Object.OrderBy(e => e.Key, StringComparer.OrdinalIgnoreCase);

    private static Value Filter(List<Value> items, Value lambda)
    {
        var verdicts = items.Select((item, i) => Run(lambda, item, i)).ToList();
        return Value
            .ListOf(items.Where((_, i) => verdicts[i].Truth != false))
            .DependingOn(verdicts.Find(v => v.Unknown is not null)?.Unknown);
    }

    private static bool Contains(Value container, Value item)
    {
        if (container.Text is { } text)
        {
            return text.Contains(item.String, StringComparison.Ordinal);
        }

        return container.IsList
            ? container.Items.Exists(item.IsSameAs)
            : container.Object.Keys.Contains(item.String, StringComparer.OrdinalIgnoreCase);
    }

    private static Value CreateRange(Value[] args) =>
        args[1].Number <= MaxRange
            ? Value.ListOf(Enumerable.Range(args[0].Whole, args[1].Whole).Select(i => (Value)i))
            : throw Operands.Wanted($"a range of at most {MaxRange} numbers");

    private static string CombineUri(string baseUri, string relativeUri)
    {
        var lastSlash = baseUri.LastIndexOf('/');
        var folder = lastSlash > "https://".Length ? baseUri[..lastSlash] : baseUri;
        return folder + "/" + relativeUri.TrimStart('/');
    }

    private Value Walked(Value value) => evaluation.Budget.Walk(value);

    private Value? OfCollections(string name, Value[] a) =>
        name switch
        {
            "array" => a[0].IsList ? a[0] : Value.ListOf(a),
            "concat" when Array.Exists(a, v => v.IsList) => Value.ListOf(a.SelectMany(list => Walked(list).List)),
            "contains" => Contains(a[0], a[1]),
            "distinct" => Value.ListOf(a[0].List.DistinctBy(Operands.Identity)),
            "empty" => LengthOf(a[0]) == 0,
            "filter" => Filter(a[0].List, a[1]),
            "first" when a[0].IsList => a[0].Items.FirstOrDefault(Value.Null),
            "flatten" => Value
                .ListOf(a[0].List.SelectMany(list => Walked(list).List))
                .DependingOn(a[0].List.Find(list => list.Unknown is not null)?.Unknown),
            "groupby" => Value.MapOf(a[0].List.GroupBy(item => Run(a[1], item).String, (key, all) => (key, Value.ListOf(all)))),
            "indexof" when a[0].IsList => a[0].Items.FindIndex(a[1].IsSameAs),
            "intersection" when a[0].IsList => a.Aggregate(
                (one, other) => Value.ListOf(one.List.IntersectBy(other.List.Select(Operands.Identity), Operands.Identity))
            ),
            "intersection" => Value.MapOf(
                a[0].Object.Where(e => Array.TrueForAll(a, other => other[e.Key].IsSameAs(e.Value))).Select(e => (e.Key, e.Value))
            ),
            "items" => Value.ListOf(Sorted(a[0]).Select(e => Value.MapOf(("key", e.Key), ("value", e.Value)))),
            "last" when a[0].IsList => a[0].Items.LastOrDefault(Value.Null),
            "lastindexof" when a[0].IsList => a[0].Items.FindLastIndex(a[1].IsSameAs),
            "length" => LengthOf(a[0]),
            "map" => Value.ListOf(a[0].List.Select((item, i) => Run(a[1], item, i))),
            "mapvalues" => Value.MapOf(a[0].Object.Select(e => (e.Key, Run(a[1], e.Value)))),
            "max" => Operands.Flatten(Value.ListOf(a)).Items.MaxBy(n => n.Number),
            "min" => Operands.Flatten(Value.ListOf(a)).Items.MinBy(n => n.Number),
            "objectkeys" => Value.ListOf(Sorted(a[0]).Select(e => e.Key)),
            "range" => CreateRange(a),
            "reduce" => a[0].List.Index().Aggregate(a[1], (sum, next) => Run(a[2], sum, next.Item, next.Index)),
            "shallowmerge" => Operands.Merge(a[0].List).DependingOn(a[0].List.Find(map => map.Unknown is not null)?.Unknown),
            "skip" when a[0].IsList => Value.ListOf(a[0].Items.Skip(a[1].Whole)),
            "sort" => Value.ListOf(a[0].List.OrderBy(item => a[0].List.Count(other => Run(a[1], other, item).Truth == true))),
            "take" when a[0].IsList => Value.ListOf(a[0].Items.Take(a[1].Whole)),
            "toobject" => Value.MapOf(a[0].List.Select(item => (Run(a[1], item).String, a.Length > 2 ? Run(a[2], item) : item))),
            "union" when Array.Exists(a, v => v.IsList) => Value.ListOf(
                a.Where(v => !v.IsNull).SelectMany(list => Walked(list).List).DistinctBy(Operands.Identity)
            ),
            "union" => Operands.Merge(a.Select(Walked), Union),
            _ => null,
        };

    private Value? OfTexts(string name, Value[] a) =>
        name switch
        {
            Call.Interpolate or "concat" => evaluation.Join("", [.. a.Select(part => (Value)Print(Walked(part)))]),
            "base64" or "uricomponent" when Symbols.HasMark(a[0].Text) => a[0],
            "base64" => Convert.ToBase64String(Encoding.UTF8.GetBytes(a[0].String)),
            "base64tostring" => Encoding.UTF8.GetString(Convert.FromBase64String(a[0].String)),
            "bool" => a[0].Data is long number ? number != 0 : a[0].Truth == true,
            "cidrhost" => Networks.Host(a[0].String, a[1].Whole + 1),
            "cidrsubnet" => Networks.Subnet(
                a[0].String,
                a[1].Whole - System.Net.IPNetwork.Parse(a[0].String).PrefixLength,
                a[2].Whole
            ),
            "endswith" => a[0].String.EndsWith(a[1].String, StringComparison.OrdinalIgnoreCase),
            "first" => string.Concat(a[0].String.EnumerateRunes().Take(1)),
            "format" => Format(a),
            "indexof" => a[0].String.IndexOf(a[1].String, StringComparison.OrdinalIgnoreCase),
            "int" or "float" => Operands.FromNumber(a[0].Number),
            "join" => evaluation.Join(a[1].String, a[0].List),
            "last" => string.Concat(a[0].String.EnumerateRunes().TakeLast(1)),
            "lastindexof" => a[0].String.LastIndexOf(a[1].String, StringComparison.OrdinalIgnoreCase),
            "padleft" => a[0].String.PadLeft(checked((short)a[1].Whole), a.Length > 2 ? a[2].String[0] : ' '),
            "replace" => evaluation.Replace(a[0].String, a[1].String, a[2].String),
            "skip" => string.Concat(a[0].String.EnumerateRunes().Skip(a[1].Whole)),
            "split" => Value.ListOf(
                a[0]
                    .String.Split([.. Operands.Flatten(a[1]).Items.Select(s => s.String)], StringSplitOptions.None)
                    .Select(part => evaluation.Symbols.ByMarks(part))
            ),
            "startswith" => a[0].String.StartsWith(a[1].String, StringComparison.OrdinalIgnoreCase),
            "string" => Print(a[0]),
            "substring" => string.Concat(
                a[0].String.EnumerateRunes().Skip(a[1].Whole).Take(a.Length > 2 ? a[2].Whole : int.MaxValue)
            ),
            "take" => string.Concat(a[0].String.EnumerateRunes().Take(a[1].Whole)),
            "tolower" => a[0].String.ToLowerInvariant(),
            "toupper" => a[0].String.ToUpperInvariant(),
            "trim" => a[0].String.Trim(),
            "uri" => CombineUri(a[0].String, a[1].String),
            "uricomponent" => Uri.EscapeDataString(a[0].String),
            "uricomponenttostring" => Uri.UnescapeDataString(a[0].String),
            _ => (Value?)null,
        };

    private Value Format(Value[] args)
    {
        return Placeholder().Replace(args[0].String, ExpandPlaceholder);

        string ExpandPlaceholder(Match match)
        {
            var isEscapedBrace = match.Length == 2;
            if (isEscapedBrace)
            {
                return match.Value[1..];
            }

            var value = Walked(args[1 + int.Parse(match.Groups[1].ValueSpan, CultureInfo.InvariantCulture)]);
            return value.Data is long number
                ? number.ToString(match.Groups[2].Value, CultureInfo.InvariantCulture)
                : Print(value);
        }
    }

    [GeneratedRegex(@"\{\{|\}\}|\{(\d+)(?::(\w{1,4}))?\}")]
    private static partial Regex Placeholder();
}
