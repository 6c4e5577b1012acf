namespace SpofAnalyzers.EntryPoints;

/// <summary>Finds Razor Pages and their handlers: <c>GET /Cart</c>, <c>POST /Cart?handler=Remove</c>.</summary>
internal static class RazorPages
{
    private const string Folder = "/Pages/";
    private const string Areas = "/Areas/";

    private static readonly string[] HttpMethods = ["Get", "Post", "Put", "Delete", "Patch"];

    public static List<Entry> Find(WebApplicationModel web, RazorViews views)
    {
        if (web.GetMappings("MapRazorPages", "UseMvc", "MapFallbackToPage") is not [var mapping, ..])
        {
            return [];
        }

        var graph = web.Graph;
        var filters = new MvcFilters(graph, MvcFilters.PageMethods);
        var entries = new List<Entry>();
        foreach (var page in graph.Types.SourceTypes.Where(RazorViews.IsView))
        {
            var model = graph.Types.Close((MemberLookup.FindValueMember(page, "Model") as IPropertySymbol)?.Type, null)
                is { IsSource: true } declared
                ? declared
                : page;
            List<AttributeData> attributes = [.. page.GetAttributes().Union(model.GetAttributes())];
            foreach (var path in GetPaths(page, graph))
            {
                foreach (var (name, handler) in GetHandlers(model, path))
                {
                    var scope = graph.CreateScope((handler?.Method ?? (ISymbol)model.Symbol).GetSyntax());
                    var instance = Handlers.Create(model, scope);
                    if (handler is not null)
                    {
                        Handlers.Call(instance, handler, scope);
                    }

                    if (RendersPage(handler))
                    {
                        views.RenderPage(page, scope);
                    }

                    filters.AddTo(scope, instance, attributes);
                    entries.Add(
                        web.CreateEndpoint(EntryCategory.Route, name, scope, mapping, attributes, GetConventions(page, graph))
                    );
                }
            }
        }

        return entries;
    }

    /// <summary>Returns true if there is no handler, or if the handler returns no result or calls <c>Page</c>.</summary>
    private static bool RendersPage(ClosedMethod? handler) =>
        handler is null
        || handler.Method.ReturnsVoid
        || handler.Method.ReturnType is INamedTypeSymbol { Name: nameof(Task), Arity: 0 }
        || handler
            .Method.GetSyntax()
            .DescendantNodes()
            .OfType<InvocationExpressionSyntax>()
            .Any(call => TreeNames.NameOf(call) == "Page");

    /// <summary>Returns the area of a page, which is empty outside of areas, and its name, such as <c>/Admin/Index</c>.</summary>
    private static (string Area, string Name)? Locate(ClosedType page)
    {
        var file = RazorViews.GetPath(page);
        var start = file.LastIndexOf(Folder, StringComparison.OrdinalIgnoreCase);
        if (start < 0)
        {
            return null;
        }

        var areaStart = file.LastIndexOf(Areas, start, StringComparison.OrdinalIgnoreCase);
        var area =
            areaStart < 0 || areaStart + Areas.Length > start
                ? ""
                : file.Substring(areaStart + Areas.Length, start - areaStart - Areas.Length);
        return (area, "/" + RouteNames.RemoveSuffix(file.Substring(start + Folder.Length), RazorViews.Extension));
    }

    /// <summary>
    /// Translates the authorization conventions of a page, such as <c>AuthorizeFolder</c>, into endpoint conventions.
    /// </summary>
    private static IEnumerable<Call> GetConventions(ClosedType page, CallGraph graph)
    {
        var (area, name) = Locate(page)!.Value;
        var scope = area.Length == 0 ? "" : "Area";
        var pathPosition = area.Length == 0 ? 0 : 1;
        foreach (
            var (prefix, convention) in new[] { ("Authorize", "RequireAuthorization"), ("AllowAnonymousTo", "AllowAnonymous") }
        )
        {
            foreach (var call in graph.Log.Find($"{prefix}{scope}Page", $"{prefix}{scope}Folder"))
            {
                var isInArea = area.Length == 0 || area.Equals(call[0].AsString, StringComparison.OrdinalIgnoreCase);
                var path = call[pathPosition].AsString?.TrimEnd('/');
                if (isInArea && path is not null && (name + "/").StartsWith(path + "/", StringComparison.OrdinalIgnoreCase))
                {
                    yield return call with
                    {
                        Name = convention,
                        Arguments = Call.CreateArguments(call.Values.Skip(pathPosition + 1)),
                    };
                }
            }
        }
    }

    private static IEnumerable<string> GetPaths(ClosedType page, CallGraph graph)
    {
        if (
            Locate(page) is not var (area, name)
            || page.GetAttributes().FirstOrDefault(attribute => attribute.Is("Route")) is not { } directive
        )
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
        foreach (
            var added in graph
                .Log.Find("AddPageRoute")
                .Where(call => area.Length == 0 && name.Equals(call[0].AsString, StringComparison.OrdinalIgnoreCase))
        )
        {
            yield return RouteNames.Join("", WebApplicationModel.GetTemplate(added, 1));
        }
    }

    /// <summary>Returns the routes of a page. A GET request renders the page even if the model has no handler for it.</summary>
    private static List<(string Name, ClosedMethod? Handler)> GetHandlers(ClosedType model, string path)
    {
        var handlers = new List<(string Name, ClosedMethod? Handler)>();
        foreach (
            var method in Handlers
                .GetPublicMethods(model)
                .Where(candidate => !candidate.Method.GetAttributes().Any(attribute => attribute.Is("NonHandler")))
        )
        {
            var name = RouteNames.RemoveSuffix(method.Method.Name, "Async");
            if (
                Array.Find(HttpMethods, candidate => name.StartsWith("On" + candidate, StringComparison.Ordinal)) is
                { } httpMethod
            )
            {
                var handler = name.Substring("On".Length + httpMethod.Length);
                handlers.Add(
                    (
                        $"{httpMethod.ToUpperInvariant()} {path}{(handler.Length > 0 ? RouteNames.HandlerQuery + handler : "")}",
                        method
                    )
                );
            }
        }

        if (!handlers.Exists(handler => handler.Name == "GET " + path))
        {
            handlers.Add(("GET " + path, null));
        }

        return handlers;
    }
}
