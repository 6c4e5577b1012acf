using System.Text.Json;
using System.Text.Json.Serialization;
using Spof.Analysis;

namespace Spof.Reporting;

/// <summary>Holds the content of the HTML report. <c>page.d.ts</c> describes the same records for the scripts.</summary>
internal sealed record PageData(
    string Headline,
    string Lead,
    string Sources,
    PageDependencies Dependencies,
    PageRisks Risks,
    PageTarget[] Targets,
    PageSection[] About
);

/// <summary>Holds the table of dependencies. The first <c>ShownCount</c> rows are those of the terminal.</summary>
internal sealed record PageDependencies(string[] Head, PageDependency[] Rows, int ShownCount, int OmittedCount);

/// <summary>Holds a <see cref="DependencyRow"/>. <c>Nodes</c> are the IDs of what fails in its simulation.</summary>
internal sealed record PageDependency(
    string Name,
    string Loss,
    string Redundancy,
    int Target,
    string[] Nodes,
    PageQuestion? Question
);

/// <summary>
/// Holds the risks and then the notes of all deployments. <c>NoteCount</c> includes the notes that do not fit. <c>Unlisted</c>
/// are the notes that the table of dependencies replaces; they remain in the evidence of their component.
/// </summary>
internal sealed record PageRisks(PageRisk[] Items, int NoteCount, PageFinding[] Unlisted);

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
/// Holds a finding. <c>Target</c> is an index in <see cref="PageData.Targets"/>, or -1 if it has none. <c>Node</c> is its
/// subject, and <c>Nodes</c> are all that have it in their evidence. <c>Services</c> are the names to filter by, and
/// <c>Impacts</c> the affected routes of each service.
/// </summary>
internal sealed record PageFinding(
    string Rule,
    string Title,
    string Level,
    int Target,
    string Node,
    string[] Nodes,
    string Name,
    bool IsAboutOneInstance,
    string Message,
    string[] Services,
    string ImpactLabel,
    string[] Impacts,
    PageEvidence[] Chain,
    string Fix,
    PageEdit? Edit,
    string? FixCommand,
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

/// <summary>Holds a component of the diagram. <c>What</c> is its description, and <c>Unknowns</c> has a line for each unknown fact.</summary>
internal sealed record PageComponent(string Id, string Name, string Kind, string What, string[] Unknowns)
{
    public int? Instances { get; init; }

    /// <summary>The highest severity of its single point of failure findings.</summary>
    public string? Level { get; init; }

    /// <summary>Its instances in the most specific failure domains that the manifests name, such as hosts rather than zones.</summary>
    public DomainShare[] Shares { get; init; } = [];

    /// <summary>Its repository and owner.</summary>
    public string? Whose { get; init; }

    /// <summary>True for a server that is not in the model, because its address is unresolved.</summary>
    public bool IsUnresolved { get; init; }
}

internal sealed record PageDomain(string Id, string Name, string Kind, string? Parent, string? Level);

internal sealed record PageService(string Id, string Name, PageRoute[] Routes);

/// <summary>
/// Holds a route, with the model indexes of its components. <c>Noun</c> is "route" or "job", or null if reports do not count it.
/// <c>StatesWithout</c> is its state without each server whose address is unresolved.
/// </summary>
internal sealed record PageRoute(string Name, string? Noun, int[] Components, Dictionary<string, RouteState>? StatesWithout);

/// <summary>Holds one line for each caller of a component: how long it waits for a response, and how it recovers.</summary>
internal sealed record PageCallers(string[] Waits, string[] Recoveries);

/// <summary>Holds a recommended change. <c>Model</c> is set if the page can simulate it.</summary>
internal sealed record PageFix(string Id, string Node, string Name, string Text, string Caution, string Gain, string Cost)
{
    public FailureSimulationModel? Model { get; init; }
}

/// <summary>Holds a titled part of a view: paragraphs, and then a table or a list.</summary>
internal sealed record PageSection(string Title, params string[] Paragraphs)
{
    /// <summary>The maximum length of each list of the page. The JSON result is not limited.</summary>
    public const int MaxRows = 1000;

    public PageTable? Table { get; init; }

    public PageItem[] Items { get; init; } = [];

    /// <summary>True if the printed report has it.</summary>
    public bool IsPrinted { get; init; }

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
internal sealed record PageItem(string Tone, string Title, string? Text, string[] Details, PageQuestion? Question = null);

/// <summary>Holds a question with the answers that <c>spof.yml</c> can record.</summary>
internal sealed record PageQuestion(string Text, bool AllowsSeveral, PageAnswer[] Answers)
{
    /// <summary>Returns null if there is no question, or no such answer.</summary>
    public static PageQuestion? Create(Question? question) =>
        question?.Choices.RemoveAll(choice => choice.Settings.IsEmpty) is [_, ..] choices
            ? new(
                question.Text,
                question.AllowsSeveral,
                [.. choices.Select(c => new PageAnswer(c.Text, c.IsDefault, [.. c.Settings]))]
            )
            : null;
}

/// <summary>Holds an answer, and the entries of <c>spof.yml</c> that record it.</summary>
internal sealed record PageAnswer(string Text, bool IsDefault, SettingEntry[] Settings);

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
