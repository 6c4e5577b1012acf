using Microsoft.CodeAnalysis.Diagnostics;
using SpofAnalyzers.Rules;

namespace Spof.Code.Mapping;

/// <summary>
/// Applies the compiler's diagnostic configuration to findings: <c>.editorconfig</c> severities, <c>NoWarn</c>,
/// <c>#pragma warning disable</c> and <c>[SuppressMessage]</c>.
/// </summary>
internal static class CompilerSuppressions
{
    /// <summary>Returns the finding with its effective severity, or null if it is suppressed or its rule is disabled.</summary>
    public static RuleFinding? Apply(RuleFinding finding, Compilation compilation)
    {
        if (
            GetEffectiveDiagnostic(finding.Severity)
            is not { IsSuppressed: false, Severity: not DiagnosticSeverity.Hidden and var severity }
        )
        {
            return null;
        }

        // The severity is user-configured if it stays the same when the default is changed to Hidden.
        var isConfigured = GetEffectiveDiagnostic(DiagnosticSeverity.Hidden)?.Severity == severity;
        var markedFinding = isConfigured ? finding.WithProperty(CodeFinding.ConfiguredSeverityProperty, "true") : finding;
        return markedFinding with { EffectiveSeverity = severity };

        Diagnostic? GetEffectiveDiagnostic(DiagnosticSeverity defaultSeverity) =>
            CompilationWithAnalyzers
                .GetEffectiveDiagnostics(
                    [(finding with { EffectiveSeverity = defaultSeverity }).ToDiagnostic(compilation)],
                    compilation
                )
                .FirstOrDefault();
    }

    /// <summary>Creates an assumption that counts the suppressed findings per rule, or returns null if there are none.</summary>
    public static Premise? CreateSuppressionAssumption(IEnumerable<string> suppressedRuleIds)
    {
        var counts = suppressedRuleIds
            .GroupBy(id => id, StringComparer.Ordinal)
            .OrderBy(g => g.Key, StringComparer.Ordinal)
            .Select(g => $"{g.Key} ({g.Count()})")
            .ToArray();
        return counts.Length == 0
            ? null
            : new Premise(
                PremiseKind.Protection,
                $"Findings of code rules count as accepted if they are suppressed in code, in an .editorconfig file or by NoWarn: {string.Join(", ", counts)}.",
                PremiseBasis.Read
            );
    }
}
