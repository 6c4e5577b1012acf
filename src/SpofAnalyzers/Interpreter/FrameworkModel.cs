namespace SpofAnalyzers.Interpreter;

/// <summary>
/// Supplies the behavior of code that is not in source. This class is sufficient to evaluate single methods. The tool derives from
/// it to add services, clients and mediators, which require the whole program.
/// </summary>
internal class FrameworkModel(CallGraph graph)
{
    protected CallGraph Graph { get; } = graph;

    /// <summary>The library models, which describe the exceptions of an outage.</summary>
    public virtual LibraryModels Models => LibraryModels.Empty;

    /// <summary>Creates the models of library calls, in the order in which they are tried.</summary>
    public virtual List<IIntrinsic> CreateIntrinsics() =>
        [
            new TaskIntrinsics(),
            new CompletionIntrinsics(),
            new ResultIntrinsics(),
            new ConfigurationIntrinsics(),
            new RequestIntrinsics(),
            new TextIntrinsics(),
            new CollectionIntrinsics(),
            new ResilienceIntrinsics(),
        ];

    /// <summary>Returns the possible values of an unknown expression, based on its static type.</summary>
    public virtual Value InferValue(ClosedType type, CallScope scope)
    {
        if (ConfigurationIntrinsics.IsConfiguration(type))
        {
            return Setting.Root;
        }

        return type.IsSource ? type.GetPlaceholder(isExact: false) : Value.Unknown;
    }

    /// <summary>Returns true if <see cref="InferValue"/> knows more about a library type than its name.</summary>
    public virtual bool CanInferValue(ClosedType type) => ConfigurationIntrinsics.IsConfiguration(type);

    /// <summary>Evaluates a call to a method in source that a library model replaces. Returns null for other calls.</summary>
    public virtual Value? EvaluateModeledSourceCall(EvaluatedCall call, CallScope scope) => null;

    /// <summary>Runs before the constructor of a class in source.</summary>
    public virtual void OnConstructing(Instance instance, EvaluatedCall call, CallScope scope) { }

    /// <summary>Runs when a constructor in source calls that of a base class in a library.</summary>
    public virtual void OnCallingLibraryBase(Instance instance, EvaluatedCall call) { }

    /// <summary>Runs after the constructor of a class in source.</summary>
    public virtual void OnConstructed(Instance instance, CallScope scope) { }

    public virtual void OnAddedToCollection(EvaluatedArgument element, CallScope scope) { }
}
