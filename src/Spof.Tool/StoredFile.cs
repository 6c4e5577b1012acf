using System.Text;
using Spof.Files;

namespace Spof.Tool;

/// <summary>Reads a baseline or result that the user names. Unlike a scanned file, it may be a pipe.</summary>
internal static class StoredFile
{
    /// <summary>Returns the text as UTF-8 without a byte order mark, whichever encoding the mark of the file specifies.</summary>
    /// <exception cref="UserError">A link leads outside the repository.</exception>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public static byte[] ReadUtf8(string path)
    {
        using var content = new MemoryStream(File.ReadAllBytes(CommandLinePath.Validate(path)));
        return Encoding.UTF8.GetBytes(RegularFile.ReadText(content));
    }
}
