using System.Text.Json;

namespace Spof.Model.Json;

/// <summary>A baseline as a file of the repository: one finding a line, sorted, so that a review shows what was added to it.</summary>
public static class BaselineJson
{
    private const int Version = 1;

    /// <summary>Writes UTF-8, ending with a line feed.</summary>
    public static void Write(Stream stream, Baseline baseline) =>
        SpofJson.WriteDocument(stream, new BaselineDocument(Version, baseline.Findings, baseline.EntryPoints, baseline.Broken));

    /// <summary>Reads what <see cref="Write"/> wrote; null for other JSON, such as the result of a scan.</summary>
    /// <exception cref="JsonException">The text is no JSON, lacks a member, or has another version.</exception>
    public static Baseline? Read(ReadOnlySpan<byte> text)
    {
        var reader = new Utf8JsonReader(text);
        if (
            !reader.Read()
            || !reader.Read()
            || reader.TokenType != JsonTokenType.PropertyName
            || !reader.ValueTextEquals("baselineVersion"u8)
        )
        {
            return null;
        }

        var document = JsonSerializer.Deserialize(text, SpofJson.Options.TypeInfo<BaselineDocument>())!;
        return document.BaselineVersion != Version
                ? throw new JsonException($"It has version {document.BaselineVersion}; this version of the tool reads {Version}.")
            : document.Findings.Any(f =>
                f is not { Fingerprint: not null, RuleId: not null, NodeId: not null, NodeName: not null }
            ) || document.EntryPoints.Any(e => e is not { Id: not null, Name: not null, TargetId: not null })
                ? throw new JsonException("An entry is missing a required member.")
            : new(document.Findings, document.EntryPoints, document.Broken);
    }
}

internal sealed record BaselineDocument(
    int BaselineVersion,
    ImmutableArray<KnownFinding> Findings,
    ImmutableArray<KnownEntryPoint> EntryPoints,
    ImmutableArray<string> Broken
);
