using System.Collections.Concurrent;
using Microsoft.CodeAnalysis.CSharp;
using Spof.Code.Caching;
using Spof.Code.Discovery;
using Spof.Code.Entries;
using Spof.Code.Exact;
using Spof.Code.Mapping;
using Spof.Code.Projects;
using Spof.Code.References;
using Spof.Code.Sources;
using Spof.Text;
using SpofAnalyzers.Code;

namespace Spof.Code;

/// <summary>
/// Runs one analysis: load, compile, extract and map. Each step completes for all projects before the next starts.
/// </summary>
internal sealed class CodeReading
{
    private readonly ScanRoot _root;
    private readonly CodeReaderOptions _options;
    private readonly IProgress<CodeProgress>? _progress;
    private readonly ParallelOptions _parallel;
    private readonly Func<string, bool> _isExcluded;
    private readonly PackageFolders _packages;
    private readonly ScanBudget _budget;
    private readonly ConcurrentBag<Gap> _gaps = [];
    private readonly ConcurrentDictionary<string, bool> _stopped = new(ScanRoot.PathComparer);
    private readonly Dictionary<string, ProjectReading> _readings = new(ScanRoot.PathComparer);

    public CodeReading(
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
        _packages = new PackageFolders(PackageFolders.FoldersToSearch(options));
        _isExcluded = new PathPatterns(options.Exclude).In(root);
        _parallel = new ParallelOptions
        {
            MaxDegreeOfParallelism = options.MaxParallelism > 0 ? options.MaxParallelism : Environment.ProcessorCount,
            CancellationToken = cancellationToken,
        };
    }

    /// <summary>The state of each loaded project, by full path.</summary>
    public IReadOnlyDictionary<string, ProjectReading> Readings => _readings;

    /// <param name="discovery">The discovery that found the projects, with its solutions and gaps.</param>
    /// <param name="discovered">The projects to analyze.</param>
    public async Task<CodeModel> RunAsync(ProjectDiscovery discovery, IReadOnlyList<DiscoveredProject> discovered)
    {
        var order = await LoadAsync(discovery, discovered);
        MarkServers(order);
        Extract(order);
        RegisteredElsewhere.LeaveOut(order, _readings);
        _budget.Run("searching the projects for uses of clients", () =>
            UnusedClients.AskOthers(order, _readings, _parallel.CancellationToken)
        );
        Parallel.ForEach(_readings.Values, _parallel, reading =>
            Guarded(reading.File, "mapping the dependencies of a project", _ => reading.Map())
        );
        var programs = _readings
            .Values.Where(r => r.File.Kind is ProjectKind.Web or ProjectKind.Worker or ProjectKind.Console)
            .ToList();
        Parallel.ForEach(programs, _parallel, reading => Guarded(reading.File, "following the entry points of a project", token =>
            {
                reading.Work = WorkOf(reading, order, programs.Count, token);
                reading.LeaveOutIdleClients();
            }));

        return new CodeModel
        {
            Projects = [.. _readings.Values.Select(r => Project(r, discovery)).OrderBy(p => p.Path, StringComparer.Ordinal)],
            Solutions = [.. discovery.Solutions.Select(_root.Relative)],
            PackageCatalogues =
            [
                .. _readings
                    .Values.OrderBy(r => r.File.Path, StringComparer.Ordinal)
                    .SelectMany(r => r.Catalogues.ForManifests)
                    .Distinct(),
            ],
            InternalDomains = [.. _readings.Values.SelectMany(r => r.InternalDomains).Distinct().Order(StringComparer.Ordinal)],
            Findings = SharedFindings.Join(_readings.Values.SelectMany(r => r.Findings)),
            OpenFindings =
            [
                .. _readings.Values.OrderBy(r => r.File.Path, StringComparer.Ordinal).SelectMany(r => r.OpenFindings),
            ],
            Assumptions = [.. new[] { Suppressions.Note(_readings.Values.SelectMany(r => r.Suppressed)) }.OfType<Assumption>()],
            Gaps =
            [
                .. _gaps
                    .Concat(discovery.Gaps)
                    .Concat(order.Gaps)
                    .Concat(_readings.Values.SelectMany(r => r.GetGaps(_root)))
                    .Concat(UnknownCalls())
                    .Concat(VendorCalls())
                    .Distinct()
                    .OrderBy(g => g.At)
                    .ThenBy(g => g.Reason, StringComparer.Ordinal),
            ],
        };
    }

    /// <summary>Finds, evaluates and parses the projects, and creates their compilations without binding them.</summary>
    public async Task LoadAsync()
    {
        var discovery = new ProjectDiscovery(_root, _isExcluded);
        await LoadAsync(discovery, await discovery.FindAsync(_root.Target(_options.TargetPath), _parallel.CancellationToken));
    }

    private async Task<ProjectOrder> LoadAsync(ProjectDiscovery discovery, IReadOnlyList<DiscoveredProject> discovered)
    {
        var order = await OrderAsync(discovery, discovered);
        foreach (var project in order.Sorted)
        {
            _readings.Add(project.Path, new ProjectReading(project));
        }

        var needed = NeededForFacts(order);
        Load(order, needed);
        Compile(order, needed);
        return order;
    }

    private async Task<ProjectOrder> OrderAsync(ProjectDiscovery discovery, IReadOnlyList<DiscoveredProject> discovered)
    {
        var files = new ProjectFiles(_root, _isExcluded, _gaps);
        var projects = _budget.Run("evaluating the project files", () => files.Read(discovered, _parallel.CancellationToken));
        files.ReportUnlisted(_root.Target(_options.TargetPath), discovery.Unlisted);
        if (_options.BinaryLog is { } path && new FileInfo(path) is { Exists: true } logFile)
        {
            _budget.AddInput(logFile.FullName, logFile.Length);
        }

        var exact = new ExactProjects(_root, _gaps, projects);
        if (_options.BinaryLog is { } log)
        {
            projects = exact.FromLog(Path.GetFullPath(log), _parallel.CancellationToken);
        }
        else if (_options.IsExact)
        {
            projects = await exact.EvaluateAsync(_parallel.CancellationToken);
        }

        return ProjectOrder.SortByReferences(_root, ProductionCode.Mark(RepositoryPackages.Join(projects, _packages, _root)));
    }

    /// <summary>Returns the non-test projects and their references. Other test projects are not parsed.</summary>
    private static ImmutableArray<ProjectFile> NeededForFacts(ProjectOrder order)
    {
        var needed = new HashSet<string>(ScanRoot.PathComparer);
        foreach (var project in order.Sorted.Where(p => p.Kind != ProjectKind.Test))
        {
            needed.Add(project.Path);
            needed.UnionWith(order.ClosureOf(project).Select(p => p.Path));
        }

        return [.. order.Sorted.Where(p => needed.Contains(p.Path))];
    }

    private void Load(ProjectOrder order, ImmutableArray<ProjectFile> projects)
    {
        if (projects.IsEmpty)
        {
            return;
        }

        var resolver = new ReferenceResolver(_root, new FrameworkAssemblies(SdkLocation.Folders(), _packages.Paths), _packages);
        var sources = new SourceSet(_root, _budget);
        var analyzerConfigs = new AnalyzerConfigFiles(_root, _isExcluded);
        var catalogues = new CatalogueFiles(_root, _isExcluded);
        Parallel.ForEach(projects, _parallel, project => Guarded(project, "loading a project", token =>
            {
                var reading = _readings[project.Path];
                reading.References = resolver.Resolve(project, order.ClosureOf(project));
                reading.Sources = sources.Parse(project, token);
                reading.AnalyzerConfig = analyzerConfigs.ReadForProject(project);
                reading.Catalogues = catalogues.ReadForProject(project, reading.References.Packages);
                reading.Configuration = ConfigurationFiles.Read(
                    _root,
                    project.Directory,
                    project.AssemblyName,
                    _isExcluded,
                    AddedConfiguration.In(reading.Sources.Written, token)
                );
            }));
    }

    /// <summary>Creates the compilations, referenced projects first. Binding happens later, on demand.</summary>
    private void Compile(ProjectOrder order, ImmutableArray<ProjectFile> projects)
    {
        foreach (var project in projects)
        {
            Guarded(project, "compiling a project", _ =>
                _readings[project.Path]
                    .Compile(order.ClosureOf(project).Select(p => _readings[p.Path].Compilation).OfType<CSharpCompilation>())
            );
        }
    }

    private void MarkServers(ProjectOrder order)
    {
        foreach (var server in order.Sorted.Where(p => p.Kind is ProjectKind.Web or ProjectKind.Worker))
        {
            foreach (var part in order.ClosureOf(server).Append(server))
            {
                _readings[part.Path].RunsInServer = true;
            }
        }
    }

    private void Extract(ProjectOrder order)
    {
        var users = new LibraryUsers(order, _readings);
        var facts = FactOptions.Default with
        {
            Hosts = new HostContext(_options.InternalDomains, [], []),
            ResilienceMethods = _options.ResilienceMethods,
        };
        var progress = new ProjectProgress(_progress, _readings.Count);
        Parallel.ForEach(_readings.Values, _parallel, reading =>
            progress.Run(_root.Relative(reading.File.Path), () =>
                Guarded(reading.File, "analyzing the code of a project", token =>
                    reading.Extract(facts, _options.Environment, users.UsersOfLibrary(reading), token)
                )
            )
        );
    }

    private ProgramWork WorkOf(ProjectReading program, ProjectOrder order, int programs, CancellationToken cancellationToken)
    {
        if (_options.SkipsEntries)
        {
            return new()
            {
                Gaps = [new(_root.At(program.File.Path), "Its routes, messages and Dapr calls were skipped, as requested.")],
            };
        }

        if (program.Compilation is null)
        {
            return ProgramWork.None;
        }

        ProjectReading[] parts = [program, .. order.ClosureOf(program.File).Select(p => _readings[p.Path])];
        var source = ProgramSource.FromParts(parts);
        var steps = _budget.GetCallGraphSteps(source.Trees.Sum(tree => (long)tree.Length), programs);
        return ProgramWorkCache.FindOrFollow(_options.CacheFolder, program.File.Path, source, () =>
            ProgramEntries.Analyze(
                source,
                parts.SelectMany(part => part.Dependencies),
                _root.At(program.File.Path),
                steps,
                cancellationToken
            )
        );
    }

    /// <summary>Returns a gap for each project with calls that the linker counts as unresolved endpoints.</summary>
    private IEnumerable<Gap> UnknownCalls() =>
        from reading in _readings.Values
        where reading.UnknownCalls > 0
        select new Gap(
            _root.At(reading.File.Path),
            $"{reading.UnknownCalls} of {reading.Facts.Candidates} possible remote calls could not be resolved or matched by name. They count as unresolved endpoints.",
            GapKind.Note
        );

    /// <summary>Returns a gap for each referenced vendor SDK whose calls are not analyzed.</summary>
    private IEnumerable<Gap> VendorCalls() =>
        from reading in _readings.Values
        where reading.RunsInServer
        from package in reading.File.Packages
        from library in reading.Models.Libraries
        where library.Vendor is { Types: [] } && library.Packages.Contains(package.Id, StringComparer.OrdinalIgnoreCase)
        select new Gap(
            _root.At(reading.File.Path),
            $"Calls through '{package.Id}' are not analyzed, so the dependencies on {library.Vendor!.Host} are unknown. Declare them under 'links' in spof.yml."
        );

    /// <summary>Runs one phase for a project and reports any failure as a gap, so that the other projects continue.</summary>
    private void Guarded(ProjectFile project, string phase, Action<CancellationToken> read)
    {
        try
        {
            if (
                !_stopped.ContainsKey(project.Path)
                && _budget.RunUnit(_root.At(project.Path), phase, read, _parallel.CancellationToken) is { } gap
            )
            {
                _stopped[project.Path] = true;
                _gaps.Add(gap);
            }
        }
        catch (Exception e) when (Reasons.IsCausedByInput(e))
        {
            _gaps.Add(
                new Gap(
                    _root.At(project.Path),
                    $"Project '{project.AssemblyName}' could not be read completely: {Reasons.ReasonOfException(e)}.",
                    GapKind.Error
                )
            );
        }
        catch (Exception e) when (!InternalErrors.IsCancellation(e))
        {
            _gaps.Add(InternalErrors.ToGap(e, _root.At(project.Path), phase));
        }
    }

    private CodeProject Project(ProjectReading reading, ProjectDiscovery discovery) =>
        new()
        {
            Id = "code:" + reading.File.LogicalName,
            AssemblyName = reading.File.AssemblyName,
            RootNamespace = reading.File.RootNamespace,
            Path = _root.Relative(reading.File.Path),
            Kind = reading.File.Kind,
            References = [.. reading.File.ProjectReferences.Select(_root.Relative).Order(StringComparer.Ordinal)],
            Packages =
            [
                .. reading
                    .File.Packages.Select(p => p.Id)
                    .Distinct(StringComparer.OrdinalIgnoreCase)
                    .Order(StringComparer.Ordinal),
            ],
            Solutions = [.. discovery.SolutionsOf(reading.File.Path).Select(_root.Relative)],
            Dependencies = reading
                .Dependencies.RemoveAll(d => reading.Work.SupersededDependencies.Contains(d.Id))
                .AddRange(reading.Work.Dependencies),
            SupersededDependencies = reading.Work.SupersededDependencies,
            ConditionalDependencies = reading.Work.ConditionalDependencies,
            State = reading.State,
            Entries = reading.Work.Entries,
            Messages = reading.Work.Messages,
            AsksForQuorumQueues = reading.Work.AsksForQuorumQueues,
            OwnEndpoint = reading.Facts.OwnEndpoint is { } endpoint ? EvidenceMap.ToEvidence(endpoint) : null,
            Configuration = reading.Configuration.Files,
            Load = new LoadQuality
            {
                Loader = reading.File.Loader,
                LoaderReason = reading.File.LoaderReason,
                Files = reading.File.Sources.Length,
                PackagesResolved = reading.References.PackagesResolved,
                PackagesRestored = reading.References.PackagesRestored,
                PackagesLocal = reading.References.PackagesLocal,
                PackagesMissing = reading.References.PackagesMissing,
                PackagesStubbed = reading.References.PackagesStubbed,
                Candidates = reading.Facts.Candidates,
                Bound = reading.Facts.Bound,
                MatchedByName = reading.Facts.MatchedByName,
            },
        };
}
