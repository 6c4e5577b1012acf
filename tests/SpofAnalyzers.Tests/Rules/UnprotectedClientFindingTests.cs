using SpofAnalyzers.Code;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;
using SpofAnalyzers.Tests.Http;

namespace SpofAnalyzers.Tests.Rules;

public sealed class UnprotectedClientFindingTests
{
    private const string Timeout = """client.AddResilienceHandler("limit", b => b.AddTimeout(TimeSpan.FromSeconds(2)));""";
    private const string OptionalRetries = """if (settings["Retry"] == "on") client.AddStandardResilienceHandler();""";
    private const string Read = """await http.GetAsync("free");""";

    private static readonly UnprotectedClientRule Rule = new();

    [Theory]
    [InlineData("\"http://berths\"", "'berths'")]
    [InlineData("settings[\"Remote\"]", "'quay'")]
    [InlineData("settings[\"Remote\"] ?? \"http://berths\"", "'quay'")]
    [InlineData("settings[\"Unset\"]", "the service at 'Unset'")]
    [InlineData("settings[\"Unset\"] ?? \"https://yourstore.com\"", "the service at 'Unset'")]
    [InlineData("\"https://yourstore.com\"", null)]
    [InlineData("args[0]", null)]
    public async Task A_service_is_described_by_its_host_or_else_its_setting(string address, string? service)
    {
        var test = new RuleTest
        {
            Analyzer = new UnprotectedClientAnalyzer(),
            AdditionalFiles = [("appsettings.json", """{ "Remote": "http://quay" }""")],
        };

        var found = Assert.Single(
            await test.RunAsync(CreateProgram($"client.ConfigureHttpClient(c => c.BaseAddress = new Uri({address}));"))
        );

        Assert.Equal(service, found.Properties["service"]);
        Assert.Contains($"calls {service ?? "a remote service"} without", found.GetMessage(null), StringComparison.Ordinal);
    }

    [Fact]
    public void A_call_to_a_third_party_is_preferred_and_needs_a_fallback()
    {
        var finding = Assert.Single(
            Rule.Analyze(CreateProgram(calls: Read + """await http.GetAsync("https://api.stripe.com");"""))
        );

        Assert.Equal(("api.stripe.com", "true"), (finding.Properties["host"], finding.Properties["isThirdParty"]));
        Assert.EndsWith(" and a fallback.", finding.FormatMessage(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "Add a retry handler", "Add a retry handler")]
    [InlineData(Timeout, "Add retries to its policies.", "Add a retry strategy")]
    public void The_advice_depends_on_whether_the_client_has_a_pipeline(string setup, string action, string fix)
    {
        var finding = Assert.Single(Rule.Analyze(CreateProgram(setup)));

        Assert.Contains(action, finding.FormatMessage(), StringComparison.Ordinal);
        Assert.StartsWith(fix, finding.Fix, StringComparison.Ordinal);
    }

    [Fact]
    public void A_gRPC_client_is_advised_to_add_a_retry_policy()
    {
        var finding = Assert.Single(
            Rule.Analyze(
                """
                using Grpc.Core;

                var builder = WebApplication.CreateBuilder(args);
                builder.Services.AddGrpcClient<BerthsClient>(o => o.Address = new Uri("http://berths"));
                builder.Build().MapGet("/", async (BerthsClient berths) => await berths.FindAsync("free"));

                abstract class BerthsClient : ClientBase<BerthsClient>
                {
                    public abstract AsyncUnaryCall<string> FindAsync(string request, CallOptions options = default);
                }
                """
            )
        );

        Assert.EndsWith("Add a RetryPolicy to the channel's ServiceConfig.", finding.FormatMessage(), StringComparison.Ordinal);
        Assert.StartsWith("Add a 'RetryPolicy' or a 'HedgingPolicy'", finding.Fix, StringComparison.Ordinal);
        Assert.Equal("grpc", finding.Properties["dependencyKind"]);
    }

    [Fact]
    public void The_message_names_the_exception_that_a_catch_misses()
    {
        const string Program = """
            var berths = Refit.RestService.ForGenerated<IBerths>("http://berths");
            WebApplication.Create(args).MapGet("/", async () =>
            {
                try
                {
                    return await berths.Find();
                }
                catch (HttpRequestException)
                {
                    return "none";
                }
            });

            interface IBerths
            {
                [Refit.Get("/free")]
                Task<string> Find();
            }
            """;

        var message = Assert.Single(Rule.Analyze(Program)).FormatMessage();

        Assert.StartsWith("The catch around 'Find' misses ApiRequestException.", message, StringComparison.Ordinal);
        Assert.Empty(Rule.Analyze(Program.Replace("HttpRequestException", "Refit.ApiRequestException")));
    }

    [Fact]
    public void A_finding_in_a_library_says_that_its_host_may_add_resilience()
    {
        const string Library = """
            public class Charts(IHttpClientFactory clients)
            {
                public Task Load() => clients.CreateClient().GetAsync("https://api.mapbox.com/a");
            }
            """;

        var finding = Assert.Single(Rule.Analyze(Library, new FactOptions { IsServerLibrary = true }));

        Assert.Contains("or a fallback in this project.", finding.FormatMessage(), StringComparison.Ordinal);
        Assert.Equal("the program that uses this library may add resilience", finding.Caveat);
    }

    [Theory]
    [InlineData("""await http.GetAsync("taken");""", "true")]
    [InlineData("""await http.PostAsync("taken", null);""", "false")]
    public void A_client_only_reads_if_all_its_requests_are_safe_to_repeat(string call, string expected) =>
        Assert.Equal(expected, Assert.Single(Rule.Analyze(CreateProgram(calls: Read + call))).Properties["readsOnly"]);

    [Fact]
    public void A_client_that_the_program_registers_by_interface_also_names_its_class()
    {
        var properties = Assert.Single(Rule.Analyze(CreateProgram())).Properties;

        Assert.Equal(("IBerths", "Berths"), (properties["clientName"], properties["clientClass"]));
        Assert.Null(properties["isRegisteredByLibrary"]);
    }

    [Theory]
    [InlineData(1, OptionalRetries)]
    [InlineData(1, Timeout + OptionalRetries)]
    [InlineData(0, "client.AddStandardResilienceHandler();")]
    public void A_scan_leaves_retries_that_a_setting_turns_on_to_the_deployment(int count, string setup)
    {
        var findings = Scan(CreateProgram(setup));

        Assert.Equal(count, findings.Length);
        Assert.All(findings, finding => Assert.True(finding.DependsOnDeployment));
    }

    [Fact]
    public void A_scan_accepts_a_retry_handler_that_is_passed_to_the_constructor() =>
        Assert.Empty(
            Scan(
                """
                var handler = new Refit.HttpRetryHandler();
                WebApplication.Create(args).MapGet("/", () => new HttpClient(handler).GetStringAsync("http://berths"));
                """
            )
        );

    private static RuleFinding[] Scan(string program) =>
        Rule.Analyze(RuleFindings.CreateScanContext(ClientCode.Compile("Shop", [program], [])));

    private static string CreateProgram(string setup = "", string calls = Read) =>
        $$"""
            using Polly;

            var builder = WebApplication.CreateBuilder(args);
            var settings = builder.Configuration;
            var client = builder.Services.AddHttpClient<IBerths, Berths>();
            {{setup}}
            builder.Build().MapGet("/", (IBerths berths) => berths.Find());

            interface IBerths
            {
                Task Find();
            }

            class Berths(HttpClient http) : IBerths
            {
                public async Task Find()
                {
                    {{calls}}
                }
            }
            """;
}
