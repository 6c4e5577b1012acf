using Spof.Code.Mapping;
using SpofAnalyzers.Rules;

namespace Spof.Code;

/// <summary>Runs the rules on one edited file, which is much faster than analyzing its programs.</summary>
public static class SingleFileAnalysis
{
    /// <summary>The IDs of the rules that run. The others need facts about whole projects.</summary>
    public static IReadOnlySet<string> RuleIds { get; } =
        RuleCatalog
            .All.GroupBy(rule => rule.Descriptor.Id)
            .Where(rules => !rules.Any(rule => rule is FactRule))
            .Select(rules => rules.Key)
            .ToHashSet();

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
        var results = await run.AnalyzeFileAsync(path);
        return results.Count == 0
            ? null
            : model with
            {
                Findings = SharedFileFindingMerger.Merge(results.SelectMany(result => result.Findings)),
                DeferredFindings = [.. results.SelectMany(result => result.DeferredFindings)],
            };
    }
}
