namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3011: Reports a vendor SDK client whose built-in retries are disabled or, for SendGrid, never enabled. Every transient
/// fault then fails the call.
/// </summary>
internal sealed class DisabledSdkRetriesRule() : OperationRule(Rule)
{
    private const string FixText = "Keep the client's default retries, or wrap its calls in a resilience pipeline.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.DisabledSdkRetries,
        DiagnosticSeverity.Info,
        "SDK retries are disabled",
        "{0} leaves {1} without retries.\nAny transient fault fails the call.\nEnable the SDK's retries or add a resilience pipeline.",
        "Vendor SDKs include retries that suit their service. Without them or a resilience pipeline, every transient fault reaches the caller."
    );

    public override IReadOnlyList<string> AssignedMemberNames => ["MaxRetries", "MaxErrorRetry", "MaxNetworkRetries"];

    public override IReadOnlyList<string> CreatedTypeNames => ["ClientRetryPolicy", "SendGridClient", "SystemNetHttpClient"];

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        var clientWithoutRetries = operation switch
        {
            ISimpleAssignmentOperation assignment => DescribeRetriesDisabledByAssignment(assignment, context),
            IObjectCreationOperation creation => DescribeRetriesDisabledByConstructor(creation, context),
            _ => null,
        };
        if (clientWithoutRetries is not { } sdk || DevelopmentOnlyCode.IsDevelopmentOnly(operation))
        {
            return null;
        }

        if (PollyWrappedSdkIndex.GetOrCreate(context, cancellationToken).MayContain(sdk.RootNamespace))
        {
            return null;
        }

        return CreateFinding(operation.Syntax.GetLocation(), FixText, sdk.Subject, sdk.Client)
            .WithProperty(FindingKeys.DependencyKind, "sdk")
            .WithClient(sdk.Client);
    }

    private static (string Subject, string Client, string RootNamespace)? DescribeRetriesDisabledByAssignment(
        ISimpleAssignmentOperation assignment,
        FactContext context
    )
    {
        if (
            assignment.Value.GetConstantInt32() != 0
            || assignment.Target is not IPropertyReferenceOperation { Property: { ContainingType: var type, Name: var name } }
        )
        {
            return null;
        }

        return name switch
        {
            "MaxRetries" when context.IsType(type, "Azure.Core.RetryOptions") => (
                "'MaxRetries = 0'",
                "the Azure client",
                "Azure"
            ),
            "MaxErrorRetry" when context.IsType(type, "Amazon.Runtime.ClientConfig") => (
                "'MaxErrorRetry = 0'",
                "the AWS client",
                "Amazon"
            ),
            "MaxNetworkRetries" when context.IsType(type, "Stripe.StripeConfiguration") => (
                "'MaxNetworkRetries = 0'",
                "the Stripe client",
                "Stripe"
            ),
            "MaxRetries" when type.IsInNamespace("Anthropic") => ("'MaxRetries = 0'", "the Anthropic client", "Anthropic"),
            _ => null,
        };
    }

    private static (string Subject, string Client, string RootNamespace)? DescribeRetriesDisabledByConstructor(
        IObjectCreationOperation creation,
        FactContext context
    )
    {
        if (context.IsType(creation.Type, "System.ClientModel.Primitives.ClientRetryPolicy"))
        {
            return creation.Arguments.FindArgument("maxRetries").GetConstantInt32() == 0
                ? ("'ClientRetryPolicy(0)'", "the client", "OpenAI")
                : null;
        }

        if (context.IsType(creation.Type, "Stripe.SystemNetHttpClient"))
        {
            return
                creation.Arguments.FindArgument("maxNetworkRetries").GetConstantInt32() == 0
                && creation.Arguments.FindArgument("httpClient") is null
                ? ("'maxNetworkRetries: 0'", "the Stripe client", "Stripe")
                : null;
        }

        return context.IsType(creation.Type, "SendGrid.SendGridClient") && LacksReliabilitySettings(creation)
            ? ("'SendGridClient' without 'ReliabilitySettings'", "SendGrid", "SendGrid")
            : null;
    }

    /// <summary>
    /// Returns true if a SendGrid client is certain to have no <c>ReliabilitySettings</c>. Returns false for a custom HTTP client
    /// or proxy, and for options that are created elsewhere, because they may add retries.
    /// </summary>
    private static bool LacksReliabilitySettings(IObjectCreationOperation creation)
    {
        if (HasNonNullArgument(creation, "httpClient") || HasNonNullArgument(creation, "webProxy"))
        {
            return false;
        }

        if (creation.Arguments.FindArgument("options") is not { } options)
        {
            return creation.Arguments.FindArgument("apiKey") is not null;
        }

        var settings = ObjectPropertyValues.FromExpression(options);
        return settings.Origin is IObjectCreationOperation && settings["ReliabilitySettings"] is null;
    }

    private static bool HasNonNullArgument(IObjectCreationOperation creation, string parameterName)
    {
        var argument = creation.Arguments.FindArgument(parameterName)?.UnwrapConversionsAndAwaits();
        return argument is { ConstantValue: not { HasValue: true, Value: null } };
    }
}
