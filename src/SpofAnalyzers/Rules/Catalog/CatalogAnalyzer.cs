using Microsoft.CodeAnalysis.Diagnostics;

namespace SpofAnalyzers.Rules;

/// <summary>
/// Runs catalog rules in the compiler and the IDE. One analyzer hosts many rules, so each operation is looked up once by name,
/// regardless of the number of rules.
/// </summary>
public abstract class CatalogAnalyzer : SpofAnalyzer
{
    private readonly CodeRule[] _rules;

    private protected CatalogAnalyzer(IEnumerable<CodeRule> rules)
    {
        _rules = [.. rules];
        SupportedDiagnostics = _rules.Select(r => r.Descriptor).Distinct().ToImmutableArray();
    }

    public sealed override ImmutableArray<DiagnosticDescriptor> SupportedDiagnostics { get; }

    private protected sealed override void RegisterActions(CompilationStartAnalysisContext context, FactContext facts)
    {
        // Configuration files do not depend on other projects, so their rules always run here.
        var stage = AnalysisStages.Read(context.Options, context.CancellationToken);
        var isAnalyzedAlone =
            stage != AnalysisStage.AfterCompiler && ProjectScope.Get(context.Compilation, context.Options) is null;
        var rules = _rules
            .Where(r => (isAnalyzedAlone || r is SettingsRule) && r.AppliesTo(facts) && r.HasTriggerAssembly(facts))
            .ToArray();
        var table = new RuleTable(rules, facts.Options.Models);
        var scheduler = new RuleScheduler(facts, isBuild: stage == AnalysisStage.InCompiler);
        var dispatcher = new RuleDispatcher(table, facts, scheduler);
        if (scheduler.IsDeferring)
        {
            context.RegisterCompilationEndAction(scheduler.RunDeferred);
        }

        if (rules.Any(rule => rule is FactRule or OperationRule))
        {
            context.RegisterOperationAction(
                dispatcher.AnalyzeOperation,
                OperationKind.Invocation,
                OperationKind.ObjectCreation,
                OperationKind.SimpleAssignment
            );
        }

        if (rules.Any(rule => rule is FactRule or TypeRule))
        {
            context.RegisterSymbolAction(dispatcher.AnalyzeType, SymbolKind.NamedType);
        }

        if (table.FileRules.Count > 0)
        {
            context.RegisterSemanticModelAction(dispatcher.AnalyzeFile);
        }

        if (table.SettingsRules.Count > 0)
        {
            context.RegisterAdditionalFileAction(dispatcher.AnalyzeSettings);
        }
    }

    /// <summary>Schedules the rules that match each operation, type, file and configuration file.</summary>
    private sealed class RuleDispatcher(RuleTable table, FactContext facts, RuleScheduler scheduler)
    {
        public void AnalyzeOperation(OperationAnalysisContext context)
        {
            var operation = context.Operation;
            scheduler.RetainFile(operation.Syntax.SyntaxTree);
            foreach (var rule in table.FactRules)
            {
                if (rule.MayApplyToOperation(operation, facts))
                {
                    Schedule(token => rule.AnalyzeOperation(operation, facts, token));
                }
            }

            foreach (var rule in table.GetRulesForOperation(operation))
            {
                Schedule(token => [rule.AnalyzeOperation(operation, facts, token)]);
            }

            void Schedule(RuleScheduler.RuleAction action) =>
                scheduler.Schedule(action, context.ReportDiagnostic, context.CancellationToken);
        }

        public void AnalyzeType(SymbolAnalysisContext context)
        {
            if (context.Symbol is not INamedTypeSymbol { TypeKind: TypeKind.Class } type)
            {
                return;
            }

            foreach (var rule in table.FactRules)
            {
                Schedule(token => rule.AnalyzeType(type, facts, token));
            }

            foreach (var rule in table.GetRulesForType(type))
            {
                Schedule(token => [rule.AnalyzeType(type, facts, token)]);
            }

            void Schedule(RuleScheduler.RuleAction action) =>
                scheduler.Schedule(action, context.ReportDiagnostic, context.CancellationToken);
        }

        public void AnalyzeFile(SemanticModelAnalysisContext context)
        {
            var tree = context.SemanticModel.SyntaxTree;
            scheduler.Schedule(
                token => table.FileRules.SelectMany(rule => rule.AnalyzeFile(tree, facts, token)),
                context.ReportDiagnostic,
                context.CancellationToken
            );
        }

        public void AnalyzeSettings(AdditionalFileAnalysisContext context)
        {
            var findings = table.SettingsRules.SelectMany(rule => rule.AnalyzeSettings(context.AdditionalFile.Path, facts));
            scheduler.Report(findings, context.ReportDiagnostic);
        }
    }
}

/// <summary>Runs the default rules that follow values and calls through the whole program.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class FactRulesAnalyzer()
    : CatalogAnalyzer(RuleCatalog.All.Where(r => r is FactRule && r.Descriptor.IsEnabledByDefault));

/// <summary>Runs the default rules that <see cref="FactRulesAnalyzer"/> does not run.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class DefaultRulesAnalyzer()
    : CatalogAnalyzer(RuleCatalog.All.Where(r => r is not FactRule && r.Descriptor.IsEnabledByDefault));

/// <summary>
/// Runs the rules that are disabled by default. The compiler skips this analyzer unless one of them is enabled.
/// </summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class OptInRulesAnalyzer() : CatalogAnalyzer(RuleCatalog.All.Where(r => !r.Descriptor.IsEnabledByDefault));
