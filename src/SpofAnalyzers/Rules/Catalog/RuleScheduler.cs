using System.Collections.Concurrent;
using Microsoft.CodeAnalysis.Diagnostics;

namespace SpofAnalyzers.Rules;

/// <summary>Runs rules and reports their findings: at once in an editor, and at the end of the compilation in a build.</summary>
/// <remarks>
/// Rules read the methods of other files. By the end, the compiler has bound them, and no other analyzer has to wait for a
/// thread that a search blocks. This type is thread-safe.
/// </remarks>
internal sealed class RuleScheduler
{
    private readonly FactContext _facts;
    private readonly ProjectScope? _scope;
    private readonly ConcurrentQueue<RuleAction>? _deferred;

    public RuleScheduler(CompilationStartAnalysisContext context, FactContext facts, ProjectScope? scope)
    {
        _facts = facts;
        _scope = scope;
        if (scope is { IsBuild: true })
        {
            _deferred = new();
            context.RegisterCompilationEndAction(RunDeferred);
        }
    }

    /// <summary>Applies rules to one operation, type or file. A null item stands for no finding.</summary>
    public delegate IEnumerable<RuleFinding?> RuleAction(CancellationToken cancellationToken);

    /// <summary>Keeps the bound methods of a file for the rules. The compiler releases them when it has finished the file.</summary>
    public void RetainFile(SyntaxTree tree) => SemanticModels.Get(_facts.Compilation, tree);

    /// <summary>Runs or defers an action. A deferred action uses the callback and the token of the end of the compilation.</summary>
    public void Schedule(RuleAction action, Action<Diagnostic> report, CancellationToken cancellationToken)
    {
        if (_deferred is null)
        {
            Report(action(cancellationToken), report);
        }
        else
        {
            _deferred.Enqueue(action);
        }
    }

    /// <summary>Reports the findings that do not depend on the deployment.</summary>
    public void Report(IEnumerable<RuleFinding?> findings, Action<Diagnostic> report)
    {
        foreach (var finding in findings.OfType<RuleFinding>().Where(ReportedConstants.Get(_facts).IsFirstUse))
        {
            if (finding.RelocateInto(_facts.Compilation) is { DependsOnDeployment: false } relocated)
            {
                _scope?.RecordReported(relocated);
                report(relocated.ToDiagnostic(_facts.Compilation));
            }
        }
    }

    private void RunDeferred(CompilationAnalysisContext context)
    {
        var token = context.CancellationToken;
        var results = new ConcurrentQueue<RuleFinding[]>();
        try
        {
            ParallelAnalysis.Run(
                _deferred!,
                action => results.Enqueue([.. action(token).OfType<RuleFinding>()]),
                context.Compilation,
                token
            );
        }
        finally
        {
            // A rule that throws must not hide the findings of the others.
            Report(SortByCause(results.SelectMany(findings => findings)), context.ReportDiagnostic);
        }
    }

    private IEnumerable<RuleFinding> SortByCause(IEnumerable<RuleFinding> findings)
    {
        var files = _facts.Trees.ToList();
        return from finding in findings
            let cause = finding.UseOfConstant ?? finding.Location
            orderby files.IndexOf(cause.SourceTree!), cause.SourceSpan, finding.Rule.Id
            select finding;
    }
}
