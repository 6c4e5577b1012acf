using Spof.Manifests.Values;

namespace Spof.Manifests.Templates;

/// <summary>Implements the template functions for lists and maps. Each item keeps its position and its unknown state.</summary>
internal sealed class CollectionFunctions(Budget budget)
{
    /// <summary>Calls a function that does not inspect the contents of items. Returns null if no such function matches.</summary>
    public Value? Rearrange(string name, Value[] arguments) =>
        (name, arguments) switch
        {
            ("list" or "tuple", _) => Value.ListOf(arguments),
            ("dict", _) => Value.MapOf(arguments.Chunk(2).Select(pair => (KeyOf(pair[0]), pair.ElementAtOrDefault(1) ?? ""))),
            ("index", [var from, .. var keys]) => keys.Aggregate(from, Index),

            // Helmfile takes the arguments in reverse order.
            ("get" or "getOrNil", [{ Text: { } path }, .. var fallback, { Map: not null } map]) => map.Find(path)
                .Or(fallback.FirstOrDefault(Value.Null)),
            ("get", [var map, var key]) => (map.Entries.GetValueOrDefault(KeyOf(key)) ?? "").DependingOn(
                map.Unknown ?? key.Unknown
            ),
            ("dig", [.. var keys, var fallback, var map]) => (
                keys.Aggregate((Value?)map, (at, key) => at?.Map?.GetValueOrDefault(KeyOf(key))?.DependingOn(at.Unknown))
                ?? fallback
            ).DependingOn(map.Unknown),
            ("set", [var map, var key, var value]) => Changed(map, entries => entries[KeyOf(key)] = value),
            ("unset", [var map, var key]) => Changed(map, entries => entries.Remove(KeyOf(key))),
            ("first", [var list]) => (list.Items.FirstOrDefault() ?? Value.Null).DependingOn(list.Unknown),
            ("last", [var list]) => (list.Items.LastOrDefault() ?? Value.Null).DependingOn(list.Unknown),
            ("pick" or "omit", [var map, .. var keys]) when keys.Select(KeyOf).ToHashSet() is var named => Value
                .MapOf(Paid(map.Entries).Where(e => named.Contains(e.Key) == (name == "pick")).Select(e => (e.Key, e.Value)))
                .DependingOn(map.Unknown),
            _ => ItemsOf(name, arguments) is { } items
                ? Value
                    .ListOf(Paid(items))
                    .DependingOn(Array.Find(arguments, a => a is { Text: null, Unknown: not null })?.Unknown)
                : null,
        };

    /// <summary>Calls a function that traverses its arguments recursively. Returns null if no such function matches.</summary>
    public Value? Restructure(string name, Value[] arguments) =>
        (name, arguments) switch
        {
            ("deepCopy", [var value]) => budget.Copy(value),
            ("merge" or "mergeOverwrite", [var into, .. var others]) => others.Aggregate(into.Or(new ValueMap()), (sum, next) =>
                Merge(sum, next, name != "merge")
            ),
            ("uniq", [var list]) => list with { Data = list.Items.DistinctBy(item => GoText.ToJson(item)).ToList() },
            ("without", [var list, .. var unwanted]) => list with
            {
                Data = list.Items.FindAll(item => !unwanted.Any(other => item.IsSameAs(budget.Walk(other)))),
            },
            ("toYaml" or "toYamlPretty", [var value]) => GoText.ToYaml(value),
            ("fromYaml" or "fromJson", [var text]) => Parse(
                text,
                new ValueMap(),
                Value.MapOf(("Error", "error converting YAML to JSON"))
            ),

            // Helm overrides Sprig's fromJson but not mustFromJson, which therefore still accepts any kind of value.
            ("mustFromJson", [var text]) => budget.Walk(
                YamlConversion.Parse(text, budget, isHelm: true).FirstOrDefault(Value.Null)
            ),
            ("fromToml", [var text]) => budget.Walk(
                TomlReader.Read(text) ?? Value.MapOf(("Error", "toml: the text is not valid"))
            ),
            ("fromYamlArray" or "fromJsonArray", [var text]) => Parse(
                text,
                new(new List<Value>()),
                Value.ListOf(["error converting YAML to JSON"])
            ),
            _ => null,
        };

    private IEnumerable<Value>? ItemsOf(string name, Value[] arguments) =>
        (name, arguments) switch
        {
            ("append" or "push", [var list, var item]) => list.Items.Append(item),
            ("prepend", [var list, var item]) => list.Items.Prepend(item),
            ("concat", _) => arguments.SelectMany(list => list.Items),
            ("rest", [var list]) => list.Items.Skip(1),
            ("initial", [var list]) => list.Items.SkipLast(1),
            ("reverse", [var list]) => Enumerable.Reverse(list.Items),
            ("compact", [var list]) => Paid(list.Items).Where(GoValues.IsTrue),
            ("slice", [var list, .. var bounds]) => list.Items[
                (bounds.ElementAtOrDefault(0)?.AsCount() ?? 0)..(bounds.ElementAtOrDefault(1)?.AsCount() ?? list.Items.Count)
            ],
            ("chunk", [var size, var list]) => Paid(list.Items).Chunk(size.AsCount()).Select(Value.ListOf),
            ("keys", _) => arguments.SelectMany(map => map.Entries.Sorted).Select(e => (Value)e.Key),
            ("values", [var map]) => map.Entries.Sorted.Select(e => e.Value),
            ("pluck", [var key, .. var maps]) => maps.Select(map => map.Entries.GetValueOrDefault(KeyOf(key))).OfType<Value>(),
            _ => null,
        };

    private IEnumerable<T> Paid<T>(IEnumerable<T> items) =>
        items.Select(item =>
        {
            budget.Spend();
            return item;
        });

    private string KeyOf(Value key) => GoText.Print(budget.Walk(key));

    private Value Index(Value from, Value key) =>
        (
            from switch
            {
                { Map: not null } => from[KeyOf(key)],
                { Data: List<Value> items } when key.AsCount() is >= 0 and var i && i < items.Count => items[i],
                { Unknown: not null } => from,
                _ => throw new EvaluationException(
                    "error calling index: " + (from.IsNull ? "index of untyped nil" : "index out of range")
                ),
            }
        ).DependingOn(from.Unknown ?? key.Unknown);

    private static Value Changed(Value map, Action<ValueMap> change)
    {
        change(map.Entries);
        return map;
    }

    /// <summary>Merges one map into another. Empty values, including <c>false</c> and 0, are always overwritten.</summary>
    private Value Merge(Value into, Value from, bool overwrites, int depth = 0)
    {
        if (depth > Budget.MaxDepth)
        {
            throw EvaluationException.TooDeep();
        }

        foreach (var (key, value) in Paid(from.Entries).ToArray())
        {
            if (into[key].Map?.Count > 0 && value.Map is not null)
            {
                Merge(into[key], value, overwrites, depth + 1);
            }
            else if (overwrites || (!into[key].IsTrue() && !value.IsNull))
            {
                into.Entries[key] = value.DependingOn(from.Unknown);
            }
        }

        return into;
    }

    private Value Parse(Value text, Value empty, Value error)
    {
        Value parsed;
        try
        {
            parsed = YamlConversion.Parse(text, budget, isHelm: true).FirstOrDefault(empty);
        }
        catch (EvaluationException failure) when (!failure.IsFinal)
        {
            return error;
        }

        return budget.Walk(parsed).Kind() == empty.Kind() ? parsed : error;
    }
}
