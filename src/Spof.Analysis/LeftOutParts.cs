using System.Globalization;
using Spof.Analysis.Advising;
using Spof.Analysis.Findings;
using Spof.Analysis.Graphs;

namespace Spof.Analysis;

/// <summary>Creates the notes that explain which parts of a target's assessment are omitted, and why.</summary>
internal static class LeftOutParts
{
    /// <summary>Creates one note for each reason that prevented availability estimates.</summary>
    public static IEnumerable<LeftOut> OfAvailability(AvailabilityAssessment? availability) =>
        from estimate in availability?.EntryPoints ?? []
        where estimate.Percent is null
        group estimate.EntryPointId by estimate.WhyNotExact into same
        let count = same.Distinct().Count()
        select new LeftOut(
            AnswerPart.Availability,
            $"The availability of {Number(count)} {(count == 1 ? "entry point" : "entry points")} is not estimated: {same.Key}."
        );

    /// <summary>Creates the note for a target for which no fix was evaluated.</summary>
    public static LeftOut AllAdvice(TargetIndex index, AnalysisOptions options) =>
        new(
            AnswerPart.Advice,
            options.Advice
                ? $"Advice is skipped, because the target has more than {Number(options.MostComponentsForAdvice)} components ({Number(index.Components.Length)}). Run 'spof advise'."
                : "Advice was not requested."
        );

    public static IEnumerable<LeftOut> OfAdvice(Adviser adviser)
    {
        if (adviser.NodesLeftOut > 0)
        {
            yield return new LeftOut(
                AnswerPart.Advice,
                $"Advice covers the most urgent single points of failure, and omits {Number(adviser.NodesLeftOut)} more."
            );
        }

        if (adviser.NotShownToBeNeeded is { IsEmpty: false } names)
        {
            yield return new LeftOut(
                AnswerPart.Advice,
                $"There is no advice for {Messages.Names([.. names.Select(n => $"'{n}'")])}: only an address in the configuration of a caller indicates the dependency."
            );
        }
    }

    private static string Number(int number) => number.ToString("N0", CultureInfo.InvariantCulture);
}
