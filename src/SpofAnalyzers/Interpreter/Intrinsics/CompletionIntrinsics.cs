namespace SpofAnalyzers.Interpreter;

/// <summary>
/// Passes exceptions from the code that completes a <c>TaskCompletionSource</c> or a channel to the code that waits for it. The
/// two sides are matched only by the type of the result, so the strength of such a dependency is reported as unknown.
/// </summary>
internal sealed class CompletionIntrinsics : IIntrinsic
{
    private const string CompletionSourceTypeName = "TaskCompletionSource";

    private readonly Dictionary<(bool IsChannel, ClosedType? Result), CallScope> _producers = [];

    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        switch (call.DeclaringType?.Name, call.Name)
        {
            case (CompletionSourceTypeName, "SetException" or "TrySetException"):
            case ("ChannelWriter", "Complete" or "TryComplete") when call.Arguments.Length == 1:
                if (call[0] is ThrownException thrown)
                {
                    return new AbortedResult(thrown);
                }

                GetProducerScope(call, scope).AddEdge(scope.Node);
                return Value.Unknown;
            case (CompletionSourceTypeName, nameof(Task)):
            case ("ChannelReader", "ReadAsync" or "ReadAllAsync" or "WaitToReadAsync" or "Completion"):
                var waiter = scope
                    .WithCallbackMode()
                    .WithMaxStrength(CallDependencyStrength.Unknown, "it waits for a result that other code supplies");
                waiter.AddEdge(GetProducerScope(call, scope).Node);
                return Value.Unknown;
            default:
                return null;
        }
    }

    private CallScope GetProducerScope(EvaluatedCall call, CallScope scope) =>
        _producers.GetOrAdd(
            (call.DeclaringType!.Name != CompletionSourceTypeName, call.DeclaringType.Arguments.FirstOrDefault()),
            _ => scope.Graph.CreateScope(call.Syntax)
        );
}
