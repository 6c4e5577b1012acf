namespace Spof.Reporting;

/// <summary>Holds the information about a run that CI reports include in addition to the findings.</summary>
/// <param name="ToolVersion">The semantic version of the tool.</param>
/// <param name="ExitCode">The exit code of the run.</param>
/// <param name="Gate">The explanation of the quality gate's result; null if no gate was requested.</param>
/// <param name="FailOn">The minimum severity of a finding that fails the gate.</param>
/// <param name="PathPrefix">
/// The scanned folder relative to the root of the repository, with a trailing slash; empty for the root itself.
/// </param>
public sealed record RunContext(
    string ToolVersion,
    int ExitCode = 0,
    string? Gate = null,
    FindingLevel FailOn = FindingLevel.None,
    string PathPrefix = ""
)
{
    /// <summary>The commit that the scanned working tree is based on; null if it is unknown, or if no report shows it.</summary>
    public string? Commit { get; init; }

    /// <summary>Returns the location of a finding, relative to the repository root.</summary>
    internal SourcePosition GetLocation(Finding finding) =>
        (finding.PrimaryEvidence?.At ?? new("spof.yml", 1)).ToRepositoryRelative(PathPrefix);
}
