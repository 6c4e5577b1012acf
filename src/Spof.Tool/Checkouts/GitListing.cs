using Spof.Files;

namespace Spof.Tool.Checkouts;

/// <summary>What Git says of the paths of one repository, without those inside its submodules. All paths are full paths.</summary>
internal sealed class GitListing(string repository)
{
    /// <summary>The mode with which Git marks the commit of another repository.</summary>
    private const string GitlinkMode = "160000";

    public string Repository { get; } = repository;

    /// <summary>The ignored files and folders.</summary>
    public HashSet<string> Ignored { get; } = new(ScanRoot.PathComparer);

    /// <summary>The deployment and project files that are not ignored, except those in <see cref="UntrackedFolders"/>.</summary>
    public List<string> Files { get; } = [];

    /// <summary>The folders that are not ignored, and whose content Git does not list.</summary>
    public List<string> UntrackedFolders { get; } = [];

    /// <summary>The inputs that a sparse checkout leaves out.</summary>
    public List<string> SparseFiles { get; } = [];

    /// <summary>The commit that the repository records for each repository inside it.</summary>
    public Dictionary<string, string> Gitlinks { get; } = new(ScanRoot.PathComparer);

    /// <summary>The message with which Git has refused the repository; null if it has not, or is not installed.</summary>
    public string? Refusal { get; private init; }

    /// <summary>Lists a repository. Without an answer from Git, only its ignore files are known.</summary>
    /// <param name="repository">The full path of a folder that contains <c>.git</c>.</param>
    public static GitListing Read(string repository)
    {
        string[] list = ["ls-files", "-z", "--others", "--exclude-standard", "--directory"];
        try
        {
            var listedIgnored = Task.Run(() => Git.Run(repository, [.. list, "--ignored"]));
            var listed = Git.Run(repository, out var error, [.. list, "--stage", "-t"]);
            return listed is not null && listedIgnored.GetAwaiter().GetResult() is { } ignored
                ? Parse(repository, listed, ignored)
                : ReadIgnoreFiles(repository, error);
        }
        catch (UserError)
        {
            return ReadIgnoreFiles(repository, refusal: null);
        }
    }

    private static GitListing ReadIgnoreFiles(string repository, string? refusal)
    {
        var listing = new GitListing(repository) { Refusal = refusal, UntrackedFolders = { repository } };
        listing.Ignored.UnionWith(IgnoreFiles.ListMatches(repository));
        return listing;
    }

    private static GitListing Parse(string repository, string listed, string ignored)
    {
        var listing = new GitListing(repository);
        listing.Ignored.UnionWith(ignored.Split('\0', StringSplitOptions.RemoveEmptyEntries).Select(GetFullPath));

        // An entry is "? <path>" if it is untracked, and "<tag> <mode> <object id> <stage>\t<path>" otherwise.
        foreach (var entry in listed.Split('\0', StringSplitOptions.RemoveEmptyEntries))
        {
            var path = entry[0] == '?' ? entry[2..] : entry[(entry.IndexOf('\t', StringComparison.Ordinal) + 1)..];
            if (path.EndsWith('/'))
            {
                listing.UntrackedFolders.Add(GetFullPath(path));
            }
            else if (entry[0] != '?' && entry.AsSpan(2).StartsWith(GitlinkMode, StringComparison.Ordinal))
            {
                listing.Gitlinks[GetFullPath(path)] = entry.Split(' ')[2];
            }
            else if (entry[0] == 'S' && InputFileNames.IsInput(path) && !Path.Exists(GetFullPath(path)))
            {
                listing.SparseFiles.Add(GetFullPath(path));
            }
            else if (InputFileNames.IsDeploymentOrProject(path))
            {
                listing.Files.Add(GetFullPath(path));
            }
        }

        return listing;

        string GetFullPath(string path) => Path.GetFullPath(path.TrimEnd('/'), repository);
    }
}
