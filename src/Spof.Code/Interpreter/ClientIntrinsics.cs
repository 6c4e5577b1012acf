using Microsoft.CodeAnalysis.Operations;
using Spof.Code.EntryPoints;
using Spof.Libraries;
using SpofAnalyzers.Code;
using SpofAnalyzers.Interpreter;
using Setting = SpofAnalyzers.Interpreter.Setting;

namespace Spof.Code.Interpreter;

/// <summary>Models the creation of clients, tracks the objects obtained from them, and recognizes their remote calls.</summary>
internal sealed class ClientIntrinsics : IIntrinsic
{
    /// <summary>The names of common object and disposal methods, which never call the server.</summary>
    private static readonly HashSet<string> CommonObjectMemberNames =
    [
        "Dispose",
        "DisposeAsync",
        "Close",
        "CloseAsync",
        "ToString",
        "GetType",
        "Equals",
        "GetHashCode",
    ];

    /// <summary>LINQ operators, which only build a query.</summary>
    private static readonly HashSet<string> QueryOperatorNames =
    [
        "Where",
        "Select",
        "SelectMany",
        "OrderBy",
        "OrderByDescending",
        "ThenBy",
        "ThenByDescending",
        "Skip",
        "Take",
        "GroupBy",
        "GroupJoin",
        "Join",
        "Distinct",
        "Concat",
        "Union",
        "Reverse",
        "OfType",
        "Cast",
        "DefaultIfEmpty",
        "AsQueryable",
        "AsEnumerable",
        "AsAsyncEnumerable",
    ];

    private static readonly string[] SettingsTypeSuffixes =
    [
        "Builder",
        "Settings",
        "Options",
        "Config",
        "Configuration",
        "Headers",
        "Collection",
    ];

    /// <summary>Returns true if a call adds a client to a container or to options, as opposed to returning it.</summary>
    public static bool IsRegistration(EvaluatedCall call) =>
        call.Kind == CallKind.Method
        && (
            call.Name.StartsWith("Add", StringComparison.Ordinal)
            || call.Name.StartsWith("Use", StringComparison.Ordinal)
            || call.Name.StartsWith("Using", StringComparison.Ordinal)
            || call.Name is "Host" or "Connection"
        );

    /// <summary>Makes a new object a client if its class derives from a client of a library, or wraps one connection.</summary>
    public static void AttachConnection(Instance instance, EvaluatedCall call, CallScope scope)
    {
        if (instance.Type is { BaseType.Symbol.SpecialType: not SpecialType.System_Object } type && HasLibraryBaseClass(type))
        {
            var channel = type.FindLibraryType("ClientBase") is null ? null : FindClient(call.ArgumentValues)?.Connection;
            instance.Connection = channel ?? scope.Graph.Dependencies.FindByType(type);
        }
        else if (
            instance.Type?.BaseType?.Name == nameof(System.Data.Common.DbConnection)
            && call.ArgumentValues.Count(value => FindClient([value]) is not null) == 1
        )
        {
            instance.Connection = FindClient(call.ArgumentValues)!.Connection;
        }
    }

    /// <summary>Evaluates <c>OnConfiguring</c>, in which a <c>DbContext</c> can select its database.</summary>
    public static void RunOnConfiguring(Instance instance, CallScope scope)
    {
        if (instance is { Connection.IsDbContext: true, Type: { } type })
        {
            var builder = new Instance(Type: null)
            {
                Origin = new(CallKind.Method, "OnConfiguring", scope.Location) { TypeArguments = [type] },
            };
            var configurationScope = scope with { Edges = null, Condition = Condition.True, StartupCondition = null };
            configurationScope.CallByName(instance, "OnConfiguring", (_, _) => builder);
        }
    }

    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        // The implicit call of a collection initializer has the syntax of its element, which can be the creation of a client.
        if (call is { Name: "Add", Receiver: Instance { Elements: not null, Connection: null } })
        {
            return null;
        }

        var table = scope.Graph.Dependencies;
        if (HttpClientIntrinsics.Evaluate(call, scope) is { } result)
        {
            return result;
        }

        if (EvaluateNamedAzureClient(call, table) is { } namedClient)
        {
            return namedClient;
        }

        AddSharedConnectionAliases(call, scope);
        if (
            table.FindCreatedBy(call) is [var first, ..] createdDependencies
            && !(first.Server.IsWeb && first.Calls.Count > 0 && table.FindCalledBy(call.Syntax).Count > 0)
        )
        {
            return EvaluateClientCreation(call, createdDependencies, scope);
        }

        var connection =
            call.Receiver is null && call.ReceiverType is { } owner
                ? FindStaticFacadeConnection(owner, call, table)
                : (call.Receiver as Instance)?.Connection;
        if (connection is not null)
        {
            return EvaluateMember(call, connection, scope);
        }

        if (call.Kind == CallKind.Method && table.FindCalledBy(call.Syntax) is [_, ..] calledDependencies)
        {
            return CallServer(call, new(calledDependencies), scope);
        }

        return ResponseSerialization.TrySerializeArguments(call, scope)
            ? null
            : EvaluateCompiledQuery(call, scope) ?? EvaluateCallWithClientArgument(call, scope);
    }

    /// <summary>Records the name of an Azure client, or returns the client that a factory creates for a name.</summary>
    private static Instance? EvaluateNamedAzureClient(EvaluatedCall call, DependencyTable table)
    {
        if (call.Name == "WithName")
        {
            call.GetChain().Select(table.FindCreation).OfType<ClientConnection>().FirstOrDefault()?.FactoryName = call[0];
        }

        return call is { Name: "CreateClient", ReceiverType: { Name: "IAzureClientFactory", Arguments: [var client] } }
            ? table.FindByType(client, call[0])?.GetClient(client)
            : null;
    }

    private static bool HasLibraryBaseClass(ClosedType type) =>
        type.Supertypes.Any(supertype => !supertype.IsSource && !supertype.IsInterface && !supertype.IsSystem);

    /// <summary>Returns the first client among the values; null if there is none.</summary>
    public static Instance? FindClient(IEnumerable<Value> values)
    {
        foreach (var value in values)
        {
            var candidate = value is Union union ? FindClient(union.Alternatives.Select(option => option.Value)) : value;
            if (candidate is Instance { Connection: not null } client)
            {
                return client;
            }
        }

        return null;
    }

    /// <summary>
    /// Returns the connection that a static method uses, as in <c>BackgroundJob.Enqueue</c>; null if it has none.
    /// </summary>
    private static ClientConnection? FindStaticFacadeConnection(ClosedType owner, EvaluatedCall call, DependencyTable table)
    {
        if (call.Kind != CallKind.Method || table.FindByType(owner) is not { } connection)
        {
            return null;
        }

        return IsModeledAsRemote(connection, owner.Name, call.Name) ? connection : null;
    }

    private static bool IsModeledAsRemote(ClientConnection connection, string? type, string method) =>
        connection.Candidates.Any(candidate => candidate.Library?.RemoteCalls?.Contains(type ?? "", method) == true);

    private static void AddSharedConnectionAliases(EvaluatedCall call, CallScope scope)
    {
        var table = scope.Graph.Dependencies;
        if (!table.Models.SharedConnections.TryGetValue(call.Name, out var shared) || table.FindCreatedBy(call).Count > 0)
        {
            return;
        }

        var typeArguments = call.GetChain().Select(link => link.TypeArguments).FirstOrDefault(types => !types.IsEmpty) ?? [];
        var mentionedTypes = typeArguments.Concat(
            typeArguments.SelectMany(store => store.Supertypes).SelectMany(store => store.Arguments)
        );
        var owner = shared.Service is { } service
            ? scope.Types.GetByName(service)
            : mentionedTypes.FirstOrDefault(type => type.IsSource && table.FindByType(type) is { IsDbContext: true });
        if (owner is not null)
        {
            // A package may create the connection, and the server is needed all the same.
            var server = table.Models.Libraries.First(library => library.SharedConnections.Contains(shared)).Server;
            var fallback =
                shared.Service is null || server is null
                    ? null
                    : InferredDependencies.Connect(server, call.Syntax, table, () => null);
            table.AddAlias(shared.Types, owner, fallback);
        }
    }

    private static ClosedType? FindContextArgument(CallScope scope)
    {
        var binding = scope.Node.Context?.Types;
        while (binding is not null && binding.Type.FindLibraryType("DbContext") is null)
        {
            binding = binding.Next;
        }

        return binding?.Type;
    }

    private static Value EvaluateClientCreation(EvaluatedCall call, IReadOnlyList<RemoteDependency> dependencies, CallScope scope)
    {
        var table = scope.Graph.Dependencies;
        if (!scope.IsStartup)
        {
            // The client exists only where the service that creates it is registered.
            var ownerCondition = (scope.Node.Context?.This as Instance)?.CreationCondition ?? Condition.True;
            call = call with { Condition = scope.Condition.And(ownerCondition).And(scope.Graph.ServiceCondition) };
        }

        // If a missing package keeps the options lambda from binding, only the helper's type argument names the context.
        if (
            dependencies[0].IsDbContext
            && call.GetChain().All(link => link.TypeArguments.IsEmpty)
            && FindContextArgument(scope) is { } context
        )
        {
            call = call with { TypeArguments = [context] };
        }

        var connectionHolder = scope.Allocate(call with { Name = "Connection" }, null, isExact: false);
        if (connectionHolder.Connection is not { } connection)
        {
            connectionHolder.Connection = connection = new(dependencies)
            {
                CreationCall = call,
                Address = FindAddress(call, table.Models),
            };
            table.AddCreation(connection);
        }

        if (IsRegistration(call))
        {
            return LibraryCalls.EvaluateDefault(call, scope);
        }

        if (call.Receiver is Instance { IsPlaceholder: false } client)
        {
            client.Connection = connection;
        }

        var connectsLater = dependencies[0].IsConnectedLazily || call[0].AsString?.Contains(ClientOptions.ConnectsLater) == true;
        var opensSocket =
            call is { Kind: CallKind.Construction, Name: nameof(System.Net.Sockets.TcpClient), Arguments.Length: 2 };
        var connects =
            call.Kind == CallKind.Method
            && !connectsLater
            && !IsLocalCall(call, connection, table.Models)
            && !LibraryCalls.IsSetupMethodName(call.Name);
        if (connects || opensSocket)
        {
            scope.AddRemoteCall(new(connection, call.Syntax));
        }

        if (call.ResultType is { IsScalar: true })
        {
            return Value.Unknown;
        }

        var created = scope.Allocate(call, UnwrapTask(call.ResultType), call.Kind == CallKind.Construction);
        created.Connection = connection;
        return created;
    }

    private static ClosedType? UnwrapTask(ClosedType? type) =>
        type is { Name: nameof(Task) or nameof(ValueTask) } ? type.Arguments.FirstOrDefault() : type;

    private static Value? FindAddress(EvaluatedCall call, LibraryModels models)
    {
        var apis =
            call.Kind == CallKind.Construction ? models.GetConstructorModels(call.Name) : models.GetMethodModels(call.Name);
        if (call.Method is { } method && Array.FindAll(apis, api => api.Matches(method)) is [_, ..] matchingApis)
        {
            apis = matchingApis;
        }

        if (Array.Exists(apis, api => api.TakesConnectionOrServiceName))
        {
            var isConnectionName = Array.Exists(apis, api => api.Address.Form == AddressKind.ConnectionName);
            if (!isConnectionName || call[0].AsString is not { } name)
            {
                return null;
            }

            return IsConnectionName(name) ? new Setting("ConnectionStrings:" + name) : null;
        }

        if (apis is [{ Address: { Setters.Length: > 0, Parameters.Length: 0 } or { Section: not null } }, ..])
        {
            return null;
        }

        var byName = apis.SelectMany(api => api.Address.Parameters)
            .Select(parameter => call.FindArgument(parameter))
            .OfType<Value>();
        var address = call.IsBound ? byName.FirstOrDefault() : call[0];

        // Some libraries accept either a connection string or its name in the same parameter.
        return address?.AsString is { } text && IsConnectionName(text) ? null : address;
    }

    private static bool IsConnectionName(string text) => text.IndexOfAny(['=', ':', '.']) < 0;

    private static Value? EvaluateMember(EvaluatedCall call, ClientConnection connection, CallScope scope)
    {
        var models = scope.Graph.Dependencies.Models;
        switch (call.Kind)
        {
            case CallKind.Set:
                if (
                    AddressValues.IsAddressMember(call.Name)
                    && connection.ServiceType is null
                    && call.Receiver is Instance { IsPlaceholder: false }
                )
                {
                    SetAddress(connection, call.Arguments.Last().Value, scope);
                }

                return Value.Unknown;
            case CallKind.Get when AddressValues.IsAddressMember(call.Name) && connection.Address is { } address:
                return Union.Create(address, Value.Unknown);
            case CallKind.Get
                when GetLibraries(connection, models).Any(library => library.ConnectionStateProperties.Contains(call.Name)):
                scope.AddRemoteCall(new(connection, call.Syntax) { FailureResult = Value.False });
                return Value.Unknown;
            case CallKind.Get:
                var isData =
                    call.ResultType is { IsScalar: true } or { IsSource: true }
                    || call.Name is "Current" or EvaluatedCall.IndexerName;
                return isData || GetLibraries(connection, models).Any(library => library.LocalMembers.Contains(call.Name))
                    ? Value.Unknown
                    : connection.GetClient(call.ResultType);
            case CallKind.Method:
                return EvaluateMethod(call, connection, scope);
            default:
                return null;
        }
    }

    /// <summary>Assigns the address of a connection. After a conditional assignment, the old address remains possible.</summary>
    private static void SetAddress(ClientConnection connection, Value address, CallScope scope)
    {
        if (connection.Address is not { } previous || !scope.IsConditional)
        {
            connection.Address = address;
            return;
        }

        var keepsPrevious = scope.Condition.IsTrue ? Condition.True : scope.Condition.Not();
        connection.Address = Union.Create([new(address, scope.Condition), new(previous, keepsPrevious)]);
    }

    private static Value EvaluateMethod(EvaluatedCall call, ClientConnection connection, CallScope scope)
    {
        var models = scope.Graph.Dependencies.Models;
        var client = call.Receiver ?? Value.Unknown;
        if (!IsLocalCall(call, connection, models))
        {
            return CallServer(call, connection, scope);
        }

        var isUnboundQuery = !call.IsBound && QueryOperatorNames.Contains(call.Name);
        if (isUnboundQuery && !scope.IsStartup)
        {
            scope.AddPackageCall("its query could not be resolved, and may run later", UnresolvedTarget.PackageHelper);
        }

        LibraryCalls.InvokeCallbacks(isUnboundQuery ? call with { Arguments = [] } : call, scope.WithCallbackMode());
        var result = UnwrapTask(call.ResultType);
        var isData =
            CommonObjectMemberNames.Contains(call.Name)
            || result is { IsScalar: true }
            || GetLibraries(connection, models).Any(library => library.LocalMembers.Contains(call.Name));
        if (isData)
        {
            return Value.Unknown;
        }

        return result is null || result == (client as Instance)?.Type ? client : connection.GetClient(result);
    }

    /// <summary>Returns true for a client method that runs in process, without contacting the server.</summary>
    private static bool IsLocalCall(EvaluatedCall call, ClientConnection connection, LibraryModels models)
    {
        var type = call.ReceiverType?.Name ?? (call.Receiver as Instance)?.Type?.Name ?? "";
        if (CommonObjectMemberNames.Contains(call.Name) || call.Method?.MethodKind == MethodKind.Constructor)
        {
            return true;
        }

        if (IsModeledAsRemote(connection, type, call.Name) || call.DeclaringType is { IsSource: true })
        {
            return false;
        }

        if (connection.Server == Server.Grpc && type.EndsWith("Client", StringComparison.Ordinal))
        {
            return false;
        }

        if (BuildsQuery(call) || BuildsClient(call) || IsSettingsCall(call, type))
        {
            return true;
        }

        if (IsAsyncOnly(connection, type, models) && !IsAsynchronous(call))
        {
            return true;
        }

        var libraries = GetLibraries(connection, models).Concat(models.LibrariesBySharingType[type]);
        return libraries.Any(library => library.LocalMembers.Contains(call.Name) || library.BuilderMembers.Contains(call.Name));
    }

    private static bool IsAsyncOnly(ClientConnection connection, string type, LibraryModels models) =>
        models.AsyncOnlyServices.Contains(type)
        || connection.Candidates.Any(candidate => candidate.Library is { IsAsyncOnly: true });

    /// <summary>Returns true for a call that returns a task or an asynchronous sequence, other than a disposal.</summary>
    public static bool IsAsynchronous(EvaluatedCall call) =>
        call.Kind == CallKind.Method
        && !CommonObjectMemberNames.Contains(call.Name)
        && (TaskIntrinsics.IsAwaited(call.Syntax) || (call.ResultType is { } result && TaskIntrinsics.IsAwaitable(result)));

    /// <summary>Returns true for a step of a fluent builder, such as <c>WithCredentials</c> or <c>Build</c>.</summary>
    private static bool BuildsClient(EvaluatedCall call) =>
        call is { Callback: null, Name: "Build" or ['W', 'i', 't', 'h', >= 'A' and <= 'Z', ..] }
        && !TaskIntrinsics.IsAwaited(call.Syntax);

    private static bool BuildsQuery(EvaluatedCall call)
    {
        if (call.ResultType is { IsMissing: false } result && result.Name.EndsWith("Queryable", StringComparison.Ordinal))
        {
            return true;
        }

        return QueryOperatorNames.Contains(call.Name) && call.DeclaringType?.Name is not nameof(Enumerable);
    }

    private static bool IsSettingsCall(EvaluatedCall call, string receiverTypeName) =>
        Array.Exists(SettingsTypeSuffixes, suffix => receiverTypeName.EndsWith(suffix, StringComparison.Ordinal))
        && !TaskIntrinsics.IsAwaited(call.Syntax)
        && call.DeclaringType?.Name != "IMongoCollection";

    /// <summary>Returns the models that describe the members of a client.</summary>
    private static Library[] GetLibraries(ClientConnection connection, LibraryModels models) =>
        connection.Libraries ??= [.. FindLibraries(connection, models)];

    private static IEnumerable<Library> FindLibraries(ClientConnection connection, LibraryModels models)
    {
        var clientLibrary = connection.Candidates.Select(candidate => candidate.Library).OfType<Library>().FirstOrDefault();
        return models.Libraries.Where(library =>
            library == clientLibrary || IsRelatedLibrary(library) || DescribesDatabaseAccess(library)
        );

        bool IsRelatedLibrary(Library library) =>
            library.Server == connection.Server
            && (clientLibrary is null || library.Namespaces.Intersect(clientLibrary.Namespaces).Any());

        bool DescribesDatabaseAccess(Library library)
        {
            if (connection.IsDbContext)
            {
                return library.ContextCalls.Length > 0 || library.Server == Server.Database;
            }

            return library.Server == Server.Database && connection.Server?.Kind == ServerKind.Database;
        }
    }

    /// <summary>Adds a remote call, and returns the client that it yields or an unknown value.</summary>
    public static Value CallServer(EvaluatedCall call, ClientConnection connection, CallScope scope)
    {
        var table = scope.Graph.Dependencies;
        var failure = FindFailureResult(call, connection, table.Models);
        var remote = HttpClientIntrinsics.WithRequestDetails(
            new(connection, call.Syntax)
            {
                ClientType = call.ReceiverType,
                FailureResult = failure,
                Operation = GetOperation(call, connection, scope),
            },
            call,
            scope
        );
        LimitStrengthByModel(call, connection, scope).AddRemoteCall(remote);
        HttpClientIntrinsics.RunMessageHandlers(connection, scope);
        if (connection.IsReceiveMethod(call.Name) && scope.Node.Context?.This is Instance consumer)
        {
            consumer.ReceivesMessages = true;
        }

        if (call.Callback is not null && !IsJobEnqueueCall(call))
        {
            var output = call.Name.StartsWith("GetOr", StringComparison.Ordinal)
                ? ResilienceIntrinsics.InvokeCacheFactory(call, scope)
                : LibraryCalls.InvokeCallbacks(call, scope.WithCallbackMode());
            return call.Name.StartsWith("Execute", StringComparison.Ordinal) ? output : Value.Unknown;
        }

        // An opened connection, a channel or a transaction still calls the same server.
        var result = UnwrapTask(call.ResultType);
        var isClient =
            result is { IsScalar: false, IsSource: false }
            && (
                table.FindByType(result)?.Server == connection.Server && connection.Server is not null
                || result.FindLibraryType("IDbTransaction") is not null
            );
        return isClient ? connection.GetClient(result) : Value.Unknown;
    }

    /// <summary>Returns the result with which a call reports an outage; null if it throws.</summary>
    private static Value? FindFailureResult(EvaluatedCall call, ClientConnection connection, LibraryModels models)
    {
        if (connection.Candidates.Any(candidate => candidate.Library?.ConnectionStateProperties.Contains(call.Name) == true))
        {
            return Value.False;
        }

        return models.ReturnsFailure(call.ReceiverType?.Name ?? "", call.Name) ? new ErrorValue(IsCausedByOutage: true) : null;
    }

    private static StoreOperation GetOperation(EvaluatedCall call, ClientConnection connection, CallScope scope)
    {
        var name = RouteNames.RemoveSuffix(call.Name, "Async");
        var flags = call.ArgumentValues.OfType<EnumMember>().Select(flag => flag.Name);
        var libraries = connection.Candidates.Select(candidate => candidate.Library).OfType<Library>();
        var isConditionalWrite = libraries.Any(library => flags.Any(library.LockFlags.Contains));
        if (
            libraries.Any(library => library.LockMethods.Contains(name))
            || (isConditionalWrite && !IsAwaitedResultDiscarded(FindBoundCall(call, scope)))
        )
        {
            return StoreOperation.Lock;
        }

        var isRead = libraries.Any(library => library.ReadMethods.Contains(name) && !flags.Any(library.PrimaryFlags.Contains));
        return isRead ? StoreOperation.Read : StoreOperation.Write;
    }

    private static IOperation? FindBoundCall(EvaluatedCall call, CallScope scope) =>
        scope.Node.Context?.Body.Model is { } model && model.SyntaxTree == call.Syntax.SyntaxTree
            ? model.GetOperation(call.Syntax)
            : null;

    private static bool IsAwaitedResultDiscarded(IOperation? value) =>
        value?.Parent switch
        {
            IExpressionStatementOperation => true,
            IAwaitOperation
            or ISimpleAssignmentOperation { Target: IDiscardOperation }
            or IInvocationOperation { TargetMethod.Name: "ConfigureAwait" or "Wait" or "GetAwaiter" or "GetResult" } =>
                IsAwaitedResultDiscarded(value.Parent),
            _ => false,
        };

    /// <summary>Makes a remote call a soft dependency if the library tolerates its failure or does not wait for it.</summary>
    private static CallScope LimitStrengthByModel(EvaluatedCall call, ClientConnection connection, CallScope scope)
    {
        var models = scope.Graph.Dependencies.Models;
        if (
            models.IsDegradingCall(call.ReceiverType?.Name ?? "", call.Name)
            && !ResilienceIntrinsics.WaitsForCacheLock(call, scope)
        )
        {
            return scope.WithMaxStrength(
                CallDependencyStrength.Soft,
                "the library tolerates its failure, but responds more slowly"
            );
        }

        if (GetLibraries(connection, models).Any(library => library.QueuingMethods.Contains(call.Name)))
        {
            return scope.WithMaxStrength(CallDependencyStrength.Soft, CallReason.Queued);
        }

        // The flag has no value if its package is missing.
        var unboundFlags = call
            .Arguments.Select(argument => argument.Operation)
            .OfType<IInvalidOperation>()
            .Select(flag => flag.Syntax.GetLastToken().ValueText);
        var isFireAndForget = call
            .ArgumentValues.OfType<EnumMember>()
            .Select(flag => flag.Name)
            .Concat(unboundFlags)
            .Any(flag => GetLibraries(connection, models).Any(library => library.FireAndForgetFlags.Contains(flag)));
        return isFireAndForget ? scope.WithMaxStrength(CallDependencyStrength.Soft, CallReason.NotAwaited) : scope;
    }

    public static string[] EnqueueMethodNames { get; } = ["Enqueue", "Schedule", "AddOrUpdate", "ContinueJobWith"];

    /// <summary>Returns true for a call that stores an expression, which a worker runs later.</summary>
    public static bool IsJobEnqueueCall(EvaluatedCall call) =>
        EnqueueMethodNames.Contains(call.Name)
        && call.Arguments.Any(argument =>
            argument.Value is Closure && (!call.IsBound || LibraryCalls.IsExpressionTree(argument))
        );

    /// <summary>Evaluates the creation or invocation of an EF Core compiled query. Returns null for other calls.</summary>
    private static Value? EvaluateCompiledQuery(EvaluatedCall call, CallScope scope)
    {
        if (call.Name is "CompileQuery" or "CompileAsyncQuery")
        {
            var query = scope.Allocate(call, null, isExact: true);
            query.Origin = call;
            return query;
        }

        if (call.PreviousInChain?.Name is not ("CompileQuery" or "CompileAsyncQuery") || call.Arguments is not [var first, ..])
        {
            return null;
        }

        var context =
            first.Value.IsUnknown && first.Type is { } type ? scope.Graph.Services.InferValue(type, scope) : first.Value;
        return FindClient([context])?.Connection is { } connection ? CallServer(call, connection, scope) : null;
    }

    /// <summary>Evaluates a library call that receives a client as an argument.</summary>
    private static Value? EvaluateCallWithClientArgument(EvaluatedCall call, CallScope scope)
    {
        var argument = Array.Find(call.Arguments, static argument => FindClient([argument.Value]) is not null)?.Value;
        if (argument is null || call.Kind == CallKind.Set)
        {
            return argument is null ? null : EvaluateCallWithClient(call, FindClient([argument])!, scope);
        }

        // The argument has one alternative for each provider that a setting can select.
        var results = new List<GuardedValue>();
        foreach (var (option, condition) in argument.GetAlternatives())
        {
            if (
                option is Instance { Connection: not null } client
                && EvaluateCallWithClient(call, client, scope.WithCondition(condition)) is { } result
            )
            {
                results.Add(new(result, condition));
            }
        }

        return results switch
        {
            [] => null,
            [var only] => only.Value,
            _ => Union.Create(results),
        };
    }

    private static Instance? EvaluateCallWithClient(EvaluatedCall call, Instance client, CallScope scope)
    {
        var connection = client.Connection!;
        if (call is { Kind: CallKind.Set, Receiver: Instance { IsPlaceholder: false, Type.IsSource: false } command })
        {
            command.Connection = call.Name == "Connection" ? connection : command.Connection;
            return null;
        }

        var isQuery = client.Type?.FindLibraryType("IQueryable") is not null;
        var wrapsClient =
            call.Kind == CallKind.Construction
                ? call.ResultType is not { IsSystem: true }
                : RefitMethods.Factories.Contains(call.Name) || call.ResultType?.Name == "IQueryable";
        if (wrapsClient && !isQuery || call.ResultType?.Name == "IQueryable")
        {
            return connection.GetClient(call.ResultType);
        }

        if (isQuery && call.Name is not ("Add" or "ThrowIfNull"))
        {
            scope.AddRemoteCall(new(connection, call.Syntax) { IsQuery = true });
        }
        else if (
            call.Kind == CallKind.Method
            && call.DeclaringType is not { IsSystem: true }
            && TaskIntrinsics.IsAwaited(call.Syntax)
            && call.Callback is null
        )
        {
            scope
                .WithMaxStrength(CallDependencyStrength.Unknown, "the client is passed to a library, which may call it")
                .AddRemoteCall(new(connection, call.Syntax));
        }

        return null;
    }
}
