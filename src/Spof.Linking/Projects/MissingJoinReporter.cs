namespace Spof.Linking;

/// <summary>Records the programs that run in no workload of a target, and the .NET workloads that run no known program.</summary>
internal sealed class MissingJoinReporter(TargetGraph graph, ProjectMatcher matcher)
{
    private const int MaxCandidates = 10;

    public void Report(IEnumerable<CodeProject> undeployedProjects)
    {
        var vacant = matcher.GetVacantWorkloads(graph.Declaration).Where(w => graph.FindComponent(w.Id) is not null).ToList();
        foreach (var project in undeployedProjects)
        {
            var evidence = new Evidence(EvidenceLayer.Code, new SourcePosition(project.Path, 1), project.AssemblyName);
            var isExpected = matcher.IsExpected(project);
            var candidates = vacant.Select(workload => workload.Name).Take(isExpected ? MaxCandidates : 0);
            var name = new NodeId(project.Id).Path;
            graph.AddUnlinkedEndpoint(
                new(name, "no workload of this target runs the project", project.Id, [.. candidates], [evidence])
                {
                    IsSoft = !isExpected,
                }
            );
        }

        // In a part of a larger system, the program may be in another repository.
        foreach (
            var workload in vacant.Where(w =>
                graph.ExternalConnections is null && w.Containers.Any(WorkloadTraits.LooksLikeDotnet)
            )
        )
        {
            graph.AddUnknown(
                new(
                    UnknownFact.ProgramSubjectPrefix + workload.Name,
                    "it runs .NET, but no project is known to run in it",
                    workload.At.At
                )
            );
        }
    }
}
