using System.Text.RegularExpressions;

namespace Spof.Reporting;

/// <summary>Finds an example for a finding that needs a decision, in the format and with the names of the scanned system.</summary>
/// <remarks>The examples are in <c>examples.txt</c>, which describes its own syntax.</remarks>
/// <param name="system">The scanned system.</param>
internal sealed partial class FixExamples(SystemModel system)
{
    private const string Wildcard = "*";

    private static readonly Lazy<(string[][] Conditions, string Text)[]> Examples = new(ReadExamples);

    /// <summary>Returns the example, with line feeds between its lines; null if there is none.</summary>
    public string? Find(Finding finding)
    {
        var target = system.Targets.FirstOrDefault(candidate => candidate.Id == finding.TargetId);
        var component = target?.Components.FirstOrDefault(candidate => candidate.Id == finding.NodeId);
        var format =
            finding.PrimaryEvidence?.At.Path.EndsWith(".bicep", StringComparison.Ordinal) == true ? "Bicep" : $"{target?.Kind}";
        string?[][] facts =
        [
            [finding.RuleId],
            [format],
            [component?.Cloud?.Type, component?.Technology, $"{component?.Kind}"],
        ];
        var example = Examples.Value.FirstOrDefault(candidate =>
            candidate.Conditions.Zip(facts).All(pair => pair.First is [Wildcard] || pair.First.Intersect(pair.Second).Any())
        );
        var scope = new NodeId(finding.NodeId) is { IsKubernetesObject: true, Scope: { } ns } ? ns : "default";
        return example
            .Text?.Replace("{name}", finding.NodeName, StringComparison.Ordinal)
            .Replace("{namespace}", scope, StringComparison.Ordinal);
    }

    [GeneratedRegex(@"^== (.*)\n", RegexOptions.Multiline)]
    private static partial Regex GetHeaderRegex();

    private static (string[][] Conditions, string Text)[] ReadExamples()
    {
        using var reader = new StreamReader(typeof(FixExamples).Assembly.GetManifestResourceStream("examples.txt")!);
        var headersAndTexts = GetHeaderRegex().Split(reader.ReadToEnd().ReplaceLineEndings("\n")).Skip(1).Chunk(2);
        return [.. headersAndTexts.Select(pair => (ParseConditions(pair[0]), pair[1].TrimEnd()))];

        static string[][] ParseConditions(string header) =>
            [.. header.Split('|').Select(condition => condition.Split(',', StringSplitOptions.TrimEntries))];
    }
}
