using Spof.Manifests.Containers;
using Spof.Manifests.EnvFiles;

namespace Spof.Manifests.Compose;

/// <summary>
/// Assigns unique names to Compose projects. A name comes from <c>name:</c>, or else from the folder relative to the root, or
/// else from the system name. A variant appends <c>@variant</c>.
/// </summary>
internal static class ComposeProjectNamer
{
    public static IEnumerable<(ComposeGroup Group, string Name)> AssignNames(
        IReadOnlyList<ComposeGroup> groups,
        string systemName
    )
    {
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
