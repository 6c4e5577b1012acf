using System.Text.Json.Serialization;

namespace Spof.Model;

/// <summary>Specifies how a fact was established, from the most to the least certain.</summary>
public enum PremiseBasis
{
    /// <summary>The scanned files state it, directly or through references such as a key, a selector or a DNS name.</summary>
    Read,

    /// <summary>The user states it in <c>spof.yml</c> or on the command line, or <c>spof prove</c> observed it.</summary>
    Confirmed,

    /// <summary>It is the likeliest alternative, for example because names are similar.</summary>
    Guessed,

    /// <summary>The files do not show it, or it takes more than one guess.</summary>
    Unknown,
}

/// <summary>Specifies what a premise is about.</summary>
public enum PremiseKind
{
    /// <summary>Which deployment or environment is production.</summary>
    Production,

    /// <summary>Which workload runs a program.</summary>
    Program,

    /// <summary>The instances of a component, their placement and their failover.</summary>
    Redundancy,

    /// <summary>Which server a service requires.</summary>
    Dependency,

    /// <summary>Which services users depend on.</summary>
    Users,

    /// <summary>Whether something outside the analyzed files adds retries, shares state or corrects a setting.</summary>
    Protection,

    /// <summary>What happens at run time, such as whether some code runs.</summary>
    Behavior,
}

/// <summary>Represents a fact that a finding or the whole analysis requires.</summary>
/// <param name="Kind">What it is about.</param>
/// <param name="Statement">
/// The fact as a clause that names its subject, such as "'web' requires 'orders-db'". For the whole analysis, it is a sentence.
/// </param>
/// <param name="Basis">How it was established.</param>
/// <param name="At">The line that shows or suggests it; null if there is none.</param>
public sealed record Premise(PremiseKind Kind, string Statement, PremiseBasis Basis, SourcePosition? At = null)
{
    /// <summary>
    /// Its <see cref="PremiseCode"/> and its subjects, by which users answer it under <c>premises</c>; null if another section
    /// of <c>spof.yml</c> holds the answer, or none does.
    /// </summary>
    public string? Id { get; init; }

    /// <summary>True if neither the files nor the user state it.</summary>
    [JsonIgnore]
    public bool IsOpen => Basis >= PremiseBasis.Guessed;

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
