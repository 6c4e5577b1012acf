using System.Text.Json;
using Spof.Text;

namespace Spof.Reporting;

/// <summary>Writes SARIF locations, with paths relative to the repository root.</summary>
internal sealed class SarifLocationWriter(Utf8JsonWriter json, SarifOptions options)
{
    /// <summary>The <c>uriBaseId</c> of all paths.</summary>
    public const string RootUriBaseId = "SRCROOT";

    private readonly Dictionary<string, IReadOnlyList<string>> _lineHashes = new(StringComparer.Ordinal);

    /// <summary>Writes the <c>physicalLocation</c> property.</summary>
    /// <param name="at">The location.</param>
    /// <param name="text">The source snippet at the location; null if it is unknown.</param>
    public void Write(SourcePosition at, string? text)
    {
        at = at.ToRepositoryRelative(options.PathPrefix);
        json.WriteStartObject("physicalLocation");
        json.WriteStartObject("artifactLocation");
        json.WriteString("uri", string.Join('/', at.Path.Split('/').Select(Uri.EscapeDataString)));
        json.WriteString("uriBaseId", RootUriBaseId);
        json.WriteEndObject();
        json.WriteStartObject("region");
        json.WriteNumber("startLine", at.Line);
        json.WriteNumber("startColumn", at.Column);
        json.WriteNumber("endLine", at.Line);
        json.WriteNumber("endColumn", at.Column + Math.Max(1, text?.Length ?? 1));
        if (text is not null)
        {
            json.WriteMessage("snippet", SafeText.MakeSafe(text, 1000));
        }

        json.WriteEndObject();
        json.WriteEndObject();
    }

    /// <summary>Returns the code scanning fingerprint of a line, or null if the file cannot be read.</summary>
    public string? GetLineHash(SourcePosition at)
    {
        var hashes = _lineHashes.GetOrAdd(at.Path, _ =>
            options.ReadFile?.Invoke(at.Path) is { } text ? LineHashes.HashLines(text) : []
        );
        return at.Line >= 1 && at.Line <= hashes.Count ? hashes[at.Line - 1] : null;
    }
}
