using System.Globalization;
using Microsoft.CodeAnalysis.Diagnostics;
using SpofAnalyzers.Rules;

namespace Spof.Code.Mapping;

/// <summary>
/// Applies to a finding what the compiler applies to a diagnostic: severities of <c>.editorconfig</c> files, <c>NoWarn</c>, <c>#pragma warning disable</c>
/// and <c>[SuppressMessage]</c>.
/// </summary>
internal static class Suppressions
{
    /// <summary>The finding with its level; null when it is suppressed or switched off.</summary>
    public static RuleFinding? Apply(RuleFinding finding, Compilation compilation)
    {
        if (Effective(finding.Severity) is not { IsSuppressed: false, Severity: not DiagnosticSeverity.Hidden and var severity })
        {
            return null;
        }

        // What the user sets comes out whatever goes in.
        var isStated = Effective(DiagnosticSeverity.Hidden)?.Severity == severity;
        return (isStated ? finding.With(CodeFinding.LevelStated, "true") : finding) with { Severity = severity };

        Diagnostic? Effective(DiagnosticSeverity own) =>
            CompilationWithAnalyzers
                .GetEffectiveDiagnostics([(finding with { Severity = own }).ToDiagnostic(compilation)], compilation)
                .FirstOrDefault();
    }

    /// <summary>Says what is not shown, so that nothing is lost silently; null when everything is.</summary>
    public static Assumption? Note(IEnumerable<string> suppressed)
    {
        var counts = suppressed
            .GroupBy(id => id, StringComparer.Ordinal)
            .OrderBy(g => g.Key, StringComparer.Ordinal)
            .Select(g => $"{g.Key} ({g.Count()})")
            .ToArray();
        return counts.Length == 0
            ? null
            : new Assumption(
                "accepted-in-code",
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"Findings of code rules count as accepted if they are suppressed in code, in an .editorconfig file or by NoWarn: {string.Join(", ", counts)}."
                )
            );
    }
}
