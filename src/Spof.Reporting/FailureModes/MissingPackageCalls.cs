namespace Spof.Reporting;

/// <summary>Finds the unresolved calls that a restore would resolve.</summary>
internal static class MissingPackageCalls
{
    /// <summary>The words with which the call graph explains a call, filter or middleware of a missing package.</summary>
    private const string ReasonPhrase = "package that was not found";

    /// <summary>Returns true if a primary route or job, or a route of an internal service behind them, has such a call.</summary>
    public static bool AffectFunction(SystemModel system, DeploymentTarget target, PrimaryFunction function)
    {
        // A type is also missing if a build generates it, so a program counts only if it lacks a package.
        var incompletePaths = system.Gaps.Where(gap => gap.Subject == GapSubject.Packages).Select(gap => gap.At.Path).ToHashSet();
        var entriesByProjectId = system
            .Projects.Where(project => incompletePaths.Contains(project.Path))
            .SelectMany(project => project.Entries.Where(CallsMissingPackage), (project, entry) => (project.Id, Entry: entry))
            .ToLookup(pair => pair.Id, pair => pair.Entry);
        var routeNamesByServiceId = function.Routes.ToLookup(route => route.Service.Id, route => route.Route.Name);
        return target.Components.Any(component =>
            component.Projects.SelectMany(id => entriesByProjectId[id]).Any(entry => IsPrimary(component.Id, entry))
        );

        bool IsPrimary(string serviceId, ProgramEntry entry) =>
            routeNamesByServiceId[serviceId].Contains(entry.Name)
            || (entry.Kind is EntryKind.Route or EntryKind.GrpcMethod && function.Uses.ContainsKey(serviceId));
    }

    private static bool CallsMissingPackage(ProgramEntry entry) =>
        entry.Unknowns.Any(call =>
            call.What != UnknownFact.OptionalCallSubject && call.Reason.Contains(ReasonPhrase, StringComparison.Ordinal)
        );
}
