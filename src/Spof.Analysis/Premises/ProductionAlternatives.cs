using Spof.Analysis.Findings;

namespace Spof.Analysis.Premises;

/// <summary>
/// Compares the analyzed deployments with the others that may be production. A guess about production does no harm where they agree.
/// </summary>
internal sealed class ProductionAlternatives(SystemModel system)
{
    private readonly ImmutableArray<ProductionCandidate> _candidates = system.ProductionCandidates ?? [];

    private IEnumerable<string> LikelyIds => _candidates.Where(c => !c.IsUnlikely).Select(c => c.TargetId);

    /// <summary>Returns the clause that states that a deployment is production.</summary>
    public static string Describe(string name) => $"'{name}' is production";

    /// <summary>Returns true if production may be another deployment, which does not have a finding.</summary>
    /// <param name="finding">A finding about an analyzed deployment.</param>
    /// <param name="violationsByTarget">The violations of all targets, including those that are not analyzed as production.</param>
    public bool MayLackFinding(Finding finding, ILookup<string, SystemViolation> violationsByTarget)
    {
        if (
            _candidates.FirstOrDefault(c => c.TargetId == finding.TargetId) is not { } own
            || finding.Class == FailureClass.ThirdParty
        )
        {
            return false;
        }

        var editions = system
            .Targets.Where(t => t.Role == TargetRole.Development || IsAlternative(t.Id) || IsAlternative(own.TargetId))
            .Where(t => !t.IsDevelopmentSetup)
            .IntersectBy(LikelyIds, t => t.Id);
        return own.IsUnlikely
            || (finding.Class == FailureClass.Instance && FindDifferences(finding.NodeName).Any(other => other.Instances.Min > 1))
            || editions.Any(edition =>
                IsInEdition(finding, edition) && !violationsByTarget[edition.Id].Any(other => IsSame(finding, other))
            );
    }

    /// <summary>Returns the name of a variant that may be production, and that runs one instance of a workload; or null.</summary>
    public string? FindVariantWithOneInstance(string workload) =>
        FindDifferences(workload).Where(other => other.Instances.Min == 1).Select(other => other.Name).FirstOrDefault();

    private bool IsAlternative(string targetId) => system.AlternativeTargetIds.Contains(targetId);

    private IEnumerable<(string Name, Count Instances)> FindDifferences(string workload) =>
        from variant in system.Variants.IntersectBy(LikelyIds, variant => variant.Id)
        from difference in variant.Differences
        where difference.Workload == workload
        select (variant.Id, difference.Instances);

    /// <summary>Returns true if an edition runs a program that the finding affects, so that it is an alternative for it.</summary>
    private static bool IsInEdition(Finding finding, DeploymentTarget edition) =>
        edition.Components.Any(component => !component.Projects.IsEmpty && finding.Witness.Contains(component.Id));

    private static bool IsSame(Finding one, Violation other) =>
        (one.RuleId, one.Verdict) == (other.RuleId, other.Verdict)
        && (one.NodeId == other.NodeId || one.NodeName == other.NodeName);
}
