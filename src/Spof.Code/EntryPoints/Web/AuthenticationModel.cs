using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Libraries;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Models the code that authenticates requests: scheme handlers, events and claims transformations.</summary>
internal sealed class AuthenticationModel(CallGraph graph)
{
    private const string AddSchemeMethodName = "AddScheme";

    /// <summary>The registration method, defaults class, default name and per-request event of each built-in scheme.</summary>
    private static readonly (string Call, string Defaults, string Name, string Event)[] BuiltInSchemes =
    [
        ("AddJwtBearer", "JwtBearerDefaults", "Bearer", "OnTokenValidated"),
        ("AddCookie", "CookieAuthenticationDefaults", "Cookies", "OnValidatePrincipal"),
    ];

    private List<AuthenticationStep>? _steps;
    private List<AuthenticationStep>? _issuers;

    /// <summary>The steps that fetch the signing keys of a token issuer.</summary>
    private List<AuthenticationStep> Issuers => _issuers ??= [.. FindIssuers()];

    private List<AuthenticationStep> Steps =>
        _steps ??= [
            .. FindSchemeHandlers()
                .Concat(FindValidationEvents())
                .Concat(FindClaimsTransformations())
                .Where(step => step.Node.Edges.Count > 0),
        ];

    /// <summary>Returns the name of a scheme; null if it is unknown.</summary>
    public static string? GetSchemeName(Value? value) =>
        value is EnumMember member
            ? Array.Find(BuiltInSchemes, scheme => scheme.Defaults == member.Name).Name ?? member.Name
            : value?.AsString;

    /// <summary>Adds the authentication steps for a request whose credentials are optional.</summary>
    public void AddOptionalAuthentication(CallScope scope)
    {
        foreach (var step in Steps.Where(step => step.IsDefault != false))
        {
            step.AddTo(scope.WithMaxStrength(CallDependencyStrength.Unknown, "only requests with credentials reach this code"));
        }
    }

    /// <summary>Adds the authentication steps for a request that must be authenticated.</summary>
    /// <param name="scope">The scope of the entry point.</param>
    /// <param name="schemes">The comma-separated schemes that the entry point specifies, or null.</param>
    public void AddRequiredAuthentication(CallScope scope, string? schemes)
    {
        var requestedSchemes = schemes?.Split(',').Select(scheme => scheme.Trim()).ToList();
        foreach (var step in Steps)
        {
            if (step.Scheme is null || (requestedSchemes?.Contains(step.Scheme) ?? step.IsDefault == true))
            {
                step.AddTo(scope);
            }
            else if (requestedSchemes is null)
            {
                const string Reason = "the authentication scheme of the route could not be determined";
                step.AddTo(scope.WithMaxStrength(CallDependencyStrength.Unknown, Reason));
            }
        }

        foreach (var issuer in Issuers.Where(step => requestedSchemes?.Contains(step.Scheme!) ?? step.IsDefault != false))
        {
            issuer.AddTo(scope);
        }
    }

    private IEnumerable<AuthenticationStep> FindSchemeHandlers() =>
        from call in graph.Log.Find(AddSchemeMethodName)
        where call.TypeArguments.LastOrDefault() is { IsSource: true }
        select CreateStep(call, GetSchemeName(call[0]) ?? "", scope =>
            HandlerInvoker.CallWithInjection(
                HandlerInvoker.CreateInstance(call.TypeArguments.Last(), scope),
                scope,
                "HandleAuthenticateAsync"
            )
        );

    private IEnumerable<AuthenticationStep> FindIssuers() =>
        from call in graph.Log.StartupCalls.ToList()
        from issuer in graph.Dependencies.FindCreatedBy(call)
        where issuer.Server == Server.OpenId && issuer.Library is { IsCachedAfterFirstUse: true }
        let scheme = call.Name == "AddJwtBearer" ? GetSchemeName(call[0]) : null
        select CreateStep(call, scheme ?? "Bearer", scope =>
            scope
                .WithMaxStrength(CallDependencyStrength.Start, "a new instance fetches the signing keys of the issuer once")
                .AddRemoteCall(new(ClientConnection.FromDependency(issuer), call.Syntax))
        );

    private IEnumerable<AuthenticationStep> FindValidationEvents() =>
        from scheme in BuiltInSchemes
        from call in graph.Log.Find(scheme.Call)
        from raised in graph.Log.Find(scheme.Event)
        where call.Syntax is InvocationExpressionSyntax { ArgumentList: var arguments } && arguments.Contains(raised.Syntax)
        select CreateStep(raised, GetSchemeName(call[0]) ?? scheme.Name, scope => scope.Invoke(raised[0]));

    private IEnumerable<AuthenticationStep> FindClaimsTransformations() =>
        from call in graph
            .Log.Find(ServiceIntrinsics.RegistrationNames)
            .Where(call => call.GetNamedTypes().FirstOrDefault()?.Name == "IClaimsTransformation")
            .Take(1)
        select CreateStep(call, null, scope =>
            HandlerInvoker.CallWithInjection(graph.Services.Resolve(call.GetNamedTypes().First(), scope), scope, "TransformAsync")
        );

    private AuthenticationStep CreateStep(EvaluatedCall call, string? scheme, Action<CallScope> evaluateStep)
    {
        var isDefault = scheme is null ? true : IsDefaultScheme(scheme);
        var node = HandlerInvoker.CreateSharedStep(graph, call.NameSyntax, evaluateStep, isFilter: false);
        return new(call, scheme, isDefault, node);
    }

    /// <summary>
    /// Returns whether the scheme is the default, or null if that is unknown, for example because a policy scheme can forward to
    /// it. Since ASP.NET Core 7, a single scheme is the default.
    /// </summary>
    private bool? IsDefaultScheme(string scheme)
    {
        var defaults = new[] { "DefaultAuthenticateScheme", "DefaultScheme", "AddAuthentication" }
            .Select(name => graph.Log.Find(name).Select(call => GetSchemeName(call[0])).OfType<string>().ToList())
            .FirstOrDefault(names => names.Count > 0);
        if (defaults is null)
        {
            var registrationMethods = BuiltInSchemes.Select(builtIn => builtIn.Call).Append(AddSchemeMethodName);
            var isOnlyScheme = graph.Log.Find(registrationMethods).Count == 1;
            return isOnlyScheme ? true : null;
        }

        if (defaults.Contains(scheme))
        {
            return true;
        }

        var hasPolicyScheme = graph.Log.Find("AddPolicyScheme").Count > 0;
        return hasPolicyScheme ? null : false;
    }

    /// <summary>Represents code that runs for one scheme, or for all schemes if <c>Scheme</c> is null.</summary>
    private sealed record AuthenticationStep(EvaluatedCall Call, string? Scheme, bool? IsDefault, CallNode Node)
    {
        public void AddTo(CallScope scope) =>
            (scope with { Location = Call.NameSyntax }).WithCondition(Call.Condition).AddEdge(Node);
    }
}
