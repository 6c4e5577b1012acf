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
        // ApplicationAnalyzer analyzes the code of an application. Configuration files do not depend on other projects.
        var isAnalyzedAlone = ProjectScope.Get(context.Compilation, context.Options)?.IsAnalyzedAlone ?? true;
        var rules = _rules
            .Where(r => (isAnalyzedAlone || r is SettingsRule) && r.AppliesTo(facts) && r.HasTriggerAssembly(facts))
            .ToArray();
        var factRules = rules.OfType<FactRule>().ToArray();
        if (factRules.Length > 0)
        {
            context.RegisterOperationAction(
                c => AnalyzeFactsOfOperation(c, factRules, facts),
                OperationKind.Invocation,
                OperationKind.ObjectCreation,
                OperationKind.SimpleAssignment
            );
            context.RegisterSymbolAction(c => AnalyzeFactsOfType(c, factRules, facts), SymbolKind.NamedType);
        }

        var table = new RuleTable(rules, facts.Options.Models);
        if (table.HasCallRules)
        {
            context.RegisterOperationAction(
                c => AnalyzeOperation(c, table.GetRulesForCall(((IInvocationOperation)c.Operation).TargetMethod.Name), facts),
                OperationKind.Invocation
            );
        }

        if (table.HasCreationRules)
        {
            context.RegisterOperationAction(
                c => AnalyzeOperation(c, c.Operation.Type is { } type ? table.GetRulesForCreation(type.Name) : [], facts),
                OperationKind.ObjectCreation
            );
        }

        if (table.HasAssignmentRules)
        {
            context.RegisterOperationAction(c => AnalyzeAssignment(c, table, facts), OperationKind.SimpleAssignment);
        }

        if (table.HasTypeRules)
        {
            context.RegisterSymbolAction(c => AnalyzeClass(c, table, facts), SymbolKind.NamedType);
        }

        if (table.SettingsRules.Count > 0)
        {
            context.RegisterAdditionalFileAction(c =>
                Report(
                    table.SettingsRules.SelectMany(r => r.AnalyzeSettings(c.AdditionalFile.Path, facts)),
                    facts,
                    c.Options,
                    c.ReportDiagnostic
                )
            );
        }
    }

    private static void AnalyzeFactsOfOperation(OperationAnalysisContext context, FactRule[] rules, FactContext facts)
    {
        var report = context.ReportDiagnostic;
        foreach (var rule in rules)
        {
            Report(rule.AnalyzeOperation(context.Operation, facts, context.CancellationToken), facts, context.Options, report);
        }
    }

    private static void AnalyzeFactsOfType(SymbolAnalysisContext context, FactRule[] rules, FactContext facts)
    {
        foreach (var rule in rules)
        {
            Report(
                rule.AnalyzeType((INamedTypeSymbol)context.Symbol, facts, context.CancellationToken),
                facts,
                context.Options,
                context.ReportDiagnostic
            );
        }
    }

    private static void AnalyzeAssignment(OperationAnalysisContext context, RuleTable table, FactContext facts)
    {
        if (((ISimpleAssignmentOperation)context.Operation).Target is IMemberReferenceOperation target)
        {
            AnalyzeOperation(context, table.GetRulesForAssignment(target.Member.Name), facts);
        }
    }

    private static void AnalyzeClass(SymbolAnalysisContext context, RuleTable table, FactContext facts)
    {
        if (context.Symbol is INamedTypeSymbol { TypeKind: TypeKind.Class } type)
        {
            var findings = table.GetRulesForType(type).Select(rule => rule.AnalyzeType(type, facts, context.CancellationToken));
            Report(findings, facts, context.Options, context.ReportDiagnostic);
        }
    }

    private static void AnalyzeOperation(OperationAnalysisContext context, OperationRule[] rules, FactContext facts)
    {
        if (rules.Length > 0)
        {
            Report(
                rules.Select(r => r.AnalyzeOperation(context.Operation, facts, context.CancellationToken)),
                facts,
                context.Options,
                context.ReportDiagnostic
            );
        }
    }

    private static void Report(
        IEnumerable<RuleFinding?> findings,
        FactContext facts,
        AnalyzerOptions options,
        Action<Diagnostic> report
    )
    {
        foreach (var finding in findings)
        {
            if (finding?.RelocateInto(facts.Compilation) is { DependsOnDeployment: false } relocated)
            {
                ProjectScope.Get(facts.Compilation, options)?.RecordReported(relocated);
                report(relocated.ToDiagnostic(facts.Compilation));
            }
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
