using Spof.Analysis;

namespace Spof.Tool.Commands;

/// <summary>Looks up findings by a fingerprint or by the name of a node or entry point.</summary>
internal static class FindingSearch
{
    private const int MinFingerprintLength = 8;

    /// <summary>
    /// Returns the finding with a fingerprint prefix, or else the findings about the node or entry point with that name.
    /// </summary>
    /// <exception cref="UserError">No finding matches, or the fingerprint prefix is ambiguous.</exception>
    public static Finding[] Find(Assessment assessment, string id, FollowUpCommands commands)
    {
        Finding[] found =
            id.Length >= MinFingerprintLength && id.All(Uri.IsHexDigit)
                ? [.. assessment.Findings.Where(f => f.Fingerprint.StartsWith(id, StringComparison.OrdinalIgnoreCase))]
                : [];
        return found.Length switch
        {
            0 => FindRelated(assessment, id) is [_, ..] related ? related : throw CreateNotFoundError(assessment, id, commands),
            1 => found,
            _ => throw new UserError($"'{id}' matches {found.Length} findings. Give more characters of the fingerprint."),
        };
    }

    /// <summary>Returns the failure modes that have a name, or that are about the component with that name.</summary>
    public static List<FailureModeRow> FindRows(Assessment assessment, string name)
    {
        var servers = new ServerNames(assessment);
        return
        [
            .. from target in assessment.System.AnalyzedTargets
            let ids = FailureSimulator.FindNodeIds(target, name).Add(name)
            from row in assessment.FailureModes.Rows
            where row.TargetId == target.Id
            where
                row.Name == name
                || servers.Find(row) == name
                || name.StartsWith($"{row.Name} in ", StringComparison.Ordinal)
                || row.UnknownIds.Append(row.NodeId).Intersect(ids).Any()
            select row,
        ];
    }

    /// <summary>Matches an entry point such as "shop shop.example.com/orders" by its full name, one word, or its path.</summary>
    private static bool IsEntryPointMatch(string entryPoint, string name) =>
        entryPoint == name
        || entryPoint.Split(' ').Contains(name)
        || (name.StartsWith('/') && entryPoint.EndsWith(name, StringComparison.Ordinal));

    /// <summary>Returns the findings that concern a node or take down an entry point, preferring the analyzed targets.</summary>
    public static Finding[] FindRelated(Assessment assessment, string name)
    {
        var targets = assessment.System.Targets;
        var matchingNodes = targets
            .SelectMany(t => FailureSimulator.FindNodeIds(t, name), (t, id) => (Target: (string?)t.Id, Id: id))
            .ToHashSet();
        var entryPoints = targets
            .SelectMany(t => t.EntryPoints.Where(e => HasName(e, name)), (t, e) => (Target: (string?)t.Id, e.Id))
            .ToHashSet();
        Finding[] found =
        [
            .. assessment.Findings.Where(f => f.Level > FindingLevel.None && IsRelated(f)).OrderBy(f => f.NodeName != name),
        ];
        Finding[] analyzed = [.. found.Where(f => f.TargetRole == TargetRole.Analyzed)];
        return analyzed.Length > 0 ? analyzed : found;

        bool IsRelated(Finding finding) =>
            matchingNodes.Contains((finding.TargetId, finding.NodeId))
            || finding.NodeName == name
            || finding.Services.Any(service => service.Name == name)
            || finding.Stops.Any(entryPointId => entryPoints.Contains((finding.TargetId, entryPointId)));
    }

    private static bool HasName(EntryPoint entryPoint, string name) =>
        entryPoint.Id == name || entryPoint.Routes.Prepend(entryPoint.Name).Any(route => IsEntryPointMatch(route, name));

    private static UserError CreateNotFoundError(Assessment assessment, string name, FollowUpCommands commands)
    {
        var targets = assessment.System.Targets;
        if (targets.SelectMany(t => t.EntryPoints).Any(e => HasName(e, name)))
        {
            return new($"No single point of failure was found for '{name}'.");
        }

        return targets.Any(t => !FailureSimulator.FindNodeIds(t, name).IsEmpty)
            ? new($"There are no findings about '{name}'. To see its blast radius, run: {commands.FormatFailCommand(name)}")
            : NodeSearch.CreateNotFoundError(targets, [name]);
    }
}
