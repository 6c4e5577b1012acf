namespace SpofAnalyzers.Code;

/// <summary>Inspects the conditions under which startup code registers a service.</summary>
internal static class RegistrationConditions
{
    /// <summary>Returns true if a node is inside any branch, so that another arm may register something else.</summary>
    public static bool IsConditional(SyntaxNode node) =>
        node.AncestorsAndSelf().TakeWhile(n => n is not MemberDeclarationSyntax).Any(IsBranch);

    /// <summary>Returns true for a node whose content runs only under a condition.</summary>
    public static bool IsBranch(SyntaxNode node) =>
        node
            is IfStatementSyntax
                or ElseClauseSyntax
                or SwitchSectionSyntax
                or ConditionalExpressionSyntax
                or SwitchExpressionArmSyntax;

    /// <summary>Returns true if a node runs only when an in-memory option is selected.</summary>
    /// <remarks>Examples are <c>if (options.UseInMemory)</c> and <c>case StorageEngine.InMemory</c>.</remarks>
    public static bool IsGuardedByInMemoryOption(SyntaxNode node)
    {
        for (
            var (child, parent) = (node, node.Parent);
            parent is not null and not MemberDeclarationSyntax;
            (child, parent) = (parent, parent.Parent)
        )
        {
            SyntaxNode? condition = parent switch
            {
                IfStatementSyntax branch when child == branch.Statement => branch.Condition,
                ConditionalExpressionSyntax choice when child == choice.WhenTrue => choice.Condition,
                SwitchSectionSyntax section => section.Labels.First(),
                SwitchExpressionArmSyntax arm => arm.Pattern,
                _ => null,
            };
            if (condition is not null && MentionsInMemory(condition))
            {
                return true;
            }
        }

        return false;
    }

    private static bool MentionsInMemory(SyntaxNode condition) =>
        condition.DescendantTokens().Any(t => t.ValueText.IndexOf("InMemory", StringComparison.OrdinalIgnoreCase) >= 0);

    /// <summary>Returns true inside <c>if (!env.IsProduction())</c> or the else arm of <c>if (env.IsProduction())</c>.</summary>
    public static bool IsInNonProductionBranch(SyntaxNode node) =>
        node.Ancestors()
            .OfType<IfStatementSyntax>()
            .Any(branch =>
            {
                var isInThenBranch = branch.Statement.Contains(node);
                var condition = isInThenBranch ? (branch.Condition as PrefixUnaryExpressionSyntax)?.Operand : branch.Condition;
                return condition is InvocationExpressionSyntax call && SyntaxNameIndex.GetSimpleName(call) == "IsProduction";
            });
}
