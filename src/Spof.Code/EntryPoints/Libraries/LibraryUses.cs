using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>
/// Collects what libraries do with their servers on their own, such as delivering the messages of an outbox. A connection that no
/// entry point calls is otherwise assumed to be required by all of them.
/// </summary>
internal sealed class LibraryUses(CallGraph graph)
{
    private CallScope? _scope;

    /// <summary>The node that has a remote call for each use; null if there is none.</summary>
    public CallNode? Node => _scope?.Node;

    /// <summary>Records a use.</summary>
    /// <param name="connection">The connection to the server.</param>
    /// <param name="registration">The call that makes the library use it.</param>
    /// <param name="strength">The effect of an outage on a new instance.</param>
    /// <param name="reason">The reason that the dependency is not hard.</param>
    public void Add(ClientConnection connection, EvaluatedCall registration, CallDependencyStrength strength, CallReason reason)
    {
        _scope ??= graph.CreateScope(registration.NameSyntax);
        (_scope with { Location = registration.NameSyntax })
            .WithCondition(registration.Condition.GetPossibleSettings())
            .WithMaxStrength(strength, reason)
            .AddRemoteCall(new(connection, registration.Syntax));
    }
}
