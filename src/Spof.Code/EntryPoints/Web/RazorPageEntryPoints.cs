using Microsoft.CodeAnalysis.CSharp.Syntax;
using SpofAnalyzers.Code;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Finds Razor Pages and their handlers: <c>GET /Cart</c>, <c>POST /Cart?handler=Remove</c>.</summary>
internal static class RazorPageEntryPoints
{
    private const string PagesFolder = "/Pages/";
    private const string AreasFolder = "/Areas/";

    public static List<ProgramEntryPoint> Find(WebApplicationModel web, RazorViewRenderer views)
    {
        if (web.GetMappings("MapRazorPages", "UseMvc", "MapFallbackToPage") is not [var mapping, ..])
        {
            return [];
        }

        var graph = web.Graph;
        var filters = new MvcFilters(graph, MvcFilters.PageFilterMethodNames);
        var entries = new List<ProgramEntryPoint>();
        foreach (var page in graph.Types.SourceTypes.Where(RazorViewRenderer.IsView))
        {
            var modelProperty = MemberLookup.FindValueMember(page, "Model") as IPropertySymbol;
            var declaredModel = graph.Types.Close(modelProperty?.Type, bindings: null);
            var model = declaredModel is { IsSource: true } ? declaredModel : page;
            List<AttributeData> attributes = [.. page.GetAttributes().Union(model.GetAttributes())];
            foreach (var path in GetPaths(page, graph))
            {
                foreach (var (name, handler) in GetHandlers(model, path))
                {
                    var scope = graph.CreateScope((handler?.Method ?? (ISymbol)model.Symbol).GetSyntax());
                    var instance = HandlerInvoker.CreateInstance(model, scope);
                    if (handler is not null)
                    {
                        HandlerInvoker.CallWithInjection(instance, handler, scope);
                    }

                    if (IsPageRendered(handler))
                    {
                        views.RenderPage(page, scope);
                    }

                    filters.AddToEntryPoint(scope, instance, attributes);
                    entries.Add(
                        web.CreateEndpoint(EntryKind.Route, name, scope, mapping, attributes, GetConventions(page, graph)) with
                        {
                            HasErrorResultFilter = filters.HasErrorResultFilter(scope),
                        }
                    );
                }
            }
        }

        return entries;
    }

    /// <summary>Returns true if there is no handler, or if the handler returns no result or calls <c>Page</c>.</summary>
    private static bool IsPageRendered(ClosedMethod? handler) =>
        handler is null
        || handler.Method.ReturnsVoid
        || handler.Method.ReturnType is INamedTypeSymbol { Name: nameof(Task), Arity: 0 }
        || handler
            .Method.GetSyntax()
            .DescendantNodes()
            .OfType<InvocationExpressionSyntax>()
            .Any(call => SyntaxNameIndex.GetSimpleName(call) == "Page");

    /// <summary>Returns the area of a page, which is empty outside of areas, and its name, such as <c>/Admin/Index</c>.</summary>
    private static (string Area, string Name)? GetAreaAndName(ClosedType page)
    {
        var file = RazorViewRenderer.GetPath(page);
        var pagesStart = file.LastIndexOf(PagesFolder, StringComparison.OrdinalIgnoreCase);
        if (pagesStart < 0)
        {
            return null;
        }

        var areaStart = file.LastIndexOf(AreasFolder, pagesStart, StringComparison.OrdinalIgnoreCase);
        var area =
            areaStart < 0 || areaStart + AreasFolder.Length > pagesStart
                ? ""
                : file.Substring(areaStart + AreasFolder.Length, pagesStart - areaStart - AreasFolder.Length);
        var pathInPagesFolder = file.Substring(pagesStart + PagesFolder.Length);
        return (area, "/" + RouteNames.RemoveSuffix(pathInPagesFolder, RazorViewRenderer.ViewFileExtension));
    }

    /// <summary>
    /// Translates the authorization conventions of a page, such as <c>AuthorizeFolder</c>, into endpoint conventions.
    /// </summary>
    private static IEnumerable<EvaluatedCall> GetConventions(ClosedType page, CallGraph graph)
    {
        var (area, name) = GetAreaAndName(page)!.Value;
        var areaInfix = area.Length == 0 ? "" : "Area";
        var pathPosition = area.Length == 0 ? 0 : 1;
        (string, string)[] conventionsByPrefix = [("Authorize", "RequireAuthorization"), ("AllowAnonymousTo", "AllowAnonymous")];
        foreach (var (prefix, convention) in conventionsByPrefix)
        {
            foreach (var call in graph.Log.Find($"{prefix}{areaInfix}Page", $"{prefix}{areaInfix}Folder"))
            {
                var isInArea = area.Length == 0 || area.Equals(call[0].AsString, StringComparison.OrdinalIgnoreCase);
                var path = call[pathPosition].AsString?.TrimEnd('/');
                if (isInArea && path is not null && (name + "/").StartsWith(path + "/", StringComparison.OrdinalIgnoreCase))
                {
                    yield return call with
                    {
                        Name = convention,
                        Arguments = EvaluatedCall.CreateArguments(call.ArgumentValues.Skip(pathPosition + 1)),
                    };
                }
            }
        }
    }

    private static IEnumerable<string> GetPaths(ClosedType page, CallGraph graph)
    {
        if (GetAreaAndName(page) is not var (area, name))
        {
            yield break;
        }

        // The @page directive is represented as a Route attribute.
        var directive = page.GetAttributes().FirstOrDefault(attribute => attribute.IsOrDerivesFrom("Route"));
        if (directive is null)
        {
            yield break;
        }

        var template = directive.ToCall(graph)[0].AsString ?? "";
        var folderPath = name.EndsWith("/Index", StringComparison.OrdinalIgnoreCase)
            ? name.Substring(0, name.Length - "Index".Length)
            : name;
        yield return template is ['/', ..] or ['~', '/', ..]
            ? template.TrimStart('~')
            : RouteNames.Join(RouteNames.Join(area, folderPath), template);
        var additionalRoutes = graph
            .Log.Find("AddPageRoute")
            .Where(call => area.Length == 0 && name.Equals(call[0].AsString, StringComparison.OrdinalIgnoreCase));
        foreach (var route in additionalRoutes)
        {
            yield return RouteNames.Join("", WebApplicationModel.GetTemplate(route, position: 1));
        }
    }

    /// <summary>Returns the routes of a page. A GET request renders the page even if the model has no handler for it.</summary>
    private static List<(string Name, ClosedMethod? Handler)> GetHandlers(ClosedType model, string path)
    {
        var handlers = new List<(string Name, ClosedMethod? Handler)>();
        var methods = HandlerInvoker
            .GetPublicMethods(model)
            .Where(candidate => !candidate.Method.GetAttributes().Any(attribute => attribute.IsOrDerivesFrom("NonHandler")));
        foreach (var method in methods)
        {
            // A handler is named On{HTTP method}{handler name}, such as OnPostRemove.
            var name = RouteNames.RemoveSuffix(method.Method.Name, "Async");
            var httpMethod = Array.Find(HttpVerbs.Common, candidate =>
                name.StartsWith("On" + candidate, StringComparison.Ordinal)
            );
            if (httpMethod is not null)
            {
                var handlerName = name.Substring("On".Length + httpMethod.Length);
                var query = handlerName.Length > 0 ? RouteNames.HandlerQueryPrefix + handlerName : "";
                handlers.Add(($"{httpMethod.ToUpperInvariant()} {path}{query}", method));
            }
        }

        if (!handlers.Exists(handler => handler.Name == "GET " + path))
        {
            handlers.Add(("GET " + path, null));
        }

        return handlers;
    }
}
