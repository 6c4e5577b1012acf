using System.Text.Json;
using Spof.Text;

namespace Spof.Reporting;

/// <summary>Writes places of scanned files, as paths from the root of the repository.</summary>
internal sealed class SarifPlaces(Utf8JsonWriter json, SarifOptions options)
{
    /// <summary>Name of the base of all paths.</summary>
    public const string Root = "SRCROOT";

    private readonly Dictionary<string, IReadOnlyList<string>> _lineHashes = new(StringComparer.Ordinal);

    /// <param name="at">The place.</param>
    /// <param name="text">The short text that stands there; null when it is not known.</param>
    public void Write(SourcePosition at, string? text)
    {
        at = at.FromRoot(options.PathPrefix);
        json.WriteStartObject("physicalLocation");
        json.WriteStartObject("artifactLocation");
        json.WriteString("uri", string.Join('/', at.Path.Split('/').Select(Uri.EscapeDataString)));
        json.WriteString("uriBaseId", Root);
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

    /// <summary>The fingerprint of the line for code scanning; null when the file cannot be read.</summary>
    public string? LineHash(SourcePosition at)
    {
        var hashes = _lineHashes.GetOrAdd(at.Path, _ =>
            options.ReadFile?.Invoke(at.Path) is { } text ? LineHashes.HashLines(text) : []
        );
        return at.Line >= 1 && at.Line <= hashes.Count ? hashes[at.Line - 1] : null;
    }
}
