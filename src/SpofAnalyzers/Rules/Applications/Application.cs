using System.Collections.Concurrent;
using Microsoft.CodeAnalysis.Diagnostics;
using SpofAnalyzers.Projects;

namespace SpofAnalyzers.Rules;

/// <summary>
/// A host and the projects that it references, which the rules analyze as one program. Only the members that a rule finds by name,
/// or follows from there, are bound. This type is thread-safe.
/// </summary>
internal sealed class Application
{
    /// <summary>The linkers that all edits share: one for complete projects, and one for those without uncalled setup code.</summary>
    private static readonly (ProjectLinker Complete, ProjectLinker Reduced) EditorLinkers = (new(), new());

    private readonly ConcurrentDictionary<SyntaxTree, RuleFinding[]> _findingsByFile = new();
    private readonly FactContext _context;

    private Application(IReadOnlyList<LoadedProject> projects)
    {
        Projects = projects;
        ReportedProjects = [.. projects.Where(p => p == Host || ProjectScope.IsLibraryOfHosts(p))];
        _context = FactContexts.CreateForApplication(projects, ReportedProjects);
    }

    /// <summary>The projects, each after those that it references.</summary>
    public IReadOnlyList<LoadedProject> Projects { get; }

    /// <summary>The host and the libraries that leave their findings to it.</summary>
    public IReadOnlyList<LoadedProject> ReportedProjects { get; }

    public LoadedProject Host => Projects[Projects.Count - 1];

    /// <summary>Loads the application of a host. The projects that the compiler has loaded are not read from disk.</summary>
    /// <param name="host">The manifest of the host.</param>
    /// <param name="current">The project that the analyzer runs on: the host, or one of its libraries.</param>
    /// <param name="isBuild">True in a build, which keeps no symbols for the next one.</param>
    /// <param name="cancellationToken">Cancels the loading.</param>
    public static Application Load(ProjectManifest host, LoadedProject current, bool isBuild, CancellationToken cancellationToken)
    {
        var openCompilations = current
            .Compilation.References.OfType<CompilationReference>()
            .ToLookup(r => r.Compilation.AssemblyName, r => r.Compilation);
        var manifests = host.ReadReferencedProjects(ProjectLoader.ReadManifest).Append(host);
        var (completeLinker, reducedLinker) = isBuild ? (new(), new()) : EditorLinkers;
        var projects = completeLinker.Link([.. manifests.Select(LoadProject)], current.Compilation);
        var reduced = UncalledSetupCode.Remove(projects, cancellationToken);
        return new(reduced is null ? projects : reducedLinker.Link(reduced, current.Compilation));

        LoadedProject LoadProject(ProjectManifest manifest) =>
            BuildFiles.IsSamePath(manifest.ProjectPath, current.Manifest.ProjectPath)
                ? current
                : ProjectLoader.Load(manifest, openCompilations[manifest.AssemblyName].FirstOrDefault(), cancellationToken);
    }

    /// <summary>Returns the findings that the code of one file causes. They can be located in other files.</summary>
    public IReadOnlyList<RuleFinding> AnalyzeFile(SyntaxTree tree, CancellationToken cancellationToken) =>
        [.. GetFindings(tree, cancellationToken).Where(ReportedConstants.Get(_context).IsFirstUse)];

    /// <summary>Computes the results of <see cref="AnalyzeAllFiles"/> in advance, on several threads.</summary>
    public void AnalyzeInParallel(CancellationToken cancellationToken)
    {
        var trees = ReportedProjects.SelectMany(project => project.Compilation.SyntaxTrees);
        ParallelAnalysis.Run(trees, tree => GetFindings(tree, cancellationToken), Host.Compilation, cancellationToken);
    }

    /// <summary>Returns all findings, each with the project that has its file. A finding can occur more than once.</summary>
    public IEnumerable<(LoadedProject Project, RuleFinding Finding)> AnalyzeAllFiles(CancellationToken cancellationToken) =>
        from project in ReportedProjects
        from tree in project.Compilation.SyntaxTrees
        from finding in AnalyzeFile(tree, cancellationToken)
        let owner = ReportedProjects.LastOrDefault(candidate => HasFile(candidate, finding.Location)) ?? project
        let relocated = finding.RelocateInto(owner.Compilation)
        where relocated is not null
        select (owner, relocated);

    /// <summary>Applies the severities and suppressions of a library. Returns null if they suppress the finding.</summary>
    public Diagnostic? ApplySuppressions(RuleFinding finding, LoadedProject library, CancellationToken cancellationToken)
    {
        var compilation = library.Compilation;
        var acceptance = AcceptanceInCode.FindCovering(
            finding.Rule.Id,
            finding.Location,
            compilation,
            _context.GetSemanticModel,
            cancellationToken
        );
        if (acceptance is not null)
        {
            return null;
        }

        return CompilationWithAnalyzers
            .GetEffectiveDiagnostics(ImmutableArray.Create(finding.ToDiagnostic(compilation)), compilation)
            .FirstOrDefault(d => !d.IsSuppressed);
    }

    /// <summary>Returns false for code in a library class that the host does not use.</summary>
    public bool MayUse(Location location, CancellationToken cancellationToken) =>
        !LibraryUsage.IsUnusedByHost(location, _context, cancellationToken);

    private RuleFinding[] GetFindings(SyntaxTree tree, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        if (IsGenerated(tree, cancellationToken))
        {
            return [];
        }

        return _findingsByFile.GetOrAdd(tree, _ =>
            [.. CatalogRuleRunner.AnalyzeFile(_context, tree, cancellationToken).Where(IsReported)]
        );

        bool IsReported(RuleFinding finding) => !finding.DependsOnDeployment && !IsGenerated(finding.Location, cancellationToken);
    }

    private static bool HasFile(LoadedProject project, Location location) =>
        location.SourceTree is { } tree
            ? project.Compilation.ContainsSyntaxTree(tree)
            : project.Options.AdditionalFiles.Any(file => file.Path == location.GetLineSpan().Path);

    private bool IsGenerated(Location location, CancellationToken cancellationToken) =>
        location.SourceTree is { } tree
        && (
            IsGenerated(tree, cancellationToken)
            || GeneratedCode.IsInGeneratedMember(tree.GetRoot(cancellationToken).FindNode(location.SourceSpan))
        );

    private bool IsGenerated(SyntaxTree tree, CancellationToken cancellationToken)
    {
        var project = Projects.First(p => p.Compilation.ContainsSyntaxTree(tree));
        var configured = new OptionReader(project.Options.AnalyzerConfigOptionsProvider, tree).GetString("generated_code");
        return bool.TryParse(configured, out var isGenerated)
            ? isGenerated
            : GeneratedCode.IsGeneratedFile(tree.FilePath, tree.GetText(cancellationToken));
    }
}
