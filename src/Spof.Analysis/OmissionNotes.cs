using System.Globalization;
using Spof.Analysis.Findings;
using Spof.Analysis.Graphs;
using Spof.Analysis.Recommendations;

namespace Spof.Analysis;

/// <summary>Creates the notes that explain which parts of a target's assessment are omitted, and why.</summary>
internal static class OmissionNotes
{
    /// <summary>Creates one note for each reason that prevented availability estimates.</summary>
    public static IEnumerable<SkippedAnalysis> CreateAvailabilityNotes(AvailabilityAssessment? availability) =>
        from estimate in availability?.EntryPoints ?? []
        where estimate.Percent is null
        group estimate.EntryPointId by estimate.InexactReason into idsWithReason
        let count = idsWithReason.Distinct().Count()
        let noun = count == 1 ? "entry point" : "entry points"
        select new SkippedAnalysis(
            AnalysisSection.Availability,
            $"The availability of {FormatNumber(count)} {noun} is not estimated: {idsWithReason.Key}."
        );

    /// <summary>Creates the note for a target for which no fix was evaluated.</summary>
    public static SkippedAnalysis CreateAdviceSkippedNote(TargetIndex index, AnalysisOptions options) =>
        new(
            AnalysisSection.Advice,
            options.ShouldRecommendFixes
                ? $"Advice is skipped, because the target has more than {FormatNumber(options.MaxComponentsForAdvice)} components ({FormatNumber(index.Components.Length)}). Run 'spof advise'."
                : "Advice was not requested."
        );

    public static IEnumerable<SkippedAnalysis> CreatePartialAdviceNotes(FixAdvisor adviser)
    {
        if (adviser.OmittedNodeCount > 0)
        {
            yield return new SkippedAnalysis(
                AnalysisSection.Advice,
                $"Advice covers the most urgent single points of failure, and omits {FormatNumber(adviser.OmittedNodeCount)} more."
            );
        }

        if (adviser.UnconfirmedDependencyNames is { IsEmpty: false } names)
        {
            yield return new SkippedAnalysis(
                AnalysisSection.Advice,
                $"There is no advice for {Messages.FormatNames([.. names.Select(n => $"'{n}'")])}: only an address in the configuration of a caller indicates the dependency."
            );
        }
    }

    private static string FormatNumber(int number) => number.ToString("N0", CultureInfo.InvariantCulture);
}
