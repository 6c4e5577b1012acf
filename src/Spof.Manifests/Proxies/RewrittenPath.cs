namespace Spof.Manifests.Proxies;

/// <summary>Analyzes the paths to which a proxy rewrites requests.</summary>
internal static class RewrittenPath
{
    /// <summary>
    /// Returns the constant prefix of a path such as <c>/v2/$1</c> or <c>/v2/{**rest}</c>, or null for no path.
    /// </summary>
    public static string? GetConstantPrefix(string? path)
    {
        if (path is not ['/', ..])
        {
            return null;
        }

        return path.AsSpan().IndexOfAny('$', '{') is >= 0 and var end ? path[..end] : path;
    }
}
