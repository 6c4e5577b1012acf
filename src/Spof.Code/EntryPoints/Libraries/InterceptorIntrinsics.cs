using SpofAnalyzers.Code;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Adds the calls from EF Core to the interceptors of a program. With several contexts, it is unknown which has which.</summary>
internal sealed class InterceptorIntrinsics(CallGraph graph) : IIntrinsic
{
    private readonly CallbackNodes _nodes = new(graph);
    private readonly Dictionary<string, CallbackNodes> _nodesBySaveMethod = [];

    /// <summary>The intercepted connection. It adds no dependency, because the intercepted call already requires its server.</summary>
    private readonly ClientConnection _connection = new([]) { TargetResolver = () => [] };

    private List<ClosedType> Interceptors =>
        field ??= [
            .. graph.Types.SourceTypes.Where(type => type.IsConcrete && IsInterceptor(type) && !IsUnusedInterceptor(type, graph)),
        ];

    /// <summary>The type of each argument of <c>AddInterceptors</c>.</summary>
    private List<(ITypeSymbol? Type, bool IsConditional)> Registrations =>
        field ??= [
            .. from call in graph.Program.GetInvocations("AddInterceptors")
            from argument in call.ArgumentList.Arguments
            select (
                graph.Program.GetModel(call.SyntaxTree).GetTypeInfo(argument.Expression).Type,
                RegistrationConditions.IsConditional(call)
            ),
        ];

    /// <summary>The interceptors that the only context always has.</summary>
    private List<ClosedType> CertainInterceptors =>
        field ??= Interceptors.FindAll(type => IsAlwaysRegistered(type) && HasOneContext());

    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        var isSave =
            call is { Name: "SaveChanges" or "SaveChangesAsync" } && call.ReceiverType?.FindLibraryType("DbContext") is not null;
        if (!isSave && call.ReceiverType?.Name is not ("DbSet" or "DatabaseFacade"))
        {
            return null;
        }

        foreach (var interceptor in Interceptors.Where(type => isSave || InterceptsQueries(type)))
        {
            scope
                .WithCallbackMode()
                .WithMaxStrength(CallDependencyStrength.Unknown, "an interceptor of EF Core may call it")
                .AddEdge(GetNode(_nodes, interceptor, _ => true));
        }

        foreach (var interceptor in CertainInterceptors.Where(type => isSave && InterceptsSaving(type)))
        {
            scope.WithCallbackMode().AddEdge(GetSaveNode(interceptor, call.Name));
        }

        return null;
    }

    /// <summary>Returns true for an interceptor that the program cannot have added to a context.</summary>
    public static bool IsUnusedInterceptor(ClosedType type, CallGraph graph) =>
        IsInterceptor(type)
        && !SpofAnalyzers.Connections.UnusedClassFinder.MayCreate(
            type.Name,
            graph.Program.Trees,
            graph.Program.CancellationToken
        );

    private static bool IsInterceptor(ClosedType type) => InterceptsSaving(type) || InterceptsQueries(type);

    private static bool InterceptsSaving(ClosedType type) => type.FindLibraryType("ISaveChangesInterceptor") is not null;

    private static bool InterceptsQueries(ClosedType type) =>
        (
            type.FindLibraryType("IDbCommandInterceptor")
            ?? type.FindLibraryType("IDbConnectionInterceptor")
            ?? type.FindLibraryType("IDbTransactionInterceptor")
        )
            is not null;

    private bool IsAlwaysRegistered(ClosedType type) =>
        Registrations.Exists(argument =>
            !argument.IsConditional && CrossCompilationSymbolComparer.Instance.Equals(argument.Type, type.Symbol)
        );

    private bool HasOneContext() =>
        graph.Types.SourceTypes.Count(type => type.IsConcrete && type.FindLibraryType("DbContext") is not null) == 1;

    /// <summary>Returns the calls of a successful save. EF Core calls either the synchronous or the asynchronous methods.</summary>
    private CallNode GetSaveNode(ClosedType interceptor, string saveMethod)
    {
        string[] names = [saveMethod.Replace("Save", "Saving"), saveMethod.Replace("Save", "Saved")];
        _nodesBySaveMethod.TryAdd(saveMethod, new(graph));
        return GetNode(_nodesBySaveMethod[saveMethod], interceptor, names.Contains);
    }

    private Value CreateArgument(ClosedType? type) =>
        type is not null && type.Symbol.IsInNamespace("System.Data.Common") ? _connection.GetClient(type) : Value.Unknown;

    private CallNode GetNode(CallbackNodes nodes, ClosedType interceptor, Predicate<string> isCalled) =>
        nodes.GetOrAdd(interceptor, (instance, scope) =>
        {
            foreach (
                var method in HandlerInvoker.GetPublicMethods(interceptor).Where(candidate => isCalled(candidate.Method.Name))
            )
            {
                scope.CallMethod(instance, method, (_, type) => CreateArgument(type));
            }
        });
}
