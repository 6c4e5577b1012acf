using System.Text.RegularExpressions;

namespace SpofAnalyzers.EntryPoints;

/// <summary>Finds the actions of MVC controllers with their attribute routes or conventional routes.</summary>
internal sealed class Controllers(WebApplicationModel web)
{
    private const string Suffix = "Controller";
    private const string AnyMethod = "ANY";

    private static readonly string[] HttpMethods = ["Get", "Post", "Put", "Delete", "Patch", "Head", "Options"];
    private static readonly Regex Token = new(@"\[(controller|action|area)\]", RegexOptions.IgnoreCase);
    private static readonly Regex WordBoundary = new("(?<=[a-z])(?=[A-Z])");

    private readonly CallGraph _graph = web.Graph;
    private readonly MvcFilters _filters = new(web.Graph, MvcFilters.ActionMethods);
    private readonly ModelBinding _binding = new(web.Graph);
    private readonly ConventionalRoutes _conventional = new(web);

    /// <summary>True if a route token transformer is registered, which nearly always produces kebab case.</summary>
    private readonly bool _usesKebabCase = web.Graph.Log.Find("RouteTokenTransformerConvention").Count > 0;

    public static string GetName(ClosedType controller) => RouteNames.RemoveSuffix(controller.Name, Suffix);

    public static string? GetArea(ClosedType controller, CallGraph graph) =>
        controller.GetAttributes().FirstOrDefault(attribute => attribute.Is("Area"))?.ToCall(graph)[0].AsString;

    public List<Entry> Find()
    {
        // Every method that maps controllers also maps those with attribute routes.
        if (web.GetMappings(["MapControllers", "UseMvc", .. ConventionalRoutes.MappingNames]) is not [var first, ..] mappings)
        {
            return [];
        }

        var mapping = mappings.FirstOrDefault(call => call?.Name == "MapControllers") ?? first;
        var condition = mappings.Aggregate(Condition.False, (any, call) => any.Or(call?.Condition ?? Condition.True));
        return
        [
            .. from type in _graph.Types.SourceTypes
            where IsController(type)
            from action in Handlers.GetPublicMethods(type)
            where IsAction(action.Method)
            from entry in CreateEntries(type, action, mapping)
            select entry with
            {
                Condition = entry.Mapping == mapping ? condition : entry.Condition,
            },
        ];
    }

    private static bool IsController(ClosedType type) =>
        type
            is {
                IsConcrete: true,
                Arguments.IsEmpty: true,
                Symbol: { DeclaredAccessibility: Accessibility.Public, ContainingType: null, IsValueType: false }
            }
        && (
            type.Name.EndsWith(Suffix, StringComparison.OrdinalIgnoreCase)
            || type.Supertypes.Any(supertype => !supertype.IsSource && supertype.Name.Contains(Suffix) && !supertype.IsInterface)
            || type.GetAttributes().Any(attribute => attribute.Is(Suffix))
        )
        && !type.GetAttributes().Any(attribute => attribute.Is("NonController"));

    private static bool IsAction(IMethodSymbol method) =>
        method is { IsGenericMethod: false, Name: not (nameof(IDisposable.Dispose) or "DisposeAsync") }
        && !(method.IsOverride && MvcFilters.ActionMethods.Contains(method.Name))
        && !Handlers
            .GetOverrideChain(method)
            .Any(link =>
                link.ContainingType.SpecialType == SpecialType.System_Object
                || link.GetAttributes().Any(attribute => attribute.Is("NonAction"))
            );

    private static IEnumerable<string> GetHttpMethods(AttributeData attribute, Call call)
    {
        if (attribute.Is("AcceptVerbs"))
        {
            return call
                .Arguments.Where(argument => argument.Position >= 0)
                .Select(argument => argument.Value.AsString?.ToUpperInvariant() ?? AnyMethod);
        }

        return HttpMethods.Where(method => attribute.Is("Http" + method)).Select(method => method.ToUpperInvariant());
    }

    private static bool IsRouteAttribute(AttributeData attribute) =>
        attribute.Is("Route")
        || attribute.Is("AcceptVerbs")
        || Array.Exists(HttpMethods, method => attribute.Is("Http" + method));

    private IEnumerable<Entry> CreateEntries(ClosedType type, ClosedMethod action, Call? mapping)
    {
        List<AttributeData> attributes = [.. action.Method.GetAllAttributes(), .. type.GetAttributes()];
        var name = attributes.Find(attribute => attribute.Is("ActionName"))?.ToCall(_graph)[0].AsString
            ?? RouteNames.RemoveSuffix(action.Method.Name, "Async");
        var area = attributes.Find(attribute => attribute.Is("Area"))?.ToCall(_graph)[0].AsString;
        foreach (var (route, routeMapping) in GetRoutes(type, action.Method, new(area, GetName(type), name), mapping).Distinct())
        {
            var scope = _graph.CreateScope(action.Method.GetSyntax());
            var controller = Handlers.Create(type, scope);
            Handlers.Call(controller, action, scope);
            _binding.AddTo(scope, action);
            _filters.AddTo(scope, controller, attributes);
            yield return web.CreateEndpoint(EntryCategory.Route, route, scope, routeMapping, attributes);
        }
    }

    private IEnumerable<(string Name, Call? Mapping)> GetRoutes(
        ClosedType type,
        IMethodSymbol method,
        RouteValues values,
        Call? mapping
    )
    {
        // Route attributes are inherited only by a class or method that has none of its own.
        var prefixes = type
            .Supertypes.Where(owner => owner is { IsSource: true, IsInterface: false })
            .Select(owner =>
                ReadSelectors(owner.Symbol).Select(selector => selector.Template).OfType<string>().Distinct().ToList()
            )
            .FirstOrDefault(templates => templates.Count > 0);
        var selectors = Handlers.GetOverrideChain(method).Select(ReadSelectors).FirstOrDefault(own => own.Count > 0)
            ?? [(AnyMethod, null)];
        foreach (var (httpMethod, template) in selectors)
        {
            var paths =
                prefixes is null && template is null
                    ? _conventional.GetPaths(values)
                    : (prefixes ?? [""]).Select(prefix =>
                        (Path: ReplaceTokens(Combine(prefix, template ?? ""), values), Mapping: mapping)
                    );
            foreach (var path in paths)
            {
                yield return (
                    $"{httpMethod} {RouteNames.Join(WebApplicationModel.GetPrefix(path.Mapping), path.Path)}",
                    path.Mapping
                );
            }
        }
    }

    private static string Combine(string prefix, string template) =>
        template is ['/', ..] or ['~', '/', ..] ? template.TrimStart('~') : RouteNames.Join(prefix.TrimStart('~'), template);

    /// <summary>Returns the HTTP methods and templates that the attributes of a symbol declare.</summary>
    private List<(string HttpMethod, string? Template)> ReadSelectors(ISymbol symbol)
    {
        var attributes = symbol
            .GetAttributes()
            .Where(attribute => attribute.ApplicationSyntaxReference is not null && IsRouteAttribute(attribute))
            .Select(attribute => ReadAttribute(attribute, attribute.ToCall(_graph)))
            .ToList();

        // An HTTP method without a template constrains the templates without a method.
        var shared = attributes
            .Where(attribute => attribute.Template is null)
            .SelectMany(attribute => attribute.HttpMethods)
            .ToList();
        var selectors = attributes
            .Where(attribute => attribute.Template is not null)
            .SelectMany(
                attribute => (attribute.HttpMethods.Count > 0 ? attribute.HttpMethods : shared).DefaultIfEmpty(AnyMethod),
                (attribute, method) => (method, attribute.Template)
            )
            .ToList();
        if (!attributes.Exists(attribute => attribute is { Template: not null, HttpMethods.Count: 0 }))
        {
            selectors.AddRange(shared.Select(method => (method, (string?)null)));
        }

        return selectors;
    }

    private (List<string> HttpMethods, string? Template) ReadAttribute(AttributeData attribute, Call call)
    {
        var template = attribute.Is("AcceptVerbs") ? call.FindArgument("Route") : call.FindArgument("template", 0);
        if (call.DeclaringType is { IsSource: true } derived)
        {
            // A derived attribute passes its template to the base class.
            var before = _graph.Log.StartupCalls.Count;
            AttributeValues.Instantiate(
                attribute,
                _graph.CreateScope(call.Syntax) with
                {
                    StartupCondition = Condition.True,
                    Iteration = derived.Id,
                }
            );
            template = _graph
                .Log.StartupCalls.Skip(before)
                .FirstOrDefault(inner => inner.Method?.MethodKind == MethodKind.Constructor)
                ?.Values.FirstOrDefault()
                ?? template;
        }

        return ([.. GetHttpMethods(attribute, call)], template is null ? null : TextIntrinsics.ToTemplate(template) ?? "{…}");
    }

    private string ReplaceTokens(string template, RouteValues values) => Token.Replace(template, token =>
        {
            var value = values.Find(token.Groups[1].Value) ?? "";
            return _usesKebabCase ? WordBoundary.Replace(value, "-").ToLowerInvariant() : value;
        });
}
