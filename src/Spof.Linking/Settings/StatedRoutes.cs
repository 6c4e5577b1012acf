namespace Spof.Linking;

/// <summary>Adds the calls that <c>routes</c> states in an entry under <c>links</c>.</summary>
internal static class StatedRoutes
{
    private const string WholeService = "*";

    /// <summary>Makes the routes of a caller that match a pattern require a server. Returns false if none matches.</summary>
    public static bool Apply(TargetGraph graph, string callerId, string serverId, string pattern, Evidence evidence)
    {
        var edge = new Dependency
        {
            From = callerId,
            Targets = [serverId],
            Strength = DependencyStrength.Hard,
            IsStrengthConfigured = true,
            Evidence = [evidence],
        };
        if (pattern == WholeService)
        {
            graph.AddDependency(edge);
            return true;
        }

        if (graph.GetProgram(graph.FindComponent(callerId)!) is not { } program || !program.Entries.Any(IsSelected))
        {
            return false;
        }

        var call = new ProgramEntryDependency(
            $"{callerId}@{serverId}",
            DependencyStrength.Hard,
            AccessModes.Both,
            Reason: null,
            Chain: []
        );
        var entries = program.Entries.Select(entry =>
            IsSelected(entry) ? entry with { Needs = entry.Needs.Insert(0, call) } : entry
        );
        graph.SetProgram(callerId, program with { Entries = [.. entries] });
        graph.AddDependency(edge with { CodeDependencyIds = [call.Dependency] });
        return true;

        bool IsSelected(ProgramEntry entry) =>
            RouteGroupSplitter.IsRequestHandler(entry) && RouteGroupSplitter.MatchesRoute(pattern, entry.Name);
    }
}
