using Spof.Model;

namespace Spof.Files;

/// <summary>
/// Decides which file a path means if its letter case differs. Such a path works on Windows and macOS, so a scan follows it on
/// every system.
/// </summary>
internal static class PathCase
{
    /// <summary>Indexes the existing paths or names for <see cref="Match"/>.</summary>
    public static ILookup<string, string> CreateIndex(IEnumerable<string> existing) =>
        existing.Distinct(StringComparer.Ordinal).ToLookup(path => path, StringComparer.OrdinalIgnoreCase);

    /// <summary>Returns the only existing path that is equal apart from case, or else the path as written.</summary>
    public static string Match(ILookup<string, string> index, string written) =>
        index[written].ToList() is [var only] ? only : written;

    /// <summary>Creates the note for a reference that was followed although its case differs.</summary>
    /// <param name="at">The position of the reference.</param>
    /// <param name="existing">The path that was read, relative to the scanned folder.</param>
    public static Gap CreateNote(SourcePosition at, string existing) =>
        new(
            at,
            $"The path differs only in case from '{existing}', which is read instead. On Linux, other tools do not find it.",
            GapKind.Note
        );
}
