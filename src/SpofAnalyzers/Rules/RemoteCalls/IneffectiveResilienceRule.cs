using SpofAnalyzers.Clients;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3003: Reports a resilience configuration that has no effect. The code appears to be protected, but the first failure of
/// the dependency reaches the caller.
/// </summary>
internal sealed class IneffectiveResilienceRule() : OperationRule(Rule)
{
    private const string FixText =
        "Add the missing strategy, and retry only the requests that are safe to repeat. Delete policies that are not used.";

    public static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.IneffectiveResilience,
        DiagnosticSeverity.Warning,
        "Resilience configuration has no effect",
        "{0} has no effect: {1}.\nFailures reach the caller.\n{2}.",
        "An empty pipeline, a NoOp policy, a policy that is never executed and a policy that does not await its task all pass the first failure to the caller."
    );

    /// <summary>The Polly methods that do not await their delegate and so miss exceptions thrown after its first await.</summary>
    private static readonly string[] SynchronousExecuteMethodNames = ["Execute", "ExecuteAndCapture"];

    public override IReadOnlyList<string> TriggerAssemblies =>
        [.. ResilienceCalls.AssemblyNames, "Polly", "Polly.Core", "Polly.Extensions"];

    public override IReadOnlyList<string> CalledMethodNames =>
        [
            .. ResilienceCalls.MethodNames,
            "AddRetry",
            "AddResiliencePipeline",
            .. SynchronousExecuteMethodNames,
            .. UnusedPolicyFinder.PolicyFactoryMethodNames,
        ];

    public override bool AppliesTo(FactContext context) => ResilienceCalls.ShouldAnalyzeProject(context);

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (operation is not IInvocationOperation call)
        {
            return null;
        }

        var (subject, reason, action) = call.TargetMethod.Name switch
        {
            ResilienceCalls.PolicyHandlerMethodName when ResilienceCalls.IsResilienceExtensionCall(call, context) => (
                "'AddPolicyHandler'",
                DescribeNoOpPolicy(call, context, cancellationToken),
                "Use a retry or circuit breaker policy"
            ),
            ResilienceCalls.CustomHandlerMethodName when ResilienceCalls.IsResilienceExtensionCall(call, context) => (
                "'AddResilienceHandler'",
                DescribeIneffectivePipeline(call, context, cancellationToken),
                "Add a retry, timeout or circuit breaker strategy"
            ),
            "AddResiliencePipeline" when call.TargetMethod.ContainingType.IsInNamespace("Polly") => (
                "'AddResiliencePipeline'",
                DescribeIneffectivePipeline(call, context, cancellationToken),
                "Add a retry, timeout or circuit breaker strategy"
            ),
            ResilienceCalls.StandardHandlerMethodName when ResilienceCalls.IsResilienceExtensionCall(call, context) => (
                "The retry of 'AddStandardResilienceHandler'",
                DescribeDisabledRetry(call, context, cancellationToken),
                "Use a value greater than 0"
            ),
            "AddRetry"
                when call.TargetMethod.ContainingType.IsInNamespace("Polly")
                    && call.Arguments.FindArgument("options") is { } options
                    && RetryBudgets.GetRatioFromOptions(options) > 0 => (
                "'AddRetry'",
                "it rejects options with a retry budget, so every call throws",
                "Use AddRetryWithBudget"
            ),
            var name when SynchronousExecuteMethodNames.Contains(name) => (
                $"'{name}'",
                DescribeUnawaitedTask(call),
                "Use an asynchronous policy with ExecuteAsync"
            ),
            _ when UnusedPolicyFinder.FindUnreadField(call, cancellationToken) is { } unusedField => (
                $"'{unusedField.Name}'",
                "it is never executed",
                "Run the calls through it, or delete it"
            ),
            _ => ("", null, ""),
        };
        var finding = reason is null
            ? AnalyzeHandlerBypassedByGrpcChannel(call, context, cancellationToken)
            : CreateFinding(call.GetNameLocation(), FixText, subject, reason, action);
        return finding is null || DevelopmentOnlyCode.IsDevelopmentOnly(operation) ? null : finding;
    }

    private static string? DescribeUnawaitedTask(IInvocationOperation call) =>
        call.TargetMethod.ContainingType.IsInNamespace("Polly")
        && call.TargetMethod.TypeArguments.Concat(call.TargetMethod.ContainingType.TypeArguments).Any(CallProtection.IsTask)
            ? "it does not await the task that its delegate returns"
            : null;

    /// <summary>
    /// Returns the reason text if the policy is a NoOp; otherwise, null. A selector qualifies only if every policy that it
    /// returns is a NoOp, because a NoOp for some requests is intentional.
    /// </summary>
    private static string? DescribeNoOpPolicy(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        var policy = call
            .Arguments.FirstOrDefault(a => a.Parameter is { Ordinal: > 0, Name: "policy" or "policySelector" })
            ?.Value;
        if (policy is null || !IsNeverReassigned(policy, context, cancellationToken))
        {
            return null;
        }

        return PolicyReader.ReadReturned(policy, context, cancellationToken) is { IsPresentOrUnknown: false }
            ? "its policy is a NoOp"
            : null;
    }

    private static string? DescribeIneffectivePipeline(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            call.Arguments.FindArgument("configure") is not { } configure
            || SourceOperations.Get(context).GetDelegateBody(configure, cancellationToken) is not { } body
            || PipelineReader.ReadDelegate(configure, context, cancellationToken) is not { IsPresentOrUnknown: false }
        )
        {
            return null;
        }

        var names = body.Descendants().OfType<IInvocationOperation>().Select(i => i.TargetMethod.Name).ToList();
        if (names.Contains("AddRetry") || names.Contains("AddRetryWithBudget"))
        {
            return "its retry count is 0";
        }

        // A pipeline that injects faults is not meant to protect the client.
        return names.Exists(n => n.StartsWith("AddChaos", StringComparison.Ordinal)) ? null : "it contains no strategy";
    }

    /// <summary>Returns true if none of the variables that contribute to the value can be reassigned.</summary>
    private static bool IsNeverReassigned(IOperation value, FactContext context, CancellationToken cancellationToken)
    {
        var sources = SourceOperations.Get(context);
        var subexpressions = ValueFlow.SearchSubexpressions(value, context, cancellationToken);
        return subexpressions.GetNodes().All(KeepsItsValue) && !subexpressions.IsCutShort;

        bool KeepsItsValue(IOperation operation) =>
            operation switch
            {
                ILocalReferenceOperation local => LocalWrites.GetSingleValue(local) is not null,
                IFieldReferenceOperation reference => reference.Field.IsReadOnly && !IsInitializedAndAssigned(reference.Field),
                IPropertyReferenceOperation { Property: { SetMethod: not null } property } => !property.Type.IsInNamespace(
                    "Polly"
                ),
                _ => true,
            };

        bool IsInitializedAndAssigned(IFieldSymbol field) =>
            sources.GetInitializer(field, cancellationToken) is not null
            && sources.GetAssignedValues(field, cancellationToken).Any();
    }

    private static string? DescribeDisabledRetry(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        ChainResilience.Read(call, isBodyAnalyzed: false, context, cancellationToken).AddedResilience switch
        {
            { RetryRatio: 0 } => "'RetryRatio' is 0",
            { Retries: 0 } => "it rejects 'MaxRetryAttempts = 0', so every call throws",
            _ => null,
        };

    /// <summary>
    /// Reports a retry handler that does not see refused gRPC connections. A channel connects outside the handler chain unless it
    /// uses service discovery (verified with Grpc.Net.ClientFactory 2.66 and 2.85). The handler still retries interrupted calls,
    /// so the finding is informational.
    /// </summary>
    private RuleFinding? AnalyzeHandlerBypassedByGrpcChannel(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            !ResilienceCalls.IsResilienceExtensionCall(call, context)
            || !context.ReferencedAssemblies.Contains("Grpc.Net.ClientFactory")
        )
        {
            return null;
        }

        if (
            ServiceDiscoveryConfiguration.IsEnabledForAllClients(context, cancellationToken)
            || CompilationIdentifiers.Get(context).Contains("ServiceConfig", cancellationToken)
        )
        {
            return null;
        }

        var clients = HttpFacts.GetAllClients(context, cancellationToken).GetClientsWithHandler(call);
        if (!clients.Any(client => IsBypassedByGrpcChannel(call, client)))
        {
            return null;
        }

        var finding = CreateFinding(
            call.GetNameLocation(),
            "Add a 'RetryPolicy' to the channel's 'ServiceConfig'. Retry on 'Unavailable', with an 'InitialBackoff' of at least one second.",
            $"On refused connections, '{call.TargetMethod.Name}'",
            "the gRPC channel connects without it",
            "Add a RetryPolicy to the ServiceConfig"
        );
        return finding with { Caveat = "the handler still covers other faults" };
    }

    private static bool IsBypassedByGrpcChannel(IInvocationOperation handlerCall, ClientFact client)
    {
        if (!client.IsGrpc)
        {
            return false;
        }

        var firstRetryHandler = client.Handlers.FirstOrDefault(h => h.ResendsRequests);
        if (firstRetryHandler?.Call.Syntax != handlerCall.Syntax)
        {
            return false;
        }

        var allHandlers = client.Handlers.Concat(client.Defaults.Handlers);
        return !allHandlers.Any(h => h.IsServiceDiscovery || h.MethodName == "ConfigurePrimaryHttpMessageHandler");
    }
}
