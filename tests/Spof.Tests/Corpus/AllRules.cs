using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using SpofAnalyzers.Rules;

namespace SpofAnalyzers.Corpus;

/// <summary>Provides every analyzer of the package, including those for rules that are off by default.</summary>
internal static class AllRules
{
    public static ImmutableArray<DiagnosticAnalyzer> Analyzers { get; } =
    [
        .. typeof(DefaultRulesAnalyzer)
            .Assembly.GetTypes()
            .Where(t =>
                !t.IsAbstract && t.IsSubclassOf(typeof(DiagnosticAnalyzer)) && !t.IsSubclassOf(typeof(DiagnosticSuppressor))
            )
            .Where(t => t != typeof(InvalidCatalogAnalyzer))
            .OrderBy(t => t.Name, StringComparer.Ordinal)
            .Select(t => (DiagnosticAnalyzer)Activator.CreateInstance(t)!),
    ];

    /// <summary>The descriptors of all rules.</summary>
    public static ImmutableSortedDictionary<string, DiagnosticDescriptor> ById { get; } =
        Analyzers
            .SelectMany(a => a.SupportedDiagnostics)
            .DistinctBy(d => d.Id)
            .ToImmutableSortedDictionary(d => d.Id, d => d, StringComparer.Ordinal);
}
