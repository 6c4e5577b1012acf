namespace Spof.Linking;

/// <summary>Finds how the repository builds an image. A build that one target declares also applies to the others.</summary>
internal sealed class ImageBuildIndex
{
    private readonly ImmutableArray<ImageBuild> _builds;
    private readonly ProjectIndex _projects;
    private readonly ILookup<string, BuildDeclaration> _declaredByRepository;
    private readonly ILookup<string, ImageBuild> _byShortName;
    private readonly ILookup<string, ImageBuild> _byDockerfileName;
    private readonly ILookup<string, CodeProject> _projectsByService;

    public ImageBuildIndex(ImmutableArray<ImageBuild> builds, ImmutableArray<TargetDeclaration> targets, ProjectIndex projects)
    {
        (_builds, _projects) = (builds, projects);
        var declared = (
            from workload in targets.SelectMany(t => t.Workloads)
            from container in workload.Containers
            where container.Build is not null
            select (workload.Name, container.Image, Build: container.Build!)
        ).ToList();
        _declaredByRepository = declared
            .Where(c => c.Image is not null)
            .ToLookup(c => ImageName.GetRepository(c.Image!), c => c.Build, StringComparer.OrdinalIgnoreCase);
        _byShortName = builds.Where(b => b.Image.Length > 0).ToLookup(b => ImageName.GetShortName(b.Image));
        _byDockerfileName = builds.Where(b => b.Image.Length == 0).ToLookup(b => GetDockerfileName(b.Build.Dockerfile));
        _projectsByService = declared
            .SelectMany(
                c => projects.FindByBuild(c.Build).Take(1),
                (c, project) => (Name: NameNormalizer.TrimServiceSuffixes(c.Name), Project: project)
            )
            .DistinctBy(s => (s.Name, s.Project.Path))
            .ToLookup(s => s.Name, s => s.Project, StringComparer.Ordinal);
        BuiltProjectPaths = [.. builds.Where(b => b.IsDotnet).SelectMany(b => projects.FindByBuild(b.Build)).Select(p => p.Path)];
    }

    /// <summary>Gets the projects that a Dockerfile or a pipeline puts into an image.</summary>
    public HashSet<string> BuiltProjectPaths { get; }

    /// <summary>Returns the build that a target declares for an image. Of several, picks the one nearest to the manifest.</summary>
    public BuildDeclaration? FindDeclaredBuild(string image, string manifest) =>
        _declaredByRepository[ImageName.GetRepository(image)].MaxBy(b => ProjectIndex.CountCommonFolders(b.Dockerfile, manifest));

    /// <summary>Returns the build of a pipeline that gives an image this name; null if there is none or they disagree.</summary>
    public ImageBuild? FindNamedBuild(string image) =>
        FindUnanimous(ImageBuild.FindClosest(_byShortName[ImageName.GetShortName(ImageBuild.GetPath(image))], image));

    /// <summary>Returns the Dockerfile that has the name, or is in a folder of the name, after the words of the system.</summary>
    public ImageBuild? FindByDockerfileName(string name, IReadOnlySet<string> sharedWords)
    {
        var words = ProgramNames.SplitIntoWords(name);
        return Enumerable
            .Range(0, words.TakeWhile(sharedWords.Contains).Count() + 1)
            .Select(start => string.Concat(words[start..]))
            .Where(key => key.Length > 0)
            .Select(key => FindUnanimous(_byDockerfileName[key]))
            .FirstOrDefault(build => build is not null);
    }

    /// <summary>Returns the project that another target builds for a service of the same name, if the image contains that name.</summary>
    public CodeProject? FindByServiceName(WorkloadDeclaration workload, ContainerDeclaration container, string file)
    {
        var name = NameNormalizer.TrimServiceSuffixes(workload.Name);
        var imageName = NameNormalizer.Normalize(ImageName.GetDistinctiveName(container.Image ?? name));
        return imageName.Contains(name, StringComparison.Ordinal)
            ? ProjectIndex.FindNearest(_projectsByService[name], file)
            : null;
    }

    /// <summary>Returns the builds of the named images that run exactly one program, by the path of its project.</summary>
    public ILookup<string, ImageBuild> GroupByProject() =>
        _builds
            .Where(build => build is { IsDotnet: true, Image.Length: > 0 })
            .Select(build => (Build: build, Projects: _projects.FindByBuild(build.Build)))
            .Where(pair => pair.Projects.Length == 1)
            .ToLookup(pair => pair.Projects[0].Path, pair => pair.Build);

    private ILookup<string, BuildDeclaration> BuildsByProjectPath =>
        field ??= _builds
            .SelectMany(image => _projects.FindByBuild(image.Build), (image, project) => (project.Path, image.Build))
            .ToLookup(pair => pair.Path, pair => pair.Build);

    /// <summary>Returns the variables of a program's image; empty unless exactly one Dockerfile builds the program.</summary>
    public ImmutableArray<Setting> FindImageVariables(CodeProject program) =>
        BuildsByProjectPath[program.Path].DistinctBy(build => build.Dockerfile).ToList() is [var only] ? only.Variables : [];

    private ImageBuild? FindUnanimous(IEnumerable<ImageBuild> builds) =>
        builds.DistinctBy(b => (b.IsDotnet, string.Join(' ', _projects.FindByBuild(b.Build).Select(p => p.Path)))).ToList()
            is [var only]
            ? only
            : null;

    /// <summary>Returns <c>api</c> for <c>Dockerfile.api</c>, <c>api.Dockerfile</c> and <c>api/Dockerfile</c>.</summary>
    private static string GetDockerfileName(string path)
    {
        var name = NameNormalizer
            .Normalize(Path.GetFileName(path))
            .Replace("dockerfile", "", StringComparison.Ordinal)
            .Replace("containerfile", "", StringComparison.Ordinal);
        return name.Length > 0 ? name : NameNormalizer.Normalize(Path.GetFileName(ProjectIndex.GetFolder(path)));
    }
}
