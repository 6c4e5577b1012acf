namespace Spof.Tool;

/// <summary>Provides the embedded files of the <c>templates</c> and <c>schema</c> folders.</summary>
internal static class Templates
{
    /// <summary>Reads a file and fills in the placeholder for the tool's repository and version.</summary>
    /// <param name="name">The path relative to the <c>templates</c> folder.</param>
    public static string Read(string name)
    {
        var assembly = typeof(Templates).Assembly;
        using var reader = new StreamReader(
            assembly.GetManifestResourceStream(
                assembly.GetManifestResourceNames().Single(known => known.Replace('\\', '/') == name)
            )!
        );
        return reader
            .ReadToEnd()
            .ReplaceLineEndings("\n")
            .Replace(
                "OWNER/REPOSITORY@VERSION",
                $"{new Uri(RuleBook.RepositoryUrl).AbsolutePath.Trim('/')}@v{CommandLine.Version}",
                StringComparison.Ordinal
            );
    }
}
