using System.Text.Json;
using System.Xml;

namespace Spof.Files;

/// <summary>Describes why a file could not be read, without the absolute paths that exception messages contain.</summary>
internal static class FileReadErrors
{
    /// <summary>Returns true for exceptions that an unreadable or malformed file causes. Any other exception is a bug.</summary>
    public static bool IsCausedByInput(Exception exception) =>
        exception is IOException or UnauthorizedAccessException or XmlException or JsonException or InvalidDataException;

    public static string Describe(Exception exception) =>
        exception switch
        {
            FileNotFoundException or DirectoryNotFoundException => "it does not exist",
            UnauthorizedAccessException => "access is denied",
            PathTooLongException => "the path is too long",
            XmlException e => "not well-formed XML (" + e.Message.TrimEnd('.') + ")",
            JsonException => "not valid JSON",
            InvalidDataException e => e.Message.TrimEnd('.'),
            IOException => "it cannot be opened",
            _ => exception.GetType().Name,
        };
}
