using Spof.Fixing;

namespace Spof.Tool.LanguageServer;

/// <summary>Creates the code actions that make the edits of <c>spof fix</c>. The analyzer package provides the fixes for C#.</summary>
/// <param name="result">The scan whose findings are fixed.</param>
/// <param name="system">The scanned system.</param>
internal sealed class QuickFixActions(WorkspaceResult result, EditedSystem system)
{
    private readonly Dictionary<Finding, CodeAction[]> _actionsByFinding = new(ReferenceEqualityComparer.Instance);
    private readonly SemaphoreSlim _gate = new(1);

    /// <summary>Returns an action for each fixable finding on the lines of a range.</summary>
    public async Task<CodeAction[]> ListAsync(string path, TextRange range, CancellationToken cancellationToken)
    {
        var actions = new List<CodeAction>();
        await _gate.WaitAsync(cancellationToken);
        try
        {
            foreach (var located in result.GetFindings(path, range))
            {
                if (!_actionsByFinding.TryGetValue(located.Finding!, out var found))
                {
                    found = await result.Documents.ToUnsavedFiles().RunAsync(() => CreateAsync(located, cancellationToken));
                    _actionsByFinding[located.Finding!] = found;
                }

                actions.AddRange(found);
            }
        }
        finally
        {
            _gate.Release();
        }

        return [.. actions.DistinctBy(action => action.Title)];
    }

    private static TextEdit ToTextEdit(TextReplacement replacement) =>
        new(new(ToPosition(replacement.Start), ToPosition(replacement.End)), replacement.Text);

    private static Position ToPosition(SourcePosition position) => new(position.Line - 1, position.Column - 1);

    private async Task<CodeAction[]> CreateAsync(LocatedDiagnostic located, CancellationToken cancellationToken)
    {
        var planner = new FixPlanner(system, new() { AllowsCodeFixes = false, SkipsUnsafe = true }, cancellationToken);
        var fixes = await planner.ListIndependentFixesAsync([located.Finding!]);
        return [.. fixes.Select(fix => CreateAction(fix, located.Diagnostic))];
    }

    private CodeAction CreateAction(FindingFix fix, Diagnostic diagnostic)
    {
        var editsByUri = fix.Changes.ToDictionary(
            change => DocumentUri.FromPath(system.Files.GetFullPath(change.Path)),
            change => TextHunk.FromChange(change).Select(hunk => ToTextEdit(hunk.ToReplacement())).ToArray()
        );
        var title = SafeText.MakeSafe($"Fix '{fix.Finding.NodeName}': {fix.Summary}");
        return new(title, AcceptRiskActions.Kind, [diagnostic], new(editsByUri), Command: null);
    }
}
