using Microsoft.CodeAnalysis.Diagnostics;
using SpofAnalyzers.Projects;

namespace SpofAnalyzers.Rules;

/// <summary>
/// Runs all code rules on an application that has several projects. In a build, a host reports its own findings and those of its
/// libraries. In an editor, each project reports the findings in its own files.
/// </summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class ApplicationAnalyzer : DiagnosticAnalyzer
{
    public override ImmutableArray<DiagnosticDescriptor> SupportedDiagnostics { get; } =
        RuleCatalog.All.Select(rule => rule.Descriptor).Distinct().ToImmutableArray();

    public override void Initialize(AnalysisContext context)
    {
        context.EnableConcurrentExecution();
        context.ConfigureGeneratedCodeAnalysis(GeneratedCodeAnalysisFlags.None);
        context.RegisterCompilationStartAction(RegisterActions);
    }

    private static void RegisterActions(CompilationStartAnalysisContext context)
    {
        if (ProjectScope.Get(context.Compilation, context.Options) is not { } scope)
        {
            return;
        }

        var manifest = scope.Project.Manifest;
        if (scope.IsBuild)
        {
            GeneratedSources.Save(manifest, context.Compilation, context.CancellationToken);
        }

        if (scope.IsLeftToHosts)
        {
            new HostRegistry(manifest.RegistryFolder).SetPendingReport();
            return;
        }

        if (scope.IsBuild && scope.IsHostOfLibraries)
        {
            context.RegisterCompilationEndAction(end => ReportLibraries(scope, end));
        }

        if (scope.IsAnalyzedAlone)
        {
            return;
        }

        if (!scope.IsBuild)
        {
            context.RegisterSemanticModelAction(file => ReportFile(scope, file));
        }

        context.RegisterCompilationEndAction(end => ReportProject(scope, end));
    }

    /// <summary>Reports the findings that an editor shows while the user types.</summary>
    private static void ReportFile(ProjectScope scope, SemanticModelAnalysisContext context)
    {
        var findings = FindInFile(scope, context.SemanticModel.SyntaxTree.FilePath, context.CancellationToken);
        Report(scope, findings, context.ReportDiagnostic, context.CancellationToken);
    }

    /// <summary>Reports the findings in the project's files that <see cref="ReportFile"/> does not report.</summary>
    private static void ReportProject(ProjectScope scope, CompilationAnalysisContext context)
    {
        var findings =
            from application in scope.GetApplications(context.CancellationToken)
            from found in application.AnalyzeAllFiles(context.CancellationToken)
            where found.Project.Manifest == scope.Project.Manifest && (scope.IsBuild || !IsReportedWithFile(found.Finding))
            select (application, found.Finding);
        Report(scope, findings, context.ReportDiagnostic, context.CancellationToken);

        bool IsReportedWithFile(RuleFinding finding) =>
            FindInFile(scope, finding.Location.GetLineSpan().Path, context.CancellationToken)
                .Any(other => other.Finding.FormatKey() == finding.FormatKey());
    }

    private static void ReportLibraries(ProjectScope scope, CompilationAnalysisContext context)
    {
        var application = scope.GetApplications(context.CancellationToken).Single();
        application.AnalyzeInParallel(context.CancellationToken);
        var findings = application
            .AnalyzeAllFiles(context.CancellationToken)
            .ToLookup(found => found.Project, found => found.Finding);
        foreach (var project in application.ReportedProjects)
        {
            new HostRegistry(project.Manifest.RegistryFolder).AddCompiledHost(application.Host.Manifest);
            if (project != application.Host)
            {
                ReportLibrary(application, project, findings[project], context);
            }
        }
    }

    private static void ReportLibrary(
        Application application,
        LoadedProject library,
        IEnumerable<RuleFinding> findings,
        CompilationAnalysisContext context
    )
    {
        var hasError = false;
        foreach (var finding in findings.GroupBy(finding => finding.FormatKey(), (_, duplicates) => duplicates.First()))
        {
            if (application.ApplySuppressions(finding, library, context.CancellationToken) is not { Severity: var severity })
            {
                continue;
            }

            // Every host reports an error. A host that succeeded would be up to date, and its next build would pass.
            hasError |= severity == DiagnosticSeverity.Error;
            if (severity == DiagnosticSeverity.Error || ProjectScope.TryClaim(library.Manifest, finding))
            {
                var named = NameHosts([(application, finding)], library.Manifest, context.CancellationToken);
                var mapped = MapLocations(named with { EffectiveSeverity = severity }, context.Compilation);
                context.ReportDiagnostic(mapped.ToFinalDiagnostic(context.Compilation));
            }
        }

        if (!hasError)
        {
            new HostRegistry(library.Manifest.RegistryFolder).ClearPendingReport();
        }
    }

    private static IEnumerable<(Application Application, RuleFinding Finding)> FindInFile(
        ProjectScope scope,
        string path,
        CancellationToken cancellationToken
    ) =>
        from application in scope.GetApplications(cancellationToken)
        from project in application.Projects
        where project.Manifest == scope.Project.Manifest
        from tree in project.Compilation.SyntaxTrees
        where tree.FilePath == path
        from finding in application.AnalyzeFile(tree, cancellationToken)
        where finding.Location.SourceTree == tree
        select (application, finding);

    /// <summary>Reports each finding once for all hosts. A host's note is omitted where another host has a warning.</summary>
    private static void Report(
        ProjectScope scope,
        IEnumerable<(Application Application, RuleFinding Finding)> findings,
        Action<Diagnostic> report,
        CancellationToken cancellationToken
    )
    {
        var (manifest, compilation, _) = scope.Project;
        foreach (var atLocation in findings.GroupBy(found => (found.Finding.Rule.Id, found.Finding.Location.GetLineSpan())))
        {
            var severity = atLocation.Max(found => found.Finding.Severity);
            var distinct = atLocation
                .Where(found => found.Finding.Severity == severity)
                .GroupBy(found => found.Finding.FormatKey());
            foreach (var same in distinct)
            {
                scope.RecordReported(same.First().Finding);
                var finding = NameHosts([.. same], manifest, cancellationToken);
                report(MapLocations(finding, compilation).ToDiagnostic(compilation));
            }
        }
    }

    /// <summary>Returns the finding with the hosts that use its code, if its library has several hosts.</summary>
    private static RuleFinding NameHosts(
        List<(Application Application, RuleFinding Finding)> occurrences,
        ProjectManifest project,
        CancellationToken cancellationToken
    )
    {
        var finding = occurrences[0].Finding;
        if (project.Role != ProjectRole.Library || !ProjectScope.HasSeveralHosts(project))
        {
            return finding;
        }

        var names = occurrences
            .Where(found => found.Application.MayUse(found.Finding.Location, cancellationToken))
            .Select(found => Path.GetFileNameWithoutExtension(found.Application.Host.Manifest.ProjectPath));
        return finding with { HostNames = [.. names.Distinct()] };
    }

    /// <summary>Moves the locations to the compiler's own syntax trees. A location in another project becomes a path and a line.</summary>
    private static RuleFinding MapLocations(RuleFinding finding, Compilation compilation)
    {
        return finding with
        {
            Location = Map(finding.Location),
            AdditionalLocations = finding.AdditionalLocations.Select(Map).ToImmutableArray(),
        };

        Location Map(Location location)
        {
            if (location.SourceTree is not { FilePath: var path })
            {
                return location;
            }

            return
                compilation.SyntaxTrees.FirstOrDefault(tree => tree.FilePath == path && tree.Length == location.SourceTree.Length)
                    is { } own
                ? Location.Create(own, location.SourceSpan)
                : Location.Create(path, location.SourceSpan, location.GetLineSpan().Span);
        }
    }
}
