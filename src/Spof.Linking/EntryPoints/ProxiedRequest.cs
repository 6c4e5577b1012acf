namespace Spof.Linking;

/// <summary>Represents the set of requests that match every route passed so far. Each route narrows the set.</summary>
/// <param name="Host">The requested host, or null for any host.</param>
/// <param name="Path">The narrowest path pattern so far, as the next proxy receives it, or null for any path.</param>
/// <param name="ExcludedPaths">The paths that other routes handle instead.</param>
internal sealed record ProxiedRequest(string? Host, string? Path, ImmutableArray<RequestPath> ExcludedPaths)
{
    /// <summary>The original and the rewritten path prefix of the last path rewrite, or null if there was none.</summary>
    private (string Asked, string Sent)? PathRewrite { get; init; }

    public static ProxiedRequest Any { get; } = new(null, null, []);

    /// <summary>The path as the original caller sends it, before any rewrite.</summary>
    public string? OriginalPath => GetOriginalPath(Path);

    /// <summary>Returns each route of a proxy that matches some of these requests, with the requests that it forwards.</summary>
    public IEnumerable<(RouteDeclaration Route, ProxiedRequest Request)> SplitByRoute(
        IReadOnlyCollection<RouteDeclaration> routes
    )
    {
        // If no route matches the host, the proxy is assumed to be called with one of its own hosts.
        var forHost = routes.Where(r => MatchesHost(r.Host)).ToArray();
        return (forHost.Length > 0 ? forHost : routes)
            .Select(r => (r, Request: NarrowToRoute(r, routes)))
            .Where(r => r.Request is not null)
            .Select(r => (r.r, r.Request!));
    }

    /// <summary>Returns true if one route handles all these requests. A catch-all route does not count.</summary>
    public bool IsFullyHandledBy(IEnumerable<RouteDeclaration> routes)
    {
        var requested = RequestPath.FromPattern(Path);
        return routes
            .Select(r => RequestPath.FromPattern(r.Path))
            .Any(r => r is { MatchesAllUnderPrefix: true, Prefix.Length: > 0 } && r.Covers(requested));
    }

    /// <summary>Returns the subset of these requests that a route handles, or null if it handles none.</summary>
    public ProxiedRequest? NarrowToRoute(RouteDeclaration route, IEnumerable<RouteDeclaration> routes)
    {
        var (requested, routePath) = (RequestPath.FromPattern(Path), RequestPath.FromPattern(route.Path));
        var isNarrower = requested.Covers(routePath);
        if (!isNarrower && !routePath.Covers(requested))
        {
            return null;
        }

        var longerRoutePaths = routes
            .Where(r => r.Host == route.Host && r.ListenPort == route.ListenPort)
            .Select(r => RequestPath.FromPattern(r.Path))
            .Where(r => r.MatchesAllUnderPrefix && r.Prefix.Length > routePath.Prefix.Length);
        ImmutableArray<RequestPath> excludedPaths = [.. ExcludedPaths, .. longerRoutePaths];
        if (excludedPaths.Any(e => e.Covers(isNarrower ? routePath : requested)))
        {
            return null;
        }

        var host = Host is null or ['*', ..] ? route.Host ?? Host : Host;
        var path = isNarrower ? route.Path ?? Path : Path;
        return this with { Host = host, Path = path, ExcludedPaths = excludedPaths };
    }

    /// <summary>Returns these requests as the route's backend receives them, after the route's path rewrite.</summary>
    public ProxiedRequest ApplyPathRewrite(RouteDeclaration route)
    {
        if (route.RewrittenPathPrefix is null)
        {
            return this;
        }

        var rewrittenPrefix = "/" + route.RewrittenPathPrefix.Trim('/');
        var originalPrefix = RequestPath.FromPattern(route.Path).Prefix;
        return this with
        {
            Path = RewritePath(RequestPath.FromPattern(Path)),
            ExcludedPaths =
            [
                .. ExcludedPaths
                    .Where(e => e.Prefix.StartsWith(originalPrefix, StringComparison.OrdinalIgnoreCase))
                    .Select(e => e with { Prefix = RewritePath(e).Trim('/') }),
            ],
            PathRewrite = (GetOriginalPath("/" + originalPrefix)!, rewrittenPrefix),
        };

        string RewritePath(RequestPath path) =>
            JoinPaths(rewrittenPrefix, path.Prefix.Length > originalPrefix.Length ? path.Prefix[originalPrefix.Length..] : "");
    }

    private string? GetOriginalPath(string? path)
    {
        // A YARP path may omit the leading slash.
        var slashed = path is null or "" or ['/' or '~', ..] ? path : "/" + path;
        if (PathRewrite is not { } rewrite || slashed is null)
        {
            return slashed;
        }

        return slashed.StartsWith(rewrite.Sent, StringComparison.OrdinalIgnoreCase)
            ? JoinPaths(rewrite.Asked, slashed[rewrite.Sent.Length..])
            : $"{rewrite.Asked} {slashed}";
    }

    private static string JoinPaths(string start, string rest) =>
        rest.Trim('/').Length == 0 ? start : $"{start.TrimEnd('/')}/{rest.TrimStart('/')}";

    private bool MatchesHost(string? host) =>
        host is null
        || Host is null
        || host.Equals(Host, StringComparison.OrdinalIgnoreCase)
        || MatchesWildcardHost(host, Host)
        || MatchesWildcardHost(Host, host);

    private static bool MatchesWildcardHost(string host, string pattern) =>
        pattern is ['*', .. var domain] && host.EndsWith(domain, StringComparison.OrdinalIgnoreCase);
}
