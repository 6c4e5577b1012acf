using Spof.Analysis.CutSets;

namespace Spof.Analysis.Findings;

/// <summary>Represents what a system rule has found in one deployment.</summary>
/// <param name="Analysis">The analyzed deployment.</param>
internal sealed record SystemViolation(TargetAnalysis Analysis) : Violation
{
    /// <inheritdoc cref="Finding.EquivalentChecks"/>
    public ImmutableArray<string> EquivalentChecks { get; init; } = [];

    /// <summary>The facts that determine the level, except for the basis.</summary>
    public required SeverityFacts Severity { get; init; }

    /// <summary>A further fact that the rule requires, and that the files do not show; null if there is none.</summary>
    public Premise? Premise { get; init; }

    public ImmutableArray<OperationMode> Modes { get; init; } = [];

    public ImmutableArray<string> Nodes { get; init; } = [];

    /// <summary>The entry points that the violation is about. They determine its rank.</summary>
    public IReadOnlyCollection<EntryPoint> EntryPoints { get; init; } = [];

    /// <summary>The indexes of additional components that are down, such as service routes that are not entry points.</summary>
    public List<int> DownComponents { get; init; } = [];

    /// <summary>True if <see cref="EntryPoints"/> are down; false if they are affected but stay up.</summary>
    public bool AreEntryPointsDown { get; init; } = true;

    /// <summary>
    /// The indexes of the entry points that are or may be down, in ascending order; null if they were not computed. The other
    /// entry points stay up, unless they make an unresolved call.
    /// </summary>
    public IReadOnlyList<int>? PossiblyDownEntryPoints { get; init; }

    /// <inheritdoc cref="Finding.CannotRestart"/>
    public BlockedRestart? CannotRestart { get; init; }

    /// <summary>Distinguishes violations of the same rule for the same node when their failure class does not.</summary>
    public string? Discriminator { get; init; }

    public DeploymentTarget Target => Analysis.Index.Target;

    public override string TargetId => Target.Id;

    public override string Fingerprint =>
        Fingerprints.Compute(RuleId, NodeId, $"{TargetId}/{Discriminator ?? Class?.ToString() ?? "state"}");

    /// <summary>The <see cref="Violation.Basis"/>, which is unknown for an outage that is only possible.</summary>
    public PremiseBasis EffectiveBasis => Verdict == OutageCertainty.Possible ? PremiseBasis.Unknown : Basis;

    /// <summary>Returns the component that it is about; null if it is about a domain or an entry point.</summary>
    public Component? FindComponent() =>
        Analysis.Index.IndexOf(NodeId) is >= 0 and var index ? Analysis.Index.Components[index] : null;
}
