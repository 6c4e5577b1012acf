namespace Spof.Linking;

/// <summary>Requests that the routes passed so far leave: narrower with every route.</summary>
/// <param name="Host">Host that they are for; null for any.</param>
/// <param name="Path">Narrowest path on the way, as it is written there and as the next proxy sees it; null for any.</param>
/// <param name="Elsewhere">Paths that other routes on the way take.</param>
internal sealed record ProxiedRequest(string? Host, string? Path, ImmutableArray<RequestPath> Elsewhere)
{
    /// <summary>The beginning of the path that the last proxy sent in place of another one; null where none did.</summary>
    private (string Asked, string Sent)? Changed { get; init; }

    public static ProxiedRequest Any { get; } = new(null, null, []);

    /// <summary>The path as the first caller writes it.</summary>
    public string? AskedPath => Asked(Path);

    /// <summary>The requests that a proxy with these routes sends on by each of them.</summary>
    public IEnumerable<(RouteDeclaration Route, ProxiedRequest Request)> Through(IReadOnlyCollection<RouteDeclaration> routes)
    {
        // A proxy that knows none of the hosts answers as if it were asked for one of its own.
        var forHost = routes.Where(r => Fits(r.Host)).ToArray();
        return (forHost.Length > 0 ? forHost : routes)
            .Select(r => (r, Request: Into(r, routes)))
            .Where(r => r.Request is not null)
            .Select(r => (r.r, r.Request!));
    }

    /// <summary>True when a route takes all of them for its own path. One for any path leaves what the proxy answers itself.</summary>
    public bool IsTakenBy(IEnumerable<RouteDeclaration> routes)
    {
        var asked = RequestPath.FromPattern(Path);
        return routes
            .Select(r => RequestPath.FromPattern(r.Path))
            .Any(r => r is { TakesAll: true, Start.Length: > 0 } && r.Covers(asked));
    }

    /// <summary>What is left of the requests behind the route; null for none.</summary>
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
        return elsewhere.Any(e => e.Covers(isNarrower ? taken : asked))
            ? null
            : this with
            {
                Host = Host is null or ['*', ..] ? route.Host ?? Host : Host,
                Path = isNarrower ? route.Path ?? Path : Path,
                Elsewhere = elsewhere,
            };
    }

    /// <summary>The same requests as what answers behind the route sees them.</summary>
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
        // A path of YARP may lack the first slash.
        var slashed = path is null or "" or ['/' or '~', ..] ? path : "/" + path;
        return Changed is not { } changed || slashed is null ? slashed
            : slashed.StartsWith(changed.Sent, StringComparison.OrdinalIgnoreCase)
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
