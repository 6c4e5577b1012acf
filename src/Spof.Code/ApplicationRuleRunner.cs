using Spof.Code.Caching;
using Spof.Code.Sources;
using SpofAnalyzers.Code;
using SpofAnalyzers.Rules;

namespace Spof.Code;

/// <summary>
/// Runs the rules that need no facts on a host and the libraries that no other host uses, as one program, as a build does. This
/// type is thread-safe.
/// </summary>
internal sealed class ApplicationRuleRunner
{
    private readonly ProjectAnalysisState _host;
    private readonly ProjectAnalysisState[] _libraries;
    private readonly CodeReaderOptions _scanOptions;
    private readonly Lock _lock = new();
    private ILookup<Compilation, RuleFinding>? _findingsByProject;

    private ApplicationRuleRunner(ProjectAnalysisState host, ProjectAnalysisState[] libraries, CodeReaderOptions scanOptions) =>
        (_host, _libraries, _scanOptions) = (host, libraries, scanOptions);

    /// <summary>A hash of everything that the rules read besides the compilations.</summary>
    public string SettingsHash =>
        field ??= Fingerprints.HashTexts(Projects.Select(p => ProjectAnalyzer.HashSettings(p, _scanOptions)));

    /// <summary>The configuration files of all projects.</summary>
    public ConfigurationView Configuration =>
        field ??= ConfigurationView.FromFiles(
            Projects.SelectMany(p => p.Configuration.Texts).DistinctBy(file => file.Path),
            Options.IgnoredEnvironments
        );

    private IEnumerable<ProjectAnalysisState> Projects => _libraries.Append(_host);

    private FactOptions Options => field ??= ProjectAnalyzer.ReadFactOptions(_host, _scanOptions, _libraries);

    /// <summary>Sets <see cref="ProjectAnalysisState.Application"/> for each host that has libraries of its own, and for those.</summary>
    public static void AssignProjects(
        ProjectDependencyOrder order,
        IReadOnlyDictionary<string, ProjectAnalysisState> projects,
        CodeReaderOptions options
    )
    {
        var librariesByHost =
            from host in order.SortedProjects
            where host.Kind is ProjectKind.Web or ProjectKind.Worker
            from library in order.GetTransitiveReferences(host)
            where library.Kind == ProjectKind.Library
            group projects[host.Path] by projects[library.Path] into hosts
            where hosts.Count() == 1 && IsServer(hosts.Key)
            group hosts.Key by hosts.Single();
        foreach (var libraries in librariesByHost.Where(libraries => IsServer(libraries.Key)))
        {
            var application = new ApplicationRuleRunner(libraries.Key, [.. libraries], options);
            foreach (var project in application.Projects)
            {
                project.Application = application;
            }
        }

        bool IsServer(ProjectAnalysisState project) =>
            project.CanAnalyze && ProjectAnalyzer.ReadFactOptions(project, options, []).ApplicationKind == ApplicationKind.Server;
    }

    /// <summary>Returns the findings in one project. The first call analyzes all projects.</summary>
    public IEnumerable<RuleFinding> GetFindings(Compilation project, CancellationToken cancellationToken)
    {
        lock (_lock)
        {
            _findingsByProject ??= Analyze(cancellationToken);
            return _findingsByProject[project];
        }
    }

    public FactContext CreateContext() =>
        new(_host.Compilation!, Configuration, Options, libraries: [.. _libraries.Select(library => library.Compilation!)])
        {
            ReferencedPackageIds = _host.References.ReferencedPackageIds,
            PackageVersions = _host.References.VersionsById,
            RequestedMajorVersions = _host.References.RequestedMajorVersions,
            NonGeneratedTrees = Projects.SelectMany(project => project.Sources.HandwrittenTrees).ToHashSet(),
        };

    private ILookup<Compilation, RuleFinding> Analyze(CancellationToken cancellationToken)
    {
        var context = CreateContext();
        var findings =
            from project in Projects
            let settingsPaths = project.Configuration.Texts.Select(file => file.Path)
            from finding in CatalogRuleRunner.AnalyzeFiles(
                context,
                project.Sources.HandwrittenTrees,
                settingsPaths,
                cancellationToken
            )
            let owner = Projects
                .Prepend(project)
                .FirstOrDefault(p => p.Compilation!.ContainsSyntaxTree(finding.Location.SourceTree))
            select (Project: (Compilation)(owner ?? project).Compilation!, Finding: finding);
        return findings.ToLookup(found => found.Project, found => found.Finding);
    }
}
