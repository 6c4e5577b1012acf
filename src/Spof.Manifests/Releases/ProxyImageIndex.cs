using Spof.Manifests.Compose;
using Spof.Manifests.Containers;
using Spof.Manifests.Proxies;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Releases;

/// <summary>Finds the proxy configuration or the gateway project in an image that a manifest only names, and that another file builds.</summary>
internal sealed class ProxyImageIndex(ManifestScanContext scanContext)
{
    private const int MaxBuildsPerImage = 50;

    private readonly ImageBuildFinder _builds = new(scanContext);
    private readonly Dictionary<string, IReadOnlyList<IncludedConfig>> _filesByImage = [];
    private readonly Dictionary<string, BuildDeclaration?> _buildsByImage = [];

    private ILookup<string, (string Image, ImageBuildRequest Request)> ReleasedImages =>
        field ??= IndexByName(_builds.ListRequests());

    private ILookup<string, (string Image, ImageBuildRequest Request)> ComposeImages =>
        field ??= IndexByName(ListComposeRequests());

    /// <summary>Returns the files of a proxy's image that no mount hides; none for any other image, or if its builds disagree.</summary>
    public List<IncludedConfig> FindFiles(string? image, IEnumerable<string> mountPaths)
    {
        if (GetOwnPath(image) is not { } path)
        {
            return [];
        }

        if (!_filesByImage.TryGetValue(path, out var files))
        {
            _filesByImage[path] = files = ReadFiles(path);
        }

        return [.. files.Where(file => !mountPaths.Any(mount => IsInside(file.FileName, mount)))];
    }

    /// <summary>Returns the build of an image; null if there is none, its builds disagree, or it holds several programs.</summary>
    public BuildDeclaration? FindBuild(string? image)
    {
        if (GetOwnPath(image) is not { } path)
        {
            return null;
        }

        if (!_buildsByImage.TryGetValue(path, out var build))
        {
            var variants = FindRequests(path)
                .Select(request => _builds.ReadBuild(request)?.Build)
                .DistinctBy(variant => (variant?.Dockerfile, string.Join('\n', variant?.ProjectFiles ?? [])));
            _buildsByImage[path] = build = variants.ToList() is [{ ProjectFiles.Length: <= 1 } only] ? only : null;
        }

        return build;
    }

    /// <summary>Returns the path of an image that the repository may build; otherwise, null.</summary>
    private static string? GetOwnPath(string? image) =>
        image is not null && !ProductImages.IsOfficialImage(image) && ImageBuild.GetPath(image) is { Length: > 0 } path
            ? path
            : null;

    private static bool IsInside(string path, string folder) =>
        $"{path}/".StartsWith(folder.TrimEnd('/') + "/", StringComparison.Ordinal);

    private static ILookup<string, (string Image, ImageBuildRequest Request)> IndexByName(
        IEnumerable<ImageBuildRequest> requests
    ) =>
        requests
            .SelectMany(request => request.Images, (request, image) => (Image: ImageBuild.GetPath(image), request))
            .ToLookup(build => ImageName.GetShortName(build.Image));

    /// <summary>Returns true if the names differ at most in a registry that one omits. Many publishers have an image of a known product.</summary>
    private static bool IsSameImage(string one, string other)
    {
        var pairs = one.Split('/').Reverse().Zip(other.Split('/').Reverse()).ToList();
        return pairs.TrueForAll(pair => pair.First == pair.Second)
            && (pairs.Count > 1 || ProductImages.FindProductByImage(one) is null);
    }

    private static bool IsProxyConfiguration(IncludedConfig file) =>
        ManifestFormats.ProxyParsers.Any(parser => parser.CanParse(file.FileName, file.Text));

    private IReadOnlyList<IncludedConfig> ReadFiles(string image)
    {
        var variants = FindRequests(image)
            .Select(_builds.ListCopiedFiles)
            .DistinctBy(files => string.Join('\n', files.Select(file => file.Origin.Path)));
        return variants.ToList() is [var only] && only.Any(IsProxyConfiguration) ? only : [];
    }

    private List<ImageBuildRequest> FindRequests(string image)
    {
        // A Compose file may build the image with the configuration for development, so a pipeline takes precedence.
        var requests = FindIn(ReleasedImages) is [_, ..] released ? released : FindIn(ComposeImages);
        return requests.Count <= MaxBuildsPerImage ? requests : [];

        List<ImageBuildRequest> FindIn(ILookup<string, (string Image, ImageBuildRequest Request)> builds) =>
            [
                .. builds[ImageName.GetShortName(image)]
                    .Where(build => IsSameImage(image, build.Image))
                    .Select(build => build.Request),
            ];
    }

    private IEnumerable<ImageBuildRequest> ListComposeRequests() =>
        from path in scanContext.Files.Paths
        where
            ComposeFileName.Parse(RepositoryPath.GetFileName(path)) is not null
            && NonProductFolders.GetExclusionReason(path) is null
        from service in scanContext.Files.Open(path)?.Yaml.Documents.FirstOrDefault()?["services"]?.Entries ?? []
        let request = CreateComposeRequest(service.Value, RepositoryPath.GetFolder(path))
        where request is not null
        select request;

    private static ImageBuildRequest? CreateComposeRequest(YamlNode service, string folder)
    {
        if (service["image"]?.Text is not { } image || service["build"] is not { IsNull: false } node)
        {
            return null;
        }

        var build = ComposeMerger.NormalizeBuild(node);
        if (RepositoryPath.Resolve(folder, build["context"]?.Text ?? ".") is not { } context)
        {
            return null;
        }

        var arguments = build["args"] is { } list ? ComposeMerger.NormalizeKeyValueList(list).Entries : [];
        return new(node.At, context, [image])
        {
            Dockerfile = build["dockerfile"]?.Text,
            Target = build["target"]?.Text,
            Arguments = [.. arguments.Select(argument => $"{argument.Key}={argument.Value.Text}")],
        };
    }
}
