using System.Text.RegularExpressions;
using SpofAnalyzers.Projects;

namespace SpofAnalyzers.Rules;

/// <summary>Runs the rules for a <see cref="BuildAnalysis"/>, and applies the settings of the project that has each finding.</summary>
internal static class BuildFindings
{
    private static readonly Regex LineBreaks = new(@"[\p{Cc}\p{Zl}\p{Zp}]+");

    /// <summary>Returns the findings of the last project and of the libraries among the others.</summary>
    public static List<(BuildFinding Finding, Location Location)> FindAll(
        List<LoadedProject> projects,
        Compilation current,
        CancellationToken cancellationToken
    )
    {
        List<(BuildFinding, Location)> findings = [];
        var remaining = projects.FindAll(project => project == projects.Last() || project.Manifest.Role == ProjectRole.Library);
        if (projects.Count > 1)
        {
            // Use new linkers, because facts that are cached for a reused compilation would not be logged.
            var application = Application.Create(projects, current, (new(), new()), cancellationToken);
            var reported = application
                .ReportedProjects.Where(project => project != application.Host || FactContexts.IsServer(project))
                .ToList();
            findings.AddRange(Analyze(application, reported, cancellationToken));
            remaining.RemoveAll(project => reported.Exists(other => other.Manifest == project.Manifest));
        }

        // No host affects these projects: there is none, or they are configured as clients, tools or packages.
        foreach (var application in remaining.Select(project => Application.CreateAlone(project, current)).OfType<Application>())
        {
            findings.AddRange(Analyze(application, application.Projects, cancellationToken));
        }

        return findings;
    }

    /// <summary>Returns the range that the compiler would print, which follows <c>#line</c> directives.</summary>
    public static FileRange GetRange(Location location)
    {
        var span = location.GetMappedLineSpan();
        var (start, end) = (span.StartLinePosition, span.EndLinePosition);
        return new(ToSingleLine(span.Path), start.Line + 1, start.Character + 1, end.Line + 1, end.Character + 1);
    }

    private static IEnumerable<(BuildFinding, Location)> Analyze(
        Application application,
        IReadOnlyList<LoadedProject> reported,
        CancellationToken cancellationToken
    )
    {
        application.AnalyzeInParallel(cancellationToken);
        var distinct = application
            .AnalyzeAllFiles(cancellationToken)
            .Where(found => reported.Contains(found.Project))
            .GroupBy(found => (found.Project, found.Finding.FormatKey()), (_, same) => same.First());
        foreach (var (project, finding) in distinct)
        {
            var location = finding.Location;
            if (location.SourceTree is { } tree)
            {
                CodeAccessLog.Current?.AddSpan(tree, location.SourceSpan);
            }

            if (GetSeverity(finding, project, application, cancellationToken) is { } severity)
            {
                var includesHostName =
                    severity > BuildSeverity.Note
                    && project != application.Host
                    && application.MayUse(location, cancellationToken);
                var message = ToSingleLine(finding.FormatMessage());
                yield return (
                    new(
                        project.Manifest.ProjectPath,
                        finding.Rule.Id,
                        severity,
                        GetRange(location),
                        message,
                        finding.Rule.HelpLinkUri,
                        includesHostName
                    ),
                    location
                );
            }
        }

        foreach (
            var failures in application
                .Failures.OrderBy(failure => failure.File.FilePath, StringComparer.Ordinal)
                .GroupBy(failure => failure.Rule)
        )
        {
            yield return (DescribeFailure(failures.First(), application.Host.Manifest), Location.None);
        }
    }

    /// <summary>Creates the finding for an exception. It omits the exception's message, which can quote a setting.</summary>
    private static BuildFinding DescribeFailure(RuleFailure failure, ProjectManifest host)
    {
        var (rule, file, exception) = failure;
        var message =
            $"Findings of {rule.Descriptor.Id} may be missing, because the rule threw {exception.GetType()}{exception.StackTrace}";
        return new(
            host.ProjectPath,
            BuildFinding.FailureId,
            host.FailureSeverity,
            GetRange(file.GetLocation(default)),
            ToSingleLine(message),
            rule.Descriptor.HelpLinkUri,
            IncludesHostName: false
        );
    }

    /// <summary>Returns the severity that the project selects, or null if it suppresses the finding.</summary>
    /// <remarks>
    /// A library that is analyzed alone cannot know whether a host follows, as it does in Visual Studio and in a graph build. A
    /// finding that a host may prevent therefore stays a note, and the host's build applies the selected severity.
    /// </remarks>
    private static BuildSeverity? GetSeverity(
        RuleFinding finding,
        LoadedProject project,
        Application application,
        CancellationToken cancellationToken
    )
    {
        var mayBePrevented = finding.DependsOnHost && project == application.Host && ProjectScope.IsLibraryOfHosts(project);
        return application.ApplySuppressions(finding, project, cancellationToken)?.Severity switch
        {
            DiagnosticSeverity.Error when !mayBePrevented => BuildSeverity.Error,
            DiagnosticSeverity.Warning when !mayBePrevented => BuildSeverity.Warning,
            >= DiagnosticSeverity.Info => BuildSeverity.Note,
            _ => null,
        };
    }

    private static string ToSingleLine(string text) => LineBreaks.Replace(text, " ");
}
