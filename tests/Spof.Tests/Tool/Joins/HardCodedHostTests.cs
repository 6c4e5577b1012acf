using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>A hard-coded host has a finding at its literal. The program that contains it decides the severity.</summary>
public sealed class HardCodedHostTests
{
    private const string Call = """await new System.Net.Http.HttpClient().GetStringAsync("https://tides.seacharts.io/today");""";

    [Theory]
    [InlineData("Microsoft.NET.Sdk", "", true, FindingLevel.Warning)]
    [InlineData("Microsoft.NET.Sdk", "", false, FindingLevel.Note)]
    [InlineData("Microsoft.NET.Sdk", "<UseMaui>true</UseMaui>", false, FindingLevel.Note)]
    [InlineData("Microsoft.NET.Sdk.BlazorWebAssembly", "", true, FindingLevel.Note)]
    public async Task Only_a_deployed_server_or_console_program_has_a_warning(
        string sdk,
        string property,
        bool isDeployed,
        FindingLevel expected
    )
    {
        var project = $"""
            <Project Sdk="{sdk}">
              <PropertyGroup><TargetFramework>net11.0</TargetFramework><OutputType>Exe</OutputType>{property}</PropertyGroup>
            </Project>
            """;
        var system = new SmallSystem().AddFile("bot/bot.csproj", project).AddFile("bot/Program.cs", Call);

        var finding = await (isDeployed ? system.Deploy("bot", 1) : system).GetFindingAsync("SPOF1001");

        Assert.Equal(expected, finding!.Level);
    }

    [Fact]
    public async Task A_literal_that_a_shared_library_sends_is_reported_in_the_program_that_has_it()
    {
        const string Sender = """
            public record Errand(string Root);
            public static class Courier
            {
                public static object Send(Errand errand) => new System.Net.Http.HttpClient().GetAsync(errand.Root);
            }
            """;
        var system = new SmallSystem()
            .AddProgram("desk", "", """app.MapGet("/", () => Courier.Send(new Errand("https://tides.seacharts.io/")));""")
            .AddProgram("post", "", """app.MapGet("/", (string url) => Courier.Send(new Errand(url)));""")
            .AddLibrary("core", Sender, "desk", "post");

        var finding = await system.GetFindingAsync("SPOF1001");

        Assert.Equal(("desk/Program.cs", FindingLevel.Warning), (finding!.KeyEvidence[0].At.Path, finding.Level));
    }

    [Theory]
    [InlineData("", "\"https://tides.seacharts.io/\"", true)]
    [InlineData("#pragma warning disable SPOF1001", "\"https://tides.seacharts.io/\"", false)]
    [InlineData("", "app.Configuration[\"Tides\"] ?? \"https://tides.seacharts.io/\"", false)]
    public async Task A_host_that_only_the_call_graph_traces_is_reported_at_its_literal(
        string pragma,
        string address,
        bool isReported
    )
    {
        var routes = $$"""
            {{pragma}}
            Func<string, Task<string>> fetch = url => new HttpClient().GetStringAsync(url);
            app.MapGet("/", () => fetch({{address}}));
            """;

        var finding = await new SmallSystem().AddProgram("desk", "", routes).GetFindingAsync("SPOF1001");

        Assert.Equal(isReported ? "host:tides.seacharts.io" : null, finding?.NodeId);
    }

    [Fact]
    public async Task An_argument_of_a_missing_type_does_not_hide_the_host()
    {
        const string Route = """
            app.MapGet("/", (Missing.Job job) => new HttpClient().GetAsync("https://tides.seacharts.io/", job.Stop));
            """;

        Assert.NotNull(await new SmallSystem().AddProgram("desk", "", Route).GetFindingAsync("SPOF1001"));
    }
}
