using Spof.Manifests.Values;

namespace Spof.Manifests.Templates;

/// <summary>Implements the template functions for lists and maps. Each item keeps its position and its unknown state.</summary>
internal sealed class CollectionFunctions(EvaluationBudget budget)
{
    /// <summary>Calls a function that does not inspect the contents of items. Returns null if no such function matches.</summary>
    public Value? TryCallShallowFunction(string name, Value[] arguments) =>
        (name, arguments) switch
        {
            ("list" or "tuple", _) => Value.CreateList(arguments),
            ("dict", _) => Value.CreateMap(
                arguments.Chunk(2).Select(pair => (ToMapKey(pair[0]), pair.ElementAtOrDefault(1) ?? ""))
            ),
            ("index", [var from, .. var keys]) => keys.Aggregate(from, GetElement),

            // Helmfile takes the arguments in reverse order.
            ("get" or "getOrNil", [{ Text: { } path }, .. var fallback, { Map: not null } map]) => map.Find(path)
                .DefaultIfNull(fallback.FirstOrDefault(Value.Null)),
            ("get", [var map, var key]) => (map.Entries.GetValueOrDefault(ToMapKey(key)) ?? "").WithUnknownReason(
                map.Unknown ?? key.Unknown
            ),
            ("dig", [.. var keys, var fallback, var map]) => GetNestedValue(map, keys, fallback),
            ("set", [var map, var key, var value]) => MutateMap(map, entries => entries[ToMapKey(key)] = value),
            ("unset", [var map, var key]) => MutateMap(map, entries => entries.Remove(ToMapKey(key))),
            ("first", [var list]) => (list.Items.FirstOrDefault() ?? Value.Null).WithUnknownReason(list.Unknown),
            ("last", [var list]) => (list.Items.LastOrDefault() ?? Value.Null).WithUnknownReason(list.Unknown),
            ("pick" or "omit", [var map, .. var keys]) => FilterMap(map, keys, keepListedKeys: name == "pick"),
            _ => TryCreateListResult(name, arguments),
        };

    private Value GetNestedValue(Value map, Value[] keys, Value fallback)
    {
        Value? current = map;
        foreach (var key in keys)
        {
            current = current?.Map?.GetValueOrDefault(ToMapKey(key))?.WithUnknownReason(current.Unknown);
        }

        return (current ?? fallback).WithUnknownReason(map.Unknown);
    }

    private Value FilterMap(Value map, Value[] keys, bool keepListedKeys)
    {
        var listedKeys = keys.Select(ToMapKey).ToHashSet();
        var entries = ChargePerItem(map.Entries).Where(entry => listedKeys.Contains(entry.Key) == keepListedKeys);
        return Value.CreateMap(entries.Select(entry => (entry.Key, entry.Value))).WithUnknownReason(map.Unknown);
    }

    private Value? TryCreateListResult(string name, Value[] arguments)
    {
        if (TryCallListFunction(name, arguments) is not { } items)
        {
            return null;
        }

        var list = Value.CreateList(ChargePerItem(items));
        var unknownArgument = Array.Find(arguments, argument => argument is { Text: null, Unknown: not null });
        return list.WithUnknownReason(unknownArgument?.Unknown);
    }

    /// <summary>Calls a function that traverses its arguments recursively. Returns null if no such function matches.</summary>
    public Value? TryCallDeepFunction(string name, Value[] arguments) =>
        (name, arguments) switch
        {
            ("deepCopy", [var value]) => budget.CreateDeepCopy(value),
            ("merge" or "mergeOverwrite", [var into, .. var others]) => others.Aggregate(
                into.DefaultIfNull(new ValueMap()),
                (sum, next) => Merge(sum, next, name != "merge")
            ),
            ("uniq", [var list]) => list with { Data = list.Items.DistinctBy(item => GoFormatter.ToJson(item)).ToList() },
            ("without", [var list, .. var unwanted]) => list with
            {
                Data = list.Items.FindAll(item => !unwanted.Any(other => item.HasSameData(budget.SpendOnTraversal(other)))),
            },
            ("toYaml" or "toYamlPretty", [var value]) => GoFormatter.ToYaml(value),
            ("fromYaml" or "fromJson", [var text]) => ParseYamlOrJson(
                text,
                new ValueMap(),
                Value.CreateMap(("Error", "error converting YAML to JSON"))
            ),

            // Helm overrides Sprig's fromJson but not mustFromJson, which therefore still accepts any kind of value.
            ("mustFromJson", [var text]) => budget.SpendOnTraversal(
                YamlValueConverter.Parse(text, budget, isHelm: true).FirstOrDefault(Value.Null)
            ),
            ("fromToml", [var text]) => budget.SpendOnTraversal(
                TomlReader.Read(text) ?? Value.CreateMap(("Error", "toml: the text is not valid"))
            ),
            ("fromYamlArray" or "fromJsonArray", [var text]) => ParseYamlOrJson(
                text,
                new(new List<Value>()),
                Value.CreateList(["error converting YAML to JSON"])
            ),
            _ => null,
        };

    private IEnumerable<Value>? TryCallListFunction(string name, Value[] arguments) =>
        (name, arguments) switch
        {
            ("append" or "push", [var list, var item]) => list.Items.Append(item),
            ("prepend", [var list, var item]) => list.Items.Prepend(item),
            ("concat", _) => arguments.SelectMany(list => list.Items),
            ("rest", [var list]) => list.Items.Skip(1),
            ("initial", [var list]) => list.Items.SkipLast(1),
            ("reverse", [var list]) => Enumerable.Reverse(list.Items),
            ("compact", [var list]) => ChargePerItem(list.Items).Where(GoValueExtensions.IsTruthy),
            ("slice", [var list, .. var bounds]) => list.Items[
                (bounds.ElementAtOrDefault(0)?.AsInt32() ?? 0)..(bounds.ElementAtOrDefault(1)?.AsInt32() ?? list.Items.Count)
            ],
            ("chunk", [var size, var list]) => ChargePerItem(list.Items).Chunk(size.AsInt32()).Select(Value.CreateList),
            ("keys", _) => arguments.SelectMany(map => map.Entries.SortedEntries).Select(e => (Value)e.Key),
            ("values", [var map]) => map.Entries.SortedEntries.Select(e => e.Value),
            ("pluck", [var key, .. var maps]) => maps.Select(map => map.Entries.GetValueOrDefault(ToMapKey(key))).OfType<Value>(),
            _ => null,
        };

    private IEnumerable<T> ChargePerItem<T>(IEnumerable<T> items) =>
        items.Select(item =>
        {
            budget.Spend();
            return item;
        });

    private string ToMapKey(Value key) => GoFormatter.Print(budget.SpendOnTraversal(key));

    private Value GetElement(Value collection, Value key)
    {
        var element = collection switch
        {
            { Map: not null } => collection[ToMapKey(key)],
            { Data: List<Value> items } when key.AsInt32() is >= 0 and var index && index < items.Count => items[index],
            { Unknown: not null } => collection,
            _ => throw new EvaluationException(
                "error calling index: " + (collection.IsNull ? "index of untyped nil" : "index out of range")
            ),
        };
        return element.WithUnknownReason(collection.Unknown ?? key.Unknown);
    }

    private static Value MutateMap(Value map, Action<ValueMap> change)
    {
        change(map.Entries);
        return map;
    }

    /// <summary>Merges one map into another. Empty values, including <c>false</c> and 0, are always overwritten.</summary>
    private Value Merge(Value target, Value source, bool overwrite, int depth = 0)
    {
        if (depth > EvaluationBudget.MaxDepth)
        {
            throw EvaluationException.CreateDepthLimitExceeded();
        }

        foreach (var (key, value) in ChargePerItem(source.Entries).ToArray())
        {
            if (target[key].Map?.Count > 0 && value.Map is not null)
            {
                Merge(target[key], value, overwrite, depth + 1);
            }
            else if (overwrite || (!target[key].IsTruthy() && !value.IsNull))
            {
                target.Entries[key] = value.WithUnknownReason(source.Unknown);
            }
        }

        return target;
    }

    private Value ParseYamlOrJson(Value text, Value emptyResult, Value errorResult)
    {
        Value parsed;
        try
        {
            parsed = YamlValueConverter.Parse(text, budget, isHelm: true).FirstOrDefault(emptyResult);
        }
        catch (EvaluationException failure) when (!failure.IsFatal)
        {
            return errorResult;
        }

        return budget.SpendOnTraversal(parsed).GetGoKind() == emptyResult.GetGoKind() ? parsed : errorResult;
    }
}
