using System.Text.RegularExpressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Kustomize;

/// <summary>Represents a writable location in an object: its current value and a setter.</summary>
internal sealed record WritableField(Value Value, Action<Value> SetValue)
{
    public static WritableField FromMapEntry(Value map, string key) => new(map[key], value => map.Entries[key] = value);

    public void SetText(string text) => SetValue(Value with { Data = text });
}

/// <summary>Finds fields in Kubernetes objects by the path syntaxes that Kustomize uses.</summary>
internal static partial class FieldPaths
{
    /// <summary>Finds fields by a field spec: slash-separated keys that apply to every item of the lists on the path.</summary>
    public static List<WritableField> FindByFieldSpec(Value node, string path, bool createMissing = false)
    {
        // A null character stands in for an escaped slash while the path is split.
        var steps = path.Replace("[]", "", StringComparison.Ordinal)
            .Replace(@"\/", "\0", StringComparison.Ordinal)
            .Split('/', StringSplitOptions.RemoveEmptyEntries);
        return WalkPath(node, steps, FindChildren);

        IEnumerable<WritableField> FindChildren(WritableField parent, string key)
        {
            var items = parent.Value.Data is List<Value> ? GetMapItemFields(parent.Value, createMissing) : [parent];
            return items.SelectMany(item => FindKeyField(item, key.Replace('\0', '/'), createMissing));
        }
    }

    /// <summary>
    /// Finds fields by the path of a replacement or variable, such as <c>spec.containers.[name=api].args.0</c>.
    /// </summary>
    public static List<WritableField> FindByFieldPath(Value node, string path, bool createMissing = false) =>
        WalkPath(
            node,
            [.. PathSegmentRegex().Matches(path).Select(m => m.Groups[1].Value.Replace(@"\.", ".", StringComparison.Ordinal))],
            (parent, step) =>
            {
                if (step.Split('=', 2) is [var key, var wanted])
                {
                    return FindMatchingItems(parent, key, wanted, createMissing);
                }

                return parent.Value.Data is List<Value>
                    ? GetItemFields(parent.Value).Where((_, i) => step == "*" || step == $"{i}")
                    : FindKeyField(parent, step, createMissing);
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

    private static List<WritableField> WalkPath(
        Value node,
        string[] steps,
        Func<WritableField, string, IEnumerable<WritableField>> getChildren
    )
    {
        if (steps.Length > EvaluationBudget.MaxDepth)
        {
            throw EvaluationException.CreateDepthLimitExceeded();
        }

        List<WritableField> fields = [new(node, SetValue: _ => { })];
        foreach (var step in steps)
        {
            fields = [.. fields.SelectMany(parent => getChildren(parent, step))];
        }

        return fields;
    }

    private static IEnumerable<WritableField> GetItemFields(Value list) =>
        list.Items.Select((item, i) => new WritableField(item, value => list.Items[i] = value));

    /// <summary>Returns the items of a list in which each item is expected to be a map.</summary>
    /// <exception cref="EvaluationException">A field must be created in a list item that is null.</exception>
    private static IEnumerable<WritableField> GetMapItemFields(Value list, bool createMissing) =>
        createMissing && list.Items.Find(item => item.IsNull) is { } empty
            ? throw new EvaluationException("a list has an empty item where a map is expected", empty.At ?? list.At)
            : GetItemFields(list);

    private static WritableField[] FindKeyField(WritableField parent, string key, bool createMissing)
    {
        var map = parent.Value;
        if (createMissing && map.IsNull)
        {
            map = new ValueMap();
            parent.SetValue(map);
        }

        return createMissing || map.Entries.ContainsKey(key) ? [WritableField.FromMapEntry(map, key)] : [];
    }

    private static IEnumerable<WritableField> FindMatchingItems(
        WritableField parent,
        string key,
        string wanted,
        bool createMissing
    )
    {
        var list = parent.Value;
        if (createMissing && !list.Items.Exists(IsWanted))
        {
            var newItem = key.Length == 0 ? wanted : Value.CreateMap((key, wanted));
            list = Value.CreateList(list.Items.Append(newItem));
            parent.SetValue(list);
        }

        return GetItemFields(list).Where(item => IsWanted(item.Value));

        bool IsWanted(Value item) => (key.Length == 0 ? item : item[key]).Text == wanted;
    }

    [GeneratedRegex(@"\[(?<1>[^\[\]]*)\]|(?<1>(?:\\\.|[^.\[])+)")]
    private static partial Regex PathSegmentRegex();
}
