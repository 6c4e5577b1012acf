using System.Text;
using Microsoft.CodeAnalysis.Text;

namespace Spof.Code.Sources;

/// <summary>Reads source files and detects database migrations.</summary>
internal static class SourceFileReader
{
    /// <summary>The maximum file size. Handwritten source files are far smaller.</summary>
    private const long MaxBytes = 8 * 1024 * 1024;

    /// <summary>The number of leading characters that are searched for migration markers.</summary>
    private const int HeaderLength = 4096;

    /// <summary>Reads the text of a file.</summary>
    /// <exception cref="IOException">The file cannot be opened.</exception>
    /// <exception cref="InvalidDataException">The file is too large or binary.</exception>
    public static SourceText Read(string path)
    {
        using var stream = RegularFile.OpenRead(path);
        if (stream.Length > MaxBytes)
        {
            throw new InvalidDataException("it is larger than 8 MB");
        }

        // SourceText.From(Stream) would also compute a checksum, which only debuggers need.
        var text = RegularFile.ReadText(stream);
        return text.Contains("\0\0", StringComparison.Ordinal)
            ? throw new InvalidDataException("it is binary")
            : SourceText.From(text, Encoding.UTF8);
    }

    /// <summary>
    /// Returns true if the name or header of a file identifies a database migration, which no other code depends on and can be
    /// skipped. The folder name is not enough, because a <c>Migrations</c> folder may also contain application code.
    /// </summary>
    /// <param name="path">The full path of the file.</param>
    /// <param name="relative">The path relative to the scanned folder, with either kind of slash.</param>
    /// <exception cref="IOException">The file cannot be opened.</exception>
    public static bool IsMigration(string path, string relative)
    {
        if (relative.EndsWith("ModelSnapshot.cs", StringComparison.OrdinalIgnoreCase))
        {
            return true;
        }

        if (!IsInMigrationsFolder(relative))
        {
            return false;
        }

        using var reader = RegularFile.OpenText(path);
        var buffer = new char[HeaderLength];
        var header = buffer.AsSpan(0, reader.ReadBlock(buffer));
        return header.Contains("EntityFrameworkCore.Migrations", StringComparison.Ordinal)
            || header.Contains("Data.Entity.Migrations", StringComparison.Ordinal)
            || header.Contains("FluentMigrator", StringComparison.Ordinal);
    }

    private static bool IsInMigrationsFolder(string path)
    {
        foreach (var segment in path.AsSpan().SplitAny('/', '\\'))
        {
            if (path.AsSpan(segment).Equals("Migrations", StringComparison.OrdinalIgnoreCase))
            {
                return true;
            }
        }

        return false;
    }
}
