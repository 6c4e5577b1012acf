using Spof.Code.Tests.Harness;
using Spof.Model;

namespace Spof.Code.Tests.EntryPoints;

/// <summary>The model of a client decides how its members report an outage.</summary>
public sealed class ClientModelTests
{
    [Theory]
    [InlineData("redis.IsConnected ? Results.Ok() : Results.StatusCode(503)", "tides")]
    [InlineData("redis.IsConnected ? 1 : throw new InvalidOperationException()", "tides")]
    [InlineData("""redis.IsConnected ? "live" : "delayed" """, "tides (Soft)")]
    [InlineData("""redis.GetDatabase().StringIncrement("visits", flags: CommandFlags.FireAndForget)""", "tides (Soft)")]
    [InlineData("""redis.GetDatabase().StringIncrement("visits", flags: CommandFlags.DemandMaster)""", "tides")]
    public async Task Redis_is_required_only_if_its_outage_reaches_the_response(string body, string expected)
    {
        var needs = await SampleWebApp.DescribeDependenciesAsync(
            "",
            $"""app.MapGet("/", (IConnectionMultiplexer redis) => {body});"""
        );

        Assert.StartsWith($"GET /: {expected}\n", needs, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("\"Harbor\"", " Ships if FeatureManagement:Harbor is not false, Ships (Unknown)")]
    [InlineData("args[0]", " Ships")]
    public async Task A_call_behind_a_feature_flag_is_unknown_where_a_setting_disables_the_flag(string flag, string expected)
    {
        var route = $"""
            app.MapGet("/", async (Microsoft.FeatureManagement.IFeatureManager flags, NpgsqlDataSource ships) =>
                await flags.IsEnabledAsync({flag}) ? await ships.CountAsync() : null);
            """;

        Assert.StartsWith(
            $"GET /:{expected}\n",
            await SampleWebApp.DescribeDependenciesAsync("", route),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_route_that_reads_a_secret_requires_the_vault()
    {
        var needs = await SampleWebApp.DescribeDependenciesAsync(
            """services.AddSingleton(new SecretClient(new Uri(settings["Vault"]!), null));""",
            """app.MapGet("/", async (SecretClient vault) => await vault.GetSecretAsync("key")); app.MapGet("/other", () => 1);""",
            "",
            ("Usings.cs", "global using Azure.Security.KeyVault.Secrets;")
        );

        Assert.StartsWith("GET /: Vault\nGET /other:\n", needs, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_recurring_job_of_a_missing_package_requires_what_its_method_calls()
    {
        var needs = await SampleWebApp.DescribeDependenciesAsync(
            """services.AddHangfire(jobs => jobs.UsePostgreSqlStorage(settings["Jobs"]));""",
            """app.Services.GetRequiredService<IRecurringJobManager>().AddOrUpdate<Census>("daily", job => job.RunAsync(), "0 0 * * *");""",
            "public class Census(Weather weather) { public async Task RunAsync() => await weather.NowAsync(); }"
        );

        Assert.Contains("job Census.RunAsync: Jobs, Weather\n", needs + "\n", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""ReceiveMessageAsync("jobs")""", DependencyStrength.Hard)]
    [InlineData("""SendMessageAsync("jobs", "ping")""", DependencyStrength.Soft)]
    public async Task Logging_a_failure_is_no_fallback_in_a_class_that_receives_messages(string call, DependencyStrength expected)
    {
        const string Package = """
            <Project><ItemGroup><PackageReference Include="AWSSDK.SQS" Version="4.0.0" /><Using Include="Amazon.SQS" /></ItemGroup></Project>
            """;
        var code = $$"""
            class Pump(Dispatcher dispatcher) : BackgroundService
            {
                protected override async Task ExecuteAsync(CancellationToken stop)
                {
                    while (!stop.IsCancellationRequested) await dispatcher.RunAsync();
                }
            }

            class Dispatcher(IAmazonSQS queue, Weather weather)
            {
                public async Task RunAsync() { await queue.{{call}}; await HandleAsync(); }

                public async Task HandleAsync()
                {
                    try { await weather.NowAsync(); }
                    catch (Exception e) { Console.WriteLine(e); }
                }
            }
            """;

        var project = await SampleWebApp.ReadAsync(
            "services.AddSingleton<IAmazonSQS>(new AmazonSQSClient()).AddSingleton<Dispatcher>().AddHostedService<Pump>();",
            """app.MapGet("/", (Dispatcher dispatcher) => dispatcher.HandleAsync());""",
            code,
            ("Directory.Build.props", Package)
        );

        Assert.Equal(expected, GetStrength("background Pump"));
        Assert.Equal(DependencyStrength.Soft, GetStrength("GET /"));
        Assert.DoesNotContain(project.Entries.SelectMany(entry => entry.Needs), need => need.IsFireAndForget);

        DependencyStrength GetStrength(string entryName) =>
            project
                .Entries.Single(entry => entry.Name == entryName)
                .Needs.Single(need => need.Dependency == "code:Harbour/Weather")
                .Level;
    }

    [Fact]
    public async Task Presigning_a_URL_does_not_call_S3()
    {
        using var repository = new Repository()
            .AddFile(
                "Files.csproj",
                """
                <Project Sdk="Microsoft.NET.Sdk.Web">
                  <PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
                  <ItemGroup><PackageReference Include="AWSSDK.S3" Version="4.0.0" /><Using Include="Amazon.S3" /></ItemGroup>
                </Project>
                """
            )
            .AddFile(
                "Program.cs",
                """
                var builder = WebApplication.CreateBuilder();
                builder.Services.AddSingleton<IAmazonS3>(new AmazonS3Client());
                var app = builder.Build();
                app.MapGet("/url", (IAmazonS3 s3) => s3.GetPreSignedURLAsync(new()));
                app.MapGet("/content", (IAmazonS3 s3) => s3.GetObjectAsync("a", "b"));
                app.Run();
                """
            );

        var entries = (await repository.ReadAsync()).Projects[0].Entries;

        Assert.Empty(entries.Single(entry => entry.Name == "GET /url").Needs);
        Assert.Single(entries.Single(entry => entry.Name == "GET /content").Needs);
    }
}
