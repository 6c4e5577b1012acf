namespace Spof.Manifests.Owners;

/// <summary>Reads Backstage <c>catalog-info.yaml</c> files (<c>backstage.io/v1alpha1</c>).</summary>
public static class BackstageCatalog
{
    public static bool IsCatalogFile(string path) => Path.GetFileName(path) is "catalog-info.yaml" or "catalog-info.yml";

    /// <summary>Parses a catalog file.</summary>
    /// <returns>The entities in the file, and a gap for each YAML error.</returns>
    public static (IReadOnlyList<BackstageEntity> Entities, IReadOnlyList<Gap> Gaps) Read(string path, string text)
    {
        var file = YamlReader.Read(path, text);
        var entities = file.Documents.Select(ReadEntity).OfType<BackstageEntity>();
        return ([.. entities], [.. file.Errors.Select(e => e.ToGap())]);
    }

    private static BackstageEntity? ReadEntity(YamlNode document)
    {
        if (document["apiVersion"]?.Text?.StartsWith("backstage.io/", StringComparison.Ordinal) != true)
        {
            return null;
        }

        var kind = document["kind"]?.Text?.ToLowerInvariant();
        if (kind is null || document.Find("metadata", "name") is not { Text: { } name } nameNode)
        {
            return null;
        }

        var ns = document.Find("metadata", "namespace")?.Text ?? "default";
        var spec = document["spec"];
        var providedApis = NormalizeReferences(spec?["providesApis"], "api", ns);
        var consumedApis = NormalizeReferences(spec?["consumesApis"], "api", ns);
        var dependencies = NormalizeReferences(spec?["dependsOn"], "component", ns);
        return new BackstageEntity(
            kind,
            name,
            spec?["owner"]?.Text,
            Provides: [NormalizeReference(name, kind, ns), .. providedApis],
            Needs: [.. consumedApis, .. dependencies],
            nameNode.At
        );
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
