using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Aspire.CSharp;

/// <summary>Emulates lists, dictionaries and LINQ. Queries are evaluated eagerly.</summary>
internal sealed class CollectionEmulator(CSharpInterpreter interpreter)
{
    public const string DictionaryTypeName = "Dictionary";

    /// <summary>Returns the items of a list or the key/value pairs of a dictionary, or null for any other value.</summary>
    public static List<Value>? GetItems(Value value) =>
        value.Data is InterpretedObject { DeclaredType: null, IsEmptyPlaceholder: false } map
            ? [.. map.Members.Select(entry => InterpretedObject.FromMembers(("Key", entry.Key), ("Value", entry.Value)))]
            : value.Data as List<Value>;

    public Value CreateList(IEnumerable<Value> items) =>
        Value.CreateList(
            items.Select(item =>
            {
                interpreter.Evaluation.Budget.Spend();
                return item;
            })
        );

    /// <summary>Evaluates a call on a collection. Returns null if the method is not supported.</summary>
    public Value? InvokeDictionaryMethod(InterpretedObject map, InterpretedCall call)
    {
        var ignoresCase = map.ConstructorArguments.Any(argument =>
            (argument.Data as StaticSymbolName)?.SimpleName.EndsWith("IgnoreCase", StringComparison.Ordinal) == true
        );
        var existingKey = ignoresCase
            ? map.Members.Keys.FirstOrDefault(name => name.Equals(call[0].Text, StringComparison.OrdinalIgnoreCase))
            : null;
        var key = existingKey ?? call[0].Text ?? "";
        return call.Name switch
        {
            "Add" or "TryAdd" when call.Arguments.Count > 0 => interpreter.Branches.SetMember(
                map,
                call.Arguments.Count == 1 ? $"{map.Members.Count}" : key,
                call.ArgumentValues.Last().WithKeyPosition(call.At)
            ),
            _ when call[0].Unknown is not null => null,
            InterpretedCall.IndexerGetterName => map.Members.GetValueOrDefault(key) ?? new(map.GetOrCreateMemberObject(key)),
            ['I', 't', 'e', 'm', >= '1' and <= '9' and var digit] => map.ConstructorArguments.ElementAtOrDefault(digit - '1'),
            _ when map.IsEmptyPlaceholder => null,
            "GetValueOrDefault" => map[key].DefaultIfNull(call[1]),
            "ContainsKey" => !map[key].IsNull,
            "TryGetValue" => BaseClassLibraryEmulator.CompleteTryCall(call, map[key]),
            "Remove" => interpreter.Branches.SetMember(map, key, Value.Null),
            "Keys" => CreateList(map.Members.Keys.Select(name => (Value)name)),
            "Values" => CreateList(map.Members.Values),
            _ => map.Type == DictionaryTypeName ? InvokeListMethod(GetItems(new(map))!, call) : null,
        };
    }

    /// <inheritdoc cref="InvokeDictionaryMethod"/>
    public Value? InvokeListMethod(List<Value> list, InterpretedCall call)
    {
        var items = CreateList(list).Items;
        var callbackResults = items.Select(
            (item, index) => call.Callback.IsNull ? true : interpreter.CallFunction(call.Callback, item, index)
        );
        var matching = FilterItems(items, callbackResults);
        return call.Name switch
        {
            "Add" => ReplaceItems(list, [.. items, call[0]]),
            "AddRange" => ReplaceItems(list, [.. items, .. GetItemsOrUnknown(call[0])]),
            "RemoveAll" => ReplaceItems(
                list,
                [
                    .. FilterItems(
                        items,
                        callbackResults.Select(isRemoved =>
                            interpreter.Evaluation.Negate(interpreter.EvaluateAsBoolean(isRemoved))
                        )
                    ),
                ]
            ),
            "Clear" => ReplaceItems(list, []),
            "Remove" => ReplaceItems(list, [.. items.Where(item => !Equals(item.Data, call[0].Data))]),
            "ToList" or "ToArray" or "ToHashSet" or "ToImmutableArray" or "AsEnumerable" or "AsReadOnly" or "Cast" => new(items),
            "OrderBy" or "Order" => CreateList(
                items
                    .Zip(call.Callback.IsNull ? items : callbackResults)
                    .OrderBy(pair => pair.Second.Data as long?)
                    .ThenBy(pair => pair.Second.Text)
                    .Select(pair => pair.First)
            ),
            "Distinct" => CreateList(items.DistinctBy(item => item.Data)),
            "Select" or "ConvertAll" or "ForEach" => CreateList(callbackResults),
            "SelectMany" => CreateList(callbackResults.SelectMany(GetItemsOrUnknown)),
            "Index" => CreateList(items.Select((item, index) => InterpretedObject.FromMembers(("Index", index), ("Item", item)))),
            "Where" or "FindAll" => CreateList(matching),
            "OfType" when call.TypeArguments is [var type] => CreateList(
                FilterItems(items, items.Select(item => interpreter.EvaluateTypeTest(item, type.SimpleName)))
            ),
            "Append" => CreateList(items.Append(call[0])),
            "Concat" => CreateList(items.Concat(GetItemsOrUnknown(call[0]))),
            "Skip" when call[0].Data is long count => CreateList(items.Skip((int)count)),
            "Take" when call[0].Data is long count => CreateList(items.Take((int)count)),
            "First" or "Single" => matching.FirstOrDefault(),
            "FirstOrDefault" or "SingleOrDefault" or "Find" => matching.FirstOrDefault(Value.Null),
            "Last" or "LastOrDefault" => matching.LastOrDefault(Value.Null),
            InterpretedCall.IndexerGetterName or "ElementAt" when call[0].Data is long index => items.ElementAtOrDefault(
                (int)(index < 0 ? items.Count + index : index)
            ),
            "Count" or "Length" when items.TrueForAll(item => item.Unknown is null) => matching.Count(),
            "Any" or "Exists" or "All" => interpreter.Evaluation.EvaluateShortCircuit(
                call.Name != "All",
                callbackResults.Select(interpreter.EvaluateAsBoolean)
            ),
            "Contains" => interpreter.Evaluation.EvaluateShortCircuit(
                true,
                items.Select(item => interpreter.EvaluateEquality(item, call[0]))
            ),
            "Aggregate" when call.Arguments.Count == 2 => items.Aggregate(call[0], (sum, item) =>
                interpreter.CallFunction(call[1], sum, item)
            ),
            "ToDictionary" => new InterpretedObject(DictionaryTypeName).InitializeMembers(
                items.Zip(callbackResults, (item, key) =>
                    (
                        interpreter.ConvertToText(key).AsString,
                        call[1].Data is InterpretedFunction ? interpreter.CallFunction(call[1], item) : item
                    )
                )
            ),
            _ => null,
        };
    }

    public static Value ReplaceItems(List<Value> list, Value[] items)
    {
        list.Clear();
        list.AddRange(items);
        return true;
    }

    private List<Value> GetItemsOrUnknown(Value collection) =>
        GetItems(collection) ?? [interpreter.CreateUnknownFrom(collection)];

    /// <summary>
    /// Removes the items whose condition is false. An item with an unknown condition is kept and marked unknown.
    /// </summary>
    private IEnumerable<Value> FilterItems(List<Value> items, IEnumerable<Value> conditions) =>
        items
            .Zip(conditions.Select(interpreter.EvaluateAsBoolean))
            .Where(pair => pair.Second.Data is not false)
            .Select(pair => pair.First.WithUnknownReason(pair.Second.Unknown));
}
