using Microsoft.CodeAnalysis.Diagnostics;

namespace SpofAnalyzers.Rules;

/// <summary>
/// Runs all code rules in an editor, on an application that has several projects. Each project reports the findings in its own
/// files. In a build, <see cref="BuildAnalysis"/> does this work.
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

        context.RegisterSemanticModelAction(file => ReportFile(scope, file));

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
            from finding in application.FindInProject(context.CancellationToken)
            where !IsReportedWithFile(finding)
            select (application, finding);
        Report(scope, findings, context.ReportDiagnostic, context.CancellationToken);

        bool IsReportedWithFile(RuleFinding finding) =>
            FindInFile(scope, finding.Location.GetLineSpan().Path, context.CancellationToken)
                .Any(other => other.Finding.FormatKey() == finding.FormatKey());
    }

    private static IEnumerable<(EditedApplication Application, RuleFinding Finding)> FindInFile(
        ProjectScope scope,
        string path,
        CancellationToken cancellationToken
    ) =>
        from application in scope.GetApplications(cancellationToken)
        from finding in application.FindInFile(path, cancellationToken)
        select (application, finding);

    /// <summary>For each rule and location, reports the findings of the first host that has the highest severity.</summary>
    /// <exception cref="AggregateException">A rule has failed. The findings of the others are reported first.</exception>
    private static void Report(
        ProjectScope scope,
        IEnumerable<(EditedApplication Application, RuleFinding Finding)> findings,
        Action<Diagnostic> report,
        CancellationToken cancellationToken
    )
    {
        var compilation = scope.Project.Compilation;
        foreach (var atLocation in findings.GroupBy(found => (found.Finding.Rule.Id, found.Finding.Location.GetLineSpan())))
        {
            var severity = atLocation.Max(found => found.Finding.Severity);
            var byHost = atLocation
                .Where(found => found.Finding.Severity == severity)
                .ToLookup(found => found.Application, found => found.Finding);
            var hosts = byHost.SelectMany(ofHost => ofHost.First().Hosts);
            foreach (var same in byHost.First().GroupBy(finding => finding.FormatKey()))
            {
                report((same.First() with { Hosts = [.. hosts] }).ToDiagnostic(compilation));
            }
        }

        var failures = scope.GetApplications(cancellationToken).SelectMany(application => application.Failures).ToList();
        if (failures.Count > 0)
        {
            throw new AggregateException(failures.Select(failure => failure.Exception));
        }
    }
}
