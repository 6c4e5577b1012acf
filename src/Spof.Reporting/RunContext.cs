namespace Spof.Reporting;

/// <summary>What an output for a pipeline says besides the findings.</summary>
/// <param name="ToolVersion">Semantic version of the tool.</param>
/// <param name="ExitCode">Of the run.</param>
/// <param name="Gate">Why it ends so; null where no gate was asked.</param>
/// <param name="FailOn">Level from which a finding trips the gate.</param>
/// <param name="PathPrefix">The scanned folder relative to the root of the repository, with a trailing slash; empty for the root itself.</param>
public sealed record RunContext(
    string ToolVersion,
    int ExitCode = 0,
    string? Gate = null,
    FindingLevel FailOn = FindingLevel.None,
    string PathPrefix = ""
)
{
    /// <summary>Where a finding points, from the root of the repository.</summary>
    internal SourcePosition PlaceOf(Finding finding) => (finding.Place?.At ?? new("spof.yml", 1)).FromRoot(PathPrefix);
}
