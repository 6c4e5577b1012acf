namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF4003: sessions go into the distributed cache, and the only one that is registered is the memory of the process. A restart logs every
/// user out of what was begun, and a second replica does not know the sessions of the first.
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

        // Who registers a session that no request opens keeps nothing.
        var hasSession =
            CallSearch.Mentions(context, cancellationToken, "AddSession")
            && CallSearch.Mentions(context, cancellationToken, "UseSession");
        var isSession = type.Name == Spof4003Caches.SessionExtensions;
        if (!isSession && Spof4003Caches.IsOneArm(call.Syntax, context, cancellationToken))
        {
            var arm = FindingAt(call, hasSession ? "sessions" : Cached, " in this branch")
                .With("branch", hasSession ? "sessions" : "cache") with
            {
                Severity = DiagnosticSeverity.Info,
            };
            return hasSession ? arm.WithSeveralInstances("each takes this branch and has different data") : arm;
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

        return Spof4003Caches.Memory(context, cancellationToken) is { } memory
            ? FindingAt(call, "sessions", $" (via '{memory.TargetMethod.Name}')") with
            {
                AdditionalLocations = ImmutableArray.Create(memory.NameLocation()),
                Severity = IsUnused(context, cancellationToken) ? DiagnosticSeverity.Info : Rule.DefaultSeverity,
            }
            : null;
    }

    /// <summary>True where the pages of the program are at hand and none names the session. A package may still fill it.</summary>
    private static bool IsUnused(FactContext context, CancellationToken cancellationToken) =>
        CallSearch.Mentions(context, cancellationToken, "Controller", "PageModel")
        && !context
            .Sources.Others.Prepend(context.Compilation)
            .SelectMany(c => c.SyntaxTrees)
            .Any(tree => Array.Exists(Uses, name => NameMentions.MentionsOfName(name, tree, cancellationToken).Any()));

    private RuleFinding FindingAt(IInvocationOperation call, string what, string why) =>
        Finding(call.NameLocation(), Fix, call.TargetMethod.Name, what, why).With("dependencyKind", "inProcessState");
}
