using SpofAnalyzers.Projects;

namespace SpofAnalyzers.Tasks;

/// <summary>
/// Logs the findings of the analyses that <see cref="SelectSpofAnalyses"/> selected, and stores their records for the next build. It
/// fails if a finding is an error.
/// </summary>
public sealed class ReportSpofFindings : SpofTask
{
    /// <summary>The manifest of the project. A library reports only the findings in its own files.</summary>
    [Required]
    public string ManifestPath { get; set; } = "";

    /// <inheritdoc cref="SelectSpofAnalyses.Manifests"/>
    public string[] Manifests { get; set; } = [];

    /// <summary>The folder to which the compiler wrote the records.</summary>
    [Required]
    public string OutputFolder { get; set; } = "";

    /// <summary>The project's <c>ErrorLog</c> property: the path of a SARIF file, optionally with a version; or empty.</summary>
    public string ErrorLog { get; set; } = "";

    /// <summary>False if an analysis gave no result, so that the next build must repeat it.</summary>
    [Output]
    public bool IsComplete { get; private set; } = true;

    protected override void Run()
    {
        if (ProjectManifest.Read(ManifestPath) is not { } current)
        {
            IsComplete = false;
            return;
        }

        var projects = current.ReadAnalyzedProjects(ProjectManifest.Read);
        if (current.Role == ProjectRole.Host)
        {
            projects.ForEach(project => LinkToHost(project, current));
        }

        var occurrences = Manifests
            .SelectMany(ReadFindings)
            .ToLookup(found => found.Finding.ProjectPath, StringComparer.OrdinalIgnoreCase);
        var findings = projects
            .Where(project => occurrences.Contains(project.ProjectPath))
            .SelectMany(project => Report(project, occurrences[project.ProjectPath]))
            .ToList();
        if (ErrorLog.Length > 0)
        {
            CompilerErrorLog.SetFindings(ErrorLog, findings);
        }
    }

    /// <summary>Records a host for editors, and for later builds that do not include it.</summary>
    private static void LinkToHost(ProjectManifest project, ProjectManifest host)
    {
        WriteIfChanged(Path.Combine(project.RegistryFolder, host.Key + HostRegistry.LinkExtension), host.ManifestPath);
        WriteIfChanged(Path.Combine(project.RegistryFolder, HostRegistry.StampFileName), Guid.NewGuid().ToString());
    }

    private IEnumerable<Occurrence> ReadFindings(string manifestPath)
    {
        if (
            ProjectManifest.Read(manifestPath) is not { } start
            || BuildFiles
                .FindFiles(OutputFolder, start.Key + ".cs", SearchOption.AllDirectories)
                .Select(BuildFiles.ReadText)
                .FirstOrDefault()
                is not { } record
        )
        {
            Log.LogWarning("SpofAnalyzers did not check the code, because the analysis of '{0}' gave no result.", manifestPath);
            IsComplete = false;
            return [];
        }

        WriteIfChanged(start.RecordPath, record);
        return BuildFinding.ParseAll(record.Split('\n')).Select(finding => new Occurrence(start, finding));
    }

    /// <summary>For each rule and location, logs and returns the findings of the first host that has the highest severity.</summary>
    private List<BuildFinding> Report(ProjectManifest project, IEnumerable<Occurrence> occurrences)
    {
        var build = new RunningBuild(BuildEngine4, project.RegistryFolder);
        var hasSeveralHosts = new Lazy<bool>(() =>
            build.CountHosts() > 1 || HostRegistry.FindCompiledHosts(project.RegistryFolder, ProjectManifest.Read).Count() > 1
        );
        List<BuildFinding> reported = [];
        foreach (var atLocation in occurrences.GroupBy(found => (found.Finding.RuleId, found.Finding.Range)))
        {
            var severity = atLocation.Max(found => found.Finding.Severity);
            var worst = atLocation.Where(found => found.Finding.Severity == severity).ToList();
            var hosts = worst.Where(found => found.Finding.NamesHost && hasSeveralHosts.Value).Select(found => found.Host);
            var findings = worst
                .Where(found => found.Host == worst[0].Host)
                .Select(found => found.Finding with { Message = found.Finding.Message + HostRegistry.FormatAffectedHosts(hosts) })
                .ToList();
            reported.AddRange(findings);

            // Every host logs an error. A host that succeeded would be up to date, and its next build would pass.
            if (severity == BuildSeverity.Error || (severity == BuildSeverity.Warning && build.TryAddWarning(findings[0])))
            {
                findings.ForEach(LogFinding);
            }
        }

        return reported;
    }

    private void LogFinding(BuildFinding finding)
    {
        var (path, line, column, _, _) = finding.Range;
        var text = $"{finding.Message} ({finding.HelpLink})";
        if (finding.Severity == BuildSeverity.Error)
        {
            Log.LogError(subcategory: null, finding.RuleId, helpKeyword: null, path, line, column, 0, 0, "{0}", text);
        }
        else
        {
            Log.LogWarning(subcategory: null, finding.RuleId, helpKeyword: null, path, line, column, 0, 0, "{0}", text);
        }
    }

    private sealed record Occurrence(ProjectManifest Host, BuildFinding Finding);
}
