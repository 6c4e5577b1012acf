namespace Spof.Analysis.Findings;

/// <summary>Represents what a code rule has found, with the way in which production uses that code.</summary>
/// <param name="Code">The result of the rule, with the locations of all that are the same.</param>
/// <param name="Ordinal">Its number among those of the same rule and node, from 1. Unlike a path, it survives moving the file.</param>
internal sealed record CodeViolation(CodeFinding Code, int Ordinal) : Violation
{
    /// <summary>How production uses the code; null if that does not matter to the rule.</summary>
    public FindingUse? Use { get; init; }

    /// <summary>What limits the harm, as a clause; null if nothing does.</summary>
    public string? Mitigation { get; init; }

    /// <summary>True if a program that contains the code is known to serve routes.</summary>
    public bool IsInServer { get; init; }

    /// <summary>The facts that it requires, before the user's answers.</summary>
    public ImmutableArray<Premise> Premises { get; init; } = [];

    /// <summary>The system findings that it is part of.</summary>
    public ImmutableArray<Finding> Wholes { get; init; } = [];

    public override string? TargetId => null;

    public override string Fingerprint =>
        Fingerprints.Compute(RuleId, GetSubjectId(Code), Ordinal == 1 ? Code.ProjectId : $"{Code.ProjectId}#{Ordinal}");

    /// <summary>A typed client is identified by its class, so that extracting an interface does not make its finding new.</summary>
    public static string GetSubjectId(CodeFinding code) =>
        code.Properties.ClientClass is { } name && !new NodeId(code.NodeId).IsHost
            ? Model.NodeId.FormatCode(new NodeId(code.ProjectId).Path, name)
            : code.NodeId;
}
