namespace Spof.Libraries;

/// <summary>Selects the programs to which a behavior of a library applies, by the members that they use.</summary>
/// <param name="When">The members of which the program must use one. Empty if the behavior applies to every use.</param>
/// <param name="Unless">The members with which a program changes the behavior.</param>
internal sealed record UsageCondition(MemberGroup[] When, MemberGroup[] Unless);

/// <summary>Describes how long a call waits for a server that does not respond.</summary>
/// <param name="Condition">The programs to which it applies.</param>
/// <param name="Seconds">The longest wait; infinite if there is no limit.</param>
/// <param name="Source">What ends the wait, with the library version that was measured.</param>
internal sealed record WaitModel(UsageCondition Condition, double Seconds, string Source);

/// <summary>Describes how a client keeps failing although its server is available again.</summary>
/// <param name="Condition">The programs to which it applies.</param>
/// <param name="After">The event that causes it; one of <see cref="Triggers"/>.</param>
/// <param name="Effect">What the client does, as a verb phrase.</param>
/// <param name="Fix">The change that lets the client recover.</param>
/// <param name="Source">The library version that was measured.</param>
internal sealed record RecoveryModel(UsageCondition Condition, string After, string Effect, string Fix, string Source)
{
    public static readonly string[] Triggers = ["disconnect", "hostLoss", "roleChange", "queueRestart", "backendFailover"];

    /// <summary>The time until the client recovers; null if it does not recover until its process restarts.</summary>
    public int? Seconds { get; init; }

    /// <summary>The first version that recovers after <see cref="Seconds"/>; null if all versions do.</summary>
    public MinimumPackageVersion? SecondsSince { get; init; }

    /// <summary>The event that ends the effect, as a clause; null if that is a delay or a restart of the client.</summary>
    public string? Until { get; init; }

    /// <summary>The connection string options, of which any one changes the behavior.</summary>
    public string[] UnlessOptions { get; init; } = [];

    /// <summary>True if the behavior applies only to an ADO.NET connection that a program opens once and keeps.</summary>
    public bool RequiresSingleOpening { get; init; }

    /// <summary>The error code that a program changes the behavior by naming; null if there is none.</summary>
    public string? UnlessErrorCode { get; init; }

    /// <summary>
    /// The <c>name=value</c> pair that applies the fix in a connection string; null if the fix is another change.
    /// </summary>
    public string? ConnectionOption { get; init; }

    /// <summary>The cloud resource types or the products to which the behavior is limited; empty for any server.</summary>
    public string[] ResourceTypes { get; init; } = [];
}
