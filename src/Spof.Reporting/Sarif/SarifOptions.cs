namespace Spof.Reporting;

/// <summary>Holds the options and run metadata of a SARIF report.</summary>
/// <param name="ToolVersion">The semantic version of the tool.</param>
/// <param name="ExitCode">The exit code of the run.</param>
/// <param name="MaxResults">The maximum number of results. A notification reports how many were omitted.</param>
/// <param name="PathPrefix">
/// The scanned folder relative to the repository root, with a trailing slash; empty for the root.
/// </param>
/// <param name="ReadFile">Returns the text of a scanned file for line fingerprints, or null if it cannot be read.</param>
public sealed record SarifOptions(
    string ToolVersion,
    int ExitCode,
    int MaxResults = 1000,
    string PathPrefix = "",
    Func<string, string?>? ReadFile = null
)
{
    /// <summary>
    /// True to emit a separate rule for each single point of failure, such as <c>SPOF7001/orders-db</c>. Code scanning takes the
    /// title of an alert from its rule.
    /// </summary>
    public bool HasRulePerFinding { get; init; }
}
