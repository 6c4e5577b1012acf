namespace Spof.Manifests.Proxies;

/// <summary>Paths that a proxy puts in place of the one it was asked for.</summary>
internal static class RewrittenPath
{
    /// <summary>What stands before the part that is taken over from the request, as in <c>/v2/$1</c> and <c>/v2/{**rest}</c>; null where there is no path.</summary>
    public static string? Start(string? path) =>
        path is not ['/', ..] ? null
        : path.AsSpan().IndexOfAny('$', '{') is >= 0 and var end ? path[..end]
        : path;
}
