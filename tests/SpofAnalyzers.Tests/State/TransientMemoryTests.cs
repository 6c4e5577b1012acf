using System.Globalization;
using Microsoft.CodeAnalysis;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.State;

/// <summary>State is a warning only if a later request would notice its loss, and the message names the harm.</summary>
public sealed class TransientMemoryTests
{
    private const string Routes = """
        app.MapPut("/notes/{id}", (string id, Holder holder) => holder.Write(id));
        app.MapGet("/notes", (string id, Holder holder) => holder.Read(id));
        """;

    private const string Notes =
        "List<string> m = []; public void Write(string id) => m.Add(id); public object Read(string id) => m[0];";

    private const string Refresh = "if (text is not { Length: > 1 }) { text = File.ReadAllText(id); m[id] = text; } return text;";

    [Fact]
    public async Task The_message_names_the_writer_and_the_harm() =>
        Assert.Equal(
            "'Holder.m' is kept in memory, so each restart loses what PUT /notes/{id} stored. Use a shared store.",
            await FindMessageAsync(Routes, Notes)
        );

    [Theory]
    [InlineData("if (m) return; m = true; try { Save(); } finally { m = false; }", "return id;")]
    [InlineData("m = true;", "m = false; return id;")]
    public async Task A_flag_is_a_note(string write, string read)
    {
        const string Test = """app.MapGet("/open", (Holder holder) => holder.Check());""";
        var members = $$"""
            bool m;
            public void Write(string id) { {{write}} }
            public object Read(string id) { {{read}} }
            public void Check() { if (m) throw new InvalidOperationException(); }
            void Save() => File.WriteAllText("out", "");
            """;

        Assert.Equal(DiagnosticSeverity.Info, (await FindAsync(Routes + Test, members))?.Severity);
    }

    [Fact]
    public async Task The_prefix_of_a_route_group_is_shown_as_a_wildcard() =>
        Assert.Contains(
            "what PUT */notes/{id} stored",
            await FindMessageAsync(Routes.Replace("app.MapPut", """app.MapGroup("/api").MapPut"""), Notes),
            StringComparison.Ordinal
        );

    [Fact]
    public async Task Memory_that_no_request_of_a_program_writes_is_no_warning() =>
        Assert.Null(await FindMessageAsync("", Notes));

    [Theory]
    [InlineData("string m", "m = id; Save();", "return id;", false)]
    [InlineData("string m", "m = id; Save();", "Save(); return id;", true)]
    [InlineData("string m", "if (id != null) { m = id; } Save();", "return id;", true)]
    [InlineData("List<string> m = []", "m.Clear(); m.Add(id); Save();", "return id;", false)]
    [InlineData("List<string> m = []", "m.Add(id); Save();", "return id;", true)]
    public async Task Data_that_each_request_replaces_first_is_scratch_data(string field, string write, string read, bool isState)
    {
        var members = $$"""
            {{field}};
            public void Write(string id) { {{write}} }
            public object Read(string id) { {{read}} }
            void Save() => File.WriteAllText("out", $"{m[0]}");
            """;
        Assert.Equal(isState, await FindMessageAsync(Routes, members) is not null);
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("""app.MapGet("/", () => Feed.Last);""", true)]
    public async Task The_cursor_of_a_worker_is_state_only_if_a_route_reads_it(string route, bool isState)
    {
        const string Worker = """
            class Feed(ChannelReader<string> events) : BackgroundService
            {
                public static string Last;
                protected override async Task ExecuteAsync(CancellationToken stop)
                {
                    while (true) { File.WriteAllText("out", Last); Last = await events.ReadAsync(); }
                }
            }
            """;
        Assert.Equal(isState, await FindMessageAsync(route + Worker, "") is not null);
    }

    [Theory]
    [InlineData("(basket ?? Basket.Default)", false)]
    [InlineData("Basket.Default", true)]
    public async Task A_static_instance_is_state_only_if_requests_change_it(string receiver, bool isState)
    {
        var code = $$"""
            app.MapPut("/", (Basket basket, string id) => {{receiver}}.Write(id));
            app.MapPost("/", (Basket basket, string id) => {{receiver}}.Read(id));
            class Basket { public static readonly Basket Default = new(); {{Notes}} }
            """;
        Assert.Equal(isState, await FindMessageAsync(code, "") is not null);
    }

    [Theory]
    [InlineData("""app.MapPost("/send", (Holder holder, string id) => holder.SendAsync(id));""", true)]
    [InlineData(
        "class Feed(Holder holder) : BackgroundService { protected override Task ExecuteAsync(CancellationToken stop) => holder.SendAsync(\"a\"); }",
        false
    )]
    public async Task Connections_need_a_backplane_only_if_a_route_sends_to_them(string sender, bool isReported)
    {
        const string Listen =
            """app.MapGet("/listen", (Holder holder, string id, HttpResponse response) => holder.Add(id, response));""";
        const string Members = """
            Dictionary<string, HttpResponse> m = [];
            public void Add(string id, HttpResponse response) => m[id] = response;
            public async Task SendAsync(string id) => await m[id].WriteAsync("hello");
            """;
        const string Message =
            "'Holder.m' is kept in memory, so POST /send cannot reach the connections or callbacks of GET /listen on another instance. Add a backplane.";

        Assert.Equal(isReported ? Message : null, await FindMessageAsync(Listen + sender, Members));
    }

    [Fact]
    public async Task The_status_of_a_job_is_state_although_it_is_kept_with_a_task()
    {
        const string Members = """
            record Job(string Status, Task Work);
            Dictionary<string, Job> m = [];
            public void Write(string id) => m[id] = new(id, Task.Delay(1));
            public object Read(string id) => m[id].Status;
            """;
        Assert.EndsWith("Use a shared store.", await FindMessageAsync(Routes, Members), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(" : IDisposable", "Add a backplane.")]
    [InlineData("", "Use a shared store.")]
    public async Task An_interface_that_must_be_disposed_is_a_connection(string baseList, string fix)
    {
        const string Code = """
            app.MapGet("/listen", (Holder holder, string id, ILine line) => { holder.Lines[id] = line; });
            app.MapPost("/send", (Holder holder, string id) => holder.Lines[id].SendAsync());
            """;
        var line = $"interface ILine{baseList} {{ Task SendAsync(); }}";

        Assert.EndsWith(
            fix,
            await FindMessageAsync(Code + line, "public Dictionary<string, ILine> Lines = [];"),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task The_result_of_a_task_is_state_if_a_route_returns_it()
    {
        const string Members = """
            Dictionary<string, Task<string>> m = [];
            public void Write(string id) => m[id] = Task.FromResult(id);
            public async Task<string> Read(string id) => await m[id];
            """;
        Assert.EndsWith("Use a shared store.", await FindMessageAsync(Routes, Members), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("""app.MapGet("/", (Holder holder) => holder.Names[0]);""", true)]
    public async Task A_collection_that_only_a_worker_goes_through_is_no_warning(string route, bool isWarning)
    {
        const string Code = """
            app.MapPut("/", (Holder holder, string id) => holder.Names.Add(id));
            class Feed(Holder holder) : BackgroundService
            {
                protected override async Task ExecuteAsync(CancellationToken stop)
                {
                    foreach (var name in holder.Names) await File.WriteAllTextAsync(name, "news", stop);
                }
            }
            """;
        var finding = await FindAsync(route + Code, "public List<string> Names = [];");

        Assert.Equal(isWarning ? DiagnosticSeverity.Warning : DiagnosticSeverity.Info, finding!.Severity);
    }

    [Theory]
    [InlineData("if (m.ContainsKey(id)) return false; m[id] = File.ReadAllText(id); return true;", "return m[id];", true)]
    [InlineData("if (m.ContainsKey(id)) return true; m[id] = File.ReadAllText(id); return true;", "return m[id];", false)]
    [InlineData(
        "m[id] = File.ReadAllText(id); return true;",
        "if (!m.TryGetValue(id, out var text)) throw new Exception(); " + Refresh,
        true
    )]
    [InlineData("m[id] = File.ReadAllText(id); return true;", "m.TryGetValue(id, out var text); " + Refresh, false)]
    public async Task Loaded_data_is_state_if_a_miss_does_not_load_it(string write, string read, bool isState)
    {
        var members = $$"""
            Dictionary<string, string> m = [];
            public bool Write(string id) { {{write}} }
            public object Read(string id) { {{read}} }
            """;
        Assert.Equal(isState, await FindMessageAsync(Routes, members) is not null);
    }

    [Theory]
    [InlineData("override Task OnDisconnectedAsync", false)]
    [InlineData("Task LeaveAsync", true)]
    public async Task Entries_that_end_with_their_connection_are_not_state_if_only_a_worker_reads_them(
        string removal,
        bool isReported
    )
    {
        var types = $$"""
            class Chat(Holder holder) : Microsoft.AspNetCore.SignalR.Hub
            {
                public void Join(string room) => holder.Rooms[Context.ConnectionId] = room;
                public {{removal}}(Exception? error) { holder.Rooms.Remove(Context.ConnectionId); return Task.CompletedTask; }
            }
            class Feed(Holder holder) : BackgroundService
            {
                protected override async Task ExecuteAsync(CancellationToken stop)
                {
                    await File.WriteAllTextAsync(holder.Rooms[Console.ReadLine()], "news", stop);
                }
            }
            """;

        Assert.Equal(isReported, await FindMessageAsync(types, "public Dictionary<string, string> Rooms = [];") is not null);
    }

    private static async Task<string?> FindMessageAsync(string code, string members) =>
        (await FindAsync(code, members))?.GetMessage(CultureInfo.InvariantCulture);

    private static async Task<Diagnostic?> FindAsync(string code, string members)
    {
        var found = await new RuleTest { Analyzer = new FactRulesAnalyzer() }.RunAsync(
            $$"""
            using System.Threading.Channels;
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddSingleton<Holder>();
            var app = builder.Build();
            {{code}}
            class Holder { {{members}} }
            """
        );
        return found.SingleOrDefault(d => d.Id == "SPOF4001" && !d.Properties.ContainsKey("hasUnknownWriter"));
    }
}
