using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.Text;
using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Applies the same fix to all diagnostics that offer it, in one pass over each document. The caller identifies the fix by its
/// equivalence key. <c>dotnet format</c> takes the key from its first diagnostic and passes none if that one has no fix. In that
/// case the first fix that supports Fix All ("repeatable") is used, so that one unfixable diagnostic does not block the others.
/// </summary>
internal sealed class SpofFixAllProvider : FixAllProvider
{
    /// <summary>
    /// The key of a fix that must not be applied in bulk. Fix All with this key applies the repeatable fix instead.
    /// </summary>
    public const string SingleUseEquivalenceKey = "one place";

    /// <summary>
    /// The key of every repeatable fix. It does not name the rule, because <c>dotnet format</c> can take it from a diagnostic of
    /// another rule of the same provider (SDK 10.0.401).
    /// </summary>
    public const string RepeatableEquivalenceKey = "all places";

    private static readonly FixAllProvider BatchFixer = WellKnownFixAllProviders.BatchFixer;

    public static SpofFixAllProvider Instance { get; } = new();

    public override IEnumerable<FixAllScope> GetSupportedFixAllScopes() => BatchFixer.GetSupportedFixAllScopes();

    public override async Task<CodeAction?> GetFixAsync(FixAllContext fixAllContext)
    {
        var actions = await FindActionsAsync(fixAllContext).ConfigureAwait(false);
        var key = IsRepeatable(fixAllContext.CodeActionEquivalenceKey)
            ? fixAllContext.CodeActionEquivalenceKey
            : actions.Select(action => action.EquivalenceKey).FirstOrDefault(IsRepeatable);
        actions = actions.FindAll(action => action.EquivalenceKey == key);
        if (key is null || actions.Count == 0)
        {
            return null;
        }

        return CodeAction.Create(
            actions[0].Title,
            token => ApplyAsync(WithEquivalenceKey(fixAllContext, key), actions, token),
            key
        );
    }

    private static bool IsRepeatable(string? key) => key is not null and not SingleUseEquivalenceKey;

    private static async Task<List<CodeAction>> FindActionsAsync(FixAllContext context)
    {
        var actions = new List<CodeAction>();
        foreach (var diagnostic in await GetDiagnosticsInScopeAsync(context).ConfigureAwait(false))
        {
            if (context.Solution.GetDocument(diagnostic.Location.SourceTree) is { } document)
            {
                var codeFixContext = new CodeFixContext(
                    document,
                    diagnostic,
                    (action, _) => actions.Add(action),
                    context.CancellationToken
                );
                await context.CodeFixProvider.RegisterCodeFixesAsync(codeFixContext).ConfigureAwait(false);
            }
        }

        return actions;
    }

    /// <summary>
    /// Applies the actions. The batch fixer merges only source changes, so configuration changes are merged here.
    /// </summary>
    private static async Task<Solution> ApplyAsync(
        FixAllContext context,
        List<CodeAction> actions,
        CancellationToken cancellationToken
    )
    {
        var original = context.Solution;
        var changes = new Dictionary<TextDocument, HashSet<TextChange>>();
        foreach (var action in actions)
        {
            var changed = await GetChangedSolutionAsync(action, cancellationToken).ConfigureAwait(false) ?? original;
            var projectChanges = changed.GetChanges(original).GetProjectChanges();
            var changedFileIds = projectChanges.SelectMany(project => project.GetChangedAdditionalDocuments());
            foreach (var id in changedFileIds)
            {
                var file = original.GetAdditionalDocument(id)!;
                var before = await file.GetTextAsync(cancellationToken).ConfigureAwait(false);
                var after = await changed.GetAdditionalDocument(id)!.GetTextAsync(cancellationToken).ConfigureAwait(false);
                changes.GetOrAddNew(file).UnionWith(after.GetTextChanges(before));
            }
        }

        var batch = await BatchFixer.GetFixAsync(context).ConfigureAwait(false);
        var solution = await GetChangedSolutionAsync(batch, cancellationToken).ConfigureAwait(false) ?? original;
        foreach (var file in changes.Keys)
        {
            var text = await file.GetTextAsync(cancellationToken).ConfigureAwait(false);
            solution = solution.WithAdditionalDocumentText(
                file.Id,
                text.WithChanges(changes[file].OrderBy(change => change.Span))
            );
        }

        return solution;
    }

    private static async Task<Solution?> GetChangedSolutionAsync(CodeAction? action, CancellationToken cancellationToken)
    {
        if (action is null)
        {
            return null;
        }

        var operations = await action.GetOperationsAsync(cancellationToken).ConfigureAwait(false);
        return operations.OfType<ApplyChangesOperation>().FirstOrDefault()?.ChangedSolution;
    }

    /// <summary>Returns the diagnostics in the requested Fix All scope.</summary>
    public static async Task<IEnumerable<Diagnostic>> GetDiagnosticsInScopeAsync(FixAllContext context)
    {
        if (context.Scope != FixAllScope.Solution)
        {
            return context.Document is { } document && context.Scope != FixAllScope.Project
                ? await context.GetDocumentDiagnosticsAsync(document).ConfigureAwait(false)
                : await context.GetAllDiagnosticsAsync(context.Project).ConfigureAwait(false);
        }

        var all = new List<Diagnostic>();
        foreach (var project in context.Solution.Projects)
        {
            all.AddRange(await context.GetAllDiagnosticsAsync(project).ConfigureAwait(false));
        }

        return all;
    }

    private static FixAllContext WithEquivalenceKey(FixAllContext context, string key)
    {
        var diagnostics = new ForwardingDiagnosticProvider(context);
        if (context.Document is { } document)
        {
            return new FixAllContext(
                document,
                context.CodeFixProvider,
                context.Scope,
                key,
                context.DiagnosticIds,
                diagnostics,
                context.CancellationToken
            );
        }

        return new FixAllContext(
            context.Project,
            context.CodeFixProvider,
            context.Scope,
            key,
            context.DiagnosticIds,
            diagnostics,
            context.CancellationToken
        );
    }

    private sealed class ForwardingDiagnosticProvider(FixAllContext context) : FixAllContext.DiagnosticProvider
    {
        public override async Task<IEnumerable<Diagnostic>> GetAllDiagnosticsAsync(
            Project project,
            CancellationToken cancellationToken
        ) => await context.GetAllDiagnosticsAsync(project).ConfigureAwait(false);

        public override async Task<IEnumerable<Diagnostic>> GetDocumentDiagnosticsAsync(
            Document document,
            CancellationToken cancellationToken
        ) => await context.GetDocumentDiagnosticsAsync(document).ConfigureAwait(false);

        public override async Task<IEnumerable<Diagnostic>> GetProjectDiagnosticsAsync(
            Project project,
            CancellationToken cancellationToken
        ) => await context.GetProjectDiagnosticsAsync(project).ConfigureAwait(false);
    }
}
