namespace SpofAnalyzers.EntryPoints;

/// <summary>Models the code that authenticates requests: scheme handlers, events and claims transformations.</summary>
internal sealed class Authentication(CallGraph graph)
{
    private const string AddScheme = "AddScheme";

    /// <summary>The registration method, defaults class, default name and per-request event of each built-in scheme.</summary>
    private static readonly (string Call, string Defaults, string Name, string Event)[] Schemes =
    [
        ("AddJwtBearer", "JwtBearerDefaults", "Bearer", "OnTokenValidated"),
        ("AddCookie", "CookieAuthenticationDefaults", "Cookies", "OnValidatePrincipal"),
    ];

    private List<Step>? _steps;

    private List<Step> Steps =>
        _steps ??= [
            .. FindHandlers().Concat(FindEvents()).Concat(FindTransformations()).Where(step => step.Node.Edges.Count > 0),
        ];

    /// <summary>Returns the name of a scheme; null if it is unknown.</summary>
    public static string? GetSchemeName(Value? value) =>
        value is EnumMember member
            ? Array.Find(Schemes, scheme => scheme.Defaults == member.Name).Name ?? member.Name
            : value?.AsString;

    /// <summary>Adds the authentication steps for a request whose credentials are optional.</summary>
    public void AddOptional(CallScope scope)
    {
        foreach (var step in Steps.Where(step => step.IsDefault != false))
        {
            step.AddTo(scope.LimitTo(Need.Unknown, "only requests with credentials reach this code"));
        }
    }

    /// <summary>Adds the authentication steps for a request that must be authenticated.</summary>
    /// <param name="scope">The scope of the entry point.</param>
    /// <param name="schemes">The comma-separated schemes that the entry point specifies, or null.</param>
    public void AddRequired(CallScope scope, string? schemes)
    {
        var named = schemes?.Split(',').Select(scheme => scheme.Trim()).ToList();
        foreach (var step in Steps)
        {
            if (step.Scheme is null || (named?.Contains(step.Scheme) ?? step.IsDefault == true))
            {
                step.AddTo(scope);
            }
            else if (named is null)
            {
                step.AddTo(scope.LimitTo(Need.Unknown, "the authentication scheme of the route could not be determined"));
            }
        }
    }

    private IEnumerable<Step> FindHandlers() =>
        from call in graph.Log.Find(AddScheme)
        where call.TypeArguments.LastOrDefault() is { IsSource: true }
        select CreateStep(call, GetSchemeName(call[0]) ?? "", scope =>
            Handlers.Call(Handlers.Create(call.TypeArguments.Last(), scope), scope, "HandleAuthenticateAsync")
        );

    private IEnumerable<Step> FindEvents() =>
        from scheme in Schemes
        from call in graph.Log.Find(scheme.Call)
        from raised in graph.Log.Find(scheme.Event)
        where call.Syntax is InvocationExpressionSyntax { ArgumentList: var arguments } && arguments.Contains(raised.Syntax)
        select CreateStep(raised, GetSchemeName(call[0]) ?? scheme.Name, scope => scope.Invoke(raised[0]));

    private IEnumerable<Step> FindTransformations() =>
        from call in graph
            .Log.Find(ServiceIntrinsics.RegistrationNames)
            .Where(call => call.GetNamedTypes().FirstOrDefault()?.Name == "IClaimsTransformation")
            .Take(1)
        select CreateStep(call, null, scope =>
            Handlers.Call(graph.Services.Resolve(call.GetNamedTypes().First(), scope), scope, "TransformAsync")
        );

    private Step CreateStep(Call call, string? scheme, Action<CallScope> run) =>
        new(
            call,
            scheme,
            scheme is null ? true : IsDefault(scheme),
            Handlers.CreateStep(graph, call.NameSyntax, run, isFilter: false)
        );

    /// <summary>
    /// Returns whether the scheme is the default, or null if that is unknown, for example because a policy scheme can forward to
    /// it. Since ASP.NET Core 7, a single scheme is the default.
    /// </summary>
    private bool? IsDefault(string scheme)
    {
        var defaults = new[] { "DefaultAuthenticateScheme", "DefaultScheme", "AddAuthentication" }
            .Select(name => graph.Log.Find(name).Select(call => GetSchemeName(call[0])).OfType<string>().ToList())
            .FirstOrDefault(names => names.Count > 0);
        if (defaults is null)
        {
            return graph.Log.Find(Schemes.Select(known => known.Call).Append(AddScheme)).Count == 1 ? true : null;
        }

        return defaults.Contains(scheme) || graph.Log.Find("AddPolicyScheme").Count == 0 ? defaults.Contains(scheme) : null;
    }

    /// <summary>Represents code that runs for one scheme, or for all schemes if <c>Scheme</c> is null.</summary>
    private sealed record Step(Call Call, string? Scheme, bool? IsDefault, CallNode Node)
    {
        public void AddTo(CallScope scope) => (scope with { Location = Call.NameSyntax }).When(Call.Condition).AddEdge(Node);
    }
}
