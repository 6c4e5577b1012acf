using System.IO.Enumeration;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using SpofAnalyzers.Code;

namespace Spof.Code.Sources;

/// <summary>
/// JSON files that the code of a project adds to its configuration, by what it writes: <c>AddJsonFile("ocelot.json")</c>,
/// <c>AddJsonFile($"modules.{module}.json")</c>. A part that is computed may be anything.
/// </summary>
internal sealed class AddedConfiguration
{
    private const string Method = "AddJsonFile";
    private const string Extension = ".json";

    private readonly string[] _patterns;

    private AddedConfiguration(IEnumerable<string> patterns) => _patterns = [.. patterns];

    /// <param name="trees">The sources of the project.</param>
    /// <param name="cancellationToken">Stops the search.</param>
    public static AddedConfiguration In(IEnumerable<SyntaxTree> trees, CancellationToken cancellationToken) =>
        new(
            trees
                .SelectMany(t => NameMentions.MentionsOfName(Method, t, cancellationToken))
                .Select(TreeNames.InvocationOf)
                .OfType<InvocationExpressionSyntax>()
                .SelectMany(c => c.ArgumentList.Arguments)
                .Select(a => PatternOf(a.Expression))
                .OfType<string>()
                .Distinct(StringComparer.Ordinal)
        );

    /// <summary>The files of an earlier reading.</summary>
    public static AddedConfiguration FromEarlierFiles(IEnumerable<string> paths) => new(paths);

    /// <summary>True when some of the files lie in folders below the project.</summary>
    public bool HasFolders => Array.Exists(_patterns, p => p.Contains('/', StringComparison.Ordinal));

    /// <param name="path">Path relative to the project, with forward slashes.</param>
    public bool Names(string path) => Array.Exists(_patterns, p => FileSystemName.MatchesSimpleExpression(p, path));

    /// <summary>Null for what is no name of a JSON file, or says nothing but that.</summary>
    private static string? PatternOf(ExpressionSyntax argument)
    {
        var text = argument switch
        {
            LiteralExpressionSyntax { Token.Value: string literal } => literal,
            InterpolatedStringExpressionSyntax interpolated => string.Concat(
                interpolated.Contents.Select(c => c is InterpolatedStringTextSyntax part ? part.TextToken.ValueText : "*")
            ),
            _ => "",
        };
        text = text.Replace('\\', '/');
        text = text.StartsWith("./", StringComparison.Ordinal) ? text[2..] : text;
        return text.EndsWith(Extension, StringComparison.OrdinalIgnoreCase) && text[..^Extension.Length].Any(char.IsLetter)
            ? text
            : null;
    }
}
