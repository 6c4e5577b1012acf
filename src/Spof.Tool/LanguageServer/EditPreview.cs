using Spof.Code;
using Spof.Files;
using Spof.Tool.Scanning;

namespace Spof.Tool.LanguageServer;

/// <summary>Computes the diagnostics to show between the edit of a C# file and the end of its scan.</summary>
internal static class EditPreview
{
    /// <summary>Runs the rules on the edited file, and moves the diagnostics that still apply with the text.</summary>
    /// <param name="earlier">The result of the last complete scan.</param>
    /// <param name="path">The full path of the edited file.</param>
    /// <param name="before">The text of that file in the last complete scan.</param>
    /// <param name="documents">The current documents.</param>
    /// <param name="cancellationToken">Cancels the analysis.</param>
    /// <returns>The diagnostics of all files; null if the rules cannot run.</returns>
    public static async Task<LocatedDiagnostic[]?> CreateAsync(
        WorkspaceResult earlier,
        string path,
        DocumentText before,
        OpenDocuments documents,
        CancellationToken cancellationToken
    )
    {
        var request = earlier.Request;
        var relativePath = new ScanRoot(request.Root, request.Folder).GetRelativePath(path);

        if (
            request.ShouldEvaluateWithSdk
            || await LimitedScan.RunAsync(request, CurrentProcess.MonitoredInstance, AnalyzeFileAsync, cancellationToken)
                is not { } code
        )
        {
            return null;
        }

        var uri = DocumentUri.FromPath(path);
        var after = new DocumentText(documents.Read(path) ?? "");
        var oldFindings = GetKeys(earlier.Code).ConvertAll(key => key with { Line = after.MapLine(key.Line, before) });
        var newFindings = GetKeys(code);
        var changed = oldFindings
            .Except(newFindings)
            .Concat(newFindings.Except(oldFindings))
            .Select(key => (key.RuleId, key.Line))
            .ToHashSet();
        LocatedDiagnostic[] kept =
        [
            .. earlier.Findings.Select(Move).Where(located => !IsChanged(located)),
            .. earlier.InputProblems,
        ];
        if (!newFindings.Exists(key => changed.Contains((key.RuleId, key.Line))))
        {
            return kept;
        }

        // The deployment and the accepted risks decide the severity of a finding.
        var scan = await LimitedScan.RunAsync(request with { Code = code }, CurrentProcess.MonitoredInstance, cancellationToken);
        return [.. kept, .. new WorkspaceResult(request, scan, documents).Findings.Where(IsChanged)];

        Task<CodeModel?> AnalyzeFileAsync(ScanBudget budget, CancellationToken token) =>
            SingleFileAnalysis.ReplaceFindingsAsync(
                earlier.Code,
                relativePath,
                ScanPipeline.CreateCodeReaderOptions(request, budget),
                token
            );

        List<FindingKey> GetKeys(CodeModel model) =>
            [
                .. SingleFileAnalysis
                    .GetFindings(model, relativePath)
                    .Select(finding => new FindingKey(finding.RuleId, finding.Evidence[0].At.Line - 1, finding.Message)),
            ];

        bool IsChanged(LocatedDiagnostic located) =>
            located.Uri == uri && changed.Contains((located.Finding!.RuleId, located.Diagnostic.Range.Start.Line));

        LocatedDiagnostic Move(LocatedDiagnostic located)
        {
            if (located.Uri != uri)
            {
                return located;
            }

            var range = after.GetLineRange(after.MapLine(located.Diagnostic.Range.Start.Line, before));
            return located with { Diagnostic = located.Diagnostic with { Range = range } };
        }
    }

    /// <summary>Identifies a finding across an edit. The line starts at 0.</summary>
    private sealed record FindingKey(string RuleId, int Line, string Message);
}
