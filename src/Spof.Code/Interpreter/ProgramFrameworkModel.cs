using Spof.Libraries;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.Interpreter;

/// <summary>Adds the service container, remote clients, reflection and mediators to the call graph of a whole program.</summary>
internal sealed class ProgramFrameworkModel(CallGraph graph, DependencyTable dependencies) : FrameworkModel(graph)
{
    private readonly LibraryCallbackIntrinsics _callbacks = new(graph);

    public DependencyTable Dependencies { get; } = dependencies;

    public ServiceResolver Services { get; } = new(graph);

    public override LibraryModels Models => Dependencies.Models;

    private DbContextIntrinsics Contexts => field ??= new(Graph);

    public override List<IIntrinsic> CreateIntrinsics()
    {
        Dependencies.Contexts = Contexts;
        return
        [
            new TaskIntrinsics(),
            new CompletionIntrinsics(),
            new ResultIntrinsics(),
            new ConfigurationIntrinsics(),
            new RequestIntrinsics(),
            new ServiceIntrinsics(),
            Contexts,
            new ClientIntrinsics(),
            _callbacks,
            new TextIntrinsics(),
            new ReflectionIntrinsics(),
            new MediatorIntrinsics(),
            new CollectionIntrinsics(),
            new ResilienceIntrinsics(),
        ];
    }

    public override Value InferValue(ClosedType type, CallScope scope) => Services.InferValue(type, scope);

    public override bool CanInferValue(ClosedType type) => Services.CanInferValue(type);

    public override Value? EvaluateModeledSourceCall(EvaluatedCall call, CallScope scope) =>
        Dependencies.FindModeledSourceConnection(call) is { } connection
            ? ClientIntrinsics.CallServer(call, connection, scope)
            : null;

    public override void OnConstructing(Instance instance, EvaluatedCall call, CallScope scope) =>
        ClientIntrinsics.AttachConnection(instance, call, scope);

    public override void OnCallingLibraryBase(Instance instance, EvaluatedCall call) => Contexts.AddBaseCall(instance, call);

    public override void OnConstructed(Instance instance, CallScope scope)
    {
        _callbacks.AddInitializers(instance.Type!, scope);
        ClientIntrinsics.RunOnConfiguring(instance, scope);
    }

    public override void OnAddedToCollection(EvaluatedArgument element, CallScope scope) =>
        MediatorIntrinsics.RaiseDomainEvent(element, scope);
}

/// <summary>Gives access to the <see cref="ProgramFrameworkModel"/>, which every call graph of this assembly has.</summary>
internal static class ProgramCallGraphExtensions
{
    extension(CallGraph graph)
    {
        public DependencyTable Dependencies => ((ProgramFrameworkModel)graph.Framework).Dependencies;

        public ServiceResolver Services => ((ProgramFrameworkModel)graph.Framework).Services;
    }
}
