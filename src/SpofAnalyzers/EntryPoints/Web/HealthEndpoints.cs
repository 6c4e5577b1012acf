using SpofAnalyzers.Health;

namespace SpofAnalyzers.EntryPoints;

/// <summary>Finds health endpoints and the checks that their options select.</summary>
internal sealed class HealthEndpoints(WebApplicationModel web)
{
    private const string Switch = "DisableHealthChecks";
    private const string MayCall = "a health check may call it";

    private readonly CallGraph _graph = web.Graph;
    private readonly DependencyTable _table = web.Graph.Dependencies;

    public static List<Entry> Find(WebApplicationModel web)
    {
        var endpoints = new HealthEndpoints(web);
        var checks = web.Graph.Log.StartupCalls.Where(endpoints.IsCheck).ToList();
        return
        [
            .. web
                .Graph.Log.Find(HealthMappings.Names)
                .Where(mapping => !mapping.Arguments.IsEmpty)
                .Select(mapping => endpoints.Create(mapping, checks)),
        ];
    }

    private static IEnumerable<Value> GetElements(Value? list) =>
        (list as Instance)?.Elements?.Select(element => element.Value) ?? [];

    private bool IsIntegration(Call call) =>
        _table.Models.IntegrationHealthChecks.Contains(call.Name)
        && _table.FindCreatedBy(call).All(dependency => dependency.IsOfIntegration);

    private bool IsCheck(Call call) =>
        call.Kind == CallKind.Method
        && (
            _table.Models.ImplicitHealthChecks.ContainsKey(call.Name)
            || (IsIntegration(call) && FindSwitch(call) != Value.True)
            || (
                call.Name.StartsWith("Add", StringComparison.Ordinal)
                && call.Name != "AddHealthChecks"
                && (
                    call.ReceiverType?.Name == "IHealthChecksBuilder"
                    || call.GetChain().Any(link => link.Name == "AddHealthChecks")
                )
            )
        );

    /// <summary>
    /// Returns the value that an Aspire integration's callback assigns to <c>DisableHealthChecks</c>, or null if it assigns none.
    /// </summary>
    private Value? FindSwitch(Call integration) =>
        _graph
            .Log.Find(Switch)
            .LastOrDefault(assignment =>
                integration.Syntax is InvocationExpressionSyntax call && call.ArgumentList.Contains(assignment.Syntax)
            )
            ?[0];

    private Entry Create(Call mapping, List<Call> checks)
    {
        var scope = _graph.CreateScope(mapping.Syntax);
        var integrations = _graph.CreateScope(mapping.Syntax);
        var options = mapping.Arguments.Skip(1).LastOrDefault(argument => argument.Type is not { IsScalar: true })?.Value;
        foreach (var check in checks)
        {
            var selects = CanFailBy(check, options, scope);
            var owner = IsIntegration(check) && FindSwitch(check) is null ? integrations : scope;
            var inner = (owner with { Location = check.NameSyntax }).When(check.Condition.Assume(mapping.Condition));
            if (selects != false)
            {
                Run(
                    check,
                    selects is null
                        ? inner.LimitTo(Need.Unknown, "the health checks that the endpoint runs could not be determined")
                        : inner
                );
            }
        }

        var path = RouteNames.Join(WebApplicationModel.GetPrefix(mapping), TextIntrinsics.ToTemplate(mapping[0]) ?? "{path}");
        return new(EntryCategory.Health, "GET " + path, scope)
        {
            Mapping = mapping,
            Condition = mapping.Condition,
            IntegrationChecks = integrations.Node,
        };
    }

    /// <summary>Returns whether the failure of a check makes an endpoint return an error; null if that is unknown.</summary>
    private bool? CanFailBy(Call check, Value? options, CallScope scope)
    {
        var status = check.Values.Contains(new EnumMember("Degraded")) ? "Degraded" : "Unhealthy";
        var code = FindStatusCode(options as Instance, status);
        if (code is null ? status == "Degraded" : Operators.GetText(code) is "200" or "OK")
        {
            return false;
        }

        if (options is not Instance instance)
        {
            return options is null ? true : null;
        }

        if (instance.FindMember("Predicate") is not { } predicate)
        {
            return true;
        }

        var test = Test.From((scope with { Edges = null, StartupCondition = Condition.True }).Invoke(predicate, Describe(check)));
        return test.WhenTrue.IsFalse || test.WhenFalse.IsFalse ? test.WhenFalse.IsFalse : null;
    }

    private Value? FindStatusCode(Instance? options, string status) =>
        _graph
            .Log.Find(Call.Indexer)
            .LastOrDefault(entry => entry[0] == new EnumMember(status) && options?.Origin?.Syntax.Contains(entry.Syntax) == true)
            ?.Arguments.Last()
            .Value;

    /// <summary>Creates the <c>HealthCheckRegistration</c> value that is passed to an endpoint's predicate.</summary>
    private Instance Describe(Call check)
    {
        var tags = _table.Models.ImplicitHealthChecks.TryGetValue(check.Name, out var known)
            ? Instance.CreateSequence(known.Tags.Select(tag => new Constant(tag)))
            : check.FindArgument("tags")
                ?? check.Values.OfType<Instance>().FirstOrDefault(value => value.Elements is not null)
                ?? Instance.CreateSequence(Array.Empty<Value>());
        var name = check.FindArgument("name") ?? (check.Name == "AddCheck" ? check[0] : new Constant(check.Name));
        var isKnown = tags is Instance { Elements: not null };
        return new(Type: null)
        {
            Members = { ["Name"] = name, ["Tags"] = isKnown ? Instance.CreateSequence(GetElements(tags)) : Value.Unknown },
            IsExact = true,
            IsPinned = true,
        };
    }

    private void Run(Call check, CallScope scope)
    {
        var models = _table.Models;
        if (models.HealthChecks.TryGetValue(check.Name, out var server))
        {
            CheckServer(check, server, scope);
        }
        else if (models.ImplicitHealthChecks.ContainsKey(check.Name))
        {
            scope.AddRemoteCall(new(new([]) { Resolve = () => _table.GetBrokers() }, check.Syntax));
        }
        else if (check.Name == "AddDbContextCheck" || models.Enriching.ContainsKey(check.Name))
        {
            AddCall(check.TypeArguments is [var context] ? _table.FindByType(context) : null, check, scope);
        }
        else if (IsIntegration(check))
        {
            AddCall(_table.FindCreation(check), check, scope);
        }
        else if (check.Callback is { } function && check.TypeArguments.IsEmpty)
        {
            scope.Invoke(function);
        }
        else
        {
            Handlers.Call(RequestPipeline.GetObject(check, scope), scope, "CheckHealthAsync");
        }
    }

    private static void AddCall(Connection? connection, Call check, CallScope scope)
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
    private void CheckServer(Call check, Server server, CallScope scope)
    {
        var given = check
            .Values.SelectMany(value =>
                Call.IsFunction(value) ? [(scope with { Edges = null }).Invoke(value)] : GetElements(value).Append(value)
            )
            .ToList();
        if (given.OfType<Instance>().FirstOrDefault(client => client.Connection is not null) is { } shared)
        {
            AddCall(shared.Connection, check, scope);
            return;
        }

        var addresses = given.SelectMany(Addresses.Find).ToList();
        var candidates = _table.Declared.Where(dependency => dependency.Server == server).ToList();
        var matches = candidates.FindAll(dependency => addresses.Exists(address => Addresses.Matches(dependency, address.Value)));
        var isCertain =
            matches.Count > 0
            || (!server.IsWeb && candidates.Select(dependency => dependency.Addresses.FirstOrDefault()).Distinct().Count() == 1);
        foreach (var dependency in matches.Count > 0 ? matches : candidates)
        {
            AddCall(Connection.To(dependency), check, isCertain ? scope : scope.LimitTo(Need.Unknown, MayCall));
        }
    }
}
