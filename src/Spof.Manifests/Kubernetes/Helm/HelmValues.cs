using System.Globalization;
using System.Text.RegularExpressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Helm;

/// <summary>Merges the values of a Helm release from values files and <c>--set</c> options.</summary>
internal static partial class HelmValues
{
    private const int MaxListIndex = 65536;

    /// <summary>
    /// Gets the <c>--set</c> options in the order that Helm applies them, regardless of the command-line order.
    /// </summary>
    public static string[] SetOptionNames { get; } = ["--set-json", "--set", "--set-string", "--set-file", "--set-literal"];

    /// <summary>Creates the gap for a missing secrets file. It is no error, because such files are kept out of Git.</summary>
    public static Gap CreateMissingSecretsGap(SourcePosition at) =>
        new(at, "Helm: the referenced secrets file is not in the scanned files.");

    /// <summary>Returns a new map in which later layers override earlier ones. Maps are merged; lists are replaced.</summary>
    public static Value Merge(params IEnumerable<Value> layers)
    {
        Value merged = new ValueMap();
        foreach (var (key, value) in layers.SelectMany(layer => layer.Entries))
        {
            merged.Entries[key] = value.Map is not null && merged[key].Map is not null ? Merge(merged[key], value) : value.Copy();
        }

        return merged;
    }

    /// <summary>
    /// Applies the argument of one of the <see cref="SetOptionNames"/> and returns the result. May modify the input.
    /// </summary>
    /// <exception cref="EvaluationException">The argument is not valid for the option.</exception>
    public static Value ApplySetOption(Value values, string option, string argument, Func<string, Value> readFile)
    {
        switch (option, argument.Split('=', 2))
        {
            case ("--set-json", _) when argument.StartsWith('{'):
                return Merge(values, ParseJson(argument));
            case ("--set-json", [_, _]):
                Array.ForEach(AssignmentSeparatorRegex().Split(argument), assignment =>
                    StoreAtPath(values, assignment.Split('=')[0], ParseJson(assignment.Split('=', 2)[^1]))
                );
                break;
            case ("--set-file", [_, _]):
                Array.ForEach(argument.Split(','), assignment =>
                    StoreAtPath(values, assignment.Split('=')[0], readFile(assignment.Split('=', 2)[^1]))
                );
                break;
            case ("--set-literal", [var path, var text]):
                StoreAtPath(values, path, text);
                break;
            default:
                ApplyAssignments(values, argument, asText: option != "--set");
                break;
        }

        return values;

        static Value ParseJson(string text) => YamlValueConverter.Parse(text, isHelm: true).FirstOrDefault(Value.Null);
    }

    /// <summary>Applies the assignments of a <c>--set</c> argument, such as <c>a.b[0]=x,c={y,z}</c>, in place.</summary>
    /// <exception cref="EvaluationException">A key has no value.</exception>
    public static void ApplyAssignments(Value values, string assignments, bool asText = false)
    {
        foreach (Match assignment in AssignmentRegex().Matches(assignments))
        {
            var (path, value) = (assignment.Groups[1], assignment.Groups[2]);
            if (!value.Success)
            {
                throw new EvaluationException("a key of --set has no value");
            }

            Set(values, path.Value, value.Value, asText);
        }
    }

    public static void Set(Value values, string path, Value value, bool asText = false) =>
        StoreAtPath(
            values,
            path,
            value.Text is { } text ? new(ParseScalarOrList(text, asText), value.At) { Unknown = value.Unknown } : value
        );

    /// <summary>Stores a value at a path. An index beyond the end of a list pads the list with nulls.</summary>
    private static void StoreAtPath(Value values, string path, Value value)
    {
        var segments = PathSegmentRegex().Matches(path);
        if (segments.Count > EvaluationBudget.MaxDepth)
        {
            throw EvaluationException.CreateDepthLimitExceeded(value.At);
        }

        StoreIn(values, depth: 0);

        Value StoreIn(Value container, int depth)
        {
            if (depth == segments.Count)
            {
                return value;
            }

            if (
                int.TryParse(segments[depth].Groups[1].Value, CultureInfo.InvariantCulture, out var index)
                && index <= MaxListIndex
            )
            {
                List<Value> items =
                [
                    .. container.Items,
                    .. Enumerable.Repeat(Value.Null, Math.Max(0, index + 1 - container.Items.Count)),
                ];
                items[index] = StoreIn(items[index], depth + 1);
                return new(items);
            }

            var (map, key) = (container.Entries, Unescape(segments[depth].Value));
            map[key] = StoreIn(container[key], depth + 1);
            return map;
        }
    }

    private static object? ParseScalarOrList(string text, bool asText) =>
        text is ['{', .. var items, '}']
            ? items.Split(',').Select(item => new Value(ParseScalar(item, asText))).ToList()
            : ParseScalar(text, asText);

    private static object? ParseScalar(string text, bool asText)
    {
        if (asText)
        {
            return Unescape(text);
        }

        if (text == "null")
        {
            return null;
        }

        if (bool.TryParse(text, out var flag))
        {
            return flag;
        }

        if (
            text is not ['0', _, ..]
            && long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number)
        )
        {
            return number;
        }

        return Unescape(text);
    }

    private static string Unescape(string text) => EscapeSequenceRegex().Replace(text, "$1");

    [GeneratedRegex(@"((?:\\.|[^=,\\])+)(?:=(\{[^}]*\}|(?:\\.|[^,\\])*))?")]
    private static partial Regex AssignmentRegex();

    [GeneratedRegex(@"\[([0-9]+)\]|(?:\\.|[^.\[\\])+")]
    private static partial Regex PathSegmentRegex();

    [GeneratedRegex(@",(?=[\w.\[\]-]+=)")]
    private static partial Regex AssignmentSeparatorRegex();

    [GeneratedRegex(@"\\(.)")]
    private static partial Regex EscapeSequenceRegex();
}
