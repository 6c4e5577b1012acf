namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF4003: Reports sessions whose only registered distributed cache is in process memory. A restart discards all sessions,
/// and replicas do not share them.
/// </summary>
internal sealed class InMemorySessionRule() : OperationRule(Rule)
{
    private const string CacheEntriesText = "cache entries";
    private const string FixText =
        "Register a cache that all replicas share. For example, call 'AddStackExchangeRedisCache' (package Microsoft.Extensions.Caching.StackExchangeRedis).";

    private static readonly string[] SessionUsageNames = ["Session", "AddSessionStateTempDataProvider", "AddSessionTokenCaches"];

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.InMemorySession,
        DiagnosticSeverity.Warning,
        "Session state is stored in process memory",
        "'{0}' keeps {1} in memory{2}.\nRestarts lose them.\nUse AddStackExchangeRedisCache (package Microsoft.Extensions.Caching.StackExchangeRedis).",
        "Sessions are stored in the registered IDistributedCache. MVC and Razor Pages register an in-memory implementation by default, which replicas do not share."
    );

    public override RuleTraits Traits { get; } =
        new(RuleSubject.State, RequiredUse.Execution, "local sessions", "use a shared cache") { Content = "the in-memory cache" };

    public override IReadOnlyList<string> CalledMethodNames => ["AddSession", "AddDistributedMemoryCache"];

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation is not IInvocationOperation { TargetMethod.ContainingType: { } type } call
            || type.Name
                is not (
                    CacheRegistrationAnalysis.SessionExtensionsTypeName
                    or CacheRegistrationAnalysis.MemoryCacheExtensionsTypeName
                )
            || DevelopmentOnlyCode.IsDevelopmentOnly(operation)
            || RegistrationConditions.IsGuardedByInMemoryOption(operation.Syntax)
        )
        {
            return null;
        }

        // 'AddSession' stores nothing unless 'UseSession' also adds the session middleware.
        var usesSessions =
            CallSearch.ContainsAnyIdentifier(context, cancellationToken, "AddSession")
            && CallSearch.FindMentions("UseSession", context, cancellationToken).Any();
        var isAddSessionCall = type.Name == CacheRegistrationAnalysis.SessionExtensionsTypeName;
        if (
            !isAddSessionCall
            && CacheRegistrationAnalysis.IsConditionalAlternativeToSharedCache(call.Syntax, context, cancellationToken)
        )
        {
            return CreateConditionalCacheFinding(call, usesSessions);
        }

        // An application with sessions is reported at 'AddSession', and one without them at 'AddDistributedMemoryCache'.
        if (isAddSessionCall != usesSessions || CacheRegistrationAnalysis.MayHaveCustomCache(context, cancellationToken))
        {
            return null;
        }

        var sharedCaches = CacheRegistrationAnalysis.FindSharedCaches(context, cancellationToken);
        var optionalCache = isAddSessionCall
            ? OptionalProtection.Find([call.Syntax], sharedCaches, context, cancellationToken)
            : null;
        if (sharedCaches.Count > 0 && optionalCache is null)
        {
            return null;
        }

        var callsMissingPackage = HostSetupMethods.Get(context).CallsMissingPackage(cancellationToken);
        if (!isAddSessionCall)
        {
            var cacheFinding = CreateInMemoryCacheFinding(call, CacheEntriesText, qualifier: "")
                .WithHostCaveat("no session is known to use the cache");
            return !callsMissingPackage && CacheRegistrationAnalysis.HoldsOnlyCopyOfData(context, cancellationToken)
                ? cacheFinding.WithMultiReplicaImpact("each has different data")
                : cacheFinding.WithProperty(FindingKeys.WorksOnEachInstance, "true");
        }

        // A memory cache in a branch is reported there.
        if (
            CacheRegistrationAnalysis.FindMemoryCacheRegistration(context, cancellationToken) is not { } memoryCacheCall
            || (optionalCache is not null && RegistrationConditions.IsConditional(memoryCacheCall.Syntax))
        )
        {
            return null;
        }

        var finding = CreateInMemoryCacheFinding(call, "sessions", $" (via '{memoryCacheCall.TargetMethod.Name}')")
            .WithAdditionalLocations([memoryCacheCall.GetNameLocation()])
            .WithCaveat("a package that was not restored may register a shared cache", callsMissingPackage)
            .WithHostCaveat("no code is known to use the session", IsSessionUnused(context, cancellationToken))
            .WithCaveat(
                "a host of this library has its own cache",
                CacheRegistrationAnalysis.HasCustomCacheInHost(context, cancellationToken)
            )
            .WithProtection(optionalCache);
        return finding.Caveat is null
            ? finding.WithMultiReplicaImpact("each has different sessions")
            : finding.WithProperty(FindingKeys.WorksOnEachInstance, "true");
    }

    private RuleFinding CreateConditionalCacheFinding(IInvocationOperation call, bool hasSession)
    {
        var (contents, branch) = hasSession ? ("sessions", "sessions") : (CacheEntriesText, "cache");
        var finding = CreateInMemoryCacheFinding(call, contents, " in this branch").WithProperty("branch", branch) with
        {
            Caveat = "production may take another branch",
        };
        finding = finding.WithMultiReplicaImpact("each takes this branch and has different data");
        return hasSession ? finding : finding.WithProperty(FindingKeys.IsMinorWithReplicas, "true");
    }

    /// <summary>
    /// Returns true if the project has controllers or pages and no source code uses the session. A package may still use it.
    /// </summary>
    private static bool IsSessionUnused(FactContext context, CancellationToken cancellationToken)
    {
        if (!CallSearch.ContainsAnyIdentifier(context, cancellationToken, "Controller", "PageModel"))
        {
            return false;
        }

        var allFiles = context.Sources.AllCompilations.SelectMany(c => c.SyntaxTrees);
        return !allFiles.Any(MentionsSession);

        bool MentionsSession(SyntaxTree tree) =>
            Array.Exists(SessionUsageNames, name => IdentifierSearch.FindIdentifiers(name, tree, cancellationToken).Any());
    }

    private RuleFinding CreateInMemoryCacheFinding(IInvocationOperation call, string contents, string qualifier) =>
        CreateFinding(call.GetNameLocation(), FixText, call.TargetMethod.Name, contents, qualifier)
            .WithProperty(FindingKeys.DependencyKind, "inProcessState");
}
