using System.Text.RegularExpressions;
using Spof.Manifests.Kubernetes;
using Spof.Manifests.Kubernetes.Deployments;
using Spof.Manifests.Kubernetes.Kustomize;
using Spof.Manifests.Values;

namespace Spof.Fixing.Manifests;

/// <summary>Finds the places that can decide a field of a Kubernetes object: a manifest, an overlay, or the files of a chart.</summary>
/// <param name="selected">The charts and overlays of the object's deployment target.</param>
/// <param name="all">The charts and overlays of all environments.</param>
internal sealed class KubernetesPlacement(IReadOnlyList<RenderedDeployment> selected, IReadOnlyList<RenderedDeployment> all)
{
    /// <summary>Returns the ways to change a field, in order of preference.</summary>
    /// <param name="item">The object to change.</param>
    /// <param name="change">The field and its new value.</param>
    /// <param name="workload">The workload that the object belongs to.</param>
    /// <param name="readText">Returns the text of a file.</param>
    public IEnumerable<TextEdit[]> Place(
        KubernetesObject item,
        FieldChange change,
        KubernetesObject workload,
        Func<string, string?> readText
    )
    {
        var deployment = selected.FirstOrDefault(candidate => candidate.Objects.Contains(item.Node));
        return deployment?.Format switch
        {
            "Helm" => new HelmPlacement(deployment, all, readText).Place(item, change, workload),
            "Kustomize" => PlaceInOverlay(deployment, item, change, readText),
            _ => PlaceInSource(item, change),
        };
    }

    /// <summary>Returns the edits of the line that holds the value or, for a missing field, of the manifest of the object.</summary>
    public static IEnumerable<TextEdit[]> PlaceInSource(KubernetesObject item, FieldChange change)
    {
        if (change.ReplacedKey is { } oldKey)
        {
            return change.FindParent(item.Node)?[oldKey] is { At.ValuePosition: null } old
                ?
                [
                    [new(old.At, text => ReplaceEntry(new(text), old.At.Line, oldKey, change))],
                ]
                : [];
        }

        return change.FindValue(item.Node) is { Text: { } current } node && change.Value.Text is { } wanted
            ? TextEdit.ReplaceLiteral(node.At.ValuePosition ?? node.At, current, wanted)
            :
            [
                [YamlEditor.SetInMapping(item.At, change.Path, change.Value, change.NextKey)],
            ];
    }

    private static string? ReplaceEntry(SourceLines lines, int line, string oldKey, FieldChange change) =>
        Regex.Match(lines[line], $@"\b{oldKey}: *[""']?\d+%?[""']?") is { Success: true } entry
            ? lines.Replace(line, entry.Index, entry.Length, $"{change.Key}: {change.Value.Text}").ToString()
            : null;

    /// <summary>Edits a file of the overlay, or else overrides the field in its kustomization. A base is never edited.</summary>
    private static IEnumerable<TextEdit[]> PlaceInOverlay(
        RenderedDeployment overlay,
        KubernetesObject item,
        FieldChange change,
        Func<string, string?> readText
    )
    {
        var prefix = overlay.Folder.Length == 0 ? "" : overlay.Folder + "/";
        var inOverlay = PlaceInSource(item, change).Where(edits => edits[0].At.Path.StartsWith(prefix, StringComparison.Ordinal));
        if (KustomizeBuilder.FindKustomizationFile(overlay.Folder, overlay.Context.Files) is not { } file)
        {
            return inOverlay;
        }

        // An overlay can select an object by any of its names. The original one does not depend on prefixes.
        var name = YamlEditor.FindMapping(readText(item.At.Path) ?? "", item.At)?.Find("metadata", "name")?.Text ?? item.Name;
        var patch = Value.CreateMap(
            ("target", Value.CreateMap(("kind", item.Kind), ("name", name))),
            ("patch", FormatJsonPatch(change))
        );
        var count = Value.CreateMap(("name", name), ("count", change.Value));
        TextEdit[] addPatch = [YamlEditor.SetInFile(file, ["patches", YamlEditor.AppendSegment], patch)];
        TextEdit[] addCount = [YamlEditor.SetInFile(file, ["replicas", YamlEditor.AppendSegment], count)];
        return change.Path is ["spec", "replicas"] ? [.. inOverlay, addCount, addPatch] : [.. inOverlay, addPatch];
    }

    private static string FormatJsonPatch(FieldChange change)
    {
        List<Value> operations = [Value.CreateMap(("op", "add"), ("path", FormatPointer(change.Path)), ("value", change.Value))];
        if (change.ReplacedKey is { } oldKey)
        {
            operations.Insert(0, Value.CreateMap(("op", "remove"), ("path", FormatPointer([.. change.Path[..^1], oldKey]))));
        }

        var formatter = new YamlFormatter("");
        return string.Join('\n', operations.SelectMany(operation => formatter.FormatItem(operation, "")));

        static string FormatPointer(string[] path) =>
            "/" + string.Join('/', path.Select(key => key.Replace("/", "~1", StringComparison.Ordinal)));
    }
}
