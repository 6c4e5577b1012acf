namespace Spof.Linking;

/// <summary>Pairs a project with the container that runs it.</summary>
/// <param name="Project">The project whose code runs in the container.</param>
/// <param name="Container">The container that runs the project.</param>
/// <param name="Evidence">The Dockerfile entry point, image name or similar name that links the two.</param>
internal sealed record DeployedProject(CodeProject Project, ContainerDeclaration Container, ImmutableArray<Evidence> Evidence);

/// <summary>Finds which project runs in which container.</summary>
internal sealed class ProjectMatcher
{
    private const int MaxResourceNameWords = 8;

    private readonly HashSet<Evidence> _soleCloudWorkloads;
    private readonly ImmutableArray<CodeProject> _deployables;
    private readonly Dictionary<string, CodeProject> _byPath = new(StringComparer.OrdinalIgnoreCase);
    private readonly ILookup<string, CodeProject> _byFolder;
    private readonly ILookup<string, CodeProject> _byAssembly;
    private readonly ILookup<string, CodeProject> _byName;
    private readonly ILookup<string, CodeProject> _byShortName;
    private readonly ILookup<string, CodeProject> _byTrimmedName;
    private readonly ILookup<string, BuildDeclaration> _buildByRepository;
    private readonly ILookup<string, CodeProject> _byBuiltService;

    /// <summary>Indexes the deployable projects and the image builds.</summary>
    /// <param name="projects">All projects of the repository.</param>
    /// <param name="targets">
    /// All targets. An image build that one target declares also identifies the project in the others.
    /// </param>
    public ProjectMatcher(ImmutableArray<CodeProject> projects, ImmutableArray<TargetDeclaration> targets)
    {
        _deployables = [.. projects.Where(p => p.Kind is ProjectKind.Web or ProjectKind.Worker or ProjectKind.Console)];
        foreach (var project in _deployables)
        {
            _byPath.TryAdd(project.Path, project);
        }

        _soleCloudWorkloads =
        [
            .. targets
                .Where(t => t.IsCloud)
                .Select(t => t.Workloads.Where(w => !w.Containers.IsEmpty).ToList())
                .Where(all => all.Count == 1)
                .Select(all => all[0].At),
        ];
        _byFolder = _deployables.ToLookup(p => GetFolder(p.Path), StringComparer.Ordinal);
        // A serverless function, such as an AWS Lambda, can have its handler in a class library.
        _byAssembly = _deployables
            .Concat(projects.Where(p => p.Kind == ProjectKind.Library && targets.Any(t => t.IsCloud)))
            .ToLookup(p => p.AssemblyName, StringComparer.OrdinalIgnoreCase);
        _byName = _deployables
            .SelectMany(p => GetNormalizedNames(p), (p, name) => (Name: name, Project: p))
            .ToLookup(n => n.Name, n => n.Project, StringComparer.Ordinal);
        var prefix = GetCommonPrefix(projects);
        _byShortName = _deployables.ToLookup(
            p => NameNormalizer.Normalize(p.AssemblyName[prefix.Length..]),
            StringComparer.Ordinal
        );
        _byTrimmedName = _deployables.ToLookup(
            p => NameNormalizer.TrimServiceSuffixes(p.AssemblyName[prefix.Length..]),
            StringComparer.Ordinal
        );
        _buildByRepository = targets
            .SelectMany(t => t.Workloads)
            .SelectMany(w => w.Containers)
            .Where(c => c is { Build: not null, Image: not null })
            .ToLookup(c => ImageName.GetRepository(c.Image!), c => c.Build!, StringComparer.OrdinalIgnoreCase);
        var builtServices =
            from workload in targets.SelectMany(t => t.Workloads)
            from container in workload.Containers
            let name = NameNormalizer.TrimServiceSuffixes(workload.Name)
            let project = container.Build is null ? null : FindByBuild(container.Build)?.Project
            where project is not null
            select (Name: name, Project: project);
        _byBuiltService = builtServices
            .DistinctBy(s => (s.Name, s.Project.Path))
            .ToLookup(s => s.Name, s => s.Project, StringComparer.Ordinal);
    }

    public IEnumerable<CodeProject> DeployableProjects => _deployables;

    /// <summary>
    /// Returns the project that runs in a container, matched by Dockerfile, image name or similar name, or null.
    /// </summary>
    public DeployedProject? Match(WorkloadDeclaration workload, ContainerDeclaration container)
    {
        if (MatchByImage(workload, container) is { } match)
        {
            return match;
        }

        var isMainCloudContainer = workload.Cloud is not null && container.Build is null && workload.Containers[0] == container;
        return isMainCloudContainer ? MatchByResourceName(workload, container) : null;
    }

    /// <summary>
    /// Matches a project to a cloud resource that a pipeline deploys to. The resource name usually contains the project name.
    /// Otherwise, the only web project is matched to the target's only workload.
    /// </summary>
    private DeployedProject? MatchByResourceName(WorkloadDeclaration workload, ContainerDeclaration container)
    {
        if (_deployables.IsEmpty || (container.Image is { } image && ProductImages.FindProductByImage(image) is not null))
        {
            return null;
        }

        var file = workload.At.At.Path;
        var parts = GetWordSequences(workload.Name);
        var project = parts
            .Prepend(workload.Id.Split('.', '/')[^1])
            .Select(part => FindByName(part, file) ?? FindByTrimmedName(part, file))
            .FirstOrDefault(p => p is not null);
        if (project is null && _soleCloudWorkloads.Contains(workload.At))
        {
            var webProjects = _deployables.Where(p => p.Kind == ProjectKind.Web).ToList();
            project = webProjects is [var only] ? only : null;
        }

        if (project is null)
        {
            return null;
        }

        var isCertain =
            parts.Any(part => FindByName(part, file) == project)
            || (container.Image is null && _soleCloudWorkloads.Contains(workload.At));
        return new(
            project,
            container,
            [workload.At with { How = isCertain ? EvidenceCertainty.Resolved : EvidenceCertainty.Inferred }]
        );
    }

    /// <summary>
    /// Returns each sequence of adjacent words in a resource name, longest first and from right to left. For example,
    /// <c>app-orders</c> gives <c>apporders</c>, <c>orders</c> and <c>app</c>.
    /// </summary>
    private static IEnumerable<string> GetWordSequences(string resourceName)
    {
        var words = resourceName.Split('-', '_', '.', '/').Take(MaxResourceNameWords).ToArray();
        for (var length = words.Length; length > 0; length--)
        {
            for (var start = words.Length - length; start >= 0; start--)
            {
                yield return string.Concat(words[start..(start + length)]);
            }
        }
    }

    private DeployedProject? MatchByImage(WorkloadDeclaration workload, ContainerDeclaration container)
    {
        if (_byAssembly.Count == 0 || container.IsInitContainer)
        {
            return null;
        }

        var manifest = container.ImageAt?.At.Path ?? "";
        var build = container.Build ?? (container.Image is { } image ? FindImageBuild(image, manifest) : null);
        if (build is not null)
        {
            if (FindByBuild(build) is var (project, evidence))
            {
                return new DeployedProject(project, container, evidence);
            }

            if (FindByBuildInOtherTarget(workload, container, build.Dockerfile) is not { } candidate)
            {
                return null;
            }

            var folder = GetFolder(build.Dockerfile);
            var isUnderDockerfileFolder = folder.Length > 0 && candidate.Path.StartsWith(folder + "/", StringComparison.Ordinal);
            return isUnderDockerfileFolder
                ? new DeployedProject(candidate, container, [build.At with { How = EvidenceCertainty.Inferred }])
                : null;
        }

        if (container.Image is not { } reference || container.ImageAt is not { } at || ProductImages.IsOfficialImage(reference))
        {
            return null;
        }

        // A project with the image's name takes precedence over a well-known product with a similar name.
        var shortImageName = ImageName.GetDistinctiveName(reference);
        if (FindNearest(_byName[NameNormalizer.Normalize(shortImageName)], manifest) is { } byName)
        {
            return new DeployedProject(byName, container, [at with { How = EvidenceCertainty.Resolved }]);
        }

        if (ProductImages.FindProductByImage(reference) is not null)
        {
            return null;
        }

        // An image that Compose builds under a bare name is pushed under a registry-qualified name.
        var bySimilarName = (
            FindImageBuild(shortImageName, manifest) is { } composeBuild ? FindByBuild(composeBuild)?.Project : null
        )
            ?? FindByTrimmedName(shortImageName, manifest)
            ?? FindByTrimmedName(workload.Name, manifest)
            ?? FindByBuildInOtherTarget(workload, container, manifest);
        return bySimilarName is null
            ? null
            : new DeployedProject(bySimilarName, container, [at with { How = EvidenceCertainty.Inferred }]);
    }

    /// <summary>
    /// Returns the project that a host is named after, or null. For example, <c>orders</c> matches <c>Shop.Orders</c> if all
    /// project names start with "Shop.".
    /// </summary>
    /// <param name="host">The host name.</param>
    /// <param name="file">The file that contains the host name. If several projects match, the nearest one is used.</param>
    public CodeProject? FindByName(string host, string file) =>
        _deployables.IsEmpty || NameNormalizer.Normalize(host) is not { Length: > 0 } name
            ? null
            : FindNearest(_byName[name], file) ?? FindNearest(_byShortName[name], file);

    private (CodeProject Project, ImmutableArray<Evidence> Evidence)? FindByBuild(BuildDeclaration build)
    {
        if (build.EntryAssembly is { } assembly && FindNearest(_byAssembly[assembly], build.Dockerfile) is { } entryProject)
        {
            var hops = ImmutableArray.Create(build.At);
            return (entryProject, build.EntryAt is { } entry ? hops.Add(entry with { How = EvidenceCertainty.Resolved }) : hops);
        }

        foreach (var path in build.ProjectFiles)
        {
            if (_byPath.TryGetValue(path, out var project))
            {
                return (project, [build.At with { How = EvidenceCertainty.Resolved }]);
            }
        }

        var folder = GetFolder(build.Dockerfile);
        return folder.Length > 0 && _byFolder[folder].Take(2).ToArray() is [var adjacentProject]
            ? (adjacentProject, [build.At with { How = EvidenceCertainty.Resolved }])
            : null;
    }

    /// <summary>Returns the build that is declared for an image. Of several, picks the one nearest to the manifest.</summary>
    private BuildDeclaration? FindImageBuild(string image, string manifest) =>
        _buildByRepository[ImageName.GetRepository(image)].MaxBy(b => CountCommonFolders(b.Dockerfile, manifest));

    /// <summary>
    /// Returns the project that another target builds for a service of the same name, if the image contains that name.
    /// </summary>
    private CodeProject? FindByBuildInOtherTarget(WorkloadDeclaration workload, ContainerDeclaration container, string file)
    {
        var name = NameNormalizer.TrimServiceSuffixes(workload.Name);
        var imageName = NameNormalizer.Normalize(ImageName.GetDistinctiveName(container.Image ?? name));
        return imageName.Contains(name, StringComparison.Ordinal) ? FindNearest(_byBuiltService[name], file) : null;
    }

    private CodeProject? FindByTrimmedName(string name, string manifest) =>
        NameNormalizer.TrimServiceSuffixes(name) is { Length: > 0 } core ? FindNearest(_byTrimmedName[core], manifest) : null;

    /// <summary>
    /// Returns the project that shares the most leading folders with a manifest or Dockerfile, or null if there is a tie. Several
    /// systems in one repository can use the same project names.
    /// </summary>
    private static CodeProject? FindNearest(IEnumerable<CodeProject> named, string manifest) =>
        named.GroupBy(p => CountCommonFolders(p.Path, manifest)).MaxBy(g => g.Key)?.Take(2).ToArray() is [var only] ? only : null;

    private static int CountCommonFolders(string path, string other)
    {
        var common = 0;
        for (var i = 0; i < path.Length && i < other.Length && path[i] == other[i]; i++)
        {
            common += path[i] == '/' ? 1 : 0;
        }

        return common;
    }

    private static IEnumerable<string> GetNormalizedNames(CodeProject project) =>
        new[] { project.AssemblyName, GetFolderName(project.Path), GetFileNameWithoutExtension(project.Path) }
            .Select(NameNormalizer.Normalize)
            .Where(n => n.Length > 0)
            .Distinct();

    /// <summary>Returns the first name segment, such as "Shop.", if all projects share it; otherwise, an empty string.</summary>
    private static string GetCommonPrefix(ImmutableArray<CodeProject> projects)
    {
        var first = projects.IsEmpty ? "" : projects[0].AssemblyName;
        var prefix = first[..(first.IndexOf('.', StringComparison.Ordinal) + 1)];
        return projects.All(p => p.AssemblyName.StartsWith(prefix, StringComparison.Ordinal)) ? prefix : "";
    }

    private static string GetFolder(string path) => path.LastIndexOf('/') is > 0 and var slash ? path[..slash] : "";

    private static string GetFolderName(string path)
    {
        var folder = GetFolder(path);
        return folder[(folder.LastIndexOf('/') + 1)..];
    }

    private static string GetFileNameWithoutExtension(string path) => path[(path.LastIndexOf('/') + 1)..path.LastIndexOf('.')];
}
