using System.Globalization;
using Microsoft.CodeAnalysis.Text;
using SpofAnalyzers.Projects;

namespace SpofAnalyzers.Rules;

/// <summary>What an analysis used of one source file.</summary>
/// <param name="Version">The <see cref="ProjectSource.Version"/> that the positions of the findings refer to.</param>
/// <param name="SummaryHash">The hash of the <see cref="FileSummary"/>.</param>
/// <param name="Usage">The parts that the summary includes.</param>
internal sealed record FileRecord(string Version, string SummaryHash, FileUsage Usage);

/// <summary>A finding with a location that unrelated edits do not change.</summary>
/// <param name="Finding">The finding.</param>
/// <param name="File">The index of its source file, or -1 if it is in none.</param>
/// <param name="Span">Its span in the summary of that file.</param>
internal sealed record FindingRecord(BuildFinding Finding, int File = -1, TextSpan Span = default);

/// <summary>The findings of a <see cref="BuildAnalysis"/> and what they depend on. Of the code, it has only names and hashes.</summary>
/// <remarks>Each line has a key and values, separated by tabs. The text is an inactive region of C#, so that a generator can output it.</remarks>
/// <param name="InputsHash">A hash of all inputs except the content of the source files.</param>
/// <param name="Words">The <see cref="CodeAccessLog.Words"/>.</param>
/// <param name="Files">One item for each source file, in the order of the projects.</param>
/// <param name="Findings">The findings that are not suppressed.</param>
internal sealed record AnalysisRecord(string InputsHash, HashSet<uint> Words, FileRecord[] Files, FindingRecord[] Findings)
{
    private const string Trailer = "\n#endif // ";

    /// <summary>Returns the record in a text, or null if the text is damaged or was written for other inputs.</summary>
    public static AnalysisRecord? Parse(string text, string inputsHash)
    {
        var body = text.Substring(0, Math.Max(0, text.LastIndexOf(Trailer, StringComparison.Ordinal)));
        if (text != AppendChecksum(body, inputsHash))
        {
            return null;
        }

        var lines = body.Split('\n');
        var rows = lines.Select(line => line.Split('\t')).ToLookup(fields => fields[0]);
        var searches = rows["search"]
            .Select(fields => new CodeSearch(
                (CodeSearchKind)ParseNumber(fields[1]),
                Uri.UnescapeDataString(fields[2]),
                bool.Parse(fields[3])
            ))
            .ToList();
        var files = rows["file"]
            .Select(fields => new FileRecord(
                fields[1],
                fields[2],
                new(ParseNumbers(fields[3]), Array.ConvertAll(ParseNumbers(fields[4]), index => searches[index]))
            ));
        var spans = rows["span"].Select(fields => ParseNumbers(fields[1]));
        var findings = BuildFinding
            .ParseAll(lines)
            .Zip(spans, (finding, span) => new FindingRecord(finding, span[0], new(span[1], span[2])));
        var words = ParseNumbers(rows["words"].Single()[1]).Select(hash => (uint)hash);
        return new(inputsHash, [.. words], [.. files], [.. findings]);
    }

    public string Format()
    {
        var searches = Files.SelectMany(file => file.Usage.Searches).Distinct().ToList();
        var searchIndexes = Enumerable.Range(0, searches.Count).ToDictionary(index => searches[index]);
        string[] lines =
        [
            "#if false",
            .. Findings.Select(record => record.Finding.Format()),
            .. Findings.Select(record => $"span\t{FormatNumbers([record.File, record.Span.Start, record.Span.Length])}"),
            $"words\t{FormatNumbers(Words.Select(hash => (int)hash))}",
            .. searches.Select(search =>
                $"search\t{(int)search.Kind}\t{Uri.EscapeDataString(search.Text)}\t{search.FindsCandidates}"
            ),
            .. Files.Select(FormatFile),
        ];
        return AppendChecksum(string.Join("\n", lines), InputsHash);

        string FormatFile(FileRecord file)
        {
            var indexes = FormatNumbers(file.Usage.Searches.Select(search => searchIndexes[search]));
            return $"file\t{file.Version}\t{file.SummaryHash}\t{FormatNumbers(file.Usage.ReadMethods)}\t{indexes}";
        }
    }

    private static string AppendChecksum(string body, string inputsHash) =>
        body + Trailer + BuildFiles.ComputeHash(inputsHash + body);

    private static string FormatNumbers(IEnumerable<int> numbers) =>
        string.Join(" ", numbers.Select(number => number.ToString(CultureInfo.InvariantCulture)));

    private static int[] ParseNumbers(string text) =>
        Array.ConvertAll(text.Split([' '], StringSplitOptions.RemoveEmptyEntries), ParseNumber);

    private static int ParseNumber(string text) => int.Parse(text, CultureInfo.InvariantCulture);
}
