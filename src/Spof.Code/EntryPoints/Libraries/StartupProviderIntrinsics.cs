using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Libraries;
using SpofAnalyzers.Interpreter;
using Setting = SpofAnalyzers.Interpreter.Setting;

namespace Spof.Code.EntryPoints;

/// <summary>
/// Recognizes the remote configuration providers, message transports and stores that a host gives to a library. Their methods are
/// named after the product, as in <c>AddAzureKeyVault</c> and <c>UseRedisClustering</c>.
/// </summary>
internal sealed class StartupProviderIntrinsics(CallGraph graph, LibraryUses uses) : IIntrinsic
{
    /// <summary>The endings of the names of the option members that receive the address or a client.</summary>
    private static readonly string[] AddressMemberSuffixes =
    [
        "Connect",
        "ConnectionString",
        "Endpoint",
        "Uri",
        "Url",
        "Address",
        "ConfigurationOptions",
        "ServiceClient",
    ];

    private readonly StoreModel[] _storeModels = [.. graph.Dependencies.Models.Libraries.SelectMany(library => library.Stores)];
    private readonly List<(StoreModel Model, ClientConnection Connection, Condition Condition)> _stores = [];
    private readonly List<EvaluatedCall> _providers = [];

    /// <summary>The calls and assignments in the options callbacks of the providers that may set an address.</summary>
    private readonly List<EvaluatedCall> _addressOptions = [];

    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        if (_providers.Count > 0 && IsAddressMember(call.Name) && _providers.Exists(provider => IsOptionOf(provider, call)))
        {
            _addressOptions.Add(call);
        }

        if (call.Kind != CallKind.Method)
        {
            return null;
        }

        if (AddsConfigurationProvider(call) || SelectsTransport(call))
        {
            AddProvider(call, scope);
        }
        else if (scope.IsStartup && Array.Find(_storeModels, model => model.Matches(call.Name)) is { } store)
        {
            return AddStore(store, call, scope);
        }
        else if (_stores.Count > 0)
        {
            AddFirstUses(call, scope);
        }

        return null;
    }

    private void AddProvider(EvaluatedCall call, CallScope scope)
    {
        // A model of the method itself takes precedence over its name.
        if (graph.Dependencies.FindCreatedBy(call).Count > 0 || ConnectByName(call) is not { } named)
        {
            return;
        }

        var connection = ClientIntrinsics.FindClient(call.ArgumentValues)?.Connection ?? named;
        var isOptional = call.FindArgument("optional") == Value.True;
        var providerScope = isOptional
            ? scope.WithMaxStrength(CallDependencyStrength.Soft, DescribeOptionalProvider(call))
            : scope;
        if (!scope.IsStartup && !isOptional)
        {
            // A field initializer of the startup class is evaluated wherever the field is read.
            providerScope = scope.WithMaxStrength(CallDependencyStrength.Start, "it is read once, when the host is built");
        }

        providerScope.AddRemoteCall(new(connection, call.Syntax));
        if (AddsConfigurationProvider(call))
        {
            uses.Add(connection, call, CallDependencyStrength.Soft, "the provider keeps the settings that it has loaded");
        }
    }

    private string DescribeOptionalProvider(EvaluatedCall call)
    {
        var models = graph.Dependencies.Models;
        var server = models.FindServerNamedIn(call.Name);
        return
            models.Libraries.Where(library => library.Server == server).Max(library => library.StartupWaitSeconds) is { } seconds
            ? $"the provider is optional, but by default it delays startup by {seconds} s"
            : "the provider is optional";
    }

    /// <summary>Records the store of a registration. Returns the result of the call, or null to evaluate it as usual.</summary>
    private Value? AddStore(StoreModel store, EvaluatedCall call, CallScope scope)
    {
        var context = call
            .TypeArguments.Select(type => graph.Dependencies.FindByType(type))
            .FirstOrDefault(found => found is { IsDbContext: true });
        if ((context ?? ConnectByName(call)) is not { } fallback)
        {
            return null;
        }

        // A factory of the client can resolve services, so it runs after all of them are registered.
        var factory = call.ArgumentValues.OfType<Function>().FirstOrDefault(IsClientFactory);
        Value created = Value.Unknown;
        if (factory is not null)
        {
            graph.Defer(() => created = (scope with { Edges = null }).Invoke(factory));
        }

        var connection = new ClientConnection([])
        {
            TargetResolver = () => graph.Dependencies.GetTargets(FindClient(call, created) ?? fallback),
        };
        _stores.Add((store, connection, call.Condition));
        var (strength, reason) = DescribeNeed(store);
        uses.Add(connection, call, strength, reason);
        return factory is null
            ? LibraryCalls.EvaluateSetup(call, scope)
            : LibraryCalls.CreateResult(call, call.ResultType, scope);
    }

    private static bool IsClientFactory(Function function) =>
        function.Method.Parameters is [] or [{ Type.Name: nameof(IServiceProvider) }];

    private static (CallDependencyStrength Strength, string Reason) DescribeNeed(StoreModel store) =>
        store.Need switch
        {
            StoreNeed.Startup => (CallDependencyStrength.Hard, $"it holds {store.Content}"),
            StoreNeed.FirstUse => (CallDependencyStrength.Start, $"a new instance reads {store.Content} from it once"),
            _ => (CallDependencyStrength.Unknown, $"it holds {store.Content}, which any request may use"),
        };

    private void AddFirstUses(EvaluatedCall call, CallScope scope)
    {
        foreach (var (store, connection, condition) in _stores)
        {
            if (store.Types.Contains(call.ReceiverType?.Name))
            {
                var (strength, reason) = DescribeNeed(store);
                scope.WithCondition(condition).WithMaxStrength(strength, reason).AddRemoteCall(new(connection, call.Syntax));
            }
        }
    }

    /// <summary>Returns a connection to the product that the method is named after; null if it names none.</summary>
    private ClientConnection? ConnectByName(EvaluatedCall call)
    {
        if (graph.Dependencies.Models.FindServerNamedIn(call.Name) is not { } server)
        {
            return null;
        }

        _providers.Add(call);
        return InferredDependencies.Connect(server, call.NameSyntax, graph.Dependencies, () => FindAddress(call));
    }

    /// <summary>Returns the connection of a client that a registration receives directly, from a factory or in its options.</summary>
    private ClientConnection? FindClient(EvaluatedCall provider, Value created)
    {
        var options = _addressOptions.Where(option => IsOptionOf(provider, option)).Select(option => option[0]);
        return ClientIntrinsics.FindClient([.. provider.ArgumentValues, created, .. options])?.Connection;
    }

    private static bool AddsConfigurationProvider(EvaluatedCall call) =>
        call.Name.StartsWith("Add", StringComparison.Ordinal)
        && call.ReceiverType?.Name
            is "IConfigurationBuilder"
                or "ConfigurationBuilder"
                or "IConfigurationManager"
                or "ConfigurationManager";

    private static bool SelectsTransport(EvaluatedCall call) =>
        call.Name.StartsWith("Use", StringComparison.Ordinal) && call.Name.EndsWith("Transport", StringComparison.Ordinal);

    /// <summary>Returns the address in the first argument or in the options callback; null if there is none.</summary>
    private Value? FindAddress(EvaluatedCall provider) =>
        _addressOptions
            .Where(option => IsOptionOf(provider, option))
            .Prepend(provider)
            .SelectMany(source => AddressValues.Find(source[0]))
            .Select(address => address.Value)
            .FirstOrDefault(address => address is Setting || address.AsString?.Contains("://") == true);

    private static bool IsOptionOf(EvaluatedCall provider, EvaluatedCall call) =>
        provider.Syntax is InvocationExpressionSyntax invocation && invocation.ArgumentList.Contains(call.Syntax);

    private static bool IsAddressMember(string name) =>
        Array.Exists(AddressMemberSuffixes, suffix => name.EndsWith(suffix, StringComparison.Ordinal));
}
