using System.Collections.Immutable;
using Spof.Analysis;

namespace Spof.Tool.Commands;

/// <summary>Looks up nodes by ID, alias, name, or a unique suffix of an ID.</summary>
internal static class NodeSearch
{
    /// <summary>Returns all requested nodes, or an empty array if the target lacks any of them.</summary>
    /// <exception cref="UserError">A name matches several nodes of the target.</exception>
    public static ImmutableArray<WantedLoss> FindAll(DeploymentTarget target, IEnumerable<string> wanted)
    {
        var nodes = ImmutableArray.CreateBuilder<WantedLoss>();
        foreach (var text in wanted)
        {
            if (Find(target, text) is { } whole)
            {
                nodes.Add(new WantedLoss(whole, text));
            }
            else if (Split(text) is var (name, instances) && Find(target, name) is { } part)
            {
                nodes.Add(new WantedLoss(part, name, instances));
            }
            else
            {
                return [];
            }
        }

        return nodes.ToImmutable();
    }

    /// <summary>Creates the error for requested nodes that are unknown or that belong to different targets.</summary>
    public static UserError NotFound(IReadOnlyList<DeploymentTarget> targets, IReadOnlyList<string> wanted)
    {
        var unknown = wanted
            .Where(w => targets.All(t => WhatIf.Find(t, w).IsEmpty))
            .Select(w => Split(w)?.Name ?? w)
            .Where(name => targets.All(t => WhatIf.Find(t, name).IsEmpty))
            .ToArray();
        if (unknown.Length == 0)
        {
            return new UserError($"No single target contains all of {Quoted(wanted)}.");
        }

        var suggestion = NodeNames.DidYouMean([.. targets.SelectMany(NamedNode.AllInTarget)], unknown);
        var end = suggestion.EndsWith('?') ? "" : ".";
        return new UserError($"No component is named {Quoted(unknown)}{suggestion}{end}{PathOptions.SuggestFolder(unknown)}");
    }

    /// <summary>Creates the error for requested fixes that no target with the failed nodes supports.</summary>
    public static UserError NoFix(
        SystemModel system,
        IReadOnlyList<DeploymentTarget> targets,
        IReadOnlyList<string> lost,
        IReadOnlyList<string> wanted
    )
    {
        var known = targets.SelectMany(t => WhatIf.FixesFor(system, t, FindAll(t, lost).Select(n => n.Id))).Distinct().ToArray();
        return new UserError(
            $"No target supports all of the fixes {Quoted(wanted)}. Fixes for the failed components: {(known.Length == 0 ? "none" : string.Join(", ", known))}."
        );
    }

    /// <summary>Splits a text such as <c>web=1</c> into name and instance count. Returns null if it has no count.</summary>
    private static (string Name, string Instances)? Split(string text) =>
        text.LastIndexOf('=') is > 0 and var at ? (text[..at], text[(at + 1)..]) : null;

    private static string? Find(DeploymentTarget target, string text)
    {
        var ids = WhatIf.Find(target, text);
        return ids.Length <= 1
            ? ids.FirstOrDefault()
            : throw new UserError(
                $"'{text}' matches several components of {target.Id}. Use one of these IDs: {string.Join(", ", ids)}"
            );
    }

    private static string Quoted(IEnumerable<string> texts) => string.Join(", ", texts.Select(t => $"'{t}'"));
}
