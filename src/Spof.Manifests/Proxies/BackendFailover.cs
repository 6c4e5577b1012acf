namespace Spof.Manifests.Proxies;

/// <summary>
/// What several backends behind a proxy are worth. Measured with one of two refusing, frozen, and answering 503: nginx 1.31.1, HAProxy 2.6.12 and 3.4.0,
/// YARP 2.3.0, Caddy 2.11.2, Traefik 3.7.1, Apache httpd 2.4.72, Varnish 7.1.1, PgBouncer 1.18.0.
/// </summary>
internal static class BackendFailover
{
    /// <summary>Seconds after which most clients have left. One that leaves is not counted as a failure, so a longer time limit notices nothing.</summary>
    public const double Patience = 30;

    /// <summary>A change that has the backends asked for their health.</summary>
    public static Remedy HealthCheck(string change) =>
        new(change, "Use a health check endpoint that does not depend on anything that all backends share.");

    /// <summary>A backend that is gone keeps its share of the requests.</summary>
    public static Weakness None(string proxy, Remedy fix) =>
        new(WeaknessKind.NoFailover, $"{proxy} keeps sending requests to a failed backend and does not fail over.", fix);

    /// <summary>A backend that refuses is passed over; null where all other failures are, too.</summary>
    /// <param name="proxy">Name of the product.</param>
    /// <param name="noticesFrozen">True where one that accepts and never answers is passed over.</param>
    /// <param name="noticesErrors">True where one that answers 503 is.</param>
    /// <param name="fix">What to do.</param>
    public static Weakness? Partial(string proxy, bool noticesFrozen, bool noticesErrors, Remedy fix) =>
        noticesFrozen && noticesErrors
            ? null
            : new(
                WeaknessKind.PartialFailover,
                $"{proxy} skips a backend that refuses connections, but not one that {(noticesFrozen ? "returns errors" : noticesErrors ? "hangs" : "hangs or returns errors")}.",
                fix
            );
}
