using Spof.Libraries;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Models clients that receive a list of independent servers and require a majority of them, such as a Redlock.</summary>
internal sealed class MajorityClientIntrinsics(CallGraph graph, LibraryUses uses) : IIntrinsic
{
    private readonly Library[] _libraries =
    [
        .. graph.Dependencies.Models.Libraries.Where(library => library.MajorityClients is not null),
    ];

    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        if (call.Kind is not (CallKind.Method or CallKind.Construction) || call.Arguments.IsEmpty)
        {
            return null;
        }

        var owner = call.Kind == CallKind.Construction ? call.Name : call.ReceiverType?.Name ?? "";
        if (FindLibrary(owner, call.Name) is not { } library || FindServers(call, library.Server!) is not [_, ..] servers)
        {
            return null;
        }

        var client = scope.Allocate(call, call.ResultType, isExact: false);
        if (client.Connection is null)
        {
            var description = new RemoteDependency(owner, library.Server!, call.NameSyntax.GetLocation()) { Library = library };
            client.Connection = new([description]) { TargetResolver = () => GetTargets(servers, description) };
            if (servers.Count > 1)
            {
                servers.ForEach(server =>
                    uses.Add(
                        server,
                        call,
                        CallDependencyStrength.Soft,
                        $"'{owner}' requires a majority of {servers.Count} servers"
                    )
                );
            }
        }

        return client;
    }

    private Library? FindLibrary(string owner, string member)
    {
        foreach (var library in _libraries)
        {
            if (library.MajorityClients!.Contains(owner, member))
            {
                return library;
            }
        }

        return null;
    }

    /// <summary>Returns the connections in the arguments of a call, or null if the code does not show all of them.</summary>
    private List<ClientConnection>? FindServers(EvaluatedCall call, Server server)
    {
        if (call.ArgumentValues.OfType<Instance>().FirstOrDefault(argument => argument.Elements is not null) is not { } list)
        {
            return ClientIntrinsics.FindClient(call.ArgumentValues)?.Connection is { } only ? [only] : null;
        }

        var connections = list.Elements!.ConvertAll(element => FindConnection(element.Value, server, []));
        return list.HasUnknownElements || connections.Contains(null) ? null : [.. connections.OfType<ClientConnection>()];
    }

    /// <summary>Returns the connection of a client or a <c>DnsEndPoint</c>, which the library's own objects may wrap.</summary>
    private ClientConnection? FindConnection(Value value, Server server, HashSet<Instance> visited)
    {
        if (value is not Instance instance || !visited.Add(instance))
        {
            return null;
        }

        if (instance.Origin is { Name: "DnsEndPoint" } endpoint)
        {
            return AddressValues.Find(endpoint[0]) is [var host]
                ? InferredDependencies.Connect(server, endpoint.Syntax, graph.Dependencies, () => host.Value)
                : null;
        }

        var parts = instance.Contents.Concat(instance.Origin?.ArgumentValues ?? []);
        return instance.Connection
            ?? parts.Select(part => FindConnection(part, server, visited)).FirstOrDefault(found => found is not null);
    }

    private IReadOnlyList<DependencyTarget> GetTargets(List<ClientConnection> connections, RemoteDependency client)
    {
        var table = graph.Dependencies;
        if (connections is [var only])
        {
            return table.GetTargets(only);
        }

        List<RemoteDependency> servers =
        [
            .. connections.SelectMany(connection => table.GetTargets(connection).Take(1), (_, target) => target.Dependency),
        ];
        return servers.Count == 0 ? [] : [new(table.AddMajority(client.Id, servers, client.CreatedAt), Condition.True)];
    }
}
