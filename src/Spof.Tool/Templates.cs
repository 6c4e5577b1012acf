namespace Spof.Tool;

/// <summary>Provides the embedded files of the <c>templates</c> and <c>schema</c> folders.</summary>
internal static class Templates
{
    /// <summary>Reads a file and fills in the placeholder for the tool's repository and version.</summary>
    /// <param name="name">The path relative to the <c>templates</c> folder.</param>
    public static string Read(string name)
    {
        var assembly = typeof(Templates).Assembly;
        var resourceName = assembly.GetManifestResourceNames().Single(resource => resource.Replace('\\', '/') == name);
        using var reader = new StreamReader(assembly.GetManifestResourceStream(resourceName)!);
        var template = reader.ReadToEnd().ReplaceLineEndings("\n");
        var repositoryName = new Uri(RuleBook.RepositoryUrl).AbsolutePath.Trim('/');
        return template.Replace("OWNER/REPOSITORY@VERSION", $"{repositoryName}@v{CommandLine.Version}", StringComparison.Ordinal);
    }
}
