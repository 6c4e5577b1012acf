namespace SpofAnalyzers.Rules;

/// <summary>Reports SPOF2003 for a context of Entity Framework 6, whose default execution strategy does not retry.</summary>
internal sealed class EntityFramework6WithoutRetryRule() : TypeRule(DatabaseWithoutRetryRule.Rule)
{
    private const string Namespace = "System.Data.Entity";

    private const string FixText =
        "Set a retrying execution strategy in a 'DbConfiguration'. Then run each transaction that the code begins inside it.";

    private static readonly string[] StrategyNames = ["SetExecutionStrategy", "ExecutionStrategyResolver"];

    public override IReadOnlyList<string> BaseTypeNames => ["DbContext"];

    public override RuleFinding? AnalyzeType(INamedTypeSymbol type, FactContext context, CancellationToken cancellationToken)
    {
        if (
            type.IsAbstract
            || !IsEntityFramework6(type, context, cancellationToken)
            || CompilationIdentifiers.Get(context).ContainsAny(StrategyNames, cancellationToken)
            || MigrationPrograms.IsMigrationProgram(context, cancellationToken)
        )
        {
            return null;
        }

        const string Problem = "does not retry transient faults";
        return CreateFinding(type.Locations[0], FixText, type.Name, Problem, "database", "Set a retrying execution strategy")
            .WithProperty(FindingKeys.DependencyKind, "database")
            .WithClient(type.Name, type.Name);
    }

    private bool IsEntityFramework6(INamedTypeSymbol type, FactContext context, CancellationToken cancellationToken)
    {
        while (type.BaseType is { } baseType && !BaseTypeNames.Contains(baseType.Name))
        {
            type = baseType;
        }

        return type switch
        {
            { BaseType.TypeKind: TypeKind.Error, DeclaringSyntaxReferences: [var declaration, ..] } => UnboundNameMatcher
                .CreateIfEnabled(context, cancellationToken)
                ?.IsLibraryReferenced([], [Namespace], CodeAccessLog.ReadSyntax(declaration, cancellationToken)) == true,
            _ => type.BaseType?.ContainingNamespace.ToDisplayString() == Namespace,
        };
    }
}
