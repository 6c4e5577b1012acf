using Spof.Manifests.Scanning;

namespace Spof.Manifests.Kubernetes;

/// <summary>Recognizes malformed files that appear to contain Kubernetes objects, so that their errors are reported.</summary>
internal static class MalformedManifestDetector
{
    /// <summary>Determines whether a file fails to parse but contains the keys <c>apiVersion</c> and <c>kind</c>.</summary>
    public static bool IsMalformedManifest(ManifestFile file)
    {
        if (file.Yaml.FirstFatalError is null)
        {
            return false;
        }

        var isJson = ManifestFileExtensions.IsJson(file.Path);
        return HasKey(file.Text, "apiVersion", isJson) && HasKey(file.Text, "kind", isJson);
    }

    /// <summary>Returns a gap for a document that looks like a workload but lacks a valid apiVersion and kind, or null.</summary>
    public static Gap? FindMissingHeaderGap(ManifestFile file) =>
        file.Yaml.Documents.FirstOrDefault(IsWorkloadLike) is { } document ? CreateMissingHeaderGap(document) : null;

    public static Gap CreateMissingHeaderGap(YamlNode document) =>
        new(document.At, "Kubernetes: an object without a valid apiVersion and kind is not read", GapKind.Error);

    private static bool IsWorkloadLike(YamlNode document)
    {
        if (document.Find("metadata", "name") is null || document["spec"] is not YamlMapping spec)
        {
            return false;
        }

        var hasControllerKind = document["kind"]?.Text is { } kind && KubernetesObjectReader.IsControllerKind(kind);
        return hasControllerKind || spec.Find("template", "spec", "containers") is YamlSequence;
    }

    /// <summary>Determines whether a key starts a line in YAML, or appears in quotes anywhere in JSON.</summary>
    private static bool HasKey(string text, string key, bool isJson)
    {
        for (
            var index = text.IndexOf(key, StringComparison.Ordinal);
            index >= 0;
            index = text.IndexOf(key, index + key.Length, StringComparison.Ordinal)
        )
        {
            var isQuoted = index > 0 && text[index - 1] == '"';
            var before = text.AsSpan(0, isQuoted ? index - 1 : index);
            var linePrefix = before[(before.LastIndexOf('\n') + 1)..].TrimStart("- ");
            var after = text.AsSpan(index + key.Length);
            after = isQuoted && after.StartsWith("\"") ? after[1..] : after;
            if (after.TrimStart(' ').StartsWith(':') && (isJson ? isQuoted : linePrefix.IsEmpty))
            {
                return true;
            }
        }

        return false;
    }
}
