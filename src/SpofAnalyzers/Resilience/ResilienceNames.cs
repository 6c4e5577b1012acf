namespace SpofAnalyzers.Resilience;

/// <summary>Recognizes names that suggest resilience. These heuristics apply only if the source is unavailable.</summary>
internal static class ResilienceNames
{
    private static readonly string[] ResilienceWordStems =
    [
        "resilien",
        "retry",
        "retries",
        "polly",
        "policy",
        "policies",
        "hedg",
        "fallback",
        "circuit",
    ];

    /// <summary>The methods that add a handler which times out before <c>HttpClient</c>, with another exception.</summary>
    public static string[] TimeoutHandlers { get; } =
    ["AddServiceDefaults", "AddStandardHedgingHandler", "AddStandardResilienceHandler"];

    public static bool SuggestsResilience(string name) => Array.Exists(ResilienceWordStems, name.ToLowerInvariant().Contains);

    /// <summary>Returns true for names such as <c>AddServiceDefaults</c> and <c>AddContosoServiceDefaults</c>.</summary>
    public static bool IsServiceDefaults(string name) => name.IndexOf("ServiceDefaults", StringComparison.Ordinal) >= 0;

    /// <summary>Returns true for a method of a client builder that is known to add no resilience.</summary>
    public static bool IsNeutralSetup(string? method) =>
        method
            is "AddServiceDiscovery"
                or "UseServiceDiscovery"
                or "ConfigureHttpClient"
                or "SetHandlerLifetime"
                or "RemoveAllLoggers"
                or "AddDefaultLogger"
                or "AddHeaderPropagation"
                or "RedactLoggedHeaders";
}
