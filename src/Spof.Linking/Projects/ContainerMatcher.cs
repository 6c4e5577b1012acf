namespace Spof.Linking;

/// <summary>Finds the project that one container runs, from the most certain evidence to the least.</summary>
/// <param name="workload">The workload.</param>
/// <param name="container">One of its containers, other than an init container.</param>
/// <param name="projects">The projects of the repository.</param>
/// <param name="images">The images that the repository builds.</param>
/// <param name="sharedWords">The words that name the whole system instead of one of its workloads.</param>
internal sealed class ContainerMatcher(
    WorkloadDeclaration workload,
    ContainerDeclaration container,
    ProjectIndex projects,
    ImageBuildIndex images,
    IReadOnlySet<string> sharedWords
)
{
    private const int MaxResourceNameWords = 8;

    private readonly Evidence _at = container.ImageAt ?? workload.At;

    /// <summary>Gets whether <see cref="Match"/> has found out that the container runs something other than a project.</summary>
    public bool RunsSomethingElse { get; private set; }

    private string Manifest => _at.At.Path;

    private string ImageOrWorkloadName =>
        ImageBuild.GetPath(container.Image ?? "") is { Length: > 0 } path ? ImageName.GetDistinctiveName(path) : workload.Name;

    public DeployedProject? Match()
    {
        if (MatchByCommand() is { } started)
        {
            return started;
        }

        var match = MatchByImage();

        // A job can use the image of a web program to run another file in it, such as a migration bundle.
        var startsOtherFile =
            WorkloadTraits.FindStartedAssembly(container) is not null || WorkloadTraits.GetStartedExecutables(container).Any();
        var isOtherJob =
            workload.Role != WorkloadRole.Service
            && match?.Project.Kind == ProjectKind.Web
            && (startsOtherFile || match.Evidence[^1].IsGuess);
        return isOtherJob ? null : match;
    }

    private DeployedProject? MatchByCommand()
    {
        var names = WorkloadTraits.FindStartedAssembly(container) is { } assembly
            ? [assembly]
            : WorkloadTraits.GetStartedExecutables(container);
        var project = names
            .Select(name => projects.FindByAssembly(name, container.Build?.Dockerfile ?? Manifest))
            .FirstOrDefault(found => found is not null);
        if (project is null || project.AssemblyName == container.Build?.EntryAssembly)
        {
            return null;
        }

        return new(project, container, [workload.At with { Text = $"starts {project.AssemblyName}", Basis = PremiseBasis.Read }]);
    }

    private DeployedProject? MatchByImage()
    {
        var declared = container.Build ?? (container.Image is { } image ? images.FindDeclaredBuild(image, Manifest) : null);
        if (declared is not null)
        {
            RunsSomethingElse = declared.EntryAssembly is null && projects.FindByBuild(declared).Length == 0;
            return MatchByBuild(declared) ?? MatchByBuildInOtherTarget(declared) ?? MatchByVariable();
        }

        if (container.Image is { } reference && ProductImages.IsOfficialImage(reference))
        {
            return null;
        }

        if (
            images.FindNamedBuild(container.Image ?? "") is { } named
            && (!named.IsDotnet || MatchByBuild(named.Build) is not null)
        )
        {
            RunsSomethingElse = !named.IsDotnet;
            return named.IsDotnet ? MatchByBuild(named.Build) : null;
        }

        // A project with the image's name takes precedence over a well-known product with a similar name.
        if (
            container.Image is not null
            && projects.FindByFullName(ImageName.GetDistinctiveName(container.Image), Manifest) is { } byName
        )
        {
            return new(byName, container, [_at with { Basis = PremiseBasis.Read }]);
        }

        return WorkloadTraits.MayRunOwnProgram(container) ? MatchBySimilarName() : null;
    }

    /// <summary>Matches an image whose start script selects a program, if both a variable and the workload have its last name.</summary>
    private DeployedProject? MatchByVariable()
    {
        var named =
            from program in projects.Programs
            let name = program.AssemblyName.Split('.')[^1]
            where workload.Name.EndsWith(name, StringComparison.OrdinalIgnoreCase)
            where container.Environment.Any(variable => variable.NonSecretValue == name)
            select program;
        return Infer(named.ToList() is [var only] ? only : null);
    }

    private DeployedProject? MatchBySimilarName()
    {
        var name = ImageOrWorkloadName;
        var similarBuild = images.FindNamedBuild(name) ?? images.FindByDockerfileName(name, sharedWords);
        if (similarBuild is { IsDotnet: false } && !WorkloadTraits.LooksLikeDotnet(container))
        {
            RunsSomethingElse = true;
            return null;
        }

        var isMain = ReferenceEquals(WorkloadTraits.FindMainContainer(workload), container);
        var byImage = container.Image is null ? null : FindBySimilarImage(ImageName.GetDistinctiveName(container.Image));
        return Infer(byImage ?? (similarBuild is null ? null : MatchByBuild(similarBuild.Build)?.Project))
            ?? (isMain && workload.Cloud is not null ? MatchByResourceName() : null)
            ?? Infer(projects.FindByEnding(name, sharedWords, Manifest))
            ?? Infer(isMain ? FindByWorkloadName() : null);
    }

    // An image that Compose builds under a bare name is pushed under a registry-qualified name.
    private CodeProject? FindBySimilarImage(string name) =>
        (images.FindDeclaredBuild(name, Manifest) is { } build ? MatchByBuild(build)?.Project : null)
        ?? projects.FindByTrimmedName(name, Manifest)
        ?? projects.FindByTrimmedName(workload.Name, Manifest)
        ?? images.FindByServiceName(workload, container, Manifest);

    /// <summary>Returns the project that the workload is named after or, in a template, its resource or one of its modules.</summary>
    private CodeProject? FindByWorkloadName()
    {
        var labels = workload.Cloud is null ? [] : workload.Id.Split('.', '/', ':').Skip(1).Reverse();
        return labels
            .Select(label => label.Split('[')[0])
            .Where(ProgramNames.IsDistinctive)
            .Prepend(workload.Name)
            .Select(name => projects.FindByEnding(name, sharedWords, Manifest))
            .FirstOrDefault(project => project is not null);
    }

    private DeployedProject? Infer(CodeProject? project) => project is null ? null : new(project, container, [_at.MarkAsGuess()]);

    private DeployedProject? MatchByBuild(BuildDeclaration build)
    {
        var programs = projects.FindByBuild(build);
        if (programs is not [var only])
        {
            // The image holds several programs and starts none. The name of the workload chooses, or else the only server does.
            var named = programs.Length == 0 ? null : projects.FindByEnding(workload.Name, sharedWords, Manifest);
            var server = programs.Where(p => p.Kind != ProjectKind.Console).ToList() is [var sole] ? sole : null;
            return Infer(programs.Contains(named) ? named : server);
        }

        var isStarted = only.AssemblyName.Equals(build.EntryAssembly, StringComparison.OrdinalIgnoreCase);
        ImmutableArray<Evidence> evidence = (isStarted, build.EntryAt) switch
        {
            (true, { } entry) => [build.At, entry],
            (true, null) => [build.At],
            _ when build is { Dockerfile: "", At.Basis: PremiseBasis.Guessed } => [build.At],
            _ => [build.At with { Basis = PremiseBasis.Read }],
        };
        return new(only, container, evidence);
    }

    private DeployedProject? MatchByBuildInOtherTarget(BuildDeclaration build)
    {
        var folder = ProjectIndex.GetFolder(build.Dockerfile);
        var candidate = images.FindByServiceName(workload, container, build.Dockerfile);
        return folder.Length > 0 && candidate?.Path.StartsWith(folder + "/", StringComparison.Ordinal) == true
            ? new(candidate, container, [build.At.MarkAsGuess()])
            : null;
    }

    /// <summary>Matches a project to a cloud resource whose name contains the name of the project.</summary>
    private DeployedProject? MatchByResourceName()
    {
        var file = workload.At.At.Path;
        var parts = GetWordSequences(workload.Name);
        var project = parts
            .Prepend(workload.Id.Split('.', '/')[^1])
            .Select(part => projects.FindByName(part, file) ?? projects.FindByTrimmedName(part, file))
            .FirstOrDefault(p => p is not null);
        if (project is null)
        {
            return null;
        }

        var isCertain = parts.Any(part => projects.FindByName(part, file) == project);
        return new(project, container, [workload.At with { Basis = isCertain ? PremiseBasis.Read : PremiseBasis.Guessed }]);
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
}
