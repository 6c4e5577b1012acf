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
    private readonly UnmodeledPackageIntrinsics _withoutIL = new(graph);
    private readonly Dictionary<ClosedType, bool> _isClassifiedByType = [];
    private readonly Dictionary<(ISymbol, ClosedType?, bool), CallClassification> _classifications = [];

    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        var receiver = call.Receiver as Instance;
        var implementsAbstraction = call is { Kind: CallKind.Method, Method.IsStatic: false } && receiver is { IsExact: true } && IsClassified(receiver.Type);
        if (call.Method is not { } method || !(IsClassified(call.DeclaringType) || implementsAbstraction))
        {
            return _withoutIL.Evaluate(call, scope);
        }

        _addresses.Record(call);
        if (call.Kind is CallKind.Set or CallKind.Subscription || call.Name is nameof(IDisposable.Dispose) or nameof(IAsyncDisposable.DisposeAsync))
        {
            return null;
        }

        if (scope.IsStartup && LibraryCalls.IsSetupMethodName(call.Name) && IsOnBuilder(call))
        {
            AddPossibleCalls(call, _classifier.ClassifyRegisteredMethods(method, "AddHostedService", "StartAsync"), scope);
            return null;
        }

        var classification = Classify(call, method);
        if (classification.RemotePackage is { } package && (classification.HasOwnConnection || !FindStores(classification).Any()))
        {
            AddRemoteCall(call, classification, package, scope);
        }
        else if (call.Kind == CallKind.Method)
        {
            AddPossibleCalls(call, classification, scope);
        }

        return EvaluatePartOfClient(call, scope);
    }

    /// <summary>Adds the calls that the middleware of a package may make, if a setup call adds any.</summary>
    public void AddMiddlewareCalls(EvaluatedCall setup, CallScope scope)
    {
        if (setup.Method is { } method && IsClassified(setup.DeclaringType))
        {
            AddPossibleCalls(setup, _classifier.ClassifyRegisteredMethods(method, "UseMiddleware", "Invoke", "InvokeAsync"), scope);
        }
    }

    private static bool IsOnBuilder(EvaluatedCall call) =>
        call.ReceiverType is { } type && (CodePhase.IsSetupType(type.Name) || type.IsInRootNamespace("Microsoft") || type == call.ResultType);

    private bool IsClassified(ClosedType? type) =>
        type is { IsSource: false, AssemblyName: { } assembly }
        && _isClassifiedByType.GetOrAdd(type, _ =>
            packages.Find(assembly) is not null && !graph.Dependencies.Models.IsLocalPackage(assembly) && !KnownAssemblies.IsInterpreted(assembly) && !_withoutIL.HasModel(type)
        );

    private CallClassification Classify(EvaluatedCall call, IMethodSymbol method)
    {
        var exactType = call.Receiver is Instance { IsExact: true } instance ? instance.Type : graph.Services.FindOnlyImplementation(call.ReceiverType);
        var isExact = exactType is { IsSource: false } || !call.IsVirtual;
        var type = exactType is { IsSource: false } ? exactType : call.ReceiverType;
        return _classifications.GetOrAdd((method.OriginalDefinition, type, isExact), _ => _classifier.Classify(method, type?.Symbol, isExact));
    }

    /// <summary>Keeps the origin of an object such as <c>client.Orders</c>, so that its calls have the address of the client.</summary>
    private Value? EvaluatePartOfClient(EvaluatedCall call, CallScope scope) =>
        !scope.IsStartup
        && call is { PreviousInChain: not null, Callback: null, Receiver: Instance owner }
        && owner.FindMember(call.Name) is null
        && IsClassified(call.ResultType)
        && _addresses.IsInChain(call)
            ? LibraryCalls.CreateResult(call, call.ResultType, scope)
            : null;

    private IEnumerable<ClientConnection> FindStores(CallClassification classification) =>
        classification.StoreClients.Select(name => graph.Dependencies.FindByType(graph.Types.GetByName(name))).OfType<ClientConnection>();

    private void AddPossibleCalls(EvaluatedCall call, CallClassification classification, CallScope scope)
    {
        var name = $"'{call.Name}' of package '{packages.Find(call.DeclaringType!.AssemblyName!)?.File.PackageId ?? call.ReceiverType?.AssemblyName}'";
        var stores = FindStores(classification).ToList();
        foreach (var store in stores)
        {
            scope.WithMaxStrength(CallDependencyStrength.Unknown, $"{name} may call it").AddRemoteCall(new(store, call.Syntax));
        }

        var reason = classification.RemotePackage is null ? classification.UnknownReason : "adds code that uses the network";
        if (reason is not null && (stores.Count == 0 || classification.HasOwnConnection))
        {
            var suggestsServer = classification.RemotePackage is not null || (call.ResultType is { } result && TaskIntrinsics.IsAwaitable(result));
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
            graph.Dependencies.AddInferred(name, new(name, name, ServerKind.Service), _addresses.Find(call, package, classification.DefaultAddress)) with
            {
                ExceptionTypeNames = classification.Exceptions,
            };
    }
}
