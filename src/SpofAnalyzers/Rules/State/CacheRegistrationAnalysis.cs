namespace SpofAnalyzers.Rules;

/// <summary>Determines which distributed caches a compilation registers.</summary>
internal static class CacheRegistrationAnalysis
{
    public const string SessionExtensionsTypeName = "SessionServiceCollectionExtensions";
    public const string MemoryCacheExtensionsTypeName = "MemoryCacheServiceCollectionExtensions";

    private static readonly string[] StoreInterfaceNames = [DistributedCaches.InterfaceName, "ISessionStore"];

    /// <summary>
    /// The methods that register the in-memory <c>IDistributedCache</c>. The first does so explicitly, and the others as a default.
    /// </summary>
    private static readonly string[] MemoryCacheRegistrationMethodNames =
    [
        "AddDistributedMemoryCache",
        "AddControllersWithViews",
        "AddRazorPages",
        "AddMvc",
    ];

    /// <summary>Returns true if the program implements or registers a cache or session store, or a restored package may.</summary>
    public static bool MayHaveCustomCache(FactContext context, CancellationToken cancellationToken) =>
        GetFiles(context, context.Sources.ReferencedCompilations).Any(file => HasCustomCache(file, cancellationToken))
        || HostSetupMethods.Get(context).MayConfigureInReference(["Caching", "Cache"], [], cancellationToken);

    /// <summary>Returns true if a project that uses this library implements or registers a cache or session store.</summary>
    public static bool HasCustomCacheInHost(FactContext context, CancellationToken cancellationToken) =>
        GetFiles(context, context.Sources.OtherCompilations).Any(file => HasCustomCache(file, cancellationToken));

    /// <summary>Returns the calls that may add a library's cache in production. The order of registrations does not matter.</summary>
    public static List<SyntaxNode> FindSharedCaches(FactContext context, CancellationToken cancellationToken) =>
        [
            .. GetFiles(context, context.Sources.OtherCompilations)
                .SelectMany(file => FindSharedCacheCalls(file, context, cancellationToken))
                .Where(call => SetupCalls.MayRun(call, context, cancellationToken)),
        ];

    private static IEnumerable<SyntaxTree> GetFiles(FactContext context, IEnumerable<Compilation> otherProjects) =>
        context.Trees.Union(otherProjects.SelectMany(project => project.SyntaxTrees));

    private static bool HasCustomCache(SyntaxTree file, CancellationToken cancellationToken) =>
        Array.Exists(StoreInterfaceNames, name =>
            IdentifierSearch.FindIdentifiers(name, file, cancellationToken).Any(IsImplementationOrRegistration)
        );

    /// <summary>Returns the calls that add a library's cache. For the program's own methods, their bodies decide.</summary>
    private static IEnumerable<SyntaxNode> FindSharedCacheCalls(
        SyntaxTree file,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var names = SyntaxNameIndex.Get(file, cancellationToken);
        return context
            .Options.Models.FindStoreReplacements(VolatileStoreKind.Cache, names)
            .SelectMany(names.GetCalls)
            .Where(call =>
                SourceOperations.Get(context).GetOperation(call, cancellationToken)
                    is not IInvocationOperation { TargetMethod.DeclaringSyntaxReferences.IsEmpty: false }
            );
    }

    /// <summary>Returns the call that registers the in-memory cache, or null if this project has none.</summary>
    public static IInvocationOperation? FindMemoryCacheRegistration(FactContext context, CancellationToken cancellationToken) =>
        MemoryCacheRegistrationMethodNames
            .SelectMany(name => CallSearch.FindCallsByName(name, context, cancellationToken))
            .FirstOrDefault(c =>
                c.TargetMethod.ContainingType?.Name is MemoryCacheExtensionsTypeName or "MvcServiceCollectionExtensions"
                && !DevelopmentOnlyCode.IsDevelopmentOnly(c)
            );

    /// <summary>
    /// Returns true if a type is named as a base type, in <c>typeof</c>, or as the type argument of a method that is
    /// not a <c>Get…</c> method.
    /// </summary>
    public static bool IsImplementationOrRegistration(SimpleNameSyntax mention) =>
        GetQualifiedName(mention).Parent switch
        {
            BaseTypeSyntax or TypeOfExpressionSyntax => true,
            TypeArgumentListSyntax { Parent: GenericNameSyntax { Identifier.ValueText: var method } generic } =>
                SyntaxNameIndex.GetInvocation(generic) is not null && !method.StartsWith("Get", StringComparison.Ordinal),
            _ => false,
        };

    /// <summary>Returns the name including its namespace qualifiers.</summary>
    private static SyntaxNode GetQualifiedName(SyntaxNode name)
    {
        while (name.Parent is QualifiedNameSyntax or AliasQualifiedNameSyntax)
        {
            name = name.Parent;
        }

        return name;
    }

    /// <summary>Returns true if a condition chooses between the in-memory cache and others, so production may use it.</summary>
    public static bool IsConditionalAlternativeToSharedCache(
        SyntaxNode memoryCacheCall,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var sharedCacheCalls = context
            .Trees.Select(t => SyntaxNameIndex.Get(t, cancellationToken))
            .SelectMany(names =>
                context.Options.Models.FindStoreReplacements(VolatileStoreKind.Cache, names).SelectMany(names.GetCalls)
            )
            .ToList();
        if (RegistrationConditions.IsInNonProductionBranch(memoryCacheCall))
        {
            return false;
        }

        var hasSharedCacheInOtherBranch = sharedCacheCalls.Exists(call =>
            BranchAnalysis.AreMutuallyExclusive(call, memoryCacheCall)
            || BranchAnalysis.AreMutuallyExclusive(memoryCacheCall, call)
        );
        if (hasSharedCacheInOtherBranch)
        {
            return true;
        }

        return sharedCacheCalls.Count > 0
            && RegistrationConditions.IsConditional(memoryCacheCall)
            && sharedCacheCalls.TrueForAll(RegistrationConditions.IsConditional);
    }

    /// <summary>
    /// Returns true if a function writes to the distributed cache and awaits nothing else. The value then has no other source or
    /// store, so the cache holds the only copy.
    /// </summary>
    public static bool HoldsOnlyCopyOfData(FactContext context, CancellationToken cancellationToken)
    {
        var cacheWrites = new[] { "SetAsync", "SetStringAsync" }
            .SelectMany(name => CallSearch.FindCallsByName(name, context, cancellationToken))
            .Where(IsDistributedCacheCall);
        return cacheWrites.Any(write =>
            !IsInCachingType(write) && AwaitsOnlyCacheCalls(Callbacks.GetEnclosingExecutionUnit(write))
        );
    }

    private static bool IsInCachingType(IOperation operation) =>
        operation.Syntax.FirstAncestorOrSelf<TypeDeclarationSyntax>()?.Identifier.ValueText.Contains("Cach") == true;

    private static bool AwaitsOnlyCacheCalls(IOperation scope)
    {
        var awaits = scope.Descendants().OfType<IAwaitOperation>();
        return awaits.All(awaited => awaited.Descendants().OfType<IInvocationOperation>().Any(IsDistributedCacheCall));
    }

    private static bool IsDistributedCacheCall(IInvocationOperation call) =>
        call.GetReceiver()?.UnwrapConversions().Type?.Name == DistributedCaches.InterfaceName;
}
