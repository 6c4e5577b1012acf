using Spof.Libraries;
using Spof.Shared;
using SpofAnalyzers.Interpreter;
using SpofAnalyzers.Resilience;
using Setting = SpofAnalyzers.Interpreter.Setting;

namespace Spof.Code.Interpreter;

/// <summary>Models HTTP and gRPC clients: <c>IHttpClientFactory</c>, message handlers and request routes.</summary>
internal static class HttpClientIntrinsics
{
    public const string AddHttpClient = nameof(AddHttpClient);

    /// <summary>Returns the route that a request calls, without host and query; null if its path is unknown.</summary>
    public static string? GetRoute(string? verb, Value? url)
    {
        url = RemoveBaseAddress(url);
        if (verb is null || url is null || TextIntrinsics.ToTemplate(url) is not { } uri)
        {
            return null;
        }

        var schemeEnd = uri.IndexOf("://", StringComparison.Ordinal);
        var pathStart = schemeEnd < 0 ? 0 : uri.IndexOf('/', schemeEnd + "://".Length);
        if (schemeEnd >= 0 && pathStart >= 0 && UrlPathRedactor.HasSecretUrls(GetHost(uri.Substring(0, pathStart))))
        {
            return null;
        }

        var path = pathStart < 0 ? "" : uri.Substring(pathStart).Split('?', '#')[0].Trim('/');

        // The Dapr sidecar is called at "v1.0/invoke/APP/method/PATH".
        path = path.Split(['/'], 5) is ["v1.0", "invoke", _, "method", var inner] ? inner : path;
        return path.Length == 0 ? null : RouteNames.Redact(verb.ToUpperInvariant() + " /" + path);
    }

    /// <summary>Removes a setting at the start of the URL. It is the base address, which is not part of the route.</summary>
    private static Value? RemoveBaseAddress(Value? url)
    {
        if (url is not TextValue { Parts: [Setting or TextHole, Constant { Content: string rest }, ..] } text)
        {
            return url;
        }

        var startsWithBaseAddress = text.Parts[0] is Setting || rest.StartsWith("/api", StringComparison.Ordinal);
        return startsWithBaseAddress ? TextIntrinsics.Concat([.. text.Parts.Skip(1)]) : url;
    }

    private static string GetHost(string origin) => origin.Substring(origin.LastIndexOfAny(['/', '@']) + 1).Split(':')[0];

    /// <summary>Evaluates the calls that register or create an HTTP or gRPC client. Returns null for other calls.</summary>
    public static Value? Evaluate(EvaluatedCall call, CallScope scope) =>
        (call.Kind, call.Name) switch
        {
            (CallKind.Method, var name) when HttpMentions.IsRegistrationMethod(name) || name == "AddTypedClient" =>
                EvaluateRegistration(call, scope),
            (CallKind.Method, "CreateClient") when call.ReceiverType?.Name == "IHttpClientFactory" => CreateNamedClient(
                call,
                scope
            ),
            (CallKind.Construction, "HttpClient") => CreateClientWithoutFactory(call, Server.Http, null, scope),
            (CallKind.Method, "ForAddress") when call.ReceiverType?.Name == "GrpcChannel" => CreateClientWithoutFactory(
                call,
                Server.Grpc,
                call[0],
                scope
            ),
            _ => null,
        };

    /// <summary>Attaches a connection to a client and runs the configuration callbacks of its registrations.</summary>
    /// <param name="registrations">The calls that register the client.</param>
    /// <param name="client">The object that becomes the client.</param>
    /// <param name="scope">The scope of the code that receives the client.</param>
    public static Instance ApplyRegistrations(IReadOnlyList<EvaluatedCall> registrations, Instance client, CallScope scope)
    {
        var graph = scope.Graph;
        var callsByIsClientConfiguration = graph
            .Log.Find(["ConfigureHttpClient", "AddHttpMessageHandler", .. graph.Dependencies.Models.HttpHandlers.Keys])
            .Where(call =>
                call.GetChain().Any(link => registrations.Contains(link) || link.Name == "ConfigureHttpClientDefaults")
            )
            .ToLookup(call => call.Name == "ConfigureHttpClient");
        var server = registrations.Any(registration => registration.Name == "AddGrpcClient") ? Server.Grpc : Server.Http;
        client.Connection = new([.. registrations.SelectMany(graph.Dependencies.FindCreatedBy)])
        {
            Server = server,
            CreationCall = registrations.Count > 0 ? registrations[0] : null,
            MessageHandlerCalls = [.. callsByIsClientConfiguration[false]],
        };
        var inner = scope with { Edges = null, StartupCondition = null, Condition = Condition.True };
        foreach (
            var callback in registrations
                .Concat(callsByIsClientConfiguration[true])
                .SelectMany(call => call.ArgumentValues)
                .OfType<Function>()
        )
        {
            inner.Invoke(
                callback,
                [.. callback.Method.Parameters.Select(parameter => IsServiceProvider(parameter) ? Value.Unknown : client)]
            );
        }

        return client;

        static bool IsServiceProvider(IParameterSymbol parameter) =>
            parameter.Type.TypeKind == TypeKind.Error
                ? parameter is { Ordinal: 0, ContainingSymbol: IMethodSymbol { Parameters.Length: > 1 } }
                : parameter.Type.Name == nameof(IServiceProvider);
    }

    /// <summary>Adds the URL and the called route to a remote call.</summary>
    public static RemoteCall WithRequestDetails(RemoteCall remote, EvaluatedCall call, CallScope scope)
    {
        if (remote.Connection.Server == Server.Grpc)
        {
            return remote with { Route = "grpc " + RouteNames.RemoveSuffix(call.Name, "Async") };
        }

        if (remote.Connection.Server != Server.Http)
        {
            return remote;
        }

        // Refit reads the route from an attribute of the interface.
        var routeAttribute = call
            .Method?.GetAttributes()
            .FirstOrDefault(candidate =>
                candidate.ApplicationSyntaxReference is not null && HttpVerbs.All.Contains(candidate.GetName())
            );
        if (routeAttribute is { } attribute)
        {
            var template = attribute.ToCall(scope.Graph)[0];
            return remote with { Verb = attribute.GetName(), Route = GetRoute(attribute.GetName(), template) };
        }

        if (call[0] is Instance { Type.Name: "HttpRequestMessage" } request)
        {
            var url = request.FindMember("RequestUri") ?? request.Origin?[1];
            var method = request.FindMember("Method") ?? request.Origin?[0];
            return remote with { Verb = method?.AsString, Url = url, Route = GetRoute(method?.AsString, url) };
        }

        var verb = Array.Find(HttpVerbs.All, name => call.Name.StartsWith(name, StringComparison.Ordinal));
        var isHttpClient =
            call.ReceiverType?.FindLibraryType("HttpClient") is not null
            || (call.Receiver as Instance)?.Type?.Name == "HttpClient";
        return isHttpClient
            ? remote with
            {
                Verb = verb,
                Url = call[0],
                Route = GetRoute(verb, call[0]),
            }
            : remote with
            {
                Verb = verb,
            };
    }

    /// <summary>Runs the message handlers of a client.</summary>
    public static void RunMessageHandlers(ClientConnection connection, CallScope scope)
    {
        foreach (var addHandlerCall in connection.MessageHandlerCalls)
        {
            var inner = scope.WithCondition(addHandlerCall.Condition).WithCallbackMode();
            if (scope.Graph.Dependencies.Models.HttpHandlers.TryGetValue(addHandlerCall.Name, out var library))
            {
                RunHandlerOfLibrary(library, addHandlerCall, inner);
                continue;
            }

            var handler =
                addHandlerCall.TypeArguments is [{ IsSource: true } type] && addHandlerCall.Callback is null
                    ? scope.Graph.Services.Resolve(type, inner)
                    : inner.Invoke(addHandlerCall[0]);
            (inner with { IsFilter = true }).CallByName(handler, "SendAsync");
        }
    }

    private static void RunHandlerOfLibrary(Library library, EvaluatedCall registration, CallScope scope)
    {
        var table = scope.Graph.Dependencies;
        if (!table.ExtractedDependencies.Any(IsOfLibrary))
        {
            scope.AddPackageCall($"the handler of '{registration.Name}' calls a server that the analyzed code does not name");
            return;
        }

        var connection = new ClientConnection([]) { TargetResolver = () => table.FindClients(IsOfLibrary) };
        scope.AddRemoteCall(new(connection, registration.Syntax));

        bool IsOfLibrary(RemoteDependency dependency) => dependency.Library?.Definition == library.Definition;
    }

    private static Value EvaluateRegistration(EvaluatedCall call, CallScope scope)
    {
        var types = call.TypeArguments.IsEmpty ? [.. call.GetNamedTypes().Take(1)] : call.TypeArguments;
        if (!types.IsEmpty)
        {
            var registrations =
                call.Name == "AddTypedClient" ? call.GetChain().Where(link => link.Name == AddHttpClient).ToList() : [call];
            var key = call.Name.Contains("Keyed", StringComparison.Ordinal) ? call.FindArgument("serviceKey", 0) : null;
            scope.Graph.Services.Add(
                new(types[0], call)
                {
                    Implementation = types.Last(),
                    HttpRegistrations = registrations,
                    Key = key,
                },
                scope
            );
        }

        var builder = scope.Allocate(call, call.ResultType, isExact: false);
        builder.Origin = call;
        return builder;
    }

    private static Value CreateNamedClient(EvaluatedCall call, CallScope scope) =>
        scope.EvaluateForEachAlternative(call.Arguments.IsEmpty ? new Constant("") : call[0], (name, inner) =>
        {
            var graph = scope.Graph;
            if (name.AsString is not { } text)
            {
                return Value.Unknown;
            }

            var client = inner.Allocate(call with { Name = "client " + text }, call.ResultType, isExact: true);
            if (client.Connection is null)
            {
                var registrationsWithHandler = graph
                    .Log.Find(graph.Dependencies.Models.HttpHandlers.Keys)
                    .Where(added => added.ReceiverType?.Name == "IServiceCollection");
                var registrations = graph
                    .Log.Find(AddHttpClient)
                    .Concat(registrationsWithHandler)
                    .Where(added => (added[0].AsString ?? added.TypeArguments.FirstOrDefault()?.Name) == text);
                ApplyRegistrations([.. registrations], client, inner);
            }

            return client;
        });

    private static Instance CreateClientWithoutFactory(EvaluatedCall call, Server server, Value? address, CallScope scope)
    {
        var client = scope.Allocate(call, call.ResultType, isExact: true);
        client.Connection ??= new(scope.Graph.Dependencies.FindCreatedBy(call))
        {
            Server = server,
            CreationCall = call,
            Address = address,
        };
        return client;
    }
}
