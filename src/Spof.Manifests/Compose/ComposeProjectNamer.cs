using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.EnvFiles;

namespace Spof.Manifests.Compose;

/// <summary>
/// Assigns unique names to Compose projects. A name comes from <c>name:</c>, or else from the folder relative to the root, or
/// else from the name of the checkout. A variant appends <c>@variant</c>.
/// </summary>
internal static partial class ComposeProjectNamer
{
    public static IEnumerable<(ComposeGroup Group, string Name)> AssignNames(
        IReadOnlyList<ComposeGroup> groups,
        string checkoutName,
        IEnumerable<string> storedIds
    )
    {
        var systemName = FindStoredName(groups, checkoutName, storedIds) ?? checkoutName;
        var taken = new HashSet<string>(StringComparer.Ordinal);
        foreach (var group in groups)
        {
            var byFolder = group.Folder.Length == 0 ? systemName : group.Folder;
            var suffix = group.Variant is null ? "" : "@" + group.Variant;
            var declared = GetDeclaredName(group);
            var name = (declared ?? byFolder) + suffix;
            if (taken.Contains(name) && declared is not null)
            {
                name = $"{declared}@{byFolder}{suffix}";
            }

            yield return (group, ReserveUniqueName(name, taken));
        }
    }

    /// <summary>
    /// Returns the name by which stored IDs refer to the project in the root. They may come from a checkout with another name,
    /// and keep matching if the project keeps that name.
    /// </summary>
    private static string? FindStoredName(
        IReadOnlyList<ComposeGroup> groups,
        string checkoutName,
        IEnumerable<string> storedIds
    ) =>
        storedIds
            .Select(id => GetProjectNameRegex().Match(id).Groups[1].Value)
            .Except(["", ".", .. groups.Select(group => GetDeclaredName(group) ?? group.Folder.Split('/')[0])])
            .OrderByDescending(name => name == checkoutName)
            .FirstOrDefault();

    [GeneratedRegex("^(?:compose:|domain:host/)([^/@~*]+)(?:$|[/@])")]
    private static partial Regex GetProjectNameRegex();

    private static string ReserveUniqueName(string name, HashSet<string> taken)
    {
        var uniqueName = name;
        for (var i = 2; !taken.Add(uniqueName); i++)
        {
            uniqueName = $"{name}~{i}";
        }

        return uniqueName;
    }

    private static string? GetDeclaredName(ComposeGroup group)
    {
        if (group.Document.Root["name"] is not { Text: { Length: > 0 } text } node)
        {
            return null;
        }

        var expanded = VariableInterpolator.Expand(text, n => group.Variables.Find(n, RepositoryPath.GetFolder(node.At.Path)));
        return expanded.IsKnown && expanded.Text.Length > 0 ? expanded.Text : null;
    }
}
