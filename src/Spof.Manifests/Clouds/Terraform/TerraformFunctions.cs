using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.Terraform;

/// <summary>Implements the Terraform 1.15 functions that do not depend on files, time, randomness or providers.</summary>
internal sealed partial class TerraformFunctions(EvaluationContext evaluation)
{
    private const int MaxRangeLength = 1024;

    /// <summary>The functions that do not inspect the items of lists and maps, or that can compare unknown items.</summary>
    private static readonly HashSet<string> ShallowFunctionNames =
    [
        HclParser.SplatFunctionName,
        "chunklist",
        "coalescelist",
        "compact",
        "concat",
        "distinct",
        "element",
        "flatten",
        "keys",
        "length",
        "list",
        "map",
        "merge",
        "one",
        "reverse",
        "setproduct",
        "setunion",
        "slice",
        "sort",
        "tolist",
        "tomap",
        "toset",
        "values",
        "zipmap",
    ];

    public Value Invoke(string name, Value[] arguments) =>
        (name, arguments) switch
        {
            ("jsondecode" or "yamldecode", [var text]) => evaluation.Decode(text),
            ("nonsensitive" or "ephemeralasnull", [var value]) => value,
            ("split", [{ Data: "," }, { IsOpaque: true } text]) when HasOnlyResourceIdUnknowns(text) => InvokeStringFunction(
                name,
                arguments
            )!,
            ("sensitive", [var value]) => evaluation.Secrets.Mask(value),
            ("base64encode" or "base64gzip", [{ Unknown: null } text]) when SymbolicValueTable.ContainsPlaceholder(text.Text) =>
                text,
            ("coalesce", _) => Array.Find(UnifyTypes(arguments), a => a.Data is not (null or ""))
                ?? throw ValueOperations.CreateTypeError("a non-empty value"),
            ("alltrue" or "anytrue", [var all]) => evaluation.EvaluateShortCircuit(
                name == "anytrue",
                all.Unknown is null
                    ? all.AsList.Select(item => item.DefaultIfNull(false))
                    : [evaluation.Symbols.GetUnknownMember(all, name)]
            ),
            _ => evaluation.ApplyFunction(
                name,
                arguments,
                a =>
                    InvokeCollectionFunction(name, a)
                    ?? InvokeStringFunction(name, a)
                    ?? InvokeNumericFunction(name, a)
                    ?? InvokeEncodingFunction(name, a),
                ShallowFunctionNames.Contains(name)
            ),
        };

    /// <summary>Converts numbers and Booleans to strings if any item is a string, as Terraform's type unification does.</summary>
    private static Value[] UnifyTypes(IReadOnlyList<Value> items) =>
        items.Any(item => item is { Data: string, Unknown: null })
            ? [.. items.Select(item => item with { Data = item.Text ?? item.Data })]
            : [.. items];

    private static Value CreateSet(IEnumerable<Value> items) => new(new ValueSet(UnifyTypes([.. items])));

    private Value ChargeBudget(Value value) => evaluation.Budget.SpendOnTraversal(value);

    private bool HasOnlyResourceIdUnknowns(Value text) =>
        evaluation.Symbols.FindSymbols(text.Text).All(symbol => symbol is { ResourceKey: not null, Label: "id" });

    private Value? InvokeCollectionFunction(string name, Value[] args) =>
        name switch
        {
            HclParser.SplatFunctionName => Value.CreateList(args[0].IsList || args[0].IsNull ? args[0].Items : [args[0]]),
            "chunklist" => Value.CreateList(
                args[0].AsList.Chunk(args[1].AsInt32 == 0 ? int.MaxValue : args[1].AsInt32).Select(Value.CreateList)
            ),
            "coalescelist" => args.First(list => list.AsList.Count > 0),
            "compact" => Value.CreateList(args[0].AsList.Where(item => item.Data is not (null or ""))),
            "concat" => Value.CreateList(args.SelectMany(list => ChargeBudget(list).AsList)),
            "contains" => args[0].AsList.Exists(args[1].HasSameData),
            "distinct" => Value.CreateList(UnifyTypes(ChargeBudget(args[0]).AsList).DistinctBy(ValueOperations.GetEqualityKey)),
            "element" when args[0].IsOpaque => evaluation.Symbols.GetUnknownMember(args[0], args[1].Text),
            "element" => GetWrappedElement(args[0].AsList, args[1].AsInt32),
            "flatten" => Flatten(args[0]),
            "index" => args[0].AsList.Index().First(item => item.Item.HasSameData(args[1])).Index,
            "keys" => Value.CreateList(
                args[0].AsMap.SortedEntries.Select(e => evaluation.Symbols.InferUnknownFromPlaceholders(e.Key))
            ),
            "length" => GetLength(args[0]),
            "list" => Value.CreateList(args),
            "map" => Value.CreateMap(args.Chunk(2).Select(pair => (pair[0].AsString, pair[1]))),
            "matchkeys" => Value.CreateList(
                args[0].AsList.Where((_, i) => ChargeBudget(args[2]).AsList.Exists(args[1].AsList[i].HasSameData))
            ),
            "merge" => ValueOperations.MergeObjects(args),
            "one" => args[0].AsList.SingleOrDefault(Value.Null),
            "range" when args.Length == 1 => CreateRange(0, args[0].AsNumber, null),
            "range" => CreateRange(args[0].AsNumber, args[1].AsNumber, args.ElementAtOrDefault(2)?.AsNumber),
            "reverse" => Value.CreateList(Enumerable.Reverse(args[0].AsList)),
            "setintersection" => args.Aggregate(IntersectSets),
            "setproduct" => GetCartesianProduct(args),
            "setsubtract" => CreateSet(
                args[0].AsList.ExceptBy(args[1].AsList.Select(ValueOperations.GetEqualityKey), ValueOperations.GetEqualityKey)
            ),
            "tolist" or "tomap" or "toset" or "tostring" or "tonumber" or "tobool" when args[0].IsNull || args[0].IsOpaque =>
                args[0],
            "setunion" or "toset" => CreateSet(args.SelectMany(list => ChargeBudget(list).AsList)),
            "slice" => Value.CreateList(args[0].AsList[args[1].AsInt32..args[2].AsInt32]),
            "sort" => Value.CreateList(
                args[0]
                    .AsList.Select(item => item with { Data = item.AsString })
                    .OrderBy(item => item.AsString, StringComparer.Ordinal)
            ),
            "tolist" => Value.CreateList(UnifyTypes(args[0].AsList)),
            "tomap" => Value.CreateMap(args[0].AsMap.Keys.Zip(UnifyTypes([.. args[0].AsMap.Values]))),
            "transpose" => Transpose(args[0]),
            "values" => Value.CreateList(args[0].AsMap.SortedEntries.Select(e => e.Value)),
            "zipmap" => Value.CreateMap(args[0].AsList.Select((key, i) => (key.AsString, args[1].AsList[i]))),
            _ => null,
        };

    private static Value IntersectSets(Value first, Value second)
    {
        var items = first.AsList;
        var keysInSecond = second.AsList.Select(ValueOperations.GetEqualityKey);
        return CreateSet(items.IntersectBy(keysInSecond, ValueOperations.GetEqualityKey));
    }

    /// <summary>Returns a list item. An index outside the list wraps around.</summary>
    private static Value GetWrappedElement(List<Value> items, int index) =>
        items[((index % items.Count) + items.Count) % items.Count];

    private static int GetLength(Value value) =>
        value switch
        {
            { Text: { } text } => new StringInfo(text).LengthInTextElements,
            { IsList: true } => value.Items.Count,
            _ => value.AsMap.Count,
        };

    private static Value Transpose(Value map)
    {
        var pairs = map.AsMap.SortedEntries.SelectMany(e => e.Value.AsList, (e, item) => (e.Key, Item: item.AsString));
        return Value.CreateMap(
            pairs.GroupBy(pair => pair.Item, pair => pair.Key, (item, keys) => (item, Value.CreateList(keys)))
        );
    }

    /// <summary>Flattens nested lists. The result is unknown if an item may itself be an unknown list.</summary>
    private Value Flatten(Value list)
    {
        var flat = ValueOperations.Flatten(ChargeBudget(list));
        return flat.WithUnknownReason(flat.Items.Find(item => item.IsOpaque && !evaluation.IsUnknownButNonEmpty(item))?.Unknown);
    }

    private Value GetCartesianProduct(Value[] sets) =>
        sets.Aggregate(Value.CreateList([Value.Null]), (rows, set) =>
            Value.CreateList(
                rows.Items.SelectMany(_ => set.AsList, (row, item) => ChargeBudget(Value.CreateList(row.Items.Append(item))))
            )
        );

    private Value? InvokeStringFunction(string name, Value[] args) =>
        name switch
        {
            CallExpression.InterpolationOperator => evaluation.Join("", args),
            "abspath" or "pathexpand" or "tostring" => args[0].AsString,
            "basename" => RepositoryPath.GetFileName(args[0].AsString.TrimEnd('/')),
            "chomp" => args[0].AsString.TrimEnd('\r', '\n'),
            "dirname" => RepositoryPath.GetFolder(args[0].AsString) is { Length: > 0 } folder ? folder : ".",
            "endswith" => args[0].AsString.EndsWith(args[1].AsString, StringComparison.Ordinal),
            "format" => Format(args),
            "formatlist" => FormatList(args),
            "indent" => evaluation.Replace(args[1].AsString, "\n", "\n" + new string(' ', checked((short)args[0].AsInt32))),
            "join" => evaluation.Join(args[0].AsString, [.. args.Skip(1).SelectMany(list => list.AsList)]),
            "lower" => args[0].AsString.ToLowerInvariant(),
            "regex" => FindRegexMatches(args).First(),
            "regexall" => Value.CreateList(FindRegexMatches(args)),
            "replace" when args[1].AsString is ['/', .. var pattern, '/'] => ReplaceRegexMatches(args[0].AsString, pattern, args),
            "replace" => evaluation.Replace(args[0].AsString, args[1].AsString, args[2].AsString),
            "split" => Value.CreateList(
                Split(args[1], args[0].AsString)
                    .Select(part => evaluation.Symbols.InferUnknownFromPlaceholders(new(part, args[1].At)))
            ),
            "startswith" => args[0].AsString.StartsWith(args[1].AsString, StringComparison.Ordinal),
            "strcontains" => args[0].AsString.Contains(args[1].AsString, StringComparison.Ordinal),
            "strrev" => string.Concat(SplitIntoCharacters(args[0]).Reverse()),
            "substr" => GetSubstring(args[0], args[1].AsInt32, args[2].AsInt32),
            "title" => GetWordStartRegex().Replace(args[0].AsString, letter => letter.Value.ToUpperInvariant()),
            "tobool" => args[0].AsBoolean == true,
            "trim" => args[1].AsString == "" ? args[0] : args[0].AsString.Trim([.. args[1].AsString]),
            "trimprefix" => TrimPrefix(args[0].AsString, args[1].AsString),
            "trimspace" => args[0].AsString.Trim(),
            "trimsuffix" => TrimSuffix(args[0].AsString, args[1].AsString),
            "upper" => args[0].AsString.ToUpperInvariant(),
            _ => (Value?)null,
        };

    /// <summary>Replaces each match of a pattern with the expansion of the third argument of <c>replace</c>.</summary>
    private string ReplaceRegexMatches(string text, string pattern, Value[] args)
    {
        var regex = Templates.GoRegex.ParseAndCharge(pattern, text, evaluation.Budget);
        return regex.Replace(text, match =>
        {
            var replacement = Templates.GoRegex.ExpandReplacement(match, args[2].AsString, text, evaluation.Budget);
            return ChargeBudget(replacement).AsString;
        });
    }

    /// <summary>Returns a substring. A negative offset counts from the end, and a negative length takes the rest.</summary>
    private static string GetSubstring(Value text, int offset, int length)
    {
        var rest = offset < 0 ? SplitIntoCharacters(text).TakeLast(-offset) : SplitIntoCharacters(text).Skip(offset);
        return string.Concat(rest.Take(length < 0 ? int.MaxValue : length));
    }

    private static string TrimPrefix(string text, string prefix) =>
        text.StartsWith(prefix, StringComparison.Ordinal) ? text[prefix.Length..] : text;

    private static string TrimSuffix(string text, string suffix) =>
        text.EndsWith(suffix, StringComparison.Ordinal) ? text[..^suffix.Length] : text;

    private static Value? InvokeNumericFunction(string name, Value[] args)
    {
        var result = name switch
        {
            "abs" => Math.Abs(args[0].AsNumber),
            "ceil" => Math.Ceiling(args[0].AsNumber),
            "floor" => Math.Floor(args[0].AsNumber),
            "log" => Math.Log(args[0].AsNumber) / Math.Log(args[1].AsNumber),
            "max" => args.Max(n => n.AsNumber),
            "min" => args.Min(n => n.AsNumber),
            "parseint" => Convert.ToInt64(args[0].AsString, args[1].AsInt32),
            "pow" => Math.Pow(args[0].AsNumber, args[1].AsNumber),
            "signum" => Math.Sign(args[0].AsNumber),
            "sum" => args[0].AsList.Select(n => n.AsNumber).Aggregate((sum, n) => sum + n),
            "tonumber" => args[0].AsNumber,
            _ => (double?)null,
        };
        return result is { } number ? ValueOperations.FromNumber(number) : null;
    }

    private static Value? InvokeEncodingFunction(string name, Value[] args) =>
        name switch
        {
            "base64encode"
            or "base64decode"
            or "base64gzip"
            or "urlencode" when SymbolicValueTable.ContainsPlaceholder(args[0].Text) => args[0],
            "base64decode" => Encoding.UTF8.GetString(Convert.FromBase64String(args[0].AsString)),
            "base64encode" => Convert.ToBase64String(Encoding.UTF8.GetBytes(args[0].AsString)),
            "cidrhost" => CidrCalculator.GetHostAddress(args[0].AsString, args[1].AsInt32),
            "cidrsubnet" => CidrCalculator.GetSubnet(args[0].AsString, args[1].AsInt32, args[2].AsInt32),
            "cidrsubnets" => Value.CreateList(
                CidrCalculator.GetConsecutiveSubnets(args[0].AsString, args.Skip(1).Select(bits => bits.AsInt32))
            ),
            "csvdecode" => DecodeCsv(args[0].AsString),
            "jsonencode" => new(Templates.GoFormatter.ToJson(args[0])) { SerializedFrom = args[0] },
            "md5" or "sha1" or "sha256" or "sha512" => Convert.ToHexStringLower(
                CryptographicOperations.HashData(new(name.ToUpperInvariant()), Encoding.UTF8.GetBytes(args[0].AsString))
            ),
            "urlencode" => Uri.EscapeDataString(args[0].AsString).Replace("%20", "+", StringComparison.Ordinal),
            "yamlencode" => new(Templates.GoFormatter.ToYaml(args[0]).Data) { SerializedFrom = args[0] },
            _ => (Value?)null,
        };

    /// <summary>
    /// Decodes CSV to a list of maps. Returns null for empty text and for quoted fields, which are unsupported.
    /// </summary>
    private static Value? DecodeCsv(string csv)
    {
        if (csv.Contains('"') || csv.Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries) is not [var header, .. var rows])
        {
            return null;
        }

        var columns = header.Split(',');
        return Value.CreateList(rows.Select(row => Value.CreateMap(columns.Zip(Value.CreateList(row.Split(',')).Items))));
    }

    private static IEnumerable<string> SplitIntoCharacters(Value text) =>
        text.AsString.EnumerateRunes().Select(rune => rune.ToString());

    private static Value CreateRange(double from, double to, double? explicitStep)
    {
        var step = explicitStep ?? (to < from ? -1 : 1);
        var count = Math.Ceiling((to - from) / step);
        return count <= MaxRangeLength
            ? Value.CreateList(Enumerable.Range(0, (int)count).Select(i => ValueOperations.FromNumber(from + (i * step))))
            : throw ValueOperations.CreateTypeError($"a range of at most {MaxRangeLength} numbers");
    }

    private IEnumerable<string> Split(Value text, string separator)
    {
        evaluation.Budget.SpendOnSplit(text.AsString, separator);
        return separator == "" ? SplitIntoCharacters(text) : text.AsString.Split(separator);
    }

    private IEnumerable<Value> FindRegexMatches(Value[] args)
    {
        var regex = Templates.GoRegex.ParseAndCharge(args[0].AsString, args[1].AsString, evaluation.Budget);
        return Templates.GoRegex.FindMatches(regex, args[1].AsString, evaluation.Budget).Select(ConvertMatch);
    }

    /// <summary>Converts a match to its text, to a list of its unnamed groups, or to a map of its named groups.</summary>
    private Value ConvertMatch(Match match)
    {
        var groups = match
            .Groups.Values.Select(group =>
                (
                    group.Name,
                    Text: evaluation.Symbols.InferUnknownFromPlaceholders(ChargeBudget(group.Success ? group.Value : null))
                )
            )
            .ToArray();
        if (groups is [var wholeMatch])
        {
            return wholeMatch.Text;
        }

        return groups[1].Name == "1" ? Value.CreateList(groups[1..].Select(group => group.Text)) : Value.CreateMap(groups[1..]);
    }

    private Value FormatList(Value[] args)
    {
        var count = Array.Find(args, arg => arg.IsList)?.Items.Count ?? 1;
        return Value.CreateList(
            Enumerable.Range(0, count).Select(i => Format([.. args.Select(arg => arg.IsList ? arg.Items[i] : arg)]))
        );
    }

    private Value Format(Value[] args)
    {
        var nextArgument = 1;
        return evaluation.Symbols.InferUnknownFromPlaceholders(GetFormatVerbRegex().Replace(args[0].AsString, ExpandVerb));

        string ExpandVerb(Match match)
        {
            if (match.Groups["index"] is { Success: true } index)
            {
                nextArgument = int.Parse(index.ValueSpan, CultureInfo.InvariantCulture);
            }

            var verb = match.Value[^1];
            return verb == '%' ? "%" : FormatValue(ChargeBudget(args[nextArgument++]), verb, match.Groups["flags"].Value);
        }
    }

    private string FormatValue(Value value, char verb, string flags)
    {
        if (value.IsOpaque)
        {
            return value.AsString;
        }

        if (verb == 'v' && (flags == "#" || value.Text is null))
        {
            return Templates.GoFormatter.ToJson(value);
        }

        var operand = verb switch
        {
            's' or 'q' or 'v' or 't' => (Value)value.AsString,
            'f' or 'e' or 'g' => (Value)value.AsNumber,
            _ => ValueOperations.FromNumber(value.AsNumber),
        };
        var formatVerb = verb == 't' ? 's' : verb;
        return Templates.GoFormatter.Format($"%{flags}{formatVerb}", [operand], evaluation.Budget);
    }

    [GeneratedRegex(@"%(?<flags>[-+# 0-9.]*)(\[(?<index>\d+)\])?[a-zA-Z%]")]
    private static partial Regex GetFormatVerbRegex();

    [GeneratedRegex(@"\b\p{Ll}")]
    private static partial Regex GetWordStartRegex();
}
