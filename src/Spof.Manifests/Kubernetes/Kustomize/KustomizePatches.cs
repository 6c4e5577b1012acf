using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Kustomize;

/// <summary>Applies strategic merge patches and JSON patches (RFC 6902).</summary>
internal static class KustomizePatches
{
    private const string PatchDirectiveKey = "$patch";

    /// <summary>Applies one JSON patch operation, such as <c>add</c> or <c>remove</c>, to an object in place.</summary>
    /// <exception cref="EvaluationException">A path does not exist, or a <c>test</c> operation fails.</exception>
    public static void ApplyJsonPatchOperation(Value target, Value operation, EvaluationBudget budget)
    {
        var (name, value) = (operation["op"].Text, budget.CreateDeepCopy(operation["value"]));
        if (name is "move" or "copy")
        {
            // "test" changes nothing, so for "copy" it only reads the source value.
            var sourceOperation = name == "move" ? "remove" : "test";
            value = budget.CreateDeepCopy(ApplyAtPointer(target, operation["from"], sourceOperation, value));
        }

        var previousValue = ApplyAtPointer(target, operation["path"], name is "move" or "copy" ? "add" : name, value);
        if (name == "test" && !previousValue.HasSameData(value))
        {
            throw new EvaluationException("the 'test' operation of a patch fails", operation.At);
        }
    }

    /// <summary>Performs an operation at a JSON pointer and returns the previous value.</summary>
    private static Value ApplyAtPointer(Value target, Value pointer, string? operation, Value value)
    {
        string[] segments =
        [
            .. (pointer.Text ?? "")
                .Split('/')
                .Skip(1)
                .Select(s => s.Replace("~1", "/", StringComparison.Ordinal).Replace("~0", "~", StringComparison.Ordinal))
                .DefaultIfEmpty(""),
        ];
        var (parent, key) = (segments[..^1].Aggregate(target, GetChild), segments[^1]);
        var (before, index) = (GetChild(parent, key), ParseListIndex(parent, key));
        switch (operation, parent.Data)
        {
            case ("add" or "replace", ValueMap map):
                map[key] = value;
                break;
            case ("add", List<Value> items) when index >= 0 && index <= items.Count:
                items.Insert(index, value);
                break;
            case ("replace" or "remove", List<Value> items) when index >= 0 && index < items.Count:
                items.RemoveAt(index);
                items.InsertRange(index, operation == "replace" ? [value] : []);
                break;
            case ("remove", ValueMap map) when map.Remove(key):
            case ("test", _):
                break;
            default:
                throw new EvaluationException("a patch operation does not apply: its path is missing", pointer.At);
        }

        return before;
    }

    private static Value GetChild(Value parent, string key) =>
        parent.Items.ElementAtOrDefault(ParseListIndex(parent, key)) ?? parent[key];

    private static int ParseListIndex(Value list, string key)
    {
        if (key == "-")
        {
            return list.Items.Count;
        }

        if (!int.TryParse(key, out var index))
        {
            return -1;
        }

        return index < 0 ? list.Items.Count + index : index;
    }

    /// <summary>Applies a strategic merge patch. Returns the result, or null if the patch deletes the target.</summary>
    public static Value? ApplyStrategicMerge(Value target, Value patch, MergeKeys keys)
    {
        if (patch.IsNull || patch[PatchDirectiveKey].Text == "delete")
        {
            return null;
        }

        if (patch.Map is not { } changes)
        {
            return patch.Text is null ? patch with { Data = MergeItems(target.Items, patch.Items, keys) } : patch;
        }

        var merged =
            target.Map is null || patch[PatchDirectiveKey].Text == "replace" ? patch with { Data = new ValueMap() } : target;
        foreach (var (key, change) in changes.Where(e => !e.Key.StartsWith('$')))
        {
            if (ApplyStrategicMerge(merged[key], change, keys.GetFieldKeys(key)) is { } value)
            {
                merged.Entries[key] = value;
            }
            else
            {
                merged.Entries.Remove(key);
            }
        }

        return merged;
    }

    /// <summary>Merges list items by key. Patched items come first, which affects later patches that use an index.</summary>
    private static List<Value> MergeItems(List<Value> items, List<Value> patch, MergeKeys keys)
    {
        var key = keys.GetListMergeKey(patch);
        var patchItems = patch.FindAll(p => p.Entries.Count != 1 || p[PatchDirectiveKey].IsNull);
        if (key is null || patch.Exists(p => p.Entries.Count == 1 && p[PatchDirectiveKey].Text is "replace" or "delete"))
        {
            return patchItems.ConvertAll(p => p.Copy());
        }

        var (itemsByKey, patchedKeys) = (items.ToLookup(i => i[key].Text), patchItems.Select(p => p[key].Text).ToHashSet());
        return
        [
            .. patchItems
                .Select(p => ApplyStrategicMerge(itemsByKey[p[key].Text].FirstOrDefault(Value.Null), p, keys.GetItemKeys()))
                .OfType<Value>(),
            .. items.Where(i => !patchedKeys.Contains(i[key].Text)),
        ];
    }
}
