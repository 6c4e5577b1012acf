using Spof.Manifests.Kubernetes.Deployments;

namespace Spof.Manifests.Kubernetes;

/// <summary>A <c>replicas</c> field that overwrites the count of an autoscaler whenever the manifest is applied.</summary>
/// <param name="Workload">The name of the workload.</param>
/// <param name="Replicas">The count in the manifest.</param>
/// <param name="Autoscaled">The range of the autoscaler.</param>
/// <param name="Sync">When the count is applied.</param>
/// <param name="At">The location of the count.</param>
/// <param name="AutoscalerAt">The location of the autoscaler's minimum.</param>
internal sealed record ReplicaCountReset(
    string Workload,
    int Replicas,
    Count Autoscaled,
    ReplicaSync Sync,
    Evidence At,
    Evidence AutoscalerAt
)
{
    public static readonly Remedy Fix = new(
        "Remove 'replicas', which overrides the autoscaler.",
        "The first apply without the field can scale to one instance; 'kubectl apply edit-last-applied' avoids that. In Argo CD, "
            + "you can instead list /spec/replicas under ignoreDifferences and set RespectIgnoreDifferences=true."
    );

    public bool IsContinuous => Sync == ReplicaSync.Continuous;

    public bool IsBelowMinimum => Replicas < Autoscaled.Min;

    /// <summary>Returns the range between the declared count and the autoscaler's maximum.</summary>
    public Count GetInstances() =>
        Count.FromRange(Replicas, Autoscaled.Max, $"each sync resets the autoscaled count to {Replicas}");

    public DeploymentDefect ToDefect()
    {
        var cause = IsContinuous ? "GitOps sync keeps resetting" : "Each deployment resets";
        var replicas = Phrases.FormatCount(Replicas, "replica", "replicas");
        var problem = $"{cause} '{Workload}' to {replicas}, although its autoscaler runs {Autoscaled}.";
        return new(DefectKind.CountReset, problem, Fix, [At, AutoscalerAt]) { Mitigation = GetMitigation() };
    }

    private string? GetMitigation()
    {
        if (!IsBelowMinimum)
        {
            return "the count stays within the range of the autoscaler";
        }

        var losesMostInstances = Sync == ReplicaSync.OnDeployment && Replicas < Autoscaled.Min - Replicas;
        return IsContinuous || losesMostInstances ? null : "the autoscaler restores the count soon after a deployment";
    }
}
