using System.Collections.Immutable;
using Spof.Analysis;

namespace Spof.Tool.Commands;

/// <summary>Finds nodes by what users call them: id, alias, name, or a unique tail of an id.</summary>
internal static class NodeSearch
{
    /// <summary>All wanted nodes; empty when the target lacks one of them.</summary>
    /// <exception cref="UserError">A text fits several nodes of the target.</exception>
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

    /// <summary>What is wrong when no target has all wanted nodes: some are in none, or each is in another one.</summary>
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

    /// <summary>What is wrong when no target that has the nodes knows all wanted fixes.</summary>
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

    /// <summary>Splits <c>web=1</c>; null for a text without a number of instances.</summary>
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
