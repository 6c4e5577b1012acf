namespace Spof.Tool.Baselines;

/// <summary>Finds the commit that the working tree changes, if the user names none.</summary>
internal static class PreviousCommit
{
    private static readonly string[] DefaultBranches = ["origin/HEAD", "origin/main", "origin/master", "main", "master"];

    /// <summary>
    /// Returns where the branch left the default branch; on that branch, <c>HEAD</c> if files are edited, or else its parent.
    /// Returns null unless that commit is later than the last edit of a tracked file.
    /// </summary>
    /// <param name="root">The root of the repository.</param>
    /// <param name="file">The path of the file.</param>
    public static string? FindAfter(string root, string file)
    {
        var path = Path.GetFullPath(file);
        if (
            Git.GetHeadCommit(root) is not { } head
            || Ask("rev-list", "-1", head, "--", path) is not { } lastEdit
            || IsEdited(path)
        )
        {
            return null;
        }

        var fork = DefaultBranches.Select(branch => Ask("merge-base", head, branch)).FirstOrDefault(commit => commit is not null);
        var previous =
            fork is not null && fork != head ? fork
            : IsEdited(root) ? head
            : Ask("rev-parse", "--verify", "--quiet", $"{head}^");
        return previous is not null && previous != lastEdit && Ask("merge-base", lastEdit, previous) == lastEdit
            ? previous
            : null;

        // To compare a file, Git would run the filters that its configuration names.
        bool IsEdited(string part) =>
            Ask("config", "--get-regexp", @"^filter\.") is null
            && Ask("status", "--porcelain", "--untracked-files=no", "--ignore-submodules", "--", part) is not null;

        string? Ask(params string[] arguments) => Git.Run(root, arguments)?.Trim() is [_, ..] answer ? answer : null;
    }
}
