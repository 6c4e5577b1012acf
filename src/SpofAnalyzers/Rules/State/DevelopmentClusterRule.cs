namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF4007: Reports clustering, storage and reminder providers that are meant for development. They keep essential cluster state
/// in one process, so the cluster fails with that process regardless of the number of nodes.
/// </summary>
internal sealed class DevelopmentClusterRule() : OperationRule(Rule)
{
    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.DevelopmentCluster,
        DiagnosticSeverity.Warning,
        "Cluster runs in development mode",
        "'{0}' {1}.",
        "Development clustering, in-memory storage, in-memory reminders and a single seed node each make a cluster depend on one process."
    );

    public override IReadOnlyList<string> CalledMethodNames => [.. OrleansDevelopmentProviders.MethodNames];

    public override IReadOnlyList<string> AssignedMemberNames => ["SeedNodes"];

    public override RuleFinding? AnalyzeOperation(
        IOperation operation,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        operation switch
        {
            ISimpleAssignmentOperation assignment => AnalyzeAkkaSeedNodes(assignment, context, cancellationToken),
            IInvocationOperation { TargetMethod.ContainingType: var type } call when type.IsInNamespace("Orleans") =>
                AnalyzeOrleansCall(call, context, cancellationToken),
            IInvocationOperation { TargetMethod.ContainingType: var type } call when type.IsInNamespace("Aspire") =>
                AnalyzeAspireCall(call),
            _ => null,
        };

    private RuleFinding? AnalyzeOrleansCall(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        if (OrleansDevelopmentProviders.FindByMethodName(call.TargetMethod.Name) is not { } provider)
        {
            return null;
        }

        if (call.TargetMethod.Name == "UseStaticClustering" && !HasSingleEndpointArgument(call))
        {
            return null;
        }

        if (DevelopmentOnlyCode.IsDevelopmentOnly(call) || RegistrationConditions.IsGuardedByInMemoryOption(call.Syntax))
        {
            return null;
        }

        return MayUseProductionProviderInstead(call, provider, context, cancellationToken)
            ? null
            : CreateProviderFinding(call, provider);
    }

    private static bool MayUseProductionProviderInstead(
        IInvocationOperation call,
        OrleansDevelopmentProvider provider,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        // The last registration wins, so any other provider may replace this one.
        if (!provider.IsRegisteredByName)
        {
            return CallSearch.HasCallWithName(provider.IsProductionMethodName, context, cancellationToken);
        }

        // Grain storage and stream providers coexist under different names.
        if (
            RegistrationConditions.IsConditional(call.Syntax)
            && CallSearch.HasCallWithName(provider.IsProductionMethodName, context, cancellationToken)
        )
        {
            return true;
        }

        return OrleansDevelopmentProviders.MayBeReplacedByProductionProvider(call, provider, context, cancellationToken);
    }

    /// <summary>
    /// Reports a development provider in an Aspire AppHost, unless the call is under a condition. Such a condition usually limits
    /// the call to local runs.
    /// </summary>
    private RuleFinding? AnalyzeAspireCall(IInvocationOperation call)
    {
        if (OrleansDevelopmentProviders.FindByMethodName(call.TargetMethod.Name) is not { } provider)
        {
            return null;
        }

        if (RegistrationConditions.IsConditional(call.Syntax) || DevelopmentOnlyCode.IsDevelopmentOnly(call))
        {
            return null;
        }

        return CreateProviderFinding(call, provider);
    }

    /// <summary>Reports an Akka.NET seed node list that has one entry.</summary>
    private RuleFinding? AnalyzeAkkaSeedNodes(
        ISimpleAssignmentOperation assignment,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            assignment.Target is not IPropertyReferenceOperation { Property.ContainingType: { Name: "ClusterOptions" } type }
            || !type.IsInNamespace("Akka")
        )
        {
            return null;
        }

        if (
            !IsSingleElementCollection(assignment.Value.UnwrapConversionsAndAwaits())
            || DevelopmentOnlyCode.IsDevelopmentOnly(assignment)
        )
        {
            return null;
        }

        if (CallSearch.ContainsAnyIdentifier(context, cancellationToken, "WithClusterBootstrap", "WithAkkaManagement"))
        {
            return null;
        }

        return CreateFinding(
            assignment.Value.Syntax.GetLocation(),
            "List several seed nodes, or discover them with Cluster Bootstrap (package Akka.Management).",
            "SeedNodes",
            "lists a single node. While it is down, no other node can join the cluster. List several seed nodes or use package Akka.Management"
        );
    }

    private RuleFinding CreateProviderFinding(IInvocationOperation call, OrleansDevelopmentProvider provider)
    {
        var providerName = provider.IsRegisteredByName ? OrleansDevelopmentProviders.GetProviderName(call) : null;
        var isCache = providerName is not null && providerName.IndexOf("cache", StringComparison.OrdinalIgnoreCase) >= 0;
        return CreateFinding(call.GetNameLocation(), provider.FixText, call.TargetMethod.Name, provider.ConsequenceText) with
        {
            Caveat = isCache ? "the provider is named like a cache" : null,
            Properties = ImmutableDictionary<string, string?>.Empty.Add("dependencyKind", "cluster"),
        };
    }

    private static bool HasSingleEndpointArgument(IInvocationOperation call) =>
        call.Arguments.Any(a =>
            a.Parameter?.Type is IArrayTypeSymbol && IsSingleElementCollection(a.Value.UnwrapConversionsAndAwaits())
        );

    private static bool IsSingleElementCollection(IOperation value) =>
        value switch
        {
            IArrayCreationOperation { Initializer.ElementValues.Length: 1 } => true,
            _ => value.Syntax is CollectionExpressionSyntax { Elements: [ExpressionElementSyntax] },
        };
}
