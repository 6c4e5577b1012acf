namespace SpofAnalyzers.Rules;

/// <summary>SPOF2010: Reports a Cosmos DB client that is limited to one endpoint and so cannot use other regions.</summary>
internal sealed class PinnedCosmosRegionRule() : OperationRule(Rule)
{
    private const string LimitToEndpointName = "LimitToEndpoint";

    private const string FixText =
        "Remove the setting. List preferred regions if their order matters. Use the setting only for the emulator.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.PinnedCosmosRegion,
        DiagnosticSeverity.Warning,
        "Cosmos DB client is pinned to one region or endpoint",
        "'{0}' pins the Cosmos DB client to one endpoint.\nThe client does not follow a regional failover of the account.\nRemove the setting.",
        "A Cosmos DB client that is limited to its endpoint does not discover the account's other regions, so it cannot fail over."
    );

    public override IReadOnlyList<string> AssignedMemberNames => [LimitToEndpointName];

    public override IReadOnlyList<string> CalledMethodNames => ["WithLimitToEndpoint", LimitToEndpointName];

    public override IReadOnlyList<string> TriggerAssemblies =>
        ["Microsoft.Azure.Cosmos.Client", "Microsoft.EntityFrameworkCore.Cosmos"];

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            !EnablesLimitToEndpoint(operation, context)
            || DevelopmentOnlyCode.IsDevelopmentOnly(operation)
            || IsForEmulator(operation, cancellationToken)
        )
        {
            return null;
        }

        return CreateFinding(
            operation is IInvocationOperation ? operation.GetNameLocation() : operation.Syntax.GetLocation(),
            FixText,
            LimitToEndpointName
        );
    }

    private static bool EnablesLimitToEndpoint(IOperation operation, FactContext context) =>
        operation switch
        {
            ISimpleAssignmentOperation { Target: IPropertyReferenceOperation target, Value: var value } => context.IsType(
                target.Property.ContainingType,
                "Microsoft.Azure.Cosmos.CosmosClientOptions"
            ) && IsConstantTrue(value),
            IInvocationOperation { TargetMethod.ContainingType: var type, Arguments: [{ Value: var value }] } => IsCosmosBuilder(
                type,
                context
            ) && IsConstantTrue(value),
            _ => false,
        };

    private static bool IsCosmosBuilder(INamedTypeSymbol type, FactContext context) =>
        context.IsType(type, "Microsoft.Azure.Cosmos.Fluent.CosmosClientBuilder")
        || context.IsType(type, "Microsoft.EntityFrameworkCore.Infrastructure.CosmosDbContextOptionsBuilder");

    private static bool IsConstantTrue(IOperation value) =>
        value.UnwrapConversionsAndAwaits().ConstantValue is { HasValue: true, Value: true };

    /// <summary>
    /// Returns true if the enclosing member mentions the emulator or the local machine, or the file customizes certificate
    /// validation. The emulator has only one endpoint, and its options are usually set separately from its address.
    /// </summary>
    private static bool IsForEmulator(IOperation operation, CancellationToken cancellationToken)
    {
        var member = operation.Syntax.FirstAncestorOrSelf<MemberDeclarationSyntax>();
        if (
            member is not null
            && TextSearch.FindPositions("emulator", member.SyntaxTree, cancellationToken).Any(member.FullSpan.Contains)
        )
        {
            return true;
        }

        var customizesCertificateValidation = IdentifierSearch
            .FindIdentifiers("ServerCertificateCustomValidationCallback", operation.Syntax.SyntaxTree, cancellationToken)
            .Any();
        return customizesCertificateValidation || LocalhostDetector.IsLocalhostInEnclosingMember(operation);
    }
}
