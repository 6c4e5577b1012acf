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

    /// <summary>False if an analysis failed in whole or in part, so that the next build must repeat it.</summary>
    [Output]
    public bool IsComplete { get; private set; }

    protected override void Run()
    {
        if (ProjectManifest.Read(ManifestPath) is not { } current)
        {
            return;
        }

        var projects = current.ReadAnalyzedProjects(ProjectManifest.Read);
        if (current.Role == ProjectRole.Host)
        {
            projects.ForEach(project => LinkToHost(project, current));
        }

        var all = Manifests.SelectMany(path => ReadFindings(path, current)).ToList();
        var occurrences = (Manifests.Length > 1 ? CombineWithEarlierHosts(all, current) : all).ToLookup(
            found => found.Finding.RuleId == BuildFinding.FailureId ? current.ProjectPath : found.Finding.ProjectPath,
            StringComparer.OrdinalIgnoreCase
        );
        var findings = projects
            .Where(project => occurrences.Contains(project.ProjectPath))
            .SelectMany(project => Report(project, occurrences[project.ProjectPath]))
            .ToList();
        IsComplete = !all.Exists(found => found.Finding.RuleId == BuildFinding.FailureId);
        BuildFiles.Try(() => Directory.Delete(OutputFolder, recursive: true));
        if (ErrorLog.Length > 0)
        {
            CompilerErrorLog.SetFindings(ErrorLog, findings);
        }
    }

    /// <summary>
    /// Takes the errors of a library from its own analysis, and its warnings from the hosts of earlier builds. Those hosts may be
    /// outdated, and an error would keep them from being compiled again.
    /// </summary>
    private static List<Occurrence> CombineWithEarlierHosts(List<Occurrence> occurrences, ProjectManifest library)
    {
        var combined = new List<Occurrence>();
        foreach (var (root, finding) in occurrences)
        {
            var isError = finding.Severity == BuildSeverity.Error;
            if (root.ProjectPath != library.ProjectPath)
            {
                combined.Add(new(root, isError ? finding with { Severity = BuildSeverity.Warning } : finding));
            }
            else if (isError || finding.RuleId == BuildFinding.FailureId)
            {
                combined.Add(new(root, finding));
            }
        }

        return combined;
    }

    /// <summary>Records a host for editors, and for later builds that do not include it.</summary>
    private static void LinkToHost(ProjectManifest project, ProjectManifest host)
    {
        WriteIfChanged(Path.Combine(project.RegistryFolder, host.Key + HostRegistry.LinkExtension), host.ManifestPath);
        WriteIfChanged(Path.Combine(project.RegistryFolder, HostRegistry.StampFileName), Guid.NewGuid().ToString());
    }

    private IEnumerable<Occurrence> ReadFindings(string manifestPath, ProjectManifest current)
    {
        if (
            ProjectManifest.Read(manifestPath) is not { } root
            || BuildFiles
                .FindFiles(OutputFolder, root.Key + ".cs", SearchOption.AllDirectories)
                .Select(BuildFiles.ReadText)
                .FirstOrDefault()
                is not { } record
        )
        {
            var message = $"SpofAnalyzers did not check the code, because the analysis of '{manifestPath}' gave no result.";
            var range = new FileRange(current.ProjectPath, 1, 1, 1, 1);
            return
            [
                new(
                    current,
                    new(
                        current.ProjectPath,
                        BuildFinding.FailureId,
                        current.FailureSeverity,
                        range,
                        message,
                        HelpLink: "",
                        IncludesHostName: false
                    )
                ),
            ];
        }

        WriteIfChanged(root.RecordPath, record);
        return BuildFinding.ParseAll(record.Split('\n')).Select(finding => new Occurrence(root, finding));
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
            var hosts = worst.Where(found => found.Finding.IncludesHostName && hasSeveralHosts.Value).Select(found => found.Host);
            var findings = worst
                .Where(found => found.Host == worst[0].Host)
                .Select(found => found.Finding with { Message = found.Finding.Message + HostRegistry.FormatAffectedHosts(hosts) })
                .ToList();
            reported.AddRange(findings);

            // Every host logs an error. A host that succeeded would be up to date, and its next build would pass.
            var isError = severity == BuildSeverity.Error || BuildEngine8.ShouldTreatWarningAsError(atLocation.Key.RuleId);
            if (severity != BuildSeverity.Note && (isError || build.TryAddWarning(findings[0])))
            {
                findings.ForEach(LogFinding);
            }
        }

        return reported;
    }

    private void LogFinding(BuildFinding finding)
    {
        var (path, line, column, _, _) = finding.Range;
        var text = finding.HelpLink.Length == 0 ? finding.Message : $"{finding.Message} ({finding.HelpLink})";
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
