using Spof.Shared;

namespace Spof.Linking;

/// <summary>Pairs a project with the container that runs it.</summary>
/// <param name="Project">The project whose code runs in the container.</param>
/// <param name="Container">The container that runs the project.</param>
/// <param name="Evidence">The command, Dockerfile, pipeline step, setting or name that links the two.</param>
internal sealed record DeployedProject(CodeProject Project, ContainerDeclaration Container, ImmutableArray<Evidence> Evidence);

/// <summary>Finds which project runs in which container.</summary>
internal sealed class ProjectMatcher
{
    private readonly ImmutableArray<TargetDeclaration> _targets;
    private readonly ProjectIndex _projects;
    private readonly ImageBuildIndex _images;
    private readonly StatedPrograms _stated;
    private readonly ExpectedPrograms _expected;
    private readonly Dictionary<ContainerDeclaration, DeployedProject?> _matches = new(ReferenceEqualityComparer.Instance);
    private readonly HashSet<ContainerDeclaration> _vacantContainers = new(ReferenceEqualityComparer.Instance);

    private readonly Dictionary<ContainerDeclaration, SettingRemark> _contradictions = new(ReferenceEqualityComparer.Instance);
    private readonly Dictionary<ContainerDeclaration, bool> _isStatedMatchKnown = new(ReferenceEqualityComparer.Instance);
    private readonly HashSet<string> _overruledProjectPaths = [];

    /// <summary>Matches the containers of all targets.</summary>
    /// <param name="projects">All projects of the repository.</param>
    /// <param name="manifests">The targets and the images that the repository builds.</param>
    /// <param name="stated">The joins that the user states.</param>
    /// <exception cref="SettingsException">A stated join matches nothing.</exception>
    public ProjectMatcher(ImmutableArray<CodeProject> projects, ManifestModel manifests, ImmutableArray<ProgramSetting> stated)
    {
        _targets = manifests.Targets;
        _projects = new(projects, hasFunctions: _targets.Any(t => t.IsCloud));
        _images = new(manifests.ImageBuilds, _targets, _projects);
        _stated = new(stated, projects, _targets);
        HashSet<string> builtPaths = [.. _images.BuiltProjectPaths, .. manifests.PublishedProjects];
        _expected = new(_projects.Programs, builtPaths);
        foreach (var target in _targets.Where(_ => !_projects.IsEmpty || !stated.IsEmpty))
        {
            MatchContainers(target);
        }

        if (_vacantContainers.Count > 0)
        {
            MatchVacantWorkloads(builtPaths);
            MatchBySharedTraits(new(projects));
        }
    }

    public IEnumerable<CodeProject> DeployableProjects => _projects.Programs;

    /// <summary>Gets the builds of the named images that run a project, by the path of the project.</summary>
    public ILookup<string, ImageBuild> ImagesByProject => field ??= _images.GroupByProject();

    /// <inheritdoc cref="ImageBuildIndex.FindImageVariables"/>
    public ImmutableArray<Setting> FindImageVariables(CodeProject program) => _images.FindImageVariables(program);

    /// <summary>Returns the project that runs in a container, or null.</summary>
    public DeployedProject? Match(WorkloadDeclaration workload, ContainerDeclaration container) =>
        _matches.GetOrAdd(container, _ => MatchContainer(workload, container, sharedWords: []));

    /// <inheritdoc cref="ProjectIndex.FindByBuild"/>
    public IEnumerable<CodeProject> FindByBuild(BuildDeclaration build) => _projects.FindByBuild(build);

    /// <inheritdoc cref="ProjectIndex.FindByName"/>
    public CodeProject? FindByName(string host, string file) => _projects.FindByName(host, file);

    /// <summary>Returns whether a program should run in production, so that an answer without it is incomplete.</summary>
    public bool IsExpected(CodeProject project) => _expected.Contains(project) && !_stated.Contains(project);

    /// <inheritdoc cref="ExpectedPrograms.IsGuessedTool"/>
    public bool IsGuessedTool(CodeProject project) => _expected.IsGuessedTool(project) && !_stated.Contains(project);

    /// <summary>Returns the workloads that may run one of the programs, but have been matched to none.</summary>
    public IEnumerable<WorkloadDeclaration> GetVacantWorkloads(TargetDeclaration target) =>
        target.Workloads.Where(w => w.Containers.Any(_vacantContainers.Contains) && w.Containers.All(c => Match(w, c) is null));

    /// <summary>Returns a remark for each <c>programs</c> setting that the files of the targets contradict.</summary>
    public IEnumerable<SettingRemark> FindContradictions(IEnumerable<TargetDeclaration> targets) =>
        targets
            .SelectMany(t => t.Workloads)
            .SelectMany(w => w.Containers)
            .Select(_contradictions.GetValueOrDefault)
            .OfType<SettingRemark>()
            .DistinctBy(remark => remark.At);

    /// <summary>Returns a remark for each <c>programs</c> setting that only repeats what the files show.</summary>
    public IEnumerable<SettingRemark> FindRedundantSettings() =>
        from pair in _isStatedMatchKnown
        group pair.Value by _matches[pair.Key]!.Project.Path into joins
        where joins.All(isKnown => isKnown) && !_overruledProjectPaths.Contains(joins.Key)
        select _stated.DescribeRedundancy(joins.Key);

    private static bool IsCertain(DeployedProject match) => match.Evidence.All(e => !e.IsGuess);

    /// <summary>A function app runs no web program, whatever their names and settings have in common.</summary>
    private static bool CanRun(WorkloadDeclaration workload, DeployedProject match) =>
        workload.Cloud is not { IsFunctionApp: true }
        || match is not { Project.Kind: ProjectKind.Web, Container: { Image: null, Build: null } };

    private static bool IsServiceContainer(WorkloadDeclaration workload, ContainerDeclaration container) =>
        ReferenceEquals(WorkloadTraits.FindMainContainer(workload), container)
        && workload.Role == WorkloadRole.Service
        && !WorkloadTraits.IsTestDouble(workload.Name);

    private void MatchContainers(TargetDeclaration target)
    {
        var names = target.Workloads.Where(w => WorkloadTraits.FindMainContainer(w) is not null).Select(w => w.Name).ToList();
        var wordCounts = names.SelectMany(name => ProgramNames.SplitIntoWords(name).SkipLast(1).Distinct()).CountBy(word => word);
        HashSet<string> sharedWords =
        [
            .. wordCounts.Where(word => word.Value > 1 && word.Value * 2 > names.Count).Select(word => word.Key),
        ];
        foreach (var workload in target.Workloads)
        {
            foreach (var container in workload.Containers)
            {
                _matches[container] = MatchContainer(workload, container, sharedWords);
            }
        }

        RemoveWeakerMatches(target);
    }

    /// <summary>
    /// Removes a match by a similar name if there is better evidence that the project is in another image. For example, the
    /// project <c>Shop.Service</c> is in <c>shop-api</c>, and <c>shop-web</c> is its front end in another language.
    /// </summary>
    private void RemoveWeakerMatches(TargetDeclaration target)
    {
        var matches = target.Workloads.SelectMany(w => w.Containers).Select(c => _matches[c]).OfType<DeployedProject>();
        foreach (var rivals in matches.Where(m => m.Container.Image is not null).GroupBy(m => m.Project.Path))
        {
            var best = rivals.Max(GetStrength);
            var bestImages = rivals.Where(m => GetStrength(m) == best).Select(GetImage).ToHashSet();
            foreach (var match in rivals.Where(m => !IsCertain(m) && !bestImages.Contains(GetImage(m))))
            {
                _matches[match.Container] = null;
                if (
                    WorkloadTraits.LooksLikeDotnet(match.Container)
                    && target.Workloads.Any(w => IsServiceContainer(w, match.Container))
                )
                {
                    _vacantContainers.Add(match.Container);
                }
            }
        }

        static string GetImage(DeployedProject match) => ImageName.GetRepository(match.Container.Image!);

        static (bool, bool, int) GetStrength(DeployedProject match)
        {
            var sharedWords = ProgramNames
                .SplitIntoWords(GetImage(match))
                .Intersect(ProgramNames.SplitIntoWords(match.Project.AssemblyName));
            return (IsCertain(match), WorkloadTraits.LooksLikeDotnet(match.Container), sharedWords.Sum(word => word.Length));
        }
    }

    private DeployedProject? MatchContainer(
        WorkloadDeclaration workload,
        ContainerDeclaration container,
        HashSet<string> sharedWords
    )
    {
        var stated = _stated.Match(workload, container);
        if (_projects.IsEmpty || container.IsInitContainer)
        {
            return stated;
        }

        var matcher = new ContainerMatcher(workload, container, _projects, _images, sharedWords);
        var match = matcher.Match() is { } found && CanRun(workload, found) ? found : null;
        if (stated is not null)
        {
            _isStatedMatchKnown[container] = match?.Project.Path == stated.Project.Path && IsCertain(match);
            return stated;
        }

        var isOverruled = match is not null && _stated.Contains(match.Project);
        if (match is null && IsServiceContainer(workload, container) && !matcher.RunsSomethingElse)
        {
            _vacantContainers.Add(container);
        }

        if (isOverruled)
        {
            _overruledProjectPaths.Add(match!.Project.Path);
        }

        if (isOverruled && IsCertain(match!))
        {
            _contradictions[container] = _stated.DescribeContradiction(match!.Project, workload);
        }

        return isOverruled ? null : match;
    }

    private void MatchVacantWorkloads(HashSet<string> builtPaths)
    {
        var deployments = _targets.Where(t => !t.Kind.RunsLocally).ToList();
        var vacant = deployments
            .SelectMany(
                t => GetVacantWorkloads(t).Where(w => w.Containers.All(c => c.Build is null)),
                (t, w) => (Target: t, Workload: w)
            )
            .ToList();
        var running = GetProjectPaths(deployments);
        var runningInCloud = GetProjectPaths(deployments.Where(t => t is { IsCloud: true, IsVariant: false }));
        var remaining = _projects.Programs.Where(p => IsExpected(p) && !running.Contains(p.Path)).ToList();
        var matcher = new VacantWorkloadMatcher(
            remaining,
            [.. vacant.Where(v => v.Target is { IsVariant: false, OtherEnvironment: null }).Select(v => v.Workload)],
            builtPaths
        );
        foreach (var (target, workload) in vacant)
        {
            var container = WorkloadTraits.FindMainContainer(workload)!;
            var isOnlyHost =
                target.IsCloud
                && workload.Role == WorkloadRole.Service
                && target.Workloads.Where(w => !w.Containers.IsEmpty).Take(2).Count() == 1;
            var onlyProgram = isOnlyHost ? FindOnlyProgram(workload) : null;
            var isRunning = (container.Image is null ? runningInCloud : running).Contains(onlyProgram?.Path);
            if ((matcher.FindProgram(workload, container) ?? (isRunning ? null : onlyProgram)) is { } project)
            {
                var basis = isOnlyHost && container.Image is null ? PremiseBasis.Read : PremiseBasis.Guessed;
                var match = new DeployedProject(project, container, [workload.At with { Basis = basis }]);
                _matches[container] = CanRun(workload, match) ? match : null;
            }
        }
    }

    /// <summary>Returns the only web program or, for a function app, the only program with HTTP triggers.</summary>
    private CodeProject? FindOnlyProgram(WorkloadDeclaration workload)
    {
        var programs = WorkloadTraits.IsService(workload)
            ? _projects.Programs.Where(p => p.Kind == ProjectKind.Web)
            : _projects.Programs.Where(p => p.Kind == ProjectKind.Worker && p.Entries.Any(e => e.Kind == EntryKind.Route));
        return programs.ToList() is [var only] && !_stated.Contains(only) ? only : null;
    }

    private void MatchBySharedTraits(ProjectReferenceGraph references)
    {
        var programs = _projects.Programs.Where(p => p.Kind != ProjectKind.Console);
        var matcher = new SharedTraitMatcher(programs, references, _images);
        var deployed = GetProjectPaths(
            _targets.Where(t => t is { Kind.RunsLocally: false, IsVariant: false, OtherEnvironment: null })
        );
        foreach (var target in _targets)
        {
            var running = GetProjectPaths([target]);
            var vacant = GetVacantWorkloads(target).Where(w => w.Containers.All(c => c.Build is null)).ToList();
            foreach (
                var match in matcher
                    .MatchAll(vacant)
                    .Where(m => vacant.Exists(w => w.Containers.Contains(m.Container) && CanRun(w, m)))
            )
            {
                if (IsExpected(match.Project) && !running.Contains(match.Project.Path) && !deployed.Contains(match.Project.Path))
                {
                    _matches[match.Container] = match;
                }
            }
        }
    }

    private HashSet<string?> GetProjectPaths(IEnumerable<TargetDeclaration> targets) =>
        [.. targets.SelectMany(t => t.Workloads).SelectMany(w => w.Containers.Select(c => Match(w, c)?.Project.Path))];
}
