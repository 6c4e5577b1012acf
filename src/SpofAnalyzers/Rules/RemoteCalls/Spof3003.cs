using SpofAnalyzers.Clients;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3003: Reports a resilience configuration that has no effect. The code appears to be protected, but the first failure of
/// the dependency reaches the caller.
/// </summary>
internal sealed class Spof3003() : OperationRule(Rule)
{
    private const string Fix =
        "Add 'AddStandardResilienceHandler' (package Microsoft.Extensions.Http.Resilience) or the missing strategy. Delete policies that are not used.";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF3003",
        DiagnosticSeverity.Warning,
        "Resilience configuration has no effect",
        "{0} has no effect: {1}. Failures reach the caller. {2}.",
        "An empty pipeline, a NoOp policy, a policy that is never executed and a policy that does not await its task all pass the first failure to the caller."
    );

    /// <summary>The Polly methods that do not await their delegate and so miss exceptions thrown after its first await.</summary>
    private static readonly string[] Synchronous = ["Execute", "ExecuteAndCapture"];

    public override IReadOnlyList<string> Assemblies =>
        [.. ResilienceCalls.Assemblies, "Polly", "Polly.Core", "Polly.Extensions"];

    public override IReadOnlyList<string> Calls =>
        [.. ResilienceCalls.Names, "AddRetry", "AddResiliencePipeline", .. Synchronous, .. Spof3003Unused.Makers];

    public override bool AppliesTo(FactContext context) => ResilienceCalls.AppliesTo(context);

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (operation is not IInvocationOperation call)
        {
            return null;
        }

        var (subject, reason, action) = call.TargetMethod.Name switch
        {
            ResilienceCalls.Policy when ResilienceCalls.Is(call, context) => (
                "'AddPolicyHandler'",
                NoPolicy(call, context, cancellationToken),
                "Use a retry or circuit breaker policy"
            ),
            ResilienceCalls.OwnHandler when ResilienceCalls.Is(call, context) => (
                "'AddResilienceHandler'",
                NoStrategy(call, context, cancellationToken),
                "Add a retry, timeout or circuit breaker strategy"
            ),
            "AddResiliencePipeline" when call.TargetMethod.ContainingType.IsInNamespace("Polly") => (
                "'AddResiliencePipeline'",
                NoStrategy(call, context, cancellationToken),
                "Add a retry, timeout or circuit breaker strategy"
            ),
            ResilienceCalls.StandardHandler when ResilienceCalls.Is(call, context) => (
                "The retry of 'AddStandardResilienceHandler'",
                NoRetry(call, context, cancellationToken),
                "Use a value greater than 0"
            ),
            "AddRetry"
                when call.TargetMethod.ContainingType.IsInNamespace("Polly")
                    && call.Arguments.Argument("options") is { } options
                    && RetryBudgets.OfOptions(options) > 0 => (
                "'AddRetry'",
                "it rejects options with a retry budget, so every call throws",
                "Use AddRetryWithBudget"
            ),
            var name when Synchronous.Contains(name) => (
                $"'{name}'",
                NotAwaited(call),
                "Use an asynchronous policy with ExecuteAsync"
            ),
            _ when Spof3003Unused.Holder(call, cancellationToken) is { } holder => (
                $"'{holder.Name}'",
                "it is never executed",
                "Run the calls through it, or delete it"
            ),
            _ => ("", null, ""),
        };
        var finding = reason is null
            ? NotAsked(call, context, cancellationToken)
            : Finding(call.NameLocation(), Fix, subject, reason, action);
        return finding is null || DevelopmentOnly.Covers(operation) ? null : finding;
    }

    private static string? NotAwaited(IInvocationOperation call) =>
        call.TargetMethod.ContainingType.IsInNamespace("Polly")
        && call.TargetMethod.TypeArguments.Concat(call.TargetMethod.ContainingType.TypeArguments).Any(CallProtection.IsTask)
            ? "it does not await the task that its delegate returns"
            : null;

    /// <summary>
    /// Returns the reason text if the policy is a NoOp; otherwise, null. A selector qualifies only if every policy that it
    /// returns is a NoOp, because a NoOp for some requests is intentional.
    /// </summary>
    private static string? NoPolicy(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        var policy = call
            .Arguments.FirstOrDefault(a => a.Parameter is { Ordinal: > 0, Name: "policy" or "policySelector" })
            ?.Value;
        if (policy is null || !IsSettled(policy, context, cancellationToken))
        {
            return null;
        }

        return PolicyReader.ReadReturned(policy, context, cancellationToken) is { IsPresentOrUnknown: false }
            ? "its policy is a NoOp"
            : null;
    }

    private static string? NoStrategy(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        if (
            call.Arguments.Argument("configure") is not { } configure
            || SourceBodies.BodiesInCompilation(context).OfDelegate(configure, cancellationToken) is not { } body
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

        return names.Exists(n => n.StartsWith("AddChaos", StringComparison.Ordinal))
            ? "it only injects chaos"
            : "it contains no strategy";
    }

    /// <summary>Returns true if none of the variables that contribute to the value can be reassigned.</summary>
    private static bool IsSettled(IOperation value, FactContext context, CancellationToken cancellationToken)
    {
        var sources = SourceBodies.BodiesInCompilation(context);
        var parts = ValueFlow.SearchParts(value, context, cancellationToken);
        var isSettled = parts
            .GetNodes()
            .All(o =>
                o switch
                {
                    ILocalReferenceOperation local => LocalWrites.Single(local) is not null,
                    IFieldReferenceOperation field => field.Field.IsReadOnly
                        && (
                            sources.Initializer(field.Field, cancellationToken) is null
                            || !sources.Assignments(field.Field, cancellationToken).Any()
                        ),
                    IPropertyReferenceOperation { Property: { SetMethod: not null } property } => !property.Type.IsInNamespace(
                        "Polly"
                    ),
                    _ => true,
                }
            );
        return isSettled && !parts.IsCutShort;
    }

    private static string? NoRetry(IInvocationOperation call, FactContext context, CancellationToken cancellationToken) =>
        ChainResilience.Read(call, isReadable: false, context, cancellationToken).Adds switch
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
    private RuleFinding? NotAsked(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        if (
            !ResilienceCalls.Is(call, context)
            || !context.ReferencedAssemblies.Contains("Grpc.Net.ClientFactory")
            || DiscoveredServices.IsDefault(context, cancellationToken)
            || NamesInCode.NamesInCompilation(context).Mentions("ServiceConfig", cancellationToken)
            || !HttpFacts
                .OfCompilation(context, cancellationToken)
                .HandledBy(call)
                .Any(c =>
                    c.IsGrpc
                    && c.Handlers.FirstOrDefault(h => h.Repeats)?.Call.Syntax == call.Syntax
                    && !c
                        .Handlers.Concat(c.Defaults.Handlers)
                        .Any(h => h.IsDiscovery || h.Method == "ConfigurePrimaryHttpMessageHandler")
                )
        )
        {
            return null;
        }

        var finding = Finding(
            call.NameLocation(),
            "Add a 'RetryPolicy' to the channel's 'ServiceConfig'. Retry on 'Unavailable', with an 'InitialBackoff' of at least one second.",
            $"On refused connections, '{call.TargetMethod.Name}'",
            "the gRPC channel connects without it",
            "Add a RetryPolicy to the ServiceConfig"
        );
        return finding with { Severity = DiagnosticSeverity.Info };
    }
}
