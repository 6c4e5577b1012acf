using System.Text.RegularExpressions;
using Spof.Tool.Tests.Joins;

namespace Spof.Tool.Tests.Commands;

/// <summary>The lines that <c>spof explain</c> prints confirm or remove a claim in every output.</summary>
public sealed class CorrectionTests : IDisposable
{
    private const string MailSetup = """builder.Services.AddHttpClient<Mail>(http => http.BaseAddress = new("http://mail"));""";
    private const string Carts = """
        var carts = new Dictionary<string, string>();
        app.MapPut("/cart", (string id, string text) => { carts[id] = text; });
        app.MapGet("/cart", (string id) => carts[id]);
        """;

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("'desk' requires 'mail'", false)]
    [InlineData("'Mail' in desk/Program.cs does not retry", true)]
    public async Task A_denied_premise_removes_a_retry_warning(string premise, bool isStillRequired)
    {
        CreateMailSystem().WriteTo(_folder, "");
        Assert.Contains("SPOF3001", await RunAsync("scan", "-v", "detailed"), StringComparison.Ordinal);

        await AnswerAsync("mail", premise, "deny");

        var screen = await RunAsync("scan", "-v", "detailed");
        Assert.DoesNotContain("SPOF3001", screen, StringComparison.Ordinal);
        Assert.DoesNotContain("spof.yml:1:", screen, StringComparison.Ordinal);
        Assert.Equal(isStillRequired, (await RunAsync("routes", "--format", "csv")).Contains(",hard,", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_denied_dependency_keeps_the_warning_for_another_workload_of_the_program()
    {
        CreateMailSystem().Deploy("copy", 2, image: "acme/desk").WriteTo(_folder, "");

        await AnswerAsync("mail", "'desk' requires 'mail'", "deny");

        Assert.Contains("SPOF3001", await RunAsync("scan", "-v", "detailed"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_guess_about_retries_is_a_condition_until_the_owner_confirms_it()
    {
        const string Guess = "no retries come from desk.Platform";
        CreateMailSystem("desk.Platform").WriteTo(_folder, "");
        Assert.Matches($"Is it true that {Guess}".Replace(" ", @"\s+"), await RunAsync("scan"));
        Assert.Contains($"Is it true that {Guess}?", await RunAsync("doctor"), StringComparison.Ordinal);

        await AnswerAsync("mail", Guess, "confirm");

        var screen = await RunAsync("scan");
        Assert.DoesNotContain(Guess, screen, StringComparison.Ordinal);
        Assert.Contains("without retries", screen, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_edit_of_a_deployment_that_may_not_be_production_needs_a_confirmation()
    {
        PremiseTests.CreateChart(1, 3).AddProgram("desk", "", """app.MapGet("/", () => 1);""").WriteTo(_folder, "");
        Assert.Contains("The edit assumes that", await RunAsync("fix", "--write"), StringComparison.Ordinal);
        Assert.Contains("unsafe   The edit assumes that", await RunAsync("fix", "--unsafe"), StringComparison.Ordinal);
        Assert.Equal("replicas: 1", Read("chart/values.yaml"));

        await AnswerAsync("desk", "is production", "confirm");

        Assert.DoesNotContain("The edit assumes that", await RunAsync("fix", "--unsafe"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("rules: { SPOF4001: { level: note } }", false)]
    [InlineData("rules: { SPOF4001: { level: none } }", true)]
    [InlineData("rules: { SPOF7060: { level: none } }", true)]
    [InlineData("rules: { 'SPOF706*': { level: none } }", false)]
    [InlineData(null, true)]
    public async Task Denied_state_blocks_neither_the_advice_nor_the_fix(string? settings, bool isFixed)
    {
        new SmallSystem()
            .Deploy("desk", 1)
            .AddProgram("desk", "", Carts)
            .AddFile("spof.yml", settings ?? "")
            .WriteTo(_folder, "");
        if (settings is null)
        {
            await AnswerAsync("desk", "must still be shared", "deny");
        }

        Assert.Equal(!isFixed, (await RunAsync("scan")).Contains("shared store", StringComparison.Ordinal));
        await RunAsync("fix", "--unsafe", "--write");
        Assert.Equal(isFixed, Read("k8s/desk.yaml").Contains("replicas: 2", StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_row_of_an_unresolved_address_can_be_denied()
    {
        const string Setup =
            """builder.Services.AddHttpClient<Mail>(http => http.BaseAddress = new(builder.Configuration["Post:Url"]));""";
        CreateMailSystem()
            .AddProgram("desk", Setup, SmallSystemParts.MailRoute, SmallSystemParts.MailClient)
            .WriteTo(_folder, "");

        await AnswerAsync("Post:Url", "production calls", "deny");

        var screen = await RunAsync("scan", "-v", "detailed");
        Assert.DoesNotContain("Post:Url", screen, StringComparison.Ordinal);
        Assert.DoesNotContain("SPOF3001", screen, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(
        "deny: Mial in desk/Program.cs does not retry",
        "the nearest entry is premises: [{ deny: 'no-retries(Mail, desk/Program.cs)' }]"
    )]
    [InlineData("deny: desk requires mail", "the nearest entry is links: [{ from: 'desk', to: 'mail', strength: none }]")]
    [InlineData("confirm: Mail in desk/Program.cs does not retry", "has no effect")]
    [InlineData("deny: desk runs 7 instances", "matches nothing; 'spof explain' prints")]
    [InlineData("confirm: a, deny: b", "either 'confirm' or 'deny'")]
    public async Task An_answer_without_effect_is_reported_with_its_line(string entry, string expected)
    {
        CreateMailSystem().AddFile("spof.yml", $"premises:\n  - {{ {entry} }}").WriteTo(_folder, "");

        var screen = (await RunAsync("scan")).ReplaceLineEndings(" ");

        Assert.Contains("spof.yml:2", screen, StringComparison.Ordinal);
        Assert.Contains(expected, screen, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_denial_keeps_the_state_of_the_same_name_in_another_file()
    {
        const string Controller = """
            using Microsoft.AspNetCore.Mvc;
            public class OrdersController : ControllerBase
            {
                static readonly Dictionary<string, string> Orders = new();
                [HttpPost("AREA")] public void Add(string id, string text) => Orders[id] = text;
                [HttpGet("AREA")] public string Get(string id) => Orders[id];
            }
            """;
        new SmallSystem()
            .Deploy("desk", 1)
            .AddProgram("desk", "builder.Services.AddControllers();", "app.MapControllers();")
            .AddFile("desk/Drafts.cs", "namespace Drafts;" + Controller.Replace("AREA", "drafts"))
            .AddFile("desk/Paid.cs", "namespace Paid;" + Controller.Replace("AREA", "paid"))
            .WriteTo(_folder, "");

        await AnswerAsync("desk", "Drafts.cs must still be shared", "deny");

        Assert.Contains("desk/Paid.cs", await RunAsync("fix", "--write"), StringComparison.Ordinal);
        Assert.Contains("replicas: 1", Read("k8s/desk.yaml"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("""app.UseMiddleware(Type.GetType(app.Configuration["Middleware"]));""", true)]
    public async Task A_class_that_may_be_loaded_by_name_is_a_doubt_about_a_second_instance(string registration, bool isDoubted)
    {
        const string Uploads = """
            class Uploads(RequestDelegate next, IWebHostEnvironment host)
            {
                public Task InvokeAsync(HttpContext context) =>
                    context.Request.Form.Files[0].CopyToAsync(File.Create(Path.Combine(host.WebRootPath, "uploads", "file")));
            }
            """;
        new SmallSystem()
            .Deploy("desk", 1)
            .AddProgram("desk", "", registration + SmallSystemParts.Plain, Uploads)
            .WriteTo(_folder, "");

        var output = await RunAsync("fix");

        Assert.Equal(isDoubted, !output.Contains("A scan cannot show", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("await foreach (var item in queue.Reader.ReadAllAsync())", "is affected")]
    [InlineData("while (await new PeriodicTimer(TimeSpan.FromHours(1)).WaitForNextTickAsync())", "may be affected")]
    public async Task The_vendor_of_a_hosted_service_affects_its_program(string loop, string expected)
    {
        var sender = $$"""
            class Sender(System.Threading.Channels.Channel<string> queue) : BackgroundService
            {
                protected override async Task ExecuteAsync(CancellationToken token)
                {
                    {{loop}} try { await new HttpClient().GetStringAsync("https://api.vendor.io"); } catch (Exception) { }
                }
            }
            """;
        new SmallSystem()
            .Deploy("desk", 2)
            .AddProgram("desk", "builder.Services.AddHostedService<Sender>();", SmallSystemParts.Plain, sender)
            .WriteTo(_folder, "");

        Assert.Contains($"1 of 1 service {expected}", await RunAsync("fail", "api.vendor.io"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "GET /a")]
    [InlineData(", routes: [GET /a]", "GET /b")]
    [InlineData(", routes: ['*']", null)]
    public async Task A_link_can_add_routes_to_a_dependency(string routes, string? firstRouteThatStaysUp)
    {
        const string Routes = """app.MapGet("/a", () => 1); app.MapGet("/b", () => 2);""" + SmallSystemParts.MailRoute;
        CreateMailSystem()
            .AddProgram("desk", MailSetup, Routes, SmallSystemParts.MailClient)
            .AddFile("spof.yml", $"links: [{{ from: desk, to: mail{routes} }}]")
            .WriteTo(_folder, "");

        var up = Regex.Match(await RunAsync("fail", "mail"), @"up +desk +(GET /\w)");

        Assert.Equal(firstRouteThatStaysUp ?? "", up.Groups[1].Value);
        Assert.Equal(
            firstRouteThatStaysUp == "GET /b",
            (await RunAsync("routes", "--format", "csv")).Contains("GET /a,mail,hard", StringComparison.Ordinal)
        );
        Assert.Equal(routes == "", (await RunAsync("scan")).Contains("has no effect", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("start-up", @"down +desk +GET /a, GET /b\s+up +desk +GET /c")]
    [InlineData("start-up, /b", @"down +desk +GET /a\s+up +desk +GET /b, GET /c")]
    [InlineData("/b", @"down +desk +GET /a\s+cannot restart +desk")]
    public async Task A_link_can_remove_routes_and_startup_from_a_dependency(string routes, string expected)
    {
        const string Routes = """
            await Call();
            app.MapGet("/a", Call);
            app.MapGet("/b", Call);
            app.MapGet("/c", () => 1);
            static Task<string> Call() => new HttpClient().GetStringAsync("https://api.vendor.io");
            """;
        new SmallSystem()
            .Deploy("desk", 2)
            .AddProgram("desk", "", Routes)
            .AddFile("spof.yml", $"links: [{{ from: desk, to: api.vendor.io, routes: [{routes}], strength: none }}]")
            .WriteTo(_folder, "");

        Assert.Matches(expected, await RunAsync("fail", "api.vendor.io"));
    }

    [Fact]
    public async Task The_absence_of_further_callers_is_not_marked_as_read()
    {
        const string Routes = """app.MapGet("/a", () => 1);""" + SmallSystemParts.MailRoute;
        CreateMailSystem().AddProgram("desk", MailSetup, Routes, SmallSystemParts.MailClient).WriteTo(_folder, "");

        Assert.Matches("unknown +no further route of 'desk'", await RunAsync("explain", "mail"));
    }

    [Theory]
    [InlineData(", command: [dotnet, desk.dll]", true)]
    [InlineData("", false)]
    public async Task A_stated_program_is_redundant_if_the_files_show_it(string command, bool isRedundant)
    {
        var spec = "spec: { template: { spec: { containers: [{ name: main, image: acme/other" + command + " }] } } }";
        new SmallSystem()
            .AddObject("apps/v1", "Deployment", "front", spec)
            .AddProgram("desk", "", SmallSystemParts.Plain)
            .AddFile("spof.yml", "programs: [{ project: desk, runsIn: [front] }]")
            .WriteTo(_folder, "");

        Assert.Equal(isRedundant, (await RunAsync("scan")).Contains("'programs' has no effect", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("links: [{ from: desk, to: mail, routes: [], strength: none }]", "at least one route")]
    [InlineData("links: [{ from: desk, to: mail, routes: [/a] }, { from: desk, to: mail, strength: soft }]", "another strength")]
    [InlineData("programs: [{ project: desk, runsIn: none }, { project: desk, runsIn: [desk] }]", "contradicts line 1")]
    public async Task An_ambiguous_correction_is_an_error(string settings, string expected)
    {
        CreateMailSystem().AddFile("spof.yml", settings).WriteTo(_folder, "");

        Assert.Contains(expected, await RunAsync("scan"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_denied_startup_dependency_does_not_return_as_a_code_finding()
    {
        const string Setup = """builder.Services.AddSingleton(StackExchange.Redis.ConnectionMultiplexer.Connect("cache"));""";
        new SmallSystem()
            .Deploy("desk", 2)
            .Deploy("cache", 1, image: "redis")
            .AddProgram("desk", Setup, SmallSystemParts.Plain, "", "StackExchange.Redis")
            .WriteTo(_folder, "");

        await AnswerAsync("cache", "at startup", "deny");

        Assert.DoesNotContain("SPOF2008", await RunAsync("scan", "-v", "detailed"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Manifests_that_are_not_production_do_not_pass_the_gate_alone()
    {
        new SmallSystem().Deploy("desk", 1).AddFile("spof.yml", "targets: [none]").WriteTo(_folder, "");

        Assert.Contains("Nothing to analyze", await RunAsync("scan"), StringComparison.Ordinal);
    }

    private static SmallSystem CreateMailSystem(params string[] packages) =>
        new SmallSystem()
            .Deploy("desk", 2)
            .Deploy("mail", 2)
            .AddProgram("desk", MailSetup, SmallSystemParts.MailRoute, SmallSystemParts.MailClient, packages);

    private string Read(string path) => File.ReadAllText(Path.Join(_folder.Root, path));

    private async Task<string> RunAsync(params string[] arguments)
    {
        var (_, output, error) = await ShopFixture.RunAsync([.. arguments, "--path", _folder.Root]);
        return output + error;
    }

    private async Task AnswerAsync(string subject, string premise, string answer)
    {
        var line = (await RunAsync("explain", subject))
            .Split('\n', StringSplitOptions.TrimEntries)
            .SkipWhile(text => text != "Premises")
            .SkipWhile(text => !text.Contains(premise, StringComparison.Ordinal))
            .First(text => text.StartsWith(answer, StringComparison.Ordinal));
        _folder.WithFile("spof.yml", line[answer.Length..].Trim());
    }
}
