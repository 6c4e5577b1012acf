using System.Text.Json;
using System.Text.Json.Serialization;
using Spof.Model.Json;

namespace Spof.Reporting;

/// <summary>Formats the checks of <c>spof doctor</c> as JSON. The schema is documented in <c>docs/commands.md</c>.</summary>
public static partial class DoctorJson
{
    private static readonly JsonSerializerOptions Options = JsonReports.CreateOptions(
        DoctorJsonContext.Default,
        new JsonStringEnumConverter<CheckState>(JsonNamingPolicy.CamelCase)
    );

    public static string Serialize(ImmutableArray<SystemCheck> checks) =>
        JsonSerializer.Serialize(
            new DoctorDocument("1.0", checks, SuggestedSetting.BuildYaml(checks)),
            Options.GetJsonTypeInfo<DoctorDocument>()
        );

    private sealed record DoctorDocument(string SchemaVersion, ImmutableArray<SystemCheck> Checks, string? Yaml);

    [JsonSerializable(typeof(DoctorDocument))]
    private sealed partial class DoctorJsonContext : JsonSerializerContext;
}
