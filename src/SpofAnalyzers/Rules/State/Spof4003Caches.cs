namespace SpofAnalyzers.Rules;

/// <summary>Which distributed caches a compilation registers.</summary>
internal static class Spof4003Caches
{
    public const string SessionExtensions = "SessionServiceCollectionExtensions";
    public const string MemoryExtensions = "MemoryCacheServiceCollectionExtensions";

    /// <summary>Caches that are no <c>IDistributedCache</c>, and the one that is in memory.</summary>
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

    /// <summary>What registers the memory cache: by name, else on the way.</summary>
    private static readonly string[] Registering =
    [
        "AddDistributedMemoryCache",
        "AddControllersWithViews",
        "AddRazorPages",
        "AddMvc",
    ];

    /// <summary>True when another cache or session store is registered, or may be out of sight. The order of registrations does not matter.</summary>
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

    /// <summary>The call that registers the memory cache; null when none can be seen, and then another project must do it.</summary>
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

    /// <summary>True where the name is implemented, or passed to a call other than one that asks for it.</summary>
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

    /// <summary>The name with the namespaces in front of it.</summary>
    private static SyntaxNode Whole(SyntaxNode name)
    {
        while (name.Parent is QualifiedNameSyntax or AliasQualifiedNameSyntax)
        {
            name = name.Parent;
        }

        return name;
    }

    /// <summary>True when a branch chooses between the memory cache and others, so that a deployment may be left with this one.</summary>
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

    /// <summary>True where some function puts a value into the distributed cache, and waits for nothing else: neither a source nor a store of that value.</summary>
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
