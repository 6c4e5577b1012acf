using System.Text.Json;
using System.Text.Json.Serialization;
using Spof.Analysis;

namespace Spof.Reporting;

/// <summary>
/// Holds the overview of one target in the HTML report. Each edge is three numbers: the caller's index, the callee's index and
/// the <see cref="DependencyStrength"/>.
/// </summary>
internal sealed record PageTargetOverview(
    string Name,
    string Headline,
    string Lead,
    PageFigure[] Figures,
    string ServedBy,
    string? UnresolvedCalls,
    PageFailureMode[] FailureModes,
    PageService[] Services,
    int ServiceCount,
    PageRisk[] Risks,
    PageComponent[] Parts,
    int[] Edges,
    PageDomain[] Domains
);

/// <summary>Holds a key figure at the top of the page, and the name of the tab that explains it.</summary>
internal sealed record PageFigure(string Label, string Value, string Tab);

/// <summary>
/// Holds a component of the diagram. <c>What</c> is its description, and <c>Whose</c> its repository and owner. <c>Level</c> is
/// the highest severity of its single point of failure findings. <c>Shares</c> counts its instances in the most specific
/// failure domains that the manifests name, such as hosts rather than zones.
/// </summary>
internal sealed record PageComponent(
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

/// <summary>
/// Holds a <see cref="FailureModeRow"/>. The share is from 0 to 1. <c>At</c> and <c>About</c> are the location and the node of its first risk.
/// </summary>
internal sealed record PageFailureMode(
    string? Node,
    string Name,
    string Status,
    string Loss,
    double Share,
    string Why,
    string Fix,
    string? At,
    string? About
);

/// <summary>A row of the table of services. The tone is a CSS class.</summary>
internal sealed record PageService(string Id, string Name, string Size, string[] Summary, string Tone);

/// <summary>Holds a <see cref="Risk"/>. Each line is a location and its text, and the node is that of its first finding.</summary>
internal sealed record PageRisk(
    string Node,
    string Rule,
    string Level,
    string Text,
    string[][] Lines,
    string[] Fixes,
    PageRisk[] Parts,
    string? Omitted
);

/// <summary>Holds a route, with the model indexes of its components and descriptions of its dependencies.</summary>
internal sealed record PageRoute(string Name, int[] Components, string[] Dependencies);

/// <summary>
/// Holds the data of one target that is decompressed after the overview is shown. <c>Owners</c> maps the ID of each route to the
/// index of its program among the components of the diagram.
/// </summary>
internal sealed record PageTargetDetails(
    FailureSimulationModel Model,
    PageRoute[][] Routes,
    string[] ServiceNames,
    Dictionary<string, int> Owners,
    PageFinding[] Findings,
    int FindingCount,
    PageFix[] Fixes,
    Dictionary<string, PageCallers> Callers,
    Dictionary<string, PageTable[]> Tables
);

/// <summary>Holds one line for each caller of a component: how long it waits for a response, and how it recovers.</summary>
internal sealed record PageCallers(string[] Waits, string[] Recoveries);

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
    PageEdit? Edit,
    string Basis,
    PageEvidence[] Chain
);

/// <summary>Holds a confirmed edit: its description, and its headers and changed lines.</summary>
internal sealed record PageEdit(string Text, string[] Lines);

internal sealed record PageEvidence(string Layer, string At, string Text, bool IsInferred, string? Whose);

/// <summary>Holds a recommended change. <c>Model</c> is set if the page can simulate the change.</summary>
internal sealed record PageFix(string Id, string Node, string Text, string Caution, string Effect, FailureSimulationModel? Model);

internal sealed record PageTable(string Title, string Note, string[] Head, string[][] Rows);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    Converters = [typeof(SanitizingStringConverter)]
)]
[JsonSerializable(typeof(PageTargetOverview[]))]
[JsonSerializable(typeof(PageTargetDetails[]))]
internal sealed partial class PageJsonContext : JsonSerializerContext
{
    /// <summary>Sanitizes every string, so that no control or invisible character reaches the page.</summary>
    internal sealed class SanitizingStringConverter : JsonConverter<string>
    {
        public override string? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            reader.GetString();

        public override void Write(Utf8JsonWriter writer, string value, JsonSerializerOptions options) =>
            writer.WriteStringValue(SafeText.MakeSafe(value, 2000));

        public override void WriteAsPropertyName(Utf8JsonWriter writer, string value, JsonSerializerOptions options) =>
            writer.WritePropertyName(SafeText.MakeSafe(value, 2000));
    }
}
