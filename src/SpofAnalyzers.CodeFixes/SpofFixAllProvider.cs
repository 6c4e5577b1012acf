using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis.CodeActions;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Applies all safe edits in a scope.</summary>
/// <remarks>
/// It ignores the requested equivalence key, because <c>dotnet format</c> takes that from its first diagnostic, whose edit may be
/// unsafe or missing. That tool also repeats each request once for each project, and prints "Unable to fix" for each answer
/// without an action (SDK 11.0.100). So a request with nothing new to fix gets an action that changes nothing.
/// </remarks>
internal sealed class SpofFixAllProvider : FixAllProvider
{
    public const string EquivalenceKey = "safe";

    /// <summary>The diagnostics of requests without any safe edit, by the solution in which they had none.</summary>
    private readonly ConditionalWeakTable<Solution, ConcurrentDictionary<Diagnostic, bool>> _refused = new();

    public static SpofFixAllProvider Instance { get; } = new();

    public override async Task<CodeAction?> GetFixAsync(FixAllContext fixAllContext)
    {
        var provider = (SpofCodeFix)fixAllContext.CodeFixProvider;

        // A program reuses the helper classes of its libraries.
        var projects = fixAllContext.Solution.GetProjectDependencyGraph().GetTopologicallySortedProjects().ToList();
        var refused = _refused.GetOrCreateValue(fixAllContext.Solution);
        var diagnostics = (
            from diagnostic in await GetDiagnosticsInScopeAsync(fixAllContext).ConfigureAwait(false)
            let document = fixAllContext.Solution.GetDocument(diagnostic.Location.SourceTree)
            where
                document is not null && provider.FixableDiagnosticIds.Contains(diagnostic.Id) && !refused.ContainsKey(diagnostic)
            orderby projects.IndexOf(document.Project.Id), document.FilePath, diagnostic.Location.SourceSpan
            select (document, diagnostic)
        ).ToList();
        var changes = new List<SourceChange>();
        foreach (var (document, diagnostic) in diagnostics)
        {
            var context = await FixContext
                .CreateAsync(document, diagnostic, fixAllContext.CancellationToken)
                .ConfigureAwait(false);
            var edit = await provider.FindEditAsync(context with { PlannedChanges = changes }).ConfigureAwait(false);
            if (edit is { UnsafeReason: null } && !edit.Changes.Any(change => changes.Exists(change.ConflictsWith)))
            {
                changes.AddRange(edit.Changes);
            }
        }

        if (changes.Count == 0 && diagnostics.Count > 0)
        {
            diagnostics.ForEach(item => refused[item.diagnostic] = true);
            return null;
        }

        var solution = SourceChange.Apply(fixAllContext.Solution, changes);
        return CodeAction.Create("Apply the safe fixes", _ => Task.FromResult(solution), EquivalenceKey);
    }

    private static async Task<IEnumerable<Diagnostic>> GetDiagnosticsInScopeAsync(FixAllContext context)
    {
        if (context is { Scope: FixAllScope.Document, Document: { } document })
        {
            return await context.GetDocumentDiagnosticsAsync(document).ConfigureAwait(false);
        }

        var diagnostics = new List<Diagnostic>();
        foreach (var project in context.Scope == FixAllScope.Solution ? context.Solution.Projects : [context.Project])
        {
            diagnostics.AddRange(await context.GetAllDiagnosticsAsync(project).ConfigureAwait(false));
        }

        return diagnostics;
    }
}
