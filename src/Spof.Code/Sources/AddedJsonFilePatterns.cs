using System.IO.Enumeration;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using SpofAnalyzers.Code;

namespace Spof.Code.Sources;

/// <summary>
/// Represents the JSON files that a project adds to its configuration in code, such as <c>AddJsonFile("ocelot.json")</c> or
/// <c>AddJsonFile($"modules.{module}.json")</c>. Each interpolation is treated as a wildcard.
/// </summary>
internal sealed class AddedJsonFilePatterns
{
    private const string AddJsonFileMethodName = "AddJsonFile";
    private const string JsonExtension = ".json";

    private readonly string[] _patterns;

    private AddedJsonFilePatterns(IEnumerable<string> patterns) => _patterns = [.. patterns];

    /// <summary>Collects the file name patterns from all <c>AddJsonFile</c> calls in the sources of a project.</summary>
    public static AddedJsonFilePatterns FindInSources(IEnumerable<SyntaxTree> trees, CancellationToken cancellationToken) =>
        new(
            trees
                .SelectMany(t => IdentifierSearch.FindIdentifiers(AddJsonFileMethodName, t, cancellationToken))
                .Select(SyntaxNameIndex.GetInvocation)
                .OfType<InvocationExpressionSyntax>()
                .SelectMany(c => c.ArgumentList.Arguments)
                .Select(a => GetFilePattern(a.Expression))
                .OfType<string>()
                .Distinct(StringComparer.Ordinal)
        );

    /// <summary>Whether any pattern refers to a subfolder of the project.</summary>
    public bool HasSubfolderPatterns => Array.Exists(_patterns, p => p.Contains('/', StringComparison.Ordinal));

    /// <summary>Returns true if a pattern matches the path, which is project-relative and uses forward slashes.</summary>
    public bool IsMatch(string path) => Array.Exists(_patterns, p => FileSystemName.MatchesSimpleExpression(p, path));

    /// <summary>
    /// Returns the pattern for an argument, or null unless it ends in <c>.json</c> and has a literal name part.
    /// </summary>
    private static string? GetFilePattern(ExpressionSyntax argument)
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
        return
            text.EndsWith(JsonExtension, StringComparison.OrdinalIgnoreCase) && text[..^JsonExtension.Length].Any(char.IsLetter)
            ? text
            : null;
    }
}
