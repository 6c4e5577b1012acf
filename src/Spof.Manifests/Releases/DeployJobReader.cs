using Spof.Manifests.Compose;
using Spof.Manifests.Pipelines;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Releases;

/// <summary>Records each job of a pipeline that deploys or publishes a new version.</summary>
/// <param name="scanContext">The scan, which receives the jobs and a note for each file that releases a version.</param>
/// <param name="findBuild">Returns the program that a release deploys, or null.</param>
internal sealed class DeployJobReader(ManifestScanContext scanContext, Func<Release, BuildDeclaration?> findBuild)
{
    private static readonly ReleaseEffect RunsInProduction = new("runs in the production environment") { HasPlatform = false };

    private readonly AppliedFileFinder _files = new(scanContext);
    private readonly List<(SourcePosition At, ReleaseEffect Effect)> _releases = [];

    public void Read()
    {
        var jobs = scanContext
            .Pipelines.Steps.Where(step => !step.Job.IsManual)
            .GroupBy(step => (step.Job, Role: GetRole(step)))
            .ToList();

        // Beside a production job, an environment with a name of its own, such as "research", is another one.
        var hasProduction = jobs.Exists(job => job.Key.Role == DeployJobRole.Production);
        foreach (var job in jobs)
        {
            var hasOwnEnvironment =
                job.Key is { Role: DeployJobRole.Unnamed, Job.Environment: { } name } && PipelineTokens.IsKnown(name);
            ReadJob([.. job], hasProduction && hasOwnEnvironment ? DeployJobRole.OtherEnvironment : job.Key.Role);
        }

        var releases = _releases.FindAll(release => release.Effect != RunsInProduction);
        scanContext.AddGaps(
            (releases.Count > 0 ? releases : _releases.Take(1))
                .OrderBy(release => release.Effect == ReleaseEffect.Image)
                .DistinctBy(release => release.At.Path)
                .Select(release => new Gap(release.At, $"this pipeline {release.Effect.Description}", GapKind.Note)
                {
                    Subject = GapSubject.Release,
                })
        );
    }

    private DeployJobRole GetRole(PipelineStep step)
    {
        var passed =
            step.Job.Environment is null && !step.Job.IsForPullRequests
                ? step.FindInput("environment", "env", "environmentName")
                : null;
        var job = step.Job with { Environment = step.Job.Environment ?? passed };
        if (job.FindEnvironmentName(scanContext.Environment) is not { } name)
        {
            var words = $"{job.Pipeline}/{job.Stage}/{job.Name}".ToLowerInvariant().Split('/', '.', '-', '_');
            return words.Any(NonProductNames.TestScriptWords.Contains) ? DeployJobRole.Test : DeployJobRole.Unnamed;
        }

        if (EnvironmentNames.AreEquivalent(name, scanContext.Environment))
        {
            return DeployJobRole.Production;
        }

        return job.IsForPullRequests ? DeployJobRole.Test : DeployJobRole.OtherEnvironment;
    }

    private void ReadJob(List<PipelineStep> steps, DeployJobRole role)
    {
        var effects = (
            from step in steps
            let effect = ReleaseEffect.Find(step)
            where effect is not null
            select (Step: step, Effect: effect)
        ).ToList();
        var declaresProduction = role == DeployJobRole.Production && steps[0].Job.Environment is not null;
        if (effects.Count == 0 && declaresProduction && !steps.Exists(DeployedComposeFiles.MayStartContainers))
        {
            effects.Add((steps[0], RunsInProduction));
        }

        var namingSteps = role == DeployJobRole.Production ? steps : effects.Where(e => e.Effect.IsShared).Select(e => e.Step);
        ImmutableArray<string> files = [.. steps.SelectMany(_files.FindApplied).Union(namingSteps.SelectMany(_files.FindNamed))];
        if (effects.Count == 0 && files.IsEmpty)
        {
            return;
        }

        scanContext.Jobs.Add(
            new(effects.Select(e => e.Step).FirstOrDefault(steps[0]).At, role)
            {
                Files = files,
                Formats = [.. effects.Select(e => e.Effect.Format).OfType<string>().Distinct()],
                Programs = [.. steps.Select(Release.FromStep).OfType<Release>().Select(Describe)],
                HasPlatform = effects.Exists(e => e.Effect.HasPlatform),
                IsRelease = effects.Count > 0,
                HasUntracedManifests =
                    steps.Exists(Kubernetes.Deployments.AppliedManifests.AppliesManifests)
                    && !steps.SelectMany(_files.FindApplied).Any(path => ManifestFileExtensions.IsYaml(path)),
            }
        );
        if (role != DeployJobRole.Test)
        {
            _releases.AddRange(effects.Select(e => (e.Step.At, e.Effect)));
        }
    }

    /// <summary>App Service shares the keys of a package. A custom container has its own files by default.</summary>
    private PublishedProgram Describe(Release release) =>
        new(findBuild(release), release.Image is null && ReleaseEffect.Find(release.Step) == ReleaseEffect.AppService);
}
