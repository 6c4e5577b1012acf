using System.Text;

namespace SpofAnalyzers.Projects;

/// <summary>
/// Saves the output of source generators beside a manifest. The compiler keeps it only in memory, but the project's other files
/// do not bind without it.
/// </summary>
internal static class GeneratedSources
{
    private const char FileSeparator = '\0';

    public static string GetPath(ProjectManifest project) => Path.ChangeExtension(project.ManifestPath, ".generated");

    /// <summary>Saves the files that the manifest does not list, without strings and comments, which can contain secrets.</summary>
    public static void Save(ProjectManifest project, Compilation compilation, CancellationToken cancellationToken)
    {
        var listed = new HashSet<string>(project.Sources, StringComparer.OrdinalIgnoreCase);
        var text = new StringBuilder();
        foreach (var tree in compilation.SyntaxTrees.Where(tree => !listed.Contains(tree.FilePath)))
        {
            var root = tree.GetRoot(cancellationToken);
            foreach (var element in root.DescendantNodesAndTokens(node => GetReplacement(node) is null))
            {
                var code = element.AsNode() is { } node ? GetReplacement(node) : element.AsToken().Text + " ";
                text.Append(code);
            }

            text.Append(FileSeparator);
        }

        BuildFiles.WriteIfChanged(GetPath(project), text.ToString());
    }

    /// <summary>Parses the files that <see cref="Save"/> wrote.</summary>
    public static SyntaxTree[] Parse(string path, CSharpParseOptions options, CancellationToken cancellationToken)
    {
        var files = File.ReadAllText(path).Split([FileSeparator], StringSplitOptions.RemoveEmptyEntries);
        return
        [
            .. files.Select(
                (text, index) =>
                    CSharpSyntaxTree.ParseText(text, options, $"{path}.{index}.g.cs", cancellationToken: cancellationToken)
            ),
        ];
    }

    private static string? GetReplacement(SyntaxNode node) =>
        node.Kind() switch
        {
            SyntaxKind.StringLiteralExpression => "\"\" ",
            SyntaxKind.InterpolatedStringExpression => "$\"\" ",
            SyntaxKind.Utf8StringLiteralExpression => "\"\"u8 ",
            _ => null,
        };
}
