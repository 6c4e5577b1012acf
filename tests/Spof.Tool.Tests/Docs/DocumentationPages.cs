namespace Spof.Tool.Tests.Docs;

/// <summary>Lists the documentation pages of the repository, the samples and the packages.</summary>
internal static class DocumentationPages
{
    public static IReadOnlyList<string> All { get; } =
    [
        .. new[] { "docs", "samples" }
            .SelectMany(f => Directory.GetFiles(Path.Combine(Repository.Root, f), "*.md", SearchOption.AllDirectories))
            .Concat(
                Directory
                    .GetDirectories(Path.Combine(Repository.Root, "src"))
                    .Select(f => Path.Combine(f, "README.md"))
                    .Where(File.Exists)
            )
            .Concat(Directory.GetFiles(Repository.Root, "*.md"))
            .Order(StringComparer.Ordinal),
    ];

    public static string GetName(string page) => Path.GetRelativePath(Repository.Root, page);
}
