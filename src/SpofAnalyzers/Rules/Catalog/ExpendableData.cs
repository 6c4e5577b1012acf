namespace SpofAnalyzers.Rules;

/// <summary>Recognizes data whose loss does no harm, such as telemetry, by the name of its type or member.</summary>
internal static class ExpendableData
{
    private static readonly HashSet<string> ExpendableDataWords =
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
    public static bool IsExpendableName(string name) =>
        NameTokenizer
            .SplitIntoWords(name)
            .Any(word => ExpendableDataWords.Contains(word) || ExpendableDataWords.Contains(word.TrimEnd('s')));
}
