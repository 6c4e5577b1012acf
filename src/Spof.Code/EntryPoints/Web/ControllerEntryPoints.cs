using System.Text.RegularExpressions;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Finds the actions of MVC controllers with their attribute routes or conventional routes.</summary>
internal sealed class ControllerEntryPoints(WebApplicationModel web)
{
    public const string AnyHttpMethod = "ANY";

    private const string ControllerSuffix = "Controller";

    private static readonly Regex RouteTokenPattern = new(@"\[(controller|action|area)\]", RegexOptions.IgnoreCase);
    private static readonly Regex WordBoundary = new("(?<=[a-z])(?=[A-Z])");

    private readonly CallGraph _graph = web.Graph;
    private readonly MvcFilters _filters = new(web.Graph, MvcFilters.ActionFilterMethodNames);
    private readonly MvcModelBinding _binding = new(web.Graph);
    private readonly ConventionalRoutes _conventionalRoutes = new(web);
    private readonly ODataRoutes _odataRoutes = new(web.Graph);

    /// <summary>True if a route token transformer is registered, which nearly always produces kebab case.</summary>
    private readonly bool _usesKebabCase = web.Graph.Log.Find("RouteTokenTransformerConvention").Count > 0;

    public static string GetControllerName(ClosedType controller) => RouteNames.RemoveSuffix(controller.Name, ControllerSuffix);

    public static string? GetArea(ClosedType controller, CallGraph graph) =>
        controller.GetAttributes().FirstOrDefault(attribute => attribute.IsOrDerivesFrom("Area"))?.ToCall(graph)[0].AsString;

    public List<ProgramEntryPoint> Find()
    {
        // Every method that maps controllers also maps those with attribute routes.
        var mappings = web.GetMappings(["MapControllers", "UseMvc", .. ConventionalRoutes.MappingMethodNames]);
        if (mappings is not [var first, ..])
        {
            return [];
        }

        var mapping = mappings.FirstOrDefault(call => call?.Name == "MapControllers") ?? first;
        var condition = mappings.Aggregate(Condition.False, (any, call) => any.Or(call?.Condition ?? Condition.True));
        return
        [
            .. from type in _graph.Types.SourceTypes
            where IsController(type) && (mapping is not null || !BelongsToOtherProgram(type))
            from action in HandlerInvoker.GetPublicMethods(type)
            where IsAction(action.Method)
            from entry in CreateEntries(type, action, mapping)
            select entry with
            {
                Condition = entry.MappingCall == mapping ? condition : entry.Condition,
            },
        ];
    }

    /// <summary>Returns true if the program has no <c>Main</c>, as a function has none, and references the executable of a type.</summary>
    private bool BelongsToOtherProgram(ClosedType type) =>
        _graph.Program.Compilations[0].Options.OutputKind == OutputKind.DynamicallyLinkedLibrary
        && _graph.Program.Compilations.Any(project =>
            project.Options.OutputKind != OutputKind.DynamicallyLinkedLibrary
            && project.AssemblyName == type.Symbol.ContainingAssembly.Name
        );

    private static bool IsController(ClosedType type)
    {
        if (type is not { IsConcrete: true, Arguments.IsEmpty: true })
        {
            return false;
        }

        if (type.Symbol is not { DeclaredAccessibility: Accessibility.Public, ContainingType: null, IsValueType: false })
        {
            return false;
        }

        var isMarkedAsController =
            type.Name.EndsWith(ControllerSuffix, StringComparison.OrdinalIgnoreCase)
            || type.Supertypes.Any(IsLibraryControllerClass)
            || type.GetAttributes().Any(attribute => attribute.IsOrDerivesFrom(ControllerSuffix));
        return isMarkedAsController && !type.GetAttributes().Any(attribute => attribute.IsOrDerivesFrom("NonController"));
    }

    private static bool IsLibraryControllerClass(ClosedType type) =>
        !type.IsSource && type.Name.Contains(ControllerSuffix) && !type.IsInterface;

    private static bool IsAction(IMethodSymbol method)
    {
        if (method.IsGenericMethod || method.Name is nameof(IDisposable.Dispose) or "DisposeAsync")
        {
            return false;
        }

        if (method.IsOverride && MvcFilters.ActionFilterMethodNames.Contains(method.Name))
        {
            return false;
        }

        return !HandlerInvoker.GetOverrideChain(method).Any(IsExcludedFromActions);
    }

    private static bool IsExcludedFromActions(IMethodSymbol method) =>
        method.ContainingType.SpecialType == SpecialType.System_Object
        || method.GetAttributes().Any(attribute => attribute.IsOrDerivesFrom("NonAction"));

    private static IEnumerable<string> GetHttpMethods(AttributeData attribute, EvaluatedCall call)
    {
        if (attribute.IsOrDerivesFrom("AcceptVerbs"))
        {
            return call
                .Arguments.Where(argument => argument.Position >= 0)
                .Select(argument => argument.Value.AsString?.ToUpperInvariant() ?? AnyHttpMethod);
        }

        return HttpVerbs
            .All.Where(method => attribute.IsOrDerivesFrom("Http" + method))
            .Select(method => method.ToUpperInvariant());
    }

    private static bool IsRouteAttribute(AttributeData attribute) =>
        attribute.IsOrDerivesFrom("Route")
        || attribute.IsOrDerivesFrom("AcceptVerbs")
        || Array.Exists(HttpVerbs.All, method => attribute.IsOrDerivesFrom("Http" + method));

    private IEnumerable<ProgramEntryPoint> CreateEntries(ClosedType type, ClosedMethod action, EvaluatedCall? mapping)
    {
        List<AttributeData> attributes = [.. action.Method.GetAllAttributes(), .. type.GetAttributes()];
        var name = attributes.Find(attribute => attribute.IsOrDerivesFrom("ActionName"))?.ToCall(_graph)[0].AsString
            ?? RouteNames.RemoveSuffix(action.Method.Name, "Async");
        var area = attributes.Find(attribute => attribute.IsOrDerivesFrom("Area"))?.ToCall(_graph)[0].AsString;
        var routeValues = new RouteValues(area, GetControllerName(type), name);
        foreach (var (route, routeMapping) in GetRoutes(type, action.Method, routeValues, mapping).Distinct())
        {
            var scope = _graph.CreateScope(action.Method.GetSyntax());
            var controller = HandlerInvoker.CreateInstance(type, scope);
            HandlerInvoker.CallWithInjection(controller, action, scope);
            _binding.AddToEntryPoint(scope, action);
            _filters.AddToEntryPoint(scope, controller, attributes);
            yield return web.CreateEndpoint(EntryKind.Route, route, scope, routeMapping, attributes) with
            {
                HasErrorResultFilter = _filters.HasErrorResultFilter(scope),
            };
        }
    }

    private IEnumerable<(string Name, EvaluatedCall? Mapping)> GetRoutes(
        ClosedType type,
        IMethodSymbol method,
        RouteValues values,
        EvaluatedCall? mapping
    )
    {
        // Route attributes are inherited only by a class or method that has none of its own.
        var prefixes = type
            .Supertypes.Where(owner => owner is { IsSource: true, IsInterface: false })
            .Select(ReadRoutePrefixes)
            .FirstOrDefault(templates => templates.Count > 0);
        var selectors = HandlerInvoker
            .GetOverrideChain(method)
            .Select(ReadSelectors)
            .FirstOrDefault(declared => declared.Count > 0)
            ?? [(AnyHttpMethod, null)];
        foreach (var (httpMethod, template) in selectors)
        {
            var isConventional = prefixes is null && template is null;
            var paths = isConventional ? _conventionalRoutes.GetPaths(values) : GetAttributePaths(template);
            if (isConventional && _odataRoutes.AppliesTo(type, hasOtherRoute: paths.Any()))
            {
                yield return (_odataRoutes.GetName(method, values, httpMethod == AnyHttpMethod ? null : httpMethod), mapping);
                continue;
            }

            foreach (var path in paths)
            {
                var route = RouteNames.Join(WebApplicationModel.GetPrefix(path.Mapping), path.Path);
                yield return ($"{httpMethod} {route}", path.Mapping);
            }
        }

        List<string> ReadRoutePrefixes(ClosedType owner) =>
            ReadSelectors(owner.Symbol).Select(selector => selector.Template).OfType<string>().Distinct().ToList();

        IEnumerable<(string Path, EvaluatedCall? Mapping)> GetAttributePaths(string? template)
        {
            foreach (var prefix in prefixes ?? [""])
            {
                var combined = CombineTemplates(prefix, template ?? "");
                yield return (ReplaceTokens(combined, values), mapping);
            }
        }
    }

    private static string CombineTemplates(string prefix, string template) =>
        template is ['/', ..] or ['~', '/', ..] ? template.TrimStart('~') : RouteNames.Join(prefix.TrimStart('~'), template);

    /// <summary>Returns the HTTP methods and templates that the attributes of a symbol declare.</summary>
    private List<(string HttpMethod, string? Template)> ReadSelectors(ISymbol symbol)
    {
        var attributes = symbol
            .GetAttributes()
            .Where(attribute => attribute.ApplicationSyntaxReference is not null && IsRouteAttribute(attribute))
            .Select(attribute => ReadRouteAttribute(attribute, attribute.ToCall(_graph)))
            .ToList();

        // An HTTP method without a template constrains the templates without a method.
        var methodsWithoutTemplate = attributes
            .Where(attribute => attribute.Template is null)
            .SelectMany(attribute => attribute.HttpMethods)
            .ToList();
        var selectors = attributes
            .Where(attribute => attribute.Template is not null)
            .SelectMany(
                attribute =>
                    (attribute.HttpMethods.Count > 0 ? attribute.HttpMethods : methodsWithoutTemplate).DefaultIfEmpty(
                        AnyHttpMethod
                    ),
                (attribute, method) => (method, attribute.Template)
            )
            .ToList();
        if (!attributes.Exists(attribute => attribute is { Template: not null, HttpMethods.Count: 0 }))
        {
            selectors.AddRange(methodsWithoutTemplate.Select(method => (method, (string?)null)));
        }

        return selectors;
    }

    private (List<string> HttpMethods, string? Template) ReadRouteAttribute(AttributeData attribute, EvaluatedCall call)
    {
        var template = attribute.IsOrDerivesFrom("AcceptVerbs") ? call.FindArgument("Route") : call.FindArgument("template", 0);
        if (call.DeclaringType is { IsSource: true } derived)
        {
            // A derived attribute passes its template to the base constructor, so it is instantiated and that call is read.
            var previousCallCount = _graph.Log.StartupCalls.Count;
            AttributeValues.Instantiate(
                attribute,
                _graph.CreateScope(call.Syntax) with
                {
                    StartupCondition = Condition.True,
                    Iteration = derived.Id,
                }
            );
            template = _graph
                .Log.StartupCalls.Skip(previousCallCount)
                .FirstOrDefault(inner => inner.Method?.MethodKind == MethodKind.Constructor)
                ?.ArgumentValues.FirstOrDefault()
                ?? template;
        }

        var routeTemplate = template is null ? null : TextIntrinsics.ToTemplate(template) ?? "{…}";
        return ([.. GetHttpMethods(attribute, call)], routeTemplate);
    }

    private string ReplaceTokens(string template, RouteValues values) => RouteTokenPattern.Replace(template, token =>
        {
            var value = values.GetValue(token.Groups[1].Value) ?? "";
            return _usesKebabCase ? WordBoundary.Replace(value, "-").ToLowerInvariant() : value;
        });
}
