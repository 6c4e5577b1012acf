using System.Text.RegularExpressions;
using SpofAnalyzers.Projects;

namespace SpofAnalyzers.Tasks;

/// <summary>Adds findings to the SARIF file of the compiler, which tools import the warnings of analyzers from.</summary>
/// <remarks>The text is edited directly, because a task cannot rely on a JSON library in every version of MSBuild.</remarks>
internal static class CompilerErrorLog
{
    private static readonly Regex VersionOption = new("[,;]version=.*$", RegexOptions.IgnoreCase);
    private static readonly Regex SarifV1 = new(@"""version"": ""1\.0\.0"",\s*""runs""");
    private static readonly Regex EscapedCharacter = new(@"[""\\]");

    /// <summary>The compiler indents its own results, so the lines that start with a brace are those of an earlier call.</summary>
    private static readonly Regex StartOfResults = new(@"""results"": \[(?:\n\{[^\r\n]*)*(?=\s*(?<next>\S))");

    /// <summary>Replaces the findings that the file has from an earlier build. It does nothing if the file is unusable.</summary>
    /// <param name="option">The value of the compiler's <c>errorlog</c> option.</param>
    /// <param name="findings">The current findings.</param>
    public static void SetFindings(string option, IReadOnlyList<BuildFinding> findings)
    {
        var path = VersionOption.Replace(option, "").Trim().Trim('"');
        if (BuildFiles.ReadText(path) is not { } text)
        {
            return;
        }

        var isSarifV1 = SarifV1.IsMatch(text);
        var results = string.Join(",", findings.Select(finding => "\n" + FormatResult(finding, isSarifV1)));
        BuildFiles.Try(() => File.WriteAllText(path, StartOfResults.Replace(text, InsertResults, count: 1)));

        string InsertResults(Match match)
        {
            var separator = findings.Count > 0 && match.Groups["next"].Value != "]" ? "," : "";
            return $"\"results\": [{results}{separator}";
        }
    }

    private static string FormatResult(BuildFinding finding, bool isSarifV1)
    {
        var (path, line, column, endLine, endColumn) = finding.Range;
        var uri = Quote(Uri.TryCreate(path, UriKind.Absolute, out var absolute) ? absolute.AbsoluteUri : path);
        var region =
            $$"""{ "startLine": {{line}}, "startColumn": {{column}}, "endLine": {{endLine}}, "endColumn": {{endColumn}} }""";
        var location = isSarifV1
            ? $$"""{ "resultFile": { "uri": {{uri}}, "region": {{region}} } }"""
            : $$"""{ "physicalLocation": { "artifactLocation": { "uri": {{uri}} }, "region": {{region}} } }""";
        var message = isSarifV1 ? Quote(finding.Message) : $$"""{ "text": {{Quote(finding.Message)}} }""";
        var level = finding.Severity.ToString().ToLowerInvariant();
        return $$"""{ "ruleId": "{{finding.RuleId}}", "level": "{{level}}", "message": {{message}}, "locations": [{{location}}] }""";
    }

    private static string Quote(string text) => $"\"{EscapedCharacter.Replace(text, @"\$0")}\"";
}
