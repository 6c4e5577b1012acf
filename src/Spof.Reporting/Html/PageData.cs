using System.Text.Json;
using System.Text.Json.Serialization;
using Spof.Analysis;

namespace Spof.Reporting;

/// <summary>What the first view of one target shows. Each edge is three numbers: from, to, and its <see cref="Strength"/>.</summary>
internal sealed record PageTarget(
    string Name,
    string Headline,
    string Lead,
    PageFigure[] Figures,
    PageService[] Services,
    int ServiceCount,
    PageUrgentFinding[] Urgent,
    PagePart[] Parts,
    int[] Edges,
    PageDomain[] Domains
);

/// <summary>A number at the top, and the tab that explains it.</summary>
internal sealed record PageFigure(string Label, string Value, string Tab);

/// <summary>A box of the map, with the worst level of the findings that it stops something alone, and the narrowest named domains that it runs in.</summary>
internal sealed record PagePart(
    string Id,
    string Name,
    string Kind,
    string What,
    int? Instances,
    string? Level,
    DomainShare[] Shares,
    string? Whose
);

internal sealed record PageDomain(string Id, string Name, string Kind, string? Parent, string? Level);

/// <summary>A row of the table of services. The tone is a CSS class.</summary>
internal sealed record PageService(string Id, string Name, string Size, string[] Summary, string Tone);

/// <summary>An error or warning on the first view, with the services that it takes down and the action of its fix.</summary>
internal sealed record PageUrgentFinding(string Node, string Name, string Level, string Impact, string Action);

/// <summary>A route with its components, by position in the model, and its dependencies in words.</summary>
internal sealed record PageRoute(string Name, int[] Components, string[] Dependencies);

/// <summary>The rest of one target, unpacked after the first view. The owners are, by the id of each route of a program, its position among the parts.</summary>
internal sealed record PageDetails(
    LossModel Model,
    PageRoute[][] Routes,
    string[] ServiceNames,
    Dictionary<string, int> Owners,
    PageFinding[] Findings,
    int FindingCount,
    PageFix[] Fixes,
    Dictionary<string, PageTable[]> Tables
);

internal sealed record PageFinding(
    string Accept,
    string Rule,
    string Level,
    string? State,
    string Node,
    string Name,
    string Message,
    string ImpactLabel,
    string[] Services,
    string Fix,
    string Basis,
    PageHop[] Chain
);

internal sealed record PageHop(string Layer, string At, string Text, bool IsInferred, string? Whose);

/// <summary>A change; with a model where it can be tried out in the page.</summary>
internal sealed record PageFix(string Id, string Node, string Text, string Caution, string Effect, LossModel? Model);

internal sealed record PageTable(string Title, string Note, string[] Head, string[][] Rows);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    Converters = [typeof(VisibleText)]
)]
[JsonSerializable(typeof(PageTarget[]))]
[JsonSerializable(typeof(PageDetails[]))]
internal sealed partial class PageJson : JsonSerializerContext
{
    /// <summary>No sign without a shape reaches the page.</summary>
    internal sealed class VisibleText : JsonConverter<string>
    {
        public override string? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            reader.GetString();

        public override void Write(Utf8JsonWriter writer, string value, JsonSerializerOptions options) =>
            writer.WriteStringValue(SafeText.MakeSafe(value, 2000));

        public override void WriteAsPropertyName(Utf8JsonWriter writer, string value, JsonSerializerOptions options) =>
            writer.WritePropertyName(SafeText.MakeSafe(value, 2000));
    }
}
