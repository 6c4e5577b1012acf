namespace SpofAnalyzers.CodeFixes;

/// <summary>A fix that takes one setting out, so that the default holds again.</summary>
/// <param name="rule">Id of the rule.</param>
/// <param name="title">What the lightbulb says.</param>
public abstract class SettingRemovalCodeFix(string rule, string title) : SpofCodeFix(rule)
{
    protected sealed override Task OfferAsync(CodeFixContext context, Diagnostic diagnostic, SyntaxNode root, SyntaxNode node)
    {
        var setting = node.FirstAncestorOrSelf<ExpressionSyntax>(n =>
            n is AssignmentExpressionSyntax or InvocationExpressionSyntax
        );
        if (setting is not null && SettingRemoval.Without(root, setting) is { } without)
        {
            Offer(context, diagnostic, title, () => without);
        }

        return Task.CompletedTask;
    }
}
