using System.Text;
using System.Text.RegularExpressions;
using Spof.Files;

namespace Spof.Fixing;

/// <summary>Reads and writes the files that fixes change. Paths are relative to the scanned folder.</summary>
/// <param name="root">The repository and the scanned folder.</param>
internal sealed partial class EditableFiles(ScanRoot root)
{
    private const int HeaderLength = 600;

    /// <summary>Strict UTF-8. A byte order mark is kept as a character of the text, so it is written back.</summary>
    private static readonly UTF8Encoding Utf8 = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

    private static readonly string[] ForeignFolderNames =
    [
        "vendor",
        ".terraform",
        ".terragrunt-cache",
        ".external_modules",
        "cdk.out",
        "obj",
    ];

    private readonly Dictionary<string, string?> _textsByPath = [];

    public string GetFullPath(string path) => Path.GetFullPath(path, root.Folder);

    /// <summary>Returns the text that a file had when it was first read; null if it is outside the root or is not UTF-8.</summary>
    public string? Read(string path)
    {
        if (!_textsByPath.TryGetValue(path, out var text))
        {
            _textsByPath[path] = text = ReadCurrentText(path);
        }

        return text;
    }

    /// <summary>Returns why a file must not be changed; null if it can be.</summary>
    /// <param name="change">The change.</param>
    /// <param name="isForPatch">True if the change is only printed, so that it can be applied to another copy.</param>
    public Refusal? FindRefusal(FileChange change, bool isForPatch)
    {
        var problem = root.Resolve(GetFullPath(change.Path)) switch
        {
            null => "is outside the repository root",
            _ when change.Path.Any(c => char.IsControl(c) || c == '"') => "has a name that cannot be shown",
            var real when root.GetRelativePath(real).Split('/').Any(ForeignFolderNames.Contains) => "is vendored or generated",
            _ when GetGeneratedMarkerRegex().IsMatch(change.Before.AsSpan(0, Math.Min(HeaderLength, change.Before.Length))) =>
                "is generated",
            _ when change.IsNewFile => IsAsRead(change) ? null : "exists, but is not part of its project",
            var real when !isForPatch && IsReadOnly(real) => "is read-only",
            _ => null,
        };
        return problem is null ? null : new($"The file to change {problem}.", new(change.Path, 1));
    }

    /// <summary>Writes all files or none. A symbolic link stays a link.</summary>
    /// <exception cref="IOException">A file has changed since it was read, or cannot be written.</exception>
    public void Write(IReadOnlyList<FileChange> changes)
    {
        var realPaths = changes.Select(change => root.Resolve(GetFullPath(change.Path))).ToList();
        foreach (var (change, real) in changes.Zip(realPaths))
        {
            if (real is null || !IsAsRead(change) || realPaths.Count(other => other == real) > 1)
            {
                throw new IOException(
                    $"Nothing was written, because '{change.Path}' has changed since the scan or is edited twice."
                );
            }
        }

        var written = 0;
        try
        {
            for (; written < changes.Count; written++)
            {
                WriteText(realPaths[written]!, changes[written].After);
            }
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            for (var index = 0; index < written; index++)
            {
                if (changes[index].IsNewFile)
                {
                    File.Delete(realPaths[index]!);
                }
                else
                {
                    WriteText(realPaths[index]!, changes[index].Before);
                }
            }

            throw new IOException($"Nothing was written, because '{changes[written].Path}' cannot be written: {problem.Message}");
        }
    }

    private bool IsAsRead(FileChange change) =>
        change.IsNewFile ? !Path.Exists(GetFullPath(change.Path)) : ReadCurrentText(change.Path) == change.Before;

    private static void WriteText(string path, string text)
    {
        using var writer = new AtomicFileWriter(path);
        writer.Stream.Write(Utf8.GetBytes(text));
        writer.Commit();
    }

    private static bool IsReadOnly(string path) =>
        OperatingSystem.IsWindows() ? new FileInfo(path).IsReadOnly : !File.GetUnixFileMode(path).HasFlag(UnixFileMode.UserWrite);

    /// <summary>Matches the comments of generators, the header of <c>helm template</c>, and the metadata of <c>bicep build</c>.</summary>
    [GeneratedRegex(
        """^\W?\s*(#|//|/?\*|<!--).*(auto-?generated|\bgenerated (by|from|with|file)|do not (edit|modify))|^# Source: \S+/templates/|"_generator"\s*:""",
        RegexOptions.IgnoreCase | RegexOptions.Multiline
    )]
    private static partial Regex GetGeneratedMarkerRegex();

    private string? ReadCurrentText(string path)
    {
        var fullPath = GetFullPath(path);
        if (!root.Contains(fullPath) || !File.Exists(fullPath))
        {
            return null;
        }

        try
        {
            using var stream = RegularFile.OpenRead(fullPath);
            var bytes = new byte[stream.Length];
            stream.ReadExactly(bytes);
            return Utf8.GetString(bytes);
        }
        catch (Exception problem) when (problem is DecoderFallbackException or IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
