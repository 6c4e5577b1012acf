namespace Spof.Linking;

/// <summary>Pairs a project with the container that runs it.</summary>
/// <param name="Project">The project whose code runs in the container.</param>
/// <param name="Container">The container that runs the project.</param>
/// <param name="Evidence">The Dockerfile entry point, image name or similar name that links the two.</param>
internal sealed record DeployedProject(CodeProject Project, ContainerDeclaration Container, ImmutableArray<Evidence> Evidence);

/// <summary>Finds which project runs in which container.</summary>
internal sealed class ProjectMatcher
{
    private const int MostWords = 8;

    private readonly HashSet<Evidence> _onlyPrograms;
    private readonly ImmutableArray<CodeProject> _deployables;
    private readonly Dictionary<string, CodeProject> _byPath = new(StringComparer.OrdinalIgnoreCase);
    private readonly ILookup<string, CodeProject> _byFolder;
    private readonly ILookup<string, CodeProject> _byAssembly;
    private readonly ILookup<string, CodeProject> _byName;
    private readonly ILookup<string, CodeProject> _byShortName;
    private readonly ILookup<string, CodeProject> _byCore;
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

        _onlyPrograms =
        [
            .. targets
                .Where(t => t.IsCloud)
                .Select(t => t.Workloads.Where(w => !w.Containers.IsEmpty).ToList())
                .Where(all => all.Count == 1)
                .Select(all => all[0].At),
        ];
        _byFolder = _deployables.ToLookup(p => Folder(p.Path), StringComparer.Ordinal);
        // The handler of a function may name a library.
        _byAssembly = _deployables
            .Concat(projects.Where(p => p.Kind == ProjectKind.Library && targets.Any(t => t.IsCloud)))
            .ToLookup(p => p.AssemblyName, StringComparer.OrdinalIgnoreCase);
        _byName = _deployables
            .SelectMany(p => NamesOf(p), (p, name) => (Name: name, Project: p))
            .ToLookup(n => n.Name, n => n.Project, StringComparer.Ordinal);
        var prefix = CommonPrefix(projects);
        _byShortName = _deployables.ToLookup(
            p => NameLikeness.Normalise(p.AssemblyName[prefix.Length..]),
            StringComparer.Ordinal
        );
        _byCore = _deployables.ToLookup(p => NameLikeness.Core(p.AssemblyName[prefix.Length..]), StringComparer.Ordinal);
        _buildByRepository = targets
            .SelectMany(t => t.Workloads)
            .SelectMany(w => w.Containers)
            .Where(c => c is { Build: not null, Image: not null })
            .ToLookup(c => ImageName.Repository(c.Image!), c => c.Build!, StringComparer.OrdinalIgnoreCase);
        _byBuiltService = targets
            .SelectMany(t => t.Workloads)
            .SelectMany(
                w => w.Containers,
                (w, c) => (Name: NameLikeness.Core(w.Name), Project: c.Build is null ? null : ByBuild(c.Build)?.Project)
            )
            .Where(s => s.Project is not null)
            .DistinctBy(s => (s.Name, s.Project!.Path))
            .ToLookup(s => s.Name, s => s.Project!, StringComparer.Ordinal);
    }

    public IEnumerable<CodeProject> Deployables => _deployables;

    /// <summary>
    /// Returns the project that runs in a container, matched by Dockerfile, image name or similar name, or null.
    /// </summary>
    public DeployedProject? Match(WorkloadDeclaration workload, ContainerDeclaration container) =>
        ByImage(workload, container)
        ?? (
            workload.Cloud is not null && container.Build is null && workload.Containers[0] == container
                ? ByResource(workload, container)
                : null
        );

    /// <summary>
    /// Matches a project to a cloud resource that a pipeline deploys to. The resource name usually contains the project name.
    /// Otherwise, the only web project is matched to the target's only workload.
    /// </summary>
    private DeployedProject? ByResource(WorkloadDeclaration workload, ContainerDeclaration container)
    {
        if (_deployables.IsEmpty || (container.Image is { } image && ProductImages.ProductFromImage(image) is not null))
        {
            return null;
        }

        var (words, file) = (workload.Name.Split('-', '_', '.', '/').Take(MostWords).ToArray(), workload.At.At.Path);
        var parts = Enumerable
            .Range(1, words.Length)
            .Reverse()
            .SelectMany(length =>
                Enumerable
                    .Range(0, words.Length - length + 1)
                    .Reverse()
                    .Select(start => string.Concat(words[start..(start + length)]))
            );
        var project = parts
            .Prepend(workload.Id.Split('.', '/')[^1])
            .Select(part => Named(part, file) ?? ByCore(part, file))
            .FirstOrDefault(p => p is not null)
            ?? (
                _onlyPrograms.Contains(workload.At) && _deployables.Where(p => p.Kind == ProjectKind.Web).ToList() is [var only]
                    ? only
                    : null
            );
        if (project is null)
        {
            return null;
        }

        var isCertain =
            parts.Any(part => Named(part, file) == project) || (container.Image is null && _onlyPrograms.Contains(workload.At));
        return new(project, container, [workload.At with { How = isCertain ? Certainty.Resolved : Certainty.Inferred }]);
    }

    private DeployedProject? ByImage(WorkloadDeclaration workload, ContainerDeclaration container)
    {
        if (_byAssembly.Count == 0 || container.IsInit)
        {
            return null;
        }

        var manifest = container.ImageAt?.At.Path ?? "";
        var build = container.Build ?? (container.Image is { } image ? BuildOf(image, manifest) : null);
        if (build is not null)
        {
            if (ByBuild(build) is var (project, evidence))
            {
                return new DeployedProject(project, container, evidence);
            }

            if (BuiltElsewhere(workload, container, build.Dockerfile) is not { } candidate)
            {
                return null;
            }

            var folder = Folder(build.Dockerfile);
            var isUnderDockerfileFolder = folder.Length > 0 && candidate.Path.StartsWith(folder + "/", StringComparison.Ordinal);
            return isUnderDockerfileFolder
                ? new DeployedProject(candidate, container, [build.At with { How = Certainty.Inferred }])
                : null;
        }

        if (container.Image is not { } reference || container.ImageAt is not { } at || ProductImages.IsPublished(reference))
        {
            return null;
        }

        // A project with the image's name takes precedence over a well-known product with a similar name.
        var last = ImageName.Last(reference);
        if (Nearest(_byName[NameLikeness.Normalise(last)], manifest) is { } byName)
        {
            return new DeployedProject(byName, container, [at with { How = Certainty.Resolved }]);
        }

        if (ProductImages.ProductFromImage(reference) is not null)
        {
            return null;
        }

        // An image that Compose builds under a bare name is pushed under a registry-qualified name.
        var byLikeness = (BuildOf(last, manifest) is { } local ? ByBuild(local)?.Project : null)
            ?? ByCore(last, manifest)
            ?? ByCore(workload.Name, manifest)
            ?? BuiltElsewhere(workload, container, manifest);
        return byLikeness is null ? null : new DeployedProject(byLikeness, container, [at with { How = Certainty.Inferred }]);
    }

    /// <summary>
    /// Returns the project that a host is named after, or null. For example, <c>orders</c> matches <c>Shop.Orders</c> if all
    /// project names start with "Shop.".
    /// </summary>
    /// <param name="host">The host name.</param>
    /// <param name="file">The file that contains the host name. If several projects match, the nearest one is used.</param>
    public CodeProject? Named(string host, string file) =>
        _deployables.IsEmpty || NameLikeness.Normalise(host) is not { Length: > 0 } name
            ? null
            : Nearest(_byName[name], file) ?? Nearest(_byShortName[name], file);

    private (CodeProject Project, ImmutableArray<Evidence> Evidence)? ByBuild(BuildDeclaration build)
    {
        if (build.EntryAssembly is { } assembly && Nearest(_byAssembly[assembly], build.Dockerfile) is { } entered)
        {
            var hops = ImmutableArray.Create(build.At);
            return (entered, build.EntryAt is { } entry ? hops.Add(entry with { How = Certainty.Resolved }) : hops);
        }

        foreach (var path in build.ProjectFiles)
        {
            if (_byPath.TryGetValue(path, out var project))
            {
                return (project, [build.At with { How = Certainty.Resolved }]);
            }
        }

        var folder = Folder(build.Dockerfile);
        return folder.Length > 0 && _byFolder[folder].Take(2).ToArray() is [var beside]
            ? (beside, [build.At with { How = Certainty.Resolved }])
            : null;
    }

    /// <summary>Returns the build that is declared for an image. Of several, picks the one nearest to the manifest.</summary>
    private BuildDeclaration? BuildOf(string image, string manifest) =>
        _buildByRepository[ImageName.Repository(image)].MaxBy(b => CommonFolders(b.Dockerfile, manifest));

    /// <summary>
    /// Returns the project that another target builds for a service of the same name, if the image contains that name.
    /// </summary>
    private CodeProject? BuiltElsewhere(WorkloadDeclaration workload, ContainerDeclaration container, string file) =>
        NameLikeness.Core(workload.Name) is var name
        && NameLikeness.Normalise(ImageName.Last(container.Image ?? name)).Contains(name, StringComparison.Ordinal)
            ? Nearest(_byBuiltService[name], file)
            : null;

    private CodeProject? ByCore(string name, string manifest) =>
        NameLikeness.Core(name) is { Length: > 0 } core ? Nearest(_byCore[core], manifest) : null;

    /// <summary>
    /// Returns the project that shares the most leading folders with a manifest or Dockerfile, or null if there is a tie. Several
    /// systems in one repository can use the same project names.
    /// </summary>
    private static CodeProject? Nearest(IEnumerable<CodeProject> named, string manifest) =>
        named.GroupBy(p => CommonFolders(p.Path, manifest)).MaxBy(g => g.Key)?.Take(2).ToArray() is [var only] ? only : null;

    private static int CommonFolders(string path, string other)
    {
        var common = 0;
        for (var i = 0; i < path.Length && i < other.Length && path[i] == other[i]; i++)
        {
            common += path[i] == '/' ? 1 : 0;
        }

        return common;
    }

    private static IEnumerable<string> NamesOf(CodeProject project) =>
        new[] { project.AssemblyName, FolderName(project.Path), FileName(project.Path) }
            .Select(NameLikeness.Normalise)
            .Where(n => n.Length > 0)
            .Distinct();

    /// <summary>Returns the first name segment, such as "Shop.", if all projects share it; otherwise, an empty string.</summary>
    private static string CommonPrefix(ImmutableArray<CodeProject> projects)
    {
        var first = projects.IsEmpty ? "" : projects[0].AssemblyName;
        var prefix = first[..(first.IndexOf('.', StringComparison.Ordinal) + 1)];
        return projects.All(p => p.AssemblyName.StartsWith(prefix, StringComparison.Ordinal)) ? prefix : "";
    }

    private static string Folder(string path) => path.LastIndexOf('/') is > 0 and var slash ? path[..slash] : "";

    private static string FolderName(string path)
    {
        var folder = Folder(path);
        return folder[(folder.LastIndexOf('/') + 1)..];
    }

    private static string FileName(string path) => path[(path.LastIndexOf('/') + 1)..path.LastIndexOf('.')];
}
