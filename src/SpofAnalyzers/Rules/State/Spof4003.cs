namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF4003: Reports sessions whose only registered distributed cache is in process memory. A restart discards all sessions,
/// and replicas do not share them.
/// </summary>
internal sealed class Spof4003() : OperationRule(Rule)
{
    private const string Cached = "cache entries";
    private const string Fix =
        "Register a cache that all replicas share. For example, call 'AddStackExchangeRedisCache' (package Microsoft.Extensions.Caching.StackExchangeRedis).";

    private static readonly string[] Uses = ["Session", "AddSessionStateTempDataProvider", "AddSessionTokenCaches"];

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF4003",
        DiagnosticSeverity.Warning,
        "Session state is stored in process memory",
        "'{0}' keeps {1} in memory{2}. Restarts lose them. Use AddStackExchangeRedisCache (package Microsoft.Extensions.Caching.StackExchangeRedis).",
        "Sessions are stored in the registered IDistributedCache. MVC and Razor Pages register an in-memory implementation by default, which replicas do not share."
    );

    public override IReadOnlyList<string> Calls => ["AddSession", "AddDistributedMemoryCache"];

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation is not IInvocationOperation { TargetMethod.ContainingType: { } type } call
            || type.Name is not (Spof4003Caches.SessionExtensions or Spof4003Caches.MemoryExtensions)
            || DevelopmentOnly.Covers(operation)
            || RegistrationBranch.AsksForMemory(operation.Syntax)
        )
        {
            return null;
        }

        // A registered session stores nothing unless the middleware is added too.
        var hasSession =
            CallSearch.Mentions(context, cancellationToken, "AddSession")
            && CallSearch.Mentions(context, cancellationToken, "UseSession");
        var isSession = type.Name == Spof4003Caches.SessionExtensions;
        if (!isSession && Spof4003Caches.IsOneArm(call.Syntax, context, cancellationToken))
        {
            return CreateConditionalCacheFinding(call, hasSession);
        }

        if (isSession != hasSession || Spof4003Caches.HasOther(context, cancellationToken))
        {
            return null;
        }

        if (!isSession)
        {
            var only = FindingAt(call, Cached, "") with { Severity = DiagnosticSeverity.Info };
            return Spof4003Caches.HoldsOriginals(context, cancellationToken)
                ? only.WithSeveralInstances(Spof4001.Consequence)
                : only;
        }

        if (Spof4003Caches.Memory(context, cancellationToken) is not { } memoryCacheCall)
        {
            return null;
        }

        return FindingAt(call, "sessions", $" (via '{memoryCacheCall.TargetMethod.Name}')") with
        {
            AdditionalLocations = ImmutableArray.Create(memoryCacheCall.NameLocation()),
            Severity = IsUnused(context, cancellationToken) ? DiagnosticSeverity.Info : Rule.DefaultSeverity,
        };
    }

    private RuleFinding CreateConditionalCacheFinding(IInvocationOperation call, bool hasSession)
    {
        var (contents, branch) = hasSession ? ("sessions", "sessions") : (Cached, "cache");
        var finding = FindingAt(call, contents, " in this branch").With("branch", branch) with
        {
            Severity = DiagnosticSeverity.Info,
        };
        return hasSession ? finding.WithSeveralInstances("each takes this branch and has different data") : finding;
    }

    /// <summary>
    /// Returns true if the project has controllers or pages and no source code uses the session. A package may still use it.
    /// </summary>
    private static bool IsUnused(FactContext context, CancellationToken cancellationToken) =>
        CallSearch.Mentions(context, cancellationToken, "Controller", "PageModel")
        && !context
            .Sources.Others.Prepend(context.Compilation)
            .SelectMany(c => c.SyntaxTrees)
            .Any(tree => Array.Exists(Uses, name => NameMentions.MentionsOfName(name, tree, cancellationToken).Any()));

    private RuleFinding FindingAt(IInvocationOperation call, string what, string why) =>
        Finding(call.NameLocation(), Fix, call.TargetMethod.Name, what, why).With("dependencyKind", "inProcessState");
}
