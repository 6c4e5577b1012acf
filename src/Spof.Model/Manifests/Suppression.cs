namespace Spof.Model;

/// <summary>A comment or annotation that suppresses a scanner's check for one resource.</summary>
/// <param name="Check">The id of a rule of this tool, or <c>scanner:id</c> for another scanner.</param>
/// <param name="At">The location of the suppression.</param>
/// <param name="FirstLine">The first line of the resource in that file.</param>
/// <param name="LastLine">The last line of the resource, inclusive.</param>
/// <param name="Stated">The owner, reason and expiry date of the accepted risk; null for another scanner's check.</param>
public sealed record Suppression(string Check, SourcePosition At, int FirstLine, int LastLine, DeclaredAcceptance? Stated)
{
    /// <summary>Returns whether a position is inside the resource that the suppression applies to.</summary>
    public bool AppliesTo(SourcePosition position) =>
        position.Path == At.Path && position.Line >= FirstLine && position.Line <= LastLine;
}

/// <summary>A check that is suppressed for another scanner.</summary>
/// <param name="Check">The id of the check, as <c>scanner:id</c>.</param>
/// <param name="At">The location of the suppression.</param>
public sealed record SkippedCheck(string Check, SourcePosition At);
