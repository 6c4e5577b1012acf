namespace SpofAnalyzers.Rules;

/// <summary>Determines which distributed caches a compilation registers.</summary>
internal static class Spof4003Caches
{
    public const string SessionExtensions = "SessionServiceCollectionExtensions";
    public const string MemoryExtensions = "MemoryCacheServiceCollectionExtensions";

    /// <summary>The cache registration methods that add no <c>IDistributedCache</c>, or only the in-memory one.</summary>
    private static readonly HashSet<string> NotDistributed = new(StringComparer.Ordinal)
    {
        "AddMemoryCache",
        "AddDistributedMemoryCache",
        "AddOutputCache",
        "AddHybridCache",
        "AddFusionCache",
        "AddResponseCaching",
        "AddInMemoryTokenCaches",
        "AddDistributedTokenCaches",
        "AddLazyCache",
    };

    /// <summary>The methods that register the in-memory distributed cache, the explicit one first.</summary>
    private static readonly string[] Registering =
    [
        "AddDistributedMemoryCache",
        "AddControllersWithViews",
        "AddRazorPages",
        "AddMvc",
    ];

    /// <summary>
    /// Returns true if another cache or session store is registered, or may be registered in code that is not available. The
    /// order of registrations does not matter.
    /// </summary>
    public static bool HasOther(FactContext context, CancellationToken cancellationToken) =>
        CallSearch.AnyName(IsOther, context, cancellationToken)
        || context.Compilation.SyntaxTrees.Any(t =>
            IsRegistered("IDistributedCache", t, cancellationToken) || IsRegistered("ISessionStore", t, cancellationToken)
        )
        || HostSetup
            .SetupInCompilation(context)
            .MayConfigureElsewhere(
                ["Caching", "Cache"],
                [
                    "IDistributedCache",
                    "ISessionStore",
                    "AddStackExchangeRedisCache",
                    "AddDistributedSqlServerCache",
                    "AddRedisDistributedCache",
                    "AddCosmosCache",
                ],
                cancellationToken
            );

    /// <summary>Returns the call that registers the in-memory cache, or null if this project has none.</summary>
    public static IInvocationOperation? Memory(FactContext context, CancellationToken cancellationToken) =>
        Registering
            .SelectMany(name => CallSearch.CallsByName(name, context, cancellationToken))
            .FirstOrDefault(c =>
                c.TargetMethod.ContainingType?.Name is MemoryExtensions or "MvcServiceCollectionExtensions"
                && !DevelopmentOnly.Covers(c)
            );

    private static bool IsOther(string name) =>
        name.StartsWith("Add", StringComparison.Ordinal)
        && !NotDistributed.Contains(name)
        && (
            name.IndexOf("Cache", StringComparison.Ordinal) >= 0
            || name.IndexOf("Caching", StringComparison.Ordinal) >= 0
            || name.IndexOf("Memcached", StringComparison.Ordinal) >= 0
        );

    /// <summary>
    /// Returns true if the file uses the interface as a base type, in <c>typeof</c>, or as the type argument of a method that is
    /// not a <c>Get…</c> method.
    /// </summary>
    private static bool IsRegistered(string contract, SyntaxTree tree, CancellationToken cancellationToken) =>
        NameMentions
            .MentionsOfName(contract, tree, cancellationToken)
            .Any(mention =>
                Whole(mention).Parent switch
                {
                    BaseTypeSyntax or TypeOfExpressionSyntax => true,
                    TypeArgumentListSyntax { Parent: GenericNameSyntax { Identifier.ValueText: var method } generic } =>
                        TreeNames.InvocationOf(generic) is not null && !method.StartsWith("Get", StringComparison.Ordinal),
                    _ => false,
                }
            );

    /// <summary>Returns the name including its namespace qualifiers.</summary>
    private static SyntaxNode Whole(SyntaxNode name)
    {
        while (name.Parent is QualifiedNameSyntax or AliasQualifiedNameSyntax)
        {
            name = name.Parent;
        }

        return name;
    }

    /// <summary>Returns true if a condition chooses between the in-memory cache and others, so production may use it.</summary>
    public static bool IsOneArm(SyntaxNode memory, FactContext context, CancellationToken cancellationToken)
    {
        var others = context
            .Compilation.SyntaxTrees.Select(t => TreeNames.NamesInFile(t, cancellationToken))
            .SelectMany(names => names.CallNames.Where(IsOther).SelectMany(names.Calls))
            .ToList();
        return !RegistrationBranch.IsOutsideOfProduction(memory)
            && (
                others.Exists(o => Branches.Exclude(o, memory) || Branches.Exclude(memory, o))
                || (
                    others.Count > 0
                    && RegistrationBranch.IsConditional(memory)
                    && others.TrueForAll(RegistrationBranch.IsConditional)
                )
            );
    }

    /// <summary>
    /// Returns true if a function writes to the distributed cache and awaits nothing else. The value then has no other source or
    /// store, so the cache holds the only copy.
    /// </summary>
    public static bool HoldsOriginals(FactContext context, CancellationToken cancellationToken) =>
        new[] { "SetAsync", "SetStringAsync" }
            .SelectMany(name => CallSearch.CallsByName(name, context, cancellationToken))
            .Where(IsOfCache)
            .Any(call =>
                call.Syntax.FirstAncestorOrSelf<TypeDeclarationSyntax>()?.Identifier.ValueText.Contains("Cach") != true
                && Callbacks
                    .GetScope(call)
                    .Descendants()
                    .OfType<IAwaitOperation>()
                    .All(waited => waited.Descendants().OfType<IInvocationOperation>().Any(IsOfCache))
            );

    private static bool IsOfCache(IInvocationOperation call) => call.Receiver()?.Unwrapped().Type?.Name == "IDistributedCache";
}
