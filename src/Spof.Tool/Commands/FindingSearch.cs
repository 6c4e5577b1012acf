using Spof.Analysis;

namespace Spof.Tool.Commands;

/// <summary>Finds findings by what users call them.</summary>
internal static class FindingSearch
{
    private const int ShortestFingerprint = 8;

    /// <summary>The one with a fingerprint that begins so, else all about the node or entry point of that name.</summary>
    /// <exception cref="UserError">There is none, or the digits fit several.</exception>
    public static Finding[] Find(Assessment assessment, string id, NextCommands commands)
    {
        Finding[] found =
            id.Length >= ShortestFingerprint && id.All(Uri.IsHexDigit)
                ? [.. assessment.Findings.Where(f => f.Fingerprint.StartsWith(id, StringComparison.OrdinalIgnoreCase))]
                : [];
        return found.Length > 1
                ? throw new UserError($"'{id}' matches {found.Length} findings. Give more characters of the fingerprint.")
            : found.Length == 1 ? found
            : About(assessment, id, commands);
    }

    /// <summary>A route is called "shop shop.example.com/orders"; one of its words, or the path that a scan shows of it, is enough.</summary>
    private static bool IsCalled(string entryPoint, string name) =>
        entryPoint == name
        || entryPoint.Split(' ').Contains(name)
        || (name.StartsWith('/') && entryPoint.EndsWith(name, StringComparison.Ordinal));

    /// <summary>What is open about a node, or stops an entry point; of the judged targets where there is any.</summary>
    /// <exception cref="UserError">Nothing is called so, or nothing was found about it.</exception>
    private static Finding[] About(Assessment assessment, string name, NextCommands commands)
    {
        var targets = assessment.System.Targets;
        var ids = targets.SelectMany(t => WhatIf.Find(t, name), (t, id) => (Target: (string?)t.Id, Id: id)).ToHashSet();
        var entryPoints = targets
            .SelectMany(
                t =>
                    t.EntryPoints.Where(e =>
                        e.Id == name || e.Routes.Prepend(e.Name).Any(route => route == name || IsCalled(route, name))
                    ),
                (t, e) => (Target: (string?)t.Id, e.Id)
            )
            .ToHashSet();
        Finding[] found =
        [
            .. assessment
                .Findings.Where(f =>
                    f.Level > FindingLevel.None
                    && (
                        ids.Contains((f.TargetId, f.NodeId))
                        || f.NodeName == name
                        || f.Services.Any(s => s.Name == name)
                        || f.Stops.Any(e => entryPoints.Contains((f.TargetId, e)))
                    )
                )
                .OrderBy(f => f.NodeName != name),
        ];
        Finding[] judged = [.. found.Where(f => f.TargetRole == TargetRole.Judged)];
        return judged.Length > 0 ? judged
            : found.Length > 0 ? found
            : entryPoints.Count > 0 ? throw new UserError($"No single point of failure was found for '{name}'.")
            : ids.Count > 0
                ? throw new UserError(
                    $"There are no findings about '{name}'. To see its blast radius, run: {commands.Fail(name)}"
                )
            : throw NodeSearch.NotFound(targets, [name]);
    }
}
