using System.Text.RegularExpressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Kustomize;

/// <summary>Represents a writable location in an object: its current value and a setter.</summary>
internal sealed record Field(Value Value, Action<Value> Set)
{
    public static Field InMap(Value map, string key) => new(map[key], value => map.Entries[key] = value);

    public void SetText(string text) => Set(Value with { Data = text });
}

/// <summary>Finds fields in Kubernetes objects by the path syntaxes that Kustomize uses.</summary>
internal static partial class Fields
{
    /// <summary>Finds fields by a field spec: slash-separated keys that apply to every item of the lists on the path.</summary>
    public static List<Field> BySpec(Value node, string path, bool creates = false) =>
        Follow(
            node,
            path.Replace("[]", "", StringComparison.Ordinal)
                .Replace(@"\/", "\0", StringComparison.Ordinal)
                .Split('/', StringSplitOptions.RemoveEmptyEntries),
            (at, key) =>
                (at.Value.Data is List<Value> ? ListMaps(at.Value, creates) : [at]).SelectMany(item =>
                    Key(item, key.Replace('\0', '/'), creates)
                )
        );

    /// <summary>
    /// Finds fields by the path of a replacement or variable, such as <c>spec.containers.[name=api].args.0</c>.
    /// </summary>
    public static List<Field> ByPath(Value node, string path, bool creates = false) =>
        Follow(
            node,
            [.. Step().Matches(path).Select(m => m.Groups[1].Value.Replace(@"\.", ".", StringComparison.Ordinal))],
            (at, step) =>
            {
                if (step.Split('=', 2) is [var key, var wanted])
                {
                    return Matching(at, key, wanted, creates);
                }

                return at.Value.Data is List<Value>
                    ? ItemsOf(at.Value).Where((_, i) => step == "*" || step == $"{i}")
                    : Key(at, step, creates);
            }
        );

    /// <summary>Visits every map in an object, passing the key of the map or of the list that contains it.</summary>
    /// <returns>The number of values that were traversed.</returns>
    public static int VisitMaps(Value node, Action<string, Value> visit, string key = "")
    {
        var count = 1;
        if (node.Map is { } map)
        {
            visit(key, node);
            foreach (var (inner, value) in map)
            {
                count += VisitMaps(value, visit, inner);
            }
        }
        else if (node.Data is List<Value> items)
        {
            foreach (var item in items)
            {
                count += VisitMaps(item, visit, key);
            }
        }

        return count;
    }

    private static List<Field> Follow(Value node, string[] steps, Func<Field, string, IEnumerable<Field>> next) =>
        steps.Length > Budget.MaxDepth
            ? throw EvaluationException.TooDeep()
            : steps.Aggregate(new List<Field> { new(node, _ => { }) }, (found, step) =>
                [.. found.SelectMany(at => next(at, step))]
            );

    private static IEnumerable<Field> ItemsOf(Value list) =>
        list.Items.Select((item, i) => new Field(item, value => list.Items[i] = value));

    /// <exception cref="EvaluationException">A field must be created in a list item that is null.</exception>
    private static IEnumerable<Field> ListMaps(Value list, bool creates) =>
        creates && list.Items.Find(item => item.IsNull) is { } empty
            ? throw new EvaluationException("a list has an empty item where a map is expected", empty.At ?? list.At)
            : ItemsOf(list);

    private static Field[] Key(Field at, string key, bool creates)
    {
        var map = at.Value;
        if (creates && map.IsNull)
        {
            at.Set(map = new ValueMap());
        }

        return creates || map.Entries.ContainsKey(key) ? [Field.InMap(map, key)] : [];
    }

    private static IEnumerable<Field> Matching(Field at, string key, string wanted, bool creates)
    {
        var list = at.Value;
        if (creates && !list.Items.Exists(IsWanted))
        {
            at.Set(list = Value.ListOf(list.Items.Append(key.Length == 0 ? wanted : Value.MapOf((key, wanted)))));
        }

        return ItemsOf(list).Where(item => IsWanted(item.Value));

        bool IsWanted(Value item) => (key.Length == 0 ? item : item[key]).Text == wanted;
    }

    [GeneratedRegex(@"\[(?<1>[^\[\]]*)\]|(?<1>(?:\\\.|[^.\[])+)")]
    private static partial Regex Step();
}
