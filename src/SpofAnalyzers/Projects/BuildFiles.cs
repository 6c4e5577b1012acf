using System.Security.Cryptography;
using System.Text;

namespace SpofAnalyzers.Projects;

/// <summary>Reads the files that the projects of a build exchange. A file system error never fails the build.</summary>
internal static class BuildFiles
{
    private const int HashBytes = 12;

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

    /// <summary>Opens a file for reading, without preventing a build from replacing it.</summary>
    public static FileStream OpenShared(string path) =>
        new(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);

    /// <summary>Returns a text that changes when a file is written, or null if the file does not exist.</summary>
    public static string? GetVersion(string path)
    {
        if (Try(() => new FileInfo(path)) is not { Exists: true } file)
        {
            return null;
        }

        // The time and size of a symbolic link are not those of its target. Linked assemblies come from immutable stores.
        var isLinkedText = file.Attributes.HasFlag(FileAttributes.ReparsePoint) && file.Extension is not (".dll" or ".pdb");
        return isLinkedText ? ComputeHash(ReadText(path) ?? "") : $"{file.LastWriteTimeUtc.Ticks}-{file.Length}";
    }

    /// <summary>Returns a hash of a text that is also a valid file name.</summary>
    public static string ComputeHash(string text)
    {
        using var algorithm = SHA256.Create();
        return BitConverter.ToString(algorithm.ComputeHash(Encoding.UTF8.GetBytes(text)), 0, HashBytes).Replace("-", "");
    }

    /// <summary>Returns the matching files of a folder in ordinal order; none if the folder cannot be read.</summary>
    public static IEnumerable<string> FindFiles(
        string folder,
        string pattern,
        SearchOption option = SearchOption.TopDirectoryOnly
    ) => (Try(() => Directory.GetFiles(folder, pattern, option)) ?? []).OrderBy(path => path, StringComparer.Ordinal);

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
