using System.Text.Json;
using System.Text.Json.Serialization;
using Spof.Analysis;

namespace Spof.Reporting;

/// <summary>Holds the content of the HTML report. <c>page.d.ts</c> describes the same records for the scripts.</summary>
internal sealed record PageData(string Headline, string Lead, PageRisks Risks, PageTarget[] Targets, PageSection[] About);

/// <summary>Holds the risks and then the notes of all deployments. <c>NoteCount</c> includes the notes that do not fit.</summary>
internal sealed record PageRisks(PageRisk[] Items, int NoteCount);

/// <summary>Holds a risk or a note. <c>FindingCount</c> includes the findings that do not fit.</summary>
internal sealed record PageRisk(PageBlock Block, PageFinding[] Findings, int FindingCount);

/// <summary>Holds the text of a <see cref="Risk"/>. Each line is a location and its text.</summary>
internal sealed record PageBlock(
    string Rule,
    string Level,
    string? State,
    string Text,
    string[][] Lines,
    string[] Fixes,
    PageBlock[] Parts,
    string? Omitted
);

/// <summary>
/// Holds a finding. <c>Target</c> is an index in <see cref="PageData.Targets"/>, or -1 if it has none. <c>Services</c> are the
/// names to filter by, and <c>Impacts</c> the affected routes of each service.
/// </summary>
internal sealed record PageFinding(
    string Rule,
    string Title,
    string Level,
    int Target,
    string Node,
    string Name,
    bool IsAboutOneInstance,
    string Message,
    string[] Services,
    string ImpactLabel,
    string[] Impacts,
    PageEvidence[] Chain,
    string Fix,
    PageEdit? Edit,
    string Basis,
    string Accept
);

/// <summary>Holds a confirmed edit. Its patch is UTF-8, because Git needs every character, and null if it would show a secret.</summary>
internal sealed record PageEdit(string Text, byte[]? Patch);

internal sealed record PageEvidence(string Layer, string At, string Text, bool IsInferred, string? Whose);

/// <summary>
/// Holds the map and the estimates of one deployment. Each edge is three numbers: the caller's index, the callee's index and
/// the <see cref="DependencyStrength"/>.
/// </summary>
internal sealed record PageTarget(
    string Name,
    PageComponent[] Parts,
    int[] Edges,
    PageDomain[] Domains,
    PageService[] Services,
    FailureSimulationModel Model,
    Dictionary<string, PageCallers> Callers,
    PageFix[] Fixes,
    PageSection[] Estimates
);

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

internal sealed record PageService(string Id, string Name, PageRoute[] Routes);

/// <summary>Holds a route, with the model indexes of its components.</summary>
internal sealed record PageRoute(string Name, int[] Components);

/// <summary>Holds one line for each caller of a component: how long it waits for a response, and how it recovers.</summary>
internal sealed record PageCallers(string[] Waits, string[] Recoveries);

/// <summary>Holds a recommended change. <c>Id</c> is set if it has an estimate, and <c>Model</c> if the page can simulate it.</summary>
internal sealed record PageFix(string Node, string Name, string Text, string Gain, string Cost)
{
    public string? Id { get; init; }

    public string? Caution { get; init; }

    public FailureSimulationModel? Model { get; init; }
}

/// <summary>Holds a titled part of a view: paragraphs, and then a table or a list.</summary>
internal sealed record PageSection(string Title, params string[] Paragraphs)
{
    /// <summary>The maximum length of each list of the page. The JSON result is not limited.</summary>
    public const int MaxRows = 1000;

    public PageTable? Table { get; init; }

    public PageItem[] Items { get; init; } = [];

    /// <summary>Returns the first lines, and a last one that counts the others.</summary>
    public static string[] Limit(IEnumerable<string> lines)
    {
        string[] all = [.. lines];
        return all.Length > MaxRows ? [.. all[..MaxRows], $"and {all.Length - MaxRows} more, in the JSON result"] : all;
    }
}

/// <summary>Holds a table. <c>RowCount</c> includes the rows that do not fit.</summary>
internal sealed record PageTable(string[] Head, string[][] Rows, int RowCount)
{
    /// <summary>Returns a table, or null if there are no rows.</summary>
    public static PageTable? Create(string[] head, IEnumerable<string[]> rows) =>
        rows.ToList() is [_, ..] all ? new(head, [.. all.Take(PageSection.MaxRows)], all.Count) : null;
}

/// <summary>Holds a check or a question. The tone is a CSS class.</summary>
internal sealed record PageItem(string Tone, string Title, string? Text, string[] Details, PageAnswer[] Answers);

/// <summary>Holds an answer, and the lines of <c>spof.yml</c> that record it.</summary>
internal sealed record PageAnswer(string Text, string[] Lines);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    Converters = [typeof(SanitizingStringConverter)]
)]
[JsonSerializable(typeof(PageData))]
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
