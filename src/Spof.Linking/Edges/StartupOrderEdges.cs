namespace Spof.Linking;

/// <summary>
/// Adds edges for the declared startup order. Their strength is unknown: <c>depends_on</c> only orders startup.
/// </summary>
internal static class StartupOrderEdges
{
    public static void AddStartupOrderEdges(TargetGraph graph)
    {
        foreach (var workload in graph.Declaration.Workloads)
        {
            foreach (var order in workload.DependsOn.Where(o => o.Condition != StartCondition.Completed))
            {
                if (graph.FindComponent(workload.Id) is { } from && graph.FindComponent(order.TargetId) is { } to)
                {
                    graph.AddDependency(
                        new Dependency
                        {
                            From = from.Id,
                            Targets = [to.Id],
                            Strength = DependencyStrength.Unknown,
                            Phase = UsagePhases.Startup,
                            Evidence = [order.At],
                            Unknowns =
                            [
                                new UnknownFact(
                                    UnknownFact.StrengthSubject,
                                    "a startup order alone does not show a hard dependency",
                                    order.At.At
                                ),
                            ],
                        }
                    );
                }
            }
        }
    }
}
