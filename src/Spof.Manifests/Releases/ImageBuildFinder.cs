using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.EnvFiles;
using Spof.Manifests.Pipelines;
using Spof.Manifests.Proxies;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Releases;

/// <summary>Finds the container images that a repository builds, and the program in each of them.</summary>
internal sealed partial class ImageBuildFinder(ManifestScanContext scanContext)
{
    private const int MaxBuilds = 2_000;

    private readonly HashSet<string> _seenRequests = [];

    /// <summary>
    /// Returns the builds that pipelines and BuildConfigs declare, followed by each Dockerfile without an image name.
    /// </summary>
    public List<ImageBuild> FindAll()
    {
        var steps = scanContext.Pipelines.Steps;
        List<ImageBuild> builds =
        [
            .. ListRequests().SelectMany(CreateBuilds).Concat(steps.SelectMany(CreateSdkBuilds)).Take(MaxBuilds),
        ];
        foreach (var step in steps.Where(step => step.Words is ["docker" or "podman", "tag", _, _] && builds.Count < MaxBuilds))
        {
            var source = ImageBuild.GetPath(step.Words[2]);
            if (builds.FindLast(build => build.Image == source && build.Build.At.At.Path == step.At.Path) is { } tagged)
            {
                builds.Add(tagged with { Image = ImageBuild.GetPath(step.Words[3]) });
            }
        }

        var dockerfiles = scanContext.Files.Paths.Where(path =>
            IsDockerfile(path) && NonProductFolders.GetExclusionReason(path) is null
        );
        return [.. builds, .. dockerfiles.Take(MaxBuilds).Select(CreateUnnamedBuild).OfType<ImageBuild>()];
    }

    /// <summary>Returns the requests of pipelines and BuildConfigs.</summary>
    public IEnumerable<ImageBuildRequest> ListRequests() =>
        scanContext
            .Pipelines.Steps.Select(ImageBuildRequest.FromStep)
            .Concat(BuildConfigReader.ReadAll(scanContext.Files))
            .OfType<ImageBuildRequest>();

    /// <summary>Returns what a request builds, without the name of the image; null if its Dockerfile is not found.</summary>
    public ImageBuild? ReadBuild(ImageBuildRequest request)
    {
        var context = FindContext(request);
        if (FindDockerfile(request, context) is not { } path)
        {
            return null;
        }

        var evidence = new Evidence(EvidenceLayer.Manifest, request.At, $"builds {path}");
        return ReadDockerfile(path, context, request.Target, ParseArguments(request, evidence), evidence);
    }

    /// <summary>Returns the configuration files that a build copies into an image without .NET.</summary>
    public IReadOnlyList<IncludedConfig> ListCopiedFiles(ImageBuildRequest request)
    {
        var context = FindContext(request);
        if (FindDockerfile(request, context) is not { } path || scanContext.Files.Open(path) is not { } file)
        {
            return [];
        }

        var files = new ContainerFiles(scanContext.Files);
        var dockerfile = DockerfileReader.Read(
            path,
            file.Text,
            ParseArguments(request, new(EvidenceLayer.Manifest, request.At, path))
        );
        if (
            dockerfile.FindTargetStage(request.Target) is { } stage
            && !dockerfile.GetStageAndAncestors(stage).Any(s => GetDotnetImageRegex().IsMatch(s.BaseImage))
        )
        {
            files.AddImage(dockerfile, stage, context);
        }

        return files.All;
    }

    private static Dictionary<string, EnvVariable> ParseArguments(ImageBuildRequest request, Evidence evidence) =>
        request
            .Arguments.Select(argument => argument.Split('=', 2))
            .Where(parts => parts.Length == 2 && PipelineTokens.IsKnown(parts[1]))
            .DistinctBy(parts => parts[0])
            .ToDictionary(parts => parts[0], parts => new EnvVariable(parts[0], parts[1].Trim('"', '\''), null, evidence));

    private string FindContext(ImageBuildRequest request) =>
        scanContext.Pipelines.FindPath(request.Folder, request.Context ?? ".") ?? "";

    private static bool IsDockerfile(string path) => GetDockerfileNameRegex().IsMatch(RepositoryPath.GetFileName(path));

    private IEnumerable<ImageBuild> CreateBuilds(ImageBuildRequest request)
    {
        var context = FindContext(request);
        if (FindDockerfile(request, context) is not { } path)
        {
            return [];
        }

        string[] images = [.. request.Images.Select(ImageBuild.GetPath).Distinct()];
        var key = string.Join('\n', [request.At.Path, path, context, request.Target, .. images, .. request.Arguments]);
        if (!_seenRequests.Add(key))
        {
            return [];
        }

        return ReadBuild(request) is { } build ? images.DefaultIfEmpty("").Select(image => build with { Image = image }) : [];
    }

    private string? FindDockerfile(ImageBuildRequest request, string context)
    {
        var name = request.Dockerfile ?? "Dockerfile";
        string?[] candidates =
        [
            request.Dockerfile is null ? null : PipelinePaths.Combine(request.Folder, name),
            PipelinePaths.Combine(context, name),
            FindElsewhere(request.Dockerfile is null ? context : request.Folder, name),
        ];

        // An unknown context must not be taken for the root, which may have a Dockerfile of its own.
        var isUnknown =
            request.Dockerfile is null && scanContext.Pipelines.FindPath(request.Folder, request.Context ?? ".") is null;
        return isUnknown ? null : candidates.FirstOrDefault(path => path is not null && scanContext.Files.Contains(path));
    }

    /// <summary>Finds a Dockerfile by the end of its path. Its folder must match too, because many have the same name.</summary>
    private string? FindElsewhere(string folder, string path)
    {
        var parent = RepositoryPath.GetFileName(RepositoryPath.GetFolder(path.Replace('\\', '/')));
        var found = scanContext.Pipelines.FindPath(folder, path);
        var foundParent = RepositoryPath.GetFileName(RepositoryPath.GetFolder(found ?? ""));
        var isOther =
            parent.Any(char.IsLetter)
            && PipelineTokens.IsKnown(parent)
            && foundParent.Length > 0
            && !parent.Equals(foundParent, StringComparison.OrdinalIgnoreCase);
        return isOther ? null : found;
    }

    /// <summary>Reads a Dockerfile whose context is unknown, with the nearest folder in which its projects exist.</summary>
    private ImageBuild? CreateUnnamedBuild(string path)
    {
        var evidence = new Evidence(EvidenceLayer.Manifest, new(path, 1), path, PremiseBasis.Guessed);
        ImageBuild? build = null;
        foreach (var context in RepositoryPath.GetAncestorFolders(path).Reverse())
        {
            build = ReadDockerfile(path, context, target: null, arguments: null, evidence);
            if (build is null || build.Build.ProjectFiles.All(scanContext.Files.Contains))
            {
                break;
            }
        }

        return build;
    }

    private ImageBuild? ReadDockerfile(
        string path,
        string context,
        string? target,
        Dictionary<string, EnvVariable>? arguments,
        Evidence at
    )
    {
        if (scanContext.Files.Open(path) is not { } file)
        {
            return null;
        }

        var dockerfile = DockerfileReader.Read(path, file.Text, arguments);
        if (dockerfile.FindTargetStage(target) is not { } stage)
        {
            return null;
        }

        var entry = ImageEntryPoint.FromStage(dockerfile, stage, context, scanContext.Files);
        var entryAt = entry is { At: { } position, EntryAssembly: { } assembly }
            ? new Evidence(EvidenceLayer.Manifest, position, $"starts {assembly}")
            : null;
        var isDotnet =
            entry.EntryAssembly is not null
            || dockerfile.GetContributingStages(stage).Any(s => GetDotnetImageRegex().IsMatch(s.BaseImage));
        return new(
            "",
            new(context, path, entry.EntryAssembly, entry.ProjectFiles, at, entryAt)
            {
                Variables = ImageVariables.Read(dockerfile, stage, entry),
            },
            isDotnet || !entry.ProjectFiles.IsEmpty
        );
    }

    /// <summary>Returns the images that <c>dotnet publish</c> builds without a Dockerfile.</summary>
    private IEnumerable<ImageBuild> CreateSdkBuilds(PipelineStep step)
    {
        var arguments = string.Join(' ', step.Words.Concat(step.Inputs.Values));
        if (!arguments.Contains("Container", StringComparison.Ordinal))
        {
            return [];
        }

        return from project in PublishedPackage.FindProjects(step, scanContext)
            let text = $"{arguments} {scanContext.Files.Open(project)?.Text}"
            let image = GetContainerRepositoryRegex().Match(text).Groups[1].Value
            where image.Length > 0
            select new ImageBuild(
                ImageBuild.GetPath(image),
                PublishedPackage.CreateBuild([project], step.At, "publishes"),
                IsDotnet: true
            );
    }

    [GeneratedRegex(
        @"^(?:[\w.-]+\.)?(?:Docker|Container)file(?:[._-](?!.*(?:dockerignore|md)$)[\w.-]+)?$",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex GetDockerfileNameRegex();

    [GeneratedRegex("dotnet|aspnet", RegexOptions.IgnoreCase)]
    private static partial Regex GetDotnetImageRegex();

    [GeneratedRegex("""Container(?:Repository|ImageName)[=>]"?([^\s<";]+)""")]
    private static partial Regex GetContainerRepositoryRegex();
}
