namespace SpofAnalyzers.Code;

/// <summary>Recognizes health check endpoints by their path.</summary>
internal static class HealthPath
{
    private static readonly HashSet<string> LivenessWords = new(StringComparer.OrdinalIgnoreCase)
    {
        "live",
        "livez",
        "liveness",
        "alive",
    };

    private static readonly HashSet<string> HealthWords = new(LivenessWords, StringComparer.OrdinalIgnoreCase)
    {
        "health",
        "healthz",
        "healthcheck",
        "healthchecks",
        "hc",
        "ready",
        "readyz",
        "readiness",
        "ping",
        "status",
        "heartbeat",
    };

    /// <summary>
    /// Returns true for a health probe path. A path with a route parameter is treated as an application endpoint.
    /// </summary>
    public static bool IsHealthCheckPath(string path) =>
        path.IndexOf('{') < 0 && path.IndexOf(' ') < 0 && SplitIntoWords(path).Any(HealthWords.Contains);

    /// <summary>Returns true for the path of a liveness probe, which determines whether an instance is restarted.</summary>
    public static bool IsLivenessPath(string path) => SplitIntoWords(path).Any(LivenessWords.Contains);

    /// <summary>Returns true if a file may contain a word of a health probe path.</summary>
    public static bool MayContainHealthPath(FileWordFilter file) => HealthWords.Any(file.MayMention);

    private static IEnumerable<string> SplitIntoWords(string path) => path.Split('/', '-', '_', '.').Where(w => w.Length > 0);
}
