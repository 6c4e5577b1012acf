using System.Buffers;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Spof.Model.Json.Migrations;

namespace Spof.Model.Json;

/// <summary>
/// A JSON format that users store. It migrates the text of earlier versions, so that the model knows only the current one.
/// </summary>
/// <param name="VersionName">The name of the version in messages.</param>
/// <param name="CurrentVersion">The version that this release writes. Later minor versions only add members.</param>
/// <param name="Migrations">The edits of a document in order, each with the last version that needs it.</param>
internal sealed record StoredFormat(
    string VersionName,
    Version CurrentVersion,
    (Version Last, Action<JsonObject> Apply)[] Migrations
)
{
    private static readonly Version First = new(1, 0);

    /// <summary>The version of the results and fragments that declare version 1, but have no premises.</summary>
    private static readonly Version WithoutPremises = new(0, 0);

    private static readonly (Version, Action<JsonObject>)[] SystemMigrations =
    [
        (WithoutPremises, AddPremisesMigration.Apply),
        (First, AddRuleTraitsMigration.Apply),
    ];

    public static StoredFormat Baseline { get; } =
        new(
            "baseline version",
            new(4, 0),
            [
                (First, AddComponentsMigration.Apply),
                (new(3, 0), OmittedPartsMigration.Apply),
                (new(3, 0), UnreadReasonsMigration.Apply),
            ]
        );

    public static StoredFormat Result { get; } =
        new("schema version", Version.Parse(SpofJson.SchemaVersion), [.. SystemMigrations, (new(1, 1), AddCodesMigration.Apply)]);

    /// <summary>The body of a fragment. Its version is in the header.</summary>
    public static StoredFormat Fragment { get; } =
        new(
            "format version",
            new(FragmentHeader.CurrentFormatVersion, 0),
            [.. SystemMigrations, (new(2, 0), AddCodesMigration.Apply)]
        );

    /// <summary>Returns the text of a member of the root object; null if there is no such member.</summary>
    /// <exception cref="JsonException">The text before the member is not valid JSON.</exception>
    public static string? FindVersion(ReadOnlySpan<byte> json, ReadOnlySpan<byte> member)
    {
        var reader = new Utf8JsonReader(json, isFinalBlock: false, state: default);
        while (reader.Read())
        {
            if (reader is { TokenType: JsonTokenType.PropertyName, CurrentDepth: 1 } && reader.ValueSpan.SequenceEqual(member))
            {
                return reader.Read() ? Encoding.UTF8.GetString(reader.ValueSpan) : null;
            }
        }

        return null;
    }

    /// <summary>Parses a version such as "2" or "1.3".</summary>
    /// <exception cref="JsonException">This release cannot read the version.</exception>
    public Version ParseVersion(string version) =>
        Version.TryParse(version.Contains('.') ? version : $"{version}.0", out var parsed)
        && parsed >= First
        && parsed.Major <= CurrentVersion.Major
            ? parsed
            : throw new JsonException($"It has {VersionName} {version}, which this release cannot read. Update spof.");

    /// <summary>Returns a document in the current version. One that already has it is returned without a copy.</summary>
    /// <param name="json">The document in UTF-8.</param>
    /// <param name="declaredVersion">The version that the file declares.</param>
    /// <exception cref="JsonException">This release cannot read the version, or the document does not have its shape.</exception>
    public ReadOnlySpan<byte> Migrate(ReadOnlySpan<byte> json, string declaredVersion)
    {
        var version = ParseVersion(declaredVersion);
        if (version == First && Migrations[0].Last == WithoutPremises && AddPremisesMigration.IsNeeded(json))
        {
            version = WithoutPremises;
        }

        if (version >= CurrentVersion)
        {
            return json;
        }

        try
        {
            var document = JsonNode.Parse(json, documentOptions: new() { AllowDuplicateProperties = false })!.AsObject();
            foreach (var migration in Migrations.Where(migration => version <= migration.Last))
            {
                migration.Apply(document);
            }

            var migrated = new ArrayBufferWriter<byte>(json.Length);
            using var writer = new Utf8JsonWriter(migrated);
            document.WriteTo(writer);
            writer.Flush();
            return migrated.WrittenSpan;
        }
        catch (InvalidOperationException problem)
        {
            throw new JsonException("A member has the wrong type.", problem);
        }
    }
}
