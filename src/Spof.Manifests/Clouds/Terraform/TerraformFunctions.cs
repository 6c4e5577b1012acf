using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.Terraform;

/// <summary>Implements the Terraform 1.15 functions that do not depend on files, time, randomness or providers.</summary>
internal sealed partial class TerraformFunctions(Evaluation evaluation)
{
    private const int MaxRange = 1024;

    /// <summary>The functions that do not inspect the items of lists and maps, or that can compare unknown items.</summary>
    private static readonly HashSet<string> Shallow =
    [
        HclParser.Splat,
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
            ("split", [{ Data: "," }, { IsOpaque: true } text]) when HasOnlyResourceIdUnknowns(text) => OfTexts(name, arguments)!,
            ("sensitive", [var value]) => evaluation.Secrets.Hide(value),
            ("base64encode" or "base64gzip", [{ Unknown: null } text]) when Symbols.HasMark(text.Text) => text,
            ("coalesce", _) => Array.Find(Unified(arguments), a => a.Data is not (null or ""))
                ?? throw Operands.Wanted("a non-empty value"),
            ("alltrue" or "anytrue", [var all]) => evaluation.Decide(
                name == "anytrue",
                all.Unknown is null ? all.List.Select(item => item.Or(false)) : [evaluation.Symbols.Below(all, name)]
            ),
            _ => evaluation.Apply(
                name,
                arguments,
                a => OfCollections(name, a) ?? OfTexts(name, a) ?? OfNumbers(name, a) ?? OfEncodings(name, a),
                Shallow.Contains(name)
            ),
        };

    /// <summary>Converts numbers and Booleans to strings if any item is a string, as Terraform's type unification does.</summary>
    private static Value[] Unified(IReadOnlyList<Value> items) =>
        items.Any(item => item is { Data: string, Unknown: null })
            ? [.. items.Select(item => item with { Data = item.Text ?? item.Data })]
            : [.. items];

    private static Value SetOf(IEnumerable<Value> items) => new(new ValueSet(Unified([.. items])));

    private Value Walked(Value value) => evaluation.Budget.Walk(value);

    private bool HasOnlyResourceIdUnknowns(Value text) =>
        evaluation.Symbols.In(text.Text).All(symbol => symbol is { Resource: not null, Label: "id" });

    private Value? OfCollections(string name, Value[] a) =>
        name switch
        {
            HclParser.Splat => Value.ListOf(a[0].IsList || a[0].IsNull ? a[0].Items : [a[0]]),
            "chunklist" => Value.ListOf(a[0].List.Chunk(a[1].Whole == 0 ? int.MaxValue : a[1].Whole).Select(Value.ListOf)),
            "coalescelist" => a.First(list => list.List.Count > 0),
            "compact" => Value.ListOf(a[0].List.Where(item => item.Data is not (null or ""))),
            "concat" => Value.ListOf(a.SelectMany(list => Walked(list).List)),
            "contains" => a[0].List.Exists(a[1].IsSameAs),
            "distinct" => Value.ListOf(Unified(Walked(a[0]).List).DistinctBy(Operands.Identity)),
            "element" when a[0].IsOpaque => evaluation.Symbols.Below(a[0], a[1].Text),
            "element" => GetWrappedElement(a[0].List, a[1].Whole),
            "flatten" => Flatten(a[0]),
            "index" => a[0].List.Index().First(item => item.Item.IsSameAs(a[1])).Index,
            "keys" => Value.ListOf(a[0].Object.Sorted.Select(e => evaluation.Symbols.ByMarks(e.Key))),
            "length" => GetLength(a[0]),
            "list" => Value.ListOf(a),
            "map" => Value.MapOf(a.Chunk(2).Select(pair => (pair[0].String, pair[1]))),
            "matchkeys" => Value.ListOf(a[0].List.Where((_, i) => Walked(a[2]).List.Exists(a[1].List[i].IsSameAs))),
            "merge" => Operands.Merge(a),
            "one" => a[0].List.SingleOrDefault(Value.Null),
            "range" when a.Length == 1 => Range(0, a[0].Number, null),
            "range" => Range(a[0].Number, a[1].Number, a.ElementAtOrDefault(2)?.Number),
            "reverse" => Value.ListOf(Enumerable.Reverse(a[0].List)),
            "setintersection" => a.Aggregate(
                (one, other) => SetOf(one.List.IntersectBy(other.List.Select(Operands.Identity), Operands.Identity))
            ),
            "setproduct" => GetCartesianProduct(a),
            "setsubtract" => SetOf(a[0].List.ExceptBy(a[1].List.Select(Operands.Identity), Operands.Identity)),
            "tolist" or "tomap" or "toset" or "tostring" or "tonumber" or "tobool" when a[0].IsNull || a[0].IsOpaque => a[0],
            "setunion" or "toset" => SetOf(a.SelectMany(list => Walked(list).List)),
            "slice" => Value.ListOf(a[0].List[a[1].Whole..a[2].Whole]),
            "sort" => Value.ListOf(
                a[0].List.Select(item => item with { Data = item.String }).OrderBy(item => item.String, StringComparer.Ordinal)
            ),
            "tolist" => Value.ListOf(Unified(a[0].List)),
            "tomap" => Value.MapOf(a[0].Object.Keys.Zip(Unified([.. a[0].Object.Values]))),
            "transpose" => Transpose(a[0]),
            "values" => Value.ListOf(a[0].Object.Sorted.Select(e => e.Value)),
            "zipmap" => Value.MapOf(a[0].List.Select((key, i) => (key.String, a[1].List[i]))),
            _ => null,
        };

    /// <summary>Returns a list item. An index outside the list wraps around.</summary>
    private static Value GetWrappedElement(List<Value> items, int index) =>
        items[((index % items.Count) + items.Count) % items.Count];

    private static int GetLength(Value value) =>
        value switch
        {
            { Text: { } text } => new StringInfo(text).LengthInTextElements,
            { IsList: true } => value.Items.Count,
            _ => value.Object.Count,
        };

    private static Value Transpose(Value map)
    {
        var pairs = map.Object.Sorted.SelectMany(e => e.Value.List, (e, item) => (e.Key, Item: item.String));
        return Value.MapOf(pairs.GroupBy(pair => pair.Item, pair => pair.Key, (item, keys) => (item, Value.ListOf(keys))));
    }

    /// <summary>Flattens nested lists. The result is unknown if an item may itself be an unknown list.</summary>
    private Value Flatten(Value list)
    {
        var flat = Operands.Flatten(Walked(list));
        return flat.DependingOn(flat.Items.Find(item => item.IsOpaque && !evaluation.IsFilled(item))?.Unknown);
    }

    private Value GetCartesianProduct(Value[] sets) =>
        sets.Aggregate(Value.ListOf([Value.Null]), (rows, set) =>
            Value.ListOf(rows.Items.SelectMany(_ => set.List, (row, item) => Walked(Value.ListOf(row.Items.Append(item)))))
        );

    private Value? OfTexts(string name, Value[] a) =>
        name switch
        {
            Call.Interpolate => evaluation.Join("", a),
            "abspath" or "pathexpand" or "tostring" => a[0].String,
            "basename" => RootedPath.FileName(a[0].String.TrimEnd('/')),
            "chomp" => a[0].String.TrimEnd('\r', '\n'),
            "dirname" => RootedPath.Folder(a[0].String) is { Length: > 0 } folder ? folder : ".",
            "endswith" => a[0].String.EndsWith(a[1].String, StringComparison.Ordinal),
            "format" => Format(a),
            "formatlist" => FormatList(a),
            "indent" => evaluation.Replace(a[1].String, "\n", "\n" + new string(' ', checked((short)a[0].Whole))),
            "join" => evaluation.Join(a[0].String, [.. a.Skip(1).SelectMany(list => list.List)]),
            "lower" => a[0].String.ToLowerInvariant(),
            "regex" => Matches(a).First(),
            "regexall" => Value.ListOf(Matches(a)),
            "replace" when a[1].String is ['/', .. var pattern, '/'] => Templates
                .GoRegex.Prepare(pattern, a[0].String, evaluation.Budget)
                .Replace(a[0].String, match =>
                    Walked(Templates.GoRegex.Substitute(match, a[2].String, a[0].String, evaluation.Budget)).String
                ),
            "replace" => evaluation.Replace(a[0].String, a[1].String, a[2].String),
            "split" => Value.ListOf(Split(a[1], a[0].String).Select(part => evaluation.Symbols.ByMarks(new(part, a[1].At)))),
            "startswith" => a[0].String.StartsWith(a[1].String, StringComparison.Ordinal),
            "strcontains" => a[0].String.Contains(a[1].String, StringComparison.Ordinal),
            "strrev" => string.Concat(Characters(a[0]).Reverse()),
            "substr" => GetSubstring(a[0], a[1].Whole, a[2].Whole),
            "title" => WordStart().Replace(a[0].String, letter => letter.Value.ToUpperInvariant()),
            "tobool" => a[0].Truth == true,
            "trim" => a[1].String == "" ? a[0] : a[0].String.Trim([.. a[1].String]),
            "trimprefix" => TrimPrefix(a[0].String, a[1].String),
            "trimspace" => a[0].String.Trim(),
            "trimsuffix" => TrimSuffix(a[0].String, a[1].String),
            "upper" => a[0].String.ToUpperInvariant(),
            _ => (Value?)null,
        };

    /// <summary>Returns a substring. A negative offset counts from the end, and a negative length takes the rest.</summary>
    private static string GetSubstring(Value text, int offset, int length)
    {
        var rest = offset < 0 ? Characters(text).TakeLast(-offset) : Characters(text).Skip(offset);
        return string.Concat(rest.Take(length < 0 ? int.MaxValue : length));
    }

    private static string TrimPrefix(string text, string prefix) =>
        text.StartsWith(prefix, StringComparison.Ordinal) ? text[prefix.Length..] : text;

    private static string TrimSuffix(string text, string suffix) =>
        text.EndsWith(suffix, StringComparison.Ordinal) ? text[..^suffix.Length] : text;

    private static Value? OfNumbers(string name, Value[] args)
    {
        var result = name switch
        {
            "abs" => Math.Abs(args[0].Number),
            "ceil" => Math.Ceiling(args[0].Number),
            "floor" => Math.Floor(args[0].Number),
            "log" => Math.Log(args[0].Number) / Math.Log(args[1].Number),
            "max" => args.Max(n => n.Number),
            "min" => args.Min(n => n.Number),
            "parseint" => Convert.ToInt64(args[0].String, args[1].Whole),
            "pow" => Math.Pow(args[0].Number, args[1].Number),
            "signum" => Math.Sign(args[0].Number),
            "sum" => args[0].List.Select(n => n.Number).Aggregate((sum, n) => sum + n),
            "tonumber" => args[0].Number,
            _ => (double?)null,
        };
        return result is { } number ? Operands.FromNumber(number) : null;
    }

    private static Value? OfEncodings(string name, Value[] a) =>
        name switch
        {
            "base64encode" or "base64decode" or "base64gzip" or "urlencode" when Symbols.HasMark(a[0].Text) => a[0],
            "base64decode" => Encoding.UTF8.GetString(Convert.FromBase64String(a[0].String)),
            "base64encode" => Convert.ToBase64String(Encoding.UTF8.GetBytes(a[0].String)),
            "cidrhost" => Networks.Host(a[0].String, a[1].Whole),
            "cidrsubnet" => Networks.Subnet(a[0].String, a[1].Whole, a[2].Whole),
            "cidrsubnets" => Value.ListOf(Networks.Subnets(a[0].String, a.Skip(1).Select(bits => bits.Whole))),
            "csvdecode" => DecodeCsv(a[0].String),
            "jsonencode" => new(Templates.GoText.ToJson(a[0])) { Encoded = a[0] },
            "md5" or "sha1" or "sha256" or "sha512" => Convert.ToHexStringLower(
                CryptographicOperations.HashData(new(name.ToUpperInvariant()), Encoding.UTF8.GetBytes(a[0].String))
            ),
            "urlencode" => Uri.EscapeDataString(a[0].String).Replace("%20", "+", StringComparison.Ordinal),
            "yamlencode" => new(Templates.GoText.ToYaml(a[0]).Data) { Encoded = a[0] },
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
        return Value.ListOf(rows.Select(row => Value.MapOf(columns.Zip(Value.ListOf(row.Split(',')).Items))));
    }

    private static IEnumerable<string> Characters(Value text) => text.String.EnumerateRunes().Select(rune => rune.ToString());

    private static Value Range(double from, double to, double? stated)
    {
        var step = stated ?? (to < from ? -1 : 1);
        var count = Math.Ceiling((to - from) / step);
        return count <= MaxRange
            ? Value.ListOf(Enumerable.Range(0, (int)count).Select(i => Operands.FromNumber(from + (i * step))))
            : throw Operands.Wanted($"a range of at most {MaxRange} numbers");
    }

    private IEnumerable<string> Split(Value text, string separator)
    {
        evaluation.Budget.SpendOnSplit(text.String, separator);
        return separator == "" ? Characters(text) : text.String.Split(separator);
    }

    private IEnumerable<Value> Matches(Value[] args)
    {
        var regex = Templates.GoRegex.Prepare(args[0].String, args[1].String, evaluation.Budget);
        return Templates.GoRegex.Matches(regex, args[1].String, evaluation.Budget).Select(ConvertMatch);
    }

    /// <summary>Converts a match to its text, to a list of its unnamed groups, or to a map of its named groups.</summary>
    private Value ConvertMatch(Match match)
    {
        var groups = match
            .Groups.Values.Select(group =>
                (group.Name, Text: evaluation.Symbols.ByMarks(Walked(group.Success ? group.Value : null)))
            )
            .ToArray();
        if (groups is [var wholeMatch])
        {
            return wholeMatch.Text;
        }

        return groups[1].Name == "1" ? Value.ListOf(groups[1..].Select(group => group.Text)) : Value.MapOf(groups[1..]);
    }

    private Value FormatList(Value[] args)
    {
        var count = Array.Find(args, arg => arg.IsList)?.Items.Count ?? 1;
        return Value.ListOf(
            Enumerable.Range(0, count).Select(i => Format([.. args.Select(arg => arg.IsList ? arg.Items[i] : arg)]))
        );
    }

    private Value Format(Value[] args)
    {
        var nextArgument = 1;
        return evaluation.Symbols.ByMarks(Verb().Replace(args[0].String, ExpandVerb));

        string ExpandVerb(Match match)
        {
            if (match.Groups["index"] is { Success: true } index)
            {
                nextArgument = int.Parse(index.ValueSpan, CultureInfo.InvariantCulture);
            }

            var verb = match.Value[^1];
            return verb == '%' ? "%" : FormatValue(Walked(args[nextArgument++]), verb, match.Groups["flags"].Value);
        }
    }

    private string FormatValue(Value value, char verb, string flags)
    {
        if (value.IsOpaque)
        {
            return value.String;
        }

        if (verb == 'v' && (flags == "#" || value.Text is null))
        {
            return Templates.GoText.ToJson(value);
        }

        var operand = verb switch
        {
            's' or 'q' or 'v' or 't' => (Value)value.String,
            'f' or 'e' or 'g' => (Value)value.Number,
            _ => Operands.FromNumber(value.Number),
        };
        return Templates.GoText.Format($"%{flags}{(verb == 't' ? 's' : verb)}", [operand], evaluation.Budget);
    }

    [GeneratedRegex(@"%(?<flags>[-+# 0-9.]*)(\[(?<index>\d+)\])?[a-zA-Z%]")]
    private static partial Regex Verb();

    [GeneratedRegex(@"\b\p{Ll}")]
    private static partial Regex WordStart();
}
