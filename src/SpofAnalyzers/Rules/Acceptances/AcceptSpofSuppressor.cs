using Microsoft.CodeAnalysis.Diagnostics;

namespace SpofAnalyzers.Rules;

/// <summary>Suppresses the diagnostics that an <c>[AcceptSpof]</c> attribute accepts.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class AcceptSpofSuppressor : DiagnosticSuppressor
{
    private static readonly ImmutableDictionary<string, SuppressionDescriptor> DescriptorsByRuleId = typeof(SpofAnalyzer)
        .Assembly.GetTypes()
        .Where(t => t.IsSubclassOf(typeof(SpofAnalyzer)) && !t.IsAbstract)
        .SelectMany(t => ((DiagnosticAnalyzer)Activator.CreateInstance(t)).SupportedDiagnostics)
        .Select(d => d.Id)
        .Distinct(StringComparer.Ordinal)
        .ToImmutableDictionary(
            id => id,
            id => new SuppressionDescriptor(id + "ACCEPTED", id, "The risk is accepted by an [AcceptSpof] attribute."),
            StringComparer.Ordinal
        );

    public override ImmutableArray<SuppressionDescriptor> SupportedSuppressions { get; } =
        DescriptorsByRuleId.Values.ToImmutableArray();

    public override void ReportSuppressions(SuppressionAnalysisContext context)
    {
        foreach (var diagnostic in context.ReportedDiagnostics)
        {
            if (!DescriptorsByRuleId.TryGetValue(diagnostic.Id, out var descriptor))
            {
                continue;
            }

            var acceptance = AcceptanceInCode.FindCovering(
                diagnostic.Id,
                diagnostic.Location,
                context.Compilation,
                context.GetSemanticModel,
                context.CancellationToken
            );
            if (acceptance is not null)
            {
                context.ReportSuppression(Suppression.Create(descriptor, diagnostic));
            }
        }
    }
}
