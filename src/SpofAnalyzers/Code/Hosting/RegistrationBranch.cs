namespace SpofAnalyzers.Code;

/// <summary>Branches of start-up code that choose between registrations.</summary>
internal static class RegistrationBranch
{
    /// <summary>True inside any branch, so that another arm may register something else.</summary>
    public static bool IsConditional(SyntaxNode node) =>
        node.AncestorsAndSelf()
            .TakeWhile(n => n is not MemberDeclarationSyntax)
            .Any(n =>
                n
                    is IfStatementSyntax
                        or ElseClauseSyntax
                        or SwitchSectionSyntax
                        or ConditionalExpressionSyntax
                        or SwitchExpressionArmSyntax
            );

    /// <summary>True where a flag asks for memory by name (<c>if (options.UseInMemory)</c>, <c>case StorageEngine.InMemory</c>): an option, not a decision.</summary>
    public static bool AsksForMemory(SyntaxNode node)
    {
        for (
            var (child, parent) = (node, node.Parent);
            parent is not null and not MemberDeclarationSyntax;
            (child, parent) = (parent, parent.Parent)
        )
        {
            SyntaxNode? question = parent switch
            {
                IfStatementSyntax branch when child == branch.Statement => branch.Condition,
                ConditionalExpressionSyntax choice when child == choice.WhenTrue => choice.Condition,
                SwitchSectionSyntax section => section.Labels.First(),
                SwitchExpressionArmSyntax arm => arm.Pattern,
                _ => null,
            };
            if (
                question?.DescendantTokens().Any(t => t.ValueText.IndexOf("InMemory", StringComparison.OrdinalIgnoreCase) >= 0)
                == true
            )
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>True in the arm that production does not take: behind <c>!env.IsProduction()</c>, or the other one of <c>env.IsProduction()</c>.</summary>
    public static bool IsOutsideOfProduction(SyntaxNode node) =>
        node.Ancestors()
            .OfType<IfStatementSyntax>()
            .Any(branch =>
                (branch.Statement.Contains(node) ? (branch.Condition as PrefixUnaryExpressionSyntax)?.Operand : branch.Condition)
                    is InvocationExpressionSyntax question
                && TreeNames.NameOf(question) == "IsProduction"
            );
}
