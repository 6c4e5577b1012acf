using System.IO.Enumeration;
using Spof.Manifests.Pipelines;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Releases;

/// <summary>Gives each workload that a pipeline deploys to the build of what the pipeline puts into it.</summary>
internal sealed class ReleaseLinker(ManifestScanContext scanContext, List<ImageBuild> images, List<PublishedPackage> packages)
{
    private const int MaxReleases = 500;

    private ILookup<string, string> ProjectsByName =>
        field ??= scanContext
            .Files.Paths.Where(PublishedPackage.IsProjectFile)
            .ToLookup(path => Path.GetFileNameWithoutExtension(path), StringComparer.OrdinalIgnoreCase);

    public void LinkReleases()
    {
        var releases = scanContext
            .Pipelines.Steps.Select(Release.FromStep)
            .OfType<Release>()
            .DistinctBy(release => (release.Step.Job.Pipeline, release.Step.At, release.Host, release.Package, release.Image))
            .Take(MaxReleases);
        var builds = (
            from release in releases
            let build = release.Image is { } image ? FindImageBuild(image) : FindPackageBuild(release)
            where build is not null
            select (Names: FindHostNames(release.Host), Build: build)
        ).ToList();
        // Each program may have a template of its own, so the hosts of all templates are counted.
        var hasOneCloudHost =
            scanContext
                .Targets.Where(t => t is { IsCloud: true, IsVariant: false, OtherEnvironment: null })
                .SelectMany(t => t.Workloads)
                .Where(CanReceiveRelease)
                .DistinctBy(host => Normalize(host.Name))
                .Count() <= 1;
        for (var index = 0; index < scanContext.Targets.Count && builds.Count > 0; index++)
        {
            scanContext.Targets[index] = Link(scanContext.Targets[index], builds, hasOneCloudHost);
        }
    }

    private static TargetDeclaration Link(
        TargetDeclaration target,
        List<(string[] Names, BuildDeclaration Build)> releases,
        bool hasOneCloudHost
    )
    {
        var hosts = target.Workloads.Where(CanReceiveRelease).ToList();
        var buildsByHost = releases
            .SelectMany(
                release => release.Names.SelectMany(name => FindHosts(name, hosts)),
                (release, host) => (host.Id, release.Build)
            )
            .ToLookup(pair => pair.Id, pair => pair.Build);
        var isOnlyHost = hasOneCloudHost && target.IsCloud && hosts.Count == 1 && buildsByHost.Count == 0;
        var unnamed = releases
            .Where(release => isOnlyHost && release.Names.Contains("*"))
            .Select(release => release.Build with { At = release.Build.At.MarkAsGuess() });
        return target with
        {
            Workloads =
            [
                .. target.Workloads.Select(w => WithBuild(w, isOnlyHost && w.Id == hosts[0].Id ? unnamed : buildsByHost[w.Id])),
            ],
        };
    }

    private static bool CanReceiveRelease(WorkloadDeclaration workload) =>
        workload is { Cloud: null or { IsVirtualMachine: false }, Containers: [{ Build: null, IsInitContainer: false }, ..] };

    /// <summary>Returns the workloads with a name, which may differ in its environment. A pattern must match only one.</summary>
    private static List<WorkloadDeclaration> FindHosts(string pattern, List<WorkloadDeclaration> hosts)
    {
        var known = Normalize(pattern.Replace("*", "", StringComparison.Ordinal));
        if (known.Length == 0)
        {
            return [];
        }

        var named = hosts.FindAll(host =>
            Normalize(host.Name) == known || (host.Cloud is not null && Normalize(host.Containers[0].Name) == known)
        );
        var matches = named.Count > 0 ? named : hosts.FindAll(host => FileSystemName.MatchesSimpleExpression(pattern, host.Name));
        return named.Count > 0 || matches.Count == 1 ? matches : [];
    }

    private static string Normalize(string name) =>
        Spof.Shared.NameTokenizer.ToLowerAlphanumeric(EnvironmentNames.RemoveEnvironmentWords(name));

    /// <summary>Sets the build of a workload, unless the releases disagree about its program.</summary>
    private static WorkloadDeclaration WithBuild(WorkloadDeclaration workload, IEnumerable<BuildDeclaration> builds) =>
        builds.DistinctBy(build => (build.EntryAssembly, string.Join(' ', build.ProjectFiles))).ToList() is [var only]
            ? workload with
            {
                Containers = workload.Containers.SetItem(0, workload.Containers[0] with { Build = only }),
            }
            : workload;

    /// <summary>
    /// Returns the names in the template output that a token refers to, or else the name with '*' for each token.
    /// </summary>
    private string[] FindHostNames(string host)
    {
        var pattern = PipelineTokens.Replace(host, "*");
        string[] outputs =
        [
            .. from token in pattern == "*" ? PipelineTokens.GetNames(host) : []
            from word in token.Split('.')
            from deployment in scanContext.Clouds.Analyzed.Concat(scanContext.Clouds.Variants)
            from text in deployment.FindOutputTexts(word)
            select text,
        ];
        return outputs.Length > 0 ? [.. outputs.Distinct()] : [pattern];
    }

    private BuildDeclaration? FindImageBuild(string image) =>
        ImageBuild
            .FindClosest(images, image)
            .Select(found => found.Build)
            .DistinctBy(build => (build.Dockerfile, build.EntryAssembly))
            .ToList()
            is [var only]
            ? only
            : null;

    private BuildDeclaration? FindPackageBuild(Release release)
    {
        var step = release.Step;
        var names = PublishedPackage.SplitPath(release.Package!).ToList();
        var project = names.Select(name => FindOnly(ProjectsByName[name])).LastOrDefault(found => found is not null)
            ?? FindPublishedProject(step, names)
            ?? FindOnly(PublishedPackage.FindProjectFiles(step, release.Package!, scanContext));
        return project is null ? null : PublishedPackage.CreateBuild([project], step.At, "deploys");
    }

    /// <summary>
    /// Returns the project whose package shares the most names with a path, or with the artifact that the job downloads.
    /// </summary>
    private string? FindPublishedProject(PipelineStep step, List<string> names)
    {
        var downloads = scanContext
            .Pipelines.Steps.TakeWhile(earlier => !ReferenceEquals(earlier, step))
            .Where(earlier =>
                earlier.Job == step.Job && earlier.Task?.Contains("download", StringComparison.OrdinalIgnoreCase) == true
            );
        var artifact = downloads.LastOrDefault()?.FindInput("name", "artifact", "artifactName") ?? "";
        var best = packages
            .Where(package => package.Step.Job.Pipeline == step.Job.Pipeline)
            .GroupBy(package => (names.Count(package.Names.Contains), package.Names.Contains(artifact)))
            .MaxBy(group => group.Key);

        // The entries of a matrix publish to the same folder, each just before it deploys.
        var previous = scanContext
            .Pipelines.Steps.TakeWhile(earlier => !ReferenceEquals(earlier, step))
            .LastOrDefault(earlier =>
                earlier.Job == step.Job && best?.Any(package => ReferenceEquals(package.Step, earlier)) == true
            );
        return FindOnly(
            (best?.AsEnumerable() ?? [])
                .Where(package => previous is null || ReferenceEquals(package.Step, previous))
                .Select(package => package.Project)
        );
    }

    private static string? FindOnly(IEnumerable<string> projects) => projects.Distinct().ToList() is [var only] ? only : null;
}
