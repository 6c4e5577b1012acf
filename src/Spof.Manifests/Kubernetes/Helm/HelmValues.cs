using System.Globalization;
using System.Text.RegularExpressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Helm;

/// <summary>Merges the values of a Helm release from values files and <c>--set</c> options.</summary>
internal static partial class HelmValues
{
    private const int MaxIndex = 65536;

    /// <summary>
    /// Gets the <c>--set</c> options in the order that Helm applies them, regardless of the command-line order.
    /// </summary>
    public static string[] Options { get; } = ["--set-json", "--set", "--set-string", "--set-file", "--set-literal"];

    /// <summary>Returns a new map in which later layers override earlier ones. Maps are merged; lists are replaced.</summary>
    public static Value Overlay(params IEnumerable<Value> layers)
    {
        Value sum = new ValueMap();
        foreach (var (key, value) in layers.SelectMany(layer => layer.Entries))
        {
            sum.Entries[key] = value.Map is not null && sum[key].Map is not null ? Overlay(sum[key], value) : value.Copy();
        }

        return sum;
    }

    /// <summary>Applies the argument of one of the <see cref="Options"/> and returns the result. May modify the input.</summary>
    /// <exception cref="EvaluationException">The argument is not valid for the option.</exception>
    public static Value Assign(Value values, string option, string word, Func<string, Value> contentOf)
    {
        switch (option, word.Split('=', 2))
        {
            case ("--set-json", _) when word.StartsWith('{'):
                return Overlay(values, Json(word));
            case ("--set-json", [_, _]):
                Array.ForEach(BetweenAssignments().Split(word), one =>
                    Put(values, one.Split('=')[0], Json(one.Split('=', 2)[^1]))
                );
                break;
            case ("--set-file", [_, _]):
                Array.ForEach(word.Split(','), one => Put(values, one.Split('=')[0], contentOf(one.Split('=', 2)[^1])));
                break;
            case ("--set-literal", [var path, var text]):
                Put(values, path, text);
                break;
            default:
                SetAll(values, word, asText: option != "--set");
                break;
        }

        return values;

        static Value Json(string text) => YamlConversion.Parse(text, isHelm: true).FirstOrDefault(Value.Null);
    }

    /// <summary>Applies <c>a.b[0]=x,c={y,z}</c>.</summary>
    /// <exception cref="EvaluationException">A key has no value.</exception>
    public static void SetAll(Value values, string assignments, bool asText = false)
    {
        foreach (Match assignment in Assignment().Matches(assignments))
        {
            Set(
                values,
                assignment.Groups[1].Value,
                assignment.Groups[2].Success
                    ? assignment.Groups[2].Value
                    : throw new EvaluationException("a key of --set has no value"),
                asText
            );
        }
    }

    public static void Set(Value values, string path, Value value, bool asText = false) =>
        Put(values, path, value.Text is { } text ? new(Typed(text, asText), value.At) { Unknown = value.Unknown } : value);

    /// <summary>Stores a value at a path. An index beyond the end of a list pads the list with nulls.</summary>
    private static void Put(Value values, string path, Value value)
    {
        var steps = Step().Matches(path);
        Into(values, steps.Count > Budget.MaxDepth ? throw EvaluationException.TooDeep(value.At) : 0);

        Value Into(Value into, int depth)
        {
            if (depth == steps.Count)
            {
                return value;
            }

            if (int.TryParse(steps[depth].Groups[1].Value, CultureInfo.InvariantCulture, out var index) && index <= MaxIndex)
            {
                List<Value> items = [.. into.Items, .. Enumerable.Repeat(Value.Null, Math.Max(0, index + 1 - into.Items.Count))];
                items[index] = Into(items[index], depth + 1);
                return new(items);
            }

            var (map, key) = (into.Entries, Unescape(steps[depth].Value));
            map[key] = Into(into[key], depth + 1);
            return map;
        }
    }

    private static object? Typed(string text, bool asText) =>
        text is ['{', .. var items, '}']
            ? items.Split(',').Select(item => new Value(Scalar(item, asText))).ToList()
            : Scalar(text, asText);

    private static object? Scalar(string text, bool asText)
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

    private static string Unescape(string text) => Escape().Replace(text, "$1");

    [GeneratedRegex(@"((?:\\.|[^=,\\])+)(?:=(\{[^}]*\}|(?:\\.|[^,\\])*))?")]
    private static partial Regex Assignment();

    [GeneratedRegex(@"\[([0-9]+)\]|(?:\\.|[^.\[\\])+")]
    private static partial Regex Step();

    [GeneratedRegex(@",(?=[\w.\[\]-]+=)")]
    private static partial Regex BetweenAssignments();

    [GeneratedRegex(@"\\(.)")]
    private static partial Regex Escape();
}
