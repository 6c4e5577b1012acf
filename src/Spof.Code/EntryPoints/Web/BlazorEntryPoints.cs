using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>
/// Finds routable Blazor components. <c>GET</c> renders a page with its layouts and children; <c>POST</c> also runs its event
/// handlers.
/// </summary>
internal static class BlazorEntryPoints
{
    public static List<ProgramEntryPoint> Find(WebApplicationModel web, RazorViewRenderer views)
    {
        var graph = web.Graph;
        var pages = graph
            .Types.GetSubclassesOfLibraryType("IComponent")
            .Where(type => type.Symbol.GetAttributes().Any(attribute => attribute.IsOrDerivesFrom("Route")))
            .ToList();
        if (pages.Count == 0 || web.GetMappings("MapRazorComponents", "MapBlazorHub") is not [var mapping, ..])
        {
            return [];
        }

        // A host that only serves the files of a WebAssembly application renders none of its pages.
        if (mapping is null && graph.Program.GetInvocations("UseBlazorFrameworkFiles").Any())
        {
            return [];
        }

        // The root component contains the router, which names the default layout.
        var roots = mapping?.TypeArguments is [{ IsSource: true } root]
            ? [root]
            : graph.Types.GetSubclassesOfLibraryType("IComponent").Where(type => type.Name == "App").ToList();
        roots.ForEach(type => views.Render(type));
        var entries = new List<ProgramEntryPoint>();
        foreach (var page in pages)
        {
            var components = GetLayouts(page, views, graph).Prepend(page).Concat(roots).Select(views.Render).ToList();
            var routeAttributes = page.Symbol.GetAttributes().Where(attribute => attribute.IsOrDerivesFrom("Route"));
            foreach (var route in routeAttributes.Select(attribute => attribute.ToCall(graph)))
            {
                entries.Add(CreateEntryPoint("GET", route, components.Select(component => component.Render)));
                if (HasHandlers(views.Render(page).Events))
                {
                    entries.Add(
                        CreateEntryPoint(
                            "POST",
                            route,
                            components.Select(component => component.Render).Append(components[0].Events)
                        )
                    );
                }
            }

            ProgramEntryPoint CreateEntryPoint(string method, EvaluatedCall route, IEnumerable<CallNode> nodes)
            {
                var scope = graph.CreateScope(route.Syntax);
                nodes.ToList().ForEach(scope.AddEdge);
                var path = RouteNames.Join(WebApplicationModel.GetPrefix(mapping), WebApplicationModel.GetTemplate(route));
                return web.CreateEndpoint(EntryKind.Route, $"{method} {path}", scope, mapping, page.GetAttributes());
            }
        }

        // The forms of a layout are on each of its pages, but count as one route.
        var layouts = pages.SelectMany(page => GetLayouts(page, views, graph)).Distinct();
        if (layouts.Where(layout => HasHandlers(views.Render(layout).Events)).ToList() is [var first, ..] layoutsWithHandlers)
        {
            var scope = graph.CreateScope(first.Symbol.GetSyntax());
            foreach (var (render, events) in layoutsWithHandlers.Concat(roots).Select(views.Render))
            {
                scope.AddEdge(render);
                scope.AddEdge(events);
            }

            var path = RouteNames.Join(WebApplicationModel.GetPrefix(mapping), "{**page}");
            entries.Add(web.CreateEndpoint(EntryKind.Route, $"POST {path}", scope, mapping, []));
        }

        return entries;
    }

    private static bool HasHandlers(CallNode events) =>
        events.Edges.Any(edge => edge.Callee is not { Context: null, Edges.Count: 0 });

    private static List<ClosedType> GetLayouts(ClosedType page, RazorViewRenderer views, CallGraph graph)
    {
        var layouts = new List<ClosedType>();
        for (
            var layout = FindLayout(page, graph) ?? views.DefaultLayout;
            layout is { IsSource: true } && !layouts.Contains(layout);
            layout = FindLayout(layout, graph)
        )
        {
            layouts.Add(layout);
        }

        return layouts;
    }

    private static ClosedType? FindLayout(ClosedType component, CallGraph graph) =>
        component
            .GetAttributes()
            .FirstOrDefault(attribute => attribute.IsOrDerivesFrom("Layout"))
            ?.ToCall(graph)
            .GetNamedTypes()
            .FirstOrDefault();
}
