namespace Spof.Model;

/// <summary>The parts of a target's result that can be omitted.</summary>
public enum AnalysisSection
{
    Availability,
    Advice,
}

/// <summary>A requested part of a target's result that is omitted.</summary>
/// <param name="Part">The part of the result.</param>
/// <param name="Text">A description of the omission, with its reason and, if possible, a way to get the result.</param>
public sealed record SkippedAnalysis(AnalysisSection Part, string Text);
