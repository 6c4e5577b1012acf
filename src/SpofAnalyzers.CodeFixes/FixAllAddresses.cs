using Microsoft.CodeAnalysis.CodeActions;

namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Moves all addresses in a document, project or solution to configuration in one pass. Each fix sees the keys of the earlier
/// ones. If they were computed separately and merged, two fixes could add the same key to the same file.
/// </summary>
internal sealed class FixAllAddresses : FixAllProvider
{
    public static FixAllAddresses Instance { get; } = new();

    public override async Task<CodeAction?> GetFixAsync(FixAllContext fixAllContext)
    {
        var cancellationToken = fixAllContext.CancellationToken;
        var places = (await FixAllPlaces.DiagnosticsAsync(fixAllContext).ConfigureAwait(false))
            .Where(d => d.Location.IsInSource && fixAllContext.DiagnosticIds.Contains(d.Id))
            .Select(d => (Diagnostic: d, Document: fixAllContext.Solution.GetDocument(d.Location.SourceTree)))
            .Where(p => p.Document is not null)
            .ToLookup(p => p.Document!.Project.Id);

        // Without a known equivalence key, apply whichever kind of fix each diagnostic offers.
        var title = fixAllContext.CodeActionEquivalenceKey is AddressMoves.Move or AddressMoves.Default
            ? fixAllContext.CodeActionEquivalenceKey
            : null;
        var solution = fixAllContext.Solution;
        foreach (var ofProject in places)
        {
            var project = fixAllContext.Solution.GetProject(ofProject.Key)!;
            var moves = await MovesOfAsync(project, cancellationToken).ConfigureAwait(false);
            foreach (
                var ofDocument in ofProject
                    .ToLookup(p => p.Document!.Id, p => p.Diagnostic)
                    .OrderBy(d => project.GetDocument(d.Key)!.Name, StringComparer.Ordinal)
            )
            {
                var document = project.GetDocument(ofDocument.Key)!;
                if (
                    await document.GetSyntaxRootAsync(cancellationToken).ConfigureAwait(false) is { } root
                    && await document.GetSemanticModelAsync(cancellationToken).ConfigureAwait(false) is { } model
                )
                {
                    solution = solution.WithDocumentSyntaxRoot(ofDocument.Key, Moved(root, model, ofDocument, moves, title));
                }
            }

            solution = WithSettings(solution, project, moves);
        }

        return solution == fixAllContext.Solution
            ? null
            : CodeAction.Create(title ?? AddressMoves.Default, _ => Task.FromResult(solution), title ?? AddressMoves.Default);
    }

    /// <summary>Creates a planner for the project, with no moves planned yet.</summary>
    public static async Task<AddressMoves> MovesOfAsync(Project project, CancellationToken cancellationToken) =>
        new(
            AppSettings.SettingsOfProject(project) is { } file
                ? await file.GetTextAsync(cancellationToken).ConfigureAwait(false)
                : null,
            AppSettings.CanChange(project),
            await AppSettings.GetReservedKeysAsync(project, cancellationToken).ConfigureAwait(false)
        );

    /// <summary>Returns the solution with the moved addresses written to the project's <c>appsettings.json</c>.</summary>
    public static Solution WithSettings(Solution solution, Project project, AddressMoves moves) =>
        AppSettings.SettingsOfProject(project) is { } file
        && file.TryGetText(out var before)
        && moves.Settings is { } settings
        && settings != before
            ? solution.WithAdditionalDocumentText(file.Id, settings)
            : solution;

    private static SyntaxNode Moved(
        SyntaxNode root,
        SemanticModel model,
        IEnumerable<Diagnostic> diagnostics,
        AddressMoves moves,
        string? title
    )
    {
        var planned = diagnostics
            .OrderBy(diagnostic => diagnostic.Location.SourceSpan.Start)
            .Select(diagnostic =>
                moves.Next(diagnostic, root.FindNode(diagnostic.Location.SourceSpan, getInnermostNodeForTie: true), model, title)
            );
        return AddressMove.Apply(root, [.. planned.OfType<AddressMove>()]);
    }
}
