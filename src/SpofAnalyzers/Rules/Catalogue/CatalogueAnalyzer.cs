using Microsoft.CodeAnalysis.Diagnostics;

namespace SpofAnalyzers.Rules;

/// <summary>
/// Runs catalog rules in the compiler and the IDE. One analyzer hosts many rules, so each operation is looked up once by name,
/// regardless of the number of rules.
/// </summary>
public abstract class CatalogueAnalyzer : SpofAnalyzer
{
    private readonly CodeRule[] _rules;

    private protected CatalogueAnalyzer(IEnumerable<CodeRule> rules)
    {
        _rules = [.. rules];
        SupportedDiagnostics = _rules.Select(r => r.Descriptor).Distinct().ToImmutableArray();
    }

    public sealed override ImmutableArray<DiagnosticDescriptor> SupportedDiagnostics { get; }

    private protected sealed override void Start(CompilationStartAnalysisContext context, FactContext facts)
    {
        var rules = _rules.Where(r => r.AppliesTo(facts) && r.IsReferenced(facts)).ToArray();
        foreach (var rule in rules.OfType<FactRule>())
        {
            context.RegisterOperationAction(
                c => Report(rule.JudgeOperation(c.Operation, facts, c.CancellationToken), facts, c.ReportDiagnostic),
                OperationKind.Invocation,
                OperationKind.ObjectCreation,
                OperationKind.SimpleAssignment
            );
            context.RegisterSymbolAction(
                c => Report(rule.JudgeType((INamedTypeSymbol)c.Symbol, facts, c.CancellationToken), facts, c.ReportDiagnostic),
                SymbolKind.NamedType
            );
        }

        var table = new RuleTable(rules, facts.Options.Models);
        if (table.HasCalls)
        {
            context.RegisterOperationAction(
                c => JudgeOperation(c, table.OfCall(((IInvocationOperation)c.Operation).TargetMethod.Name), facts),
                OperationKind.Invocation
            );
        }

        if (table.HasCreations)
        {
            context.RegisterOperationAction(
                c => JudgeOperation(c, c.Operation.Type is { } type ? table.OfCreation(type.Name) : [], facts),
                OperationKind.ObjectCreation
            );
        }

        if (table.HasAssignments)
        {
            context.RegisterOperationAction(
                c =>
                    JudgeOperation(
                        c,
                        ((ISimpleAssignmentOperation)c.Operation).Target is IMemberReferenceOperation target
                            ? table.OfAssignment(target.Member.Name)
                            : [],
                        facts
                    ),
                OperationKind.SimpleAssignment
            );
        }

        if (table.HasTypes)
        {
            context.RegisterSymbolAction(
                c =>
                {
                    if (c.Symbol is INamedTypeSymbol { TypeKind: TypeKind.Class } type)
                    {
                        Report(
                            table.OfType(type).Select(r => r.JudgeType(type, facts, c.CancellationToken)),
                            facts,
                            c.ReportDiagnostic
                        );
                    }
                },
                SymbolKind.NamedType
            );
        }

        if (table.Settings.Count > 0)
        {
            context.RegisterAdditionalFileAction(c =>
                Report(table.Settings.SelectMany(r => r.JudgeSettings(c.AdditionalFile.Path, facts)), facts, c.ReportDiagnostic)
            );
        }
    }

    private static void JudgeOperation(OperationAnalysisContext context, OperationRule[] rules, FactContext facts)
    {
        if (rules.Length > 0)
        {
            Report(
                rules.Select(r => r.JudgeOperation(context.Operation, facts, context.CancellationToken)),
                facts,
                context.ReportDiagnostic
            );
        }
    }

    private static void Report(IEnumerable<RuleFinding?> findings, FactContext facts, Action<Diagnostic> report)
    {
        foreach (var finding in findings)
        {
            if (finding?.In(facts.Compilation) is { IsOpen: false } own)
            {
                report(own.ToDiagnostic(facts.Compilation));
            }
        }
    }
}

/// <summary>Runs the default rules that follow values and calls through the whole program.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class FactRulesAnalyzer()
    : CatalogueAnalyzer(RuleCatalogue.All.Where(r => r is FactRule && r.Descriptor.IsEnabledByDefault));

/// <summary>Runs the default rules that <see cref="FactRulesAnalyzer"/> does not run.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class DefaultRulesAnalyzer()
    : CatalogueAnalyzer(RuleCatalogue.All.Where(r => r is not FactRule && r.Descriptor.IsEnabledByDefault));

/// <summary>Runs the rules that are disabled by default. The compiler skips this analyzer unless one of them is enabled.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class OptInRulesAnalyzer() : CatalogueAnalyzer(RuleCatalogue.All.Where(r => !r.Descriptor.IsEnabledByDefault));
