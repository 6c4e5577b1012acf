using System.Text.Json;

namespace Spof.Model.Json;

/// <summary>
/// Reads and writes baseline files. They have one finding per line, sorted, so that additions are easy to review.
/// </summary>
public static class BaselineJson
{
    /// <summary>Writes a baseline as UTF-8 JSON that ends with a line feed.</summary>
    public static void Write(Stream stream, Baseline baseline) => SpofJson.WriteDocument(stream, ToDocument(baseline));

    /// <summary>Reads a baseline of this or an earlier version. Returns null for other JSON, such as a scan result.</summary>
    /// <exception cref="JsonException">The text is not valid JSON, lacks a member, or has a later version.</exception>
    public static Baseline? Read(ReadOnlySpan<byte> text)
    {
        if (StoredFormat.FindVersion(text, "baselineVersion"u8) is not { } version)
        {
            return null;
        }

        var current = StoredFormat.Baseline.Migrate(text, version);
        var document = JsonSerializer.Deserialize(current, SpofJson.IndentedOptions.GetJsonTypeInfo<BaselineDocument>())!;
        return FromDocument(document);
    }

    private static BaselineDocument ToDocument(Baseline baseline) =>
        new(
            StoredFormat.Baseline.CurrentVersion.Major,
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
            baseline.WithoutPackages is { } withoutPackages ? ToDocument(withoutPackages) : null,
            baseline.OmitsParts ? true : null,
            baseline.UnreadReasons.IsEmpty ? null : baseline.UnreadReasons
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
            UnreadReasons = document.UnreadReasons ?? [],
            OmitsParts = document.OmitsParts ?? false,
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
    BaselineDocument? WithoutPackages = null,
    bool? OmitsParts = null,
    ImmutableArray<string>? UnreadReasons = null
);
