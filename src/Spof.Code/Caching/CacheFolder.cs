namespace Spof.Code.Caching;

/// <summary>The folder in which scans keep what later ones may use.</summary>
internal static class CacheFolder
{
    private static readonly TimeSpan Kept = TimeSpan.FromDays(30);

    /// <summary>Lines of the user's code are for the user alone.</summary>
    public static void Create(string folder)
    {
        if (OperatingSystem.IsWindows())
        {
            Directory.CreateDirectory(folder);
        }
        else
        {
            Directory.CreateDirectory(folder, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        }
    }

    public static void RemoveOld(string folder)
    {
        var oldest = DateTime.UtcNow - Kept;
        var folders = new[] { folder, Path.Join(folder, ProgramWorkCache.Folder) }.Where(Directory.Exists);
        foreach (
            var file in folders
                .SelectMany(f => new DirectoryInfo(f).EnumerateFiles("*.json*"))
                .Where(f => f.LastWriteTimeUtc < oldest)
        )
        {
            file.Delete();
        }
    }
}
