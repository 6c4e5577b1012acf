using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Code.Mapping;
using Spof.Libraries;
using Spof.Text;
using SpofAnalyzers.EntryPoints;
using SpofAnalyzers.Flow;

namespace Spof.Code.Entries;

/// <summary>
/// Models the calls that a program makes through its Dapr sidecar (SDK 1.18). One client serves all Dapr components and apps, so
/// the arguments of each call determine the dependency.
/// </summary>
/// <param name="idPrefix">The prefix of the dependency ids.</param>
internal sealed partial class DaprIntrinsics(string idPrefix) : IIntrinsic
{
    public const string StateStore = Technology.Dapr + "state";

    private const string AppHeader = "dapr-app-id";

    private static readonly Server Sidecar = new("Dapr", null, ServerKind.Service);

    /// <summary>Maps each client method, without "Async", to its building block. The first argument names the target.</summary>
    private static readonly Dictionary<string, string> BuildingBlocks = new (string Technology, string Methods)[]
    {
        (
            StateStore,
            "GetState GetBulkState GetStateAndETag GetStateEntry GetByteState GetByteStateAndETag QueryState SaveState TrySaveState"
        ),
        (
            StateStore,
            "SaveBulkState SaveByteState TrySaveByteState DeleteState TryDeleteState DeleteBulkState ExecuteStateTransaction"
        ),
        (Technology.DaprPubSub, "PublishEvent BulkPublishEvent PublishByteEvent Subscribe"),
        (Technology.Dapr + "bindings", "InvokeBinding"),
        (Technology.Dapr + "secretstores", "GetSecret GetBulkSecret AddDaprSecretStore"),
        (
            Technology.Dapr + "configuration",
            "GetConfiguration SubscribeConfiguration AddDaprConfigurationStore AddStreamingDaprConfigurationStore"
        ),
        (Technology.Dapr + "lock", "Lock Unlock TryLock"),
        (Technology.DaprApp, "InvokeMethod InvokeMethodWithResponse InvokeMethodGrpc"),
        (
            Technology.DaprWorkflow,
            "ScheduleNewWorkflow StartWorkflow GetWorkflowState WaitForWorkflowStart WaitForWorkflowCompletion RaiseEvent TerminateWorkflow"
        ),
        (Technology.DaprScheduler, "ScheduleJob ScheduleJobWithPayload GetJob DeleteJob"),
    }
        .SelectMany(row => row.Methods.Split(' '), (row, method) => (row.Technology, Method: method))
        .ToDictionary(pair => pair.Method, pair => pair.Technology);

    private readonly List<Use> _uses = [];
    private readonly Dictionary<object, Value> _appHeaders = [];
    private readonly Dictionary<Instance, (RemoteDependency Dependency, string? Route)> _actors = [];
    private readonly HashSet<(bool IsSent, string? Topic, SyntaxNode At)> _messages = [];

    /// <summary>The declared HTTP clients that were found to call the sidecar.</summary>
    public HashSet<RemoteDependency> SidecarClients { get; } = [];

    public IEnumerable<CodeDependency> Dependencies =>
        _uses
            .GroupBy(use => use.Dependency.Id)
            .OrderBy(uses => uses.Key, StringComparer.Ordinal)
            .Select(uses => ToCodeDependency([.. uses]));

    public IEnumerable<MessageUse> Messages =>
        _messages.Select(message => new MessageUse(
            message.IsSent,
            message.Topic is null ? [] : [message.Topic],
            EvidenceMap.ToEvidence(message.At)
        ));

    /// <summary>Returns the name of a component, app or topic; null if it is unknown or may contain a secret.</summary>
    public static string? GetName(Value? value)
    {
        var text = value?.AsString
            ?? value?.GetOptions().Select(option => option.Value.AsString).LastOrDefault(name => name is not null);
        return text is { Length: > 0 } && !text.Contains('{') && Redaction.Text(text) == text ? text : null;
    }

    /// <summary>Adds a call to a Dapr component or app to the scope.</summary>
    public void AddCall(string technology, Value? name, SyntaxNode at, CallScope scope, string? route = null) =>
        AddCalls(technology, name, at, scope, route, ["Dapr.DaprException"]);

    public void AddMessage(bool isSent, Value? topic, SyntaxNode at) => _messages.Add((isSent, GetName(topic), at));

    public Value? Evaluate(Call call, CallScope scope)
    {
        if (call is { Kind: CallKind.Get, Name: "Headers", Receiver: Instance { Type.Name: "HttpRequestMessage" } request })
        {
            return request;
        }

        if (call.Kind != CallKind.Method)
        {
            return null;
        }

        var method = RouteNames.RemoveSuffix(call.Name, "Async");
        if (BuildingBlocks.TryGetValue(method, out var technology) && IsOnClient(call))
        {
            CallBuildingBlock(technology, call, scope);
            return Value.Unknown;
        }

        return CreateClient(call, scope) ?? CallActor(call, method, scope) ?? CallOverHttp(call, scope);
    }

    [GeneratedRegex(
        @"\bv1\.0(?:-\w+)?/(?<block>state|publish|bindings|secrets|configuration|invoke)/(?<name>[^/?]+)(?:/(?<topic>[\w.-]+))?"
    )]
    private static partial Regex SidecarPath();

    private static string GetReceiverText(Call call) =>
        (call.Syntax as InvocationExpressionSyntax)?.Expression is MemberAccessExpressionSyntax access
            ? access.Expression.GetLastToken().ValueText
            : "";

    private static bool IsOnClient(Call call) =>
        call.ReceiverType is not { IsSource: true }
        && $"{call.Name} {call.ReceiverType?.Name} {GetReceiverText(call)} {call.Previous?.Syntax.GetFirstToken().GetNextToken()}".Contains(
            "dapr",
            StringComparison.OrdinalIgnoreCase
        );

    private static CodeDependency ToCodeDependency(List<Use> uses)
    {
        var (_, technology, name, key, _, _) = uses[0];
        ImmutableArray<EndpointAddress> endpoints = name is null ? [] : [new(name)];
        return new()
        {
            Id = uses[0].Dependency.Id,
            Technology = technology,
            Name = name ?? key ?? technology,
            Strength = Strength.Hard,
            Phase = uses.TrueForAll(use => use.IsAtStart) ? Phase.Startup : Phase.Request,
            Address = new()
            {
                Origin = (key, name) switch
                {
                    (not null, _) => AddressOrigin.ConfigurationKey,
                    (_, not null) => AddressOrigin.Literal,
                    _ => AddressOrigin.Unknown,
                },
                Key = key,
                Endpoints = endpoints,
            },
            Evidence = EvidenceMap.ToEvidence(uses.Select(use => use.At.GetLocation())),
        };
    }

    /// <summary>Returns the arguments in parameter order. For a request object, returns the arguments that created it.</summary>
    private static List<Value> GetArguments(Call call)
    {
        var source = (call[0] as Instance)?.Origin is { Name: "CreateInvokeMethodRequest" or "BindingRequest" } request
            ? request
            : call;
        var ordered = source.Arguments.OrderBy(argument =>
            argument.Name switch
            {
                _ when source.IsBound => argument.Position,
                null or "httpMethod" => 0,
                "storeName" or "pubsubName" or "bindingName" or "appId" => 1,
                "topicName" or "methodName" => 2,
                _ => 3,
            }
        );
        return [.. ordered.Select(argument => argument.Value)];
    }

    private RemoteDependency Declare(string technology, Value? value, SyntaxNode at, Server server, string[] exceptions)
    {
        var name = GetName(value);
        var key = value?.GetOptions().Select(option => option.Value).OfType<SpofAnalyzers.Flow.Setting>().FirstOrDefault()?.Key;
        var dependency = new RemoteDependency($"{idPrefix}{technology} {name ?? key}".TrimEnd(), server, at.GetLocation())
        {
            Exceptions = exceptions,
        };
        _uses.Add(
            new(dependency, technology, name, key, at, at.GetLastToken().ValueText.StartsWith("Add", StringComparison.Ordinal))
        );
        return dependency;
    }

    private void AddCalls(string technology, Value? name, SyntaxNode at, CallScope scope, string? route, string[] exceptions) =>
        scope.ForEach(
            name is Union names && names.Options.All(option => option.Value is Constant) ? name : Value.Unknown,
            (option, inner) =>
            {
                var dependency = Declare(technology, option.IsUnknown ? name : option, at, Sidecar, exceptions);
                inner.AddRemoteCall(new(Connection.To(dependency), at) { Route = route });
                return option;
            }
        );

    private void CallBuildingBlock(string technology, Call call, CallScope scope)
    {
        var arguments = GetArguments(call);
        var verb =
            technology == Technology.DaprApp
            && arguments.FirstOrDefault()?.AsString is "GET" or "POST" or "PUT" or "DELETE" or "PATCH"
                ? arguments[0].AsString
                : null;
        arguments = arguments[(verb is null ? 0 : 1)..];
        var name = technology is Technology.DaprWorkflow or Technology.DaprScheduler ? null : arguments.FirstOrDefault();
        var route =
            technology == Technology.DaprApp ? HttpClients.GetRoute(verb ?? "POST", arguments.ElementAtOrDefault(1)) : null;
        AddCalls(
            technology,
            name,
            call.NameSyntax,
            scope,
            route,
            [technology == Technology.DaprWorkflow ? "Grpc.Core.RpcException" : "Dapr.DaprException"]
        );
        if (technology == Technology.DaprPubSub)
        {
            AddMessage(
                !call.Name.StartsWith("Subscribe", StringComparison.Ordinal),
                arguments.ElementAtOrDefault(1),
                call.NameSyntax
            );
        }

        LibraryCalls.InvokeCallbacks(call, scope.AsCallback());
    }

    /// <summary>Evaluates the calls that create a request, or a client for one app or actor.</summary>
    private Instance? CreateClient(Call call, CallScope scope)
    {
        var isActorProxy =
            call.Name == "CreateActorProxy"
            || (call.Name == "Create" && GetReceiverText(call).Contains("ActorProxy", StringComparison.OrdinalIgnoreCase));
        var app = call.Name is "CreateInvokeHttpClient" or "CreateInvokableHttpClient" or "CreateInvocationInvoker"
            ? call.FindArgument("appId", 0)
            : null;
        if (!isActorProxy && app is null && call.Name != "CreateInvokeMethodRequest")
        {
            return null;
        }

        var isGrpc = call.Name == "CreateInvocationInvoker";
        var client = scope.Allocate(
            call,
            app is null || isGrpc ? null : scope.Types.GetByName(typeof(HttpClient).FullName!),
            isExact: true
        );
        client.Origin = call;
        client.IsPinned = true;
        if (app is not null)
        {
            client.Connection ??= Connection.To(
                Declare(Technology.DaprApp, app, call.NameSyntax, isGrpc ? Server.Grpc : Server.Http, [])
            );
        }
        else if (isActorProxy)
        {
            var type = call.Values.Skip(1).FirstOrDefault(value => GetName(value) is not null);
            _actors[client] = (
                Declare(Technology.DaprActor, type, call.NameSyntax, Sidecar, []),
                type is null ? null : RemoteMethods.ActorRoute + GetName(type)
            );
        }

        return client;
    }

    private Value? CallActor(Call call, string method, CallScope scope)
    {
        if (call.Receiver is Instance proxy && _actors.TryGetValue(proxy, out var actor))
        {
            scope.AddRemoteCall(new(Connection.To(actor.Dependency), call.Syntax) { Route = actor.Route });
        }
        else if (method == "RegisterReminder")
        {
            AddCalls(Technology.DaprScheduler, null, call.NameSyntax, scope, null, []);
        }
        else if (method.EndsWith("State", StringComparison.Ordinal) && GetReceiverText(call) == "StateManager")
        {
            AddCalls(Technology.DaprActorState, null, call.NameSyntax, scope, null, []);
        }
        else
        {
            return null;
        }

        return Value.Unknown;
    }

    /// <summary>Evaluates requests to the HTTP API of the sidecar, and requests that name their app in a header.</summary>
    private Value? CallOverHttp(Call call, CallScope scope)
    {
        if (call.Receiver is not Instance receiver)
        {
            return null;
        }

        if (call.Name is "Add" or "TryAddWithoutValidation" && call[0].AsString == AppHeader)
        {
            _appHeaders[(object?)receiver.Connection ?? receiver] = call[1];
            return Value.Unknown;
        }

        if (receiver.Connection is not { Resolve: null } connection || connection.Server != Server.Http || call.Arguments.IsEmpty)
        {
            return null;
        }

        var request = HttpClients.DescribeRequest(new(connection, call.Syntax), call, scope);
        var clients = connection.Candidates.Concat(scope.Graph.Dependencies.FindCalledBy(call.Syntax)).ToList();
        var isLocal = clients
            .SelectMany(client => client.Addresses)
            .All(address => SingleHost.IsLocal(address) || address.Contains("dapr", StringComparison.OrdinalIgnoreCase));
        string[] exceptions = [typeof(HttpRequestException).FullName!];
        if (
            request.Url is not null
            && (_appHeaders.GetValueOrDefault(call[0]) ?? _appHeaders.GetValueOrDefault(connection)) is { } app
        )
        {
            AddCalls(Technology.DaprApp, app, call.NameSyntax, scope, request.Route, exceptions);
        }
        else if (
            isLocal
            && SidecarPath().Match(TextIntrinsics.ToTemplate(request.Url ?? Value.Unknown) ?? "") is { Success: true } path
        )
        {
            CallPath(path, call, request.Route, exceptions, scope);
        }
        else
        {
            return null;
        }

        SidecarClients.UnionWith(clients);
        return Value.Unknown;
    }

    private void CallPath(Match path, Call call, string? route, string[] exceptions, CallScope scope)
    {
        var technology =
            Technology.Dapr
            + path.Groups["block"].Value switch
            {
                "publish" => "pubsub",
                "secrets" => "secretstores",
                var block => block,
            };
        AddCalls(
            technology,
            new Constant(path.Groups["name"].Value),
            call.NameSyntax,
            scope,
            technology == Technology.DaprApp ? route : null,
            exceptions
        );
        if (technology == Technology.DaprPubSub)
        {
            AddMessage(isSent: true, new Constant(path.Groups["topic"].Value), call.NameSyntax);
        }
    }

    /// <summary>Represents a reference in code to a Dapr component or app, by its name or by a configuration key.</summary>
    private sealed record Use(
        RemoteDependency Dependency,
        string Technology,
        string? Name,
        string? Key,
        SyntaxNode At,
        bool IsAtStart
    );
}
