namespace Spof.Linking;

/// <summary>
/// Adds edges for the declared startup order. Their strength is unknown: <c>depends_on</c> only orders startup.
/// </summary>
internal static class StartEdges
{
    public static void AddStartEdges(TargetGraph graph)
    {
        foreach (var workload in graph.Declaration.Workloads)
        {
            foreach (var order in workload.DependsOn.Where(o => o.Condition != StartCondition.Completed))
            {
                if (graph.Find(workload.Id) is { } from && graph.Find(order.TargetId) is { } to)
                {
                    graph.AddDependency(
                        new Dependency
                        {
                            From = from.Id,
                            Targets = [to.Id],
                            Strength = Strength.Unknown,
                            Phase = Phase.Startup,
                            Evidence = [order.At],
                            Unknowns =
                            [
                                new Unknown(
                                    Unknown.Strength,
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
