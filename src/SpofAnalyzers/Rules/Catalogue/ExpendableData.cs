namespace SpofAnalyzers.Rules;

/// <summary>Recognizes data whose loss does no harm, such as telemetry, by the name of its type or member.</summary>
internal static class ExpendableData
{
    private static readonly HashSet<string> Words =
    [
        "analytics",
        "cache",
        "click",
        "heartbeat",
        "log",
        "logger",
        "logging",
        "metric",
        "progress",
        "sensor",
        "telemetry",
        "trace",
        "tracing",
        "view",
    ];

    /// <summary>Returns true if a word of a name, in the singular or plural, denotes such data.</summary>
    public static bool IsNamedBy(string name) =>
        KeyWords.SplitIntoWords(name).Any(word => Words.Contains(word) || Words.Contains(word.TrimEnd('s')));
}
