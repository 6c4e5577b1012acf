using System.Collections.Concurrent;
using Microsoft.CodeAnalysis.Diagnostics;

namespace SpofAnalyzers.Rules;

/// <summary>
/// A host and the projects that it references, which the rules analyze as one program. Only the members that a rule finds by name,
/// or follows from there, are bound. This type is thread-safe.
/// </summary>
internal sealed class Application
{
    private readonly ConcurrentDictionary<SyntaxTree, RuleFinding[]> _findingsByFile = new();
    private readonly FactContext _context;

    private Application(IReadOnlyList<LoadedProject> projects, IReadOnlyList<LoadedProject> reportedProjects, FactContext context)
    {
        Projects = projects;
        ReportedProjects = reportedProjects;
        _context = context;
    }

    /// <summary>The projects, each after those that it references.</summary>
    public IReadOnlyList<LoadedProject> Projects { get; }

    /// <summary>The host and the libraries that leave their findings to it.</summary>
    public IReadOnlyList<LoadedProject> ReportedProjects { get; }

    public LoadedProject Host => Projects[Projects.Count - 1];

    /// <summary>The exceptions of rules so far. Each has cost only the findings of one rule in one file.</summary>
    public ConcurrentQueue<RuleFailure> Failures { get; } = new();

    /// <summary>Links the projects of a host, without the setup code that it never runs.</summary>
    /// <param name="projects">The projects, each after those that it references. The last one is the host.</param>
    /// <param name="current">The compilation whose assemblies the compiler has loaded.</param>
    /// <param name="linkers">One linker for the complete projects, and one for those without that code.</param>
    /// <param name="cancellationToken">Cancels the linking.</param>
    public static Application Create(
        IReadOnlyList<LoadedProject> projects,
        Compilation current,
        (ProjectLinker Complete, ProjectLinker Reduced) linkers,
        CancellationToken cancellationToken
    )
    {
        var linked = linkers.Complete.Link(projects, current);
        if (UncalledSetupCode.Remove(linked, cancellationToken) is { } reduced)
        {
            linked = linkers.Reduced.Link(reduced, current);
        }

        var reported = linked.FindAll(project => project == linked.Last() || ProjectScope.IsLibraryOfHosts(project));
        return new(linked, reported, FactContexts.CreateForApplication(linked, reported));
    }

    /// <summary>Creates an application for a project that is analyzed without other source. Returns null for a test project.</summary>
    public static Application? CreateAlone(LoadedProject project, Compilation current)
    {
        var paths = new HashSet<string?>(project.Manifest.References.Select(reference => reference.Path));
        var loaded = current
            .References.OfType<PortableExecutableReference>()
            .Where(reference => paths.Contains(reference.FilePath));
        var linked = new ProjectLinker().Link([project], current.WithReferences(loaded));
        return FactContexts.GetOrCreate(linked[0].Compilation, project.Options) is { } context
            ? new(linked, linked, context)
            : null;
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

    /// <summary>Applies the severities and suppressions of a project. Returns null if they suppress the finding.</summary>
    public Diagnostic? ApplySuppressions(RuleFinding finding, LoadedProject project, CancellationToken cancellationToken)
    {
        var compilation = project.Compilation;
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
            [.. CatalogRuleRunner.AnalyzeFile(_context, tree, Failures.Enqueue, cancellationToken).Where(IsReported)]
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
            : GeneratedCode.IsGeneratedFile(tree, cancellationToken);
    }
}
