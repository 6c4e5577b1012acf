using System.Globalization;
using System.Text.Json.Nodes;
using System.Xml.Linq;
using Spof.Tool.Tests;
using Spof.Tool.Tests.Proving;
using static Spof.Tool.Tests.Proving.ProofFolder;

namespace Spof.EndToEnd.Tests.Proving;

/// <summary>Tests <c>spof prove</c> on a running program whose only dependency is a stub.</summary>
[EndToEnd]
public sealed class RunTests(RunTests.Shop shop) : IClassFixture<RunTests.Shop>
{
    private const string Rates = "api.exchangerate.host";

    [Fact]
    public async Task Claims_are_confirmed_or_refuted_and_observations_reach_the_scan_until_the_code_changes()
    {
        shop.Reset("");
        var before = await shop.RunAsync("routes");

        var (code, result) = await shop.ProveAsync("--expect", "survive");

        Assert.Equal("fails confirmed", GetVerdicts(result, "GET /price", Rates));
        Assert.Equal("works confirmed", GetVerdicts(result, "GET /banner", Rates));
        Assert.Equal("works refuted", GetVerdicts(result, "GET /broken-fallback", Rates));
        Assert.Equal("unknown observed", GetVerdicts(result, "GET /filtered", Rates));
        Assert.Equal("fails notTested", GetVerdicts(result, "GET /cached", Rates));
        Assert.Equal("fails notTested", GetVerdicts(result, "POST /price", Rates));
        Assert.Equal("fails confirmed", GetVerdicts(result, "GET /price", Rates, "shortOutage"));
        Assert.Equal("works confirmed", GetVerdicts(result, "startup", Rates));
        Assert.Equal((1, $"Failed: Shop does not survive a 3 s outage of {Rates}."), (code, $"{result["summary"]}"));

        Assert.Matches($"GET /filtered +may need {Rates}", before.Out);
        Assert.Matches($"GET /filtered +requires {Rates}", (await shop.RunAsync("routes")).Out);
        var summary = await shop.RunAsync("scan", "-v", "normal");
        Assert.Contains("Observed by spof prove: 1 dependency.", summary.Out, StringComparison.Ordinal);

        File.AppendAllText(shop["Shop/Program.cs"], "// changed\n");
        Assert.Matches($"GET /filtered +may need {Rates}", (await shop.RunAsync("routes")).Out);
        Assert.Contains("1 observation has expired", (await shop.RunAsync("scan")).Out, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Requests_use_earlier_responses_and_status_200_is_not_enough()
    {
        shop.Reset(
            """
            @id = {{$guid}}
            # @setup
            POST {{shop}}/test/login
            ###
            # @name created
            POST {{shop}}/test/echo

            { "id": "{{id}}", "token": "not-a-real-token" }
            ###
            # @before created
            # @expect {{id}} ada
            POST {{shop}}/test/echo

            {{created.response.body.$.id}}
            ###
            # @expect missing
            POST {{shop}}/test/echo
            ###
            POST {{shop}}/test/echo

            <blazor-ssr><template type="error">
            ###
            POST {{shop}}/test/cut
            ###
            POST {{shop}}/test/redirect
            ###
            POST {{shop}}/test/echo

            {{undefined}}
            """
        );

        var (code, result) = await shop.ProveAsync();

        string[] expected =
        [
            "200",
            "200",
            "200",
            "200 without the expected text",
            "200 with a Blazor error",
            "200 with a truncated body",
            "302, a redirect without @status",
            "{{undefined}} has no value",
        ];
        Assert.Equal(expected, GetOutcomes(result)[..expected.Length]);

        // The run stops before the first outage. Only the start of two copies was tested.
        Assert.Equal((4, "startup"), (code, $"{Assert.Single(result["claims"]!.AsArray())!["subject"]}"));
        Assert.Contains("(200 without the expected text)", $"{result["summary"]}", StringComparison.Ordinal);
        Assert.DoesNotContain("not-a-real-token", result.ToJsonString(), StringComparison.Ordinal);
        Assert.Equal(["prove.yml", "requests.http"], Directory.GetFiles(shop[".spof"]).Select(Path.GetFileName).Order());
    }

    [Fact]
    public async Task A_program_is_isolated_from_the_network_and_the_environment()
    {
        // Linux delivers 0.0.0.0 to this machine, so nothing leaves it even if the guard fails.
        shop.Reset(
            """
            # @expect [] http://127.0.0.1:
            POST {{shop}}/test/environment
            ###
            # @expect 403
            POST {{shop}}/test/call?url=http://other.invalid
            ###
            POST {{shop}}/test/connect?address=0.0.0.0
            """
        );

        var (code, output, _) = await SpofProcess.RunAsync(
            ["prove", "--path", shop.Root, "--trace", "--yes", "--no-build", "--format", "json"],
            new Dictionary<string, string> { ["CLOUD_TOKEN"] = "not-a-real-token" }
        );

        var result = JsonNode.Parse(output)!;
        Assert.Equal(["200", "200", "connection failed"], GetOutcomes(result)[..3]);
        Assert.Equal(
            [
                "Shop was stopped before it connected to 0.0.0.0:9, which is not loopback, before any outage. To see its output, run it with 'dotnet run'.",
                "Shop called other.invalid, which was blocked because it is not loopback.",
            ],
            result["warnings"]!.AsArray().Select(warning => $"{warning}")
        );
        Assert.Equal(4, code);
    }

    [Theory]
    [InlineData("INT")]
    [InlineData("KILL")]
    public async Task The_program_ends_when_the_tool_is_interrupted(string signal)
    {
        shop.Reset("POST {{shop}}/test/hang");
        using var tool = SpofProcess.Start(
            ["prove", "--path", shop.Root, "--yes", "--no-build"],
            wrapper: ["env", "--default-signal=INT"]
        );
        var exit = SpofProcess.WaitForExitAsync(tool);
        while (!File.Exists(shop["Shop/obj/port"]) && !exit.IsCompleted)
        {
            await Task.Delay(100, TestContext.Current.CancellationToken);
        }

        await ExternalPrograms.RunAsync(shop.Root, ["bash", "-c", $"kill -{signal} {tool.Id}"]);
        await exit;

        // The port closes when the process ends, even if no parent collects its exit code.
        var port = int.Parse(File.ReadAllText(shop["Shop/obj/port"]), CultureInfo.InvariantCulture);
        var server = new System.Net.DnsEndPoint("127.0.0.1", port);
        for (
            var attempt = 0;
            await Spof.Proving.Network.Loopback.CanConnectAsync(server, TestContext.Current.CancellationToken);
            attempt++
        )
        {
            Assert.True(attempt < 300, "The program still runs.");
            await Task.Delay(100, TestContext.Current.CancellationToken);
        }
    }

    [LongFact]
    public async Task Options_add_a_silent_start_and_give_each_request_its_own_short_outage()
    {
        string[] skipped = ["cached", "broken-fallback", "filtered"];
        shop.Reset(string.Concat(skipped.Select(path => "###\n# @skip\nGET {{shop}}/" + path + "\n")));

        var (code, _, steps) = await shop.RunAsync("prove", "--yes", "--no-build", "--patience", "5", "--start", "--sequential");

        Assert.Equal(0, code);
        Assert.Equal(2, steps.Split('\n').Count(step => step == $"{Rates}: 3 s outage"));
        Assert.Contains($"{Rates}: silent at startup", steps, StringComparison.Ordinal);
    }

    [LongFact]
    public async Task A_run_that_tests_nothing_is_inconclusive()
    {
        shop.Reset("").Add(".spof/prove.yml", $"servers: {{ {Rates}: none }}");

        var (code, output, _) = await shop.RunAsync("prove", "--yes", "--no-build", "--format", "junit");

        Assert.Equal(4, code);
        Assert.Equal(
            "Inconclusive: No claim was tested.",
            Assert.Single(XDocument.Parse(output).Descendants("failure")).Attribute("message")!.Value
        );
    }

    private static string[] GetOutcomes(JsonNode result) =>
        [.. result["requests"]!.AsArray().Select(request => $"{request!["outcome"]!["description"]}")];

    public sealed class Shop()
        : ProofFolder(
            """
            builder.Services.AddHttpClient<RatesClient>(client =>
            {
                client.BaseAddress = new Uri("https://api.exchangerate.host");
                client.Timeout = TimeSpan.FromSeconds(3);
            });
            var app = builder.Build();
            app.MapGet("/price", (RatesClient rates) => rates.GetAsync());
            app.MapPost("/price", (RatesClient rates) => rates.GetAsync());
            app.MapGet("/cached", (RatesClient rates, bool? refresh) => refresh == true ? rates.GetAsync() : Task.FromResult("1"));
            app.MapGet("/banner", async (RatesClient rates) =>
            {
                try { return await rates.GetAsync(); }
                catch (Exception) { return "1"; }
            });
            app.MapGet("/broken-fallback", async (RatesClient rates, IConfiguration settings) =>
            {
                try { return await rates.GetAsync(); }
                catch (Exception) { return settings["DefaultRate"].Trim(); }
            });
            app.MapGet("/filtered", async (RatesClient rates) =>
            {
                try { return await rates.GetAsync(); }
                catch (Exception error) when (error.Message.Length == 0) { return "1"; }
            });

            app.MapPost("/test/login", (HttpResponse response) => response.Cookies.Append("user", "ada", new() { Secure = true }));
            app.MapPost("/test/echo", async (HttpRequest request) =>
            {
                var body = await new StreamReader(request.Body).ReadToEndAsync();
                return body.StartsWith('{') ? body : $"{body} {request.Cookies["user"]}";
            });
            app.MapPost("/test/redirect", () => Results.Redirect("/login"));
            app.MapPost("/test/cut", async (HttpResponse response) =>
            {
                await response.WriteAsync("start");
                await response.Body.FlushAsync();
                throw new InvalidOperationException();
            });
            app.MapPost("/test/environment", () => $"[{Environment.GetEnvironmentVariable("CLOUD_TOKEN")}] {app.Urls.Single()}");
            app.MapPost("/test/call", async (string url) => (int)(await new HttpClient().GetAsync(url)).StatusCode);
            app.MapPost("/test/connect", (string address) =>
                new System.Net.Sockets.TcpClient().ConnectAsync(System.Net.IPAddress.Parse(address), 9));
            app.MapPost("/test/hang", (HttpContext http) =>
            {
                File.WriteAllText("obj/port.tmp", $"{http.Connection.LocalPort}");
                File.Move("obj/port.tmp", "obj/port");
                return Task.Delay(TimeSpan.FromMinutes(1));
            });
            app.Run();

            public class RatesClient(HttpClient http)
            {
                public Task<string> GetAsync() => http.GetStringAsync("/v1/rate");
            }
            """
        ),
            IAsyncLifetime
    {
        public async ValueTask InitializeAsync()
        {
            Assert.SkipUnless(OperatingSystem.IsLinux(), "Only on Linux does a program trust the certificate of a stub.");
            await BuildAsync();
        }

        public ProofFolder Reset(string requests)
        {
            Add(".spof/prove.yml", $"stubs: {{ {Rates}: [{{ request: GET /v1/*, body: '2' }}] }}");
            File.Delete(this[".spof/observed.json"]);
            File.Delete(this[".spof/instances.json"]);
            File.Delete(this["Shop/obj/port"]);
            return Add(".spof/requests.http", requests);
        }

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }
    }
}
