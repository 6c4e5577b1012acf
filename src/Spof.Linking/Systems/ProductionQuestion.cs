namespace Spof.Linking;

/// <summary>Decides whether the files leave open which deployment is production.</summary>
/// <param name="analyzed">The deployments that were selected.</param>
/// <param name="editions">The other deployments and variants that may run the same programs.</param>
/// <param name="productPurpose">The purpose of the folders that hold the product.</param>
internal sealed class ProductionQuestion(
    ImmutableArray<DeploymentCandidate> analyzed,
    List<DeploymentCandidate> editions,
    FolderPurpose productPurpose
)
{
    /// <summary>The selected deployments that run programs, or else all of them. The rest only supports these.</summary>
    private readonly List<DeploymentCandidate> _main =
    [
        .. analyzed.Where(d => !d.Projects.IsEmpty || analyzed.All(other => other.Projects.IsEmpty)),
    ];

    /// <summary>Returns the deployments that may be production, the analyzed ones first; null if there is no doubt.</summary>
    /// <param name="hasProduction">True if an analyzed deployment is taken for production.</param>
    /// <param name="jobs">The jobs that deploy.</param>
    public ImmutableArray<ProductionCandidate>? FindCandidates(bool hasProduction, ProductionJobs jobs)
    {
        var mayApplyOtherCluster =
            jobs.HasUntracedManifests
            && !_main.Exists(d => d.Target.Kind.RunsInCluster)
            && editions.Exists(d => d is { Target: { Kind.RunsInCluster: true, IsVariant: false }, HasProductionProjects: true });
        var isSettled = hasProduction
            ? _main.Exists(d => d.IsDeployed)
                || _main.TrueForAll(IsConfirmed)
                || (!_main.Exists(IsDoubtful) && !editions.Exists(IsRival))
            : jobs.HasPlatform || (analyzed.IsEmpty && editions.Count == 0);
        if (isSettled && !mayApplyOtherCluster)
        {
            return null;
        }

        return
        [
            .. analyzed.Select(d => CreateCandidate(d.Target, d.IsNamedAfterOtherEnvironment)),
            .. editions.Select(d => CreateCandidate(d.Target, IsUnlikely(d))),
        ];
    }

    /// <summary>A name decides unless another edition has such a name too.</summary>
    private bool IsConfirmed(DeploymentCandidate deployment) =>
        deployment.Target.SelectionBasis == PremiseBasis.Confirmed
        || (
            deployment.IsMarkedAsProduction
            && !editions.Exists(edition => edition is { IsMarkedAsProduction: true, Target.IsVariant: false } && IsRival(edition))
        );

    /// <summary>Returns true for a selected deployment that may not be production even if there is no other.</summary>
    private bool IsDoubtful(DeploymentCandidate deployment) =>
        deployment.IsNamedAfterOtherEnvironment
        || deployment.HasValuesOfOtherEnvironment
        || deployment.MayBeComposeForDevelopers
        || deployment.Target is { Kind.IsApplicationModel: true, Platform: null }
        || _main.Exists(other => other != deployment && other.SharesProgramWith(deployment));

    private bool IsRival(DeploymentCandidate edition) =>
        !IsUnlikely(edition) && (!edition.Projects.IsEmpty || _main.TrueForAll(d => d.Projects.IsEmpty));

    private bool IsUnlikely(DeploymentCandidate edition) =>
        edition.IsNamedAfterOtherEnvironment
        || edition.Evidence > JobEvidence.None
        || edition.Target is { IsVariant: true, Kind.IsApplicationModel: true }
        || edition.Purpose > productPurpose
        || (analyzed.All(d => d.IsMarkedAsProduction) && !edition.IsMarkedAsProduction)
        || (
            analyzed.Any(d => d.Target.SelectionBasis == PremiseBasis.Read)
            && edition.Target.SelectionBasis == PremiseBasis.Guessed
        );

    private static ProductionCandidate CreateCandidate(TargetDeclaration target, bool isUnlikely) =>
        new(target.Id, StatedTargets.GetPortableName(target), target.Workloads[0].At.At, isUnlikely);
}
