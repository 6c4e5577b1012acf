using Spof.Model;
using Spof.Reporting;
using Spof.Tool.Scanning;
using Spof.Tool.Settings;
using Spof.Tool.Tests.Joins;

namespace Spof.Tool.Tests.Settings;

/// <summary>Tests the questions of <c>spof init</c>, from source files to the table after the answers.</summary>
public sealed class QuestionTests : IDisposable
{
    private const string Routes = """
        app.MapGet("/", () => "open");
        app.MapGet("/rates", () => new HttpClient().GetStringAsync(builder.Configuration["Feed"]));
        """;

    private readonly TemporaryFolder _folder = new();
    private readonly List<Question> _asked = [];

    [Theory]
    [InlineData("prices", "[✖!] prices +GET /rates +.*SPOF7001")]
    [InlineData("An outside server with no failover", "[✖!] Feed +GET /rates +.*SPOF7001")]
    [InlineData("An outside server with automatic failover", "! Feed +calls during a failover +SPOF3001\n")]
    [InlineData("Production does not use it", @"^(?![\s\S]*Feed)")]
    [InlineData("I don't know", @"! Feed +GET /rates +SPOF3001\n")]
    public async Task The_server_of_an_address_affects_only_the_routes_that_call_it(string answer, string row) =>
        Assert.Matches(row, await AnswerAsync(CreateDesk().Deploy("desk", 2).Deploy("prices", 1), answer));

    [Theory]
    [InlineData("One", "[✖!] desk +everything +.*SPOF7001")]
    [InlineData("Two or more", "✓ desk +everything")]
    [InlineData("No failover", "[✖!] Feed +GET /rates +.*SPOF7001")]
    public async Task Answers_apply_to_a_program_without_deployment_files(string answer, string row) =>
        Assert.Matches(row, await AnswerAsync(CreateDesk(), answer));

    [Fact]
    public async Task An_answer_about_a_program_leads_to_the_questions_about_its_servers()
    {
        var table = await AnswerAsync(
            CreateDesk().Deploy("alpha", 1).Deploy("omega", 2),
            "In alpha",
            "omega does not serve users"
        );

        Assert.Equal("program:desk", _asked[0].Id);
        Assert.Contains(_asked, question => question.Id == "address:Feed");
        Assert.Matches("[✖!] alpha +everything", table);
    }

    [Theory]
    [InlineData("compose:.", "✖ Docker host")]
    [InlineData("None of these", "code only")]
    public async Task The_first_question_is_which_deployment_is_production(string answer, string text)
    {
        var system = CreateDesk().AddFile("compose.yaml", "services: { desk: { build: desk, ports: ['80:80'] } }");

        Assert.Contains(text, await AnswerAsync(system, answer), StringComparison.Ordinal);
        Assert.Equal("target", _asked[0].Id);

        _asked.Clear();
        await AnswerAsync(system);
        Assert.DoesNotContain(_asked, question => question.Id == "target");
    }

    [Fact]
    public async Task Only_servers_of_the_same_protocol_are_offered()
    {
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                "",
                """app.MapGet("/", () => new Npgsql.NpgsqlConnection("Host=ledger").OpenAsync());""",
                "",
                "Npgsql"
            )
            .Deploy("desk", 2)
            .Deploy("tables", 1, image: "postgres:17")
            .Deploy("documents", 1, image: "mongo:8");

        await AnswerAsync(system);

        var choices = _asked.Single(question => question.Id.StartsWith("address:", StringComparison.Ordinal)).Choices;
        Assert.Contains(choices, choice => choice.Text == "tables");
        Assert.DoesNotContain(choices, choice => choice.Text == "documents");
    }

    [Fact]
    public async Task Five_questions_are_asked_and_the_greatest_loss_is_first()
    {
        var routes =
            from server in Enumerable.Range(1, 7)
            from route in Enumerable.Range(1, server)
            select $"""app.MapGet("/{server}/{route}", () => new HttpClient().GetStringAsync(builder.Configuration["Feed{server}"]));""";

        await AnswerAsync(new SmallSystem().AddProgram("desk", "", string.Concat(routes)).Deploy("desk", 2));

        Assert.Equal("76543", string.Concat(_asked.SelectMany(question => question.Id.Where(char.IsDigit))));
    }

    [Theory]
    [InlineData(false, "# ours\nnodes:\n  - { match: 'desk', replicas: 1 }\n")]
    [InlineData(true, "# ours\n")]
    public async Task An_interruption_loses_nothing_of_the_file(bool overwrites, string expected)
    {
        var draft = CreateDraft(CreateDesk().AddFile("spof.yml", "# ours\n"), overwrites);
        await draft.AddAsync([new("nodes", "{ match: 'desk', replicas: 1 }")], TestContext.Current.CancellationToken);

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            draft.AddAsync([new("targets", "none")], new(canceled: true))
        );

        Assert.Equal(expected, File.ReadAllText(_folder["spof.yml"]));
    }

    [Theory]
    [InlineData("targets: [gone]", "matches no deployment")]
    [InlineData("addresses: [{ match: 'Old', server: none }]", "is not an unresolved address")]
    [InlineData("addresses: [{ match: 'Feed', server: gone }]", "'gone' matches nothing")]
    [InlineData("nodes: [{ match: desk, replicas: 3 }]", "replica count of 1 there, not 3")]
    [InlineData("programs: [{ project: desk, runsIn: none }]", "'desk' runs desk there")]
    public async Task A_stale_or_contradicted_answer_is_reported_with_its_line(string setting, string text)
    {
        var system = CreateDesk().Deploy("desk", 1, "command: [dotnet, desk.dll]");

        var remark = Assert.Single(
            (await system.ScanAsync(SettingsReader.Read("spof.yml", "version: 1\n" + setting))).System.Remarks
        );

        Assert.Equal("spof.yml:2", $"{remark.At}");
        Assert.Contains(text, remark.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("# top", "# top\ntargets:\n  - new\n")]
    [InlineData("targets: # why\nsystem: a\n", "targets: # why\n  - new\nsystem: a\n")]
    [InlineData("targets:\r\n# about old\r\n- old\r\n", "targets:\r\n- new\r\n# about old\r\n- old\r\n")]
    [InlineData("\uFEFFtargets: [old] # why\n", "\uFEFFtargets: [new, old] # why\n")]
    [InlineData("targets: []", "targets: [new]")]
    public void An_answer_keeps_the_comments_and_the_layout(string before, string after) =>
        Assert.Equal(after, SettingsEditor.Add(before, new("targets", "new")));

    [Fact]
    public void A_layout_without_a_place_for_the_answer_is_not_changed() =>
        Assert.Throws<UserError>(() => SettingsEditor.Add("{ system: a }", new("targets", "new")));

    public void Dispose() => _folder.Dispose();

    private static SmallSystem CreateDesk() => new SmallSystem().AddProgram("desk", "", Routes);

    private SettingsDraft CreateDraft(SmallSystem system, bool overwrites = false)
    {
        system.WriteTo(_folder, "");
        var request = new ScanRequest
        {
            Folder = _folder.Root,
            Root = _folder.Root,
            Settings = SpofSettings.Default,
        };
        return new(request, _folder["spof.yml"], overwrites);
    }

    /// <summary>Selects the choices that start with one of the answers, and returns the last table.</summary>
    private async Task<string> AnswerAsync(SmallSystem system, params string[] answers)
    {
        var token = TestContext.Current.CancellationToken;
        var draft = CreateDraft(system);
        using var output = new StringWriter { NewLine = "\n" };
        var questionnaire = new Questionnaire(Ask, settings => draft.AddAsync(settings, token), output, TerminalStyle.Plain);

        var result = await questionnaire.RunAsync(await draft.ScanAsync(progress: null, token));

        Assert.Empty(result.System.Remarks);
        Assert.Contains(result.GetScreen(TerminalStyle.Plain.Width).Split('\n')[0], output.ToString(), StringComparison.Ordinal);
        return result.GetTable();

        Task<List<Choice>> Ask(Question question)
        {
            _asked.Add(question);
            return Task.FromResult(
                question.Choices.Where(c => answers.Any(a => c.Text.StartsWith(a, StringComparison.Ordinal))).ToList()
            );
        }
    }
}
