using Spof.Libraries;
using Spof.Shared;
using SpofAnalyzers.Code;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>
/// Recognizes calls to a store whose client the analyzed code receives but never creates, because a package registers it. The
/// client is either a type of a modeled library, or a missing type that is named after the product.
/// </summary>
internal sealed class UnregisteredClientIntrinsics(CallGraph graph) : IIntrinsic
{
    private readonly Dictionary<ClosedType, Library?> _librariesByType = [];

    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        if (call is not { Kind: CallKind.Method, ReceiverType: { IsSource: false, IsSystem: false } type })
        {
            return null;
        }

        if (call.Receiver is null or Instance { IsExact: true })
        {
            return null;
        }

        if (_librariesByType.GetOrAdd(type, FindLibrary) is { } library && library.RemoteCalls!.Contains(type.Name, call.Name))
        {
            return ClientIntrinsics.CallServer(call, Connect(library.Server!, call), scope);
        }

        var isServiceOfMissingPackage = call.Receiver is Instance { Type.IsMissing: true, IsPinned: true };
        if (isServiceOfMissingPackage && TaskIntrinsics.IsAwaited(call.Syntax))
        {
            AddCallOfWrapper(type, call, scope);
        }

        return null;
    }

    private void AddCallOfWrapper(ClosedType wrapper, EvaluatedCall call, CallScope scope)
    {
        if (graph.Dependencies.Models.FindServerNamedIn(wrapper.Name) is { } server)
        {
            scope
                .WithMaxStrength(CallDependencyStrength.Unknown, $"the package of '{wrapper.Name}' was not found")
                .AddRemoteCall(new(Connect(server, call), call.Syntax));
        }
    }

    /// <summary>Returns the connection to the program's own clients of the server, or else to an inferred one.</summary>
    private ClientConnection Connect(Server server, EvaluatedCall call)
    {
        var table = graph.Dependencies;
        return table.ExtractedDependencies.Any(dependency => dependency.Server == server && !dependency.IsDbContext)
            ? new([]) { Server = server, TargetResolver = () => table.FindClients(client => client.Server == server) }
            : InferredDependencies.Connect(server, call.NameSyntax, table, () => null);
    }

    /// <summary>Returns the model of the store that a type calls; null if there is none or the product is ambiguous.</summary>
    private Library? FindLibrary(ClosedType type)
    {
        var libraries = graph
            .Dependencies.Models.Libraries.Where(library => library.RemoteCalls?.ReceiverTypeNames.Contains(type.Name) == true)
            .Where(library => library.Server is { Kind: not ServerKind.Service } server && server != Server.Database)
            .Where(library => library.Namespaces.Any(name => MayBeInNamespace(type, name)))
            .ToList();
        return libraries.Select(library => library.Server).Distinct().Count() == 1 ? libraries[0] : null;
    }

    private bool MayBeInNamespace(ClosedType type, string name) =>
        type.IsMissing
            ? graph.Program.Trees.Any(tree => FileWordFilter.Get(tree, graph.Program.CancellationToken).MayMention(name))
            : type.Symbol.ToDisplayString().StartsWith(name + ".", StringComparison.Ordinal);
}
