using Spof.Model;
using static Spof.Tool.Tests.Joins.SmallSystemParts;

namespace Spof.Tool.Tests.Joins;

/// <summary>A setting whose value or reader was not found gives an unknown result.</summary>
public sealed class MissingSettingTests
{
    [Theory]
    [InlineData("Post__Url", OutageCertainty.Possible)]
    [InlineData("Help__Link", null)]
    [InlineData("ContentSecurityPolicy__ConnectUrl", null)]
    public async Task A_variable_without_a_reader_is_not_required(string name, OutageCertainty? expected)
    {
        var system = new SmallSystem()
            .AddProgram("desk", "", Plain, "", "Acme")
            .Deploy("desk", 2, SmallSystem.FormatVariable(name, "https://api.postmarkapp.com"));

        Assert.Equal(expected, (await system.GetFindingAsync("SPOF7001"))?.Verdict);
    }

    [Theory]
    [InlineData("value: 'http://stock-a'", true)]
    [InlineData("valueFrom: { secretKeyRef: { name: hosts, key: second } }", false)]
    public async Task An_unknown_entry_of_service_discovery_may_be_a_second_server(string second, bool isSinglePoint)
    {
        const string Setup = """
            builder.Services.AddServiceDiscovery();
            builder.Services.AddHttpClient("stock", http => http.BaseAddress = new Uri("http://stock")).AddServiceDiscovery();
            """;
        const string Route =
            """app.MapGet("/", (IHttpClientFactory clients) => clients.CreateClient("stock").GetStringAsync("/"));""";
        var variables =
            $$"""env: [{ name: services__stock__http__0, value: 'http://stock-a' }, { name: services__stock__http__1, {{second}} }]""";
        var system = new SmallSystem()
            .AddProgram("desk", Setup, Route, "", "Microsoft.Extensions.ServiceDiscovery")
            .Deploy("desk", 2, variables)
            .Deploy("stock-a", 1);

        Assert.Equal(
            isSinglePoint,
            (await system.GetSinglePointsAsync()).Any(finding => finding.Services.Any(service => service.Name == "desk"))
        );
    }

    [Theory]
    [InlineData("volumeMounts: [{ name: data, mountPath: /data }]", FindingLevel.Note)]
    [InlineData("", FindingLevel.Warning)]
    public async Task A_database_file_with_an_unknown_path_may_be_on_the_volume(string mount, FindingLevel expected)
    {
        const string Variable = "env: [{ name: ConnectionStrings__Db, valueFrom: { secretKeyRef: { name: db, key: text } } }]";
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                """builder.Services.AddDbContext<Db>(db => db.UseSqlite(builder.Configuration.GetConnectionString("Db")));""",
                """app.MapPost("/", (Db db) => db.SaveChangesAsync());""",
                "class Db : DbContext;",
                "Microsoft.EntityFrameworkCore.Sqlite"
            )
            .AddUsings("desk", "Microsoft.EntityFrameworkCore")
            .Deploy("desk", 1, $"{Variable}, {mount}", "volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]");

        Assert.Equal(expected, (await system.GetFindingAsync("SPOF2005"))!.Level);
    }

    [Theory]
    [InlineData("", "", false)]
    [InlineData("", "envFrom: [{ secretRef: { name: settings } }]", true)]
    [InlineData("", "envFrom: [{ secretRef: { name: settings } }], env: [{ name: HasMail, value: 'false' }]", false)]
    [InlineData("", "volumeMounts: [{ name: files, mountPath: /app/appsettings.Production.json, subPath: all }]", true)]
    [InlineData("", "volumeMounts: [{ name: files, mountPath: /app/tls.pem, subPath: all }]", false)]
    [InlineData("""builder.Configuration.AddAzureAppConfiguration(builder.Configuration["Store"]);""", "", true)]
    [InlineData("""builder.Configuration.AddAzureKeyVault(new Uri(builder.Configuration["Vault"]), null);""", "", true)]
    [InlineData(
        """if (builder.Configuration.GetValue<bool>("HasMail")) builder.Configuration.AddAzureKeyVault(new Uri("https://a"), null);""",
        "",
        false
    )]
    public async Task Unread_settings_may_turn_on_a_call_that_is_off_by_default(string setup, string container, bool mayNeedMail)
    {
        const string Route = """
            app.MapGet("/", async (IConfiguration settings) =>
                settings.GetValue<bool>("HasMail") ? await new HttpClient().GetStringAsync("https://api.postmarkapp.com") : "");
            """;
        var assessment = await new SmallSystem()
            .AddProgram("desk", setup, Route)
            .AddFile("desk/appsettings.json", """{ "HasMail": false }""")
            .Deploy("desk", 2, container, "volumes: [{ name: files, secret: { secretName: settings } }]")
            .ScanAsync();

        var findings = assessment.Findings.Where(finding => finding is { TargetId: not null, RuleId: "SPOF7001" or "SPOF7023" });

        Assert.Equal(mayNeedMail, findings.Any(finding => finding.Message.Contains("postmark", StringComparison.Ordinal)));
    }
}
