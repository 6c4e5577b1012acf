namespace Spof.Benchmarks.Generation;

/// <summary>Writes the smallest scan input: a folder with the first manifest of a sample.</summary>
internal static class SingleManifest
{
    /// <returns>The folder.</returns>
    public static string Write(string folder, string sample)
    {
        var one = Path.Join(folder, "one");
        Directory.CreateDirectory(one);
        File.Copy(
            Directory.EnumerateFiles(sample, "*.yaml", SearchOption.AllDirectories).Order(StringComparer.Ordinal).First(),
            Path.Join(one, "app.yaml"),
            overwrite: true
        );
        return one;
    }
}
