using Spof.Libraries;
using Spof.Shared;
using SpofAnalyzers.Code;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.Interpreter;

/// <summary>
/// Finds the database of a <c>DbContext</c> whose provider receives no connection string: it receives a connection or a data
/// source, takes one from the container, or is configured by a package. A context of Entity Framework 6 has no provider call.
/// </summary>
internal sealed class DbContextIntrinsics(CallGraph graph) : IIntrinsic
{
    /// <summary>The methods that select a provider without a server.</summary>
    private static readonly string[] LocalProviderMethodNames =
    [
        "UseSqlite",
        "AddSqlite",
        "AddSqliteDbContext",
        "UseInMemoryDatabase",
    ];

    private readonly List<EvaluatedCall> _callsWithoutConnection = [];
    private readonly List<(ClosedType Context, EvaluatedCall Call)> _baseCalls = [];

    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        var table = graph.Dependencies;
        var selectsProvider = call.Kind == CallKind.Method && table.Models.DbContextProviderMethods.Contains(call.Name);
        if (!selectsProvider || table.FindCreatedBy(call).Count > 0)
        {
            return null;
        }

        if (ClientIntrinsics.FindClient(call.ArgumentValues)?.Connection is not { } connection)
        {
            _callsWithoutConnection.Add(call);
            return null;
        }

        table.AddCreation(
            new([])
            {
                Server = connection.Server,
                CreationCall = call with { Condition = scope.FullCondition },
                TargetResolver = () => table.GetTargets(connection),
            }
        );
        return null;
    }

    /// <summary>Records the call of a base constructor, to which Entity Framework 6 passes a connection string or its name.</summary>
    public void AddBaseCall(Instance instance, EvaluatedCall call)
    {
        if (instance is { Connection.IsDbContext: true, Type: { } context } && call.Arguments.Length > 0)
        {
            _baseCalls.Add((context, call));
        }
    }

    /// <summary>Returns true for a context that passes a connection string to its base class, so that no options apply to it.</summary>
    public bool HasOwnConnection(ClosedType context) =>
        _baseCalls.Exists(pair => pair.Context.IsSubtypeOf(context) && PassesText(pair.Call));

    /// <summary>Returns the database of a context that no registration gives an address; none if it may be local.</summary>
    public IReadOnlyList<DependencyTarget> FindTargets(ClosedType context)
    {
        var passed = _baseCalls
            .Where(pair => pair.Context.IsSubtypeOf(context))
            .SelectMany(pair => FindDatabases(pair.Context, pair.Call));
        if (passed.Distinct().ToList() is [_, ..] databases)
        {
            return DependencyTable.MakeMutuallyExclusive(databases, DependencyTable.AmbiguousConnectionReason);
        }

        var ownCalls = _callsWithoutConnection.FindAll(call => NamesContext(call, context));
        var calls = ownCalls.Count > 0 ? ownCalls : _callsWithoutConnection.FindAll(call => !NamesAnyContext(call));
        var providers = calls.Select(call => graph.Dependencies.Models.GetMethodModels(call.Name)[0].Library).Distinct().ToList();
        if (providers is [var provider])
        {
            // The provider receives a client that could not be followed, or resolves one from the container.
            var clients = graph.Dependencies.FindClients(client => client.Library == provider);
            return clients.Count > 0 ? clients : CreateUnknownDatabase(context, provider.Server!, calls[0]);
        }

        var registration = graph.Log.StartupCalls.FirstOrDefault(call => call.TypeArguments.Contains(context));
        var mayBeLocal = LocalProviderMethodNames.SelectMany(graph.Program.GetInvocations).Any();
        return registration is null || mayBeLocal ? [] : CreateUnknownDatabase(context, Server.Database, registration);
    }

    private static bool PassesText(EvaluatedCall baseCall) => baseCall.Arguments[0].Type?.Name == nameof(String);

    private static bool NamesContext(EvaluatedCall call, ClosedType context) =>
        GetNamedTypes(call).Any(type => type.IsSource && type.IsSubtypeOf(context));

    private static bool NamesAnyContext(EvaluatedCall call) =>
        GetNamedTypes(call).Any(type => type.IsSource && type.FindLibraryType("DbContext") is not null);

    private static IEnumerable<ClosedType> GetNamedTypes(EvaluatedCall call) =>
        call.GetChain().SelectMany(link => link.TypeArguments);

    private IEnumerable<DependencyTarget> FindDatabases(ClosedType context, EvaluatedCall baseCall)
    {
        if (ClientIntrinsics.FindClient(baseCall.ArgumentValues)?.Connection is { IsDbContext: false } connection)
        {
            return graph.Dependencies.GetTargets(connection);
        }

        var addresses = AddressValues.Find(baseCall[0] is Instance ? null : baseCall[0]);
        if (addresses.Count == 0 && PassesText(baseCall))
        {
            return CreateUnknownDatabase(context, Server.Database, baseCall);
        }

        return from address in addresses
            let fact = AddressValues.ToFact(ResolveConnectionName(address.Value), baseCall.Syntax.GetLocation())
            let database = graph.Dependencies.AddInferred(context.Name, Server.Database, fact, isContext: true)
            select new DependencyTarget(database, address.Condition);
    }

    /// <summary>Returns the setting for "Shop" and for "name=Shop". A connection string stays as it is.</summary>
    private static Value ResolveConnectionName(Value address) =>
        address.AsString?.Split('=', StringSplitOptions.TrimEntries) is [.. var keywords, var name]
        && keywords is [] or ["name" or "Name"]
            ? new SpofAnalyzers.Interpreter.Setting(ConfigurationKey.ConnectionStringsPrefix + name)
            : address;

    private DependencyTarget[] CreateUnknownDatabase(ClosedType context, Server server, EvaluatedCall setup)
    {
        var address = AddressFact.CreateUnknown(
            "the connection is set outside the analyzed code",
            setup.NameSyntax.GetLocation()
        );
        return [new(graph.Dependencies.AddInferred(context.Name, server, address), Condition.True)];
    }
}
