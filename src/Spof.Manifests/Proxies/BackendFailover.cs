namespace Spof.Manifests.Proxies;

/// <summary>
/// Creates the weaknesses that describe how a proxy fails over between backends. Measured with one of two backends refusing
/// connections, hanging or returning 503: nginx 1.31.1, HAProxy 2.6.12 and 3.4.0, YARP 2.3.0, Caddy 2.11.2, Traefik 3.7.1,
/// Apache httpd 2.4.72, Varnish 7.1.1 and PgBouncer 1.18.0.
/// </summary>
internal static class BackendFailover
{
    /// <summary>
    /// The number of seconds after which most clients disconnect. A disconnect does not count as a backend failure, so a longer
    /// proxy timeout never detects a hung backend.
    /// </summary>
    public const double TypicalClientTimeoutSeconds = 30;

    /// <summary>Creates a fix that enables health checks of the backends.</summary>
    public static Remedy CreateHealthCheckFix(string change) =>
        new(change, "Use a health check endpoint that does not depend on anything that all backends share.");

    /// <summary>Creates the weakness of a proxy that keeps sending requests to a failed backend.</summary>
    public static Weakness CreateNoFailoverWeakness(string proxy, Remedy fix) =>
        new(WeaknessKind.NoFailover, $"{proxy} keeps sending requests to a failed backend and does not fail over.", fix);

    /// <summary>Creates the weakness of a proxy that skips backends that refuse connections but misses other failures.</summary>
    /// <param name="proxy">The name of the proxy product.</param>
    /// <param name="detectsHangs">Whether it skips a backend that accepts connections but never responds.</param>
    /// <param name="detectsErrors">Whether it skips a backend that returns 503.</param>
    /// <param name="fix">The recommended fix.</param>
    /// <returns>The weakness, or null if the proxy detects all failures.</returns>
    public static Weakness? CreatePartialFailoverWeakness(string proxy, bool detectsHangs, bool detectsErrors, Remedy fix)
    {
        var undetectedFailure = (detectsHangs, detectsErrors) switch
        {
            (true, true) => null,
            (true, false) => "returns errors",
            (false, true) => "hangs",
            (false, false) => "hangs or returns errors",
        };
        if (undetectedFailure is null)
        {
            return null;
        }

        return new(
            WeaknessKind.PartialFailover,
            $"{proxy} skips a backend that refuses connections, but not one that {undetectedFailure}.",
            fix
        );
    }
}
