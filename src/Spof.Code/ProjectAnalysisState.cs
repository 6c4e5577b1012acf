using Microsoft.CodeAnalysis.CSharp;
using Spof.Code.Caching;
using Spof.Code.Mapping;
using Spof.Code.Packages;
using Spof.Code.Projects;
using Spof.Code.References;
using Spof.Code.Sources;
using Spof.Libraries;
using SpofAnalyzers.Interpreter;

namespace Spof.Code;

/// <summary>Holds the intermediate results for one project, from its project file to its code model.</summary>
internal sealed class ProjectAnalysisState(ProjectFile file)
{
    private ProjectDependencies _dependencies = new([], UsageHash: "");
    private ProjectRuleResult _ruleResult = new();

    /// <summary>Null until <see cref="ExtractFacts"/> has succeeded.</summary>
    private ProjectAnalyzer? _analyzer;

    public ProjectFile File { get; set; } = file;

    /// <summary>The assemblies that its packages supply at run time.</summary>
    public PackageSet Packages { get; set; } = PackageSet.Empty;

    public ResolvedReferences References { get; set; } = new();

    public ProjectSources Sources { get; set; } = new([], [], []);

    public ProjectConfiguration Configuration { get; set; } = new([], [], []);

    public ImmutableArray<string>? VariablePrefixes { get; set; }

    public bool UsesQuartzClustering { get; set; }

    public ProjectAnalyzerConfig? AnalyzerConfig { get; set; }

    public ProjectCatalogs Catalogs { get; set; } = ProjectCatalogs.None;

    /// <summary>
    /// The library models that apply to the project. They include those of its catalogs after its facts are extracted.
    /// </summary>
    public LibraryModels Models => _analyzer?.Options.Models ?? LibraryModels.BuiltIn;

    public CSharpCompilation? Compilation { get; set; }

    public ProjectFactSummary Facts { get; set; } = ProjectFactSummary.None;

    public ImmutableArray<ProcessLocalUse> ProcessLocalUses { get; private set; } = [];

    public ImmutableArray<CodeDependency> Dependencies => _dependencies.Dependencies;

    public ImmutableArray<StateHolder> State => _ruleResult.State;

    /// <summary>The entry points of the program and their dependencies.</summary>
    public ProgramAnalysisResult EntryPointAnalysis { get; set; } = ProgramAnalysisResult.None;

    public ImmutableArray<CodeFinding> Findings { get; private set; } = [];

    /// <summary>The findings that can be confirmed or dismissed only once the deployment is known.</summary>
    public ImmutableArray<DeferredFinding> DeferredFindings { get; private set; } = [];

    /// <summary>The rule id of each finding that is suppressed in code or disabled by configuration.</summary>
    public ImmutableArray<string> SuppressedRuleIds => _ruleResult.SuppressedRuleIds;

    /// <summary>The domains that the project lists in <c>spof.internal_domains</c>.</summary>
    public IReadOnlyList<string> InternalDomains => _analyzer?.Options.Hosts.OwnDomains ?? [];

    /// <summary>True when a web or worker project is this project or references it.</summary>
    public bool IsServerCode { get; set; }

    /// <summary>Runs the rules on this project together with its only host or its own libraries; null if it has none.</summary>
    public ApplicationRuleRunner? Application { get; set; }

    /// <summary>
    /// False for tests, and for an AppHost whose Aspire.Hosting reference, which its rules require, is missing.
    /// </summary>
    public bool ShouldExtractFacts =>
        File.Kind != ProjectKind.Test
        && (
            File.Kind != ProjectKind.AppHost
            || References.References.Any(r => Path.GetFileName(r.Display) == "Aspire.Hosting.dll")
        );

    /// <summary>True if the project should be analyzed and has been compiled.</summary>
    public bool CanAnalyze => ShouldExtractFacts && Compilation is not null;

    /// <summary>The number of possible remote calls that could be neither bound to a symbol nor matched by name.</summary>
    public int UnresolvedCallCount => Facts.CandidateCallCount - Facts.BoundCallCount - Facts.NameMatchedCallCount;

    /// <summary>Returns the gaps of the project. Reference gaps are omitted for an AppHost, which needs no packages.</summary>
    public IEnumerable<Gap> GetGaps(ScanRoot root) =>
        [
            .. File.Gaps,
            .. File.Kind == ProjectKind.AppHost ? [] : References.Gaps.Concat(GetPackageGaps(root)),
            .. Sources.Gaps,
            .. Configuration.Gaps,
            .. AnalyzerConfig?.Gaps ?? [],
            .. Catalogs.Gaps,
            .. EntryPointAnalysis.Gaps,
        ];

    /// <summary>Returns a gap that lists the missing packages that can make remote calls.</summary>
    private IEnumerable<Gap> GetPackageGaps(ScanRoot root)
    {
        var packages = string.Join(", ", References.PackagesMissing.Where(id => !Models.IsLocalPackage(id)));
        if (packages.Length > 0)
        {
            yield return new(
                root.CreatePosition(File.Path),
                $"Packages not found, so calls into them can only be matched by name: {packages}."
            )
            {
                Subject = GapSubject.Packages,
            };
        }
    }

    /// <inheritdoc cref="ProjectAnalyzer.AnalyzeAddress"/>
    public ProjectRuleResult AnalyzeAddress(SyntaxToken literal, Server server, CancellationToken cancellationToken) =>
        _analyzer?.AnalyzeAddress(literal, server, cancellationToken) ?? new();

    public void AddFindings(IEnumerable<CodeFinding> findings) => Findings = Findings.AddRange(findings);

    public void CreateCompilation(IEnumerable<CSharpCompilation> referenced, CompilationCache cache)
    {
        CSharpCompilation[] projects = [.. referenced];
        object?[] inputs =
        [
            (File.AssemblyName, File.OutputKind, File.AllowsUnsafe, File.IsNullable),
            .. File.NoWarn,
            .. AnalyzerConfig?.Inputs ?? [],
            .. Sources.AllTrees,
            .. References.References,
            .. projects,
        ];
        var references = References.References.Concat(projects.Select(project => project.ToMetadataReference()));
        Compilation = cache.GetOrAdd(inputs, () =>
            CSharpCompilation.Create(File.AssemblyName, Sources.AllTrees, references, CreateCompilationOptions())
        );
    }

    private CSharpCompilationOptions CreateCompilationOptions()
    {
        var options = new CSharpCompilationOptions(
            File.OutputKind,
            allowUnsafe: File.AllowsUnsafe,
            specificDiagnosticOptions: File.NoWarn.Select(id => KeyValuePair.Create(id, ReportDiagnostic.Suppress)),
            cryptoPublicKey: File.PublicKey,
            concurrentBuild: false,
            nullableContextOptions: File.IsNullable ? NullableContextOptions.Enable : NullableContextOptions.Disable
        );
        return options.WithSyntaxTreeOptionsProvider(AnalyzerConfig?.Settings.Severities);
    }

    /// <summary>Returns the analyzer of an earlier scan if its inputs are the same; otherwise, a new one.</summary>
    /// <param name="options">The options of the scan.</param>
    /// <param name="consumers">The projects that can call this one, if it is a library.</param>
    public ProjectAnalyzer GetAnalyzer(CodeReaderOptions options, IEnumerable<ProjectAnalysisState> consumers)
    {
        var analyzer = new ProjectAnalyzer(this, options, [.. consumers.Select(c => c.Compilation).OfType<Compilation>()]);
        return options.Compilations.GetOrAdd(analyzer.GetInputs(), () => analyzer);
    }

    /// <summary>Sets <see cref="Facts"/>. After a cache hit, the extraction runs only if a later step misses the cache.</summary>
    public void ExtractFacts(ProjectAnalyzer analyzer, AnalysisCache cache, CancellationToken cancellationToken)
    {
        Facts = cache.GetOrAnalyze(
            () => [analyzer.Fingerprint],
            () => FactSummaries.Summarize(analyzer.GetFacts(cancellationToken))
        );
        _analyzer = analyzer;
    }

    /// <summary>Sets <see cref="ProcessLocalUses"/>. Call it after <see cref="ExtractFacts"/>.</summary>
    public void FindProcessLocalUses(AnalysisCache cache, CancellationToken cancellationToken) =>
        ProcessLocalUses = cache
            .GetOrAnalyze(() => [_analyzer!.Fingerprint], () => _analyzer!.FindProcessLocalUses(cancellationToken))
            .Uses;

    /// <summary>Runs the code rules, if <see cref="ExtractFacts"/> has completed.</summary>
    public void RunRules(AnalysisCache cache, CancellationToken cancellationToken)
    {
        if (_analyzer is { } analyzer)
        {
            _ruleResult = cache.GetOrAnalyze(() => [analyzer.Fingerprint], () => analyzer.GetRuleResult(cancellationToken));
            (Findings, DeferredFindings) = (_ruleResult.Findings, _ruleResult.DeferredFindings);
        }
    }

    /// <summary>Maps the facts to dependencies. Call it after the clients that belong to other projects are removed.</summary>
    public void MapDependencies(AnalysisCache cache, CancellationToken cancellationToken)
    {
        if (_analyzer is { } analyzer && Facts is not { Clients: [], HasConnections: false })
        {
            _dependencies = cache.GetOrAnalyze(() => [analyzer.Fingerprint, Fingerprints.HashModel(Facts)], Map);
        }

        ProjectDependencies Map()
        {
            var mapped = MapFacts(cancellationToken);
            var hashes = mapped.Select(item => Fingerprints.HashDependency(item.CreateRemote()));
            return new([.. mapped.Select(item => item.Dependency)], Fingerprints.HashTexts(hashes));
        }
    }

    /// <summary>Returns <see cref="Dependencies"/> in the form that a call graph requires.</summary>
    public IEnumerable<RemoteDependency> GetRemoteDependencies(CancellationToken cancellationToken) =>
        Dependencies.IsEmpty ? [] : MapFacts(cancellationToken).Select(mapped => mapped.CreateRemote());

    /// <summary>Hashes the dependencies and models that a call graph receives from this project.</summary>
    public string HashCallGraphInputs() =>
        Fingerprints.HashTexts([Fingerprints.HashModel(_dependencies), .. Models.Custom.Select(library => library.Definition)]);

    private List<MappedDependency> MapFacts(CancellationToken cancellationToken)
    {
        var facts = _analyzer!.GetFacts(cancellationToken);
        return FactMapper.MapDependencies(
            facts with
            {
                Clients = [.. Facts.Clients.Select(client => facts.Clients[client.Index])],
            },
            File
        );
    }

    public IEnumerable<string> GetPathsWithFindings() =>
        Findings
            .Concat(DeferredFindings.Select(deferred => deferred.Finding))
            .SelectMany(finding => finding.Evidence)
            .Concat(State.SelectMany(state => state.Evidence))
            .Select(evidence => evidence.At.GetAnalyzedPosition().Path);

    /// <summary>Removes findings that other projects refute, including those that depend on the deployment.</summary>
    public void RemoveFindings(Predicate<CodeFinding> isRefuted)
    {
        Findings = Findings.RemoveAll(isRefuted);
        DeferredFindings = DeferredFindings.RemoveAll(deferred => isRefuted(deferred.Finding));
    }
}
