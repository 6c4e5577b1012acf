using Spof.Code.Tests.Harness;

namespace Spof.Code.Tests.EntryPoints;

/// <summary>Tests which host a request goes to if one client calls several.</summary>
public class RequestHostTests
{
    private const string Downloads = """
        public class Downloads(HttpClient client)
        {
            public Task<string> ChartsAsync() => client.GetStringAsync("https://charts.contoso.com/all");
            public Task<string> GetAsync(string url) => client.GetStringAsync(url);
        }
        """;

    private const string NoBase = "";
    private const string ConstantBase = """c => c.BaseAddress = new Uri("https://port.contoso.com")""";
    private const string ComputedBase = """c => c.BaseAddress = new Uri(File.ReadAllText("port.txt"))""";

    [Theory]
    [InlineData(NoBase, "url", "unknown")]
    [InlineData(NoBase, "\"https://charts.contoso.com/one\"", "charts.contoso.com")]
    [InlineData(NoBase, "\"https://buoys.contoso.com/one\"", "buoys.contoso.com")]
    [InlineData(ComputedBase, "\"one\"", "unknown")]
    [InlineData(ConstantBase, "url", "port.contoso.com")]
    [InlineData(ConstantBase, "\"one\"", "port.contoso.com")]
    [InlineData(ConstantBase, "\"https://port.contoso.com/one\"", "port.contoso.com")]
    [InlineData(ConstantBase, "\"https://buoys.contoso.com/one\"", "buoys.contoso.com")]
    public async Task A_request_does_not_take_the_host_of_another_request(string setup, string url, string expected) =>
        Assert.Equal(
            $"GET /charts: charts.contoso.com\nGET /one: {expected}\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                $"services.AddHttpClient<Downloads>({setup});",
                $"""
                app.MapGet("/charts", (Downloads downloads) => downloads.ChartsAsync());
                app.MapGet("/one", (Downloads downloads, string url) => downloads.GetAsync({url}));
                """,
                Downloads
            )
        );

    [Fact]
    public async Task The_default_of_a_setting_is_not_another_server() =>
        Assert.Equal(
            "GET /one: Port\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                """
                var port = settings["Port"] ?? "https://port.contoso.com";
                services.AddHttpClient<Downloads>(c => c.BaseAddress = new Uri(port));
                """,
                """app.MapGet("/one", (Downloads downloads) => downloads.GetAsync(port + "/one"));""",
                Downloads
            )
        );

    [Theory]
    [InlineData("api.stripe.com", "calls 'api.stripe.com' without")]
    [InlineData("api.github.com", "calls 'api.stripe.com' and others without")]
    public async Task A_finding_about_a_client_says_whether_it_calls_other_hosts(string secondHost, string expected)
    {
        using var repository = new Repository()
            .AddFile(
                "Shop.csproj",
                """<Project Sdk="Microsoft.NET.Sdk.Web"><PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup></Project>"""
            )
            .AddFile(
                "Program.cs",
                $"""
                var builder = WebApplication.CreateBuilder(args);
                builder.Services.AddHttpClient("Shared");
                var app = builder.Build();
                app.MapGet("/a", (IHttpClientFactory all) => all.CreateClient("Shared").GetStringAsync("https://api.stripe.com/a"));
                app.MapGet("/b", (IHttpClientFactory all) => all.CreateClient("Shared").GetStringAsync("https://{secondHost}/b"));
                app.Run();
                """
            );

        var finding = Assert.Single((await repository.ReadAsync()).Findings, finding => finding.RuleId == "SPOF3001");

        Assert.Contains(expected, finding.Message, StringComparison.Ordinal);
    }
}
