namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF4003: sessions go into the distributed cache, and the only one that is registered is the memory of the process. A restart logs every
/// user out of what was begun, and a second replica does not know the sessions of the first.
/// </summary>
internal sealed class Spof4003() : OperationRule(Rule)
{
    private const string Cached = "what is put into the distributed cache";
    private const string Fix = "Register a cache that all replicas share, such as AddStackExchangeRedisCache.";

    private static readonly string[] Uses = ["Session", "AddSessionStateTempDataProvider", "AddSessionTokenCaches"];

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF4003",
        DiagnosticSeverity.Warning,
        "Session state is stored in process memory",
        "'{0}' keeps {1} in the memory of this process, {2}: a restart loses it, and another replica does not see it",
        "Sessions are stored in the registered IDistributedCache. The memory one, which MVC and Razor Pages register without being asked, is not distributed."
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
            var arm = FindingAt(
                    call,
                    hasSession ? "sessions" : Cached,
                    "wherever this branch is taken in place of the shared cache"
                )
                .With("branch", hasSession ? "sessions" : "cache") with
            {
                Severity = DiagnosticSeverity.Info,
            };
            return hasSession ? arm.WithSeveralInstances("they take this branch, so answers differ now") : arm;
        }

        if (isSession != hasSession || Spof4003Caches.HasOther(context, cancellationToken))
        {
            return null;
        }

        if (!isSession)
        {
            var only = FindingAt(call, Cached, "which is the only one registered") with { Severity = DiagnosticSeverity.Info };
            return Spof4003Caches.HoldsOriginals(context, cancellationToken)
                ? only.WithSeveralInstances(Spof4001.Consequence)
                : only;
        }

        return Spof4003Caches.Memory(context, cancellationToken) is { } memory
            ? FindingAt(
                call,
                "sessions",
                $"since the only distributed cache is the one that '{memory.TargetMethod.Name}' registers"
            ) with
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
