using Spof.Tool.Tests.Fixing;

namespace Spof.Tool.Tests.Joins;

/// <summary>Tests the findings that depend on the defaults of a version of a client library.</summary>
public sealed class ClientVersionDefaultsTests
{
    private const string Listener = "Server=orders-listener.corp;Database=orders";

    [Theory]
    [InlineData("3.3.0", "shop-7.cloud.redis.io", false)]
    [InlineData("3.6.0", "redis-14200.c3.ec2.cloud.redislabs.com", false)]
    [InlineData("3.2.0", "shop-7.cloud.redis.io", true)]
    [InlineData("3.6.0", "notredislabs.com", true)]
    public async Task Connecting_to_Redis_Cloud_throws_only_in_earlier_versions(string version, string host, bool isReported)
    {
        var setup = $"""builder.Services.AddSingleton(StackExchange.Redis.ConnectionMultiplexer.Connect("{host}:14200"));""";

        Assert.Equal(isReported, (await ScanAsync("StackExchange.Redis", version, setup)).Contains("SPOF2008"));
    }

    [Theory]
    [InlineData("7.1.2", true)]
    [InlineData("8.0.0", false)]
    public async Task MultiSubnetFailover_is_on_from_SqlClient_8(string version, bool isReported) =>
        Assert.Equal(isReported, (await ScanContextAsync(version, Listener, "0, 10061")).Contains("SPOF2002"));

    [Theory]
    [InlineData("8.0.0", "", "0", true)]
    [InlineData("7.1.2", ";MultiSubnetFailover=True", "0", true)]
    [InlineData("7.1.2", "", "0", false)]
    [InlineData("8.0.0", ";MultiSubnetFailover=False", "0", false)]
    [InlineData("8.0.0", "", "0, 10061", false)]
    public async Task With_that_setting_the_retries_must_list_a_refusal(
        string version,
        string option,
        string errors,
        bool isReported
    ) => Assert.Equal(isReported, (await ScanContextAsync(version, Listener + option, errors)).Contains("error 10061"));

    private static Task<string> ScanContextAsync(string version, string text, string errors) =>
        ScanAsync(
            "Microsoft.Data.SqlClient",
            version,
            $"""builder.Services.AddDbContext<DbContext>(o => o.UseSqlServer("{text}", s => s.EnableRetryOnFailure(errorNumbersToAdd: [{errors}])));"""
        );

    private static async Task<string> ScanAsync(string package, string version, string setup)
    {
        var project = $"""
            <Project Sdk="Microsoft.NET.Sdk.Web">
              <PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
              <ItemGroup>
                <PackageReference Include="Microsoft.EntityFrameworkCore.SqlServer" Version="11.0.1" />
                <PackageReference Include="{package}" Version="{version}" />
              </ItemGroup>
            </Project>
            """;
        var program = $"""
            using Microsoft.EntityFrameworkCore;
            var builder = WebApplication.CreateBuilder(args);
            {setup}
            var app = builder.Build();
            app.MapPost("/", (DbContext db) => db.SaveChanges());
            app.Run();
            """;
        using var folder = new FixFolder(("Web/Web.csproj", project), ("Web/Program.cs", program));
        return await folder.RunAsync("scan", "--format", "json");
    }
}
