using System.Text.Json;
using System.Text.Json.Serialization;
using Spof.Model.Json;

namespace Spof.Reporting;

/// <summary>Entries and their needs for programs. The members are told in <c>docs/commands.md</c>.</summary>
public static partial class EntryJson
{
    private static readonly JsonSerializerOptions Options = JsonReports.Options(EntryTypes.Default);

    public static string Text(ImmutableArray<EntryRow> rows) =>
        JsonSerializer.Serialize(
            new Document(
                "1.0",
                [
                    .. rows.Select(r => new Row(
                        r.Program,
                        r.Entry,
                        r.Dependency,
                        r.Answer,
                        r.Reason,
                        [.. r.Way.Select(at => $"{at.Path}:{at.Line}")]
                    )),
                ]
            ),
            Options.TypeInfo<Document>()
        );

    private sealed record Document(string SchemaVersion, ImmutableArray<Row> Entries);

    private sealed record Row(
        string Program,
        string Entry,
        string Dependency,
        string Answer,
        string? Reason,
        ImmutableArray<string> Way
    );

    [JsonSerializable(typeof(Document))]
    private sealed partial class EntryTypes : JsonSerializerContext;
}
