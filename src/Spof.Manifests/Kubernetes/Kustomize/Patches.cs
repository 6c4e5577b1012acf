using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Kustomize;

/// <summary>Applies strategic merge patches and JSON patches (RFC 6902).</summary>
internal static class Patches
{
    private const string Directive = "$patch";

    /// <exception cref="EvaluationException">A path does not exist, or a <c>test</c> operation fails.</exception>
    public static void Apply(Value target, Value operation, Budget budget)
    {
        var (name, value) = (operation["op"].Text, budget.Copy(operation["value"]));
        if (name is "move" or "copy")
        {
            var sourceOperation = name == "move" ? "remove" : "test";
            value = budget.Copy(Change(target, operation["from"], sourceOperation, value));
        }

        var before = Change(target, operation["path"], name is "move" or "copy" ? "add" : name, value);
        if (name == "test" && !before.IsSameAs(value))
        {
            throw new EvaluationException("the 'test' operation of a patch fails", operation.At);
        }
    }

    /// <summary>Performs an operation at a JSON pointer and returns the previous value.</summary>
    private static Value Change(Value target, Value pointer, string? operation, Value value)
    {
        string[] steps =
        [
            .. (pointer.Text ?? "")
                .Split('/')
                .Skip(1)
                .Select(s => s.Replace("~1", "/", StringComparison.Ordinal).Replace("~0", "~", StringComparison.Ordinal))
                .DefaultIfEmpty(""),
        ];
        var (parent, key) = (steps[..^1].Aggregate(target, Child), steps[^1]);
        var (before, index) = (Child(parent, key), IndexOf(parent, key));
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

    private static Value Child(Value parent, string key) => parent.Items.ElementAtOrDefault(IndexOf(parent, key)) ?? parent[key];

    private static int IndexOf(Value list, string key)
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
    public static Value? Merge(Value target, Value patch, MergeKeys keys)
    {
        if (patch.IsNull || patch[Directive].Text == "delete")
        {
            return null;
        }

        if (patch.Map is not { } changes)
        {
            return patch.Text is null ? patch with { Data = MergeItems(target.Items, patch.Items, keys) } : patch;
        }

        var merged = target.Map is null || patch[Directive].Text == "replace" ? patch with { Data = new ValueMap() } : target;
        foreach (var (key, change) in changes.Where(e => !e.Key.StartsWith('$')))
        {
            if (Merge(merged[key], change, keys.Below(key)) is { } value)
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
        var key = keys.KeyOf(patch);
        var stated = patch.FindAll(p => p.Entries.Count != 1 || p[Directive].IsNull);
        if (key is null || patch.Exists(p => p.Entries.Count == 1 && p[Directive].Text is "replace" or "delete"))
        {
            return stated.ConvertAll(p => p.Copy());
        }

        var (known, named) = (items.ToLookup(i => i[key].Text), stated.Select(p => p[key].Text).ToHashSet());
        return
        [
            .. stated.Select(p => Merge(known[p[key].Text].FirstOrDefault(Value.Null), p, keys.OfItems())).OfType<Value>(),
            .. items.Where(i => !named.Contains(i[key].Text)),
        ];
    }
}
