using Microsoft.CodeAnalysis;

namespace Spof.Code.Tests.Packages;

/// <summary>Calls into a package that has its own connection are classified from its IL.</summary>
public sealed class SdkCallTests
{
    private const string Contracts = "public interface IMill { Task<string> GrindAsync(); }";

    private const string Sdk = """
        public class MillOptions
        {
            public string BaseUrl { get; set; } = "https://api.millworks.com/v1/";
            public string CallbackUrl { get; set; }
        }

        public class MillClient(MillOptions options) : IMill
        {
            private readonly HttpClient _http = new() { BaseAddress = new(options.BaseUrl) };

            private readonly Func<Task> _connect = () => new HttpClient().GetAsync("");
            private readonly Lazy<string> _token = new(() => new HttpClient().GetStringAsync("").Result);

            public string this[int key] { set => Grind(); }
            public string GetToken() => _token.Value;
            public Task StartAsync() => _connect();
            public Orders Orders => new(this);
            public async Task<string> GrindAsync() => await RetryAsync(() => _http.GetStringAsync("grind"), new Version(1, 0));
            public string Grind() => GrindAsync().Result;
            public Task<string> LocateAsync(string ipAddress) => _http.GetStringAsync(ipAddress);
            public void GrindLater() => _ = GrindAsync();
            public async Task<string> SignAsync() { await Task.Yield(); return "signature"; }
            public async Task<string> TryGrindAsync() { try { return await GrindAsync(); } catch (Exception) { return null; } }
            public async IAsyncEnumerable<string> ListAsync() { yield return await GrindAsync(); }

            private static async Task<string> RetryAsync(Func<Task<string>> send, Version version)
            {
                try { return await send(); }
                catch (HttpRequestException) { return await send(); }
            }
        }

        public static class Rates
        {
            private static readonly string Table = new HttpClient().GetStringAsync("").Result;
            public static string Read() => Table;
        }

        public class Orders(MillClient client) { public Task<string> PlaceAsync() => client.GrindAsync(); }

        public static class Extensions { extension(MillClient client) { public string Crush() => client.Grind(); } }

        public static class Documents
        {
            public static string Render(string text) => text.Contains("<img") ? RenderImage(text) : text;
            public static async Task<string> PublishAsync() { await Task.Yield(); return await SendAsync(); }
            public static void Print() => System.Diagnostics.Process.Start("lp");
            public static int Hash() => hash();

            [System.Runtime.InteropServices.DllImport("mill")]
            private static extern int hash();

            private static async Task<string> SendAsync() { await Task.Yield(); return await PostAsync(); }
            private static async Task<string> PostAsync() { await Task.Yield(); return await new HttpClient().GetStringAsync(""); }
            private static string RenderImage(string tag) => tag.Contains("src=") ? Load(tag) : "";
            private static string Load(string url) => url.StartsWith("http") ? new HttpClient().GetStringAsync(url).Result : "";
        }
        """;

    [Theory]
    [InlineData(OptimizationLevel.Release)]
    [InlineData(OptimizationLevel.Debug)]
    public async Task A_call_is_remote_local_or_unknown(OptimizationLevel optimization)
    {
        using var program = new PackagedProgram { Optimization = optimization };

        await AssertHandlersAsync(
            program,
            """var mill = new MillClient(new() { CallbackUrl = "https://shop.contoso.com" });""",
            ("() => mill.GrindAsync()", "Hard api.millworks.com"),
            ("() => mill.Grind()", "Hard api.millworks.com"),
            ("() => mill.Orders.PlaceAsync()", "Hard api.millworks.com"),
            ("() => mill.LocateAsync(\"8.8.8.8\")", "Hard api.millworks.com"),
            ("() => mill.Crush()", "Hard api.millworks.com"),
            ("() => mill.StartAsync()", "Hard api.millworks.com"),
            ("() => mill.ListAsync()", "Hard api.millworks.com"),
            ("(IMill service) => service.GrindAsync()", "Hard api.millworks.com"),
            ("() => Documents.PublishAsync()", "Hard Mill.Sdk"),
            ("() => mill.TryGrindAsync()", "Unknown api.millworks.com"),
            ("() => { try { return mill.Grind(); } catch { return \"\"; } }", "Soft api.millworks.com"),
            ("() => { mill[1] = null; }", "Hard api.millworks.com"),
            ("() => Rates.Read()", "unknown"),
            ("() => mill.GetToken()", "unknown"),
            ("() => mill.SignAsync()", "local"),
            ("() => new MillClient(new()).Orders.ToString()", "local"),
            ("() => mill.GrindLater()", "unknown"),
            ("() => Documents.Render(\"text\")", "unknown"),
            ("() => Documents.Print()", "unknown"),
            ("() => System.Diagnostics.Process.Start(\"lp\").Id", "unknown"),
            ("() => System.Diagnostics.Process.GetCurrentProcess().Id", "local"),
            ("() => new System.Net.Sockets.TcpClient(\"printer\", 515).Connected", "Hard printer"),
            ("() => new System.Net.Sockets.TcpClient().Connected", "local"),
            ("() => Documents.Hash()", "unknown")
        );
    }

    [Fact]
    public async Task A_package_without_network_types_can_reach_the_client_of_another()
    {
        // The padding keeps the package from being decompiled.
        var padding = string.Concat(Enumerable.Range(0, 2000).Select(index => $"public int F{index};"));
        using var program = new PackagedProgram()
            .AddPackage("Mill.Contracts", Contracts)
            .AddPackage("Mill.Sdk", Sdk)
            .AddPackage("Bakery", $"public class Oven(IMill mill) {{ public Task BakeAsync() => mill.GrindAsync(); {padding} }}")
            .AddProgram("", """app.MapGet("/", (Oven oven) => oven.BakeAsync());""");

        Assert.Equal("Hard Bakery", (await program.ReadAsync()).Describe("GET /"));
    }

    [Theory]
    [InlineData("RabbitMQ.Stream.Client")]
    [InlineData("Microsoft.WindowsAzure.Storage")]
    public async Task A_model_does_not_apply_to_another_client_with_a_similar_name(string name)
    {
        using var program = new PackagedProgram()
            .AddPackage(name, $"namespace {name};" + Contracts + Sdk)
            .AddProgram("", $"""app.MapGet("/", () => {name}.Documents.PublishAsync());""");

        Assert.Equal($"Hard {name}", (await program.ReadAsync()).Describe("GET /"));
    }

    [Fact]
    public async Task An_assembly_that_links_outside_its_package_is_a_gap()
    {
        using var program = new PackagedProgram()
            .AddPackage("Mill.Sdk", Contracts + Sdk)
            .AddProgram("", """app.MapGet("/", () => new MillClient(new()).Grind());""");
        var target = Path.Join(program.Repository.Packages, "Mill.Sdk.dll");
        File.Move(program.GetAssemblyPath("Mill.Sdk"), target);
        SymbolicLinks.CreateToFile(program.GetAssemblyPath("Mill.Sdk"), target);

        var model = await program.ReadAsync();

        Assert.Equal("unknown", model.Describe("GET /"));
        Assert.Contains(model.Gaps, gap => gap.Reason.Contains("outside its package", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_call_with_too_many_implementations_is_unknown()
    {
        const string Source = """
            public abstract class Step { public abstract void Run(); }
            public class Upload : Step { public override void Run() => new HttpClient().GetAsync("").Wait(); }
            public static class Steps { public static void Run(Step step) => step.Run(); }
            """;
        var subtypes = string.Concat(Enumerable.Range(0, 300).Select(index => $"class Upload{index} : Upload;"));
        using var program = new PackagedProgram()
            .AddPackage("Mill.Sdk", Source + subtypes)
            .AddProgram("", """app.MapGet("/", () => Steps.Run(new Upload()));""");

        Assert.Equal("unknown", (await program.ReadAsync()).Describe("GET /"));
    }

    [Fact]
    public async Task A_request_through_the_transport_of_a_modeled_client_calls_its_server()
    {
        using var program = new PackagedProgram()
            .AddPackage("Transport", "public interface IRequestAdapter { Task SendAsync(); void EnableStore(); }")
            .AddPackage(
                "Microsoft.Graph",
                "namespace Microsoft.Graph; public record GraphServiceClient(IRequestAdapter RequestAdapter);"
            )
            .AddProgram(
                "",
                """
                app.MapGet("/send", (Microsoft.Graph.GraphServiceClient graph) => graph.RequestAdapter.SendAsync());
                app.MapGet("/prepare", (Microsoft.Graph.GraphServiceClient graph) => graph.RequestAdapter.EnableStore());
                """
            );

        var result = await program.ReadAsync();

        Assert.Equal("Hard graph.microsoft.com", result.Describe("GET /send"));
        Assert.DoesNotContain("Hard", result.Describe("GET /prepare"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_cached_classification_ends_with_its_assembly()
    {
        using var program = new PackagedProgram()
            .AddPackage("Mill.Sdk", Contracts + Sdk)
            .AddProgram("", """app.MapGet("/", () => new MillClient(new()).Grind());""");
        var cache = program.Repository.Outside;
        await program.ReadAsync(cache);

        var cached = await program
            .AddProgram("", """app.MapGet("/moved", () => new MillClient(new()).Grind());""")
            .ReadAsync(cache);
        var changed = await program
            .AddPackage("Mill.Sdk", Contracts + Sdk.Replace("GrindAsync().Result", "null", StringComparison.Ordinal))
            .ReadAsync(cache);

        Assert.NotEmpty(Directory.GetFiles(cache, "*CallClassification*"));
        Assert.Equal(("Hard api.millworks.com", "local"), (cached.Describe("GET /moved"), changed.Describe("GET /moved")));
    }

    [Fact]
    public async Task Each_client_has_the_address_that_it_receives()
    {
        using var program = new PackagedProgram();
        const string Setup = """
            var east = new MillClient(new() { BaseUrl = builder.Configuration["East"] });
            var west = new MillClient(new() { BaseUrl = builder.Configuration["West"] });
            var other = new MillClient(new() { BaseUrl = File.ReadAllText("address") });
            """;

        await AssertHandlersAsync(
            program,
            Setup,
            ("() => east.GrindAsync()", "Hard East"),
            ("() => west.Orders.PlaceAsync()", "Hard West"),
            ("() => other.GrindAsync()", "Hard Mill.Sdk")
        );
    }

    [Theory]
    [InlineData("", "unknown")]
    [InlineData("builder.Services.AddSingleton<IMill, FakeMill>();", "local")]
    [InlineData("builder.Services.AddSingleton<IMill, MillClient>();", "Hard api.millworks.com")]
    public async Task The_registration_selects_between_a_local_and_a_remote_implementation(string setup, string expected)
    {
        const string Fake = """public class FakeMill : IMill { public async Task<string> GrindAsync() => ""; }""";
        using var program = new PackagedProgram().AddPackage("Mill.Contracts", Contracts).AddPackage("Mill.Sdk", Sdk + Fake);

        var model = await program.AddProgram(setup, """app.MapGet("/", (IMill mill) => mill.GrindAsync());""").ReadAsync();

        Assert.Equal(expected, model.Describe("GET /"));
    }

    [Theory]
    [InlineData("[assembly: System.Runtime.CompilerServices.ReferenceAssembly]", null, "only a reference assembly")]
    [InlineData("[assembly: System.Runtime.CompilerServices.SuppressIldasm]", null, "obfuscated")]
    [InlineData("", 100, "damaged")]
    [InlineData("", 65 << 20, "larger than 64 MB")]
    public async Task An_unreadable_assembly_is_a_gap_and_its_calls_are_unknown(string attribute, int? length, string reason)
    {
        const string Source = "public static class Scale { public static int Weigh() => 1; }";
        using var program = new PackagedProgram().AddPackage("Mill.Scale", attribute + Source);
        using (var file = File.OpenWrite(program.GetAssemblyPath("Mill.Scale")))
        {
            file.SetLength(length ?? file.Length);
        }

        var model = await program
            .AddProgram("", """app.MapGet("/", () => Scale.Weigh()); app.MapGet("/ok", () => 1);""")
            .ReadAsync();

        var gap = Assert.Single(model.Gaps, candidate => candidate.Reason.Contains("'Mill.Scale'", StringComparison.Ordinal));
        Assert.Contains(reason, gap.Reason, StringComparison.Ordinal);
        Assert.Equal("unknown", model.Describe("GET /"));

        // Only the references of an assembly show that it cannot extend the host.
        Assert.Equal(length is null ? "local" : "unknown", model.Describe("GET /ok"));
    }

    [Fact]
    public async Task An_interface_that_two_SDKs_implement_has_an_unknown_server()
    {
        const string Other = """
            public class PressClient : IMill
            {
                public Task<string> GrindAsync() => new HttpClient().GetStringAsync("https://api.pressworks.com");
            }
            """;
        using var program = new PackagedProgram()
            .AddPackage("Mill.Contracts", Contracts)
            .AddPackage("Mill.Sdk", Sdk)
            .AddPackage("Press.Sdk", Other);

        var model = await program.AddProgram("", """app.MapGet("/", (IMill mill) => mill.GrindAsync());""").ReadAsync();

        Assert.Equal("unknown", model.Describe("GET /"));
    }

    private static async Task AssertHandlersAsync(
        PackagedProgram program,
        string setup,
        params (string Handler, string Result)[] expected
    )
    {
        var routes = expected.Select((route, index) => $"app.MapGet(\"/{index}\", {route.Handler});\n");
        program.AddPackage("Mill.Contracts", Contracts).AddPackage("Mill.Sdk", Sdk).AddProgram(setup, string.Concat(routes));

        var model = await program.ReadAsync();

        Assert.Empty(expected.Select((route, index) => (route.Handler, model.Describe($"GET /{index}"))).Except(expected));
        Assert.Equal("local", model.Describe("start-up"));
        Assert.DoesNotContain(model.Findings, finding => finding.RuleId == "SPOF3001");
    }
}
