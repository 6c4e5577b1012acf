namespace Spof.Linking;

/// <summary>Represents a program that runs in one container of one deployment target.</summary>
/// <param name="Graph">The graph of the target.</param>
/// <param name="Workload">The workload that runs the program.</param>
/// <param name="Projects">The program's project, followed by all projects that it references.</param>
/// <param name="Configuration">The effective configuration in the container.</param>
internal sealed record RunningProgram(
    TargetGraph Graph,
    WorkloadDeclaration Workload,
    IReadOnlyList<CodeProject> Projects,
    EffectiveConfiguration Configuration
);
