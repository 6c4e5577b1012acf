namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3017: Reports a provider that is selected at random when a failed call is not retried with another provider. This looks
/// like redundancy, but an outage of any provider fails its share of the calls.
/// </summary>
internal sealed class Spof3017() : OperationRule(Rule)
{
    private const string FixText = "Try the next provider when a call fails. Use the random number only to order the providers.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        "SPOF3017",
        DiagnosticSeverity.Warning,
        "Provider is selected at random without failover",
        "A random number selects the provider for '{0}', without failover. An outage of any provider fails its share of the calls. Try the next provider when a call fails.",
        "Several providers are redundant only if a call that fails at one of them is repeated at another."
    );

    public override IReadOnlyList<string> CalledMethodNames => ["Next", "NextDouble", "NextSingle", "GetInt32"];

    public override bool MayApplyToNode(SyntaxNode node, FactContext context, CancellationToken cancellationToken)
    {
        var fileWords = FileWordFilter.Get(node.SyntaxTree, cancellationToken);
        return fileWords.MayMention("Random") || fileWords.MayMention("RandomNumberGenerator");
    }

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (operation is not IInvocationOperation call || !IsRandomNumberGenerator(call.TargetMethod.ContainingType, context))
        {
            return null;
        }

        var randomlyChosenOperations = new FlowSearch<IOperation>([call], GetDependentOperations).GetNodes();
        var finder = new ProviderCallFinder(context, cancellationToken);
        var remoteCall = randomlyChosenOperations
            .Select(finder.FindCallWithoutFailover)
            .FirstOrDefault(found => found is not null);
        if (remoteCall is null || DevelopmentOnlyCode.IsDevelopmentOnly(call))
        {
            return null;
        }

        return CreateFinding(call.GetNameLocation(), FixText, remoteCall.TargetMethod.Name)
            .WithAdditionalLocations(remoteCall.GetNameLocation());
    }

    private static bool IsRandomNumberGenerator(INamedTypeSymbol type, FactContext context) =>
        context.IsType(type, "System.Random") || context.IsType(type, "System.Security.Cryptography.RandomNumberGenerator");

    /// <summary>Returns the operations whose result or selected branch depends on the value.</summary>
    private static IEnumerable<IOperation> GetDependentOperations(IOperation value) =>
        value.Parent switch
        {
            IConversionOperation or IBinaryOperation or IUnaryOperation or IArrayElementReferenceOperation => [value.Parent],
            IConditionalOperation choice when choice.Condition == value => [choice],
            ISwitchOperation or ISwitchExpressionOperation => [value.Parent],
            IArgumentOperation { Parent: IPropertyReferenceOperation indexer } => [indexer],
            IArgumentOperation { Parent: IInvocationOperation query } when IsLinq(query) => [query],
            IReturnOperation { Parent.Parent: IAnonymousFunctionOperation key }
                when key.GetReceivingCall() is { } query && IsLinq(query) => [query],
            IVariableInitializerOperation { Parent: IVariableDeclaratorOperation local } => ValueFlow.FindReads(
                local.Symbol,
                value
            ),
            _ => [],
        };

    private static bool IsLinq(IInvocationOperation call) =>
        call.TargetMethod.ContainingType.HasFullName("System.Linq.Enumerable");
}
