namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3010: Reports unlimited retries. During an outage of the dependency, every incoming request keeps retrying and holds a
/// thread or memory, until this service fails too.
/// </summary>
internal sealed class UnlimitedRetriesRule() : OperationRule(Rule)
{
    private const string FixText =
        "Limit the number of retries. Use exponential backoff with jitter, then fail or use a fallback. Alternatively, add a circuit breaker.";

    /// <summary>The words that identify a result predicate as one that matches server errors.</summary>
    private static readonly string[] ServerErrorWords =
    [
        "IsSuccessStatusCode",
        "500",
        "ServerError",
        "Unavailable",
        "BadGateway",
        "GatewayTimeout",
    ];

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.UnlimitedRetries,
        DiagnosticSeverity.Warning,
        "Retries are unlimited",
        "{0} retries without a limit.\nDuring an outage, requests pile up and add load.\nLimit the retries or add a circuit breaker.",
        "With unlimited retries, requests pile up while a dependency is unavailable, until the service itself is down."
    );

    public override IReadOnlyList<string> CalledMethodNames =>
        [
            "RetryForever",
            "RetryForeverAsync",
            "WaitAndRetryForever",
            "WaitAndRetryForeverAsync",
            .. HttpClientMethods.RequestMethodNames,
        ];

    public override IReadOnlyList<string> AssignedMemberNames => ["MaxRetryAttempts"];

    public override bool MayApplyToNode(SyntaxNode node, FactContext context, CancellationToken cancellationToken) =>
        node is not InvocationExpressionSyntax call
        || !HttpClientMethods.IsRequestMethodName(SyntaxNameIndex.GetSimpleName(call)!)
        || call.Ancestors().Any(outer => outer is WhileStatementSyntax or DoStatementSyntax or ForStatementSyntax);

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        switch (operation)
        {
            case IInvocationOperation call when HttpClientMethods.IsRequestCall(call, context):
                return AnalyzeRetryLoop(call, context, cancellationToken);
            case IInvocationOperation call when call.TargetMethod.ContainingType.IsInNamespace("Polly"):
                return AnalyzeRetryForeverCall(call, context, cancellationToken);
            case ISimpleAssignmentOperation assignment:
                return AnalyzeMaxRetryAttempts(assignment, context, cancellationToken);
            default:
                return null;
        }
    }

    private RuleFinding? AnalyzeRetryForeverCall(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (IsPollingPolicy(call))
        {
            return null;
        }

        var methodName = call.TargetMethod.Name;
        var hasDelay = methodName.StartsWith("Wait", StringComparison.Ordinal);
        return AnalyzeUnlimitedPolicy(
            policy: call,
            reportedOperation: call,
            $"'{methodName}'",
            hasDelay,
            context,
            cancellationToken
        );
    }

    /// <summary>
    /// Returns true if the policy retries only on results other than server errors, for example until a job completes or while
    /// a rate limit applies. Such a policy fails immediately when the server is unavailable.
    /// </summary>
    private static bool IsPollingPolicy(IInvocationOperation retry)
    {
        var builderCall = retry.GetReceiver()?.UnwrapConversionsAndAwaits() as IInvocationOperation;
        var isPolling = builderCall is not null;
        while (builderCall is not null && isPolling)
        {
            var arguments = (builderCall.Syntax as InvocationExpressionSyntax)?.ArgumentList.ToString() ?? "";
            isPolling =
                builderCall.TargetMethod.Name is "HandleResult" or "OrResult"
                && !Array.Exists(ServerErrorWords, w => arguments.IndexOf(w, StringComparison.Ordinal) >= 0);
            builderCall = builderCall.GetReceiver()?.UnwrapConversionsAndAwaits() as IInvocationOperation;
        }

        return isPolling;
    }

    private RuleFinding? AnalyzeRetryLoop(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        if (
            UnlimitedRetryLoop.FindEnclosingLoop(call, context, cancellationToken) is not { } loop
            || DevelopmentOnlyCode.IsDevelopmentOnly(call)
            || (loop.HasDelay && RetryPolicyUsage.IsInBackground(call, context, cancellationToken))
        )
        {
            return null;
        }

        return CreateFinding(call.GetNameLocation(), FixText, $"The loop around '{call.TargetMethod.Name}'");
    }

    private RuleFinding? AnalyzeMaxRetryAttempts(
        ISimpleAssignmentOperation assignment,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (assignment.Value.GetConstantInt32() != int.MaxValue)
        {
            return null;
        }

        // The standard handlers are not checked, because their total timeout ends the retries regardless of the count.
        if (FindConfiguredAddRetryCall(assignment) is not { } retry || HasCircuitBreakerOrOuterTimeout(retry))
        {
            return null;
        }

        var pipeline = GetOutermostCall(retry);
        return AnalyzeUnlimitedPolicy(
            pipeline,
            assignment,
            "'MaxRetryAttempts = int.MaxValue'",
            hasDelay: true,
            context,
            cancellationToken
        );
    }

    /// <summary>Returns the <c>AddRetry</c> call that receives the Polly options whose initializer has the assignment.</summary>
    private static IInvocationOperation? FindConfiguredAddRetryCall(ISimpleAssignmentOperation assignment)
    {
        if (
            assignment.Target is not IPropertyReferenceOperation { Instance: IInstanceReferenceOperation } target
            || !target.Property.ContainingType.IsInNamespace("Polly")
        )
        {
            return null;
        }

        if (assignment.Parent?.Parent is not IObjectCreationOperation options)
        {
            return null;
        }

        var argument = options.GetParentSkippingConversions() as IArgumentOperation;
        return argument?.Parent is IInvocationOperation { TargetMethod.Name: "AddRetry" } retry ? retry : null;
    }

    private static IInvocationOperation GetOutermostCall(IInvocationOperation call)
    {
        var current = call;
        while (true)
        {
            var parent = current.GetParentSkippingConversions();
            var consumer = parent is IArgumentOperation ? parent.Parent : parent;
            if (consumer is not IInvocationOperation outerCall)
            {
                return current;
            }

            current = outerCall;
        }
    }

    /// <summary>Returns true if the pipeline has a circuit breaker, or a timeout that wraps the retry.</summary>
    private static bool HasCircuitBreakerOrOuterTimeout(IInvocationOperation retry)
    {
        IOperation scope = retry;
        while (scope.Parent is { } parent and not IAnonymousFunctionOperation)
        {
            scope = parent;
        }

        var pipelineCalls = scope.GetOperationsInSameFunction().OfType<IInvocationOperation>();
        return pipelineCalls.Any(call => call.TargetMethod.Name == "AddCircuitBreaker" || IsTimeoutAddedBeforeRetry(call));

        bool IsTimeoutAddedBeforeRetry(IInvocationOperation call) =>
            call.TargetMethod.Name == "AddTimeout"
            && call.GetNameLocation().SourceSpan.Start < retry.GetNameLocation().SourceSpan.Start;
    }

    private RuleFinding? AnalyzeUnlimitedPolicy(
        IOperation policy,
        IOperation reportedOperation,
        string subject,
        bool hasDelay,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var usage = RetryPolicyUsage.AnalyzePolicy(policy, context, cancellationToken);
        if (usage.IsBounded || DevelopmentOnlyCode.IsDevelopmentOnly(reportedOperation) || (usage.IsBackground && hasDelay))
        {
            return null;
        }

        var location =
            reportedOperation is IInvocationOperation
                ? reportedOperation.GetNameLocation()
                : reportedOperation.Syntax.GetLocation();
        return CreateFinding(location, FixText, subject)
            .WithHostCaveat("no request is known to use the policy", !usage.IsUseFound)
            .WithClient(usage.ClientName);
    }
}
