namespace SpofAnalyzers.CodeFixes;

/// <summary>The base class of code fixes that remove a setting to restore its default.</summary>
/// <param name="rule">The ID of the rule.</param>
/// <param name="title">The title of the code action.</param>
public abstract class SettingRemovalCodeFix(string rule, string title) : SpofCodeFix(rule)
{
    protected sealed override Task RegisterFixesForDiagnosticAsync(
        CodeFixContext context,
        Diagnostic diagnostic,
        SyntaxNode root,
        SyntaxNode node
    )
    {
        var setting = node.FirstAncestorOrSelf<ExpressionSyntax>(n =>
            n is AssignmentExpressionSyntax or InvocationExpressionSyntax
        );
        if (setting is not null && SettingRemover.RemoveSetting(root, setting) is { } rootWithoutSetting)
        {
            RegisterFix(context, diagnostic, title, () => rootWithoutSetting);
        }

        return Task.CompletedTask;
    }
}
