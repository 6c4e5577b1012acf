using Spof.Code.Tests.Harness;

namespace Spof.Code.Tests;

/// <summary>The code rules treat a partial member like an ordinary one, also in a library with other references.</summary>
public sealed class PartialMemberTests
{
    private const string Client = """builder.Services.AddHttpClient<Pay>(c => c.BaseAddress = new("https://api.stripe.com"))""";

    private const string ProjectContent = """
        <PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
        <ItemGroup>
          <PackageReference Include="Microsoft.Extensions.Http.Resilience" Version="10.0.0" />
          <PackageReference Include="Npgsql.EntityFrameworkCore.PostgreSQL" Version="10.0.0" />
          <Using Include="Microsoft.Extensions.DependencyInjection" />
          <Using Include="Microsoft.EntityFrameworkCore" />
          <Using Include="Npgsql.EntityFrameworkCore.PostgreSQL.Infrastructure" />
        </ItemGroup>
        """;

    [Theory]
    [InlineData("Web")]
    [InlineData("Lib")]
    public async Task A_handler_that_a_partial_method_adds_protects_a_client(string project)
    {
        const string Signature = "public static partial void Protect(this IHttpClientBuilder b)";
        const string Setup = $"{Client}.Protect();";

        var withHandler = await FindRuleIdsAsync(
            project,
            Setup,
            $"{Signature}; {Signature} => b.AddStandardResilienceHandler();"
        );
        var withoutHandler = await FindRuleIdsAsync(project, Setup, $"{Signature}; {Signature} {{ }}");

        Assert.DoesNotContain("SPOF3001", withHandler);
        Assert.Contains("SPOF3001", withoutHandler);
    }

    [Theory]
    [InlineData("Web")]
    [InlineData("Lib")]
    public async Task Retries_that_a_partial_method_enables_protect_a_database(string project)
    {
        const string Signature = "public static partial void Configure(NpgsqlDbContextOptionsBuilder b)";
        const string Setup = """builder.Services.AddDbContext<Shop>(o => o.UseNpgsql("Host=db", Parts.Configure));""";

        var withRetries = await FindRuleIdsAsync(project, Setup, $"{Signature}; {Signature} => b.EnableRetryOnFailure();");
        var withoutRetries = await FindRuleIdsAsync(project, Setup, $"{Signature}; {Signature} => b.CommandTimeout(5);");

        Assert.DoesNotContain("SPOF2003", withRetries);
        Assert.Contains("SPOF2003", withoutRetries);
    }

    [Theory]
    [InlineData("Web", "Parts.GetUrl()")]
    [InlineData("Lib", "Parts.GetUrl()")]
    [InlineData("Web", "Parts.Url")]
    [InlineData("Lib", "Parts.Url")]
    public async Task An_address_that_a_partial_member_returns_is_hardcoded(string project, string address)
    {
        const string Members = """
            public static partial string GetUrl();
            public static partial string GetUrl() => "http://pay.corp.internal";
            public static partial string Url { get; }
            public static partial string Url => "http://pay.corp.internal";
            """;
        var setup = $"builder.Services.AddHttpClient<Pay>(c => c.BaseAddress = new({address}));";

        Assert.Contains("SPOF1001", await FindRuleIdsAsync(project, setup, Members));
    }

    [Theory]
    [InlineData("Web")]
    [InlineData("Lib")]
    public async Task An_argument_of_a_partial_method_is_traced_to_its_caller(string project)
    {
        const string Signature = "public static partial Task Ping(string url)";
        const string Members = $"{Signature}; {Signature} => new HttpClient().GetAsync(url);";

        var withLiteral = await FindRuleIdsAsync(project, """await Parts.Ping("http://pay.corp.internal");""", Members);
        var withSetting = await FindRuleIdsAsync(project, """await Parts.Ping(builder.Configuration["Pay"]);""", Members);

        Assert.Contains("SPOF1001", withLiteral);
        Assert.DoesNotContain("SPOF1001", withSetting);
    }

    private static async Task<string[]> FindRuleIdsAsync(string declaringProject, string setup, string members)
    {
        using var repository = new Repository()
            .AddFile("Lib/Lib.csproj", $"""<Project Sdk="Microsoft.NET.Sdk">{ProjectContent}</Project>""")
            .AddFile(
                "Web/Web.csproj",
                $"""
                <Project Sdk="Microsoft.NET.Sdk.Web">
                  {ProjectContent}
                  <ItemGroup><ProjectReference Include="../Lib/Lib.csproj" /></ItemGroup>
                </Project>
                """
            )
            .AddFile($"{declaringProject}/Parts.cs", $"public static partial class Parts {{ {members} }}")
            .AddFile(
                "Web/Program.cs",
                $$"""
                var builder = WebApplication.CreateBuilder();
                {{setup}}
                var app = builder.Build();
                app.MapGet("/pay", (Pay pay) => pay.GetAsync());
                app.MapGet("/save", (Shop shop) => shop.SaveChangesAsync());
                app.Run();

                class Pay(HttpClient client) { public Task<string> GetAsync() => client.GetStringAsync("charges"); }
                class Shop(DbContextOptions<Shop> options) : DbContext(options);
                """
            );

        return [.. (await repository.ReadAsync()).Findings.Select(finding => finding.RuleId)];
    }
}
