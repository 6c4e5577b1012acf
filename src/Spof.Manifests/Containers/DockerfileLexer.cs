using System.Text;
using System.Text.RegularExpressions;

namespace Spof.Manifests.Containers;

/// <summary>Represents one Dockerfile instruction.</summary>
/// <param name="Keyword">The keyword, in upper case.</param>
/// <param name="Arguments">The arguments, with continuation lines joined.</param>
/// <param name="HereDocuments">The bodies of the instruction's here-documents, in order.</param>
/// <param name="At">The location of the keyword.</param>
internal sealed record DockerfileInstruction(
    string Keyword,
    string Arguments,
    IReadOnlyList<string> HereDocuments,
    SourcePosition At
);

/// <summary>Splits a Dockerfile into instructions, handling comments, continuations, escapes and here-documents.</summary>
internal static partial class DockerfileLexer
{
    /// <summary>Returns the instructions of a Dockerfile in order.</summary>
    /// <param name="path">The file that source positions refer to.</param>
    /// <param name="text">The content of the Dockerfile.</param>
    /// <param name="lineOffset">The number of lines before the text, if the Dockerfile is embedded in another file.</param>
    /// <param name="gaps">Receives the parts that could not be read.</param>
    public static List<DockerfileInstruction> SplitInstructions(string path, string text, int lineOffset, ICollection<Gap> gaps)
    {
        var lines = text.Split('\n');
        var escape = GetEscapeCharacter(lines);
        var delimiterIndex = new HereDocumentDelimiterIndex(lines);
        var instructions = new List<DockerfileInstruction>();
        for (var i = 0; i < lines.Length; i++)
        {
            var line = lines[i].AsSpan().Trim();
            if (line.IsEmpty || line[0] == '#')
            {
                continue;
            }

            var at = new SourcePosition(path, i + 1 + lineOffset, lines[i].Length - lines[i].AsSpan().TrimStart().Length + 1);
            var logicalLine = ReadLogicalLine(lines, ref i, escape);
            var space = logicalLine.AsSpan().IndexOfAny(' ', '\t');
            var keyword = (space < 0 ? logicalLine : logicalLine[..space]).ToUpperInvariant();
            var arguments = space < 0 ? "" : logicalLine[(space + 1)..].Trim();
            var bodies = new List<string>();
            if (keyword is "RUN" or "COPY" or "ADD")
            {
                foreach (var (end, stripTabs) in GetHereDocumentDelimiters(arguments))
                {
                    if (ReadHereDocumentBody(lines, delimiterIndex, ref i, end, stripTabs) is { } body)
                    {
                        bodies.Add(body);
                    }
                    else
                    {
                        gaps.Add(new Gap(at, $"here-document '{end}' is not closed", GapKind.Error));
                    }
                }
            }

            instructions.Add(new DockerfileInstruction(keyword, arguments, bodies, at));
        }

        return instructions;
    }

    /// <summary>Returns the line continuation character: a backslash, unless the escape directive selects a backtick.</summary>
    private static char GetEscapeCharacter(string[] lines)
    {
        foreach (var line in lines)
        {
            var trimmed = line.AsSpan().Trim();
            if (trimmed.IsEmpty || trimmed[0] != '#')
            {
                return '\\';
            }

            var directive = trimmed[1..].Trim();
            var equals = directive.IndexOf('=');
            if (equals < 0)
            {
                return '\\';
            }

            if (directive[..equals].Trim().Equals("escape", StringComparison.OrdinalIgnoreCase))
            {
                return directive[(equals + 1)..].Trim() is "`" ? '`' : '\\';
            }
        }

        return '\\';
    }

    private static string ReadLogicalLine(string[] lines, ref int lineIndex, char escape)
    {
        var first = lines[lineIndex].AsSpan().Trim();
        if (first[^1] != escape)
        {
            return first.ToString();
        }

        var joined = new StringBuilder().Append(first[..^1]);
        while (lineIndex + 1 < lines.Length)
        {
            var next = lines[++lineIndex].AsSpan().Trim();
            if (next.IsEmpty || next[0] == '#')
            {
                continue;
            }

            if (next[^1] != escape)
            {
                return joined.Append(' ').Append(next).ToString();
            }

            joined.Append(' ').Append(next[..^1]);
        }

        return joined.ToString();
    }

    private static IEnumerable<(string End, bool StripTabs)> GetHereDocumentDelimiters(string arguments) =>
        HereDocumentStartRegex().Matches(arguments).Select(found => (found.Groups["end"].Value, found.Groups["tabs"].Success));

    /// <summary>Matches the start of a here-document, but not a single-line here-string (<c>&lt;&lt;&lt;</c>).</summary>
    [GeneratedRegex("""(?<!<)<<(?<tabs>-)?["']?(?<end>[\p{L}_.][\w.-]*)""")]
    private static partial Regex HereDocumentStartRegex();

    private static string? ReadHereDocumentBody(
        string[] lines,
        HereDocumentDelimiterIndex delimiterIndex,
        ref int lineIndex,
        string delimiter,
        bool stripTabs
    )
    {
        if (!delimiterIndex.OccursAfter(lineIndex, delimiter, stripTabs))
        {
            return null;
        }

        var body = new StringBuilder();
        for (var bodyLineIndex = lineIndex + 1; bodyLineIndex < lines.Length; bodyLineIndex++)
        {
            var line = lines[bodyLineIndex].TrimEnd('\r');
            if (stripTabs)
            {
                line = line.TrimStart('\t');
            }

            if (line == delimiter)
            {
                lineIndex = bodyLineIndex;
                return body.ToString();
            }

            body.Append(line).Append('\n');
        }

        return null;
    }

    /// <summary>Indexes the last occurrence of each line, so that a missing delimiter is detected without a scan.</summary>
    private sealed class HereDocumentDelimiterIndex(string[] lines)
    {
        private readonly Dictionary<bool, Dictionary<string, int>> _lastIndexesByStripTabs = [];

        public bool OccursAfter(int line, string text, bool stripTabs)
        {
            if (!_lastIndexesByStripTabs.TryGetValue(stripTabs, out var lastIndexByText))
            {
                _lastIndexesByStripTabs[stripTabs] = lastIndexByText = new Dictionary<string, int>(StringComparer.Ordinal);
                for (var i = 0; i < lines.Length; i++)
                {
                    var lineText = lines[i].TrimEnd('\r');
                    lastIndexByText[stripTabs ? lineText.TrimStart('\t') : lineText] = i;
                }
            }

            return lastIndexByText.GetValueOrDefault(text, -1) > line;
        }
    }
}
