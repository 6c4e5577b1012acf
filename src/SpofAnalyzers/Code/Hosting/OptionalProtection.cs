namespace SpofAnalyzers.Code;

/// <summary>Represents protection that startup code may skip, such as retries that a setting turns on.</summary>
/// <param name="Registrations">The setup calls that need the protection.</param>
/// <param name="Calls">The setup calls that give the protection. One of them is enough.</param>
internal sealed record OptionalProtection(IReadOnlyList<SyntaxNode> Registrations, IReadOnlyList<SyntaxNode> Calls)
{
    /// <summary>
    /// Returns null if there are no calls, or if one runs whenever a registration does. Also returns null in a build, which
    /// does not know the settings of a deployment.
    /// </summary>
    public static OptionalProtection? Find(
        IEnumerable<SyntaxNode> registrations,
        IReadOnlyList<SyntaxNode> calls,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (!context.IsScan || calls.Count == 0)
        {
            return null;
        }

        var exposed = registrations.Where(registration => calls.All(call => MayBeSkipped(call, registration))).ToList();
        return exposed.Count > 0 ? new(exposed, calls) : null;

        bool MayBeSkipped(SyntaxNode call, SyntaxNode registration)
        {
            var paths = new FlowSearch<SyntaxNode>([call], node => FindCallers(node, registration));
            return IsOutsideLibrary(call) || paths.Any(node => HasOwnCondition(node, registration)) != false;
        }

        // Another host of the library may lack the call.
        bool IsOutsideLibrary(SyntaxNode call) =>
            context
                .Sources.OtherCompilations.Except(context.Sources.ReferencedCompilations)
                .Any(project => project.ContainsSyntaxTree(call.SyntaxTree));

        IEnumerable<SyntaxNode> FindCallers(SyntaxNode node, SyntaxNode registration) =>
            node.Ancestors()
                .TakeWhile(ancestor => !ancestor.Contains(registration))
                .Select(GetFunctionName)
                .OfType<string>()
                .Take(1)
                .SelectMany(name => CallSearch.FindMentions(name, context, cancellationToken));
    }

    private static string? GetFunctionName(SyntaxNode node) =>
        node switch
        {
            MethodDeclarationSyntax method => method.Identifier.ValueText,
            LocalFunctionStatementSyntax function => function.Identifier.ValueText,
            _ => null,
        };

    /// <summary>Returns true if a branch or an early return applies to a node, but not to the registration.</summary>
    private static bool HasOwnCondition(SyntaxNode node, SyntaxNode registration) =>
        node.AncestorsAndSelf()
            .TakeWhile(part => part is not MemberDeclarationSyntax && !part.Contains(registration))
            .Any(part =>
                RegistrationConditions.IsBranch(part) || RegistrationConditions.IsBranch(part.Parent!) || FollowsReturn(part)
            );

    private static bool FollowsReturn(SyntaxNode statement) =>
        statement.Parent is BlockSyntax block
        && block
            .Statements.TakeWhile(earlier => earlier != statement)
            .Where(earlier => earlier is IfStatementSyntax or SwitchStatementSyntax)
            .SelectMany(branch => branch.DescendantNodes(node => node is not AnonymousFunctionExpressionSyntax))
            .Any(node => node is ReturnStatementSyntax);
}
