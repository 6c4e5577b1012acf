using Mono.Cecil;
using Mono.Cecil.Cil;
using Spof.Code.Caching;
using Spof.Libraries;
using Spof.Shared;

namespace Spof.Code.Packages;

/// <summary>Classifies the calls of a program into its packages as local, remote or unknown, from their IL. Not thread-safe.</summary>
internal sealed class PackageCallClassifier
{
    private const int MaxMethods = 30_000;
    private const string NoImplementationReason = "has no implementation that can be read";

    /// <summary>The largest <see cref="NetworkDistances"/> of a remote call. It allows for a retry loop and a cache.</summary>
    private const int MaxRemoteDistance = 2;

    /// <summary>The same limit for a method of an object that holds a connection. It also allows for a pipeline of handlers.</summary>
    private const int MaxRemoteDistanceOfClient = 7;

    private static readonly ImmutableArray<string> NetworkExceptions =
    [
        typeof(HttpRequestException).FullName!,
        typeof(System.Net.Sockets.SocketException).FullName!,
        typeof(IOException).FullName!,
    ];

    private readonly PackageHierarchy _hierarchy;
    private readonly PackageCallGraph _graph;
    private readonly HostCallbacks _callbacks;
    private readonly LibraryModels _models;
    private readonly AnalysisCache _cache;
    private readonly Dictionary<TypeDefinition, bool> _hasRemoteConstructor = [];

    public PackageCallClassifier(PackageSet packages, LibraryModels models, AnalysisCache cache)
    {
        _hierarchy = new(packages, models);
        _graph = new(_hierarchy);
        _callbacks = new(packages, _graph);
        _models = models;
        _cache = cache;
    }

    public PackageSet Packages => _hierarchy.Packages;

    /// <summary>Classifies a call. Invalid IL makes it unknown.</summary>
    /// <param name="method">The called method. Either it or the receiver belongs to a package.</param>
    /// <param name="receiver">The most specific known type of the object; null for a static method.</param>
    /// <param name="isExact">True if the object cannot be of a derived class.</param>
    public CallClassification Classify(IMethodSymbol method, ITypeSymbol? receiver, bool isExact)
    {
        method = method.AssociatedExtensionImplementation ?? method;
        var owner = IsInPackage(method) ? method.ContainingType : receiver!;
        return GetOrClassify(owner, $"{GetId(method)} {GetId(receiver)} {isExact}", () =>
            ClassifyCall(method, owner, receiver, isExact)
        );
    }

    /// <summary>Classifies the methods that the host calls in one phase.</summary>
    /// <param name="symbol">The class of a package that has them, or the setup method of a package that registers them.</param>
    /// <param name="phase">The phase.</param>
    public CallClassification ClassifyCallbacks(ISymbol symbol, HostPhase phase) =>
        GetOrClassify(symbol, $"{GetId(symbol)} {phase}", () =>
        {
            var callbacks = symbol switch
            {
                ITypeSymbol type => _callbacks.FindInClass(Packages.Resolve(type), phase),
                IMethodSymbol setup when FindDefinition(setup, setup.ContainingType) is { } start => _callbacks.FindRegisteredBy(
                    start,
                    phase
                ),
                _ => [],
            };
            return Classify([.. callbacks], clientTypes: []);
        });

    private static string? GetId(ISymbol? symbol) =>
        ((symbol as IMethodSymbol)?.ReducedFrom ?? symbol)?.OriginalDefinition.GetDocumentationCommentId();

    private bool IsInPackage(ISymbol symbol) => Packages.Find(symbol.ContainingAssembly.Name) is not null;

    /// <summary>Reads IL only if neither the header of the owner's assembly nor the cache has the result.</summary>
    private CallClassification GetOrClassify(ISymbol owner, string key, Func<CallClassification> classify)
    {
        var assembly = Packages.Find(owner.ContainingAssembly.Name)!;
        try
        {
            if (!_hierarchy.MayLeadToNetwork(assembly.Name))
            {
                return CallClassification.Local;
            }

            return assembly.Header.UnreadableReason is { } reason
                ? new() { UnknownReason = $"cannot be analyzed, because {reason}" }
                : _cache.GetOrAnalyze(
                    () => [Packages.Fingerprint, assembly.Name, key, .. _models.Custom.Select(model => model.Definition)],
                    classify
                );
        }
        catch (Exception e) when (PackageAssembly.IsReadError(e))
        {
            return new() { UnknownReason = "has invalid IL" };
        }
    }

    private string? FindUnknownReason(
        List<MethodDefinition> targets,
        List<PackageCall> calls,
        IEnumerable<TypeReference> clientTypes
    )
    {
        if (calls.Exists(call => call.IsRemote))
        {
            return "uses the network on some paths";
        }

        if (calls.Find(call => call.UnreadableCode is not null) is { } unreadable)
        {
            return "runs " + unreadable.UnreadableCode;
        }

        if (calls.Exists(call => call.StoreClient is { } client && !PackageHierarchy.IsCacheType(client.FullName)))
        {
            return "may use a database";
        }

        var mayAwaitServer =
            calls.Exists(call => call.IsIndirect)
            && targets.Exists(target =>
                target.IsAsynchronous() && _hierarchy.MayUseNetwork(target.DeclaringType.GetAssemblyName())
            );
        var mayUseOpenConnection =
            (calls.Exists(call => call.IsIndirect) && clientTypes.Any(type => NetworkApis.IsNetworkType(type.FullName)))
            || (calls.Exists(call => call.UsesStream) && clientTypes.Any(NetworkApis.IsSocket));
        return mayAwaitServer || mayUseOpenConnection ? "may use the network indirectly" : null;
    }

    private static IEnumerable<string> FindCreatedExceptions(PackageMethod method) =>
        from instruction in method.Flow.Instructions
        where instruction.OpCode == OpCodes.Throw
        let creation = instruction.Previous?.Operand as MethodReference
        where creation is not null
        let type = creation.Name == ".ctor" ? creation.DeclaringType : creation.ReturnType
        where !KnownAssemblies.IsFramework(type.Namespace)
        select type.GetElementType().FullName;

    private CallClassification ClassifyCall(IMethodSymbol method, ITypeSymbol owner, ITypeSymbol? receiver, bool isExact)
    {
        if (FindDefinition(method, owner) is not { } definition)
        {
            return IsInPackage(method) ? new() { UnknownReason = NoImplementationReason } : CallClassification.Local;
        }

        if (NetworkApis.IsProxyMethod(definition))
        {
            return new()
            {
                RemoteAssembly = owner.ContainingAssembly.Name,
                HasOwnConnection = true,
                Exceptions = NetworkExceptions,
            };
        }

        var type = (receiver is null ? null : Packages.Resolve(receiver)) ?? definition.DeclaringType;
        var targets =
            isExact && definition.IsVirtual
                ? [_hierarchy.FindOverride(definition, type)]
                : _hierarchy.FindImplementations(definition, type);
        if (targets.Count == 0)
        {
            return new() { UnknownReason = NoImplementationReason };
        }

        var result = Classify(targets, _hierarchy.GetReachableTypes(type));
        if (result is { RemoteAssembly: null, UnknownReason: null } && !definition.IsSpecialName && HasRemoteConstructor(type))
        {
            // The runtime or the service container can run that constructor, so no call in the source shows it.
            return result with { UnknownReason = "belongs to a class whose constructor uses the network" };
        }

        if (result.RemoteAssembly is not null && type.IsAbstract && targets.DistinctBy(target => target.Module).Count() > 1)
        {
            return result with { RemoteAssembly = null, UnknownReason = "has implementations in several packages" };
        }

        // The SDKs of one vendor often inherit their methods from a common package.
        return result.RemoteAssembly is null || type.IsAbstract || method.IsStatic
            ? result
            : result with
            {
                RemoteAssembly = type.GetAssemblyName(),
            };
    }

    private bool HasRemoteConstructor(TypeDefinition type) =>
        _hasRemoteConstructor.GetOrAdd(type, _ =>
            type.Methods.Where(method => method.IsConstructor)
                .GroupBy(method => method.IsStatic)
                .Any(constructors => Classify([.. constructors], clientTypes: []).RemoteAssembly is not null)
        );

    /// <summary>Finds a method by its signature, because the compiler may have read a reference assembly with other tokens.</summary>
    private MethodDefinition? FindDefinition(IMethodSymbol method, ITypeSymbol owner)
    {
        method = (method.ReducedFrom ?? method).OriginalDefinition;
        var overloads = Packages
            .GetSelfAndBaseClasses(Packages.Resolve(owner))
            .SelectMany(type => type.Methods)
            .Where(candidate => candidate.Name == method.MetadataName || candidate.Name + "Async" == method.Name);

        // A method of .NET, such as DbConnection.OpenAsync(), can forward to an overload or a synchronous version in the package.
        return overloads.MaxBy(candidate =>
            (
                candidate.Name == method.MetadataName,
                candidate.Parameters.Count == method.Parameters.Length && candidate.GenericParameters.Count == method.Arity,
                candidate
                    .Parameters.Zip(method.Parameters)
                    .Count(pair => pair.First.ParameterType.Name == pair.Second.Type.MetadataName),
                candidate.Parameters.Zip(method.Parameters).Count(pair => pair.First.Name == pair.Second.Name)
            )
        );
    }

    private CallClassification Classify(List<MethodDefinition> targets, IEnumerable<TypeReference> clientTypes)
    {
        var methods = _graph.GetReachableMethods(targets).Take(MaxMethods).ToList();
        var distances = new NetworkDistances(methods);
        var distance = distances.Get(targets);
        var calls = methods.SelectMany(method => method.Calls).ToList();
        var result = new CallClassification
        {
            StoreClients = [.. calls.Select(call => call.StoreClient?.GetElementType().FullName).OfType<string>().Distinct()],
            HasOwnConnection = calls.Exists(call => call is { IsRemote: true, StoreClient: null }),
            IsOnClient =
                distance != NetworkDistances.Unreachable && clientTypes.Any(type => NetworkApis.IsNetworkType(type.FullName)),
        };
        var isNear =
            distance <= MaxRemoteDistance
            || (distance <= MaxRemoteDistanceOfClient && !targets[0].IsSpecialName && result.IsOnClient);
        if (!isNear || targets.Exists(target => distances.Get(target) == NetworkDistances.Unreachable))
        {
            var reason =
                methods.Count == MaxMethods ? "runs too much code to analyze" : FindUnknownReason(targets, calls, clientTypes);
            return result with { UnknownReason = reason };
        }

        var remoteMethods = methods.FindAll(method => distances.Get(method.Definition) <= distance);
        var entry = _graph.GetMethod(targets.MinBy(distances.Get)!);
        var owner = entry.Definition.DeclaringType;
        return result with
        {
            RemoteAssembly = owner.GetAssemblyName(),
            SwallowsFailure = SwallowsFailure(entry, distances),
            Exceptions = [.. remoteMethods.SelectMany(FindCreatedExceptions).Union(NetworkExceptions)],
            DefaultAddress = DefaultAddresses.Find(owner, clientTypes, remoteMethods),
        };
    }

    /// <summary>Examines a method and the overloads that it forwards to. Deeper code often returns a failure that is thrown later.</summary>
    private bool SwallowsFailure(PackageMethod entry, NetworkDistances distances)
    {
        return GraphSearch
            .Traverse([entry], GetOverloads)
            .Any(method => GetRemoteCalls(method).All(call => method.Flow.SwallowsFailure(call.Instruction)));

        IEnumerable<PackageCall> GetRemoteCalls(PackageMethod method) =>
            method.Calls.Where(call => distances.Get(call) <= distances.Get(method.Definition));

        IEnumerable<PackageMethod> GetOverloads(PackageMethod method) =>
            GetRemoteCalls(method)
                .SelectMany(call => call.Targets)
                .Where(target => target.Name == entry.Definition.Name && distances.Get(target) != NetworkDistances.Unreachable)
                .Select(_graph.GetMethod);
    }
}
