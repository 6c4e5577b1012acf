using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Spof.Tool.Assistants;

/// <param name="Name">As the assistant gives it.</param>
/// <param name="Option">Of the command; null for its argument.</param>
/// <param name="Description">For the assistant.</param>
/// <param name="Type">Of JSON Schema; an array holds texts.</param>
/// <param name="Default">What counts where it is not given.</param>
internal sealed record QuestionInput(
    string Name,
    string? Option,
    string Description,
    string Type = "string",
    string? Default = null
)
{
    public bool IsRequired => Option is null;
}

/// <summary>A tool of the protocol: a command of the command line, so that an assistant reads what a person does.</summary>
internal sealed record Question(string Name, string Description, string[] Command, params QuestionInput[] Inputs)
{
    public static QuestionInput Cursor { get; } = new("cursor", "", "Where a long answer goes on, as its end says.", "integer");

    public JsonElement InputSchema =>
        JsonElement.Parse(
            new JsonObject
            {
                ["type"] = "object",
                ["properties"] = new JsonObject(
                    Inputs
                        .Append(Cursor)
                        .Select(input =>
                            KeyValuePair.Create<string, JsonNode?>(
                                input.Name,
                                input.Type == "array"
                                    ? new JsonObject
                                    {
                                        ["type"] = input.Type,
                                        ["description"] = input.Description,
                                        ["items"] = new JsonObject { ["type"] = "string" },
                                    }
                                    : new JsonObject { ["type"] = input.Type, ["description"] = input.Description }
                            )
                        )
                ),
                ["required"] = new JsonArray([.. Inputs.Where(input => input.IsRequired).Select(input => (JsonNode)input.Name)]),
            }.ToJsonString()
        );
}

/// <summary>What a coding assistant may ask about one system.</summary>
/// <param name="path">Full path of the folder, solution or project.</param>
internal sealed class AssistantQuestions(string path)
{
    /// <summary>Characters of one answer.</summary>
    private const int PageSize = 20_000;

    public static Question[] All { get; } =
    [
        new(
            "spof_summary",
            "Which entry point stops without what, how much is known, and the best change. Start here.",
            ["scan"]
        ),
        new(
            "spof_findings",
            "All errors and warnings, each with its chain of file and line, its fix and its fingerprint.",
            ["scan", "--verbosity", "normal"]
        ),
        new(
            "spof_what_if",
            "What stops if these disappear together, what goes on, and what is not known.",
            ["fail"],
            new(
                "nodes",
                null,
                "Names of services, stores, third parties, hosts or zones; 'web=1' for one instance of web.",
                "array"
            ),
            new("fixes", "--with-fix", "Ids of changes from spof_fixes that are made first.", "array")
        ),
        new(
            "spof_changes",
            "What did my change do? New, worse and gone findings of the files beside a commit. Ask after editing code or manifests.",
            ["scan"],
            new QuestionInput("since", "--since", "A git ref; HEAD by default.", Default: "HEAD")
        ),
        new(
            "spof_explain",
            "How to fix a finding: why it stops the system, the lines to change, the fix and what it wins. Also explains a rule.",
            ["explain"],
            new QuestionInput(
                "id",
                null,
                "A fingerprint, the name of a part or of an entry point, or a rule id such as SPOF7001."
            )
        ),
        new(
            "spof_fixes",
            "All changes that were tried out on the model, the best first, with what each cures, costs and leaves.",
            ["advise"]
        ),
        new(
            "spof_graph",
            "Who needs whom.",
            ["graph"],
            new("focus", "--focus", "Only this part and its neighbours."),
            new("depth", "--depth", "How many links from the focus are followed.", "integer"),
            new("format", "--format", "mermaid (default), dot, graphml, structurizr or backstage.")
        ),
    ];

    public async Task<(string Text, bool IsError)> AskAsync(
        Question question,
        IDictionary<string, JsonElement>? given,
        CancellationToken cancellationToken
    )
    {
        string[] ValuesOf(QuestionInput input) =>
            given is null || !given.TryGetValue(input.Name, out var value) || value.ValueKind == JsonValueKind.Null
                ? [.. new[] { input.Default }.OfType<string>()]
            : value.ValueKind == JsonValueKind.Array ? [.. value.EnumerateArray().Select(item => item.ToString())]
            : [value.ToString()];

        // The command line would take these for an option, or for a file of more arguments.
        if (question.Inputs.SelectMany(ValuesOf).Any(value => value is [] or ['-' or '@', ..]))
        {
            return ("No value may be empty, or begin with '-' or '@'.", true);
        }

        using var answer = new StringWriter { NewLine = "\n" };
        string[] place = question.Command[0] == "scan" ? [path] : ["--path", path];
        var values = question.Inputs.SelectMany(ValuesOf, (input, value) =>
            input.Option is null ? value : $"{input.Option}={value}"
        );
        var code = await CommandLine.RunAsync(
            [.. question.Command, "--nologo", .. place, .. values],
            answer,
            answer,
            cancellationToken
        );
        var text = answer.ToString();
        var start = Math.Min(
            int.TryParse(
                ValuesOf(Question.Cursor).FirstOrDefault(),
                NumberStyles.None,
                CultureInfo.InvariantCulture,
                out var cursor
            )
                ? cursor
                : 0,
            text.Length
        );
        var end =
            text.Length - start <= PageSize ? text.Length
            : text.LastIndexOf('\n', start + PageSize) is var line && line > start ? line + 1
            : start + PageSize;
        return (
            text[start..end] + (end < text.Length ? $"More follows: ask again with cursor {end}." : ""),
            (ExitCode)code is ExitCode.Failure or ExitCode.Nothing or ExitCode.Cancelled
        );
    }
}
