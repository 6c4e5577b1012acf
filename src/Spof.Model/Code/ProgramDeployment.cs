namespace Spof.Model;

/// <summary>Describes how a program runs in one container of one deployment target. It may hold secrets, and is never stored.</summary>
public sealed record ProgramDeployment
{
    public required TargetDeclaration Target { get; init; }

    public required WorkloadDeclaration Workload { get; init; }

    /// <summary>The component of the workload; null if the user ignores it.</summary>
    public required Component? Component { get; init; }

    /// <summary>The program's project, followed by all projects that it references.</summary>
    public required IReadOnlyList<CodeProject> Projects { get; init; }

    /// <summary>The workloads of the target, with their components.</summary>
    public required ImmutableArray<(WorkloadDeclaration Workload, Component Component)> AllWorkloads { get; init; }

    /// <summary>The components behind the same proxy or name as this one.</summary>
    public required ImmutableArray<Component> Alternatives { get; init; }

    /// <summary>True if the environment of the container is Development, whose code is not analyzed.</summary>
    public bool IsInDevelopment { get; init; }

    /// <summary>The findings in the projects that depend on the deployment.</summary>
    public required ImmutableArray<ConfiguredFinding> Findings { get; init; }
}

/// <summary>Represents a deferred finding with the settings of one deployment.</summary>
/// <param name="Deferred">The finding.</param>
/// <param name="IsActive">True if the code runs with these settings; null if that is unknown.</param>
/// <param name="ConnectionSetting">The setting that holds the connection string, if the code rule could not see it; otherwise null.</param>
public sealed record ConfiguredFinding(DeferredFinding Deferred, bool? IsActive, Setting? ConnectionSetting)
{
    /// <summary>True if the code is in a branch that no setting is known to select.</summary>
    public bool IsInUnknownBranch { get; init; }
}
