using Microsoft.CodeAnalysis.CodeActions;

namespace SpofAnalyzers.CodeFixes;

/// <summary>The base class of code fixes. A diagnostic has edits that are safe, or unsafe for a reason, or it has none.</summary>
/// <param name="rules">The IDs of the rules that the provider fixes.</param>
public abstract class SpofCodeFix(params string[] rules) : CodeFixProvider
{
    private const string AmbiguousNameError = "CS0104";

    /// <summary>The errors for a name, a namespace or a member that is not found. A new package, or the helper of another edit, causes them.</summary>
    private static readonly string[] MissingSymbolErrors = ["CS0103", "CS0234", "CS0246", "CS1061", "CS1929"];

    public sealed override ImmutableArray<string> FixableDiagnosticIds { get; } = ImmutableArray.Create(rules);

    /// <summary>Returns the provider that applies the safe edits in a scope.</summary>
    public sealed override FixAllProvider GetFixAllProvider() => SpofFixAllProvider.Instance;

    public sealed override async Task RegisterCodeFixesAsync(CodeFixContext context)
    {
        foreach (var diagnostic in context.Diagnostics.Where(diagnostic => diagnostic.Location.IsInSource))
        {
            var fix = await FixContext.CreateAsync(context.Document, diagnostic, context.CancellationToken).ConfigureAwait(false);
            foreach (var candidate in await CreateEditsAsync(fix).ConfigureAwait(false))
            {
                if (await CheckAsync(candidate, fix).ConfigureAwait(false) is { Refusal: null } edit)
                {
                    // An editor offers Fix All only for an action that has an equivalence key.
                    var key = edit.UnsafeReason is null ? SpofFixAllProvider.EquivalenceKey : null;

                    // Some editors drop the change of the project file, so the title names the package.
                    var packages = edit.Changes.OfType<NewPackage>().Select(package => $" (needs {package.Id})").Distinct();
                    var title =
                        edit.Title
                        + string.Concat(packages)
                        + (edit.UnsafeReason is null ? "" : $". Unsafe: {edit.UnsafeReason}");
                    var action = CodeAction.Create(
                        title,
                        _ => Task.FromResult(SourceChange.Apply(fix.Solution, edit.Changes)),
                        key
                    );
                    context.RegisterCodeFix(action, diagnostic);
                }
            }
        }
    }

    /// <summary>Returns the first safe edit for a diagnostic, or else the first that needs no choice of the owner; otherwise null.</summary>
    internal async Task<CodeEdit?> FindEditAsync(FixContext context)
    {
        CodeEdit? refused = null;
        var candidates = await CreateEditsAsync(context).ConfigureAwait(false);
        foreach (
            var candidate in candidates.Where(edit => edit?.IsAlternative != true).OrderBy(edit => edit?.UnsafeReason is not null)
        )
        {
            var edit = await CheckAsync(candidate, context).ConfigureAwait(false);
            if (edit is { Refusal: null })
            {
                return edit;
            }

            refused ??= edit;
        }

        return refused;
    }

    /// <summary>Creates the edits for a diagnostic, in the order of the light bulb menu. Null elements are ignored.</summary>
    private protected abstract ValueTask<CodeEdit?[]> CreateEditsAsync(FixContext context);

    /// <summary>Returns null for an edit that changes nothing or a generated file, and a refusal for one that adds a compiler error.</summary>
    internal static async Task<CodeEdit?> CheckAsync(CodeEdit? edit, FixContext context)
    {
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

        var helpers = edit.Changes.Select(change => change.Helper?.Name).OfType<string>().ToList();
        var changed = SourceChange.Apply(context.Solution, edit.Changes);
        var projects = changed.GetChanges(context.Solution).GetProjectChanges();
        foreach (var id in projects.SelectMany(project => project.GetChangedDocuments().Concat(project.GetAddedDocuments())))
        {
            var before = await GetErrorsAsync(context.Solution.GetDocument(id), context.CancellationToken).ConfigureAwait(false);
            var after = await GetErrorsAsync(changed.GetDocument(id), context.CancellationToken).ConfigureAwait(false);
            if (
                after.Find(error => !(edit.UsesMissingCode && IsExpected(error)) && Count(after, error) > Count(before, error)) is
                { } added
            )
            {
                return CodeEdit.Refuse(
                    $"The edit would not compile ({added.Id} in {changed.GetDocument(id)!.Name}). If packages are missing or old, restore or update them."
                );
            }
        }

        var doubt = edit
            .Changes.OfType<NewPackage>()
            .Select(package =>
                new ProjectFiles(context.Solution.GetProject(package.Project)!).CanChange
                    ? package.UnsafeReason
                    : $"You must add the package {package.Id} {package.Version}."
            )
            .FirstOrDefault(reason => reason is not null);
        return doubt is null ? edit : edit with { UnsafeReason = $"{doubt} {edit.UnsafeReason}".TrimEnd() };

        static int Count(List<Diagnostic> errors, Diagnostic error) => errors.Count(other => other.Id == error.Id);

        // A missing type causes further errors in a helper class, but no ambiguity.
        bool IsExpected(Diagnostic error) =>
            MissingSymbolErrors.Contains(error.Id)
            || (
                error.Id != AmbiguousNameError
                && error
                    .Location.SourceTree!.GetRoot()
                    .FindNode(error.Location.SourceSpan)
                    .FirstAncestorOrSelf<ClassDeclarationSyntax>()
                    is { } type
                && helpers.Contains(type.Identifier.ValueText)
            );
    }

    private static async Task<List<Diagnostic>> GetErrorsAsync(Document? document, CancellationToken cancellationToken)
    {
        var model = document is null ? null : await document.GetSemanticModelAsync(cancellationToken).ConfigureAwait(false);
        return model
            ?.GetDiagnostics(cancellationToken: cancellationToken)
            .Where(d => d.Severity == DiagnosticSeverity.Error)
            .ToList()
            ?? [];
    }
}
