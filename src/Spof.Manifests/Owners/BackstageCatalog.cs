namespace Spof.Manifests.Owners;

/// <summary>Reads Backstage <c>catalog-info.yaml</c> files (<c>backstage.io/v1alpha1</c>).</summary>
public static class BackstageCatalog
{
    public static bool IsCatalogFile(string path) => Path.GetFileName(path) is "catalog-info.yaml" or "catalog-info.yml";

    /// <returns>The entities in the file, and a gap for each YAML error.</returns>
    public static (IReadOnlyList<BackstageEntity> Entities, IReadOnlyList<Gap> Gaps) Read(string path, string text)
    {
        var file = YamlReader.Read(path, text);
        var entities =
            from document in file.Documents
            where document["apiVersion"]?.Text?.StartsWith("backstage.io/", StringComparison.Ordinal) == true
            let kind = document["kind"]?.Text?.ToLowerInvariant()
            let name = document.Find("metadata", "name")
            where kind is not null && name?.Text is not null
            let space = document.Find("metadata", "namespace")?.Text ?? "default"
            let spec = document["spec"]
            select new BackstageEntity(
                kind,
                name.Text!,
                spec?["owner"]?.Text,
                [NormalizeReference(name.Text!, kind, space), .. NormalizeReferences(spec?["providesApis"], "api", space)],
                [
                    .. NormalizeReferences(spec?["consumesApis"], "api", space),
                    .. NormalizeReferences(spec?["dependsOn"], "component", space),
                ],
                name.At
            );
        return ([.. entities], [.. file.Errors.Select(e => e.ToGap())]);
    }

    private static IEnumerable<string> NormalizeReferences(YamlNode? list, string defaultKind, string defaultNamespace) =>
        (list?.Items ?? [])
            .Select(item => item.Text)
            .OfType<string>()
            .Select(text => NormalizeReference(text, defaultKind, defaultNamespace));

    /// <summary>Normalizes <c>[kind:][namespace/]name</c>, using the defaults for omitted parts.</summary>
    private static string NormalizeReference(string text, string defaultKind, string defaultNamespace)
    {
        var parts = text.Split(':', 2);
        var name = parts[^1].Contains('/') ? parts[^1] : $"{defaultNamespace}/{parts[^1]}";
        var entityKind = parts.Length == 2 ? parts[0] : defaultKind;
        var shortName = name.StartsWith("default/", StringComparison.OrdinalIgnoreCase) ? name["default/".Length..] : name;
        return $"{entityKind}:{shortName}".ToLowerInvariant();
    }
}
