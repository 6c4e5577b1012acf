using Spof.Code.Mapping;
using SpofAnalyzers.Rules;

namespace Spof.Code;

/// <summary>Runs the rules on one edited file, which is much faster than analyzing its programs.</summary>
public static class SingleFileAnalysis
{
    private static readonly HashSet<string> FactRuleIds =
    [
        .. RuleCatalog.All.OfType<FactRule>().Select(rule => rule.Descriptor.Id),
    ];

    /// <summary>Returns the findings in one file, including those that depend on the deployment.</summary>
    /// <param name="model">The result of an analysis.</param>
    /// <param name="path">The file, relative to the scanned folder.</param>
    public static IEnumerable<CodeFinding> GetFindings(CodeModel model, string path) =>
        model
            .Findings.Concat(model.DeferredFindings.Select(deferred => deferred.Finding))
            .Where(finding => finding.Evidence.FirstOrDefault()?.At.Path == path);

    /// <summary>Replaces the findings of a model with those of the current text of one file.</summary>
    /// <param name="model">The result of an earlier analysis.</param>
    /// <param name="path">The file, relative to the scanned folder.</param>
    /// <param name="options">The options of the earlier analysis.</param>
    /// <param name="cancellationToken">Cancels the analysis.</param>
    /// <returns>Null if the file is not analyzed or has a syntax error.</returns>
    public static async Task<CodeModel?> ReplaceFindingsAsync(
        CodeModel model,
        string path,
        CodeReaderOptions options,
        CancellationToken cancellationToken
    )
    {
        var run = new CodeAnalysisRun(new(options.RootPath, options.FolderPath), options, progress: null, cancellationToken);
        var hadFactFindings = GetFindings(model, path).Any(finding => FactRuleIds.Contains(finding.RuleId));
        var results = await run.AnalyzeFileAsync(path, hadFactFindings);
        return results.Count == 0
            ? null
            : model with
            {
                // The lines of the earlier call graph say nothing about new code.
                Projects = [.. model.Projects.Select(project => project with { ReachedCode = ReachedCode.Unknown })],
                Findings = SharedFileFindingMerger.Merge(results.SelectMany(result => result.Findings)),
                DeferredFindings = [.. results.SelectMany(result => result.DeferredFindings)],
            };
    }
}
