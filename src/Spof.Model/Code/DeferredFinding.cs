namespace Spof.Model;

/// <summary>
/// A code finding that depends on how the code is deployed. It is confirmed or dropped later, once the projects have been
/// matched to the workloads in the deployment manifests.
/// </summary>
/// <param name="Finding">The finding, based on the code alone.</param>
public sealed record DeferredFinding(CodeFinding Finding)
{
    /// <summary>The end of a <see cref="SharedPath"/> that continues with a setting whose value is unknown.</summary>
    public const string UnknownSubfolder = "/*";

    /// <summary>A sentence that describes the problem if several instances run; null if their number does not matter.</summary>
    public string? WithSeveralInstances { get; init; }

    /// <summary>
    /// The path at which a volume shared by all instances solves the problem. Empty if the code does not show the path; null if
    /// a volume does not help.
    /// </summary>
    public string? SharedPath { get; init; }

    /// <summary>
    /// The alternative settings under which the code runs, by the assembly name of each program that contains it. A program is
    /// absent if no setting is known to decide that.
    /// </summary>
    public IReadOnlyDictionary<string, ImmutableArray<ConditionCase>> CasesByProgram { get; init; } =
        new Dictionary<string, ImmutableArray<ConditionCase>>();

    /// <summary>True if the code is in a branch. Unless a setting selects that branch, it is unknown whether it runs.</summary>
    public bool IsInBranch { get; init; }

    /// <summary>True if the code that <see cref="CasesByProgram"/> describes prevents the problem, instead of causing it.</summary>
    public bool IsPreventedByCode { get; init; }

    /// <summary>The connection to analyze; null if the rule is not about a connection string.</summary>
    public DeferredConnection? Connection { get; init; }
}

/// <summary>One alternative of a condition.</summary>
/// <param name="When">The settings that it requires; null if it requires none.</param>
/// <param name="IsCertain">False if it may also depend on something other than settings.</param>
public sealed record ConditionCase(SettingCondition? When, bool IsCertain);

/// <summary>
/// A connection that is analyzed only after the manifests are read, because a deployment may set its connection string.
/// </summary>
/// <param name="Address">The source of the connection string.</param>
/// <param name="Check">What the rule looks for in it.</param>
/// <param name="Driver">The client library that parses the connection string.</param>
/// <param name="Name">The name of the connection in messages.</param>
/// <param name="Options">The failover options that are set in code.</param>
/// <param name="ExemptHosts">The hosts and host suffixes that the user has declared not to be single machines.</param>
/// <param name="MessageFormat">The composite format string of the rule's message.</param>
public sealed record DeferredConnection(
    CodeAddress Address,
    string Check,
    string Driver,
    string Name,
    ImmutableArray<string> Options,
    ImmutableArray<string> ExemptHosts,
    string MessageFormat
);
