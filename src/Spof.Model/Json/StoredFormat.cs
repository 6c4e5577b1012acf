using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Spof.Model.Json.Migrations;

namespace Spof.Model.Json;

/// <summary>
/// A JSON format that users store. It migrates the text of earlier versions, so that the model knows only the current one.
/// </summary>
/// <param name="VersionName">The name of the version in messages.</param>
/// <param name="CurrentVersion">The major version that this release writes.</param>
/// <param name="Migrations">The edits that turn a document into the next version, by the version that they read.</param>
internal sealed record StoredFormat(string VersionName, int CurrentVersion, Dictionary<int, Action<JsonObject>> Migrations)
{
    /// <summary>The version of the results and fragments that declare version 1, but have no premises.</summary>
    private const int VersionWithoutPremises = 0;

    public static StoredFormat Baseline { get; } = new("baseline version", 2, new() { [1] = AddComponentsMigration.Apply });

    public static StoredFormat Result { get; } =
        new(
            "schema version",
            Version.Parse(SpofJson.SchemaVersion).Major,
            new() { [VersionWithoutPremises] = AddPremisesMigration.Apply }
        );

    /// <summary>The body of a fragment. Its version is in the header.</summary>
    public static StoredFormat Fragment { get; } =
        new(
            "format version",
            FragmentHeader.CurrentFormatVersion,
            new() { [VersionWithoutPremises] = AddPremisesMigration.Apply }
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

    /// <summary>Returns the major number of a version such as "2" or "1.3".</summary>
    /// <exception cref="JsonException">This release cannot read the version.</exception>
    public int ParseVersion(string version) =>
        int.TryParse(version.Split('.')[0], CultureInfo.InvariantCulture, out var major) && major >= 1 && major <= CurrentVersion
            ? major
            : throw new JsonException($"It has {VersionName} {version}, which this release cannot read. Update spof.");

    /// <summary>Returns a document in the current version. One that already has it is returned without a copy.</summary>
    /// <param name="json">The document in UTF-8.</param>
    /// <param name="declaredVersion">The version that the file declares.</param>
    /// <exception cref="JsonException">This release cannot read the version, or the document does not have its shape.</exception>
    public ReadOnlySpan<byte> Migrate(ReadOnlySpan<byte> json, string declaredVersion)
    {
        var version = ParseVersion(declaredVersion);
        if (version == 1 && Migrations.ContainsKey(VersionWithoutPremises) && AddPremisesMigration.IsNeeded(json))
        {
            version = VersionWithoutPremises;
        }

        if (version == CurrentVersion)
        {
            return json;
        }

        try
        {
            var document = JsonNode.Parse(json, documentOptions: new() { AllowDuplicateProperties = false })!.AsObject();
            for (; version < CurrentVersion; version++)
            {
                Migrations[version](document);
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
