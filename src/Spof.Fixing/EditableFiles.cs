using System.Text;
using System.Text.RegularExpressions;
using System.Text.Unicode;
using Spof.Files;
using Spof.Shared;

namespace Spof.Fixing;

/// <summary>Reads the files that fixes change, and decides whether they may be changed. Paths are relative to the scanned folder.</summary>
/// <param name="root">The repository and the scanned folder.</param>
/// <param name="ignored">The files that Git ignores.</param>
internal sealed partial class EditableFiles(ScanRoot root, IgnoredFiles ignored)
{
    private const int HeaderLength = 600;

    private static readonly string[] ForeignFolderNames =
    [
        "vendor",
        ".terraform",
        ".terragrunt-cache",
        ".external_modules",
        "cdk.out",
        "obj",
    ];

    private readonly Dictionary<string, byte[]?> _contentsByPath = [];
    private readonly Dictionary<string, string?> _textsByPath = [];

    public string GetFullPath(string path) => Path.GetFullPath(path, root.Folder);

    /// <summary>Returns the path of a file without symbolic links; null if it is outside the root.</summary>
    public string? GetRealPath(string path) => root.Resolve(GetFullPath(path));

    /// <summary>Returns the text that a file had when it was first read; null if it is outside the root or cannot be read.</summary>
    /// <remarks>The byte order mark of UTF-8 is a character of the text, so that it is written back.</remarks>
    public string? Read(string path) => _textsByPath.GetOrAdd(path, _ => Decode(GetContent(path)));

    /// <summary>Returns true if the file on disk is still the one to which a change applies.</summary>
    public bool IsAsRead(FileChange change) =>
        change.IsNewFile
            ? !Path.Exists(GetFullPath(change.Path))
            : ReadCurrentContent(change.Path) is { } bytes && bytes.SequenceEqual(Encoding.UTF8.GetBytes(change.Before));

    /// <summary>Returns why a file must not be changed; null if it can be.</summary>
    /// <param name="change">The change.</param>
    /// <param name="isForPatch">True if the change is only printed, so that it can be applied to another copy.</param>
    public Refusal? FindRefusal(FileChange change, bool isForPatch)
    {
        var problem = GetRealPath(change.Path) switch
        {
            null => "is outside the repository root",
            _ when change.Path.Any(c => char.IsControl(c) || c == '"') => "has a name that cannot be shown",
            var real when IsForeign(root.GetRelativePath(real)) => "is vendored or generated",
            _ when ignored.Contains(change.Path) => "is ignored by Git",
            _ when GetGeneratedMarkerRegex().IsMatch(change.Before.AsSpan(0, Math.Min(HeaderLength, change.Before.Length))) =>
                "is generated",
            _ when change.IsNewFile => IsAsRead(change) ? null : "exists, but is not part of its project",
            _ when !Utf8.IsValid(GetContent(change.Path)) =>
                "is not UTF-8, so the edit could damage its other text. Save it as UTF-8",
            var real when !isForPatch && IsReadOnly(real) => "is read-only",
            _ => null,
        };
        return problem is null ? null : new($"The file to change {problem}.", new(change.Path, 1));
    }

    /// <summary>Returns true for a path in a folder of vendored or generated files.</summary>
    public static bool IsForeign(string path) => path.Split('/').Any(ForeignFolderNames.Contains);

    private static bool IsReadOnly(string path) =>
        OperatingSystem.IsWindows() ? new FileInfo(path).IsReadOnly : !File.GetUnixFileMode(path).HasFlag(UnixFileMode.UserWrite);

    /// <summary>Matches the comments of generators, the header of <c>helm template</c>, and the metadata of <c>bicep build</c>.</summary>
    [GeneratedRegex(
        """^\W?\s*(#|//|/?\*|<!--).*(auto-?generated|\bgenerated (by|from|with|file)|do not (edit|modify))|^# Source: \S+/templates/|"_generator"\s*:""",
        RegexOptions.IgnoreCase | RegexOptions.Multiline
    )]
    private static partial Regex GetGeneratedMarkerRegex();

    private static string? Decode(byte[]? content) =>
        content switch
        {
            null => null,
            _ when Utf8.IsValid(content) => Encoding.UTF8.GetString(content),
            _ => RegularFile.ReadText(new MemoryStream(content)),
        };

    private byte[]? GetContent(string path)
    {
        if (!_contentsByPath.TryGetValue(path, out var content))
        {
            _contentsByPath[path] = content = ReadCurrentContent(path);
        }

        return content;
    }

    private byte[]? ReadCurrentContent(string path)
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
            return bytes;
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
