using System.IO.Enumeration;
using Spof.Manifests.Containers;
using Spof.Manifests.Pipelines;
using Spof.Manifests.Scanning;
using Spof.Shared;

namespace Spof.Manifests.Releases;

/// <summary>Gives each workload that a pipeline deploys to the build of what the pipeline puts into it.</summary>
internal sealed class ReleaseLinker(ManifestScanContext scanContext, List<ImageBuild> images, List<PublishedPackage> packages)
{
    private const int MaxReleases = 500;

    private readonly Dictionary<ReleaseKey, BuildDeclaration?> _builds = [];

    private ILookup<string, string> ProjectsByName =>
        field ??= scanContext
            .Files.Paths.Where(PublishedPackage.IsProjectFile)
            .ToLookup(path => Path.GetFileNameWithoutExtension(path), StringComparer.OrdinalIgnoreCase);

    public void LinkReleases()
    {
        var releases = scanContext.Pipelines.Steps.Select(Release.FromStep).OfType<Release>().DistinctBy(GetKey);
        var builds = (
            from release in releases
            let build = FindBuild(release)
            let webJobs = FindWebJobs(release)
            where build is not null || webJobs.Count > 0
            select new HostContent(FindHostNames(release), build, webJobs)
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

    /// <summary>Returns the program that a release deploys; null if it is unknown.</summary>
    public BuildDeclaration? FindBuild(Release release) =>
        _builds.Count >= MaxReleases
            ? _builds.GetValueOrDefault(GetKey(release))
            : _builds.GetOrAdd(GetKey(release), _ =>
                release.Image is { } image ? FindImageBuild(image) : FindPackageBuild(release)
            );

    private static ReleaseKey GetKey(Release release) =>
        new(release.Step.Job.Pipeline, release.Step.At, release.Host, release.Package, release.Image);

    private static TargetDeclaration Link(TargetDeclaration target, List<HostContent> releases, bool hasOneCloudHost)
    {
        var hosts = target.Workloads.Where(CanReceiveRelease).ToList();
        var contentsByHost = releases
            .SelectMany(
                release => release.Names.SelectMany(name => FindHosts(name, hosts)),
                (release, host) => (host.Id, release)
            )
            .ToLookup(pair => pair.Id, pair => pair.release);
        var isOnlyHost = hasOneCloudHost && target.IsCloud && hosts.Count == 1 && contentsByHost.Count == 0;
        var unnamed = releases
            .Where(release => isOnlyHost && release.Names.Contains("*"))
            .Select(release =>
                release with
                {
                    Build = release.Build is { } build ? build with { At = build.At.MarkAsGuess() } : null,
                }
            );
        return target with
        {
            Workloads =
            [
                .. target.Workloads.SelectMany(w =>
                    Fill(w, [.. isOnlyHost && w.Id == hosts[0].Id ? unnamed : contentsByHost[w.Id]])
                ),
            ],
        };
    }

    /// <summary>Returns a host with its program, followed by a workload for each WebJob, which runs on the same instances.</summary>
    private static IEnumerable<WorkloadDeclaration> Fill(WorkloadDeclaration host, List<HostContent> contents)
    {
        var webJobs = contents
            .SelectMany(content => content.WebJobs)
            .Where(_ => host.Cloud is not null)
            .DistinctBy(job => job.Project);
        return webJobs
            .Select(job =>
                WithBuild(CreateWebJob(host, job), [PublishedPackage.CreateBuild([job.Project], job.Step.At, "publishes")])
            )
            .Prepend(WithBuild(host, contents.Select(content => content.Build).OfType<BuildDeclaration>()));
    }

    private static WorkloadDeclaration CreateWebJob(WorkloadDeclaration site, PublishedPackage job) =>
        site with
        {
            Id = $"{site.Id}/{RepositoryPath.GetFileName(job.Output)}",
            Name = RepositoryPath.GetFileName(job.Output),
            DisplayName = null,
            Role = job.WebJobRole!.Value,
            Cloud = site.Cloud! with { IsWorker = true },
            Containers = [site.Containers[0] with { Ports = [], Probes = [] }],
            FailedChecks = [],
            Defects = [],
        };

    private List<PublishedPackage> FindWebJobs(Release release) =>
        release.Package is { } path && packages.Exists(package => package.WebJobRole is not null)
            ?
            [
                .. packages.Where(package =>
                    package.WebJobRole is not null
                    && package.Step.Job.Pipeline == release.Step.Job.Pipeline
                    && PublishedPackage.SplitPath(path).TakeLast(1).Any(package.Names.Contains)
                ),
            ]
            : [];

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
    private string[] FindHostNames(Release release)
    {
        var host = release.Host;
        var pattern = PipelineTokens.Replace(host, "*");
        string[] outputs =
        [
            .. from token in pattern == "*" ? PipelineTokens.GetNames(host) : []
            from word in token.Split('.')
            from deployment in scanContext.Clouds.Analyzed.Concat(scanContext.Clouds.Variants)
            from text in deployment.FindOutputTexts(word)
            select text,
        ];
        if (outputs.Length > 0)
        {
            return [.. outputs.Distinct()];
        }

        // A last word that also ends the name of the stage is the owner's name for the environment. A template may not know it.
        var words = pattern.Split('-');
        var endsWithStage =
            words is [_, _, .., { Length: > 2 } last]
            && release.Step.Job.Stage?.EndsWith(last, StringComparison.OrdinalIgnoreCase) == true
            && release.Step.Job.Environment is not null;
        return endsWithStage ? [pattern, string.Join('-', words[..^1])] : [pattern];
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
            ?? FindPublishedProject(step, names, needsSharedName: FindWebJobs(release).Count > 0)
            ?? FindOnly(PublishedPackage.FindProjectFiles(step, release.Package!, scanContext));
        return project is null ? null : PublishedPackage.CreateBuild([project], step.At, "deploys");
    }

    /// <summary>
    /// Returns the project whose package shares the most names with a path, or with the artifact that the job downloads.
    /// </summary>
    private string? FindPublishedProject(PipelineStep step, List<string> names, bool needsSharedName)
    {
        var downloads = scanContext
            .Pipelines.Steps.TakeWhile(earlier => !ReferenceEquals(earlier, step))
            .Where(earlier =>
                earlier.Job == step.Job && earlier.Task?.Contains("download", StringComparison.OrdinalIgnoreCase) == true
            );
        var artifact = downloads.LastOrDefault()?.FindInput("name", "artifact", "artifactName") ?? "";
        var best = packages
            .Where(package => package.Step.Job.Pipeline == step.Job.Pipeline && package.WebJobRole is null)
            .Where(package => !needsSharedName || names.Exists(package.Names.Contains))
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

    /// <summary>Represents what a release puts into the hosts with some names.</summary>
    private sealed record HostContent(string[] Names, BuildDeclaration? Build, List<PublishedPackage> WebJobs);

    private sealed record ReleaseKey(string Pipeline, SourcePosition At, string Host, string? Package, string? Image);
}
