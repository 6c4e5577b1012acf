namespace Spof.Shared;

/// <summary>Recognizes addresses that are used only for health checks.</summary>
internal static class HealthCheckAddresses
{
    private static readonly string[] HealthPathSegments =
    [
        "hc",
        "health",
        "healthz",
        "healthcheck",
        "healthchecks",
        "livez",
        "readyz",
        "liveness",
        "readiness",
    ];

    /// <summary>
    /// Returns true for a health check key, such as <c>OrdersUrlHC</c> or <c>HealthChecksUI:HealthChecks:0:Uri</c>.
    /// </summary>
    public static bool IsHealthCheckKey(string key)
    {
        var words = NameTokenizer.SplitIntoWords(key);
        for (var i = 0; i < words.Count; i++)
        {
            var isHealthCheckWord =
                words[i] is "healthcheck" or "healthchecks" or "healthz" or "liveness" or "readiness"
                || (words[i] == "health" && i + 1 < words.Count && words[i + 1] is "check" or "checks");
            if (isHealthCheckWord)
            {
                return true;
            }
        }

        return words.Count > 1 && words[words.Count - 1] == "hc";
    }

    /// <summary>
    /// Returns true for a path such as <c>/hc</c>, <c>/healthz</c>, <c>/health/ready</c> or <c>/actuator/health</c>.
    /// </summary>
    public static bool IsHealthCheckPath(string? path)
    {
        var segments = (path ?? "").Split(['/'], StringSplitOptions.RemoveEmptyEntries);
        if (segments.Length == 0)
        {
            return false;
        }

        var last = segments[segments.Length - 1].ToLowerInvariant().Replace("-", "");
        return Array.IndexOf(HealthPathSegments, last) >= 0
            || (
                last is "live" or "ready" or "startup"
                && segments.Length > 1
                && segments[segments.Length - 2].Equals("health", StringComparison.OrdinalIgnoreCase)
            );
    }
}
