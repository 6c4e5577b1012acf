using SpofAnalyzers.Projects;

namespace SpofAnalyzers.Rules;

/// <summary>
/// Analyzes a host with its libraries, or a library alone, after the compiler has run. If the edits since the last analysis change
/// no <see cref="FileSummary"/>, it parses only the edited files and binds nothing.
/// </summary>
internal sealed class BuildAnalysis
{
    private readonly List<ProjectManifest> _projects;
    private readonly List<(ProjectManifest Project, ProjectSource Source)> _files;
    private readonly string _inputsHash;
    private readonly CancellationToken _cancellationToken;

    /// <summary>Takes the versions of all inputs. A later edit therefore invalidates the result.</summary>
    public BuildAnalysis(ProjectManifest project, CancellationToken cancellationToken)
    {
        _cancellationToken = cancellationToken;
        _projects = project.ReadAnalyzedProjects(ProjectLoader.ReadManifest);
        _files = [.. _projects.SelectMany(ProjectLoader.FindSources, (owner, source) => (owner, source))];
        _inputsHash = BuildFiles.ComputeHash(string.Join("\n", DescribeInputs()));
    }

    /// <summary>Returns the last record with the current positions of its findings, or null if the findings may have changed.</summary>
    public AnalysisRecord? TryReuse()
    {
        var record = AnalysisRecord.Parse(BuildFiles.ReadText(_projects.Last().RecordPath) ?? "", _inputsHash);
        if (record is null || record.Findings.Any(found => found.Finding.RuleId == BuildFinding.FailureId))
        {
            return null;
        }

        return Enumerable.Range(0, _files.Count).All(index => TryUpdateFile(record, index)) ? record : null;
    }

    /// <summary>Runs the rules.</summary>
    /// <param name="current">The compilation whose assemblies the compiler has loaded.</param>
    public AnalysisRecord Analyze(Compilation current)
    {
        var indexes = Enumerable.Range(0, _files.Count);
        ParallelAnalysis.Run(_files, file => file.Source.Parse(_cancellationToken), current, _cancellationToken);
        var projects = _projects.ConvertAll(project => ProjectLoader.Load(project, openCompilation: null, _cancellationToken));
        var log = new CodeAccessLog();
        var findings = log.Record(() => BuildFindings.FindAll(projects, current, _cancellationToken));

        var trees = projects
            .SelectMany(project => project.Compilation.SyntaxTrees, (project, tree) => (project.Manifest.ProjectPath, Tree: tree))
            .ToLookup(file => (file.ProjectPath, file.Tree.FilePath), file => file.Tree);
        var record = new AnalysisRecord(
            _inputsHash,
            [.. log.Words],
            new FileRecord[_files.Count],
            [.. findings.Select(found => new FindingRecord(found.Finding))]
        );
        ParallelAnalysis.Run(indexes, index => record.Files[index] = RecordFile(index), current, _cancellationToken);
        return record;

        FileRecord RecordFile(int fileIndex)
        {
            var (project, source) = _files[fileIndex];
            if (trees[(project.ProjectPath, source.Path)].FirstOrDefault() is not { } tree)
            {
                // The next build reads the file again.
                return new(Version: "", SummaryHash: "", new([], []));
            }

            var usage = FileSummary.GetUsage(tree, log, _cancellationToken);
            var summary = new FileSummary(tree, usage, record.Words, _cancellationToken);
            for (var index = 0; index < findings.Count; index++)
            {
                var (finding, location) = findings[index];
                if (finding.ProjectPath == project.ProjectPath && location.SourceTree?.FilePath == source.Path)
                {
                    record.Findings[index] = new(finding, fileIndex, summary.MapFromFile(location.SourceSpan));
                }
            }

            return new(source.Version, summary.ComputeHash(), usage);
        }
    }

    private bool TryUpdateFile(AnalysisRecord record, int fileIndex)
    {
        var source = _files[fileIndex].Source;
        var last = record.Files[fileIndex];
        if (source.Version == last.Version)
        {
            return true;
        }

        if (source.Parse(_cancellationToken) is not { } tree)
        {
            return false;
        }

        var summary = new FileSummary(tree, last.Usage, record.Words, _cancellationToken);
        if (summary.ComputeHash() != last.SummaryHash)
        {
            return false;
        }

        record.Files[fileIndex] = last with { Version = source.Version };
        for (var index = 0; index < record.Findings.Length; index++)
        {
            var (finding, file, span) = record.Findings[index];
            if (file == fileIndex)
            {
                var range = BuildFindings.GetRange(summary.MapToFile(span));
                record.Findings[index] = new(finding with { Range = range }, file, span);
            }
        }

        return true;
    }

    private IEnumerable<string?> DescribeInputs()
    {
        var withSource = new HashSet<string>(
            _projects.Select(project => Path.GetFileName(project.OutputPath)),
            StringComparer.OrdinalIgnoreCase
        );
        var assemblies =
            from project in _projects
            from reference in project.References
            where !reference.IsProject || !withSource.Contains(Path.GetFileName(reference.Path))
            select reference.Path;
        var ruleSets =
            from project in _projects
            from option in ProjectLoader.ParseSwitches(project).CompilationOptions.SpecificDiagnosticOptions
            orderby option.Key
            select option.ToString();
        return
        [
            $"{typeof(BuildAnalysis).Module.ModuleVersionId} {typeof(CSharpCompilation).Module.ModuleVersionId}",
            .. _projects.Select(project => project.Format()),
            .. _projects.SelectMany(ProjectLoader.GetSettingsFiles).Distinct().Select(BuildFiles.ReadText),
            .. ruleSets,
            .. assemblies.Distinct().Select(BuildFiles.GetVersion),
            .. _files.Select(file => file.Source.Path),
        ];
    }
}
