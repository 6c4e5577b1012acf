using System.Text.Json;
using System.Text.Json.Serialization;
using Spof.Model.Json;

namespace Spof.Reporting;

/// <summary>Formats the checks of <c>spof doctor</c> as JSON. The schema is documented in <c>docs/commands.md</c>.</summary>
public static partial class DoctorJson
{
    private static readonly JsonSerializerOptions Options = JsonReports.Options(
        Types.Default,
        new JsonStringEnumConverter<CheckState>(JsonNamingPolicy.CamelCase)
    );

    public static string Text(ImmutableArray<SystemCheck> checks) =>
        JsonSerializer.Serialize(new Document("1.0", checks, SuggestedSetting.BuildYaml(checks)), Options.TypeInfo<Document>());

    private sealed record Document(string SchemaVersion, ImmutableArray<SystemCheck> Checks, string? Yaml);

    [JsonSerializable(typeof(Document))]
    private sealed partial class Types : JsonSerializerContext;
}
