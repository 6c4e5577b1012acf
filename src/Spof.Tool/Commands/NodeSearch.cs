using System.Collections.Immutable;
using Spof.Analysis;

namespace Spof.Tool.Commands;

/// <summary>Looks up nodes by ID, alias, name, or a unique suffix of an ID.</summary>
internal static class NodeSearch
{
    /// <summary>Returns all requested nodes, or an empty array if the target lacks any of them.</summary>
    /// <exception cref="UserError">A name matches several nodes of the target.</exception>
    public static ImmutableArray<RequestedFailure> FindAll(DeploymentTarget target, IEnumerable<string> names)
    {
        var nodes = ImmutableArray.CreateBuilder<RequestedFailure>();
        foreach (var text in names)
        {
            if (FindUniqueNodeId(target, text) is { } nodeId)
            {
                nodes.Add(new RequestedFailure(nodeId, text));
            }
            else if (SplitInstanceCount(text) is var (name, instances) && FindUniqueNodeId(target, name) is { } componentId)
            {
                nodes.Add(new RequestedFailure(componentId, name, instances));
            }
            else
            {
                return [];
            }
        }

        return nodes.ToImmutable();
    }

    /// <summary>Replaces each name that only the table of dependencies uses with that of its component.</summary>
    public static string[] ResolveServerNames(Assessment assessment, string[] names)
    {
        var servers = new Lazy<ServerNames>(() => new(assessment));
        return Array.ConvertAll(names, name =>
            assessment.System.Targets.Any(target => !FailureSimulator.FindNodeIds(target, name).IsEmpty)
                ? name
                : assessment
                    .FailureModes.Rows.Where(row => servers.Value.Find(row) == name)
                    .Select(row => row.Name)
                    .FirstOrDefault(name)
        );
    }

    /// <summary>Creates the error for requested nodes that are unknown or that belong to different targets.</summary>
    public static UserError CreateNotFoundError(IReadOnlyList<DeploymentTarget> targets, IReadOnlyList<string> names)
    {
        var unknown = names
            .Where(w => targets.All(t => FailureSimulator.FindNodeIds(t, w).IsEmpty))
            .Select(w => SplitInstanceCount(w)?.Name ?? w)
            .Where(name => targets.All(t => FailureSimulator.FindNodeIds(t, name).IsEmpty))
            .ToArray();
        if (unknown.Length == 0)
        {
            return new UserError($"No single target contains all of {FormatQuotedList(names)}.");
        }

        var suggestion = NodeNameResolver.FormatSuggestion([.. targets.SelectMany(NamedNode.GetAllInTarget)], unknown);
        var end = suggestion.EndsWith('?') ? "" : ".";
        return new UserError(
            $"No component is named {FormatQuotedList(unknown)}{suggestion}{end}{PathOptions.SuggestFolder(unknown)}"
        );
    }

    /// <summary>Creates the error for requested fixes that no target with the failed nodes supports.</summary>
    public static UserError CreateUnsupportedFixError(
        SystemModel system,
        IReadOnlyList<DeploymentTarget> targets,
        IReadOnlyList<string> failedNodes,
        IReadOnlyList<string> fixIds
    )
    {
        var availableFixIds = targets
            .SelectMany(t => FailureSimulator.GetFixIds(system, t, FindAll(t, failedNodes).Select(n => n.Id)))
            .Distinct()
            .ToArray();
        var availableFixes = availableFixIds.Length == 0 ? "none" : string.Join(", ", availableFixIds);
        return new UserError(
            $"No target supports all of the fixes {FormatQuotedList(fixIds)}. Fixes for the failed components: {availableFixes}."
        );
    }

    /// <summary>Splits a text such as <c>web=1</c> into name and instance count. Returns null if it has no count.</summary>
    private static (string Name, string Instances)? SplitInstanceCount(string text) =>
        text.LastIndexOf('=') is > 0 and var separatorIndex ? (text[..separatorIndex], text[(separatorIndex + 1)..]) : null;

    private static string? FindUniqueNodeId(DeploymentTarget target, string text)
    {
        var ids = FailureSimulator.FindNodeIds(target, text);
        return ids.Length <= 1
            ? ids.FirstOrDefault()
            : throw new UserError(
                $"'{text}' matches several components of {target.Id}. Use one of these IDs: {string.Join(", ", ids)}"
            );
    }

    private static string FormatQuotedList(IEnumerable<string> texts) => string.Join(", ", texts.Select(t => $"'{t}'"));
}
