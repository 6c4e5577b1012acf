namespace Spof.Model;

/// <summary>What makes a dependency worse than the redundancy behind it.</summary>
public enum WeaknessKind
{
    /// <summary>A proxy goes on sending requests to a backend that is gone.</summary>
    NoFailover,

    /// <summary>A proxy turns away from a backend that refuses, but not from one that hangs or answers with errors.</summary>
    PartialFailover,

    /// <summary>A queue or topic has fewer copies than the loss of one node of its broker asks for.</summary>
    TooFewCopies,

    /// <summary>A liveness probe asks it, so that its loss restarts every instance.</summary>
    Liveness,

    /// <summary>A readiness probe asks it, so that its loss takes every instance out of rotation; no route needs it.</summary>
    ReadinessOfOptional,

    /// <summary>The same, where some routes need it and others do not.</summary>
    ReadinessOfSome,
}

/// <summary>A change of a setting.</summary>
/// <param name="Change">What to do, in one sentence.</param>
/// <param name="Caution">A caveat; null if there is none.</param>
public sealed record Remedy(string Change, string? Caution = null)
{
    /// <summary>Both, as a person reads them.</summary>
    public override string ToString() => Caution is null ? Change : $"{Change} {Caution}";

    /// <summary>Returns the action of a fix, which is its first sentence.</summary>
    public static string GetAction(string fix) => Phrases.GetFirstSentence(fix);

    /// <summary>Returns the action of a fix without the details that follow a colon or a parenthesis.</summary>
    public static string GetShortAction(string fix)
    {
        var action = GetAction(fix);
        string[] separators = [": ", " ("];
        var end = separators
            .Select(s => action.IndexOf(s, StringComparison.Ordinal))
            .Where(at => at > 0)
            .DefaultIfEmpty(-1)
            .Min();
        return end < 0 ? action : action[..end] + ".";
    }
}

/// <summary>A setting that makes a failure worse than necessary. The fix is to change the setting, not to add an instance.</summary>
/// <param name="Kind">What it is.</param>
/// <param name="Reason">What happens, in one sentence that stands alone.</param>
/// <param name="Fix">What to do.</param>
public sealed record Weakness(WeaknessKind Kind, string Reason, Remedy Fix)
{
    /// <summary>True if, without the setting, the failure of one instance would have no effect.</summary>
    public bool IsCause => Kind is WeaknessKind.NoFailover or WeaknessKind.TooFewCopies or WeaknessKind.ReadinessOfOptional;
}
