using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Shared;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Models the code that runs to authorize a request: authentication and the policy handlers.</summary>
internal sealed class AuthorizationModel : IIntrinsic
{
    private const string UnknownPolicyReason = "the requirements of the authorization policy could not be determined";
    private const string TypedHandlerBaseName = "AuthorizationHandler";

    private readonly CallGraph _graph;
    private readonly AuthenticationModel _authentication;
    private readonly Dictionary<EvaluatedCall, CallNode> _policies = [];
    private readonly IReadOnlyList<EvaluatedCall> _requirements;
    private readonly ILookup<string?, EvaluatedCall> _namedPolicies;
    private CallNode? _allHandlersNode;

    public AuthorizationModel(CallGraph graph)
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
    public void AddToEntryPoint(ProgramEntryPoint entry, IReadOnlyList<EvaluatedCall> conventions)
    {
        var scope = entry.Scope;
        if (entry.Category != EntryKind.Health)
        {
            _authentication.AddOptionalAuthentication(scope);
        }

        var isAnonymous =
            entry.Attributes.Any(attribute => attribute.IsOrDerivesFrom("AllowAnonymous"))
            || conventions.Any(call => call.Name == "AllowAnonymous" && call.Condition.Assume(entry.Condition).IsTrue);
        if (isAnonymous)
        {
            return;
        }

        var attributes = entry.Attributes.Where(attribute => attribute.IsOrDerivesFrom("Authorize")).ToList();
        var requireAuthorizationCalls = conventions.Where(call => call.Name == "RequireAuthorization").ToList();
        attributes.ForEach(attribute => AddAuthorizeAttribute(attribute, scope));
        requireAuthorizationCalls.ForEach(call =>
            AddRequiredPolicies(scope.WithCondition(call.Condition.Assume(entry.Condition)), schemes: null, call)
        );
        if (
            attributes.Count + requireAuthorizationCalls.Count == 0
            && _graph.Log.Find("FallbackPolicy", "SetFallbackPolicy") is [.., var fallback]
        )
        {
            _authentication.AddRequiredAuthentication(scope.WithCondition(fallback.Condition), schemes: null);
            AddPolicy(fallback, scope);
        }
    }

    /// <summary>Adds authentication and the policies that the call names or builds, or else the default policy.</summary>
    public void AddRequiredPolicies(CallScope scope, string? schemes, EvaluatedCall? policies)
    {
        _authentication.AddRequiredAuthentication(scope, schemes);
        var values = (policies?.ArgumentValues ?? [])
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
    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        if (call is not { Name: "AuthorizeAsync", ReceiverType.Name: "IAuthorizationService", Arguments: [.., var last] })
        {
            return null;
        }

        if (last.Value is Instance { Type: { IsSource: true } requirement })
        {
            RunHandlers(requirement, scope.WithCallbackMode());
        }
        else
        {
            AddNamedPolicy(last.Value.AsString, scope.WithCallbackMode());
        }

        return Value.Unknown;
    }

    private static IEnumerable<ClosedType> GetRequirements(EvaluatedCall call) =>
        call
            .ArgumentValues.SelectMany(value => (value as Instance)?.Elements?.Select(element => element.Value) ?? [value])
            .Select(value => (value as Instance)?.Type)
            .OfType<ClosedType>()
            .Where(type => type.IsSource && type.FindLibraryType("IAuthorizationRequirement") is not null);

    /// <summary>Returns true if a call adds a requirement to the policy that another call builds or receives.</summary>
    private static bool IsRequirementOfPolicy(EvaluatedCall requirement, EvaluatedCall policy)
    {
        var arguments = policy.Syntax is InvocationExpressionSyntax invocation ? invocation.ArgumentList : policy.Syntax.Parent;
        if (arguments?.Contains(requirement.Syntax) == true && requirement.PreviousInChain is null)
        {
            return true;
        }

        var isInPolicyCallback = requirement
            .GetChain()
            .Any(link => link.IsCallback && link.Syntax == policy.Syntax && link.Arguments == policy.Arguments);
        if (isInPolicyCallback)
        {
            return true;
        }

        return policy.ArgumentValues.OfType<Instance>().Any(value => value.Origin?.GetChain().Contains(requirement) == true);
    }

    private void AddAuthorizeAttribute(AttributeData attribute, CallScope scope)
    {
        var call = attribute.ToCall(_graph);
        if (call.DeclaringType is { IsSource: true })
        {
            // A derived attribute computes the name of its policy.
            _authentication.AddRequiredAuthentication(scope, schemes: null);
            AddNamedPolicy(name: null, scope);
            return;
        }

        var policy = call.FindArgument("Policy") ?? call.FindArgument("policy", 0);
        var policyCall = policy is null ? null : call with { Arguments = EvaluatedCall.CreateArguments([policy]) };
        AddRequiredPolicies(scope, AuthenticationModel.GetSchemeName(call.FindArgument("AuthenticationSchemes")), policyCall);
    }

    private void AddNamedPolicy(string? name, CallScope scope)
    {
        if (name is null || !_namedPolicies.Contains(name))
        {
            _allHandlersNode ??= HandlerInvoker.CreateSharedStep(_graph, scope.Location, RunAllHandlers, isFilter: false);
            scope.WithMaxStrength(CallDependencyStrength.Unknown, UnknownPolicyReason).AddEdge(_allHandlersNode);
            return;
        }

        foreach (var policy in _namedPolicies[name])
        {
            AddPolicy(policy, scope);
        }
    }

    private void AddPolicy(EvaluatedCall policy, CallScope scope)
    {
        var policyScope = scope.WithCondition(policy.Condition);
        var policyNode = _policies.GetOrAdd(policy, _ =>
            HandlerInvoker.CreateSharedStep(_graph, policy.NameSyntax, RunRequirements, isFilter: false)
        );
        policyScope.AddEdge(policyNode);

        void RunRequirements(CallScope step)
        {
            foreach (var call in _requirements.Where(requirement => IsRequirementOfPolicy(requirement, policy)))
            {
                step.Invoke(call.Callback ?? Value.Unknown);
                GetRequirements(call).ToList().ForEach(requirement => RunHandlers(requirement, step));
            }
        }
    }

    private void RunHandlers(ClosedType requirement, CallScope scope)
    {
        var typedHandlers = requirement.Supertypes.SelectMany(type => _graph.Types.GetHandlers(TypedHandlerBaseName, type));
        foreach (var handler in typedHandlers.Distinct().ToList())
        {
            HandlerInvoker.CallWithInjection(HandlerInvoker.CreateInstance(handler, scope), scope, "HandleRequirementAsync");
        }

        // A handler without a requirement type argument receives all requirements.
        var uncertain = scope.WithMaxStrength(
            CallDependencyStrength.Unknown,
            "the requirements that the authorization handler covers could not be determined"
        );
        var untypedHandlers = _graph
            .Types.GetSubclassesOfLibraryType("IAuthorizationHandler")
            .Where(type => type.FindLibraryType(TypedHandlerBaseName) is null);
        foreach (var handler in untypedHandlers)
        {
            HandlerInvoker.CallWithInjection(HandlerInvoker.CreateInstance(handler, uncertain), uncertain, "HandleAsync");
        }
    }

    private void RunAllHandlers(CallScope scope)
    {
        foreach (var handler in _graph.Types.GetSubclassesOfLibraryType("IAuthorizationHandler"))
        {
            HandlerInvoker.CallWithInjection(
                HandlerInvoker.CreateInstance(handler, scope),
                scope,
                "HandleRequirementAsync",
                "HandleAsync"
            );
        }
    }
}
