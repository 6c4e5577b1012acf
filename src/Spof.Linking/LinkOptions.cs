namespace Spof.Linking;

/// <summary>Specifies options for linking the code model with the manifest model.</summary>
public sealed record LinkOptions
{
    /// <summary>The name of the system if neither <c>spof.yml</c> nor a solution specifies one.</summary>
    public required string SystemName { get; init; }

    public SpofSettings Settings { get; init; } = SpofSettings.Default;

    /// <summary>
    /// The environment from the command line, or null to use each workload's own, which defaults to Production.
    /// </summary>
    public string? Environment { get; init; }

    /// <summary>The ID or name of the only target to analyze, or null to select the targets automatically.</summary>
    public string? AnalyzedTarget { get; init; }

    /// <summary>Whether the repository is one part of a system, so that other repositories may resolve its addresses.</summary>
    internal bool IsFragment { get; init; }
}
