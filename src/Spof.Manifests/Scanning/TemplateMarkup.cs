namespace Spof.Manifests.Scanning;

/// <summary>
/// Distinguishes a manifest with unrendered <c>{{ }}</c> markup from one that contains such text as data, for example in alert
/// messages, dashboards, workflow parameters or <c>--format</c> arguments.
/// </summary>
internal static class TemplateMarkup
{
    public static bool IsUnrendered(ManifestFile file) =>
        file.Text.Contains("{{", StringComparison.Ordinal)
        && file.Text.Contains("kind", StringComparison.Ordinal)
        && IsUnrendered(file.Yaml, file.Text);

    /// <summary>Returns whether markup makes a text invalid YAML, or stands for a part of a Kubernetes object.</summary>
    public static bool IsUnrendered(YamlFile yaml, string text) =>
        (yaml.Errors.Count > 0 && HasTemplateActionLine(text)) || yaml.Documents.Any(IsUnrendered);

    private static bool IsUnrendered(YamlNode document)
    {
        if (document["kind"] is null || document["apiVersion"] is null)
        {
            return false;
        }

        var labels = document.Find("metadata", "labels")?.Entries ?? [];
        return IsMarkup(document.Find("metadata", "name"))
            || IsMarkup(document.Find("metadata", "namespace"))
            || IsMarkup(document.Find("spec", "replicas"))
            || IsMarkup(document["spec"])
            || labels.Any(label => IsMarkup(label.Value))
            || GetContainerImages(document).Any(IsMarkup);
    }

    private static IEnumerable<YamlNode?> GetContainerImages(YamlNode document) =>
        (document.Find("spec", "template", "spec") ?? document["spec"])?["containers"]?.Items.Select(c => c["image"]) ?? [];

    // An unquoted "{{ x }}" parses as a mapping whose only key is another mapping. The YAML reader drops such entries.
    private static bool IsMarkup(YamlNode? node) =>
        node switch
        {
            YamlScalar scalar => scalar.Value.Contains("{{", StringComparison.Ordinal),
            YamlMapping { HasComplexKeys: true } => true,
            _ => false,
        };

    /// <summary>Returns whether a line or a value starts with <c>{{</c>, which happens only in a template.</summary>
    public static bool HasTemplateActionLine(string text)
    {
        foreach (var line in text.AsSpan().EnumerateLines())
        {
            var trimmed = line.TrimStart();
            if (trimmed.StartsWith("{{", StringComparison.Ordinal) || trimmed.Contains(": {{", StringComparison.Ordinal))
            {
                return true;
            }
        }

        return false;
    }
}
