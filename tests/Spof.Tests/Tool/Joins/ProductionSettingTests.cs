using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>The settings of production come first, and a developer's default is not taken for them.</summary>
public sealed class ProductionSettingTests
{
    private const string MailSetup =
        """builder.Services.AddHttpClient<Mail>(http => http.BaseAddress = new(builder.Configuration["Mail"]!));""";

    private const string Store = """
        class Store(DbContextOptions<Store> options) : DbContext(options);
        """;

    [Theory]
    [InlineData("post-dev.seabed-survey.com", false)]
    [InlineData("devices.seabed-survey.com", true)]
    public async Task A_development_host_in_a_settings_file_is_not_named(string host, bool isNamed)
    {
        var assessment = await CreateMailSystem($$"""{ "Mail": "https://{{host}}" }""").ScanAsync();

        Assert.Contains(assessment.Findings, finding => finding.RuleId == "SPOF3001");
        Assert.Equal(isNamed, assessment.Findings.Any(finding => finding.Message.Contains(host, StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("Teamdev", "post.seabed-survey.com")]
    [InlineData("Production", "other.seabed-survey.com")]
    public async Task A_finding_names_the_host_of_production(string environment, string host)
    {
        var system = CreateMailSystem("""{ "Mail": "https://post.seabed-survey.com" }""")
            .AddFile($"desk/appsettings.{environment}.json", """{ "Mail": "https://other.seabed-survey.com" }""");

        Assert.Contains(host, (await system.GetFindingAsync("SPOF3001"))!.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("env: [{ name: ConnectionStrings__Main, valueFrom: { secretKeyRef: { name: vault, key: main } } }]", false)]
    [InlineData("envFrom: [{ secretRef: { name: vault } }]", false)]
    [InlineData("env: [{ name: Other, value: x }]", true)]
    public async Task A_local_database_is_not_reported_if_a_secret_replaces_it(string container, bool isReported)
    {
        var system = CreateStoreSystem("UseSqlServer", "Microsoft.EntityFrameworkCore.SqlServer", container)
            .AddFile(
                "desk/appsettings.Production.json",
                """{ "ConnectionStrings": { "Main": "Server=(localdb)\\main;Database=desk" } }"""
            );

        Assert.Equal(isReported, await system.GetFindingAsync("SPOF2005") is not null);
    }

    [Theory]
    [InlineData("reports-db", false)]
    [InlineData("main-db", true)]
    public async Task An_unknown_address_is_not_given_to_the_database_of_another_product(string database, bool isAssumed)
    {
        var system = CreateStoreSystem("UseNpgsql", "Npgsql.EntityFrameworkCore.PostgreSQL", "")
            .Deploy("reports", 1, SmallSystem.FormatVariable("DB_HOST", database), image: "vendor/charts")
            .Deploy(database, 1, image: "postgres:17");

        var target = (await system.ScanAsync()).System.AnalyzedTargets.Single();

        Assert.Equal(isAssumed, target.Dependencies.Any(call => call.ServerBasis == PremiseBasis.Guessed));
    }

    private static SmallSystem CreateMailSystem(string settings) =>
        new SmallSystem()
            .Deploy("desk", 2)
            .AddProgram("desk", MailSetup, SmallSystemParts.MailRoute, SmallSystemParts.MailClient)
            .AddFile("desk/appsettings.json", settings);

    private static SmallSystem CreateStoreSystem(string method, string package, string container) =>
        new SmallSystem()
            .Deploy("desk", 2, container)
            .AddUsings("desk", "Microsoft.EntityFrameworkCore")
            .AddProgram(
                "desk",
                $"""builder.Services.AddDbContext<Store>(o => o.{method}(builder.Configuration.GetConnectionString("Main")));""",
                """app.MapGet("/", (Store store) => store.SaveChangesAsync());""",
                Store,
                package
            );
}
