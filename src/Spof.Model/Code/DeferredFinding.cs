namespace Spof.Model;

/// <summary>
/// A code finding that depends on how the code is deployed. It is confirmed or dropped later, once the projects have been
/// matched to the workloads in the deployment manifests.
/// </summary>
/// <param name="Finding">The finding, based on the code alone.</param>
public sealed record DeferredFinding(CodeFinding Finding)
{
    /// <summary>A sentence that describes the problem if several instances run; null if their number does not matter.</summary>
    public string? WithSeveralInstances { get; init; }

    /// <summary>
    /// The path at which a volume shared by all instances solves the problem. Empty if the code does not show the path; null if
    /// a volume does not help.
    /// </summary>
    public string? SharedPath { get; init; }

    /// <summary>The condition on a setting under which the code runs; null if it runs regardless of settings.</summary>
    public SettingCondition? When { get; init; }

    /// <summary>True if the code that <see cref="When"/> controls prevents the problem. A null condition is then unknown.</summary>
    public bool IsPreventedByCode { get; init; }

    /// <summary>The connection to analyze; null if the rule is not about a connection string.</summary>
    public DeferredConnection? Connection { get; init; }
}

/// <summary>
/// A connection that is analyzed only after the manifests are read, because a deployment may set its connection string.
/// </summary>
/// <param name="Address">The source of the connection string.</param>
/// <param name="Driver">The client library that parses the connection string.</param>
/// <param name="Name">The name of the connection in messages.</param>
/// <param name="Options">The failover options that are set in code.</param>
/// <param name="ExemptHosts">The hosts and host suffixes that the user has declared not to be single machines.</param>
/// <param name="MessageFormat">The composite format string of the rule's message.</param>
public sealed record DeferredConnection(
    CodeAddress Address,
    string Driver,
    string Name,
    ImmutableArray<string> Options,
    ImmutableArray<string> ExemptHosts,
    string MessageFormat
);
