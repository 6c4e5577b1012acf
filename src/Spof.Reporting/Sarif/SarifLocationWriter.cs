using System.Text.Json;
using Spof.Shared;

namespace Spof.Reporting;

/// <summary>Writes SARIF locations, with paths relative to the repository root.</summary>
internal sealed class SarifLocationWriter(Utf8JsonWriter json, SarifOptions options)
{
    /// <summary>The <c>uriBaseId</c> of all paths.</summary>
    public const string RootUriBaseId = "SRCROOT";

    private readonly Dictionary<string, IReadOnlyList<string>> _lineHashes = new(StringComparer.Ordinal);

    /// <summary>Writes the <c>physicalLocation</c> property.</summary>
    /// <param name="position">The location.</param>
    /// <param name="text">The source snippet at the location; null if it is unknown.</param>
    public void Write(SourcePosition position, string? text)
    {
        position = position.ToRepositoryRelative(options.PathPrefix);
        json.WriteStartObject("physicalLocation");
        WriteArtifactLocation(position.Path);
        json.WriteStartObject("region");
        json.WriteNumber("startLine", position.Line);
        json.WriteNumber("startColumn", position.Column);
        json.WriteNumber("endLine", position.Line);
        json.WriteNumber("endColumn", position.Column + Math.Max(1, text?.Length ?? 1));
        if (text is not null)
        {
            json.WriteMessage("snippet", SafeText.MakeSafe(text, 1000));
        }

        json.WriteEndObject();
        json.WriteEndObject();
    }

    /// <summary>Writes an <c>artifactChange</c> object for the replacements in one file.</summary>
    public void WriteArtifactChange(IReadOnlyList<TextReplacement> replacements)
    {
        json.WriteStartObject();
        WriteArtifactLocation(replacements[0].Start.ToRepositoryRelative(options.PathPrefix).Path);
        json.WriteStartArray("replacements");
        foreach (var (start, end, text) in replacements)
        {
            json.WriteStartObject();
            json.WriteStartObject("deletedRegion");
            json.WriteNumber("startLine", start.Line);
            json.WriteNumber("startColumn", start.Column);
            json.WriteNumber("endLine", end.Line);
            json.WriteNumber("endColumn", end.Column);
            json.WriteEndObject();
            json.WriteStartObject("insertedContent");
            json.WriteString("text", text);
            json.WriteEndObject();
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }

    /// <summary>Returns the code scanning fingerprint of a line, or null if the file cannot be read.</summary>
    public string? GetLineHash(SourcePosition position)
    {
        var hashes = _lineHashes.GetOrAdd(position.Path, _ =>
            options.ReadFile?.Invoke(position.Path) is { } text ? LineHashes.HashLines(text) : []
        );
        return position.Line >= 1 && position.Line <= hashes.Count ? hashes[position.Line - 1] : null;
    }

    private void WriteArtifactLocation(string path)
    {
        json.WriteStartObject("artifactLocation");
        json.WriteString("uri", string.Join('/', path.Split('/').Select(Uri.EscapeDataString)));
        json.WriteString("uriBaseId", RootUriBaseId);
        json.WriteEndObject();
    }
}
