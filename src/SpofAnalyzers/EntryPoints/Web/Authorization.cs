namespace SpofAnalyzers.EntryPoints;

/// <summary>Models the code that runs to authorize a request: authentication and the policy handlers.</summary>
internal sealed class Authorization : IIntrinsic
{
    private const string UnknownPolicy = "the requirements of the authorization policy could not be determined";
    private const string TypedHandler = "AuthorizationHandler";

    private readonly CallGraph _graph;
    private readonly Authentication _authentication;
    private readonly Dictionary<Call, CallNode> _policies = [];
    private readonly IReadOnlyList<Call> _requirements;
    private readonly ILookup<string?, Call> _namedPolicies;
    private CallNode? _anyPolicy;

    public Authorization(CallGraph graph)
    {
        _graph = graph;
        _authentication = new(graph);
        _requirements =
        [
            .. graph
                .Log.Find("AddRequirements", "RequireAssertion", "Add")
                .Where(call => call.Name != "Add" || GetRequirements(call).Any()),
        ];
        _namedPolicies = graph.Log.Find("AddPolicy").ToLookup(call => call[0].AsString);
        graph.Intrinsics.Add(this);
    }

    /// <summary>Adds the authentication and the policies that the attributes and conventions of a route require.</summary>
    public void AddTo(Entry entry, IReadOnlyList<Call> conventions)
    {
        var scope = entry.Scope;
        if (entry.Category != EntryCategory.Health)
        {
            _authentication.AddOptional(scope);
        }

        var isAnonymous =
            entry.Attributes.Any(attribute => attribute.Is("AllowAnonymous"))
            || conventions.Any(call => call.Name == "AllowAnonymous" && call.Condition.Assume(entry.Condition).IsTrue);
        if (isAnonymous)
        {
            return;
        }

        var attributes = entry.Attributes.Where(attribute => attribute.Is("Authorize")).ToList();
        var required = conventions.Where(call => call.Name == "RequireAuthorization").ToList();
        attributes.ForEach(attribute => AddAttribute(attribute, scope));
        required.ForEach(call => Require(scope.When(call.Condition.Assume(entry.Condition)), null, call));
        if (
            attributes.Count + required.Count == 0
            && _graph.Log.Find("FallbackPolicy", "SetFallbackPolicy") is [.., var fallback]
        )
        {
            _authentication.AddRequired(scope.When(fallback.Condition), null);
            AddPolicy(fallback, scope);
        }
    }

    /// <summary>Adds authentication and the policies that the call names or builds, or else the default policy.</summary>
    public void Require(CallScope scope, string? schemes, Call? policies)
    {
        _authentication.AddRequired(scope, schemes);
        var values = (policies?.Values ?? [])
            .SelectMany(value => (value as Instance)?.Elements?.Select(element => element.Value) ?? [value])
            .ToList();
        if (values.Count == 0 && _graph.Log.Find("DefaultPolicy", "SetDefaultPolicy") is [.., var @default])
        {
            AddPolicy(@default, scope);
        }

        foreach (var value in values)
        {
            if (value is Function or Instance)
            {
                AddPolicy(policies!, scope);
            }
            else
            {
                AddNamedPolicy(value.AsString, scope);
            }
        }
    }

    /// <summary>Evaluates <c>IAuthorizationService.AuthorizeAsync</c>.</summary>
    public Value? Evaluate(Call call, CallScope scope)
    {
        if (call is not { Name: "AuthorizeAsync", ReceiverType.Name: "IAuthorizationService", Arguments: [.., var last] })
        {
            return null;
        }

        if (last.Value is Instance { Type: { IsSource: true } requirement })
        {
            RunHandlers(requirement, scope.AsCallback());
        }
        else
        {
            AddNamedPolicy(last.Value.AsString, scope.AsCallback());
        }

        return Value.Unknown;
    }

    private static IEnumerable<ClosedType> GetRequirements(Call call) =>
        call
            .Values.SelectMany(value => (value as Instance)?.Elements?.Select(element => element.Value) ?? [value])
            .Select(value => (value as Instance)?.Type)
            .OfType<ClosedType>()
            .Where(type => type.IsSource && type.FindLibraryType("IAuthorizationRequirement") is not null);

    /// <summary>Returns true if a call adds a requirement to the policy that another call builds or receives.</summary>
    private static bool BelongsTo(Call requirement, Call policy)
    {
        var arguments = policy.Syntax is InvocationExpressionSyntax invocation ? invocation.ArgumentList : policy.Syntax.Parent;
        return (arguments?.Contains(requirement.Syntax) == true && requirement.Previous is null)
            || requirement
                .GetChain()
                .Any(link => link.IsCallback && link.Syntax == policy.Syntax && link.Arguments == policy.Arguments)
            || policy.Values.OfType<Instance>().Any(value => value.Origin?.GetChain().Contains(requirement) == true);
    }

    private void AddAttribute(AttributeData attribute, CallScope scope)
    {
        var call = attribute.ToCall(_graph);
        if (call.DeclaringType is { IsSource: true })
        {
            // A derived attribute computes the name of its policy.
            _authentication.AddRequired(scope, null);
            AddNamedPolicy(null, scope);
            return;
        }

        var policy = call.FindArgument("Policy") ?? call.FindArgument("policy", 0);
        var named = policy is null ? null : call with { Arguments = Call.CreateArguments([policy]) };
        Require(scope, Authentication.GetSchemeName(call.FindArgument("AuthenticationSchemes")), named);
    }

    private void AddNamedPolicy(string? name, CallScope scope)
    {
        if (name is null || !_namedPolicies.Contains(name))
        {
            _anyPolicy ??= Handlers.CreateStep(_graph, scope.Location, RunAllHandlers, isFilter: false);
            scope.LimitTo(Need.Unknown, UnknownPolicy).AddEdge(_anyPolicy);
            return;
        }

        foreach (var policy in _namedPolicies[name])
        {
            AddPolicy(policy, scope);
        }
    }

    private void AddPolicy(Call policy, CallScope scope)
    {
        var policyScope = scope.When(policy.Condition);
        policyScope.AddEdge(
            _policies.GetOrAdd(policy, _ => Handlers.CreateStep(_graph, policy.NameSyntax, RunRequirements, isFilter: false))
        );

        void RunRequirements(CallScope step)
        {
            foreach (var call in _requirements.Where(requirement => BelongsTo(requirement, policy)))
            {
                step.Invoke(call.Callback ?? Value.Unknown);
                GetRequirements(call).ToList().ForEach(requirement => RunHandlers(requirement, step));
            }
        }
    }

    private void RunHandlers(ClosedType requirement, CallScope scope)
    {
        foreach (
            var handler in requirement
                .Supertypes.SelectMany(type => _graph.Types.GetHandlers(TypedHandler, type))
                .Distinct()
                .ToList()
        )
        {
            Handlers.Call(Handlers.Create(handler, scope), scope, "HandleRequirementAsync");
        }

        // A handler without a requirement type argument receives all requirements.
        var uncertain = scope.LimitTo(
            Need.Unknown,
            "the requirements that the authorization handler covers could not be determined"
        );
        foreach (
            var handler in _graph
                .Types.GetClassesBelowLibrary("IAuthorizationHandler")
                .Where(type => type.FindLibraryType(TypedHandler) is null)
        )
        {
            Handlers.Call(Handlers.Create(handler, uncertain), uncertain, "HandleAsync");
        }
    }

    private void RunAllHandlers(CallScope scope)
    {
        foreach (var handler in _graph.Types.GetClassesBelowLibrary("IAuthorizationHandler"))
        {
            Handlers.Call(Handlers.Create(handler, scope), scope, "HandleRequirementAsync", "HandleAsync");
        }
    }
}
