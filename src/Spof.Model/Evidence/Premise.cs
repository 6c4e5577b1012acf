namespace Spof.Model;

/// <summary>Specifies how a fact was established, from the most to the least certain.</summary>
public enum PremiseBasis
{
    /// <summary>The scanned files state it, directly or through references such as a key, a selector or a DNS name.</summary>
    Read,

    /// <summary>The user states it in <c>spof.yml</c> or on the command line.</summary>
    Confirmed,

    /// <summary>It is the likeliest alternative, for example because names are similar.</summary>
    Guessed,

    /// <summary>The files do not show it, or it takes more than one guess.</summary>
    Unknown,
}

/// <summary>Represents a fact that a finding requires.</summary>
/// <param name="Statement">The fact as a clause, such as "'web' requires 'orders-db'".</param>
/// <param name="Basis">How it was established.</param>
/// <param name="At">The line that shows or suggests it; null if there is none.</param>
public sealed record Premise(string Statement, PremiseBasis Basis, SourcePosition? At)
{
    /// <summary>The entry of <c>spof.yml</c> that confirms it; null if there is none.</summary>
    public SettingEntry? Confirmation { get; init; }

    /// <summary>The entry of <c>spof.yml</c> that denies it; null if there is none.</summary>
    public SettingEntry? Denial { get; init; }
}

/// <summary>Derives the basis of a fact from its evidence.</summary>
public static class PremiseBasisExtensions
{
    /// <summary>Returns the basis of the one fact that the steps establish together. The user's confirmation replaces all guesses.</summary>
    public static PremiseBasis GetBasis(this IEnumerable<Evidence> steps)
    {
        var guessCount = 0;
        foreach (var step in steps)
        {
            if (step.Basis == PremiseBasis.Confirmed)
            {
                return PremiseBasis.Confirmed;
            }

            guessCount += step.IsGuess ? 1 : 0;
        }

        return guessCount switch
        {
            0 => PremiseBasis.Read,
            1 => PremiseBasis.Guessed,
            _ => PremiseBasis.Unknown,
        };
    }

    /// <summary>Returns the basis of a claim that requires two facts, which is the less certain one.</summary>
    public static PremiseBasis And(this PremiseBasis one, PremiseBasis other) => one > other ? one : other;
}
