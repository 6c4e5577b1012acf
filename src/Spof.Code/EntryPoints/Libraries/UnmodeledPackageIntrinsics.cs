using Spof.Libraries;
using Spof.Shared;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Records an I/O call as unresolved if its package uses the network, has no model, and its IL is not read.</summary>
internal sealed class UnmodeledPackageIntrinsics(CallGraph graph) : IIntrinsic
{
    /// <summary>The assemblies that the interpreter models itself.</summary>
    private static readonly string[] FrameworkPrefixes =
    [
        "System.",
        "mscorlib.",
        "netstandard.",
        "Microsoft.AspNetCore.",
        "Microsoft.Extensions.",
    ];

    private static readonly string[] NetworkTypeNames =
    [
        "HttpClient",
        "HttpMessageInvoker",
        "HttpWebRequest",
        "Socket",
        "TcpClient",
        "ClientWebSocket",
        "CallInvoker",
    ];

    private readonly Dictionary<string, bool> _usesNetworkByAssembly = [];
    private readonly Dictionary<ISymbol, bool> _isUnknownByMethod = new(SymbolEqualityComparer.Default);

    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        // A class that calls its own base class is usually a handler that writes its response.
        if (
            call is { Kind: CallKind.Method, Method: { } method, DeclaringType: { IsSource: false, IsSystem: false } type }
            && !(call.Receiver is Instance self && self.Equals(scope.Node.Context?.This))
            && _isUnknownByMethod.GetOrAdd(method.OriginalDefinition, _ => IsUnknown(method, type))
        )
        {
            scope.AddPackageCall(
                CallReason.OfClient(
                    type.Name,
                    $"'{type.Name}.{call.Name}' belongs to a package that uses the network and has no model"
                )
            );
        }
        else if (FindClientBehindAbstraction(call) is { } client)
        {
            scope.AddPackageCall(
                CallReason.OfClient(
                    client.Name,
                    $"'{client.Name}.{call.Name}' belongs to a package that uses the network, and no model describes it"
                )
            );
        }
        else if (call.Kind == CallKind.Method && LoadsUrl(call))
        {
            scope.AddPackageCall(
                CallReason.OfClient(
                    call.DeclaringType!.Name,
                    $"'{call.DeclaringType.Name}.{call.Name}' receives a URL and has no model"
                )
            );
        }
        else if (call is { Name: "Start", DeclaringType: { IsSystem: true, Name: "Process" } })
        {
            scope.AddPackageCall("'Process.Start' runs another program", UnresolvedTarget.PackageHelper);
        }

        return null;
    }

    private static bool ReferencesNetworkType(IModuleSymbol module) =>
        module.GetMetadata()?.GetMetadataReader() is { } reader
        && reader.TypeReferences.Any(handle => NetworkTypeNames.Contains(reader.GetString(reader.GetTypeReference(handle).Name)));

    /// <summary>Returns true for a method that reads a document from a constant URL, whatever its assembly references.</summary>
    private static bool LoadsUrl(EvaluatedCall call) =>
        call is { Arguments: [{ Value.AsString: { } url }, ..], DeclaringType: { IsSource: false } type }
        && (url.StartsWith("http://", StringComparison.Ordinal) || url.StartsWith("https://", StringComparison.Ordinal))
        && (
            type.IsSystem
                ? call.Name == "Load" || type.Name == "XmlReader"
                : call is { Receiver: null, ResultType.Name: nameof(Task) }
        );

    /// <summary>
    /// Returns false for another package that only has a similar name, such as a second client of the same server.
    /// </summary>
    private static bool DescribesNamespace(string[] namespaces, ClosedType type) =>
        namespaces.Select(name => name.Split('.')[0]).Append("Microsoft").Any(type.IsInRootNamespace);

    /// <summary>Returns the class of a package that implements an asynchronous method of .NET, as for <c>DbConnection</c>.</summary>
    private ClosedType? FindClientBehindAbstraction(EvaluatedCall call)
    {
        if (
            call
            is not {
                Kind: CallKind.Method,
                Name: not "DisposeAsync",
                Method: { } method,
                ResultType: { } result,
                Receiver: Instance { IsExact: true, Type: { IsSource: false, IsMissing: false } type }
            }
        )
        {
            return null;
        }

        var isAbstraction = IsKnownToBeLocal(method.ContainingAssembly.Name) || method.OverriddenMethod is not null;
        return
            TaskIntrinsics.IsAwaitable(result)
            && isAbstraction
            && type.Symbol.ContainingAssembly is { } assembly
            && UsesNetwork(assembly)
            ? type
            : null;
    }

    private bool IsUnknown(IMethodSymbol method, ClosedType type)
    {
        var isAwaitable =
            graph.Types.Close(method.ReturnType, bindings: null) is { } result && TaskIntrinsics.IsAwaitable(result);
        var hasAsyncVersion = !type.Symbol.GetMembers(method.Name + "Async").IsEmpty;
        var assembly = method.ContainingAssembly;

        // The call that has returned a sequence stands for its pages.
        return (isAwaitable || hasAsyncVersion)
            && type.FindLibraryType("IAsyncEnumerable") is null
            && !FindModels(type, graph.Dependencies.Models).Any()
            && UsesNetwork(assembly);
    }

    /// <summary>
    /// Returns the models of a type's package. The core assembly of a cloud SDK has none, although its clients do. It requests
    /// credentials, for example.
    /// </summary>
    public static IEnumerable<Library> FindModels(ClosedType type, LibraryModels models)
    {
        var assembly = type.Symbol.ContainingAssembly;
        var isCoreOfSdk = models
            .Libraries.SelectMany(library => library.Sdk?.PipelineTypes ?? [])
            .Any(name => assembly.GetTypeByMetadataName(name) is not null);
        return models.Libraries.Where(library =>
            !isCoreOfSdk
            && library.MatchesPackage(assembly.Name)
            && DescribesNamespace(library.Namespaces, type)
            && !IsSeparateClient(assembly, library)
        );
    }

    /// <summary>Returns true for an assembly that opens connections, and neither declares nor uses a namespace of the model.</summary>
    private static bool IsSeparateClient(IAssemblySymbol assembly, Library model)
    {
        var related = assembly.Modules.SelectMany(module => module.ReferencedAssemblySymbols).Prepend(assembly);
        return model.Namespaces.Length > 0
            && !related.Any(other => model.Namespaces.Any(name => DeclaresNamespace(other, name)))
            && assembly.Modules.Any(ReferencesNetworkType);
    }

    private static bool DeclaresNamespace(IAssemblySymbol assembly, string name)
    {
        INamespaceSymbol? current = assembly.GlobalNamespace;
        foreach (var part in name.Split('.'))
        {
            current = current?.GetMembers(part).OfType<INamespaceSymbol>().FirstOrDefault();
        }

        return current is not null;
    }

    private bool UsesNetwork(IAssemblySymbol assembly)
    {
        // The first value ends a cycle of references.
        if (_usesNetworkByAssembly.TryAdd(assembly.Name, false) && !IsKnownToBeLocal(assembly.Name))
        {
            _usesNetworkByAssembly[assembly.Name] = assembly.Modules.Any(module =>
                ReferencesNetworkType(module) || module.ReferencedAssemblySymbols.Any(UsesNetwork)
            );
        }

        return _usesNetworkByAssembly[assembly.Name];
    }

    private bool IsKnownToBeLocal(string name) =>
        FrameworkPrefixes.Any(prefix => (name + ".").StartsWith(prefix, StringComparison.Ordinal))
        || graph.Dependencies.Models.IsLocalPackage(name);
}
