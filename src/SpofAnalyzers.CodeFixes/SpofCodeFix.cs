using Microsoft.CodeAnalysis.CodeActions;

namespace SpofAnalyzers.CodeFixes;

/// <summary>The base class of code fixes. A diagnostic has a safe edit, an unsafe edit with a reason, or none.</summary>
/// <param name="rules">The IDs of the rules that the provider fixes.</param>
public abstract class SpofCodeFix(params string[] rules) : CodeFixProvider
{
    public sealed override ImmutableArray<string> FixableDiagnosticIds { get; } = ImmutableArray.Create(rules);

    /// <summary>
    /// Another fix that an editor also offers, or null. If it were registered for the same rule, <c>dotnet format</c> would report
    /// that it cannot fix the rule.
    /// </summary>
    private protected virtual SpofCodeFix? Alternative => null;

    /// <summary>Returns the provider that applies the safe edits in a scope.</summary>
    public sealed override FixAllProvider GetFixAllProvider() => SpofFixAllProvider.Instance;

    public sealed override async Task RegisterCodeFixesAsync(CodeFixContext context)
    {
        foreach (var diagnostic in context.Diagnostics.Where(diagnostic => diagnostic.Location.IsInSource))
        {
            var fix = await FixContext.CreateAsync(context.Document, diagnostic, context.CancellationToken).ConfigureAwait(false);
            if (await FindEditAsync(fix).ConfigureAwait(false) is not { Refusal: null } edit)
            {
                continue;
            }

            // An editor offers Fix All only for an action that has an equivalence key.
            var key = edit.UnsafeReason is null ? SpofFixAllProvider.EquivalenceKey : null;
            var title = edit.UnsafeReason is null ? edit.Title : $"{edit.Title}. Unsafe: {edit.UnsafeReason}";
            var action = CodeAction.Create(title, _ => Task.FromResult(SourceChange.Apply(fix.Solution, edit.Changes)), key);
            context.RegisterCodeFix(action, diagnostic);
        }

        if (Alternative is not null)
        {
            await Alternative.RegisterCodeFixesAsync(context).ConfigureAwait(false);
        }
    }

    /// <summary>Returns the edit for a diagnostic; null if there is none. One that would add a compiler error is refused.</summary>
    internal async Task<CodeEdit?> FindEditAsync(FixContext context)
    {
        var edit = await CreateEditAsync(context).ConfigureAwait(false);
        if (edit is not { Changes.Count: > 0 })
        {
            return edit?.Refusal is null ? null : edit;
        }

        if (
            edit
                .Changes.OfType<Replacement>()
                .Any(change => context.Solution.GetDocument(change.Tree) is null or SourceGeneratedDocument)
        )
        {
            return null;
        }

        var changed = SourceChange.Apply(context.Solution, edit.Changes);
        var projects = changed.GetChanges(context.Solution).GetProjectChanges();
        foreach (var id in projects.SelectMany(project => project.GetChangedDocuments().Concat(project.GetAddedDocuments())))
        {
            var before = await GetErrorsAsync(context.Solution.GetDocument(id), context.CancellationToken).ConfigureAwait(false);
            var after = await GetErrorsAsync(changed.GetDocument(id), context.CancellationToken).ConfigureAwait(false);
            if (after.Count > before.Count)
            {
                var error = after.First(code => after.Count(code.Equals) > before.Count(code.Equals));
                return CodeEdit.Refuse(
                    $"The edit would not compile ({error} in {changed.GetDocument(id)!.Name}). If packages are missing, restore them and try again."
                );
            }
        }

        return edit;
    }

    /// <summary>Creates the edit for a diagnostic, or returns null.</summary>
    private protected abstract ValueTask<CodeEdit?> CreateEditAsync(FixContext context);

    private static async Task<List<string>> GetErrorsAsync(Document? document, CancellationToken cancellationToken)
    {
        var model = document is null ? null : await document.GetSemanticModelAsync(cancellationToken).ConfigureAwait(false);
        return model
            ?.GetDiagnostics(cancellationToken: cancellationToken)
            .Where(d => d.Severity == DiagnosticSeverity.Error)
            .Select(d => d.Id)
            .ToList()
            ?? [];
    }
}
