using System.Collections.Concurrent;
using Microsoft.CodeAnalysis.Diagnostics;

namespace SpofAnalyzers.Rules;

/// <summary>Runs rules and reports their findings: at once in an editor, and at the end of the compilation in a build.</summary>
/// <remarks>
/// Rules read the methods of other files. By the end, the compiler has bound them, and no other analyzer has to wait for a
/// thread that a search blocks. This type is thread-safe.
/// </remarks>
internal sealed class RuleScheduler(FactContext facts, bool isBuild)
{
    private readonly ConcurrentQueue<RuleAction> _deferred = new();

    /// <summary>Applies rules to one operation or type. A null item stands for no finding.</summary>
    public delegate IEnumerable<RuleFinding?> RuleAction(CancellationToken cancellationToken);

    /// <summary>True if scheduled actions wait for <see cref="RunDeferred"/>.</summary>
    public bool IsDeferring => isBuild;

    /// <summary>Keeps the bound methods of a file for deferred rules. Otherwise, the compiler releases them.</summary>
    public void RetainFile(SyntaxTree tree)
    {
        if (IsDeferring)
        {
            SemanticModels.Get(facts.Compilation, tree);
        }
    }

    /// <summary>Runs or defers an action. A deferred action uses the callback and the token of the end of the compilation.</summary>
    public void Schedule(RuleAction action, Action<Diagnostic> report, CancellationToken cancellationToken)
    {
        if (IsDeferring)
        {
            _deferred.Enqueue(action);
        }
        else
        {
            Report(action(cancellationToken), report);
        }
    }

    /// <summary>Reports the findings that do not depend on the deployment.</summary>
    public void Report(IEnumerable<RuleFinding?> findings, Action<Diagnostic> report)
    {
        foreach (var finding in findings.OfType<RuleFinding>().Where(ReportedConstants.Get(facts).IsFirstUse))
        {
            if (finding.RelocateInto(facts.Compilation) is { DependsOnDeployment: false } relocated)
            {
                report(relocated.ToDiagnostic(facts.Compilation));
            }
        }
    }

    /// <summary>Runs the deferred actions in parallel, and reports their findings in source order.</summary>
    public void RunDeferred(CompilationAnalysisContext context)
    {
        var token = context.CancellationToken;
        var results = new ConcurrentQueue<RuleFinding[]>();
        try
        {
            ParallelAnalysis.Run(
                _deferred,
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
        var files = facts.Trees.ToList();
        return from finding in findings
            let cause = finding.UseOfConstant ?? finding.Location
            orderby files.IndexOf(cause.SourceTree!), cause.SourceSpan, finding.Rule.Id
            select finding;
    }
}
