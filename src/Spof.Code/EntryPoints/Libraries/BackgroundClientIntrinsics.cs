using Microsoft.CodeAnalysis.CSharp.Syntax;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Models clients that answer from memory and update their data in the background, such as those of feature flags.</summary>
internal sealed class BackgroundClientIntrinsics(CallGraph graph, LibraryUses uses) : IIntrinsic
{
    private const string Reason = "the client answers from memory, and updates its data in the background";

    private readonly RemoteDependency[] _clients =
    [
        .. graph.Dependencies.ExtractedDependencies.Where(dependency => dependency.Library is { RefreshesInBackground: true }),
    ];

    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        if (_clients.Length == 0)
        {
            return null;
        }

        if (graph.Dependencies.FindCreatedBy(call).FirstOrDefault(_clients.Contains) is { } created)
        {
            uses.Add(ClientConnection.FromDependency(created), call, CallDependencyStrength.Soft, Reason);

            // The result is not a client, because none of its members calls the server.
            return LibraryCalls.EvaluateDefault(call, scope);
        }

        var receiver = call.ReceiverType?.Name ?? "";
        if (
            Array.Find(_clients, client => client.Library!.InitialLoad?.Calls.Contains(receiver, call.Name) == true)
            is not { Library: { } library }
        )
        {
            return null;
        }

        var waits = SymbolicBoolean.From(
            call.FindArgument(library.InitialLoad!.Parameter, library.InitialLoad.Position) ?? Value.False
        );
        if (!waits.WhenTrue.IsFalse && !MayBeHandledInFactory(call, scope))
        {
            var loading = scope.WithCondition(waits.WhenTrue);
            var isCertain = waits.WhenTrue.And(waits.WhenFalse).IsFalse;
            var connection = new ClientConnection([])
            {
                TargetResolver = () => graph.Dependencies.FindClients(client => client.Library == library),
            };
            loading = isCertain
                ? loading
                : loading.WithMaxStrength(CallDependencyStrength.Unknown, "the call may wait for the server");
            loading.AddRemoteCall(new(connection, call.Syntax));
        }

        return Value.Unknown;
    }

    /// <summary>
    /// Returns true for a call in a try statement while a singleton is created. The exception flow does not tell a handled call
    /// from an unhandled one there.
    /// </summary>
    private bool MayBeHandledInFactory(EvaluatedCall call, CallScope scope) =>
        !scope.IsStartup
        && graph.IsCreatingSingleton
        && call.Syntax.Ancestors().OfType<TryStatementSyntax>().Any(statement => statement.Catches.Count > 0);
}
