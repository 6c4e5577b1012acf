namespace Spof.Model;

/// <summary>What a code rule has to say once it is known how the code is deployed. Linking decides it.</summary>
/// <param name="Finding">The finding as far as the code shows it.</param>
public sealed record OpenFinding(CodeFinding Finding)
{
    /// <summary>What goes wrong already where several instances run, in one sentence; null where their number does not matter.</summary>
    public string? WithSeveralInstances { get; init; }

    /// <summary>The path at which a volume that all instances share ends that; empty where the code does not show it, null where no volume does.</summary>
    public string? SharedPath { get; init; }

    /// <summary>What a setting has to be for the code to run; null where no setting has a say.</summary>
    public SettingCondition? When { get; init; }

    /// <summary>The connection string that is to be judged; null where the rule is about none.</summary>
    public OpenConnection? Connection { get; init; }
}

/// <summary>A connection whose text a deployment may set.</summary>
/// <param name="Address">Where the text is read from.</param>
/// <param name="Driver">Who reads it.</param>
/// <param name="Name">What the connection is called in a message.</param>
/// <param name="Options">Failover settings that stand in the code beside it.</param>
/// <param name="ExemptHosts">Hosts and suffixes that the user calls no single machine.</param>
/// <param name="MessageFormat">The message of the rule, with places for arguments.</param>
public sealed record OpenConnection(
    CodeAddress Address,
    string Driver,
    string Name,
    ImmutableArray<string> Options,
    ImmutableArray<string> ExemptHosts,
    string MessageFormat
);
