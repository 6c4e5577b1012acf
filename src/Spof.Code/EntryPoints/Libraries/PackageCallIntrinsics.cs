using Spof.Code.Packages;
using Spof.Libraries;
using Spof.Shared;
using SpofAnalyzers.Interpreter;
using SpofAnalyzers.Search;

namespace Spof.Code.EntryPoints;

/// <summary>Evaluates the calls into packages that no model describes, according to their IL.</summary>
internal sealed class PackageCallIntrinsics(CallGraph graph, PackageCallClassifier classifier) : IIntrinsic
{
    private readonly PackageSet _packages = classifier.Packages;
    private readonly PackageClientAddresses _addresses = new(classifier.Packages);
    private readonly Dictionary<ClosedType, Library[]> _modelsByType = [];
    private readonly Dictionary<ClosedType, bool> _isClassifiedByType = [];
    private readonly Dictionary<(ISymbol, ClosedType?, bool), CallClassification> _classifications = [];

    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        if (FindMethodLeftAsIL(call) is { } undecompiled)
        {
            scope.AddUnresolvedCall($"'{call.Name}' of package '{undecompiled.ContainingAssembly.Name}' cannot be decompiled");
            return Value.Unknown;
        }

        if (call.Method is not { } method || !(IsClassified(call.DeclaringType) || IsOnClassifiedObject(call)))
        {
            return null;
        }

        _addresses.Record(call);
        var owner = _packages.Find(method.ContainingAssembly.Name) is null
            ? ((Instance)call.Receiver!).Type!
            : call.DeclaringType!;
        var models = GetModels(owner);
        if (call.Kind == CallKind.Subscription || models.Any(model => IsLocalInModel(call, model)))
        {
            return null;
        }

        var classification = Classify(call, method);
        if (FindRemotePackage(call, classification) is { } package)
        {
            AddRemoteCall(call, classification, package, scope);
        }
        else if (models.Length == 0 || (classification.IsOnClient && ClientIntrinsics.IsAsynchronous(call)))
        {
            AddUncertainCall(call, owner, classification, scope);
        }
        else
        {
            return null;
        }

        return EvaluatePartOfClient(call, scope) ?? LibraryCalls.EvaluateDefault(call, scope);
    }

    public static PackageCallIntrinsics Get(CallGraph graph) => graph.Intrinsics.OfType<PackageCallIntrinsics>().Single();

    /// <summary>Returns true if a call is a setup method of a package without a model.</summary>
    public bool IsPackageSetup(EvaluatedCall call) =>
        call is { Kind: CallKind.Method, Method: not null } && IsUnmodeled(call.DeclaringType) && IsOnBuilder(call);

    /// <summary>Adds the calls that a package may make when the host calls it.</summary>
    /// <param name="symbol">A class with callbacks, or a method that registers some. It is ignored unless it is in a package without a model.</param>
    /// <param name="phase">Selects the callbacks.</param>
    /// <param name="location">The user's code that names the symbol.</param>
    /// <param name="scope">The code that runs the callbacks.</param>
    public void AddCallbackCalls(ISymbol? symbol, HostPhase phase, SyntaxNode location, CallScope scope)
    {
        if (
            symbol is not null
            && graph.Types.Close(symbol as ITypeSymbol ?? symbol.ContainingType, bindings: null) is { } owner
            && IsUnmodeled(owner)
        )
        {
            var classification = classifier.ClassifyCallbacks(symbol, phase);
            AddPossibleCalls(
                Describe(symbol.Name, owner.Symbol),
                classification,
                classification.RemoteAssembly is not null,
                location,
                scope
            );
        }
    }

    /// <summary>A model lists the constructors and properties that contact its server.</summary>
    private static bool IsLocalInModel(EvaluatedCall call, Library model) =>
        call.Kind != CallKind.Method || model.LocalMembers.Contains(call.Name) || model.BuilderMembers.Contains(call.Name);

    private static bool IsDisposal(EvaluatedCall call) =>
        call.Name is nameof(IDisposable.Dispose) or nameof(IAsyncDisposable.DisposeAsync);

    private static bool IsOnBuilder(EvaluatedCall call) =>
        call.ReceiverType is { } type
        && (CodePhase.IsSetupType(type.Name) || type.IsInRootNamespace("Microsoft") || type == call.ResultType);

    /// <summary>The model of an SDK lists only its main clients. IL shows the remote calls of the others.</summary>
    private static bool MayOmitCalls(Library model) =>
        model is { Server.Kind: ServerKind.Service, RefreshesInBackground: false, IsCachedAfterFirstUse: false };

    private Library[] GetModels(ClosedType type) =>
        _modelsByType.GetOrAdd(type, _ => [.. UnmodeledPackageIntrinsics.FindModels(type, graph.Dependencies.Models)]);

    /// <summary>Returns the target of a call if <see cref="LoweredCodeRewriter"/> has removed its body; otherwise null.</summary>
    private static IMethodSymbol? FindMethodLeftAsIL(EvaluatedCall call)
    {
        if (call.Receiver is Instance { Type: { IsSource: true } type } && DecompiledFile.Declares(type.Symbol))
        {
            return MemberLookup
                .FindByName(type, call.Name)
                .Select(found => found.Method)
                .Append(call.Method)
                .FirstOrDefault(IsLeftAsIL);
        }

        return IsLeftAsIL(call.Method) ? call.Method : null;

        static bool IsLeftAsIL(IMethodSymbol? method) => method is { IsExtern: true } && DecompiledFile.Declares(method);
    }

    /// <summary>Returns true for a call through an abstraction of .NET, or on a client that the model of its store omits.</summary>
    private bool IsOnClassifiedObject(EvaluatedCall call) =>
        call switch
        {
            { Kind: CallKind.Method, Method.IsStatic: false, Receiver: Instance { IsExact: true, Type: var type } } =>
                IsClassified(type) || IsOmittedClient(type),
            { Kind: CallKind.Construction } => IsOmittedClient(call.DeclaringType),
            _ => false,
        };

    private bool IsOmittedClient(ClosedType? type) =>
        type is { IsSource: false, AssemblyName: { } assembly, Symbol: INamedTypeSymbol symbol }
        && _packages.Find(assembly) is not null
        && GetModels(type).Any(model => model.Server is { Kind: not ServerKind.Service })
        && new ModeledClients(GetModels(type)).MayOmit(symbol);

    private bool IsUnmodeled(ClosedType? type) => IsClassified(type) && GetModels(type!) is [];

    private bool IsClassified(ClosedType? type) =>
        type is { IsSource: false, AssemblyName: { } assembly }
        && _isClassifiedByType.GetOrAdd(type, _ =>
            _packages.Find(assembly) is not null
            && !graph.Dependencies.Models.IsLocalPackage(assembly)
            && !KnownAssemblies.IsInterpreted(assembly)
            && Array.TrueForAll(GetModels(type), MayOmitCalls)
        );

    private CallClassification Classify(EvaluatedCall call, IMethodSymbol method)
    {
        var exactType = call.Receiver is Instance { IsExact: true } instance
            ? instance.Type
            : graph.Services.FindOnlyImplementation(call.ReceiverType);
        var isExact = exactType is { IsSource: false } || !call.IsVirtual;
        var type = exactType is { IsSource: false } ? exactType : call.ReceiverType;
        return _classifications.GetOrAdd((method.OriginalDefinition, type, isExact), _ =>
            classifier.Classify(method, type?.Symbol, isExact)
        );
    }

    /// <summary>Keeps the origin of an object such as <c>client.Orders</c>, so that its calls have the address of the client.</summary>
    private Value? EvaluatePartOfClient(EvaluatedCall call, CallScope scope) =>
        !scope.IsStartup
        && call is { Kind: not CallKind.Set, PreviousInChain: not null, Callback: null, Receiver: Instance owner }
        && owner.FindMember(call.Name) is null
        && IsClassified(call.ResultType)
        && _addresses.IsInChain(call)
            ? LibraryCalls.CreateResult(call, call.ResultType, scope)
            : null;

    private IEnumerable<ClientConnection> FindStores(CallClassification classification) =>
        classification
            .StoreClients.Select(graph.Types.GetByName)
            .Select(type => graph.Dependencies.FindByType(type))
            .OfType<ClientConnection>();

    private CallReason Describe(string member, ISymbol owner)
    {
        var package = _packages.Find(owner.ContainingAssembly.Name)!.File.PackageId;
        return CallReason.OfClient(package, $"'{member}' of package '{package}'");
    }

    /// <summary>Returns the package whose own server a call contacts, or null.</summary>
    private PackageAssembly? FindRemotePackage(EvaluatedCall call, CallClassification classification) =>
        classification.RemoteAssembly is { } assembly
        && !IsDisposal(call)
        && (classification.HasOwnConnection || !FindStores(classification).Any())
            ? _packages.Find(assembly)
            : null;

    private void AddUncertainCall(EvaluatedCall call, ClosedType owner, CallClassification classification, CallScope scope)
    {
        if (scope.IsStartup && LibraryCalls.IsSetupMethodName(call.Name) && IsOnBuilder(call))
        {
            // Such a method registers clients. Only the code that the host runs at its start can make calls.
            AddCallbackCalls(call.Method, HostPhase.Startup, call.Syntax, scope);
        }
        else if (call.Kind == CallKind.Method && !IsDisposal(call))
        {
            var suggestsServer =
                classification.IsOnClient || (call.ResultType is { } result && TaskIntrinsics.IsAwaitable(result));
            AddPossibleCalls(Describe(call.Name, owner.Symbol), classification, suggestsServer, call.Syntax, scope);
        }
        else if (classification.HasOwnConnection && !scope.IsStartup)
        {
            AddPossibleCalls(Describe(call.Name, owner.Symbol), classification, suggestsServer: false, call.Syntax, scope);
        }
    }

    private void AddPossibleCalls(
        CallReason member,
        CallClassification classification,
        bool suggestsServer,
        SyntaxNode location,
        CallScope scope
    )
    {
        var stores = FindStores(classification).ToList();
        foreach (var store in stores)
        {
            scope
                .WithMaxStrength(CallDependencyStrength.Unknown, $"{member.Text} may call it")
                .AddRemoteCall(new(store, location));
        }

        var reason = classification.RemoteAssembly is null ? classification.UnknownReason : "has code that uses the network";
        if (reason is not null && (stores.Count == 0 || classification.HasOwnConnection))
        {
            scope.AddPackageCall(
                member with
                {
                    Text = $"{member.Text} {reason}",
                },
                suggestsServer ? UnresolvedTarget.Package : UnresolvedTarget.PackageHelper
            );
        }
    }

    private void AddRemoteCall(EvaluatedCall call, CallClassification classification, PackageAssembly package, CallScope scope)
    {
        var name = package.File.PackageId;
        if (classification.SwallowsFailure)
        {
            scope = scope.WithMaxStrength(CallDependencyStrength.Unknown, $"package '{name}' catches its failure");
        }

        _addresses.RecordRemoteCall(call, package);
        scope.AddRemoteCall(new(new([]) { TargetResolver = () => [new(CreateDependency(), Condition.True)] }, call.Syntax));

        RemoteDependency CreateDependency() =>
            graph.Dependencies.AddInferred(
                name,
                new(name, name, ServerKind.Service),
                _addresses.Find(call, package, classification.DefaultAddress)
            ) with
            {
                ExceptionTypeNames = [.. classification.Exceptions],
            };
    }
}
