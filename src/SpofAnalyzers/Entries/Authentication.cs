namespace SpofAnalyzers.Entries;

/// <summary>Our own code that tells who asks: handlers of schemes, events that check a token or a cookie, and transformations of claims.</summary>
internal sealed class Authentication(ProgramCode code, EntryWork work)
{
    private const string OwnScheme = "AddScheme";
    private const string Forwarding = "AddPolicyScheme";

    /// <summary>Schemes of the framework: the call that adds one, the class of its defaults, its usual name, and the event that each of its requests raises.</summary>
    private static readonly (string Call, string Defaults, string Name, string Event)[] Schemes =
    [
        ("AddJwtBearer", "JwtBearerDefaults", "Bearer", "OnTokenValidated"),
        ("AddCookie", "CookieAuthenticationDefaults", "Cookies", "OnValidatePrincipal"),
    ];

    private static readonly CodeType Transformation = new("IClaimsTransformation");

    private Step[]? _steps;
    private Work[]? _ofAnyRequest;

    /// <summary>What runs for a request that need not be signed in.</summary>
    public Work[] OfAnyRequest =>
        _ofAnyRequest ??= [
            .. Steps
                .Where(s => s.IsDefault != false)
                .Select(s => work.AddedBy(s.Line, s.Code, "only requests with credentials reach this code")),
        ];

    private Step[] Steps =>
        _steps ??= [.. OfHandlers().Concat(OfEvents()).Concat(OfTransformations()).Where(s => s.Code.Length > 0)];

    /// <summary>What runs for a request that has to be signed in.</summary>
    /// <param name="schemes">The schemes that its route names, separated by commas; null where it names none.</param>
    public IEnumerable<Work> OfSignedIn(ExpressionSyntax? schemes)
    {
        var named = schemes is null ? null : NameOf(schemes).Split(',').Select(s => s.Trim()).ToArray();
        return from step in Steps
            let isUsed = step.Scheme is null || (named?.Contains(step.Scheme) ?? step.IsDefault == true)
            where isUsed || named is null
            select isUsed ? step.Sure : step.Perhaps;
    }

    private IEnumerable<Step> OfHandlers() =>
        from call in work.SetUpCalls(OwnScheme)
        where call.ArgumentList.Arguments.Count > 0
        select StepOf(
            call,
            NameOf(call.ArgumentList.Arguments[0].Expression),
            work.OfStep(work.TypesGivenTo(call).LastOrDefault(), "HandleAuthenticateAsync")
        );

    private IEnumerable<Step> OfEvents() =>
        from scheme in Schemes
        from call in work.SetUpCalls(scheme.Call)
        from raised in Assignments(call.SyntaxTree, scheme.Event)
        where call.ArgumentList.Contains(raised)
        let name = call.ArgumentList.Arguments is [var first, _, ..] ? NameOf(first.Expression) : scheme.Name
        select StepOf(raised, name, [.. work.OfHandler(raised.Right, work.FrameOf(raised))]);

    private IEnumerable<Step> OfTransformations() =>
        from type in code.Services.Knows(Transformation)
            ? code.Services.Provide(Transformation, null).All.Select(p => p.Type)
            : []
        where type?.Declared is not null
        select StepOf(type.Declared!.Parts[0], null, work.OfStep(type, "TransformAsync"));

    private Step StepOf(SyntaxNode line, string? scheme, Work[] steps) =>
        new(
            line,
            scheme,
            scheme is null ? true : IsDefault(scheme),
            steps,
            work.AddedBy(line, steps),
            work.AddedBy(line, steps, "the authentication scheme of the route could not be determined")
        );

    /// <summary>Null where another scheme may forward to it. Since ASP.NET Core 7, the only scheme is the default.</summary>
    private bool? IsDefault(string scheme)
    {
        var set = new[] { "DefaultAuthenticateScheme", "DefaultScheme" }
            .Select(option => code.Declared.Trees.SelectMany(t => Assignments(t, option)).Select(a => a.Right))
            .Append(
                work.SetUpCalls("AddAuthentication")
                    .SelectMany(c => c.ArgumentList.Arguments)
                    .Select(a => a.Expression)
                    .Where(e => e is not AnonymousFunctionExpressionSyntax)
            )
            .Select(written => written.Select(NameOf).ToArray())
            .FirstOrDefault(names => names.Length > 0);
        return set?.Contains(scheme) == true ? true
            : set is not null ? (work.SetUpCalls(Forwarding).Any() ? null : false)
            : Schemes.Select(s => s.Call).Append(OwnScheme).SelectMany(work.SetUpCalls).Count() == 1 ? true
            : null;
    }

    private IReadOnlyList<AssignmentExpressionSyntax> Assignments(SyntaxTree file, string member) =>
        TreeNames.NamesInFile(file, code.CancellationToken).Assignments(member);

    /// <summary>The name of a scheme; as it is written where its text is not known.</summary>
    private string NameOf(ExpressionSyntax scheme) =>
        RouteText.TextOf(scheme, work.FrameOf(scheme), code)
        ?? Array
            .Find(Schemes, s =>
                scheme is MemberAccessExpressionSyntax { Expression: var defaults }
                && defaults.GetLastToken().ValueText == s.Defaults
            )
            .Name
        ?? scheme.ToString();

    /// <param name="Line">What adds it.</param>
    /// <param name="Scheme">The scheme that it runs for; null for all.</param>
    /// <param name="IsDefault">Whether it runs where a route names no scheme; null where that is open.</param>
    /// <param name="Code">What runs.</param>
    /// <param name="Sure">That, for requests which pass it.</param>
    /// <param name="Perhaps">That, for requests which may.</param>
    private sealed record Step(SyntaxNode Line, string? Scheme, bool? IsDefault, Work[] Code, Work Sure, Work Perhaps);
}
