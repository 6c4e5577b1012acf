using Spof.Libraries;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Makes the broker a soft dependency of the calls whose messages an outbox stores.</summary>
internal sealed class OutboxIntrinsics(CallGraph graph, LibraryUses uses) : IIntrinsic
{
    private readonly OutboxModel[] _outboxes =
    [
        .. graph.Dependencies.Models.Libraries.Select(library => library.Outbox).OfType<OutboxModel>(),
    ];
    private readonly List<(OutboxModel Outbox, EvaluatedCall Call)> _registrations = [];
    private readonly ClientConnection _brokers = graph.Dependencies.ConnectToBrokers();

    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        if (call.Kind != CallKind.Method)
        {
            return null;
        }

        if (scope.IsStartup && Array.Find(_outboxes, model => model.Methods.Contains(call.Name)) is { } registered)
        {
            _registrations.Add((registered, call));
            uses.Add(_brokers, call, CallDependencyStrength.Soft, CallReason.Outbox);
        }

        if (_registrations.Count == 0 || FindOutbox(call) is not { } outbox || LimitStrength(outbox, scope) is not { } limited)
        {
            return null;
        }

        limited.AddRemoteCall(new(_brokers, call.Syntax));

        // If the outbox shares the connection of a DbContext, the call still requires that database.
        return call.Receiver is Instance { Connection.IsDbContext: true } ? null : Value.Unknown;
    }

    private OutboxModel? FindOutbox(EvaluatedCall call) =>
        _registrations
            .Where(registration => registration.Outbox.Calls.Contains(call.ReceiverType?.Name ?? "", call.Name))
            .Where(registration => AppliesToMessage(registration.Call, call))
            .Select(registration => registration.Outbox)
            .FirstOrDefault();

    /// <summary>Returns false if the outbox is turned on for another message, as in <c>PublishMessage&lt;T&gt;().UseDurableOutbox()</c>.</summary>
    private static bool AppliesToMessage(EvaluatedCall registration, EvaluatedCall call)
    {
        var routedTypes = registration
            .GetChain()
            .TakeWhile(link => !link.IsCallback)
            .SelectMany(link => link.TypeArguments)
            .ToList();
        return routedTypes.Count == 0
            || ConventionBusIntrinsics.GetMessageType(call) is not { } message
            || routedTypes.Exists(message.IsSubtypeOf);
    }

    /// <summary>Returns the scope for the call to the broker, or null if the call bypasses the outbox.</summary>
    private CallScope? LimitStrength(OutboxModel outbox, CallScope scope)
    {
        var enlistments = outbox.ScopeMethods.SelectMany(graph.Program.GetInvocations).ToList();
        var body = scope.Node.Context?.Body.Syntax;
        if (outbox.ScopeMethods.Length == 0 || enlistments.Exists(enlistment => body?.Contains(enlistment) == true))
        {
            return scope.WithMaxStrength(CallDependencyStrength.Soft, CallReason.Outbox);
        }

        return enlistments.Count == 0
            ? null
            : scope.WithMaxStrength(CallDependencyStrength.Unknown, "the call may run in the scope of an outbox");
    }
}
