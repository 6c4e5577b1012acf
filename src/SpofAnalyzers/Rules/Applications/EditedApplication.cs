using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using SpofAnalyzers.Projects;

namespace SpofAnalyzers.Rules;

/// <summary>
/// The application of one host after an edit in an editor. While edits change no <see cref="FileSummary"/>, the findings come from
/// an earlier version, so that no project is linked or bound again. This type is thread-safe.
/// </summary>
internal sealed class EditedApplication
{
    private static readonly ConditionalWeakTable<ProjectManifest, StrongBox<EditedApplication?>> LastLinkedByHost = new();

    /// <summary>Each host has its own linkers, because it gives a library other references.</summary>
    private static readonly ConditionalWeakTable<ProjectManifest, Tuple<ProjectLinker, ProjectLinker>> LinkersByHost = new();

    private readonly object _gate = new();
    private readonly CodeAccessLog _log = new();
    private readonly ProjectManifest _host;
    private readonly LoadedProject _current;
    private readonly bool _includesHostName;
    private readonly List<LoadedProject> _projects;

    /// <summary>Everything that the findings depend on, except the code of the current project.</summary>
    private readonly List<object?> _inputs;

    /// <summary>The results of this linked version, by file; the empty path stands for the project.</summary>
    private readonly ConcurrentDictionary<string, List<RuleFinding>> _findingsByPath = new();
    private Application? _application;
    private Comparison? _lastComparison;

    /// <summary>Loads the projects. Those that the editor supplies are not read from disk.</summary>
    /// <param name="host">The manifest of the host.</param>
    /// <param name="current">The project that the analyzer runs on: the host, or one of its libraries.</param>
    /// <param name="includesHostName">True to set <see cref="RuleFinding.Hosts"/>.</param>
    /// <param name="cancellationToken">Cancels the loading.</param>
    public EditedApplication(
        ProjectManifest host,
        LoadedProject current,
        bool includesHostName,
        CancellationToken cancellationToken
    )
    {
        _host = host;
        _current = current;
        _includesHostName = includesHostName;
        var openCompilations = current
            .Compilation.References.OfType<CompilationReference>()
            .ToLookup(r => r.Compilation.AssemblyName, r => r.Compilation);
        _projects = host.ReadAnalyzedProjects(ProjectLoader.ReadManifest).ConvertAll(LoadProject);
        var settings =
            from project in _projects
            from file in project.Options.AdditionalFiles
            where FactContexts.IsSettingsFile(file.Path) || ProjectScope.IsStamp(file)
            select (file.Path, file.GetText(cancellationToken));
        _inputs =
        [
            includesHostName,
            current.Compilation.Options,
            .. current.Compilation.ExternalReferences,
            .. current.Compilation.SyntaxTrees.Select(tree => (tree.FilePath, tree.Options)),
            .. _projects.Select(project => (project.Manifest, project == current ? null : project.Compilation)),
            .. settings,
        ];

        LoadedProject LoadProject(ProjectManifest manifest) =>
            BuildFiles.IsSamePath(manifest.ProjectPath, current.Manifest.ProjectPath)
                ? current
                : ProjectLoader.Load(manifest, openCompilations[manifest.AssemblyName].FirstOrDefault(), cancellationToken);
    }

    /// <summary>True once this version was linked, which is the main cost of an edit in a library.</summary>
    public bool IsLinked => _application is not null;

    /// <inheritdoc cref="Application.Failures"/>
    public IEnumerable<RuleFailure> Failures => _application?.Failures ?? [];

    /// <summary>Returns the linked projects of this version.</summary>
    public Application GetApplication(CancellationToken cancellationToken)
    {
        // A lock is used instead of Lazy<T>, which would cache the cancellation of the first caller.
        lock (_gate)
        {
            if (_application is null)
            {
                var linkers = LinkersByHost.GetValue(_host, _ => new(new(), new())).ToValueTuple();
                _application = _log.Record(() => Application.Create(_projects, _current.Compilation, linkers, cancellationToken));
                LastLinkedByHost.GetOrCreateValue(_host).Value = this;
            }

            return _application;
        }
    }

    /// <summary>Returns the findings that a file of the current project causes in itself.</summary>
    public List<RuleFinding> FindInFile(string path, CancellationToken cancellationToken) =>
        Find(path, version => version.AnalyzeFile(path, cancellationToken), cancellationToken);

    /// <summary>Returns all findings in the files of the current project.</summary>
    public List<RuleFinding> FindInProject(CancellationToken cancellationToken) =>
        Find("", version => version.AnalyzeProject(cancellationToken), cancellationToken);

    /// <summary>Runs an analysis on the last linked version if no edit since can affect its findings, and else on this one.</summary>
    private List<RuleFinding> Find(
        string path,
        Func<EditedApplication, List<RuleFinding>> analyze,
        CancellationToken cancellationToken
    )
    {
        if (
            !IsLinked
            && LastLinkedByHost.GetOrCreateValue(_host).Value is { } earlier
            && GetEditsSince(earlier, cancellationToken) is not null
        )
        {
            // The first analysis of a file reads more code, so the versions are compared again.
            var findings = earlier._findingsByPath.GetOrAdd(path, _ => analyze(earlier));
            if (GetEditsSince(earlier, cancellationToken) is { } edits)
            {
                return findings.ConvertAll(finding =>
                    finding.MapLocations(location =>
                        edits.Find(edit => edit.Before.Tree == location.SourceTree)?.Map(location) ?? location
                    )
                );
            }
        }

        return _findingsByPath.GetOrAdd(path, _ => analyze(this));
    }

    private List<RuleFinding> AnalyzeFile(string path, CancellationToken cancellationToken)
    {
        var application = GetApplication(cancellationToken);
        var inFile =
            from project in application.Projects
            where project.Manifest == _current.Manifest
            from tree in project.Compilation.SyntaxTrees
            where tree.FilePath == path
            from finding in application.AnalyzeFile(tree, cancellationToken)
            where finding.Location.SourceTree == tree
            select finding;
        return Collect(inFile, cancellationToken);
    }

    private List<RuleFinding> AnalyzeProject(CancellationToken cancellationToken)
    {
        var findings = GetApplication(cancellationToken).AnalyzeAllFiles(cancellationToken);
        return Collect(
            findings.Where(found => found.Project.Manifest == _current.Manifest).Select(found => found.Finding),
            cancellationToken
        );
    }

    /// <summary>Runs a query under the log, and prepares its findings for the editor.</summary>
    private List<RuleFinding> Collect(IEnumerable<RuleFinding> query, CancellationToken cancellationToken)
    {
        return _log.Record(() => query.Select(finding => NameHost(finding).MapLocations(MapToCurrentProject)).ToList());

        RuleFinding NameHost(RuleFinding finding) =>
            _includesHostName && _application!.MayUse(finding.Location, cancellationToken)
                ? finding with
                {
                    Hosts = [_host],
                }
                : finding;
    }

    /// <summary>Moves a location to the editor's own syntax tree. A location in another project becomes a path and a line.</summary>
    private Location MapToCurrentProject(Location location)
    {
        if (location.SourceTree is not { } linked)
        {
            return location;
        }

        _log.AddSpan(linked, location.SourceSpan);
        var own = _current.Compilation.SyntaxTrees.FirstOrDefault(tree =>
            tree.FilePath == linked.FilePath && tree.Length == linked.Length
        );
        return own?.GetLocation(location.SourceSpan)
            ?? Location.Create(linked.FilePath, location.SourceSpan, location.GetLineSpan().Span);
    }

    /// <summary>Returns the files that differ from an earlier version, or null if a difference can affect its findings.</summary>
    /// <remarks>Some editors ask for every file after each edit, so the answer is kept until that version has read more code.</remarks>
    private List<FileEdit>? GetEditsSince(EditedApplication earlier, CancellationToken cancellationToken)
    {
        var (last, resultCount) = (_lastComparison, earlier._findingsByPath.Count);
        if (last?.Log != earlier._log || last.ResultCount != resultCount)
        {
            _lastComparison = last = new(earlier._log, resultCount, CompareWith(earlier, cancellationToken));
        }

        return last.Edits;
    }

    private List<FileEdit>? CompareWith(EditedApplication earlier, CancellationToken cancellationToken)
    {
        if (earlier.Failures.Any() || !_inputs.SequenceEqual(earlier._inputs))
        {
            return null;
        }

        var words = new HashSet<uint>(earlier._log.Words);
        var files = earlier._current.Compilation.SyntaxTrees.Zip(_current.Compilation.SyntaxTrees, (before, after) =>
            (Before: before, After: after)
        );
        var edits = files.Where(file => file.Before != file.After).Select(file => Summarize(file.Before, file.After)).ToList();
        return edits.TrueForAll(edit => edit.Before.ComputeHash() == edit.After.ComputeHash()) ? edits : null;

        FileEdit Summarize(SyntaxTree before, SyntaxTree after)
        {
            var usage = FileSummary.GetUsage(before, earlier._log, cancellationToken);
            return new(new(before, usage, words, cancellationToken), new(after, usage, words, cancellationToken));
        }
    }

    private sealed record Comparison(CodeAccessLog Log, int ResultCount, List<FileEdit>? Edits);

    private sealed record FileEdit(FileSummary Before, FileSummary After)
    {
        public Location Map(Location location) => After.MapToFile(Before.MapFromFile(location.SourceSpan));
    }
}
