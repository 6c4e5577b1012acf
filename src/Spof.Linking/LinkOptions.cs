namespace Spof.Linking;

/// <summary>Specifies options for linking the code model with the manifest model.</summary>
public sealed record LinkOptions
{
    /// <summary>The name of the system if neither <c>spof.yml</c> nor a solution specifies one.</summary>
    public required string SystemName { get; init; }

    public SpofSettings Settings { get; init; } = SpofSettings.Default;

    /// <summary>
    /// The ASP.NET Core environment name from the command line. If null, each workload uses the environment that it sets itself,
    /// or Production if it sets none.
    /// </summary>
    public string? Environment { get; init; }

    /// <summary>The ID or name of the only deployment to analyze, or null to select the deployments automatically.</summary>
    public string? AnalyzedTarget { get; init; }

    /// <summary>True to analyze every deployment that may be production, as a baseline does.</summary>
    public bool IncludesAlternatives { get; init; }

    /// <summary>The deployments of the baseline. Unless the user selects one, those that may be production stay analyzed.</summary>
    public IReadOnlyList<BaselineTarget> BaselineTargets { get; init; } = [];

    /// <summary>The IDs of the deployments to analyze in addition to the selected ones.</summary>
    internal ImmutableArray<string> AlternativeTargetIds { get; init; } = [];

    /// <summary>The remarks about inputs that were applied before linking.</summary>
    public ImmutableArray<SettingRemark> Remarks { get; init; } = [];

    /// <summary>Whether the repository is one part of a system, so that other repositories may resolve its addresses.</summary>
    internal bool IsFragment { get; init; }
}
