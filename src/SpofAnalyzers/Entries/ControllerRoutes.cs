namespace SpofAnalyzers.Entries;

/// <summary>Actions of controllers, those that they inherit too, with the templates of their attributes; without any, by the usual convention.</summary>
internal sealed class ControllerRoutes(ProgramCode code, EntryWork work, RouteGuards guards) : IEntrySource
{
    private static readonly string[] Bases = ["ControllerBase", "Controller", "ODataController"];
    private const string Suffix = "Controller";

    private static readonly Dictionary<string, string> Verbs = new(StringComparer.Ordinal)
    {
        ["HttpGet"] = "GET",
        ["HttpPost"] = "POST",
        ["HttpPut"] = "PUT",
        ["HttpDelete"] = "DELETE",
        ["HttpPatch"] = "PATCH",
        ["HttpHead"] = "HEAD",
        ["HttpOptions"] = "OPTIONS",
    };

    /// <summary>The first maps the actions that have templates.</summary>
    private static readonly string[] Mappings =
    [
        "MapControllers",
        "MapControllerRoute",
        "MapDefaultControllerRoute",
        "MapAreaControllerRoute",
    ];

    private readonly MvcFilters _filters = new(code, work, MvcFilters.OfActions);
    private readonly RazorViews _views = new(code, work);
    private bool? _hasOwnConvention;

    /// <summary>True where a pattern begins otherwise than the usual one, so that the path of an action without a template is not known.</summary>
    private bool HasOwnConvention =>
        _hasOwnConvention ??= Mappings
            .Append("MapRoute")
            .SelectMany(code.Declared.CallsNamed)
            .Any(call =>
                call.ArgumentList.Arguments.Any(a =>
                    RouteText.TextOf(a.Expression, work.FrameOf(call), code)?.TrimStart('/') is [not '{', ..] pattern
                    && pattern.Contains("{")
                )
            );

    public IEnumerable<Entry> Find() =>
        from type in code
            .Hierarchy.ClassesBelowLibrary(Bases)
            .Union(Array.FindAll(code.Declared.All, IsMarked).Select(code.Types.Open))
        where type.Arguments.Length == 0
        from action in ActionsOf(type)
        from route in RoutesOf(type, action)
        select new Entry(
            EntryForm.Route,
            route.Name,
            action.Method,
            WorkOf(type, action, route.IsConventional ? Mappings : [Mappings[0]])
        )
        {
            IsPathGuessed = route.IsConventional && HasOwnConvention,
        };

    private static bool IsMarked(DeclaredType type) =>
        type.Parts[0].AttributeLists.Count > 0
        && !type.IsAbstract
        && type.Attributes.Any(a => Attributes.NameOf(a) is "ApiController" or Suffix);

    /// <summary>An override takes the place of the method of its base, and has the attributes of that unless it writes a route of its own.</summary>
    private IEnumerable<ControllerAction> ActionsOf(CodeType type)
    {
        List<ControllerAction> actions = [];
        foreach (var owner in code.Hierarchy.Supertypes(type).Where(t => t.Declared is { IsInterface: false }))
        {
            var nearer = actions.Count;
            foreach (
                var method in owner.Declared!.Methods.Where(m =>
                    m.Modifiers.Any(SyntaxKind.PublicKeyword) && !m.Modifiers.Any(SyntaxKind.StaticKeyword)
                )
            )
            {
                var attributes = Attributes.In(method.AttributeLists);
                var over = !method.Modifiers.Any(m => m.ValueText is "virtual" or "abstract" or "override")
                    ? -1
                    : actions.FindIndex(0, nearer, a =>
                        a.Method.Modifiers.Any(SyntaxKind.OverrideKeyword)
                        && a.Method.Identifier.ValueText == method.Identifier.ValueText
                        && a.Method.ParameterList.Parameters.Count == method.ParameterList.Parameters.Count
                    );
                if (over < 0)
                {
                    actions.Add(new(method, owner, attributes));
                }
                else if (actions[over].Attributes is var own)
                {
                    actions[over] = actions[over] with
                    {
                        Attributes = [.. own, .. attributes.Where(a => !SaysRoute(a) || !own.Any(SaysRoute))],
                    };
                }
            }
        }

        return actions.Where(a =>
            MethodSearch.HasBody(a.Method)
            && !a.Attributes.Any(said => Attributes.NameOf(said) == "NonAction")
            && !MvcFilters.OfActions.Contains(a.Method.Identifier.ValueText)
        );
    }

    private static bool SaysRoute(AttributeSyntax attribute) =>
        Attributes.NameOf(attribute) is var name && (name == "Route" || Verbs.ContainsKey(name));

    private Work[] WorkOf(CodeType type, ControllerAction action, string[] mappings) =>
        [
            .. work.OfMethod(type, action.Method, action.Owner),
            .. _filters.Around(type, action.Attributes),
            .. guards.BeforeMethod(type, action.Attributes, mappings),
            .. _views.ShownBy(action.Method, RouteText.WithoutEnd(type.Name, Suffix), AreaOf(type)),
        ];

    private string? AreaOf(CodeType type) =>
        code.Hierarchy.AttributesOf(type).Where(a => Attributes.NameOf(a) == "Area").Select(TemplateOf).FirstOrDefault();

    private IEnumerable<(string Name, bool IsConventional)> RoutesOf(CodeType type, ControllerAction action)
    {
        var verbs = Array.FindAll(action.Attributes, a => Verbs.ContainsKey(Attributes.NameOf(a)));
        var own = action.Attributes.Where(a => Attributes.NameOf(a) == "Route").Select(TemplateOf).DefaultIfEmpty().ToArray();
        var prefixes = code
            .Hierarchy.Supertypes(type)
            .Select(t =>
                t.Declared?.Attributes.Where(a => Attributes.NameOf(a) == "Route").Select(TemplateOf).OfType<string>().ToArray()
            )
            .FirstOrDefault(t => t?.Length > 0);
        var isConventional = prefixes is null && own[0] is null && verbs.All(v => TemplateOf(v) is null);
        var area = AreaOf(type);
        foreach (
            var (verb, template) in verbs
                .DefaultIfEmpty()
                .SelectMany(
                    v => v is not null && TemplateOf(v) is { } said ? [said] : own,
                    (v, t) => (v is null ? "ANY" : Verbs[Attributes.NameOf(v)], t)
                )
        )
        {
            foreach (
                var prefix in isConventional
                    ? [area is null ? "[controller]/[action]" : "[area]/[controller]/[action]"]
                    : prefixes ?? [""]
            )
            {
                var path =
                    template?.StartsWith("/", StringComparison.Ordinal) == true
                    || template?.StartsWith("~/", StringComparison.Ordinal) == true
                        ? RouteText.Join("", template.TrimStart('~'))
                        : RouteText.Join(prefix, template ?? "");
                yield return (
                    verb
                        + " "
                        + path.Replace("[area]", area)
                            .Replace("[controller]", RouteText.WithoutEnd(type.Name, Suffix))
                            .Replace("[action]", RouteText.WithoutEnd(action.Method.Identifier.ValueText, "Async")),
                    isConventional
                );
            }
        }
    }

    private string? TemplateOf(AttributeSyntax attribute) =>
        Attributes.ArgumentOf(attribute, null) is { } template
            ? RouteText.TextOf(template, Frame.OfStatic(attribute), code)
            : null;

    private sealed record ControllerAction(MethodDeclarationSyntax Method, CodeType Owner, AttributeSyntax[] Attributes);
}
