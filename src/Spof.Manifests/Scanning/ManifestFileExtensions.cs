namespace Spof.Manifests.Scanning;

/// <summary>Identifies file formats by extension.</summary>
internal static class ManifestFileExtensions
{
    public static bool IsYaml(ReadOnlySpan<char> path) =>
        path.EndsWith(".yaml", StringComparison.OrdinalIgnoreCase) || path.EndsWith(".yml", StringComparison.OrdinalIgnoreCase);

    public static bool IsJson(ReadOnlySpan<char> path) => path.EndsWith(".json", StringComparison.OrdinalIgnoreCase);
}
