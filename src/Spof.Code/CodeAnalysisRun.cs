using System.Collections.Concurrent;
using Microsoft.CodeAnalysis.CSharp;
using Spof.Code.Caching;
using Spof.Code.Discovery;
using Spof.Code.Exact;
using Spof.Code.Mapping;
using Spof.Code.ModelChecks;
using Spof.Code.Packages;
using Spof.Code.Projects;
using Spof.Code.References;
using Spof.Code.Sources;
using Spof.Libraries;
using SpofAnalyzers.Code;

namespace Spof.Code;

/// <summary>
/// Runs one analysis: load, compile, extract and map. Each step completes for all projects before the next starts.
/// </summary>
internal sealed class CodeAnalysisRun
{
    /// <summary>An assembly raises the limits of a scan less than source does, because little of it is read.</summary>
    private const int AssemblyBytesPerSourceByte = 8;

    private readonly ScanRoot _root;
    private readonly CodeReaderOptions _options;
    private readonly IProgress<CodeProgress>? _progress;
    private readonly ParallelOptions _parallelOptions;
    private readonly Func<string, bool> _isExcluded;
    private readonly RestoredPackages _packages;
    private readonly RuntimeAssemblyLocator _runtimeAssemblies = new();
    private readonly ScanBudget _budget;
    private readonly AnalysisCache _cache;
    private readonly ConcurrentBag<Gap> _gaps = [];
    private readonly ConcurrentDictionary<string, bool> _projectsOverBudget = new(ScanRoot.PathComparer);
    private readonly ConcurrentDictionary<string, PackageAssembly> _assemblies = new(ScanRoot.PathComparer);
    private readonly Dictionary<string, ProjectAnalysisState> _projects = new(ScanRoot.PathComparer);

    public CodeAnalysisRun(
        ScanRoot root,
        CodeReaderOptions options,
        IProgress<CodeProgress>? progress,
        CancellationToken cancellationToken
    )
    {
        _root = root;
        _options = options;
        _progress = progress;
        _budget = options.Budget ?? new();
        _cache = new(options);
        _packages = new(root);
        _isExcluded = new PathGlobSet(options.Exclude).CreateFullPathPredicate(root);
        _parallelOptions = new ParallelOptions
        {
            MaxDegreeOfParallelism = options.MaxParallelism > 0 ? options.MaxParallelism : Environment.ProcessorCount,
            CancellationToken = cancellationToken,
        };
    }

    /// <summary>The state of each loaded project, by full path.</summary>
    public IReadOnlyDictionary<string, ProjectAnalysisState> LoadedProjects => _projects;

    /// <summary>The projects that have been loaded.</summary>
    public IEnumerable<ProjectAnalysisState> Projects => _projects.Values;

    /// <summary>Loads and analyzes the projects, and combines the results into one model.</summary>
    /// <param name="discovery">The discovery that found the projects, with its solutions and gaps.</param>
    /// <param name="discovered">The projects to analyze.</param>
    public async Task<CodeModel> RunAsync(ProjectDiscovery discovery, IReadOnlyList<DiscoveredProject> discovered)
    {
        var scan = _options.Compilations.StartScan();
        var order = await LoadAsync(discovery, discovered);
        _options.Compilations.RemoveReplacedSources(scan);
        MarkServerProjects(order);
        ExtractFacts(order);
        LibraryClientFilter.RemoveClientsRegisteredByPrograms(order, _projects);
        Parallel.ForEach(_projects.Values, _parallelOptions, project =>
            RunProjectPhase(project.File, "mapping the dependencies of a project", token =>
                project.MapDependencies(_cache, token)
            )
        );
        AnalyzeProgramsAndRunRules(order);
        HostedKeyStorageFilter.RemoveFindingsOfHostedProjects(order, _projects, _parallelOptions.CancellationToken);
        TracedHostFinder.AddFindings(order, _projects, _parallelOptions.CancellationToken);
        RemoveUnreachedPackageFindings();
        _options.Compilations.RemoveUnusedSince(scan);
        _cache.DeleteExpiredEntries();

        var projectsByPath = _projects.Values.OrderBy(r => r.File.Path, StringComparer.Ordinal);
        var pathsWithFindings = _projects.Values.SelectMany(project => project.GetPathsWithFindings()).ToHashSet();
        var codeProjects = _projects
            .Values.Select(r => CreateCodeProject(r, discovery, pathsWithFindings))
            .OrderBy(p => p.Path, StringComparer.Ordinal);
        return new CodeModel
        {
            Projects = [.. codeProjects],
            Solutions = [.. discovery.Solutions.Select(_root.GetRelativePath)],
            PackageCatalogs = [.. projectsByPath.SelectMany(r => r.Catalogs.ManifestCatalogs).Distinct()],
            InternalDomains = [.. _projects.Values.SelectMany(r => r.InternalDomains).Distinct().Order(StringComparer.Ordinal)],
            Findings = SharedFileFindingMerger.Merge(_projects.Values.SelectMany(r => r.Findings)),
            DeferredFindings = [.. projectsByPath.SelectMany(r => r.DeferredFindings)],
            Assumptions = CreateAssumptions(),
            Gaps = [.. CollectGaps(discovery, order)],
        };
    }

    private ImmutableArray<Premise> CreateAssumptions()
    {
        var suppressedRuleIds = _projects.Values.SelectMany(r => r.SuppressedRuleIds);
        return CompilerSuppressions.CreateSuppressionAssumption(suppressedRuleIds) is { } assumption ? [assumption] : [];
    }

    private IEnumerable<Gap> CollectGaps(ProjectDiscovery discovery, ProjectDependencyOrder order) =>
        _gaps
            .Concat(discovery.Gaps)
            .Concat(order.Gaps)
            .Concat(_projects.Values.SelectMany(r => r.GetGaps(_root)))
            .Concat(GetUnresolvedCallGaps())
            .Concat(GetVendorSdkGaps())
            .Concat(CheckCatalogs())
            .Distinct()
            .OrderBy(g => g.At)
            .ThenBy(g => g.Reason, StringComparer.Ordinal);

    private List<Gap> CheckCatalogs() =>
        _budget.Run("checking the library models", () =>
            CatalogChecker.Check(_projects.Values, _cache, _parallelOptions.CancellationToken).ToList()
        );

    /// <summary>Finds, evaluates and parses the projects, and creates their compilations without binding them.</summary>
    public async Task<ProjectDependencyOrder> LoadAsync()
    {
        var discovery = new ProjectDiscovery(_root, _isExcluded);
        var discovered = await discovery.FindAsync(_root.GetTargetPath(_options.TargetPath), _parallelOptions.CancellationToken);
        return await LoadAsync(discovery, discovered);
    }

    /// <summary>Runs the rules on one file, in each project that compiles it without a syntax error.</summary>
    public async Task<List<ProjectRuleResult>> AnalyzeFileAsync(string path, bool hadFactFindings)
    {
        var scan = _options.Compilations.StartScan();
        var order = await LoadAsync();
        _options.Compilations.RemoveReplacedSources(scan);
        MarkServerProjects(order);
        var libraryConsumers = new LibraryConsumerIndex(order, _projects);
        List<ProjectRuleResult> results = [];
        foreach (var project in _projects.Values.Where(p => p.CanAnalyze))
        {
            if (
                project.Sources.HandwrittenTrees.FirstOrDefault(tree => tree.FilePath == path) is { } file
                && !project.Sources.Gaps.Any(gap => gap.At.Path == path)
            )
            {
                var analyzer = project.GetAnalyzer(_options, libraryConsumers.GetConsumers(project));
                RunProjectPhase(project.File, "analyzing a file", token =>
                    results.Add(analyzer.AnalyzeFile(file, hadFactFindings, token))
                );
            }
        }

        return results;
    }

    /// <summary>Loads the projects, so that the rules can run on those that a code fix needs.</summary>
    public async Task<RuleFindingLocator> LoadForFixesAsync()
    {
        var order = await LoadAsync();
        MarkServerProjects(order);
        var libraryConsumers = new LibraryConsumerIndex(order, _projects);
        var analyzers = _projects
            .Values.Where(project => project.CanAnalyze)
            .ToDictionary(project => project, project => project.GetAnalyzer(_options, libraryConsumers.GetConsumers(project)));
        return new(analyzers, (project, action) => RunProjectPhase(project, "running the rules on a project", action));
    }

    private async Task<ProjectDependencyOrder> LoadAsync(ProjectDiscovery discovery, IReadOnlyList<DiscoveredProject> discovered)
    {
        var order = await EvaluateAndSortProjectsAsync(discovery, discovered);
        foreach (var project in order.SortedProjects)
        {
            _projects.Add(project.Path, new ProjectAnalysisState(project));
        }

        LoadProjectInputs(order, GetProjectsToCompile(order));
        order = AddDecompiledProjects(order);
        CreateCompilations(order, GetProjectsToCompile(order));
        return order;
    }

    /// <summary>Adds a project for each package with glue code, and returns the new order.</summary>
    private ProjectDependencyOrder AddDecompiledProjects(ProjectDependencyOrder order)
    {
        var models = LibraryModels.BuiltIn.WithAdditionalLibraries(
            _projects.Values.SelectMany(project => project.Catalogs.Catalogs).SelectMany(catalog => catalog.Libraries)
        );
        var unknown = _assemblies.Values.Where(assembly => !KnownAssemblies.IsKnown(assembly.Name, models)).ToHashSet();
        if (unknown.Count == 0)
        {
            return order;
        }

        var usages = PackageUsage.FindAll(order, _projects, unknown.Contains);
        using var loader = new DecompiledProjectLoader(usages, models, new(_root, _budget, _options.Compilations), _cache);
        foreach (var usage in usages)
        {
            LoadPackage(loader, usage);
        }

        foreach (var project in loader.ReplaceReferences())
        {
            _projects.Add(project.File.Path, project);
        }

        return ProjectDependencyOrder.SortByReferences(
            _root,
            _projects.ToDictionary(p => p.Key, p => p.Value.File, ScanRoot.PathComparer)
        );
    }

    private void LoadPackage(DecompiledProjectLoader loader, PackageUsage usage)
    {
        var (assembly, at) = (usage.Assembly, _root.CreatePosition(usage.Host.File.Path));
        _budget.AddInput(assembly.File.Path, assembly.Header.Length / AssemblyBytesPerSourceByte);
        string? reason = null;
        var overBudgetGap = _budget.RunUnit(
            at,
            "reading a package",
            token => reason = loader.Load(usage, token),
            _parallelOptions.CancellationToken
        );
        assembly.IsSkipped |= overBudgetGap is not null || reason is not null;
        if (overBudgetGap is not null)
        {
            _gaps.Add(overBudgetGap with { Reason = $"Package '{assembly.File.PackageId}': {overBudgetGap.Reason}" });
        }
        else if (reason is not null)
        {
            _gaps.Add(
                new(
                    at,
                    $"Assembly '{assembly.Name}' of package '{assembly.File.PackageId}' is not fully analyzed, because {reason}."
                )
            );
        }
    }

    private PackageSet CreatePackageSet(ProjectAnalysisState project)
    {
        var files =
            project.File.Kind == ProjectKind.AppHost
                ? []
                : PackageFile.FindAll(project.File, project.References, _runtimeAssemblies);
        return new(files.Select(file => _assemblies.GetOrAdd(file.Path, _ => new(file))), project.References.Packages);
    }

    /// <summary>Removes the findings in the code of packages that no program runs.</summary>
    private void RemoveUnreachedPackageFindings()
    {
        foreach (var package in _projects.Values.Where(project => project.File.IsDecompiled))
        {
            package.RemoveFindings(finding => !finding.Evidence.Any(IsReached));
        }

        bool IsReached(Evidence evidence) =>
            _projects.Values.Any(program =>
                program.EntryPointAnalysis.ReachedCode.GetReachability(evidence.At) == Reachability.Reached
            );
    }

    private async Task<ProjectDependencyOrder> EvaluateAndSortProjectsAsync(
        ProjectDiscovery discovery,
        IReadOnlyList<DiscoveredProject> discovered
    )
    {
        var projectLoader = new ProjectGraphLoader(_root, _isExcluded, _gaps);
        var projects = _budget.Run("evaluating the project files", () =>
            projectLoader.Read(discovered, _parallelOptions.CancellationToken)
        );
        projectLoader.ReportUnlisted(_root.GetTargetPath(_options.TargetPath), discovery.UnlistedProjects);
        if (_options.BinaryLogPath is { } path && new FileInfo(path) is { Exists: true } logFile)
        {
            _budget.AddInput(logFile.FullName, logFile.Length);
        }

        var buildBasedLoader = new BuildBasedProjectLoader(_root, _gaps, projects);
        if (_options.BinaryLogPath is { } log)
        {
            projects = buildBasedLoader.LoadFromBinaryLog(Path.GetFullPath(log), _parallelOptions.CancellationToken);
        }
        else if (_options.UseDesignTimeBuild)
        {
            using var monitored = _budget.StartMonitoring("evaluating the projects with the SDK");
            projects = await buildBasedLoader.EvaluateAsync(_parallelOptions.CancellationToken);
        }

        var withSubstitutedPackages = PackageToProjectSubstitution.ReplacePackagesWithProjects(
            projects,
            _packages,
            _options.IgnoredPackages,
            _root
        );
        var reclassified = TestProjectReclassifier.ReclassifyReferencedTestProjects(withSubstitutedPackages);
        return ProjectDependencyOrder.SortByReferences(_root, reclassified);
    }

    /// <summary>Returns the non-test projects and their references. Other test projects are not parsed.</summary>
    private static ImmutableArray<ProjectFile> GetProjectsToCompile(ProjectDependencyOrder order)
    {
        var needed = new HashSet<string>(ScanRoot.PathComparer);
        foreach (var project in order.SortedProjects.Where(p => p.Kind != ProjectKind.Test))
        {
            needed.Add(project.Path);
            needed.UnionWith(order.GetTransitiveReferences(project).Select(p => p.Path));
        }

        return [.. order.SortedProjects.Where(p => needed.Contains(p.Path))];
    }

    private void LoadProjectInputs(ProjectDependencyOrder order, ImmutableArray<ProjectFile> projects)
    {
        if (projects.IsEmpty)
        {
            return;
        }

        var resolver = new ReferenceResolver(_root, new FrameworkAssemblyLocator(SdkLocation.GetDotnetFolders()), _packages)
        {
            IgnoredPackages = _options.IgnoredPackages,
        };
        var sources = new ProjectSourceParser(_root, _budget, _options.Compilations);
        var analyzerConfigs = new AnalyzerConfigFiles(_root, _isExcluded);
        var catalogs = new ProjectCatalogLoader(_root, _isExcluded);
        ForEachLargestFirst(
            projects,
            project => project.Sources.Length,
            project => RunProjectPhase(project, "loading a project", token =>
                {
                    var state = _projects[project.Path];
                    state.References = resolver.Resolve(project, order.GetTransitiveReferences(project));
                    state.Packages = CreatePackageSet(state);
                    state.Sources = sources.Parse(project, token);
                    state.AnalyzerConfig = analyzerConfigs.ReadForProject(project);
                    state.Catalogs = catalogs.ReadForProject(project, state.References.Packages);
                    state.VariablePrefixes = EnvironmentVariablePrefixes.Find(state.Sources.HandwrittenTrees, token);
                    var clusteringMethods = state
                        .Catalogs.CreateModels()
                        .VolatileStores.SelectMany(store => store.ClusteredBy)
                        .ToList();
                    state.UsesQuartzClustering = state.Sources.HandwrittenTrees.Any(tree =>
                        clusteringMethods.Any(name => IdentifierSearch.FindIdentifiers(name, tree, token).Any())
                    );
                    state.Configuration = AppSettingsFileReader.Read(
                        _root,
                        project.Directory,
                        project.AssemblyName,
                        _isExcluded,
                        AddedJsonFilePatterns.FindInSources(state.Sources.HandwrittenTrees, token)
                    );
                })
        );
    }

    /// <summary>Creates the compilations, referenced projects first. Binding happens later, on demand.</summary>
    private void CreateCompilations(ProjectDependencyOrder order, ImmutableArray<ProjectFile> projects)
    {
        foreach (var project in projects)
        {
            RunProjectPhase(project, "compiling a project", _ =>
            {
                var state = _projects[project.Path];
                var referencedCompilations = order.GetTransitiveReferences(project).Select(p => _projects[p.Path].Compilation);
                state.CreateCompilation(referencedCompilations.OfType<CSharpCompilation>(), _options.Compilations);
            });
        }
    }

    private void MarkServerProjects(ProjectDependencyOrder order)
    {
        var plugins = new PluginFinder(order, _projects, _parallelOptions.CancellationToken);
        foreach (var server in order.SortedProjects.Where(p => p.Kind is ProjectKind.Web or ProjectKind.Worker))
        {
            var roots = plugins.FindPlugins(server).Append(server);
            foreach (var project in roots.SelectMany(root => order.GetTransitiveReferences(root).Append(root)))
            {
                _projects[project.Path].IsServerCode = true;
            }
        }

        ApplicationRuleRunner.AssignProjects(order, _projects, _options);
    }

    private void ExtractFacts(ProjectDependencyOrder order)
    {
        var libraryConsumers = new LibraryConsumerIndex(order, _projects);
        var progress = new ProjectProgressTracker(_progress, _projects.Count);
        ForEachLargestFirst(
            _projects.Values,
            project => project.File.Sources.Length,
            project =>
                progress.Run(_root.GetRelativePath(project.File.Path), () =>
                    RunProjectPhase(project.File, "analyzing the code of a project", token => Extract(project, token))
                )
        );

        void Extract(ProjectAnalysisState project, CancellationToken token)
        {
            if (project.CanAnalyze)
            {
                project.ExtractFacts(project.GetAnalyzer(_options, libraryConsumers.GetConsumers(project)), _cache, token);
                if (_options.ShouldFindProcessLocalUses)
                {
                    project.FindProcessLocalUses(_cache, token);
                }
            }
        }
    }

    /// <summary>A call graph uses one thread and does not require the rules, so the rules run on the other threads.</summary>
    private void AnalyzeProgramsAndRunRules(ProjectDependencyOrder order)
    {
        var programs = _projects
            .Values.Where(r => r.File.Kind is ProjectKind.Web or ProjectKind.Worker or ProjectKind.Console)
            .ToList();
        var completedCount = 0;
        List<(int FileCount, Action Run)> work = [];
        foreach (var program in programs)
        {
            var fileCount = order.GetTransitiveReferences(program.File).Append(program.File).Sum(file => file.Sources.Length);
            work.Add((fileCount, () => AnalyzeProgram(program)));
        }

        foreach (var project in _projects.Values)
        {
            work.Add((project.File.Sources.Length, () => RunRules(project)));
        }

        ForEachLargestFirst(work, item => item.FileCount, item => item.Run());

        void AnalyzeProgram(ProjectAnalysisState program)
        {
            RunProjectPhase(program.File, "following the entry points of a project", token =>
                program.EntryPointAnalysis = AnalyzeEntryPoints(program, order, programs.Count, token)
            );
            if (program.EntryPointAnalysis.Statistics is { } statistics)
            {
                var path = _root.GetRelativePath(program.File.Path);
                _progress?.Report(
                    new(Interlocked.Increment(ref completedCount), programs.Count, path) { CallGraph = statistics }
                );
            }
        }
    }

    /// <summary>The findings of a project remain valid if its call graph has exceeded a limit.</summary>
    private void RunRules(ProjectAnalysisState project) =>
        RunWithinBudget(project.File, "running the rules on a project", token => project.RunRules(_cache, token));

    private ProgramAnalysisResult AnalyzeEntryPoints(
        ProjectAnalysisState program,
        ProjectDependencyOrder order,
        int programCount,
        CancellationToken cancellationToken
    )
    {
        if (_options.ShouldSkipEntryPoints)
        {
            return new()
            {
                Gaps =
                [
                    new(
                        _root.CreatePosition(program.File.Path),
                        "Its routes, messages and Dapr calls were skipped, as requested."
                    ),
                ],
            };
        }

        if (program.Compilation is null)
        {
            return ProgramAnalysisResult.None;
        }

        ProjectAnalysisState[] programProjects =
        [
            program,
            .. order.GetTransitiveReferences(program.File).Select(p => _projects[p.Path]),
        ];
        var trees = programProjects.SelectMany(project => project.Sources.AllTrees).Distinct();
        var maxSteps = _budget.GetCallGraphStepLimit(trees.Sum(tree => (long)tree.Length), programCount);
        return _cache.GetOrAnalyze(() => [ProgramSource.ComputeFingerprint(programProjects, _root), $"{maxSteps}"], Analyze);

        ProgramAnalysisResult Analyze()
        {
            var source = ProgramSource.FromProjects(programProjects, _root, cancellationToken);
            return ProgramEntryPointMapper.Analyze(source, _cache, maxSteps, cancellationToken);
        }
    }

    /// <summary>Returns a gap for each project with calls that the linker counts as unresolved endpoints.</summary>
    private IEnumerable<Gap> GetUnresolvedCallGaps() =>
        from project in _projects.Values
        where project.UnresolvedCallCount > 0
        select new Gap(
            _root.CreatePosition(project.File.PathOnDisk),
            $"{project.UnresolvedCallCount} of {project.Facts.CandidateCallCount} possible remote calls could not be resolved or matched by name. They count as unresolved endpoints.",
            GapKind.Note
        );

    /// <summary>Returns a gap for each referenced vendor SDK that is not restored and whose model lists no calls.</summary>
    private IEnumerable<Gap> GetVendorSdkGaps() =>
        from project in _projects.Values
        where project.IsServerCode
        from package in project.File.Packages
        where !project.Packages.Assemblies.Any(assembly => assembly.File.PackageId == package.Id)
        from library in project.Models.Libraries
        where
            library.Vendor is { ClientTypeSuffixes: [] }
            && library.Packages.Contains(package.Id, StringComparer.OrdinalIgnoreCase)
        select new Gap(
            _root.CreatePosition(project.File.Path),
            $"Calls through '{package.Id}' are not analyzed, so the dependencies on {library.Vendor!.Host} are unknown. Declare them under 'links' in spof.yml."
        );

    /// <summary>Processes items in parallel. The largest start first, so that none of them runs alone at the end.</summary>
    private void ForEachLargestFirst<T>(IEnumerable<T> items, Func<T, int> getSize, Action<T> process) =>
        Parallel.ForEach(
            Partitioner.Create(items.OrderByDescending(getSize), EnumerablePartitionerOptions.NoBuffering),
            _parallelOptions,
            process
        );

    /// <summary>Runs one phase for a project, unless an earlier one has exceeded a limit.</summary>
    private void RunProjectPhase(ProjectFile project, string phase, Action<CancellationToken> action)
    {
        if (!_projectsOverBudget.ContainsKey(project.Path))
        {
            RunWithinBudget(project, phase, action);
        }
    }

    /// <summary>Runs one phase for a project and reports any failure as a gap, so that the other projects continue.</summary>
    private void RunWithinBudget(ProjectFile project, string phase, Action<CancellationToken> action)
    {
        try
        {
            var overBudgetGap = _budget.RunUnit(
                _root.CreatePosition(project.PathOnDisk),
                phase,
                action,
                _parallelOptions.CancellationToken
            );
            if (overBudgetGap is { } gap)
            {
                _projectsOverBudget[project.Path] = true;
                _gaps.Add(gap);
            }
        }
        catch (Exception e) when (FileReadErrors.IsCausedByInput(e))
        {
            _gaps.Add(
                new Gap(
                    _root.CreatePosition(project.PathOnDisk),
                    $"Project '{project.AssemblyName}' could not be read completely: {FileReadErrors.Describe(e)}.",
                    GapKind.Error
                )
            );
        }
        catch (Exception e) when (!InternalErrors.IsCancellation(e))
        {
            _gaps.Add(InternalErrors.ToGap(e, _root.CreatePosition(project.PathOnDisk), phase));
        }
    }

    private CodeProject CreateCodeProject(
        ProjectAnalysisState project,
        ProjectDiscovery discovery,
        HashSet<string> pathsWithFindings
    ) =>
        new()
        {
            Id = NodeId.FormatCode(project.File.LogicalName),
            AssemblyName = project.File.AssemblyName,
            RootNamespace = project.File.RootNamespace,
            Path = _root.GetRelativePath(project.File.Path),
            Kind = project is { File.Kind: ProjectKind.Web, EntryPointAnalysis.IsHostless: true }
                ? ProjectKind.Console
                : project.File.Kind,
            References = [.. project.File.ProjectReferences.Select(_root.GetRelativePath).Order(StringComparer.Ordinal)],
            Packages =
            [
                .. project
                    .File.Packages.Select(p => p.Id)
                    .Distinct(StringComparer.OrdinalIgnoreCase)
                    .Order(StringComparer.Ordinal),
            ],
            Solutions = [.. discovery.GetContainingSolutions(project.File.Path).Select(_root.GetRelativePath)],
            Dependencies =
            [
                .. project
                    .Dependencies.Where(d => !project.EntryPointAnalysis.SupersededDependencies.Contains(d.Id))
                    .Concat(project.EntryPointAnalysis.Dependencies)
                    .Select(d =>
                        d with
                        {
                            IsOfOwnEndpoints = project.EntryPointAnalysis.DependenciesOfOwnEndpoints.Contains(d.Id),
                            ClientIds =
                            [
                                .. d.ClientIds.Union(
                                    project.EntryPointAnalysis.ContextsByDependencyId.GetValueOrDefault(d.Id, [])
                                ),
                            ],
                        }
                    ),
            ],
            SupersededDependencies = project.EntryPointAnalysis.SupersededDependencies,
            ConditionalDependencies = project.EntryPointAnalysis.ConditionalDependencies,
            OrdinalComparisons = project.EntryPointAnalysis.OrdinalComparisons,
            ReachedCode = project.EntryPointAnalysis.ReachedCode.LimitTo(pathsWithFindings),
            State = project.State,
            Entries = project.EntryPointAnalysis.Entries,
            Messages = project.EntryPointAnalysis.Messages,
            WebServer = project.EntryPointAnalysis.WebServer,
            UsesQuorumQueues = project.EntryPointAnalysis.UsesQuorumQueues,
            AffinityEndpoint = project.Facts.AffinityEndpoint,
            ProcessLocalUses = project.ProcessLocalUses,
            ReverseProxy = project.EntryPointAnalysis.ReverseProxy,
            OwnEndpoint = project.EntryPointAnalysis.OwnEndpoint,
            Configuration = project.Configuration.Files,
            VariablePrefixes = project.VariablePrefixes,
            UsesQuartzClustering = project.UsesQuartzClustering,
            Load = new LoadQuality
            {
                Loader = project.File.Loader,
                LoaderReason = project.File.SourceFallbackReason,
                Files = project.File.Sources.Length,
                PackagesResolved = project.References.ResolvedPackageCount,
                PackagesRestored = project.References.PackagesRestored,
                PackagesMissing = project.References.PackagesMissing,
                PackagesStubbed = project.References.PackagesStubbed,
                AllFoundPackageIds = [.. project.References.Packages.Select(package => package.Id)],
                AllMissingPackageIds = project.References.AllMissingPackageIds,
                Candidates = project.Facts.CandidateCallCount,
                Bound = project.Facts.BoundCallCount,
                MatchedByName = project.Facts.NameMatchedCallCount,
            },
        };
}
