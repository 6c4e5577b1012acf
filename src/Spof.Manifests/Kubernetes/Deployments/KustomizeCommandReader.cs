using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes.Kustomize;
using Spof.Manifests.Pipelines;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Kubernetes.Deployments;

/// <summary>
/// Finds the steps of scripts and pipelines that apply a scanned overlay: <c>kubectl apply -k</c>, a build whose output is
/// applied, or a task that bakes it.
/// </summary>
internal static class KustomizeCommandReader
{
    public static IEnumerable<(DeploymentSource Deployment, SourcePosition At)> FindDeployments(ManifestScanContext scanContext)
    {
        var steps = scanContext.Pipelines.Steps;
        var appliedBuilds = AppliedManifests.FindStepsWithAppliedOutput(steps);
        var overlays =
            from step in steps
            where MayApplyOverlay(step, appliedBuilds.Contains(step))
            from word in GetOverlayArguments(step)
            from resolution in ResolveOverlayPath(word, step, scanContext.Files)
            select (
                Folder: resolution.PathsByArgument[word],
                step.At,
                Environment: step.Job.Environment
                    ?? (step.Job.IsForPullRequests ? step.Job.FindEnvironmentName(scanContext.Environment) : null)
            );
        return overlays
            .Distinct()
            .Select(overlay => (CreateDeployment(overlay.Folder, overlay.At, overlay.Environment), overlay.At));
    }

    public static bool MayApplyOverlay(PipelineStep step, bool isOutputApplied) =>
        isOutputApplied || step.Task is not null || AppliedManifests.IsApplyCommand(step);

    private static DeploymentSource CreateDeployment(string folder, SourcePosition at, string? environment) =>
        DeploymentSource.FromOverlay(folder, at) with
        {
            EnvironmentHints = [folder, environment is null ? null : PipelineTokens.Replace(environment, "-")],
        };

    private static List<StepPathResolution> ResolveOverlayPath(string word, PipelineStep step, ScannedFiles files)
    {
        var overlayFolders = files.Paths.Where(KustomizeBuilder.IsKustomization).Select(RepositoryPath.GetFolder);
        return new StepPathResolver(step).Resolve(word, StepPathResolution.Empty, IsOverlayFolder, overlayFolders);

        bool IsOverlayFolder(string folder) => KustomizeBuilder.FindKustomizationFile(folder, files) is not null;
    }

    public static IEnumerable<string> GetOverlayArguments(PipelineStep step)
    {
        if (step.IsCommand("kustomize", "build") || step.IsCommand("kubectl", "kustomize"))
        {
            return step.Words.Skip(2).Where(word => !word.StartsWith('-')).DefaultIfEmpty(".");
        }

        return step.FindInput("kustomizationPath") is { } path ? [path] : step.GetOptionValues("-k", "--kustomize");
    }
}
