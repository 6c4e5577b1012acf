namespace Spof.Manifests.Compose;

/// <summary>
/// Finds Compose files in one folder that belong together although Compose does not merge them by default: a script starts them
/// together, or one references a service of the other. Such files form one project and share its network. Files that define the
/// same service are alternatives and are never combined.
/// </summary>
internal static class ComposeSiblings
{
    /// <summary>Returns the files that belong to the same project as <paramref name="start"/>, excluding that file.</summary>
    /// <param name="start">The file to start from.</param>
    /// <param name="others">The other files in the folder, in order of preference.</param>
    /// <param name="isBase">
    /// Whether Compose loads <paramref name="start"/> by default. If so, a file that only depends on it is a variant, not a
    /// sibling.
    /// </param>
    /// <param name="commands">The script commands that start Compose files.</param>
    public static List<ComposePiece> FilesReadTogether(
        ComposePiece start,
        IReadOnlyList<ComposePiece> others,
        bool isBase,
        ComposeCommands commands
    )
    {
        var together = new List<ComposePiece> { start };
        while (others.FirstOrDefault(Belongs) is { } next)
        {
            together.Add(next);
        }

        return together[1..];

        bool Belongs(ComposePiece piece) =>
            !together.Contains(piece)
            && !together.Exists(t => t.IsAlternativeOf(piece))
            && together.Exists(t =>
                t.Needs(piece) || (!isBase && piece.Needs(t)) || commands.StartTogether(t.Files[0], piece.Files[0])
            );
    }
}
