using Microsoft.CodeAnalysis.CodeActions;
using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Fixes SPOF1001 and SPOF1002 by reading the address from configuration. The address moves to <c>appsettings.json</c> if that is
/// an additional file that the host can write. Otherwise, it stays in the code as the default, which preserves the behavior.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(HardCodedEndpointCodeFix))]
public sealed class HardCodedEndpointCodeFix() : SpofCodeFix(RuleIds.HardCodedEndpoint, RuleIds.FixedIpAddress)
{
    public override FixAllProvider? GetFixAllProvider() => AddressFixAllProvider.Instance;

    protected override async Task RegisterFixesForDiagnosticAsync(
        CodeFixContext context,
        Diagnostic diagnostic,
        SyntaxNode root,
        SyntaxNode node
    )
    {
        var hosts = await HostProjects.FindAsync(context.Document.Project, context.CancellationToken).ConfigureAwait(false);
        var planner = await AddressFixAllProvider.CreatePlannerAsync(hosts, context.CancellationToken).ConfigureAwait(false);
        if (
            await context.Document.GetSemanticModelAsync(context.CancellationToken).ConfigureAwait(false) is { } model
            && planner.PlanMove(diagnostic, node, model) is { } move
        )
        {
            var solution = context.Document.WithSyntaxRoot(AddressMove.Apply(root, [move])).Project.Solution;
            var changed = AddressFixAllProvider.ApplySettingsChanges(solution, hosts[0], planner);
            context.RegisterCodeFix(CodeAction.Create(move.Title, _ => Task.FromResult(changed), move.Title), diagnostic);
        }
    }
}
