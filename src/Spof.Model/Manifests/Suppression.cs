namespace Spof.Model;

/// <summary>A comment or annotation that tells a scanner to pass over a check of one resource.</summary>
/// <param name="Check">The id of a rule of ours, or <c>scanner:id</c>.</param>
/// <param name="At">Where it stands.</param>
/// <param name="FirstLine">Of the resource in that file.</param>
/// <param name="LastLine">The same, inclusive.</param>
/// <param name="Stated">Who takes the risk, why and how long; null for the check of another scanner.</param>
public sealed record Suppression(string Check, SourcePosition At, int FirstLine, int LastLine, StatedAcceptance? Stated)
{
    public bool Covers(SourcePosition place) => place.Path == At.Path && place.Line >= FirstLine && place.Line <= LastLine;
}

/// <summary>A check that is suppressed for another scanner.</summary>
/// <param name="Check">As <c>scanner:id</c>.</param>
/// <param name="At">The location of the suppression.</param>
public sealed record SkippedCheck(string Check, SourcePosition At);
