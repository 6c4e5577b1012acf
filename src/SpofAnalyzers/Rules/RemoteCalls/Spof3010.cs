namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3010: Reports unlimited retries. During an outage of the dependency, every incoming request keeps retrying and holds a
/// thread or memory, until this service fails too.
/// </summary>
internal sealed class Spof3010() : OperationRule(Rule)
{
    private const string Fix =
        "Limit the number of retries. Use exponential backoff with jitter, then fail or use a fallback. Alternatively, add a circuit breaker.";

    /// <summary>The words that identify a result predicate as one that matches server errors.</summary>
    private static readonly string[] Broken =
    [
        "IsSuccessStatusCode",
        "500",
        "ServerError",
        "Unavailable",
        "BadGateway",
        "GatewayTimeout",
    ];

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF3010",
        DiagnosticSeverity.Warning,
        "Retries are unlimited",
        "{0} retries without a limit. During an outage, requests pile up and add load. Limit the retries or add a circuit breaker.",
        "With unlimited retries, requests pile up while a dependency is unavailable, until the service itself is down."
    );

    public override IReadOnlyList<string> Calls =>
        ["RetryForever", "RetryForeverAsync", "WaitAndRetryForever", "WaitAndRetryForeverAsync", .. HttpMethods.Names];

    public override IReadOnlyList<string> Assignments => ["MaxRetryAttempts"];

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken) =>
        operation switch
        {
            IInvocationOperation call when HttpMethods.IsCall(call, context) => OfLoop(call, context, cancellationToken),
            IInvocationOperation { TargetMethod: { ContainingType: var type, Name: var name } } call
                when type.IsInNamespace("Polly") => IsPoll(call)
                ? null
                : OfUse(call, call, $"'{name}'", name.StartsWith("Wait", StringComparison.Ordinal), context, cancellationToken),
            ISimpleAssignmentOperation assignment => OfOptions(assignment, context, cancellationToken),
            _ => null,
        };

    /// <summary>
    /// Returns true if the policy retries only on results other than server errors, for example until a job completes or while
    /// a rate limit applies. Such a policy fails immediately when the server is unavailable.
    /// </summary>
    private static bool IsPoll(IInvocationOperation retry)
    {
        var link = retry.Receiver()?.Core() as IInvocationOperation;
        var isPoll = link is not null;
        for (; link is not null && isPoll; link = link.Receiver()?.Core() as IInvocationOperation)
        {
            var arguments = (link.Syntax as InvocationExpressionSyntax)?.ArgumentList.ToString() ?? "";
            isPoll =
                link.TargetMethod.Name is "HandleResult" or "OrResult"
                && !Array.Exists(Broken, w => arguments.IndexOf(w, StringComparison.Ordinal) >= 0);
        }

        return isPoll;
    }

    private RuleFinding? OfLoop(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        if (
            Spof3010Loop.Around(call, context, cancellationToken) is not { } loop
            || DevelopmentOnly.Covers(call)
            || (loop.Waits && RetryUse.IsInBackground(call, context, cancellationToken))
        )
        {
            return null;
        }

        return Finding(call.NameLocation(), Fix, $"The loop around '{call.TargetMethod.Name}'");
    }

    private RuleFinding? OfOptions(
        ISimpleAssignmentOperation assignment,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        // The standard handlers are not checked, because their total timeout ends the retries regardless of the count.
        if (
            assignment.Value.ConstantNumber() != int.MaxValue
            || assignment.Target
                is not IPropertyReferenceOperation { Instance: IInstanceReferenceOperation, Property.ContainingType: var type }
            || !type.IsInNamespace("Polly")
            || assignment.Parent?.Parent is not IObjectCreationOperation options
            || options.User() is not IArgumentOperation { Parent: IInvocationOperation { TargetMethod.Name: "AddRetry" } retry }
            || IsBounded(retry)
        )
        {
            return null;
        }

        IOperation pipeline = retry;
        while (pipeline.User() is IInvocationOperation || pipeline.User() is IArgumentOperation { Parent: IInvocationOperation })
        {
            pipeline = pipeline.User() is IArgumentOperation { Parent: { } parent } ? parent : pipeline.User()!;
        }

        return OfUse(pipeline, assignment, "'MaxRetryAttempts = int.MaxValue'", true, context, cancellationToken);
    }

    /// <summary>Returns true if the pipeline has a circuit breaker, or a timeout that wraps the retry.</summary>
    private static bool IsBounded(IInvocationOperation retry)
    {
        IOperation scope = retry;
        while (scope.Parent is { } parent and not IAnonymousFunctionOperation)
        {
            scope = parent;
        }

        return scope
            .InThisFunction()
            .OfType<IInvocationOperation>()
            .Any(i =>
                i.TargetMethod.Name == "AddCircuitBreaker"
                || (
                    i.TargetMethod.Name == "AddTimeout"
                    && i.NameLocation().SourceSpan.Start < retry.NameLocation().SourceSpan.Start
                )
            );
    }

    private RuleFinding? OfUse(
        IOperation policy,
        IOperation at,
        string subject,
        bool waits,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var use = RetryUse.RetriesOfPolicy(policy, context, cancellationToken);
        if (use.IsBounded || DevelopmentOnly.Covers(at) || (use.IsBackground && waits))
        {
            return null;
        }

        var location = at is IInvocationOperation ? at.NameLocation() : at.Syntax.GetLocation();
        return Finding(location, Fix, subject) with
        {
            Severity = use.IsKnown ? DiagnosticSeverity.Warning : DiagnosticSeverity.Info,
            Properties = ImmutableDictionary<string, string?>.Empty.Add("clientName", use.Client),
        };
    }
}
