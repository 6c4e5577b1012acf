namespace Spof.Linking;

/// <summary>Represents the set of requests that match every route passed so far. Each route narrows the set.</summary>
/// <param name="Host">The requested host, or null for any host.</param>
/// <param name="Path">The narrowest path pattern so far, as the next proxy receives it, or null for any path.</param>
/// <param name="Elsewhere">The paths that other routes handle instead.</param>
internal sealed record ProxiedRequest(string? Host, string? Path, ImmutableArray<RequestPath> Elsewhere)
{
    /// <summary>The original and the rewritten path prefix of the last path rewrite, or null if there was none.</summary>
    private (string Asked, string Sent)? Changed { get; init; }

    public static ProxiedRequest Any { get; } = new(null, null, []);

    /// <summary>The path as the original caller sends it, before any rewrite.</summary>
    public string? AskedPath => Asked(Path);

    /// <summary>Returns each route of a proxy that matches some of these requests, with the requests that it forwards.</summary>
    public IEnumerable<(RouteDeclaration Route, ProxiedRequest Request)> Through(IReadOnlyCollection<RouteDeclaration> routes)
    {
        // If no route matches the host, the proxy is assumed to be called with one of its own hosts.
        var forHost = routes.Where(r => Fits(r.Host)).ToArray();
        return (forHost.Length > 0 ? forHost : routes)
            .Select(r => (r, Request: Into(r, routes)))
            .Where(r => r.Request is not null)
            .Select(r => (r.r, r.Request!));
    }

    /// <summary>Returns true if one route handles all these requests. A catch-all route does not count.</summary>
    public bool IsTakenBy(IEnumerable<RouteDeclaration> routes)
    {
        var asked = RequestPath.FromPattern(Path);
        return routes
            .Select(r => RequestPath.FromPattern(r.Path))
            .Any(r => r is { TakesAll: true, Start.Length: > 0 } && r.Covers(asked));
    }

    /// <summary>Returns the subset of these requests that a route handles, or null if it handles none.</summary>
    public ProxiedRequest? Into(RouteDeclaration route, IEnumerable<RouteDeclaration> routes)
    {
        var (asked, taken) = (RequestPath.FromPattern(Path), RequestPath.FromPattern(route.Path));
        var isNarrower = asked.Covers(taken);
        if (!isNarrower && !taken.Covers(asked))
        {
            return null;
        }

        var longer = routes
            .Where(r => r.Host == route.Host && r.ListenPort == route.ListenPort)
            .Select(r => RequestPath.FromPattern(r.Path))
            .Where(r => r.TakesAll && r.Start.Length > taken.Start.Length);
        ImmutableArray<RequestPath> elsewhere = [.. Elsewhere, .. longer];
        if (elsewhere.Any(e => e.Covers(isNarrower ? taken : asked)))
        {
            return null;
        }

        var host = Host is null or ['*', ..] ? route.Host ?? Host : Host;
        var path = isNarrower ? route.Path ?? Path : Path;
        return this with { Host = host, Path = path, Elsewhere = elsewhere };
    }

    /// <summary>Returns these requests as the route's backend receives them, after the route's path rewrite.</summary>
    public ProxiedRequest SentBy(RouteDeclaration route)
    {
        if (route.SentPath is null)
        {
            return this;
        }

        var sent = "/" + route.SentPath.Trim('/');
        var start = RequestPath.FromPattern(route.Path).Start;
        return this with
        {
            Path = Moved(RequestPath.FromPattern(Path)),
            Elsewhere =
            [
                .. Elsewhere
                    .Where(e => e.Start.StartsWith(start, StringComparison.OrdinalIgnoreCase))
                    .Select(e => e with { Start = Moved(e).Trim('/') }),
            ],
            Changed = (Asked("/" + start)!, sent),
        };

        string Moved(RequestPath path) => Joined(sent, path.Start.Length > start.Length ? path.Start[start.Length..] : "");
    }

    private string? Asked(string? path)
    {
        // A YARP path may omit the leading slash.
        var slashed = path is null or "" or ['/' or '~', ..] ? path : "/" + path;
        if (Changed is not { } changed || slashed is null)
        {
            return slashed;
        }

        return slashed.StartsWith(changed.Sent, StringComparison.OrdinalIgnoreCase)
            ? Joined(changed.Asked, slashed[changed.Sent.Length..])
            : $"{changed.Asked} {slashed}";
    }

    private static string Joined(string start, string rest) =>
        rest.Trim('/').Length == 0 ? start : $"{start.TrimEnd('/')}/{rest.TrimStart('/')}";

    private bool Fits(string? host) =>
        host is null
        || Host is null
        || host.Equals(Host, StringComparison.OrdinalIgnoreCase)
        || IsBelow(host, Host)
        || IsBelow(Host, host);

    private static bool IsBelow(string host, string pattern) =>
        pattern is ['*', .. var domain] && host.EndsWith(domain, StringComparison.OrdinalIgnoreCase);
}
