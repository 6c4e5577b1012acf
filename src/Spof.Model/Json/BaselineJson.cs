using System.Text.Json;

namespace Spof.Model.Json;

/// <summary>
/// Reads and writes baseline files. They have one finding per line, sorted, so that additions are easy to review.
/// </summary>
public static class BaselineJson
{
    private const int Version = 2;

    /// <summary>Writes a baseline as UTF-8 JSON that ends with a line feed.</summary>
    public static void Write(Stream stream, Baseline baseline) => SpofJson.WriteDocument(stream, ToDocument(baseline));

    /// <summary>Reads a baseline. Returns null for other JSON, such as a scan result.</summary>
    /// <exception cref="JsonException">The text is not valid JSON, lacks a member, or has another version.</exception>
    public static Baseline? Read(ReadOnlySpan<byte> text)
    {
        var reader = new Utf8JsonReader(text);
        // The first token opens the object, and the second is the name of its first member.
        var startsWithVersion =
            reader.Read()
            && reader.Read()
            && reader.TokenType == JsonTokenType.PropertyName
            && reader.ValueTextEquals("baselineVersion"u8);
        if (!startsWithVersion)
        {
            return null;
        }

        var hasSupportedVersion =
            reader.Read()
            && reader.TokenType == JsonTokenType.Number
            && reader.TryGetInt32(out var version)
            && version == Version;
        if (!hasSupportedVersion)
        {
            throw new JsonException(
                $"This version of the tool reads baselines of version {Version}. Run 'spof baseline create' again."
            );
        }

        var document = JsonSerializer.Deserialize(text, SpofJson.IndentedOptions.GetJsonTypeInfo<BaselineDocument>())!;
        return FromDocument(document);
    }

    private static BaselineDocument ToDocument(Baseline baseline) =>
        new(
            Version,
            baseline.Findings,
            baseline.EntryPoints,
            baseline.Targets,
            baseline.Components,
            baseline.Unresolved,
            baseline.Broken,
            baseline.Unread,
            baseline.Gaps,
            baseline.UnreadHashes,
            baseline.RetryingClients,
            baseline.Packages.Found,
            baseline.Packages.Missing,
            baseline.WithoutPackages is { } withoutPackages ? ToDocument(withoutPackages) : null
        );

    private static Baseline FromDocument(BaselineDocument document) =>
        new(
            document.Findings,
            document.EntryPoints,
            document.Targets,
            document.Components,
            document.Unresolved,
            document.Broken,
            document.Unread
        )
        {
            Gaps = document.Gaps ?? [],
            RetryingClients = document.RetryingClients ?? [],
            UnreadHashes = document.UnreadHashes,
            Packages = new(document.FoundPackages ?? [], document.MissingPackages ?? []),
            WithoutPackages = document.WithoutPackages is { } withoutPackages ? FromDocument(withoutPackages) : null,
        };
}

internal sealed record BaselineDocument(
    int BaselineVersion,
    ImmutableArray<BaselineFinding> Findings,
    ImmutableArray<BaselineEntryPoint> EntryPoints,
    ImmutableArray<BaselineTarget> Targets,
    ImmutableArray<BaselineComponent> Components,
    ImmutableArray<BaselineAddress> Unresolved,
    ImmutableArray<string> Broken,
    ImmutableArray<string> Unread,
    ImmutableArray<string>? Gaps = null,
    ImmutableArray<string>? UnreadHashes = null,
    ImmutableArray<string>? RetryingClients = null,
    ImmutableArray<string>? FoundPackages = null,
    ImmutableArray<ProjectPackages>? MissingPackages = null,
    BaselineDocument? WithoutPackages = null
);
