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
        var diagnostics = await SpofFixAllProvider.GetDiagnosticsInScopeAsync(fixAllContext).ConfigureAwait(false);
        var diagnosticsByProject = diagnostics
            .Where(d => d.Location.IsInSource && fixAllContext.DiagnosticIds.Contains(d.Id))
            .Select(d => (Diagnostic: d, Document: fixAllContext.Solution.GetDocument(d.Location.SourceTree)))
            .Where(p => p.Document is not null)
            .ToLookup(p => p.Document!.Project.Id);

        // If the request names neither of the two fixes, apply whichever one each diagnostic offers.
        var equivalenceKey = fixAllContext.CodeActionEquivalenceKey;
        var isKnownKey = equivalenceKey is AddressMovePlanner.MoveToSettingsTitle or AddressMovePlanner.KeepAsDefaultTitle;
        var title = isKnownKey ? equivalenceKey : null;
        var solution = fixAllContext.Solution;
        var plannersByHosts = new Dictionary<string, AddressMovePlanner>();
        foreach (var projectDiagnostics in diagnosticsByProject)
        {
            var project = fixAllContext.Solution.GetProject(projectDiagnostics.Key)!;
            var hosts = await HostProjects.FindAsync(project, cancellationToken).ConfigureAwait(false);
            var hostsKey = string.Join(" ", hosts.Select(host => host.Id.Id));
            if (!plannersByHosts.TryGetValue(hostsKey, out var planner))
            {
                planner = await CreatePlannerAsync([.. hosts.Select(host => solution.GetProject(host.Id)!)], cancellationToken)
                    .ConfigureAwait(false);
                plannersByHosts.Add(hostsKey, planner);
            }

            var diagnosticsByDocument = projectDiagnostics
                .ToLookup(p => p.Document!.Id, p => p.Diagnostic)
                .OrderBy(d => project.GetDocument(d.Key)!.Name, StringComparer.Ordinal);
            foreach (var documentDiagnostics in diagnosticsByDocument)
            {
                var document = project.GetDocument(documentDiagnostics.Key)!;
                if (await document.GetSyntaxRootAsync(cancellationToken).ConfigureAwait(false) is not { } root)
                {
                    continue;
                }

                if (await document.GetSemanticModelAsync(cancellationToken).ConfigureAwait(false) is not { } model)
                {
                    continue;
                }

                var changedRoot = MoveAddresses(root, model, documentDiagnostics, planner, title);
                solution = solution.WithDocumentSyntaxRoot(documentDiagnostics.Key, changedRoot);
            }

            solution = ApplySettingsChanges(solution, hosts[0], planner);
        }

        if (solution == fixAllContext.Solution)
        {
            return null;
        }

        var actionTitle = title ?? AddressMovePlanner.KeepAsDefaultTitle;
        return CodeAction.Create(actionTitle, _ => Task.FromResult(solution), equivalenceKey: actionTitle);
    }

    /// <summary>Creates a planner for code that the specified programs run, with no moves planned yet.</summary>
    public static async Task<AddressMovePlanner> CreatePlannerAsync(List<Project> hosts, CancellationToken cancellationToken)
    {
        // With several hosts, the address stays in the code as their common default.
        var settingsFile = hosts is [var host] ? AppSettingsEditor.FindSettingsDocument(host) : null;
        var settingsText = settingsFile is null ? null : await settingsFile.GetTextAsync(cancellationToken).ConfigureAwait(false);
        var canChangeSettings = AppSettingsEditor.CanChangeSettings(hosts[0]);
        var reservedKeys = await AppSettingsEditor
            .GetReservedKeysAsync(hosts, settingsFile, cancellationToken)
            .ConfigureAwait(false);
        var compilation = await hosts[0].GetCompilationAsync(cancellationToken).ConfigureAwait(false);
        return new(settingsText, canChangeSettings, reservedKeys, compilation);
    }

    /// <summary>Returns the solution with the moved addresses written to the project's <c>appsettings.json</c>.</summary>
    public static Solution ApplySettingsChanges(Solution solution, Project project, AddressMovePlanner planner)
    {
        if (AppSettingsEditor.FindSettingsDocument(project) is not { } file || !file.TryGetText(out var originalText))
        {
            return solution;
        }

        if (planner.SettingsText is not { } settings || settings == originalText)
        {
            return solution;
        }

        return solution.WithAdditionalDocumentText(file.Id, settings);
    }

    private static SyntaxNode MoveAddresses(
        SyntaxNode root,
        SemanticModel model,
        IEnumerable<Diagnostic> diagnostics,
        AddressMovePlanner planner,
        string? title
    )
    {
        var moves = diagnostics.OrderBy(diagnostic => diagnostic.Location.SourceSpan.Start).Select(PlanMove);
        return AddressMove.Apply(root, [.. moves.OfType<AddressMove>()]);

        AddressMove? PlanMove(Diagnostic diagnostic)
        {
            var node = root.FindNode(diagnostic.Location.SourceSpan, getInnermostNodeForTie: true);
            return planner.PlanMove(diagnostic, node, model, title);
        }
    }
}
