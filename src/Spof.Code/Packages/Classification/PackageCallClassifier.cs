using Mono.Cecil;
using Mono.Cecil.Cil;
using Spof.Libraries;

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

    private static readonly string[] NetworkExceptions =
    [
        typeof(HttpRequestException).FullName!,
        typeof(System.Net.Sockets.SocketException).FullName!,
        typeof(IOException).FullName!,
    ];

    private readonly PackageSet _packages;
    private readonly PackageHierarchy _hierarchy;
    private readonly PackageCallGraph _graph;

    public PackageCallClassifier(PackageSet packages, LibraryModels models)
    {
        _packages = packages;
        _hierarchy = new(packages, models);
        _graph = new(_hierarchy);
    }

    /// <summary>Classifies a call. Invalid IL makes it unknown.</summary>
    /// <param name="method">The called method. Either it or the receiver belongs to a package.</param>
    /// <param name="receiver">The most specific known type of the object; null for a static method.</param>
    /// <param name="isExact">True if the object cannot be of a derived class.</param>
    public CallClassification Classify(IMethodSymbol method, ITypeSymbol? receiver, bool isExact) =>
        ReadOrUnknown(() => ClassifyCall(method, receiver, isExact));

    /// <summary>Classifies the methods that the host calls on the classes that a setup method registers.</summary>
    /// <param name="setup">The setup method of a package.</param>
    /// <param name="registration">The generic method that registers the classes, such as <c>UseMiddleware</c>.</param>
    /// <param name="names">The names of the methods that the host calls.</param>
    public CallClassification ClassifyRegisteredMethods(IMethodSymbol setup, string registration, params string[] names) =>
        ReadOrUnknown(() =>
        {
            if (
                !_hierarchy.MayLeadToNetwork(setup.ContainingAssembly.Name)
                || FindDefinition(setup, setup.ContainingType) is not { } start
            )
            {
                return CallClassification.Local;
            }

            var methods =
                from caller in GraphSearch.Traverse([start], GetStaticCallees)
                from callee in caller.GetInstructions().Select(instruction => instruction.Operand).OfType<MethodReference>()
                where callee.Name == registration
                from type in callee.GetTypeArguments().Select(_packages.Resolve).SelectMany(_packages.GetSelfAndBaseClasses)
                from method in type.Methods
                where names.Contains(method.Name)
                select method;
            return Classify([.. methods], clientTypes: []);
        });

    /// <summary>Classifies the code with which the configuration providers of an assembly load their settings.</summary>
    public CallClassification ClassifyConfigurationProviders(string assembly) =>
        ReadOrUnknown(() =>
        {
            var providers = _packages.Find(assembly)!.TypesByBaseType["Microsoft.Extensions.Configuration.ConfigurationProvider"];
            return Classify(
                [.. providers.SelectMany(type => type.Methods).Where(method => method.Name == "Load")],
                clientTypes: []
            );
        });

    private static CallClassification ReadOrUnknown(Func<CallClassification> classify)
    {
        try
        {
            return classify();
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

    private IEnumerable<MethodDefinition> GetStaticCallees(MethodDefinition caller) =>
        _graph.GetMethod(caller).Calls.SelectMany(call => call.Targets).Where(target => target.IsStatic);

    private CallClassification ClassifyCall(IMethodSymbol method, ITypeSymbol? receiver, bool isExact)
    {
        method = method.AssociatedExtensionImplementation ?? method;
        var isInherited = _packages.Find(method.ContainingAssembly.Name) is null;
        var owner = isInherited ? receiver! : method.ContainingType;
        var assembly = _packages.Find(owner.ContainingAssembly.Name)!;
        if (!_hierarchy.MayLeadToNetwork(assembly.Name))
        {
            return CallClassification.Local;
        }

        if (assembly.Header.UnreadableReason is { } reason)
        {
            return new() { UnknownReason = $"cannot be analyzed, because {reason}" };
        }

        if (FindDefinition(method, owner) is not { } definition)
        {
            return isInherited ? CallClassification.Local : new() { UnknownReason = NoImplementationReason };
        }

        if (NetworkApis.IsProxyMethod(definition))
        {
            return new()
            {
                RemotePackage = assembly,
                HasOwnConnection = true,
                Exceptions = NetworkExceptions,
            };
        }

        var type = (receiver is null ? null : _packages.Resolve(receiver)) ?? definition.DeclaringType;
        var targets =
            isExact && definition.IsVirtual
                ? [_hierarchy.FindOverride(definition, type)]
                : _hierarchy.FindImplementations(definition, type);
        if (targets.Count == 0)
        {
            return new() { UnknownReason = NoImplementationReason };
        }

        // The SDKs of one vendor often inherit their methods from a common package.
        var result = Classify(targets, _hierarchy.GetReachableTypes(type));
        return result.RemotePackage is null || type.IsAbstract || method.IsStatic
            ? result
            : result with
            {
                RemotePackage = _packages.Find(type.GetAssemblyName()),
            };
    }

    /// <summary>Finds a method by its signature, because the compiler may have read a reference assembly with other tokens.</summary>
    private MethodDefinition? FindDefinition(IMethodSymbol method, ITypeSymbol owner)
    {
        method = (method.ReducedFrom ?? method).OriginalDefinition;
        var overloads = _packages
            .GetSelfAndBaseClasses(_packages.Resolve(owner))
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
        };
        var isNear =
            distance <= MaxRemoteDistance
            || (
                distance <= MaxRemoteDistanceOfClient
                && !targets[0].IsSpecialName
                && clientTypes.Any(type => NetworkApis.IsNetworkType(type.FullName))
            );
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
            RemotePackage = _packages.Find(owner.GetAssemblyName()),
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
