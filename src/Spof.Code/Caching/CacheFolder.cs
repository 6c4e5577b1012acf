using System.Text.RegularExpressions;

namespace Spof.Code.Caching;

/// <summary>Creates and cleans up the cache folder.</summary>
internal static partial class CacheFolder
{
    private static readonly TimeSpan RetentionPeriod = TimeSpan.FromDays(30);

    private const long MaxTotalBytes = 512 * 1024 * 1024;

    /// <summary>Most entries are small, so the size limit alone would allow more than a scan can list quickly.</summary>
    private const int MaxEntryCount = 20_000;

    /// <summary>Matches entries and their temporary files. The user can choose a folder that has other files.</summary>
    [GeneratedRegex(@"^[0-9a-f]{64}\.\w+\.json")]
    private static partial Regex EntryNameRegex { get; }

    /// <summary>Creates the folder. On Unix, only its owner has access, because entries contain lines of source code.</summary>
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

    /// <summary>Restarts the retention period of an entry, if the folder is writable.</summary>
    public static void MarkUsed(string path) => IgnoreFileErrors(() => File.SetLastWriteTimeUtc(path, DateTime.UtcNow));

    /// <summary>Deletes the entries that are too old, and the oldest ones that exceed a limit. Errors are ignored.</summary>
    public static void DeleteExpiredEntries(string folder) =>
        IgnoreFileErrors(() =>
        {
            var oldest = DateTime.UtcNow - RetentionPeriod;
            var files = new DirectoryInfo(folder).EnumerateFiles().Where(file => EntryNameRegex.IsMatch(file.Name));
            var totalBytes = 0L;
            foreach (var (index, file) in files.OrderByDescending(f => f.LastWriteTimeUtc).Index())
            {
                totalBytes += file.Length;
                if (file.LastWriteTimeUtc < oldest || totalBytes > MaxTotalBytes || index >= MaxEntryCount)
                {
                    file.Delete();
                }
            }
        });

    private static void IgnoreFileErrors(Action action)
    {
        try
        {
            action();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The folder can be read-only, and another scan can delete its entries.
        }
    }
}
