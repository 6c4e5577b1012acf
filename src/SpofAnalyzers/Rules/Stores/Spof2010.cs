namespace SpofAnalyzers.Rules;

/// <summary>SPOF2010: Reports a Cosmos DB client that is limited to one endpoint and so cannot use other regions.</summary>
internal sealed class Spof2010() : OperationRule(Rule)
{
    private const string Setting = "LimitToEndpoint";

    private const string Fix =
        "Remove the setting. List preferred regions if their order matters. Use the setting only for the emulator.";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF2010",
        DiagnosticSeverity.Warning,
        "Cosmos DB client is pinned to one region or endpoint",
        "'{0}' pins the Cosmos DB client to one endpoint. The client does not follow a regional failover of the account. Remove the setting.",
        "A Cosmos DB client that is limited to its endpoint does not discover the account's other regions, so it cannot fail over."
    );

    public override IReadOnlyList<string> Assignments => [Setting];

    public override IReadOnlyList<string> Calls => ["WithLimitToEndpoint", Setting];

    public override IReadOnlyList<string> Assemblies => ["Microsoft.Azure.Cosmos.Client", "Microsoft.EntityFrameworkCore.Cosmos"];

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (!IsLimit(operation, context) || DevelopmentOnly.Covers(operation) || IsForEmulator(operation, cancellationToken))
        {
            return null;
        }

        return Finding(
            operation is IInvocationOperation ? operation.NameLocation() : operation.Syntax.GetLocation(),
            Fix,
            Setting
        );
    }

    private static bool IsLimit(IOperation operation, FactContext context) =>
        operation switch
        {
            ISimpleAssignmentOperation { Target: IPropertyReferenceOperation target, Value: var value } => context.Is(
                target.Property.ContainingType,
                "Microsoft.Azure.Cosmos.CosmosClientOptions"
            ) && IsTrue(value),
            IInvocationOperation { TargetMethod: { ContainingType: var type }, Arguments: [{ Value: var value }] } => (
                context.Is(type, "Microsoft.Azure.Cosmos.Fluent.CosmosClientBuilder")
                || context.Is(type, "Microsoft.EntityFrameworkCore.Infrastructure.CosmosDbContextOptionsBuilder")
            ) && IsTrue(value),
            _ => false,
        };

    private static bool IsTrue(IOperation value) => value.Core().ConstantValue is { HasValue: true, Value: true };

    /// <summary>
    /// Returns true if the enclosing member mentions the emulator or the local machine, or the file customizes certificate
    /// validation. The emulator has only one endpoint, and its options are usually set separately from its address.
    /// </summary>
    private static bool IsForEmulator(IOperation operation, CancellationToken cancellationToken) =>
        operation
            .Syntax.FirstAncestorOrSelf<MemberDeclarationSyntax>()
            ?.ToFullString()
            .IndexOf("emulator", StringComparison.OrdinalIgnoreCase) >= 0
        || NameMentions
            .MentionsOfName("ServerCertificateCustomValidationCallback", operation.Syntax.SyntaxTree, cancellationToken)
            .Any()
        || ThisMachine.IsNamedAround(operation);
}
