using SpofAnalyzers.Code;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Adds possible calls from EF Core to the interceptors of a program. It is unknown which context has which.</summary>
internal sealed class InterceptorIntrinsics(CallGraph graph) : IIntrinsic
{
    private readonly CallbackNodes _nodes = new(graph);

    /// <summary>The intercepted connection. It adds no dependency, because the intercepted call already requires its server.</summary>
    private readonly ClientConnection _connection = new([]) { TargetResolver = () => [] };

    private List<ClosedType> Interceptors =>
        field ??= [
            .. graph.Types.SourceTypes.Where(type => type.IsConcrete && (InterceptsSaving(type) || InterceptsQueries(type))),
        ];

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
                .AddEdge(GetNode(interceptor));
        }

        return null;
    }

    private static bool InterceptsSaving(ClosedType type) => type.FindLibraryType("ISaveChangesInterceptor") is not null;

    private static bool InterceptsQueries(ClosedType type) =>
        (
            type.FindLibraryType("IDbCommandInterceptor")
            ?? type.FindLibraryType("IDbConnectionInterceptor")
            ?? type.FindLibraryType("IDbTransactionInterceptor")
        )
            is not null;

    private Value CreateArgument(ClosedType? type) =>
        type is not null && type.Symbol.IsInNamespace("System.Data.Common") ? _connection.GetClient(type) : Value.Unknown;

    private CallNode GetNode(ClosedType interceptor) => _nodes.GetOrAdd(interceptor, (instance, scope) =>
        {
            foreach (var method in HandlerInvoker.GetPublicMethods(interceptor))
            {
                scope.CallMethod(instance, method, (_, type) => CreateArgument(type));
            }
        });
}
