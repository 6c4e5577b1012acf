using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Code.EntryPoints;
using Spof.Code.Mapping;
using Spof.Libraries;
using Spof.Shared;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.Interpreter;

/// <summary>
/// Models the calls that a program makes through its Dapr sidecar (SDK 1.18). One client serves all Dapr components and apps, so
/// the arguments of each call determine the dependency.
/// </summary>
/// <param name="idPrefix">The prefix of the dependency ids.</param>
internal sealed partial class DaprIntrinsics(string idPrefix) : IIntrinsic
{
    public const string StateStoreTechnology = TechnologyIds.DaprPrefix + "state";

    private const string AppIdHeader = "dapr-app-id";

    private static readonly Server SidecarServer = new("Dapr", null, ServerKind.Service);

    /// <summary>Maps each client method, without "Async", to its building block. The first argument names the target.</summary>
    private static readonly Dictionary<string, string> BuildingBlockByMethod = new (string Technology, string Methods)[]
    {
        (
            StateStoreTechnology,
            "GetState GetBulkState GetStateAndETag GetStateEntry GetByteState GetByteStateAndETag QueryState SaveState TrySaveState"
        ),
        (
            StateStoreTechnology,
            "SaveBulkState SaveByteState TrySaveByteState DeleteState TryDeleteState DeleteBulkState ExecuteStateTransaction"
        ),
        (TechnologyIds.DaprPubSub, "PublishEvent BulkPublishEvent PublishByteEvent Subscribe"),
        (TechnologyIds.DaprPrefix + "bindings", "InvokeBinding"),
        (TechnologyIds.DaprPrefix + "secretstores", "GetSecret GetBulkSecret AddDaprSecretStore"),
        (
            TechnologyIds.DaprPrefix + "configuration",
            "GetConfiguration SubscribeConfiguration AddDaprConfigurationStore AddStreamingDaprConfigurationStore"
        ),
        (TechnologyIds.DaprPrefix + "lock", "Lock Unlock TryLock"),
        (TechnologyIds.DaprApp, "InvokeMethod InvokeMethodWithResponse InvokeMethodGrpc"),
        (
            TechnologyIds.DaprWorkflow,
            "ScheduleNewWorkflow StartWorkflow GetWorkflowState WaitForWorkflowStart WaitForWorkflowCompletion RaiseEvent TerminateWorkflow"
        ),
        (TechnologyIds.DaprScheduler, "ScheduleJob ScheduleJobWithPayload GetJob DeleteJob"),
    }
        .SelectMany(row => row.Methods.Split(' '), (row, method) => (row.Technology, Method: method))
        .ToDictionary(pair => pair.Method, pair => pair.Technology);

    private readonly List<DaprReference> _references = [];
    private readonly Dictionary<object, Value> _appIdHeaders = [];
    private readonly Dictionary<Instance, (RemoteDependency Dependency, string? Route)> _actors = [];
    private readonly HashSet<(bool IsSent, string? Topic, SyntaxNode At)> _messages = [];

    /// <summary>The declared HTTP clients that were found to call the sidecar.</summary>
    public HashSet<RemoteDependency> SidecarClients { get; } = [];

    public IEnumerable<CodeDependency> Dependencies =>
        _references
            .GroupBy(use => use.Dependency.Id)
            .OrderBy(uses => uses.Key, StringComparer.Ordinal)
            .Select(uses => ToCodeDependency([.. uses]));

    public IEnumerable<MessageUse> Messages =>
        _messages.Select(message => new MessageUse(
            message.IsSent,
            message.Topic is null ? [] : [message.Topic],
            EvidenceMapper.ToEvidence(message.At)
        ));

    /// <summary>Returns the name of a component, app or topic; null if it is unknown or may contain a secret.</summary>
    public static string? GetName(Value? value)
    {
        var text = value?.AsString
            ?? value?.GetAlternatives().Select(option => option.Value.AsString).LastOrDefault(name => name is not null);
        if (string.IsNullOrEmpty(text) || text.Contains('{'))
        {
            return null;
        }

        var mayContainSecret = Redaction.RedactText(text) != text;
        return mayContainSecret ? null : text;
    }

    /// <summary>Adds a call to a Dapr component or app to the scope.</summary>
    public void AddCall(string technology, Value? name, SyntaxNode syntax, CallScope scope) =>
        AddCallForEachPossibleName(technology, name, syntax, scope, route: null, ["Dapr.DaprException"]);

    public void AddMessage(bool isSent, Value? topic, SyntaxNode syntax) => _messages.Add((isSent, GetName(topic), syntax));

    public Value? Evaluate(EvaluatedCall call, CallScope scope)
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
        if (BuildingBlockByMethod.TryGetValue(method, out var technology) && IsDaprClientCall(call))
        {
            EvaluateBuildingBlockCall(technology, call, scope);
            return Value.Unknown;
        }

        return EvaluateClientCreation(call, scope) ?? EvaluateActorCall(call, method, scope) ?? EvaluateHttpCall(call, scope);
    }

    [GeneratedRegex(
        @"\bv1\.0(?:-\w+)?/(?<block>state|publish|bindings|secrets|configuration|invoke)/(?<name>[^/?]+)(?:/(?<topic>[\w.-]+))?"
    )]
    private static partial Regex GetSidecarPathRegex();

    private static string GetReceiverText(EvaluatedCall call) =>
        (call.Syntax as InvocationExpressionSyntax)?.Expression is MemberAccessExpressionSyntax access
            ? access.Expression.GetLastToken().ValueText
            : "";

    /// <summary>
    /// Returns true for a library call that mentions Dapr in its method, receiver or call chain. The test uses names, so it also
    /// works when the Dapr packages are not restored.
    /// </summary>
    private static bool IsDaprClientCall(EvaluatedCall call)
    {
        if (call.ReceiverType is { IsSource: true })
        {
            return false;
        }

        var names =
            $"{call.Name} {call.ReceiverType?.Name} {GetReceiverText(call)} {call.PreviousInChain?.Syntax.GetFirstToken().GetNextToken()}";
        return names.Contains("dapr", StringComparison.OrdinalIgnoreCase);
    }

    private static CodeDependency ToCodeDependency(List<DaprReference> uses)
    {
        var (_, technology, name, key, _, _) = uses[0];
        ImmutableArray<EndpointAddress> endpoints = name is null ? [] : [new(name)];
        return new()
        {
            Id = uses[0].Dependency.Id,
            Technology = technology,
            Name = name ?? key ?? technology,
            Strength = DependencyStrength.Hard,
            Phase = uses.TrueForAll(use => use.IsAtStartup) ? UsagePhases.Startup : UsagePhases.Request,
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
            Evidence = EvidenceMapper.ToEvidence(uses.Select(use => use.At.GetLocation())),
        };
    }

    /// <summary>Returns the arguments in parameter order. For a request object, returns the arguments that created it.</summary>
    private static List<Value> GetArguments(EvaluatedCall call)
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

    private RemoteDependency DeclareDependency(
        string technology,
        Value? value,
        SyntaxNode syntax,
        Server server,
        string[] exceptions
    )
    {
        var name = GetName(value);
        var key = value
            ?.GetAlternatives()
            .Select(option => option.Value)
            .OfType<SpofAnalyzers.Interpreter.Setting>()
            .FirstOrDefault()
            ?.Key;
        var dependency = new RemoteDependency($"{idPrefix}{technology} {name ?? key}".TrimEnd(), server, syntax.GetLocation())
        {
            ExceptionTypeNames = exceptions,
        };

        // Methods such as AddDaprSecretStore are called while the application is configured.
        var isAtStartup = syntax.GetLastToken().ValueText.StartsWith("Add", StringComparison.Ordinal);
        _references.Add(new(dependency, technology, name, key, syntax, isAtStartup));
        return dependency;
    }

    private void AddCallForEachPossibleName(
        string technology,
        Value? name,
        SyntaxNode syntax,
        CallScope scope,
        string? route,
        string[] exceptions
    ) =>
        scope.EvaluateForEachAlternative(
            name is Union names && names.Alternatives.All(option => option.Value is Constant) ? name : Value.Unknown,
            (option, optionScope) =>
            {
                var dependency = DeclareDependency(
                    technology,
                    option.IsUnknown ? name : option,
                    syntax,
                    SidecarServer,
                    exceptions
                );
                optionScope.AddRemoteCall(new(ClientConnection.FromDependency(dependency), syntax) { Route = route });
                return option;
            }
        );

    private void EvaluateBuildingBlockCall(string technology, EvaluatedCall call, CallScope scope)
    {
        var arguments = GetArguments(call);
        var verb =
            technology == TechnologyIds.DaprApp
            && arguments.FirstOrDefault()?.AsString is "GET" or "POST" or "PUT" or "DELETE" or "PATCH"
                ? arguments[0].AsString
                : null;
        arguments = arguments[(verb is null ? 0 : 1)..];
        var name = technology is TechnologyIds.DaprWorkflow or TechnologyIds.DaprScheduler ? null : arguments.FirstOrDefault();
        var route =
            technology == TechnologyIds.DaprApp
                ? HttpClientIntrinsics.GetRoute(verb ?? "POST", arguments.ElementAtOrDefault(1))
                : null;
        var exceptionType = technology == TechnologyIds.DaprWorkflow ? "Grpc.Core.RpcException" : "Dapr.DaprException";
        AddCallForEachPossibleName(technology, name, call.NameSyntax, scope, route, [exceptionType]);
        if (technology == TechnologyIds.DaprPubSub)
        {
            var isSent = !call.Name.StartsWith("Subscribe", StringComparison.Ordinal);
            AddMessage(isSent, topic: arguments.ElementAtOrDefault(1), call.NameSyntax);
        }

        LibraryCalls.InvokeCallbacks(call, scope.WithCallbackMode());
    }

    /// <summary>Evaluates the calls that create a request, or a client for one app or actor.</summary>
    private Instance? EvaluateClientCreation(EvaluatedCall call, CallScope scope)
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
        var clientType = app is null || isGrpc ? null : scope.Types.GetByName(typeof(HttpClient).FullName!);
        var client = scope.Allocate(call, clientType, isExact: true);
        client.Origin = call;
        client.IsPinned = true;
        if (app is not null)
        {
            client.Connection ??= ClientConnection.FromDependency(
                DeclareDependency(TechnologyIds.DaprApp, app, call.NameSyntax, isGrpc ? Server.Grpc : Server.Http, [])
            );
        }
        else if (isActorProxy)
        {
            var actorType = call.ArgumentValues.Skip(1).FirstOrDefault(value => GetName(value) is not null);
            var dependency = DeclareDependency(
                TechnologyIds.DaprActor,
                actorType,
                call.NameSyntax,
                SidecarServer,
                exceptions: []
            );
            var route = actorType is null ? null : RpcEntryPoints.ActorRoutePrefix + GetName(actorType);
            _actors[client] = (dependency, route);
        }

        return client;
    }

    private Value? EvaluateActorCall(EvaluatedCall call, string method, CallScope scope)
    {
        if (call.Receiver is Instance proxy && _actors.TryGetValue(proxy, out var actor))
        {
            scope.AddRemoteCall(new(ClientConnection.FromDependency(actor.Dependency), call.Syntax) { Route = actor.Route });
        }
        else if (method == "RegisterReminder")
        {
            AddCallForEachPossibleName(
                TechnologyIds.DaprScheduler,
                name: null,
                call.NameSyntax,
                scope,
                route: null,
                exceptions: []
            );
        }
        else if (method.EndsWith("State", StringComparison.Ordinal) && GetReceiverText(call) == "StateManager")
        {
            AddCallForEachPossibleName(
                TechnologyIds.DaprActorState,
                name: null,
                call.NameSyntax,
                scope,
                route: null,
                exceptions: []
            );
        }
        else
        {
            return null;
        }

        return Value.Unknown;
    }

    /// <summary>Evaluates requests to the HTTP API of the sidecar, and requests that name their app in a header.</summary>
    private Value? EvaluateHttpCall(EvaluatedCall call, CallScope scope)
    {
        if (call.Receiver is not Instance receiver)
        {
            return null;
        }

        if (call.Name is "Add" or "TryAddWithoutValidation" && call[0].AsString == AppIdHeader)
        {
            _appIdHeaders[(object?)receiver.Connection ?? receiver] = call[1];
            return Value.Unknown;
        }

        if (
            receiver.Connection is not { TargetResolver: null } connection
            || connection.Server != Server.Http
            || call.Arguments.IsEmpty
        )
        {
            return null;
        }

        var request = HttpClientIntrinsics.WithRequestDetails(new(connection, call.Syntax), call, scope);
        var clients = connection.Candidates.Concat(scope.Graph.Dependencies.FindCalledBy(call.Syntax)).ToList();
        var mayTargetSidecar = clients
            .SelectMany(client => client.Addresses)
            .All(address =>
                SingleHostChecks.IsLocalOrPlaceholder(address) || address.Contains("dapr", StringComparison.OrdinalIgnoreCase)
            );
        string[] exceptions = [typeof(HttpRequestException).FullName!];
        if (
            request.Url is not null
            && (_appIdHeaders.GetValueOrDefault(call[0]) ?? _appIdHeaders.GetValueOrDefault(connection)) is { } app
        )
        {
            AddCallForEachPossibleName(TechnologyIds.DaprApp, app, call.NameSyntax, scope, request.Route, exceptions);
        }
        else if (
            mayTargetSidecar
            && GetSidecarPathRegex().Match(TextIntrinsics.ToTemplate(request.Url ?? Value.Unknown) ?? "")
                is { Success: true } path
        )
        {
            AddSidecarPathCall(path, call, request.Route, exceptions, scope);
        }
        else
        {
            return null;
        }

        SidecarClients.UnionWith(clients);
        return Value.Unknown;
    }

    private void AddSidecarPathCall(Match path, EvaluatedCall call, string? route, string[] exceptions, CallScope scope)
    {
        var buildingBlock = path.Groups["block"].Value switch
        {
            "publish" => "pubsub",
            "secrets" => "secretstores",
            var block => block,
        };
        var technology = TechnologyIds.DaprPrefix + buildingBlock;
        AddCallForEachPossibleName(
            technology,
            new Constant(path.Groups["name"].Value),
            call.NameSyntax,
            scope,
            technology == TechnologyIds.DaprApp ? route : null,
            exceptions
        );
        if (technology == TechnologyIds.DaprPubSub)
        {
            AddMessage(isSent: true, new Constant(path.Groups["topic"].Value), call.NameSyntax);
        }
    }

    /// <summary>Represents a reference in code to a Dapr component or app, by its name or by a configuration key.</summary>
    private sealed record DaprReference(
        RemoteDependency Dependency,
        string Technology,
        string? Name,
        string? Key,
        SyntaxNode At,
        bool IsAtStartup
    );
}
