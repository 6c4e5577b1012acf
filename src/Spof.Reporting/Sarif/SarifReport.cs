using System.Text.Json;
using System.Text.RegularExpressions;
using static Spof.Reporting.SarifText;

namespace Spof.Reporting;

/// <summary>
/// Writes the findings as SARIF 2.1.0 for GitHub code scanning. Accepted findings are left out, because code scanning would
/// show them as open alerts.
/// </summary>
public sealed partial class SarifReport
{
    private readonly Utf8JsonWriter _json;
    private readonly Assessment _assessment;
    private readonly SarifOptions _options;
    private readonly Finding[] _results;
    private readonly IGrouping<string, Finding>[] _rules;
    private readonly SarifLocationWriter _locationWriter;

    private SarifReport(Utf8JsonWriter json, Assessment assessment, SarifOptions options)
    {
        _json = json;
        _assessment = assessment;
        _options = options;
        _results = [.. assessment.UnacceptedFindings];
        _rules = [.. _results.Take(options.MaxResults).GroupBy(GetSarifRuleId).OrderBy(r => r.Key, StringComparer.Ordinal)];
        _locationWriter = new SarifLocationWriter(json, options);
    }

    public static void Write(Stream stream, Assessment assessment, SarifOptions options)
    {
        using var json = new Utf8JsonWriter(stream, new JsonWriterOptions { Indented = true, NewLine = "\n" });
        new SarifReport(json, assessment, options).Write();
    }

    private void Write()
    {
        _json.WriteStartObject();
        _json.WriteString("$schema", "https://json.schemastore.org/sarif-2.1.0.json");
        _json.WriteString("version", "2.1.0");
        _json.WriteStartArray("runs");
        _json.WriteStartObject();
        WriteTool();
        WriteInvocation();
        _json.WriteStartObject("automationDetails");
        // Code scanning keeps one set of alerts for each ID.
        _json.WriteString("id", $"spof/system/{_options.PathPrefix}");
        _json.WriteEndObject();
        _json.WriteStartObject("originalUriBaseIds");
        _json.WriteStartObject(SarifLocationWriter.RootUriBaseId);
        _json.WriteMessage("description", "The root of the scanned repository.");
        _json.WriteEndObject();
        _json.WriteEndObject();
        _json.WriteString("columnKind", "utf16CodeUnits");
        _json.WriteStartArray("results");
        var writer = new SarifResultWriter(_json, _locationWriter);
        var byLine = _results.ToLookup(GetLineKey);
        foreach (var finding in _results.Take(_options.MaxResults))
        {
            var rule = GetSarifRuleId(finding);
            var sharesLine = byLine[GetLineKey(finding)].Count() > 1;
            writer.Write(finding, rule, Array.FindIndex(_rules, r => r.Key == rule), GetBaselineState(finding), sharesLine);
        }

        _json.WriteEndArray();
        _json.WriteEndObject();
        _json.WriteEndArray();
        _json.WriteEndObject();
        _json.Flush();
    }

    private (string Rule, string? Path, int? Line) GetLineKey(Finding finding) =>
        (GetSarifRuleId(finding), finding.PrimaryEvidence?.At.Path, finding.PrimaryEvidence?.At.Line);

    private string? GetBaselineState(Finding finding)
    {
        if (_assessment.Changes is null)
        {
            return null;
        }

        return finding.IsInBaseline ? "unchanged" : "new";
    }

    private string GetSarifRuleId(Finding finding) =>
        _options.HasRulePerFinding && finding.IsCertainSingleFailure
            ? $"{finding.RuleId}/{GraphSlice.CreateKey(finding.NodeName)}"
            : finding.RuleId;

    private void WriteTool()
    {
        _json.WriteStartObject("tool");
        _json.WriteStartObject("driver");
        _json.WriteString("name", "SpofAnalyzers");
        _json.WriteString("fullName", $"SpofAnalyzers {_options.ToolVersion}");
        _json.WriteString("organization", "SpofAnalyzers");
        _json.WriteString("semanticVersion", _options.ToolVersion);
        _json.WriteString("informationUri", RuleBook.RepositoryUrl);
        _json.WriteStartArray("rules");
        foreach (var rule in _rules)
        {
            WriteRule(rule);
        }

        _json.WriteEndArray();
        _json.WriteEndObject();
        _json.WriteEndObject();
    }

    private void WriteRule(IGrouping<string, Finding> rule)
    {
        var id = rule.First().RuleId;
        var page = RuleBook.Find(id);
        var title = page?.Title ?? id;
        var severity = FormatSeverity(rule.Max(r => r.Level));
        _json.WriteStartObject();
        _json.WriteString("id", rule.Key);
        _json.WriteString("name", ToPascalCase(title + rule.Key[id.Length..]));
        _json.WriteMessage(
            "shortDescription",
            Truncate(EnsureTrailingPeriod(rule.Key == id ? title : ImpactText.GetTitle(rule.First())))
        );
        _json.WriteMessage("fullDescription", Truncate(EnsureTrailingPeriod(page?.Summary ?? title)));
        _json.WriteString("helpUri", RuleBook.GetHelpLink(id));
        _json.WriteStartObject("help");
        var help = RelativeLinkRegex()
            .Replace(page?.Markdown ?? title, link => new Uri(new Uri(RuleBook.GetHelpLink(id)), link.Value).AbsoluteUri);
        _json.WriteString("text", help);
        _json.WriteString("markdown", help);
        _json.WriteEndObject();
        _json.WriteStartObject("defaultConfiguration");
        _json.WriteString("level", severity);
        _json.WriteEndObject();
        _json.WriteStartObject("properties");
        _json.WriteString("precision", FormatPrecision(rule.Max(r => r.Basis)));
        _json.WriteString("problem.severity", severity == "note" ? "recommendation" : severity);
        _json.WriteStartArray("tags");
        _json.WriteStringValue("reliability");
        _json.WriteStringValue("spof");
        // SPOF6xxx and SPOF7xxx are the rules about the deployment; all others are about code.
        var isSystemRule = id is [_, _, _, _, '6' or '7', ..];
        _json.WriteStringValue(isSystemRule ? "system" : "code");
        _json.WriteEndArray();
        _json.WriteEndObject();
        _json.WriteEndObject();
    }

    private void WriteInvocation()
    {
        _json.WriteStartArray("invocations");
        _json.WriteStartObject();
        // With these exit codes, the scan ran to completion, whether or not the quality gate passed.
        _json.WriteBoolean("executionSuccessful", _options.ExitCode is 0 or 1 or 4);
        _json.WriteNumber("exitCode", _options.ExitCode);
        _json.WriteStartArray("toolExecutionNotifications");
        if (_results.Length > _options.MaxResults)
        {
            WriteNotification(
                "warning",
                $"{Phrases.FormatCount(_results.Length - _options.MaxResults, "result", "results")} of the lowest rank left out; the limit is {_options.MaxResults}.",
                null
            );
        }

        foreach (var gap in _assessment.System.Gaps.Take(_options.MaxResults))
        {
            WriteNotification(gap.Kind == GapKind.Note ? "note" : "warning", EnsureTrailingPeriod(gap.Reason), gap.At);
        }

        foreach (var remark in _assessment.System.Remarks.Take(_options.MaxResults))
        {
            WriteNotification(remark.IsError ? "warning" : "note", EnsureTrailingPeriod(remark.Text), remark.At);
        }

        _json.WriteEndArray();
        WriteLoadSummary();
        _json.WriteEndObject();
        _json.WriteEndArray();
    }

    /// <summary>Writes how much of the code was loaded, so that a clean result is not mistaken for a complete one.</summary>
    private void WriteLoadSummary()
    {
        var system = _assessment.System;
        var load = LoadSummary.FromProjects(system.Projects);
        _json.WriteStartObject("properties");
        WriteCounts("projectsByLoader", load.ProjectsByLoader);
        WriteCounts("readFromSourceBecause", load.SourceFallbacksByReason);
        _json.WriteNumber("files", load.Files);
        _json.WriteNumber("packagesMissing", load.PackagesMissing);
        _json.WriteNumber("packagesStubbed", load.PackagesStubbed);
        _json.WriteNumber("calls", load.Calls);
        _json.WriteNumber("callsBound", load.CallsBound);
        _json.WriteNumber("callsMatchedByName", load.CallsMatchedByName);
        _json.WriteNumber("endpoints", system.Coverage.Endpoints);
        _json.WriteNumber("endpointsResolved", system.Coverage.EndpointsResolved);
        _json.WriteEndObject();
    }

    private void WriteCounts(string name, IReadOnlyDictionary<string, int> counts)
    {
        _json.WriteStartObject(name);
        foreach (var (key, count) in counts)
        {
            _json.WriteNumber(key, count);
        }

        _json.WriteEndObject();
    }

    private void WriteNotification(string level, string text, SourcePosition? position)
    {
        _json.WriteStartObject();
        _json.WriteString("level", level);
        _json.WriteMessage("message", Escape(text));
        if (position is not null)
        {
            _json.WriteStartArray("locations");
            _json.WriteStartObject();
            _locationWriter.Write(position, null);
            _json.WriteEndObject();
            _json.WriteEndArray();
        }

        _json.WriteEndObject();
    }

    /// <summary>Matches the target of a relative Markdown link, which would lead into the scanned repository.</summary>
    [GeneratedRegex(@"(?<=\]\()[\w./#-]+(?=\))")]
    private static partial Regex RelativeLinkRegex();

    private static string Truncate(string text) => text.Length <= 1024 ? text : text[..1023] + "…";

    private static string ToPascalCase(string title) =>
        string.Concat(
            title
                .Split([' ', '-', ',', '(', ')', ':', '\'', '/', '.'], StringSplitOptions.RemoveEmptyEntries)
                .Select(w => char.ToUpperInvariant(w[0]) + w[1..])
        );
}
