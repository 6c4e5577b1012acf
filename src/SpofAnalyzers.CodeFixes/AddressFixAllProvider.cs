using Microsoft.CodeAnalysis.CodeActions;

namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Moves all addresses in a document, project or solution to configuration in one pass. Each fix sees the keys of the earlier
/// ones. If they were computed separately and merged, two fixes could add the same key to the same file.
/// </summary>
internal sealed class AddressFixAllProvider : FixAllProvider
{
    public static AddressFixAllProvider Instance { get; } = new();

    public override async Task<CodeAction?> GetFixAsync(FixAllContext fixAllContext)
    {
        var cancellationToken = fixAllContext.CancellationToken;
        var diagnosticsByProject = (await SpofFixAllProvider.GetDiagnosticsInScopeAsync(fixAllContext).ConfigureAwait(false))
            .Where(d => d.Location.IsInSource && fixAllContext.DiagnosticIds.Contains(d.Id))
            .Select(d => (Diagnostic: d, Document: fixAllContext.Solution.GetDocument(d.Location.SourceTree)))
            .Where(p => p.Document is not null)
            .ToLookup(p => p.Document!.Project.Id);

        // Without a known equivalence key, apply whichever kind of fix each diagnostic offers.
        var title = fixAllContext.CodeActionEquivalenceKey
            is AddressMovePlanner.MoveToSettingsTitle
                or AddressMovePlanner.KeepAsDefaultTitle
            ? fixAllContext.CodeActionEquivalenceKey
            : null;
        var solution = fixAllContext.Solution;
        foreach (var projectDiagnostics in diagnosticsByProject)
        {
            var project = fixAllContext.Solution.GetProject(projectDiagnostics.Key)!;
            var planner = await CreatePlannerAsync(project, cancellationToken).ConfigureAwait(false);
            foreach (
                var documentDiagnostics in projectDiagnostics
                    .ToLookup(p => p.Document!.Id, p => p.Diagnostic)
                    .OrderBy(d => project.GetDocument(d.Key)!.Name, StringComparer.Ordinal)
            )
            {
                var document = project.GetDocument(documentDiagnostics.Key)!;
                if (
                    await document.GetSyntaxRootAsync(cancellationToken).ConfigureAwait(false) is { } root
                    && await document.GetSemanticModelAsync(cancellationToken).ConfigureAwait(false) is { } model
                )
                {
                    solution = solution.WithDocumentSyntaxRoot(
                        documentDiagnostics.Key,
                        MoveAddresses(root, model, documentDiagnostics, planner, title)
                    );
                }
            }

            solution = ApplySettingsChanges(solution, project, planner);
        }

        return solution == fixAllContext.Solution
            ? null
            : CodeAction.Create(
                title ?? AddressMovePlanner.KeepAsDefaultTitle,
                _ => Task.FromResult(solution),
                title ?? AddressMovePlanner.KeepAsDefaultTitle
            );
    }

    /// <summary>Creates a planner for the project, with no moves planned yet.</summary>
    public static async Task<AddressMovePlanner> CreatePlannerAsync(Project project, CancellationToken cancellationToken) =>
        new(
            AppSettingsEditor.FindSettingsDocument(project) is { } file
                ? await file.GetTextAsync(cancellationToken).ConfigureAwait(false)
                : null,
            AppSettingsEditor.CanChangeSettings(project),
            await AppSettingsEditor.GetReservedKeysAsync(project, cancellationToken).ConfigureAwait(false)
        );

    /// <summary>Returns the solution with the moved addresses written to the project's <c>appsettings.json</c>.</summary>
    public static Solution ApplySettingsChanges(Solution solution, Project project, AddressMovePlanner planner) =>
        AppSettingsEditor.FindSettingsDocument(project) is { } file
        && file.TryGetText(out var before)
        && planner.SettingsText is { } settings
        && settings != before
            ? solution.WithAdditionalDocumentText(file.Id, settings)
            : solution;

    private static SyntaxNode MoveAddresses(
        SyntaxNode root,
        SemanticModel model,
        IEnumerable<Diagnostic> diagnostics,
        AddressMovePlanner planner,
        string? title
    )
    {
        var planned = diagnostics
            .OrderBy(diagnostic => diagnostic.Location.SourceSpan.Start)
            .Select(diagnostic =>
                planner.PlanMove(
                    diagnostic,
                    root.FindNode(diagnostic.Location.SourceSpan, getInnermostNodeForTie: true),
                    model,
                    title
                )
            );
        return AddressMove.Apply(root, [.. planned.OfType<AddressMove>()]);
    }
}
