namespace Spof.Tool;

/// <summary>The files of the folders <c>templates</c> and <c>schema</c> that the tool hands out.</summary>
internal static class Templates
{
    /// <summary>With the version and the repository of this tool in their places.</summary>
    /// <param name="name">Its path below <c>templates</c>.</param>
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
                $"{new Uri(RuleBook.Home).AbsolutePath.Trim('/')}@v{CommandLine.Version}",
                StringComparison.Ordinal
            );
    }
}
