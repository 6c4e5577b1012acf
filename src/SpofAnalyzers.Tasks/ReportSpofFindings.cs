using SpofAnalyzers.Projects;

namespace SpofAnalyzers.Tasks;

/// <summary>
/// Logs the findings of a project's analysis, and stores its record for the next build. It fails if a finding is an error.
/// </summary>
public sealed class ReportSpofFindings : SpofTask
{
    /// <summary>The manifest of the project. A library reports only the findings in its own files.</summary>
    [Required]
    public string ManifestPath { get; set; } = "";

    /// <summary>The folder to which the compiler wrote the record.</summary>
    [Required]
    public string OutputFolder { get; set; } = "";

    /// <summary>The project's <c>ErrorLog</c> property: the path of a SARIF file, optionally with a version; or empty.</summary>
    public string ErrorLog { get; set; } = "";

    /// <summary>False if the analysis failed in whole or in part, so that the next build must repeat it.</summary>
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

        var all = ReadFindings(current);
        var byProject = all.ToLookup(finding => finding.ProjectPath, StringComparer.OrdinalIgnoreCase);
        var findings = projects.SelectMany(project => Report(project, byProject[project.ProjectPath], current)).ToList();
        IsComplete = !all.Exists(finding => finding.RuleId == BuildFinding.FailureId);
        BuildFiles.Try(() => Directory.Delete(OutputFolder, recursive: true));
        if (ErrorLog.Length > 0)
        {
            CompilerErrorLog.SetFindings(ErrorLog, findings);
        }
    }

    /// <summary>Records a host for editors.</summary>
    private static void LinkToHost(ProjectManifest project, ProjectManifest host)
    {
        WriteIfChanged(Path.Combine(project.RegistryFolder, host.Key + HostRegistry.LinkExtension), host.ManifestPath);
        WriteIfChanged(Path.Combine(project.RegistryFolder, HostRegistry.StampFileName), Guid.NewGuid().ToString());
    }

    private List<BuildFinding> ReadFindings(ProjectManifest current)
    {
        var outputs = BuildFiles.FindFiles(OutputFolder, current.Key + ".cs", SearchOption.AllDirectories);
        if (outputs.Select(BuildFiles.ReadText).FirstOrDefault() is { } record)
        {
            WriteIfChanged(current.RecordPath, record);
            return [.. BuildFinding.ParseAll(record.Split('\n'))];
        }

        var failure = new BuildFinding(
            current.ProjectPath,
            BuildFinding.FailureId,
            current.FailureSeverity,
            new FileRange(current.ProjectPath, 1, 1, 1, 1),
            $"SpofAnalyzers did not check the code, because the analysis of '{ManifestPath}' gave no result.",
            HelpLink: "",
            IncludesHostName: false
        );
        return [failure];
    }

    /// <summary>For each rule and location in a project, logs and returns the findings that have the highest severity.</summary>
    private List<BuildFinding> Report(ProjectManifest project, IEnumerable<BuildFinding> inProject, ProjectManifest host)
    {
        var build = new RunningBuild(BuildEngine4, project.RegistryFolder);
        var hasSeveralHosts = new Lazy<bool>(() =>
            build.CountHosts() > 1 || HostRegistry.FindCompiledHosts(project.RegistryFolder, ProjectManifest.Read).Count() > 1
        );
        List<BuildFinding> reported = [];
        foreach (var atLocation in inProject.GroupBy(finding => (finding.RuleId, finding.Range)))
        {
            var severity = atLocation.Max(finding => finding.Severity);
            var findings = atLocation.Where(finding => finding.Severity == severity).Select(AddHostName).ToList();
            reported.AddRange(findings);

            // Every host logs an error. A host that succeeded would be up to date, and its next build would pass.
            var isError = severity == BuildSeverity.Error || BuildEngine8.ShouldTreatWarningAsError(atLocation.Key.RuleId);
            if (severity != BuildSeverity.Note && (isError || build.TryAddWarning(findings[0])))
            {
                findings.ForEach(LogFinding);
            }
        }

        return reported;

        BuildFinding AddHostName(BuildFinding finding) =>
            finding.IncludesHostName && hasSeveralHosts.Value
                ? finding with
                {
                    Message = finding.Message + HostRegistry.FormatAffectedHosts([host]),
                }
                : finding;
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
}
