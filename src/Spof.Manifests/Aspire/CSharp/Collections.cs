using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Aspire.CSharp;

/// <summary>Emulates lists, dictionaries and LINQ. Queries are evaluated eagerly.</summary>
internal sealed class Collections(Interpreter program)
{
    public const string Dictionary = "Dictionary";

    /// <summary>Returns the items of a list or the key/value pairs of a dictionary, or null for any other value.</summary>
    public static List<Value>? ItemsOf(Value value) =>
        value.Data is Instance { Class: null, IsBlank: false } map
            ? [.. map.Members.Select(entry => Instance.With(("Key", entry.Key), ("Value", entry.Value)))]
            : value.Data as List<Value>;

    public Value ListOf(IEnumerable<Value> items) =>
        Value.ListOf(
            items.Select(item =>
            {
                program.Evaluation.Budget.Spend();
                return item;
            })
        );

    /// <summary>Evaluates a call on a collection. Returns null if the method is not supported.</summary>
    public Value? OfDictionary(Instance map, MethodCall call)
    {
        var ignoresCase = map.Arguments.Any(argument =>
            (argument.Data as StaticName)?.Last.EndsWith("IgnoreCase", StringComparison.Ordinal) == true
        );
        var existingKey = ignoresCase
            ? map.Members.Keys.FirstOrDefault(name => name.Equals(call[0].Text, StringComparison.OrdinalIgnoreCase))
            : null;
        var key = existingKey ?? call[0].Text ?? "";
        return call.Name switch
        {
            "Add" or "TryAdd" when call.Arguments.Count > 0 => program.Branches.Set(
                map,
                call.Arguments.Count == 1 ? $"{map.Members.Count}" : key,
                call.Values.Last().PlacedAt(call.At)
            ),
            _ when call[0].Unknown is not null => null,
            MethodCall.Indexer => map.Members.GetValueOrDefault(key) ?? new(map.Part(key)),
            ['I', 't', 'e', 'm', >= '1' and <= '9' and var place] => map.Arguments.ElementAtOrDefault(place - '1'),
            _ when map.IsBlank => null,
            "GetValueOrDefault" => map[key].Or(call[1]),
            "ContainsKey" => !map[key].IsNull,
            "TryGetValue" => BaseLibrary.Give(call, map[key]),
            "Remove" => program.Branches.Set(map, key, Value.Null),
            "Keys" => ListOf(map.Members.Keys.Select(name => (Value)name)),
            "Values" => ListOf(map.Members.Values),
            _ => map.Type == Dictionary ? OfList(ItemsOf(new(map))!, call) : null,
        };
    }

    /// <inheritdoc cref="OfDictionary"/>
    public Value? OfList(List<Value> list, MethodCall call)
    {
        var items = ListOf(list).Items;
        var mapped = items.Select((item, index) => call.Callback.IsNull ? true : program.Call(call.Callback, item, index));
        var chosen = Keep(items, mapped);
        return call.Name switch
        {
            "Add" => Replace(list, [.. items, call[0]]),
            "AddRange" => Replace(list, [.. items, .. All(call[0])]),
            "RemoveAll" => Replace(list, [.. Keep(items, mapped.Select(gone => program.Evaluation.Not(program.Truth(gone))))]),
            "Clear" => Replace(list, []),
            "Remove" => Replace(list, [.. items.Where(item => !Equals(item.Data, call[0].Data))]),
            "ToList" or "ToArray" or "ToHashSet" or "ToImmutableArray" or "AsEnumerable" or "AsReadOnly" or "Cast" => new(items),
            "OrderBy" or "Order" => ListOf(
                items
                    .Zip(call.Callback.IsNull ? items : mapped)
                    .OrderBy(pair => pair.Second.Data as long?)
                    .ThenBy(pair => pair.Second.Text)
                    .Select(pair => pair.First)
            ),
            "Distinct" => ListOf(items.DistinctBy(item => item.Data)),
            "Select" or "ConvertAll" or "ForEach" => ListOf(mapped),
            "SelectMany" => ListOf(mapped.SelectMany(All)),
            "Index" => ListOf(items.Select((item, index) => Instance.With(("Index", index), ("Item", item)))),
            "Where" or "FindAll" => ListOf(chosen),
            "OfType" when call.TypeArguments is [var type] => ListOf(
                Keep(items, items.Select(item => program.IsA(item, type.Last)))
            ),
            "Append" => ListOf(items.Append(call[0])),
            "Concat" => ListOf(items.Concat(All(call[0]))),
            "Skip" when call[0].Data is long count => ListOf(items.Skip((int)count)),
            "Take" when call[0].Data is long count => ListOf(items.Take((int)count)),
            "First" or "Single" => chosen.FirstOrDefault(),
            "FirstOrDefault" or "SingleOrDefault" or "Find" => chosen.FirstOrDefault(Value.Null),
            "Last" or "LastOrDefault" => chosen.LastOrDefault(Value.Null),
            MethodCall.Indexer or "ElementAt" when call[0].Data is long index => items.ElementAtOrDefault(
                (int)(index < 0 ? items.Count + index : index)
            ),
            "Count" or "Length" when items.TrueForAll(item => item.Unknown is null) => chosen.Count(),
            "Any" or "Exists" or "All" => program.Evaluation.Decide(call.Name != "All", mapped.Select(program.Truth)),
            "Contains" => program.Evaluation.Decide(true, items.Select(item => program.AreEqual(item, call[0]))),
            "Aggregate" when call.Arguments.Count == 2 => items.Aggregate(call[0], (sum, item) =>
                program.Call(call[1], sum, item)
            ),
            "ToDictionary" => new Instance(Dictionary).Fill(
                items.Zip(mapped, (item, key) =>
                    (program.TextOf(key).String, call[1].Data is Function ? program.Call(call[1], item) : item)
                )
            ),
            _ => null,
        };
    }

    public static Value Replace(List<Value> list, Value[] items)
    {
        list.Clear();
        list.AddRange(items);
        return true;
    }

    private List<Value> All(Value collection) => ItemsOf(collection) ?? [program.UnknownOf(collection)];

    /// <summary>
    /// Removes the items whose condition is false. An item with an unknown condition is kept and marked unknown.
    /// </summary>
    private IEnumerable<Value> Keep(List<Value> items, IEnumerable<Value> conditions) =>
        items
            .Zip(conditions.Select(program.Truth))
            .Where(pair => pair.Second.Data is not false)
            .Select(pair => pair.First.DependingOn(pair.Second.Unknown));
}
