namespace Spof.Linking;

/// <summary>Represents the proxy route that handles a call.</summary>
/// <param name="Route">The route of the proxy.</param>
/// <param name="ForwardedRequest">The method and path that the backend receives, such as <c>GET /products/{id}</c>.</param>
internal sealed record ProxyRouteMatch(RouteDeclaration Route, string ForwardedRequest);

/// <summary>Selects the route of a proxy by the path of a call.</summary>
internal static class ProxyRouteMatcher
{
    /// <summary>Returns the match; null if no route matches or if the possible routes have different backends.</summary>
    /// <param name="routes">The routes of one proxy.</param>
    /// <param name="calledRequest">The method and path in the caller's code; null if unknown.</param>
    /// <param name="addressPath">The path of the client's base address; null if it has none.</param>
    public static ProxyRouteMatch? Match(IEnumerable<RouteDeclaration> routes, string? calledRequest, string? addressPath)
    {
        if (calledRequest?.Split(' ', 2) is not [var method, ['/', ..] path])
        {
            return null;
        }

        // Whether a client keeps the path of its base address depends on the library and on a leading slash.
        string[] paths = addressPath is null ? [path] : [addressPath.TrimEnd('/') + path, path];
        var candidates = paths.SelectMany(p => FindCandidates(routes, p), (p, route) => (Path: p, Route: route)).ToList();
        if (candidates.DistinctBy(c => string.Join(' ', c.Route.Backends.Select(b => b.Address.Host))).Count() != 1)
        {
            return null;
        }

        // The code may not show the whole path, so a catch-all route proves nothing.
        var (forwardedPath, bestRoute) = candidates[0];
        var routePrefix = RequestPath.FromPattern(bestRoute.Path).Prefix;
        if (routePrefix.Length == 0)
        {
            return null;
        }

        if (
            bestRoute.RewrittenPathPrefix is { } replacement
            && forwardedPath.AsSpan(1).StartsWith(routePrefix, StringComparison.OrdinalIgnoreCase)
        )
        {
            forwardedPath = replacement.TrimEnd('/') + forwardedPath[(routePrefix.Length + 1)..];
        }

        return new ProxyRouteMatch(bestRoute, $"{method} {forwardedPath}");
    }

    /// <summary>Returns the routes that can handle the path, the most specific first.</summary>
    private static IEnumerable<RouteDeclaration> FindCandidates(IEnumerable<RouteDeclaration> routes, string path)
    {
        var called = RequestPath.FromPattern(path);
        var hasParameter = path.Contains('{', StringComparison.Ordinal);
        var matching = routes
            .Select(route => (Route: route, Pattern: RequestPath.FromPattern(route.Path)))
            .Where(r => r.Pattern.Covers(called) || (hasParameter && called.Covers(r.Pattern)))
            .ToList();

        // A route that takes everything below its path hides the shorter routes of its host and port. A path without a wildcard
        // does not, because some proxies match it exactly.
        var hiding = matching.FindAll(r =>
            r.Pattern.MatchesAllUnderPrefix
            && r.Pattern.Covers(called)
            && r.Route.Path?.Contains('*', StringComparison.Ordinal) == true
        );
        return matching
            .Where(r => !IsHidden(r.Route, r.Pattern))
            .OrderByDescending(r => r.Pattern.Covers(called))
            .ThenByDescending(r => r.Pattern.Prefix.Length)
            .Select(r => r.Route);

        bool IsHidden(RouteDeclaration route, RequestPath pattern) =>
            hiding.Exists(h =>
                h.Pattern.Prefix.Length > pattern.Prefix.Length
                && h.Route.Host == route.Host
                && h.Route.ListenPort == route.ListenPort
            );
    }
}
