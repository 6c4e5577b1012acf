namespace Spof.Linking;

/// <summary>Finds programs with a SignalR hub whose instances are balanced without session affinity.</summary>
internal static class AffinityCheck
{
    private const string Concept = "hub.session-affinity";

    private const string Fix =
        "Enable session affinity. It is not needed with Azure SignalR Service, or if all clients use WebSockets and skip negotiation.";

    /// <summary>The catalog check that advises against affinity, which is wrong for a hub.</summary>
    private const string AffinityIsEnabledConcept = "wl.session-affinity";

    public static void Apply(RunningProgram program)
    {
        var usesAzureSignalR = program.Projects.Any(p =>
            p.Packages.Contains("Microsoft.Azure.SignalR", StringComparer.OrdinalIgnoreCase)
        );
        if (usesAzureSignalR || program.Projects.All(project => project.AffinityEndpoint is null))
        {
            return;
        }

        var component = program.Graph.FindComponent(program.Workload.Id)!;
        var checks = component.Checks.RemoveAll(check => check.Concept is AffinityIsEnabledConcept or Concept);
        if (program.Workload.BalancerWithoutAffinity is { } balancer && component.Instances.Min > 1)
        {
            var problem =
                $"runs a SignalR hub on {component.Instances} instances without session affinity, so connections fail with 404";
            checks = checks.Add(new(Concept, CheckKind.MissingSessionAffinity, problem, balancer) { Fix = Fix });
        }

        program.Graph.ReplaceComponent(component with { Checks = checks });
    }
}
