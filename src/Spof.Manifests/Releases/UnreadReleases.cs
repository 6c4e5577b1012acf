using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes.Deployments;
using Spof.Manifests.Pipelines;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Releases;

/// <summary>Finds the unread files that a pipeline deploys, so that no other deployment is taken for production instead.</summary>
internal sealed class UnreadReleases(ManifestScanContext scanContext)
{
    private readonly AppliedManifests _applied = new(scanContext);

    private PipelineStep[] Steps =>
        field ??= [
            .. scanContext.Pipelines.Steps.Where(step => !step.Job.IsManual && step.Job.MayDeployTo(scanContext.Environment)),
        ];

    /// <summary>Returns the model with a mark on each such gap, and on the deployments that the pipelines name as well.</summary>
    public ManifestModel Mark(ManifestModel model)
    {
        var gaps = ImmutableArray.CreateRange(model.Gaps, gap =>
            IsDeployed(gap) ? gap with { IsDeployedByPipeline = true } : gap
        );
        if (!gaps.Any(gap => gap.IsDeployedByPipeline))
        {
            return model;
        }

        var namedPaths = Steps.SelectMany(FindPaths).Where(path => path.Length > 0).ToHashSet(StringComparer.Ordinal);
        return model with
        {
            Gaps = gaps,
            Targets = [.. model.Targets.Select(t => t with { IsNamedByPipeline = t.Workloads.Any(IsNamed) })],
        };

        bool IsNamed(WorkloadDeclaration workload) =>
            _applied.IsApplied(workload.At.At.Path)
            || namedPaths.Contains(workload.At.At.Path)
            || namedPaths.Contains(RepositoryPath.GetFolder(workload.At.At.Path));
    }

    private bool IsDeployed(Gap gap) =>
        gap is { Deploys: { } format, Subject: not GapSubject.Rendering }
        && (_applied.IsApplied(gap.At.Path) || Steps.Any(step => ReleaseDetector.DeploysFormat(step, format)));

    private IEnumerable<string> FindPaths(PipelineStep step) =>
        step
            .Words.Concat(step.Inputs.Values)
            .Select(word => scanContext.Pipelines.FindPath(step, word))
            .OfType<string>()
            .Append(step.WorkingFolder);
}
