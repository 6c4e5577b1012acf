namespace Spof.Manifests.Compose;

/// <summary>
/// Finds Compose files in one folder that belong together although Compose does not merge them by default: a script starts them
/// together, or one references a service of the other. Such files form one project and share its network. Files that define the
/// same service are alternatives and are never combined.
/// </summary>
internal static class ComposeSiblingFinder
{
    /// <summary>Returns the files that belong to the same project as <paramref name="start"/>, excluding that file.</summary>
    /// <param name="start">The file to start from.</param>
    /// <param name="others">The other files in the folder, in order of preference.</param>
    /// <param name="isBase">
    /// Whether Compose loads <paramref name="start"/> by default. If so, a file that only depends on it is a variant, not a
    /// sibling.
    /// </param>
    /// <param name="commands">The script commands that start Compose files.</param>
    public static List<ComposeFragment> FindSiblings(
        ComposeFragment start,
        IReadOnlyList<ComposeFragment> others,
        bool isBase,
        ComposeCommandIndex commands
    )
    {
        var projectFragments = new List<ComposeFragment> { start };
        while (others.FirstOrDefault(IsSibling) is { } next)
        {
            projectFragments.Add(next);
        }

        return projectFragments[1..];

        bool IsSibling(ComposeFragment candidate)
        {
            if (projectFragments.Contains(candidate) || projectFragments.Exists(t => t.IsAlternativeOf(candidate)))
            {
                return false;
            }

            return projectFragments.Exists(member => BelongsWith(member, candidate));
        }

        bool BelongsWith(ComposeFragment member, ComposeFragment candidate) =>
            member.DependsOn(candidate)
            || (!isBase && candidate.DependsOn(member))
            || commands.AreStartedTogether(member.Files[0], candidate.Files[0]);
    }
}
