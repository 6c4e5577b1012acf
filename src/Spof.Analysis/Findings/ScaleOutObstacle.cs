namespace Spof.Analysis.Findings;

/// <summary>Specifies how firmly something keeps a program from running a second instance, from the most to the least.</summary>
public enum ObstacleWeight
{
    /// <summary>A second instance does harm. The advice names it, and the gate fails a change that adds an instance.</summary>
    Known,

    /// <summary>Only a note or a library suggests the harm. <c>spof fix</c> adds no instance.</summary>
    Suspected,

    /// <summary>It is unknown whether the program runs that code. <c>spof fix</c> asks the user to check.</summary>
    Possible,

    /// <summary>It is accepted or harmless in production. Two copies under <c>spof prove</c> may still differ.</summary>
    Tolerated,
}

/// <summary>Represents something that each instance of a program keeps to itself, or repeats.</summary>
/// <param name="Blocker">Its name, its kind and its location.</param>
/// <param name="Weight">How firmly it prevents a second instance.</param>
public sealed record ScaleOutObstacle(ScaleOutBlocker Blocker, ObstacleWeight Weight)
{
    /// <summary>The result of the rule that reports it with one instance; null if there is none.</summary>
    public CodeFinding? Finding { get; init; }

    /// <summary>The user's own state that it stands for; null for anything else.</summary>
    public StateHolder? State { get; init; }

    /// <summary>Why it prevents a second instance, and what to do; null if that follows from the <see cref="Blocker"/>.</summary>
    internal string? Explanation { get; init; }

    /// <summary>The code rule whose fix may remove it; null if there is none.</summary>
    public string? RuleId => Blocker.RuleId;

    /// <summary>Returns the obstacle as a refusal, with the reason why its code fix was refused, or else with its advice.</summary>
    public Refusal Describe(Refusal? refusedFix = null)
    {
        var advice = Explanation is null ? Blocker.Fix ?? "Move it to a shared store." : null;
        return new($"{Explanation ?? DescribeHarm()} {refusedFix?.Reason ?? advice}".TrimEnd(), Blocker.At);
    }

    private string DescribeHarm() =>
        Blocker switch
        {
            { Kind: ScaleOutBlockerKind.Migration } => "Two instances would migrate or seed the database at the same time.",
            { Kind: ScaleOutBlockerKind.Identity } => $"A second instance would also use {Blocker.Name}.",
            { Kind: ScaleOutBlockerKind.Timer } => $"A second instance would repeat the timer of {Blocker.Name}.",
            { UnknownReason: { } unknown } => $"A second instance may not share {Blocker.Name}: {unknown}.",
            { Accesses: [var write, var read] } =>
                $"A second instance would not share {Blocker.Name}, which {write} writes and {read} reads.",
            _ => $"A second instance would not share {Blocker.Name}.",
        };
}
