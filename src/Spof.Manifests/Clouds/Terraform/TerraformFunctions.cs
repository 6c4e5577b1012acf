using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.Terraform;

/// <summary>The functions of Terraform 1.15 that need no file, clock, chance or provider.</summary>
internal sealed partial class TerraformFunctions(Evaluation evaluation)
{
    private const int MaxRange = 1024;

    /// <summary>Those that do not look at what lies in lists and maps, or can tell one unknown from another.</summary>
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
            ("split", [{ Data: "," }, { IsOpaque: true } ids])
                when evaluation.Symbols.In(ids.Text).All(symbol => symbol is { Resource: not null, Label: "id" }) => OfTexts(
                name,
                arguments
            )!,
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

    /// <summary>Among texts, numbers and booleans become texts.</summary>
    private static Value[] Unified(IReadOnlyList<Value> items) =>
        items.Any(item => item is { Data: string, Unknown: null })
            ? [.. items.Select(item => item with { Data = item.Text ?? item.Data })]
            : [.. items];

    private static Value SetOf(IEnumerable<Value> items) => new(new ValueSet(Unified([.. items])));

    private Value Walked(Value value) => evaluation.Budget.Walk(value);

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
            "element" => a[0].IsOpaque
                ? evaluation.Symbols.Below(a[0], a[1].Text)
                : a[0].List[((a[1].Whole % a[0].List.Count) + a[0].List.Count) % a[0].List.Count],
            "flatten" => Operands.Flatten(Walked(a[0])) is var flat
                ? flat.DependingOn(flat.Items.Find(item => item.IsOpaque && !evaluation.IsFilled(item))?.Unknown)
                : null,
            "index" => a[0].List.Index().First(item => item.Item.IsSameAs(a[1])).Index,
            "keys" => Value.ListOf(a[0].Object.Sorted.Select(e => evaluation.Symbols.ByMarks(e.Key))),
            "length" => a[0].Text is { } text ? new StringInfo(text).LengthInTextElements
            : a[0].IsList ? a[0].Items.Count
            : a[0].Object.Count,
            "list" => Value.ListOf(a),
            "map" => Value.MapOf(a.Chunk(2).Select(pair => (pair[0].String, pair[1]))),
            "matchkeys" => Value.ListOf(a[0].List.Where((_, i) => Walked(a[2]).List.Exists(a[1].List[i].IsSameAs))),
            "merge" => Operands.Merge(a),
            "one" => a[0].List.SingleOrDefault(Value.Null),
            "range" => a.Length == 1
                ? Range(0, a[0].Number, null)
                : Range(a[0].Number, a[1].Number, a.ElementAtOrDefault(2)?.Number),
            "reverse" => Value.ListOf(Enumerable.Reverse(a[0].List)),
            "setintersection" => a.Aggregate(
                (one, other) => SetOf(one.List.IntersectBy(other.List.Select(Operands.Identity), Operands.Identity))
            ),
            "setproduct" => a.Aggregate(Value.ListOf([Value.Null]), (made, next) =>
                Value.ListOf(made.Items.SelectMany(_ => next.List, (row, item) => Walked(Value.ListOf(row.Items.Append(item)))))
            ),
            "setsubtract" => SetOf(a[0].List.ExceptBy(a[1].List.Select(Operands.Identity), Operands.Identity)),
            "tolist" or "tomap" or "toset" or "tostring" or "tonumber" or "tobool" when a[0].IsNull || a[0].IsOpaque => a[0],
            "setunion" or "toset" => SetOf(a.SelectMany(list => Walked(list).List)),
            "slice" => Value.ListOf(a[0].List[a[1].Whole..a[2].Whole]),
            "sort" => Value.ListOf(
                a[0].List.Select(item => item with { Data = item.String }).OrderBy(item => item.String, StringComparer.Ordinal)
            ),
            "tolist" => Value.ListOf(Unified(a[0].List)),
            "tomap" => Value.MapOf(a[0].Object.Keys.Zip(Unified([.. a[0].Object.Values]))),
            "transpose" => Value.MapOf(
                a[0]
                    .Object.Sorted.SelectMany(e => e.Value.List, (e, item) => (e.Key, item.String))
                    .GroupBy(p => p.String, p => p.Key, (key, all) => (key, Value.ListOf(all)))
            ),
            "values" => Value.ListOf(a[0].Object.Sorted.Select(e => e.Value)),
            "zipmap" => Value.MapOf(a[0].List.Select((key, i) => (key.String, a[1].List[i]))),
            _ => null,
        };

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
            "formatlist" => Value.ListOf(
                Enumerable
                    .Range(0, Array.Find(a, v => v.IsList)?.Items.Count ?? 1)
                    .Select(i => Format([.. a.Select(v => v.IsList ? v.Items[i] : v)]))
            ),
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
            "substr" => string.Concat(
                (a[1].Whole < 0 ? Characters(a[0]).TakeLast(-a[1].Whole) : Characters(a[0]).Skip(a[1].Whole)).Take(
                    a[2].Whole < 0 ? int.MaxValue : a[2].Whole
                )
            ),
            "title" => WordStart().Replace(a[0].String, letter => letter.Value.ToUpperInvariant()),
            "tobool" => a[0].Truth == true,
            "trim" => a[1].String == "" ? a[0] : a[0].String.Trim([.. a[1].String]),
            "trimprefix" => a[0].String[
                (a[0].String.StartsWith(a[1].String, StringComparison.Ordinal) ? a[1].String.Length : 0)..
            ],
            "trimspace" => a[0].String.Trim(),
            "trimsuffix" => a[0].String[
                ..^(a[0].String.EndsWith(a[1].String, StringComparison.Ordinal) ? a[1].String.Length : 0)
            ],
            "upper" => a[0].String.ToUpperInvariant(),
            _ => (Value?)null,
        };

    private static Value? OfNumbers(string name, Value[] a) =>
        name switch
        {
            "abs" => Math.Abs(a[0].Number),
            "ceil" => Math.Ceiling(a[0].Number),
            "floor" => Math.Floor(a[0].Number),
            "log" => Math.Log(a[0].Number) / Math.Log(a[1].Number),
            "max" => a.Max(n => n.Number),
            "min" => a.Min(n => n.Number),
            "parseint" => Convert.ToInt64(a[0].String, a[1].Whole),
            "pow" => Math.Pow(a[0].Number, a[1].Number),
            "signum" => Math.Sign(a[0].Number),
            "sum" => a[0].List.Select(n => n.Number).Aggregate((sum, n) => sum + n),
            "tonumber" => a[0].Number,
            _ => (double?)null,
        }
            is { } number
            ? Operands.FromNumber(number)
            : null;

    private static Value? OfEncodings(string name, Value[] a) =>
        name switch
        {
            "base64encode" or "base64decode" or "base64gzip" or "urlencode" when Symbols.HasMark(a[0].Text) => a[0],
            "base64decode" => Encoding.UTF8.GetString(Convert.FromBase64String(a[0].String)),
            "base64encode" => Convert.ToBase64String(Encoding.UTF8.GetBytes(a[0].String)),
            "cidrhost" => Networks.Host(a[0].String, a[1].Whole),
            "cidrsubnet" => Networks.Subnet(a[0].String, a[1].Whole, a[2].Whole),
            "cidrsubnets" => Value.ListOf(Networks.Subnets(a[0].String, a.Skip(1).Select(bits => bits.Whole))),
            "csvdecode"
                when !a[0].String.Contains('"')
                    && a[0].String.Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries) is [var head, .. var rows]
                    && head.Split(',') is var names => Value.ListOf(
                rows.Select(row => Value.MapOf(names.Zip(Value.ListOf(row.Split(',')).Items)))
            ),
            "jsonencode" => new(Templates.GoText.ToJson(a[0])) { Encoded = a[0] },
            "md5" or "sha1" or "sha256" or "sha512" => Convert.ToHexStringLower(
                CryptographicOperations.HashData(new(name.ToUpperInvariant()), Encoding.UTF8.GetBytes(a[0].String))
            ),
            "urlencode" => Uri.EscapeDataString(a[0].String).Replace("%20", "+", StringComparison.Ordinal),
            "yamlencode" => new(Templates.GoText.ToYaml(a[0]).Data) { Encoded = a[0] },
            _ => (Value?)null,
        };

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

    /// <summary>Each as its text; where the pattern has groups, as a list or a map of those.</summary>
    private IEnumerable<Value> Matches(Value[] a) =>
        Templates
            .GoRegex.Matches(
                Templates.GoRegex.Prepare(a[0].String, a[1].String, evaluation.Budget),
                a[1].String,
                evaluation.Budget
            )
            .Select(match =>
                match
                    .Groups.Values.Select(group =>
                        (group.Name, Text: evaluation.Symbols.ByMarks(Walked(group.Success ? group.Value : null)))
                    )
                    .ToArray()
            )
            .Select(groups =>
                groups is [var whole] ? whole.Text
                : groups[1].Name == "1" ? Value.ListOf(groups[1..].Select(g => g.Text))
                : Value.MapOf(groups[1..])
            );

    private Value Format(Value[] a)
    {
        var next = 1;
        return evaluation.Symbols.ByMarks(
            Verb()
                .Replace(a[0].String, match =>
                {
                    var (flags, verb) = (match.Groups["flags"].Value, match.Value[^1]);
                    next = match.Groups["index"] is { Success: true } index
                        ? int.Parse(index.ValueSpan, CultureInfo.InvariantCulture)
                        : next;
                    var value = verb == '%' ? "%" : Walked(a[next++]);
                    return verb == '%' || value.IsOpaque ? value.String
                        : verb == 'v' && (flags == "#" || value.Text is null) ? Templates.GoText.ToJson(value)
                        : Templates.GoText.Format(
                            $"%{flags}{(verb == 't' ? 's' : verb)}",
                            [
                                verb is 's' or 'q' or 'v' or 't' ? value.String
                                : verb is 'f' or 'e' or 'g' ? value.Number
                                : Operands.FromNumber(value.Number),
                            ],
                            evaluation.Budget
                        );
                })
        );
    }

    [GeneratedRegex(@"%(?<flags>[-+# 0-9.]*)(\[(?<index>\d+)\])?[a-zA-Z%]")]
    private static partial Regex Verb();

    [GeneratedRegex(@"\b\p{Ll}")]
    private static partial Regex WordStart();
}
