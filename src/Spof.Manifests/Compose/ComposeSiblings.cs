namespace Spof.Manifests.Compose;

/// <summary>
/// Joins Compose files of one folder that no rule of Compose joins: those that a script starts together, and those of which one calls
/// what the other defines. Started in one folder, they are one project and share its network. Two files that define the same service are
/// alternatives and never joined.
/// </summary>
internal static class ComposeSiblings
{
    /// <param name="start">The file that everything else is added to.</param>
    /// <param name="others">The other files of the folder, those first that are taken first.</param>
    /// <param name="isBase">True when Compose loads <paramref name="start"/> by itself: then a file that only needs it is a variant of it.</param>
    /// <param name="commands">How scripts start the files.</param>
    /// <returns>What belongs to the start, without it.</returns>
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
