using Spof.Model;
using static Spof.Tool.Tests.Joins.SmallSystemParts;

namespace Spof.Tool.Tests.Joins;

/// <summary>A call is required or optional only if the call graph shows what its failure does.</summary>
public sealed class UncertainCallTests
{
    [Theory]
    [InlineData("public IEnumerator<Task> GetEnumerator() { yield return mail.SendAsync(); }")]
    [InlineData(
        "public Task Current { get; set; } public Batch GetEnumerator() => this; public bool MoveNext() { Current = mail.SendAsync(); return Random.Shared.Next() > 1; }"
    )]
    public async Task A_task_that_passes_through_an_enumerator_is_not_optional(string members)
    {
        const string Route = """app.MapGet("/", async (Mail mail) => { foreach (var task in new Batch(mail)) await task; });""";
        var system = new SmallSystem().AddProgram(
            "desk",
            "builder.Services.AddHttpClient<Mail>();",
            Route,
            $"{MailClient} class Batch(Mail mail) {{ {members} }}"
        );

        Assert.Equal(DependencyStrength.Unknown, Assert.Single((await GetRootRouteAsync(system)).Needs).Level);
    }

    [Fact]
    public async Task A_task_that_is_stored_and_also_returned_is_required()
    {
        const string Route = """app.MapGet("/", (Mail mail) => new Receipt(mail).GetAsync());""";
        const string Receipt = "class Receipt(Mail mail) { Task _sent; public Task GetAsync() => _sent ??= mail.SendAsync(); }";
        var system = new SmallSystem().AddProgram("desk", "builder.Services.AddHttpClient<Mail>();", Route, MailClient + Receipt);

        Assert.Equal(DependencyStrength.Hard, Assert.Single((await GetRootRouteAsync(system)).Needs).Level);
    }

    [Theory]
    [InlineData("job.Status = TaskStatus.Faulted;", DependencyStrength.Unknown)]
    [InlineData("job.Status = TaskStatus.Faulted; throw;", DependencyStrength.Hard)]
    [InlineData("job.Note = \"none\";", DependencyStrength.Unknown)]
    [InlineData("job.Receipt = \"none\";", DependencyStrength.Soft)]
    public async Task A_handler_that_only_sets_a_status_is_no_fallback(string handler, DependencyStrength expected)
    {
        var route =
            $$"""app.MapGet("/", async (Mail mail, Job job) => { try { await mail.SendAsync(); } catch { {{handler}} } });""";
        var system = new SmallSystem().AddProgram(
            "desk",
            "builder.Services.AddHttpClient<Mail>();",
            route,
            MailClient
                + "class Job { public TaskStatus Status; public string Receipt, Note; static int Rate(Job job) => job.Note is null ? 200 : 500; }"
        );

        Assert.Equal(expected, Assert.Single((await GetRootRouteAsync(system)).Needs).Level);
    }

    [Theory]
    [InlineData(
        "if (context.Result is ObjectResult { Value: null }) context.Result = new StatusCodeResult(503);",
        DependencyStrength.Unknown
    )]
    [InlineData("Console.WriteLine(context.Result);", DependencyStrength.Soft)]
    public async Task A_result_filter_may_turn_a_fallback_into_an_error(string filter, DependencyStrength expected)
    {
        var types = $$"""
            public {{MailClient}}
            class Check : ResultFilterAttribute { public override void OnResultExecuting(ResultExecutingContext context) { {{filter}} } }
            public class Letters(Mail mail) : ControllerBase
            {
                [Check, HttpGet("/")] public async Task<string> Get() { try { return await mail.SendAsync(); } catch { return null; } }
            }
            """;
        var system = new SmallSystem()
            .AddProgram("desk", "builder.Services.AddHttpClient<Mail>();", "app.MapControllers();", types)
            .AddUsings("desk", "Microsoft.AspNetCore.Mvc", "Microsoft.AspNetCore.Mvc.Filters");

        Assert.Equal(expected, Assert.Single((await GetRootRouteAsync(system)).Needs).Level);
    }

    [Theory]
    [InlineData("Letter", 1)]
    [InlineData("Folder", 1)]
    [InlineData("Stamp", 0)]
    public async Task A_mapping_may_call_the_resolvers_of_its_result(string result, int needs)
    {
        const string Types = """
            record Letter; record Stamp; record Folder(List<Letter> Letters);
            class Sender(Mail mail) : IValueResolver<int, Letter, string>
            {
                public string Resolve(int source, Letter letter, string member, ResolutionContext context) => mail.SendAsync().Result;
            }
            """;
        var route = $"""app.MapGet("/", (IMapper mapper) => mapper.Map<{result}>(1));""";
        var system = new SmallSystem()
            .AddProgram("desk", "builder.Services.AddHttpClient<Mail>();", route, MailClient + Types, "AutoMapper")
            .AddUsings("desk", "AutoMapper");

        Assert.Equal(needs, (await GetRootRouteAsync(system)).Needs.Count(need => need.Level == DependencyStrength.Unknown));
    }

    [Fact]
    public async Task Deeply_nested_delegates_are_not_lost_when_a_method_has_many_callers()
    {
        const string Plan =
            "new() { Next = new() { Next = new() { Next = new() { Next = new() { Steps = [() => mail.SendAsync()] } } } } }";
        const string Type = """
            class Plan
            {
                public Plan Next;
                public List<Func<Task>> Steps;
                public static async Task Run(Plan plan) { foreach (var step in plan.Next.Next.Next.Next.Steps) await step(); }
            }
            """;
        var routes = "a b c d e f g h ".Split(' ').Select(path => $"""app.MapGet("/{path}", (Mail mail) => Plan.Run({Plan}));""");
        var system = new SmallSystem().AddProgram(
            "desk",
            "builder.Services.AddHttpClient<Mail>();",
            string.Concat(routes),
            MailClient + Type
        );

        Assert.Equal(DependencyStrength.Unknown, Assert.Single((await GetRootRouteAsync(system)).Needs).Level);
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("""app.MapGet("/photo", (IMinioClient attic) => attic.StatObjectAsync(null));""", true)]
    public async Task A_store_is_required_by_its_calls_and_not_by_building_its_client(string route, bool isRequired)
    {
        const string Setup =
            """builder.Services.AddSingleton<IMinioClient>(new MinioClient().WithEndpoint("attic").WithSSL().Build());""";
        var system = new SmallSystem()
            .AddProgram("desk", Setup, Plain + route, "", "Minio@0.0.1")
            .AddUsings("desk", "Minio")
            .Deploy("desk", 2)
            .Deploy("attic", 1, image: "minio/minio");

        var impacts = (await system.GetSinglePointsAsync()).SelectMany(finding => finding.Services);

        Assert.Equal(isRequired ? ["GET /photo"] : [], impacts.Select(impact => impact.Routes.SingleOrDefault()));
    }

    [Theory]
    [InlineData("options => Describe(options)")]
    [InlineData("Describe")]
    public async Task A_method_can_set_the_address_of_an_identity_provider(string callback)
    {
        const string Package = "Microsoft.AspNetCore.Authentication.OpenIdConnect";
        const string Method =
            """void Describe(OpenIdConnectOptions target) => target.Authority = builder.Configuration["Login"];""";
        var system = new SmallSystem()
            .AddProgram("desk", $"builder.Services.AddAuthentication().AddOpenIdConnect({callback});", Plain, Method, Package)
            .AddUsings("desk", Package);

        Assert.Equal("Login", Assert.Single((await system.ScanAsync()).System.Projects[0].Dependencies).Address.Key);
    }

    [Theory]
    [InlineData("errors.Add(error);", DependencyStrength.Unknown)]
    [InlineData("Console.WriteLine(error);", DependencyStrength.Soft)]
    public async Task A_stored_exception_may_be_thrown_later(string handler, DependencyStrength expected)
    {
        var route = $$"""
            app.MapGet("/", async () =>
            {
                var errors = new List<Exception>();
                await SendAsync(errors);
                if (errors.Count > 0) throw new AggregateException(errors);
            });
            static async Task SendAsync(List<Exception> errors)
            {
                try { await new HttpClient().GetAsync("https://api.postmarkapp.com"); }
                catch (Exception error) { {{handler}} }
            }
            """;

        Assert.Equal(
            expected,
            (await GetRootRouteAsync(new SmallSystem().AddProgram("desk", "", route))).Needs.Max(need => need.Level)
        );
    }

    [Theory]
    [InlineData("store.SaveAsync()", "", true)]
    [InlineData("store.Rows.Count()", "", true)]
    [InlineData(
        "store.SaveAsync()",
        "class Store : IStore { public IQueryable<int> Rows => null; public async Task SaveAsync() { } }",
        false
    )]
    public async Task An_interface_without_a_class_in_the_source_is_unknown(string call, string implementation, bool isUnknown)
    {
        var types = "interface IStore { IQueryable<int> Rows { get; } Task SaveAsync(); }" + implementation;
        var system = new SmallSystem().AddProgram("desk", "", $"""app.MapGet("/", (IStore store) => {call});""", types);

        Assert.Equal(isUnknown, !(await GetRootRouteAsync(system)).Unknowns.IsEmpty);
    }
}
