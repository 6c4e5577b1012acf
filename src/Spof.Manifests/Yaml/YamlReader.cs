using System.Text.RegularExpressions;
using Spof.Manifests.Values;
using YamlDotNet.Core;

namespace Spof.Manifests.Yaml;

/// <summary>Parses YAML and JSON text into nodes with positions. Invalid input produces errors, never exceptions.</summary>
public static partial class YamlReader
{
    /// <summary>The maximum nesting depth, after expanding aliases.</summary>
    public const int DepthLimit = 500;

    /// <summary>The maximum number of nodes in one file, after expanding aliases.</summary>
    public const int NodeLimit = 2_000_000;

    /// <summary>The number of invalid documents after which the rest of a file is skipped.</summary>
    public const int InvalidDocumentLimit = 100;

    /// <summary>Parses all documents of a file.</summary>
    /// <param name="path">The path relative to the scanned root, used in positions.</param>
    /// <param name="text">The content of the file.</param>
    public static YamlFile Read(string path, string text) => Read(path, text, null);

    /// <summary>Parses text and charges the budget for expanded aliases. A document that exceeds it produces an error.</summary>
    internal static YamlFile Read(string path, string text, EvaluationBudget? budget)
    {
        var file = ReadAsYaml(path, text, budget);
        var isJson = Path.GetExtension(path).ToUpperInvariant() is ".JSON" or ".JSONC";
        return isJson && file.Errors.Count > 0 ? file with { Errors = [.. file.Errors.Select(error => error.ForJson())] } : file;
    }

    private static YamlFile ReadAsYaml(string path, string text, EvaluationBudget? budget)
    {
        // Each document may start with a byte order mark, as in joined files. YamlDotNet would read it as part of a key.
        text = ReplacementTokens.ProtectFromYamlComments(
            text.TrimStart('\uFEFF').Replace("\n\uFEFF", "\n", StringComparison.Ordinal)
        );
        var file = ReadDocuments(path, text, budget);
        if (file.FirstFatalError is null)
        {
            return file;
        }

        // YamlDotNet 18.1.0 rejects a block scalar that begins with a line of spaces followed by a '#' line. "| nindent" often
        // produces this, so retry without those spaces.
        var normalized = GetBlankBlockScalarStartRegex().Replace(text, m => m.Value.Replace(" ", "", StringComparison.Ordinal));
        return normalized == text ? file : ReadDocuments(path, normalized, budget);
    }

    [GeneratedRegex(@"[|>][-+]?(?> *\r?\n){2,}")]
    private static partial Regex GetBlankBlockScalarStartRegex();

    private static YamlFile ReadDocuments(string path, string text, EvaluationBudget? budget)
    {
        var documents = new List<YamlNode>();
        var errors = new List<YamlError>();
        var start = 0;
        var linesBefore = 0;
        var invalidDocumentCount = 0;
        while (start < text.Length)
        {
            var builder = new YamlTreeBuilder(path, linesBefore, documents, errors, budget);
            try
            {
                builder.ReadStream(new StringReader(start == 0 ? text : text[start..]));
                break;
            }
            catch (YamlException broken)
            {
                // The scanner does not always report the error position. In that case, use the position where reading stopped.
                var mark = broken.Start.CompareTo(builder.LastNodeStart) > 0 ? broken.Start : builder.LastNodeStart;
                var errorPosition = new SourcePosition(
                    path,
                    Math.Max(1, (int)mark.Line) + linesBefore,
                    Math.Max(1, (int)mark.Column)
                );
                var cause = broken is YamlLimitException or AnchorNotFoundException
                    ? null
                    : YamlErrorCause.Find(text, errorPosition);
                errors.Add(cause ?? new YamlError(errorPosition, DescribeError(broken), IsFatal: true));
                (start, linesBefore) = FindNextDocument(text, start, linesBefore, errorPosition.Line);
                if (start < text.Length && ++invalidDocumentCount == InvalidDocumentLimit)
                {
                    var reason = $"YAML: {InvalidDocumentLimit} documents are invalid; the rest of the file is not read.";
                    errors.Add(new YamlError(new SourcePosition(path, linesBefore + 1), reason, IsFatal: true));
                    break;
                }
            }
        }

        return new YamlFile(documents, errors);
    }

    /// <summary>
    /// Finds the first document that starts at or after the line of an error. "---" in the first column always starts a
    /// document. The result is after <paramref name="start"/>, so the caller always makes progress.
    /// </summary>
    private static (int Start, int LinesBefore) FindNextDocument(string text, int start, int linesBefore, int errorLine)
    {
        var position = start;
        var currentLine = linesBefore + 1;
        while (true)
        {
            var end = text.IndexOf('\n', position);
            if (end < 0)
            {
                return (text.Length, currentLine);
            }

            position = end + 1;
            currentLine++;
            if (currentLine >= errorLine && IsDocumentStartMarker(text.AsSpan(position)))
            {
                return (position, currentLine - 1);
            }
        }
    }

    private static bool IsDocumentStartMarker(ReadOnlySpan<char> line) =>
        line.StartsWith("---", StringComparison.Ordinal) && (line.Length == 3 || char.IsWhiteSpace(line[3]));

    // The parser's messages may quote the file, which may contain secrets, so only the kind of error is reported.
    private static string DescribeError(YamlException exception) =>
        exception switch
        {
            YamlLimitException limit => limit.Message,
            AnchorNotFoundException => "YAML: an alias refers to an anchor that is not defined before it.",
            MaximumRecursionLevelReachedException => $"YAML: nested deeper than {DepthLimit} levels.",
            SyntaxErrorException or SemanticErrorException => "YAML: syntax error; the rest of the document is not read.",
            _ => "YAML: the rest of the document cannot be read.",
        };
}

/// <summary>The exception that is thrown when a document exceeds a limit of the YAML reader.</summary>
internal sealed class YamlLimitException(Mark at, string message) : YamlException(at, at, message);
