namespace SpofAnalyzers.Projects;

/// <summary>Reads and writes the files that the projects of a build exchange. A file system error never fails the build.</summary>
internal static class BuildFiles
{
    /// <summary>Returns the result of a file operation, or the default value if a path is invalid or a file is unusable.</summary>
    public static T? Try<T>(Func<T> operation)
    {
        try
        {
            return operation();
        }
        catch (Exception e) when (IsFileError(e))
        {
            return default;
        }
    }

    /// <summary>Runs a file operation. Returns false if a path is invalid or a file is unusable.</summary>
    public static bool Try(Action operation) =>
        Try(() =>
        {
            operation();
            return true;
        });

    /// <summary>Returns the text of a file, or null if it cannot be read.</summary>
    public static string? ReadText(string path) => File.Exists(path) ? Try(() => File.ReadAllText(path)) : null;

    /// <summary>Writes a file and creates its folder. A file that already has the text keeps its timestamp.</summary>
    /// <returns>True if the file now has the text.</returns>
    public static bool WriteIfChanged(string path, string text) =>
        ReadText(path) == text
        || Try(() =>
        {
            Directory.CreateDirectory(Path.GetDirectoryName(path));
            File.WriteAllText(path, text);
        });

    /// <summary>Returns the matching files of a folder in ordinal order; none if the folder cannot be read.</summary>
    public static IEnumerable<string> FindFiles(string folder, string pattern) =>
        (Try(() => Directory.GetFiles(folder, pattern)) ?? []).OrderBy(path => path, StringComparer.Ordinal);

    /// <summary>Returns true if two full paths are equal. MSBuild and editors can differ in the case of a drive letter.</summary>
    public static bool IsSamePath(string path, string other) => path.Equals(other, StringComparison.OrdinalIgnoreCase);

    private static bool IsFileError(Exception exception) =>
        exception
            is IOException
                or UnauthorizedAccessException
                or ArgumentException
                or NotSupportedException
                or BadImageFormatException
                or InvalidDataException;
}
