using System.Text.Json;

namespace Spof.Model.Json;

/// <summary>
/// Stores the inner steps of a program's call paths once in a JSON result, because most paths share most of their steps.
/// </summary>
internal static class CallPathTable
{
    /// <summary>The length up to which a call path is written in full.</summary>
    private const int MaxInlineLength = 6;

    /// <summary>Moves the inner steps of long call paths to <see cref="CodeProject.CallSites"/>.</summary>
    public static CodeProject Pack(CodeProject project)
    {
        var indexes = new OrderedDictionary<Evidence, int>();
        var packed = MapDependencies(project, use =>
            use.Chain.Length > MaxInlineLength
                ? use with
                {
                    Chain = [use.Chain[0], use.Chain[^1]],
                    Via = [.. use.Chain[1..^1].Select(GetIndex)],
                }
                : use
        );
        return indexes.Count == 0 ? project : packed with { CallSites = [.. indexes.Keys] };

        int GetIndex(Evidence step)
        {
            indexes.TryAdd(step, indexes.Count, out var index);
            return index;
        }
    }

    /// <summary>Reverses <see cref="Pack"/>.</summary>
    /// <exception cref="JsonException">A call path refers to a call site that does not exist.</exception>
    public static CodeProject Unpack(CodeProject project)
    {
        if (project.CallSites is not { } sites)
        {
            return project;
        }

        return MapDependencies(project with { CallSites = null }, use =>
            use is { Chain: [var first, var last], Via: { } via }
                ? use with
                {
                    Chain = [first, .. via.Select(GetStep), last],
                    Via = null,
                }
                : use
        );

        Evidence GetStep(int index) =>
            sites.ElementAtOrDefault(index) ?? throw new JsonException($"Call site {index} does not exist.");
    }

    private static CodeProject MapDependencies(CodeProject project, Func<ProgramEntryDependency, ProgramEntryDependency> map) =>
        project with
        {
            Entries = [.. project.Entries.Select(entry => entry with { Needs = [.. entry.Needs.Select(map)] })],
        };
}
