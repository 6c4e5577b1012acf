namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3011: Reports a vendor SDK client whose built-in retries are disabled or, for SendGrid, never enabled. Every transient
/// fault then fails the call.
/// </summary>
internal sealed class Spof3011() : OperationRule(Rule)
{
    private const string Fix = "Keep the client's default retries, or wrap its calls in a resilience pipeline.";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF3011",
        DiagnosticSeverity.Info,
        "SDK retries are disabled",
        "{0} leaves {1} without retries. Any transient fault fails the call. Enable the SDK's retries or add a resilience pipeline.",
        "Vendor SDKs include retries that suit their service. Without them or a resilience pipeline, every transient fault reaches the caller."
    );

    public override IReadOnlyList<string> Assignments => ["MaxRetries", "MaxErrorRetry", "MaxNetworkRetries"];

    public override IReadOnlyList<string> Creations => ["ClientRetryPolicy", "SendGridClient", "SystemNetHttpClient"];

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        var found = operation switch
        {
            ISimpleAssignmentOperation assignment => OfSetting(assignment, context),
            IObjectCreationOperation creation => OfCreation(creation, context),
            _ => null,
        };
        return
            found is not { } sdk
            || DevelopmentOnly.Covers(operation)
            || SdkPipelines.PipelinesInCompilation(context, cancellationToken).MayContain(sdk.Root)
            ? null
            : Finding(operation.Syntax.GetLocation(), Fix, sdk.Subject, sdk.Client)
                .With("dependencyKind", "sdk")
                .With("clientName", sdk.Client);
    }

    private static (string Subject, string Client, string Root)? OfSetting(
        ISimpleAssignmentOperation assignment,
        FactContext context
    )
    {
        if (
            assignment.Value.ConstantNumber() != 0
            || assignment.Target is not IPropertyReferenceOperation { Property: { ContainingType: var type, Name: var name } }
        )
        {
            return null;
        }

        return name switch
        {
            "MaxRetries" when context.Is(type, "Azure.Core.RetryOptions") => ("'MaxRetries = 0'", "the Azure client", "Azure"),
            "MaxErrorRetry" when context.Is(type, "Amazon.Runtime.ClientConfig") => (
                "'MaxErrorRetry = 0'",
                "the AWS client",
                "Amazon"
            ),
            "MaxNetworkRetries" when context.Is(type, "Stripe.StripeConfiguration") => (
                "'MaxNetworkRetries = 0'",
                "the Stripe client",
                "Stripe"
            ),
            "MaxRetries" when type.IsInNamespace("Anthropic") => ("'MaxRetries = 0'", "the Anthropic client", "Anthropic"),
            _ => null,
        };
    }

    private static (string Subject, string Client, string Root)? OfCreation(
        IObjectCreationOperation creation,
        FactContext context
    )
    {
        if (context.Is(creation.Type, "System.ClientModel.Primitives.ClientRetryPolicy"))
        {
            return creation.Arguments.Argument("maxRetries").ConstantNumber() == 0
                ? ("'ClientRetryPolicy(0)'", "the client", "OpenAI")
                : null;
        }

        if (context.Is(creation.Type, "Stripe.SystemNetHttpClient"))
        {
            return
                creation.Arguments.Argument("maxNetworkRetries").ConstantNumber() == 0
                && creation.Arguments.Argument("httpClient") is null
                ? ("'maxNetworkRetries: 0'", "the Stripe client", "Stripe")
                : null;
        }

        return context.Is(creation.Type, "SendGrid.SendGridClient") && HasNoReliability(creation)
            ? ("'SendGridClient' without 'ReliabilitySettings'", "SendGrid", "SendGrid")
            : null;
    }

    /// <summary>
    /// Returns true if a SendGrid client is certain to have no <c>ReliabilitySettings</c>. Returns false for a custom HTTP client
    /// or proxy, and for options that are created elsewhere, because they may add retries.
    /// </summary>
    private static bool HasNoReliability(IObjectCreationOperation creation)
    {
        if (
            creation.Arguments.Argument("httpClient")?.Core() is { ConstantValue: not { HasValue: true, Value: null } }
            || creation.Arguments.Argument("webProxy")?.Core() is { ConstantValue: not { HasValue: true, Value: null } }
        )
        {
            return false;
        }

        return creation.Arguments.Argument("options") is not { } options
            ? creation.Arguments.Argument("apiKey") is not null
            : ObjectSettings.SettingsOfObject(options) is { Origin: IObjectCreationOperation } settings
                && settings["ReliabilitySettings"] is null;
    }
}
