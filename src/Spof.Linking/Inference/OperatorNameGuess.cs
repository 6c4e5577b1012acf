namespace Spof.Linking.Inference;

/// <summary>Guesses from names that a workload serves operators or testers instead of users.</summary>
internal sealed class OperatorNameGuess(TargetGraph graph, IReadOnlyDictionary<string, CodeProject> projects)
{
    /// <summary>Returns true if a workload is named like a tool. An ingress, a load balancer or a web program takes precedence over a name alone.</summary>
    public bool IsTool(Component component, EntryPointKind kind)
    {
        var servesRequests =
            kind is EntryPointKind.Ingress or EntryPointKind.GatewayRoute
            || (kind == EntryPointKind.LoadBalancer && !OperationsNames.IsAccessPoint(component.Name))
            || graph.GetProgram(component)?.Kind == ProjectKind.Web;
        var isMigrator = component.Projects is [var only] && IsDatabaseMigrator(projects.GetValueOrDefault(only));
        return IsHealthDashboard(component)
            || (!servesRequests && (isMigrator || ComponentClassifier.HasOperationsName(component)));
    }

    /// <summary>Returns true for a workload such as <c>shop-staging</c> that runs beside <c>shop</c>.</summary>
    public bool IsCopyForTesting(Component component) =>
        component.Name.Split('-') is [_, .., var last]
        && EnvironmentNames.GetDistanceFromProduction(last) > 0
        && graph.Components.Any(other => other.Kind == component.Kind && $"{other.Name}-{last}" == component.Name);

    /// <summary>
    /// Returns true for a program that is named like a health dashboard, configures HealthChecksUI and has only soft
    /// dependencies.
    /// </summary>
    private bool IsHealthDashboard(Component component)
    {
        if (graph.GetProgram(component) is not { } program)
        {
            return false;
        }

        var hasDashboardName = Array.Exists(NonProductNames.HealthDashboardNameWords, word =>
            program.AssemblyName.Contains(word, StringComparison.OrdinalIgnoreCase)
        );
        if (!hasDashboardName || program.Entries.Any(e => e.Needs.Any(n => n.Level > DependencyStrength.Soft)))
        {
            return false;
        }

        var variables = graph
            .Declaration.Workloads.Where(w => graph.FindComponent(w.Id)?.Id == component.Id)
            .SelectMany(w => w.Containers)
            .SelectMany(c => c.Environment);
        var settings = variables.Concat(program.Configuration.SelectMany(f => f.Settings));
        return settings.Any(s => s.Key.Replace("-", "").StartsWith("HealthChecksUI", StringComparison.OrdinalIgnoreCase));
    }

    private static bool IsDatabaseMigrator(CodeProject? project) =>
        project is { Kind: not ProjectKind.Web }
        && OperationsNames.IsMigrator(NameNormalizer.TrimServiceSuffixes(project.AssemblyName));
}
