using Mono.Cecil;
using Spof.Libraries;
using SpofAnalyzers.Search;

namespace Spof.Code.Packages;

/// <summary>
/// Selects the types of a package that are analyzed as source. Such glue code configures the host or uses the application's
/// clients. An SDK, which has its own connection and much code, is only classified from its IL.
/// </summary>
/// <param name="usage">The assembly and its dependencies.</param>
/// <param name="mentions">The source of the projects that reference it.</param>
/// <param name="models">The library models.</param>
internal sealed class GlueSelector(PackageUsage usage, SourceMentions mentions, LibraryModels models)
{
    /// <summary>The limit in bytes of IL for code that may as well be an SDK or a utility. It is about 1,000 lines.</summary>
    private const int MaxSize = 24 * 1024;

    /// <summary>The limit for code that uses the stores of the application, or sets its defaults.</summary>
    private const int MaxSizeOfInfrastructure = 128 * 1024;

    private static readonly string[] InfrastructureNamespaces =
    [
        "Microsoft.AspNetCore.DataProtection",
        "Microsoft.Extensions.Caching.Distributed",
        "Microsoft.Extensions.Caching.StackExchangeRedis",
        "Microsoft.Extensions.Http.Polly",
        "Microsoft.Extensions.Http.Resilience",
    ];

    /// <summary>True if <see cref="Select"/> has rejected code that extends the host and can contact a server, because of its size.</summary>
    public bool IsTooLarge { get; private set; }

    /// <summary>True for a small assembly that can reach a server only through the objects that it receives, as domain logic does.</summary>
    private bool IsPlainLibrary =>
        usage.Assembly.Header.Length <= MaxSizeOfInfrastructure
        && !usage
            .Host.Packages.GetSelfAndReferences(usage.Assembly)
            .Any(other => other.Header.ReferencedTypes.Any(NetworkApis.IsNetworkType));

    /// <summary>Returns the types to decompile; null if the assembly is unused or is not glue.</summary>
    /// <param name="usesByGlue">The full names of the types that decompiled code uses, with the user's code that leads there.</param>
    /// <param name="usesByMetadata">The full names of the types that the other packages use.</param>
    public TypeClosure? Select(IReadOnlyDictionary<string, SourcePosition> usesByGlue, IEnumerable<string> usesByMetadata)
    {
        var header = usage.Assembly.Header;
        var mayBeInfrastructure = header.ReferencedAssemblies.Concat(header.ReferencedTypes).Any(IsInfrastructure);
        if (
            usesByGlue.Count == 0
            && !mayBeInfrastructure
            && !IsPlainLibrary
            && !header.ReferencedTypes.Any(type => IsSetupType(type) || IsHttpClient(type))
        )
        {
            return null;
        }

        var module = usage.Assembly.Module;
        var closure = new TypeClosure(module, mayBeInfrastructure ? MaxSizeOfInfrastructure : MaxSize);
        var calls = module.Types.SelectMany(mentions.FindStaticMethods).ToLookup(call => IsSetupMethod(call.Method));

        // A type belongs to the call that registers it, rather than to another method of the same class or to a later use.
        foreach (var (method, position) in calls[true])
        {
            closure.Add(
                TypeClosure.GetUsedTypes(method).Where(type => type.GetOutermostType() != method.DeclaringType),
                position
            );
        }

        foreach (var (method, position) in calls[true].Concat(calls[false]))
        {
            closure.Add([method.DeclaringType], position);
        }

        foreach (var type in module.Types)
        {
            if (
                (usesByGlue.GetValueOrDefault(type.FullName) ?? mentions.FindType(type) ?? mentions.FindControllerSetup(type)) is
                { } position
            )
            {
                closure.Add([type], position);
            }
        }

        if (closure.Types.Values.FirstOrDefault() is not { } firstUse)
        {
            return null;
        }

        closure.Add(usesByMetadata.Select(module.GetType).OfType<TypeReference>(), firstUse);
        closure.AddDiscoverableTypes(firstUse);
        if (IsGlue(closure, isUsedByGlue: usesByGlue.Count > 0))
        {
            return closure;
        }

        IsTooLarge = closure.IsCutShort ? MayAddCalls(isSetupCalled: calls[true].Any()) : HasCallbacksAndClient(closure);
        return null;
    }

    private static bool HasCallbacksAndClient(TypeClosure closure)
    {
        var types = closure.ExternalTypes.Keys.Select(type => type.FullName).ToList();
        return types.Exists(IsHostCallbackType) && types.Exists(IsHttpClient);
    }

    /// <summary>Returns true if the assembly may add remote calls to code that does not call it.</summary>
    private bool MayAddCalls(bool isSetupCalled)
    {
        var header = usage.Assembly.Header;
        var infrastructure = header.ReferencedAssemblies.Concat(header.ReferencedTypes).Where(IsInfrastructure);
        if (header.ReferencedTypes.Any(IsHostCallbackType))
        {
            return infrastructure.Any() || header.ReferencedTypes.Any(IsHttpClient);
        }

        // A library that only uses the cache of the application does so when it is called.
        var isRemoteCache =
            header.ReferencedTypes.Any(NetworkApis.IsNetworkType)
            && usage.Assembly.TypesByBaseType.Any(subtypes => PackageHierarchy.IsCacheType(subtypes.Key));
        return isSetupCalled && (isRemoteCache || !infrastructure.All(PackageHierarchy.IsCacheType));
    }

    private static bool IsSetupType(string fullName) =>
        MemberGroup.RemoveQualifier(fullName) is var name
        && (
            CodePhase.IsSetupType(name)
            || name is "IHttpClientBuilder" or "IHealthChecksBuilder" or "IConfigurationSource"
            || IsHostCallbackType(fullName)
        );

    /// <summary>Returns true for a type that identifies code that the host calls.</summary>
    private static bool IsHostCallbackType(string fullName) =>
        MemberGroup.RemoveQualifier(fullName)
            is "RequestDelegate"
                or "IEndpointRouteBuilder"
                or "ControllerBase"
                or "Controller"
                or "BackgroundService"
                or "IHostedService"
                or "AuthorizationHandlerContext"
        || fullName.StartsWith("Microsoft.AspNetCore.Mvc.Filters.", StringComparison.Ordinal);

    private static bool MayWaitForServer(MethodReference callee) =>
        callee.IsAsynchronous()
        || callee.Name == nameof(Task.GetAwaiter)
        || NetworkApis.IsDatabaseCall(callee)
        || NetworkApis.IsXmlLoad(callee);

    private static bool IsSetupMethod(MethodDefinition method) =>
        method.Parameters.Any(parameter => IsSetupType(parameter.ParameterType.Name));

    private static bool IsHttpClient(string fullName) =>
        fullName.StartsWith("System.Net.Http.", StringComparison.Ordinal)
        && (NetworkApis.IsNetworkType(fullName) || fullName.EndsWith(nameof(DelegatingHandler), StringComparison.Ordinal));

    private static bool CreatesConnection(MethodReference method) =>
        method.Name == ".ctor"
        && (
            NetworkApis.IsNetworkType(method.DeclaringType.FullName)
            || method.DeclaringType.Name is nameof(HttpClientHandler) or nameof(SocketsHttpHandler)
        );

    private bool IsInfrastructure(string fullName) =>
        KnownAssemblies.HasPrefix(fullName, InfrastructureNamespaces) || KnownAssemblies.HasPrefix(fullName, StoreNamespaces);

    private string[] StoreNamespaces =>
        field ??= [
            .. models
                .Libraries.Where(library => library is { Server.IsWeb: false } or { ContextCalls.Length: > 0 })
                .SelectMany(library => library.Namespaces)
                .Distinct(),
        ];

    /// <summary>Returns true for a call that configures or contacts a store, as opposed to one that extends its library.</summary>
    private bool UsesInfrastructure(MethodReference callee)
    {
        var type = callee.DeclaringType;
        return KnownAssemblies.HasPrefix(type.Namespace, InfrastructureNamespaces)
            || KnownAssemblies.HasPrefix(type.Scope?.Name ?? "", InfrastructureNamespaces)
            || (callee.Name.StartsWith("Add", StringComparison.Ordinal) && models.ConnectingMethods.Contains(callee.Name))
            || (KnownAssemblies.HasPrefix(type.Namespace, StoreNamespaces) && MayContactStore(callee));
    }

    private bool MayContactStore(MethodReference callee) =>
        callee.IsAsynchronous()
        || models.ConnectingMethods.Contains(callee.Name)
        || models.ConnectingTypes.Contains(callee.DeclaringType.GetSimpleName())
        || models.Libraries.Any(library =>
            library.ContextCalls.Contains(callee.Name) || library.RemoteCalls?.MethodNames.Contains(callee.Name) == true
        );

    private bool IsGlue(TypeClosure closure, bool isUsedByGlue)
    {
        var usedTypes = closure.ExternalTypes.Keys.Select(type => type.FullName).ToList();
        var isSetupCode = isUsedByGlue || usedTypes.Exists(IsSetupType);
        var hasOwnConnection = closure.Callees.Any(CreatesConnection) || usedTypes.Exists(NetworkApis.IsProxyAttribute);
        var usesCallerClients =
            (usedTypes.Exists(IsHttpClient) && !hasOwnConnection) || (IsPlainLibrary && closure.Callees.Any(MayWaitForServer));
        var usesInfrastructure = closure.Callees.Any(UsesInfrastructure);
        return closure.Size switch
        {
            <= MaxSize => isSetupCode || usesInfrastructure || usesCallerClients,
            <= MaxSizeOfInfrastructure => usesInfrastructure && (isSetupCode || !hasOwnConnection),
            _ => false,
        };
    }
}
