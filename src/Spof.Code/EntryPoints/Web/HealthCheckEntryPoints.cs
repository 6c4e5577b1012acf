using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Libraries;
using SpofAnalyzers.Health;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Finds health endpoints and the checks that their options select.</summary>
internal sealed class HealthCheckEntryPoints(WebApplicationModel web)
{
    private const string DisableChecksPropertyName = "DisableHealthChecks";
    private const string GrpcSetupMethod = "AddGrpcHealthChecks";
    private const string PredicateName = "Predicate";
    private const string PossibleCallReason = "a health check may call it";

    private readonly CallGraph _graph = web.Graph;
    private readonly DependencyTable _dependencies = web.Graph.Dependencies;

    public static List<ProgramEntryPoint> Find(WebApplicationModel web)
    {
        var endpoints = new HealthCheckEntryPoints(web);
        var checks = web.Graph.Log.StartupCalls.Where(endpoints.IsHealthCheckRegistration).ToList();
        return
        [
            .. web
                .Graph.Log.Find(HealthMappings.MethodNames)
                .Where(mapping => !mapping.Arguments.IsEmpty)
                .Select(mapping => endpoints.CreateHttpEntryPoint(mapping, checks)),
            .. from mapping in web.Graph.Log.Find("MapGrpcHealthChecksService").Take(1)
            from service in endpoints.FindGrpcServices()
            select endpoints.CreateEntryPoint(ProgramEntry.FormatGrpcHealthName(service.Key), mapping, checks, service.Value),
        ];
    }

    private static IEnumerable<Value> GetElements(Value? list) =>
        (list as Instance)?.Elements?.Select(element => element.Value) ?? [];

    private bool IsAspireIntegration(EvaluatedCall call) =>
        _dependencies.Models.IntegrationHealthChecks.Contains(call.Name)
        && _dependencies.FindCreatedBy(call).All(dependency => dependency.IsAspireIntegration);

    private bool IsHealthCheckRegistration(EvaluatedCall call)
    {
        if (call.Kind != CallKind.Method)
        {
            return false;
        }

        if (_dependencies.Models.ImplicitHealthChecks.ContainsKey(call.Name))
        {
            return true;
        }

        if (IsAspireIntegration(call) && FindDisableChecksValue(call) != Value.True)
        {
            return true;
        }

        if (!call.Name.StartsWith("Add", StringComparison.Ordinal) || IsBuilderCreation(call))
        {
            return false;
        }

        return call.ReceiverType?.Name == "IHealthChecksBuilder" || call.GetChain().Any(IsBuilderCreation);
    }

    private static bool IsBuilderCreation(EvaluatedCall call) => call.Name is "AddHealthChecks" or GrpcSetupMethod;

    /// <summary>Returns the options of each gRPC health service by its name. By default, the empty name runs all checks.</summary>
    private Dictionary<string, Value?> FindGrpcServices()
    {
        var services = new Dictionary<string, Value?> { [""] = null };
        var setups = _graph.Log.Find(GrpcSetupMethod).Select(setup => setup.Syntax).OfType<InvocationExpressionSyntax>().ToList();
        foreach (var call in _graph.Log.Find("Map", "MapService", "Clear"))
        {
            if (!setups.Exists(setup => setup.ArgumentList.Contains(call.Syntax)))
            {
                continue;
            }

            if (call.Arguments is [{ Value: var name }, { Value: var predicate }])
            {
                // A name that is not a constant is usually 'string.Empty'.
                services[name.AsString ?? ""] = new Instance(Type: null) { Members = { [PredicateName] = predicate } };
            }
            else
            {
                services.Clear();
            }
        }

        return services;
    }

    /// <summary>
    /// Returns the value that an Aspire integration's callback assigns to <c>DisableHealthChecks</c>, or null if it assigns none.
    /// </summary>
    private Value? FindDisableChecksValue(EvaluatedCall integration) =>
        _graph
            .Log.Find(DisableChecksPropertyName)
            .LastOrDefault(assignment =>
                integration.Syntax is InvocationExpressionSyntax call && call.ArgumentList.Contains(assignment.Syntax)
            )
            ?[0];

    private ProgramEntryPoint CreateHttpEntryPoint(EvaluatedCall mapping, List<EvaluatedCall> checks)
    {
        var path = RouteNames.Join(WebApplicationModel.GetPrefix(mapping), TextIntrinsics.ToTemplate(mapping[0]) ?? "{path}");
        var options = mapping.Arguments.Skip(1).LastOrDefault(argument => argument.Type is not { IsScalar: true })?.Value;
        return CreateEntryPoint("GET " + path, mapping, checks, options);
    }

    private ProgramEntryPoint CreateEntryPoint(string name, EvaluatedCall mapping, List<EvaluatedCall> checks, Value? options)
    {
        var scope = _graph.CreateScope(mapping.Syntax);
        var integrations = _graph.CreateScope(mapping.Syntax);
        foreach (var check in checks)
        {
            var canFailEndpoint = CanCheckFailEndpoint(check, options, scope);
            // The default checks of Aspire integrations get a separate node, because a setting can disable them.
            var owner = IsAspireIntegration(check) && FindDisableChecksValue(check) is null ? integrations : scope;
            var checkScope = (owner with { Location = check.NameSyntax }).WithCondition(
                check.Condition.Assume(mapping.Condition)
            );
            if (canFailEndpoint is null)
            {
                const string Reason = "the health checks that the endpoint runs could not be determined";
                checkScope = checkScope.WithMaxStrength(CallDependencyStrength.Unknown, Reason);
            }

            if (canFailEndpoint != false)
            {
                EvaluateCheck(check, checkScope);
            }
        }

        return new(EntryKind.Health, name, scope)
        {
            MappingCall = mapping,
            Condition = mapping.Condition,
            AspireHealthChecks = integrations.Node,
        };
    }

    /// <summary>Returns whether the failure of a check makes an endpoint return an error; null if that is unknown.</summary>
    private bool? CanCheckFailEndpoint(EvaluatedCall check, Value? options, CallScope scope)
    {
        var status = check.ArgumentValues.Contains(new EnumMember("Degraded")) ? "Degraded" : "Unhealthy";
        var code = FindStatusCode(options as Instance, status);

        // By default, an endpoint responds with 200 OK for "Degraded" and with an error for "Unhealthy".
        var respondsWithSuccess = code is null ? status == "Degraded" : ValueOperators.FormatConstant(code) is "200" or "OK";
        if (respondsWithSuccess)
        {
            return false;
        }

        if (options is not Instance instance)
        {
            return options is null ? true : null;
        }

        if (instance.FindMember(PredicateName) is not { } predicate)
        {
            return true;
        }

        var predicateScope = scope with { Edges = null, StartupCondition = Condition.True };
        var isSelected = SymbolicBoolean.From(predicateScope.Invoke(predicate, CreateRegistrationObject(check)));
        var isAlwaysSelected = isSelected.WhenFalse.IsFalse;
        var isNeverSelected = isSelected.WhenTrue.IsFalse;
        return isNeverSelected || isAlwaysSelected ? isAlwaysSelected : null;
    }

    private Value? FindStatusCode(Instance? options, string status) =>
        _graph
            .Log.Find(EvaluatedCall.IndexerName)
            .LastOrDefault(entry => entry[0] == new EnumMember(status) && options?.Origin?.Syntax.Contains(entry.Syntax) == true)
            ?.Arguments.Last()
            .Value;

    /// <summary>Creates the <c>HealthCheckRegistration</c> value that is passed to an endpoint's predicate.</summary>
    private Instance CreateRegistrationObject(EvaluatedCall check)
    {
        var tags = GetCheckTags(check);
        var name = check.FindArgument("name") ?? (check.Name == "AddCheck" ? check[0] : new Constant(check.Name));
        var areTagsResolved = tags is Instance { Elements: not null };
        return new(Type: null)
        {
            Members =
            {
                ["Name"] = name,
                ["Tags"] = areTagsResolved ? Instance.CreateSequence(GetElements(tags)) : Value.Unknown,
            },
            IsExact = true,
            IsPinned = true,
        };
    }

    private Value GetCheckTags(EvaluatedCall check)
    {
        if (_dependencies.Models.ImplicitHealthChecks.TryGetValue(check.Name, out var implicitCheck))
        {
            return Instance.CreateSequence(implicitCheck.Tags.Select(tag => new Constant(tag)));
        }

        return check.FindArgument("tags")
            ?? check.ArgumentValues.OfType<Instance>().FirstOrDefault(value => value.Elements is not null)
            ?? Instance.CreateSequence(Array.Empty<Value>());
    }

    private void EvaluateCheck(EvaluatedCall check, CallScope scope)
    {
        var models = _dependencies.Models;
        if (models.HealthChecks.TryGetValue(check.Name, out var server))
        {
            EvaluateServerCheck(check, server, scope);
        }
        else if (models.ImplicitHealthChecks.ContainsKey(check.Name))
        {
            scope.AddRemoteCall(new(new([]) { TargetResolver = () => _dependencies.GetBrokers() }, check.Syntax));
        }
        else if (check.Name == "AddDbContextCheck" || models.IntegrationsByEnrichMethod.ContainsKey(check.Name))
        {
            AddRemoteCall(check.TypeArguments is [var context] ? _dependencies.FindByType(context) : null, check, scope);
        }
        else if (IsAspireIntegration(check))
        {
            AddRemoteCall(_dependencies.FindCreation(check), check, scope);
        }
        else if (check is { IsBound: false, TypeArguments.IsEmpty: true, Name: not ("AddCheck" or "AddAsyncCheck" or "Add") })
        {
            AddCheckOfMissingPackage(check, scope);
        }
        else if (check.Callback is { } function && check.TypeArguments.IsEmpty)
        {
            scope.Invoke(function);
        }
        else
        {
            HandlerInvoker.CallWithInjection(RequestPipeline.GetOrCreateTargetObject(check, scope), scope, "CheckHealthAsync");
        }
    }

    private static void AddCheckOfMissingPackage(EvaluatedCall check, CallScope scope)
    {
        if (!DependencyHealthChecks.IsInProcess(check.Name))
        {
            scope.AddPackageCall(
                CallReason.InMissingPackage(
                    $"'{check.Name}' belongs to a package that was not found and has no model",
                    check.Name
                )
            );
        }
    }

    private static void AddRemoteCall(ClientConnection? connection, EvaluatedCall check, CallScope scope)
    {
        if (connection is not null)
        {
            scope.AddRemoteCall(new(connection, check.Syntax));
        }
    }

    /// <summary>
    /// Adds the remote calls of a library health check. If its address matches no dependency, a data store check is attributed to
    /// the only store of that kind, while a URL check may call any web server.
    /// </summary>
    private void EvaluateServerCheck(EvaluatedCall check, Server server, CallScope scope)
    {
        var argumentValues = check
            .ArgumentValues.SelectMany(value =>
                EvaluatedCall.IsFunction(value) ? [(scope with { Edges = null }).Invoke(value)] : GetElements(value).Append(value)
            )
            .ToList();
        var sharedClient = argumentValues.OfType<Instance>().FirstOrDefault(client => client.Connection is not null);
        if (sharedClient is not null)
        {
            AddRemoteCall(sharedClient.Connection, check, scope);
            return;
        }

        var addresses = argumentValues.SelectMany(AddressValues.Find).ToList();
        var candidates = _dependencies.ExtractedDependencies.Where(dependency => dependency.Server == server).ToList();
        var matches = _dependencies
            .ExtractedDependencies.Where(dependency => dependency.Server == server || (server.IsWeb && dependency.Server.IsWeb))
            .Where(dependency => addresses.Exists(address => AddressValues.IsAddressOfDependency(dependency, address.Value)))
            .ToList();
        if (candidates.Count + matches.Count == 0 && addresses is [{ Value: SpofAnalyzers.Interpreter.Setting setting }, ..])
        {
            AddRemoteCall(InferredDependencies.Connect(server, check.NameSyntax, _dependencies, () => setting), check, scope);
            return;
        }

        var isCertain =
            matches.Count > 0
            || (!server.IsWeb && candidates.Select(dependency => dependency.Addresses.FirstOrDefault()).Distinct().Count() == 1);
        foreach (var dependency in matches.Count > 0 ? matches : candidates)
        {
            AddRemoteCall(
                ClientConnection.FromDependency(dependency),
                check,
                isCertain ? scope : scope.WithMaxStrength(CallDependencyStrength.Unknown, PossibleCallReason)
            );
        }
    }
}
