using Spof.Code.Packages;
using Spof.Libraries;
using Spof.Text;
using SpofAnalyzers.Flow;

namespace Spof.Code.EntryPoints;

/// <summary>Evaluates the calls into packages that no model describes, according to their IL.</summary>
internal sealed class PackageCallIntrinsics(CallGraph graph, PackageSet packages) : IIntrinsic
{
    private readonly PackageCallClassifier _classifier = new(packages, graph.Dependencies.Models);
    private readonly PackageClientAddresses _addresses = new(packages);
    private readonly Dictionary<ClosedType, Library[]> _modelsByType = [];
    private readonly Dictionary<ClosedType, bool> _isClassifiedByType = [];
    private readonly Dictionary<(ISymbol, ClosedType?, bool), CallClassification> _classifications = [];

    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        var receiver = call.Receiver as Instance;
        var implementsAbstraction =
            call is { Kind: CallKind.Method, Method.IsStatic: false }
            && receiver is { IsExact: true }
            && IsClassified(receiver.Type);
        if (call.Method is not { } method || !(IsClassified(call.DeclaringType) || implementsAbstraction))
        {
            return null;
        }

        _addresses.Record(call);
        if (
            call.Kind == CallKind.Subscription
            || call.Name is nameof(IDisposable.Dispose) or nameof(IAsyncDisposable.DisposeAsync)
        )
        {
            return null;
        }

        var models = GetModels(call.DeclaringType!);
        if (models.Any(model => model.LocalMembers.Contains(call.Name) || model.BuilderMembers.Contains(call.Name)))
        {
            return null;
        }

        var classification = Classify(call, method);
        if (classification.RemotePackage is { } package && (classification.HasOwnConnection || !FindStores(classification).Any()))
        {
            AddRemoteCall(call, classification, package, scope);
        }
        else if (models.Length > 0)
        {
            return null;
        }
        else if (scope.IsStartup && LibraryCalls.IsSetupMethodName(call.Name) && IsOnBuilder(call))
        {
            // Such a method registers clients. Only the code that the host runs at its start can make calls.
            AddPossibleCalls(call, ClassifyStartupWork(call, method), scope);
        }
        else if (call.Kind == CallKind.Method)
        {
            AddPossibleCalls(call, classification, scope);
        }

        return EvaluatePartOfClient(call, scope) ?? LibraryCalls.EvaluateDefault(call, scope);
    }

    /// <summary>Adds the calls that the middleware of a package may make, if a setup call adds any.</summary>
    public void AddMiddlewareCalls(EvaluatedCall setup, CallScope scope)
    {
        if (setup.Method is { } method && IsClassified(setup.DeclaringType) && GetModels(setup.DeclaringType!) is [])
        {
            AddPossibleCalls(
                setup,
                _classifier.ClassifyRegisteredMethods(method, "UseMiddleware", "Invoke", "InvokeAsync"),
                scope
            );
        }
    }

    private static bool IsOnBuilder(EvaluatedCall call) =>
        call.ReceiverType is { } type
        && (CodePhase.IsSetupType(type.Name) || type.IsInRootNamespace("Microsoft") || type == call.ResultType);

    /// <summary>The model of an SDK lists only its main clients. IL shows the remote calls of the others.</summary>
    private static bool MayOmitCalls(Library model) =>
        model is { Server.Kind: ServerKind.Service, RefreshesInBackground: false, IsCachedAfterFirstUse: false };

    private Library[] GetModels(ClosedType type) =>
        _modelsByType.GetOrAdd(type, _ => [.. UnmodeledPackageIntrinsics.FindModels(type, graph.Dependencies.Models)]);

    private bool IsClassified(ClosedType? type) =>
        type is { IsSource: false, AssemblyName: { } assembly }
        && _isClassifiedByType.GetOrAdd(type, _ =>
            packages.Find(assembly) is not null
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
            _classifier.Classify(method, type?.Symbol, isExact)
        );
    }

    private CallClassification ClassifyStartupWork(EvaluatedCall setup, IMethodSymbol method) =>
        setup.ReceiverType?.FindLibraryType("IConfigurationBuilder") is null
            ? _classifier.ClassifyRegisteredMethods(method, "AddHostedService", "StartAsync")
            : _classifier.ClassifyConfigurationProviders(method.ContainingAssembly.Name);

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

    private void AddPossibleCalls(EvaluatedCall call, CallClassification classification, CallScope scope)
    {
        var owner = IsClassified(call.DeclaringType) ? call.DeclaringType : (call.Receiver as Instance)?.Type;
        var name = $"'{call.Name}' of package '{packages.Find(owner!.AssemblyName!)!.File.PackageId}'";
        var stores = FindStores(classification).ToList();
        foreach (var store in stores)
        {
            scope.WithMaxStrength(CallDependencyStrength.Unknown, $"{name} may call it").AddRemoteCall(new(store, call.Syntax));
        }

        var reason = classification.RemotePackage is null ? classification.UnknownReason : "adds code that uses the network";
        if (reason is not null && (stores.Count == 0 || classification.HasOwnConnection))
        {
            var suggestsServer =
                classification.RemotePackage is not null || (call.ResultType is { } result && TaskIntrinsics.IsAwaitable(result));
            scope.AddPackageCall($"{name} {reason}", suggestsServer ? UnresolvedTarget.Package : UnresolvedTarget.PackageHelper);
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
                ExceptionTypeNames = classification.Exceptions,
            };
    }
}
