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
internal sealed partial class ArmFunctions(EvaluationContext evaluation)
{
    private const int MaxRangeLength = 10_000;

    /// <summary>The functions that do not inspect the items of their list and object arguments.</summary>
    private static readonly HashSet<string> ShallowFunctionNames =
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
            ("base64", [{ Unknown: null } text]) when SymbolicValueTable.ContainsPlaceholder(text.Text) => text,
            ("json", [var text]) => evaluation.Decode(text),
            ("empty", [var value]) when evaluation.IsUnknownButNonEmpty(value) => false,
            ("split", [var id, { Data: "/" }]) when id.Text?.StartsWith("/subscriptions/", StringComparison.Ordinal) == true =>
                InvokeStringFunction(name, arguments)!,
            ("fail", _) => throw new EvaluationException("the template calls 'fail'"),
            _ => evaluation.ApplyFunction(
                name == CallExpression.InterpolationOperator ? "format" : name,
                arguments,
                a => InvokeCollectionFunction(name, a) ?? InvokeStringFunction(name, a),
                ShallowFunctionNames.Contains(name) || (name, arguments) is ("contains", [{ Map: not null }, _])
            ),
        };

    public static Value InvokeLambda(Value lambda, params Value[] arguments) =>
        (lambda.Data as Func<Value[], Value> ?? throw ValueOperations.CreateTypeError("a function"))(arguments);

    private static string FormatValue(Value value) =>
        value.Data switch
        {
            bool flag => flag.ToString(),
            null => "",
            _ => value.Text ?? Templates.GoFormatter.ToJson(value, escapeHtml: false),
        };

    private static int GetLength(Value value) =>
        value switch
        {
            { IsNull: true } => 0,
            { Text: { } text } => text.Length,
            { IsList: true } => value.Items.Count,
            _ => value.AsMap.Count,
        };

    private static Value MergeDeep(Value first, Value second) =>
        first.Map is not null && second.Map is not null
            ? ValueOperations.MergeObjects([first, second], MergeDeep).WithUnknownReason(first.Unknown ?? second.Unknown)
            : second;

    private static IEnumerable<KeyValuePair<string, Value>> GetSortedEntries(Value map) =>
        map.AsMap.OrderBy(e => e.Key, StringComparer.OrdinalIgnoreCase);

    private static Value Filter(List<Value> items, Value lambda)
    {
        var results = items.Select((item, i) => InvokeLambda(lambda, item, i)).ToList();
        return Value
            .CreateList(items.Where((_, i) => results[i].AsBoolean != false))
            .WithUnknownReason(results.Find(v => v.Unknown is not null)?.Unknown);
    }

    private static bool Contains(Value container, Value item)
    {
        if (container.Text is { } text)
        {
            return text.Contains(item.AsString, StringComparison.Ordinal);
        }

        return container.IsList
            ? container.Items.Exists(item.HasSameData)
            : container.AsMap.Keys.Contains(item.AsString, StringComparer.OrdinalIgnoreCase);
    }

    private static Value CreateRange(Value[] args) =>
        args[1].AsNumber <= MaxRangeLength
            ? Value.CreateList(Enumerable.Range(args[0].AsInt32, args[1].AsInt32).Select(i => (Value)i))
            : throw ValueOperations.CreateTypeError($"a range of at most {MaxRangeLength} numbers");

    private static string CombineUri(string baseUri, string relativeUri)
    {
        var lastSlash = baseUri.LastIndexOf('/');
        var folder = lastSlash > "https://".Length ? baseUri[..lastSlash] : baseUri;
        return folder + "/" + relativeUri.TrimStart('/');
    }

    private Value ChargeBudget(Value value) => evaluation.Budget.SpendOnTraversal(value);

    private Value? InvokeCollectionFunction(string name, Value[] args) =>
        name switch
        {
            "array" => args[0].IsList ? args[0] : Value.CreateList(args),
            "concat" when Array.Exists(args, v => v.IsList) => Value.CreateList(
                args.SelectMany(list => ChargeBudget(list).AsList)
            ),
            "contains" => Contains(args[0], args[1]),
            "distinct" => Value.CreateList(args[0].AsList.DistinctBy(ValueOperations.GetEqualityKey)),
            "empty" => GetLength(args[0]) == 0,
            "filter" => Filter(args[0].AsList, args[1]),
            "first" when args[0].IsList => args[0].Items.FirstOrDefault(Value.Null),
            "flatten" => Value
                .CreateList(args[0].AsList.SelectMany(list => ChargeBudget(list).AsList))
                .WithUnknownReason(args[0].AsList.Find(list => list.Unknown is not null)?.Unknown),
            "groupby" => Value.CreateMap(
                args[0].AsList.GroupBy(item => InvokeLambda(args[1], item).AsString, (key, all) => (key, Value.CreateList(all)))
            ),
            "indexof" when args[0].IsList => args[0].Items.FindIndex(args[1].HasSameData),
            "intersection" when args[0].IsList => args.Aggregate(IntersectLists),
            "intersection" => IntersectObjects(args),
            "items" => Value.CreateList(
                GetSortedEntries(args[0]).Select(e => Value.CreateMap(("key", e.Key), ("value", e.Value)))
            ),
            "last" when args[0].IsList => args[0].Items.LastOrDefault(Value.Null),
            "lastindexof" when args[0].IsList => args[0].Items.FindLastIndex(args[1].HasSameData),
            "length" => GetLength(args[0]),
            "map" => Value.CreateList(args[0].AsList.Select((item, i) => InvokeLambda(args[1], item, i))),
            "mapvalues" => Value.CreateMap(args[0].AsMap.Select(e => (e.Key, InvokeLambda(args[1], e.Value)))),
            "max" => ValueOperations.Flatten(Value.CreateList(args)).Items.MaxBy(n => n.AsNumber),
            "min" => ValueOperations.Flatten(Value.CreateList(args)).Items.MinBy(n => n.AsNumber),
            "objectkeys" => Value.CreateList(GetSortedEntries(args[0]).Select(e => e.Key)),
            "range" => CreateRange(args),
            "reduce" => args[0]
                .AsList.Index()
                .Aggregate(args[1], (sum, next) => InvokeLambda(args[2], sum, next.Item, next.Index)),
            "shallowmerge" => ValueOperations
                .MergeObjects(args[0].AsList)
                .WithUnknownReason(args[0].AsList.Find(map => map.Unknown is not null)?.Unknown),
            "skip" when args[0].IsList => Value.CreateList(args[0].Items.Skip(args[1].AsInt32)),
            "sort" => Sort(args),
            "take" when args[0].IsList => Value.CreateList(args[0].Items.Take(args[1].AsInt32)),
            "toobject" => Value.CreateMap(
                args[0]
                    .AsList.Select(item =>
                        (InvokeLambda(args[1], item).AsString, args.Length > 2 ? InvokeLambda(args[2], item) : item)
                    )
            ),
            "union" when Array.Exists(args, v => v.IsList) => Value.CreateList(
                args.Where(v => !v.IsNull)
                    .SelectMany(list => ChargeBudget(list).AsList)
                    .DistinctBy(ValueOperations.GetEqualityKey)
            ),
            "union" => ValueOperations.MergeObjects(args.Select(ChargeBudget), MergeDeep),
            _ => null,
        };

    private static Value IntersectLists(Value first, Value second)
    {
        var items = first.AsList;
        var keysInSecond = second.AsList.Select(ValueOperations.GetEqualityKey);
        return Value.CreateList(items.IntersectBy(keysInSecond, ValueOperations.GetEqualityKey));
    }

    private static Value IntersectObjects(Value[] objects)
    {
        var sharedEntries = objects[0].AsMap.Where(e => Array.TrueForAll(objects, other => other[e.Key].HasSameData(e.Value)));
        return Value.CreateMap(sharedEntries.Select(e => (e.Key, e.Value)));
    }

    /// <summary>Sorts the list <c>args[0]</c> with the "comes before" lambda <c>args[1]</c>.</summary>
    private static Value Sort(Value[] args)
    {
        return Value.CreateList(args[0].AsList.OrderBy(CountItemsBefore));

        int CountItemsBefore(Value item) => args[0].AsList.Count(other => InvokeLambda(args[1], other, item).AsBoolean == true);
    }

    private Value? InvokeStringFunction(string name, Value[] args) =>
        name switch
        {
            CallExpression.InterpolationOperator or "concat" => evaluation.Join(
                "",
                [.. args.Select(part => (Value)FormatValue(ChargeBudget(part)))]
            ),
            "base64" or "uricomponent" when SymbolicValueTable.ContainsPlaceholder(args[0].Text) => args[0],
            "base64" => Convert.ToBase64String(Encoding.UTF8.GetBytes(args[0].AsString)),
            "base64tostring" => Encoding.UTF8.GetString(Convert.FromBase64String(args[0].AsString)),
            "bool" => args[0].Data is long number ? number != 0 : args[0].AsBoolean == true,
            "cidrhost" => CidrCalculator.GetHostAddress(args[0].AsString, args[1].AsInt32 + 1),
            "cidrsubnet" => CidrCalculator.GetSubnet(
                args[0].AsString,
                args[1].AsInt32 - System.Net.IPNetwork.Parse(args[0].AsString).PrefixLength,
                args[2].AsInt32
            ),
            "endswith" => args[0].AsString.EndsWith(args[1].AsString, StringComparison.OrdinalIgnoreCase),
            "first" => string.Concat(args[0].AsString.EnumerateRunes().Take(1)),
            "format" => Format(args),
            "indexof" => args[0].AsString.IndexOf(args[1].AsString, StringComparison.OrdinalIgnoreCase),
            "int" or "float" => ValueOperations.FromNumber(args[0].AsNumber),
            "join" => evaluation.Join(args[1].AsString, args[0].AsList),
            "last" => string.Concat(args[0].AsString.EnumerateRunes().TakeLast(1)),
            "lastindexof" => args[0].AsString.LastIndexOf(args[1].AsString, StringComparison.OrdinalIgnoreCase),
            "padleft" => args[0].AsString.PadLeft(checked((short)args[1].AsInt32), args.Length > 2 ? args[2].AsString[0] : ' '),
            "replace" => evaluation.Replace(args[0].AsString, args[1].AsString, args[2].AsString),
            "skip" => string.Concat(args[0].AsString.EnumerateRunes().Skip(args[1].AsInt32)),
            "split" => Value.CreateList(
                args[0]
                    .AsString.Split([.. ValueOperations.Flatten(args[1]).Items.Select(s => s.AsString)], StringSplitOptions.None)
                    .Select(part => evaluation.Symbols.InferUnknownFromPlaceholders(part))
            ),
            "startswith" => args[0].AsString.StartsWith(args[1].AsString, StringComparison.OrdinalIgnoreCase),
            "string" => FormatValue(args[0]),
            "substring" => string.Concat(
                args[0].AsString.EnumerateRunes().Skip(args[1].AsInt32).Take(args.Length > 2 ? args[2].AsInt32 : int.MaxValue)
            ),
            "take" => string.Concat(args[0].AsString.EnumerateRunes().Take(args[1].AsInt32)),
            "tolower" => args[0].AsString.ToLowerInvariant(),
            "toupper" => args[0].AsString.ToUpperInvariant(),
            "trim" => args[0].AsString.Trim(),
            "uri" => CombineUri(args[0].AsString, args[1].AsString),
            "uricomponent" => Uri.EscapeDataString(args[0].AsString),
            "uricomponenttostring" => Uri.UnescapeDataString(args[0].AsString),
            _ => (Value?)null,
        };

    private Value Format(Value[] args)
    {
        return GetPlaceholderRegex().Replace(args[0].AsString, ExpandPlaceholder);

        string ExpandPlaceholder(Match match)
        {
            var isEscapedBrace = match.Length == 2;
            if (isEscapedBrace)
            {
                return match.Value[1..];
            }

            var value = ChargeBudget(args[1 + int.Parse(match.Groups[1].ValueSpan, CultureInfo.InvariantCulture)]);
            return value.Data is long number
                ? number.ToString(match.Groups[2].Value, CultureInfo.InvariantCulture)
                : FormatValue(value);
        }
    }

    [GeneratedRegex(@"\{\{|\}\}|\{(\d+)(?::(\w{1,4}))?\}")]
    private static partial Regex GetPlaceholderRegex();
}
