using Microsoft.CodeAnalysis.CodeActions;

namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Fixes all places that offer the same fix, in one pass over each document. Who asks names the fix by the key that one place offers.
/// <c>dotnet format</c> takes the first place of its list and has no key when that one cannot be fixed; here the first place that has one decides,
/// so that one unfixable place does not keep all others from being fixed.
/// </summary>
internal sealed class FixAllPlaces : FixAllProvider
{
    /// <summary>The key of a fix that is right for the place where it was chosen only. Chosen for all places, it stands for the fix that can be repeated.</summary>
    public const string OnePlace = "one place";

    private static readonly FixAllProvider Batch = WellKnownFixAllProviders.BatchFixer;

    public static FixAllPlaces Instance { get; } = new();

    public override IEnumerable<FixAllScope> GetSupportedFixAllScopes() => Batch.GetSupportedFixAllScopes();

    public override async Task<CodeAction?> GetFixAsync(FixAllContext fixAllContext)
    {
        if (IsRepeatable(fixAllContext.CodeActionEquivalenceKey))
        {
            return await Batch.GetFixAsync(fixAllContext).ConfigureAwait(false);
        }

        return await FirstKeyAsync(fixAllContext).ConfigureAwait(false) is { } key
            ? await Batch.GetFixAsync(WithKey(fixAllContext, key)).ConfigureAwait(false)
            : null;
    }

    private static bool IsRepeatable(string? key) => key is not null and not OnePlace;

    private static async Task<string?> FirstKeyAsync(FixAllContext context)
    {
        foreach (var diagnostic in await DiagnosticsAsync(context).ConfigureAwait(false))
        {
            if (context.Solution.GetDocument(diagnostic.Location.SourceTree) is not { } document)
            {
                continue;
            }

            var keys = new List<string?>();
            var offer = new CodeFixContext(
                document,
                diagnostic,
                (action, _) => keys.Add(action.EquivalenceKey),
                context.CancellationToken
            );
            await context.CodeFixProvider.RegisterCodeFixesAsync(offer).ConfigureAwait(false);
            if (keys.Find(IsRepeatable) is { } key)
            {
                return key;
            }
        }

        return null;
    }

    /// <summary>What is reported in the scope that was asked for.</summary>
    public static async Task<IEnumerable<Diagnostic>> DiagnosticsAsync(FixAllContext context)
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

    private static FixAllContext WithKey(FixAllContext context, string key)
    {
        var diagnostics = new SameDiagnostics(context);
        return context.Document is { } document
            ? new FixAllContext(
                document,
                context.CodeFixProvider,
                context.Scope,
                key,
                context.DiagnosticIds,
                diagnostics,
                context.CancellationToken
            )
            : new FixAllContext(
                context.Project,
                context.CodeFixProvider,
                context.Scope,
                key,
                context.DiagnosticIds,
                diagnostics,
                context.CancellationToken
            );
    }

    private sealed class SameDiagnostics(FixAllContext context) : FixAllContext.DiagnosticProvider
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
