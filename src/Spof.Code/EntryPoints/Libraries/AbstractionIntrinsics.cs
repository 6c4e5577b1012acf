using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Follows a client behind an interface that several libraries implement, such as <c>IChatClient</c>.</summary>
internal sealed class AbstractionIntrinsics(CallGraph graph) : IIntrinsic
{
    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        if (call.Kind != CallKind.Method)
        {
            return null;
        }

        foreach (var model in graph.Dependencies.Models.Abstractions)
        {
            if (model.Registrations.Contains(call.Name) && call.ReceiverType?.Name is "IServiceCollection" or "ServiceCollection")
            {
                ServiceIntrinsics.AddSingleton(graph.Types.GetByName(model.Service), call, scope);
                return LibraryCalls.CreateResult(call, call.ResultType, scope);
            }

            if (model.Adapters.Contains(call.Name) && FindAdaptedConnection(call) is { } connection)
            {
                return connection.GetClient(graph.Types.GetByName(model.Service));
            }
        }

        return null;
    }

    private ClientConnection? FindAdaptedConnection(EvaluatedCall adapter) =>
        graph.Dependencies.FindCalledBy(adapter.Syntax) is [var vendor, ..]
            ? ClientConnection.FromDependency(vendor)
            : (adapter.Receiver as Instance)?.Connection;
}
