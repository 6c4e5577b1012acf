using System.Collections.Immutable;
using System.Net;
using Spof.Model;
using Spof.Proving.Planning;
using Spof.Tool.Proving;

namespace Spof.Tool.Tests.Proving;

/// <summary>Tests the settings that <c>spof prove</c> finds without a <c>prove.yml</c>.</summary>
public sealed class DevelopmentSetupTests : IDisposable
{
    private const string Password = "not-a-real-password";

    private const string Database = $$"""
        services:
          db:
            image: postgres:18
            ports: ["15432:5432"]
            environment: { POSTGRES_USER: clerk, POSTGRES_PASSWORD: {{Password}}, POSTGRES_DB: orders }

        """;

    private const string Compose =
        Database
        + $$"""
              shop:
                image: acme/shop:1
                environment:
                  ConnectionStrings__Orders: Host=db;Password={{Password}}
                  Theme: dark
                  Mail__Host: mail.invalid
                  Uploads: /app/uploads
                  ASPNETCORE_URLS: http://+:80
            """;

    private static readonly IPEndPoint Relay = new(IPAddress.Loopback, 7);

    private readonly ProofFolder _folder = new(
        """
        builder.Services.AddSingleton(Npgsql.NpgsqlDataSource.Create(builder.Configuration.GetConnectionString("Orders")));
        var app = builder.Build();
        app.MapGet("/orders", (Npgsql.NpgsqlDataSource db) => db.CreateCommand("SELECT 1").ExecuteScalarAsync());
        app.Run();
        """,
        "Npgsql/10.0.3"
    );

    [Fact]
    public async Task Compose_gives_the_settings_that_work_outside_its_containers()
    {
        var plan = await _folder.Add("compose.yaml", Compose).CreatePlanAsync();
        var (_, _, shown) = await _folder.RunAsync("prove");

        Assert.Equal($"15432 host=127.0.0.1;password={Password};port=7", Describe(plan));
        Assert.Equal(["ConnectionStrings:Orders", "Theme"], plan.Programs[0].Configuration.Values.Keys);
        Assert.Contains("read    compose.yaml, for the settings of shop", shown, StringComparison.Ordinal);
        Assert.DoesNotContain(Password, shown, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("compose.yaml", "appsettings.json", 15432)]
    [InlineData("compose.dev.yaml", "appsettings.json", 15432)]
    [InlineData("compose.yaml", "appsettings.Development.json", 1)]
    [InlineData("compose.prod.yaml", "appsettings.json", 1)]
    [InlineData("staging/compose.yaml", "appsettings.json", 1)]
    public async Task Only_the_file_of_developers_overrides_only_the_base_settings(string file, string settings, int port)
    {
        _folder.Add(file, Compose).Add($"Shop/{settings}", """{ "ConnectionStrings": { "Orders": "Host=localhost;Port=1" } }""");

        Assert.StartsWith($"{port} ", Describe(await _folder.CreatePlanAsync()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_file_that_publishes_no_server_gives_only_the_names_of_its_containers()
    {
        _folder.Add("compose.yaml", Compose.Replace("ports:", "expose:", StringComparison.Ordinal));
        _folder.Add("Shop/appsettings.json", """{ "ConnectionStrings": { "Orders": "Host=db" } }""");

        var plan = await _folder.CreatePlanAsync();

        Assert.Equal("5432 host=127.0.0.1;port=7", Describe(plan));
        Assert.Null(plan.Programs[0].Configuration.Find("Theme"));
    }

    [Fact]
    public async Task A_container_gives_its_login_to_a_program_without_a_connection_string()
    {
        var plan = await _folder.Add("compose.yaml", Database).CreatePlanAsync();

        Assert.Equal($"15432 host=127.0.0.1;port=7;user id=clerk;password={Password};database=orders", Describe(plan));
        Assert.Equal("Rejected ***", plan.Programs[0].Configuration.Redact($"Rejected {Password}"));
    }

    [Fact]
    public async Task A_host_and_its_port_lead_to_the_published_port_and_a_user_name_stays()
    {
        _folder
            .Add("compose.yaml", Database)
            .Add("Shop/appsettings.json", """{ "Db": { "Host": "db", "Port": 5432, "User": "db" } }""");

        var values = (await _folder.CreatePlanAsync()).Programs[0].Configuration.Values;

        Assert.Equal(("localhost", "15432", "db"), (values["Db:Host"], values["Db:Port"], values["Db:User"]));
    }

    [Theory]
    [InlineData("""AddPostgres("pg", password: secret).WithHostPort(15432)""", "15432")]
    [InlineData("""AddPostgres("pg", port: 15432).WithPassword(secret)""", "15432")]
    [InlineData("""AddPostgres("pg", password: secret)""", "5432")]
    public async Task An_AppHost_gives_its_connection_strings_and_parameters(string server, string port)
    {
        AddAppHost(server);

        var plan = await _folder.CreatePlanAsync();

        Assert.Equal($"{port} host=127.0.0.1;port=7;user id=postgres;password={Password};database=sales", Describe(plan));
        Assert.Equal(Password, plan.Programs[0].Configuration.Find("Api:Key"));
    }

    [Fact]
    public async Task A_server_without_a_fixed_port_replaces_no_local_address()
    {
        AddAppHost("""AddPostgres("pg")""");
        _folder.Add("Shop/appsettings.json", """{ "ConnectionStrings": { "Orders": "Host=localhost;Port=1" } }""");

        Assert.Equal("1 host=localhost;port=7", Describe(await _folder.CreatePlanAsync()));
    }

    [Fact]
    public async Task The_container_of_a_CI_job_replaces_the_address_and_the_login()
    {
        var name = (await _folder.Add("compose.yaml", Compose).CreatePlanAsync()).Dependencies.Single().Name;
        var containers = ImmutableDictionary<string, DnsEndPoint?>.Empty.Add(name, new("localhost", 2));
        var scan = new ProofScan(_folder.Request) { Containers = containers };

        var plan = await scan.CreatePlanAsync(progress: null, TestContext.Current.CancellationToken);

        Assert.Equal(
            ["2 host=127.0.0.1", "password=only-for-this-job", "port=7", "user id=postgres"],
            Describe(plan).Split(';').Order()
        );
    }

    [Theory]
    [InlineData("amqp://ada:secret@localhost/shop", "RabbitMq", "amqp://guest:only-for-this-job@localhost/shop")]
    [InlineData("mongodb://ada:secret@localhost/shop", "MongoDb", "mongodb://localhost/shop")]
    [InlineData("localhost:6379,password=secret,abortConnect=false", "Redis", "localhost:6379,abortConnect=false")]
    public void The_login_of_a_container_fits_its_kind_of_address(string value, string server, string expected)
    {
        var image = FindImage(server);

        Assert.Equal(expected, AddressRewriter.ReplaceLogin(value, image.Server.ConnectionStringFormat, image.JobLogin));
    }

    [Theory]
    [InlineData("Host={{db}};Database=a", "PostgreSql", "host=127.0.0.1;database=a;port=7")]
    [InlineData("Server={{db}};Database=a", "SqlServer", "server=tcp:127.0.0.1,7;database=a")]
    [InlineData("amqp://{{db}}/books", "RabbitMq", "amqp://127.0.0.1:7/books")]
    public void One_placeholder_sets_the_host_and_the_port(string value, string server, string expected)
    {
        var format = FindImage(server).Server.ConnectionStringFormat;

        Assert.Equal(expected, RelayPlaceholder.Replace(value, "db", Relay, format), ignoreCase: true);
    }

    [Fact]
    public async Task The_placeholder_of_the_issuer_needs_no_other_line()
    {
        var plan = await _folder.Add(".spof/prove.yml", "settings: { 'Oidc:Authority': '{{issuer}}' }").CreatePlanAsync();

        Assert.Contains(plan.Programs[0].Connections, connection => connection.Dependency.IsIssuer);
    }

    [Fact]
    public async Task Init_lists_the_keys_in_the_code_that_have_no_value()
    {
        const string Code = """
            class Login(IConfiguration settings)
            {
                object Values => (settings["Oidc:Authority"], settings.GetValue<string>("Oidc:ClientId"), settings["Oidc:Scope"]);
            }
            """;
        _folder
            .Add("compose.yaml", Database)
            .Add("Shop/Login.cs", Code)
            .Add("Shop/appsettings.json", """{ "Oidc": { "Scope": "a" } }""");

        await _folder.RunAsync("prove", "init");

        Assert.Equal(
            [
                "    # 'Oidc:Authority': '{{issuer}}' # It has no local value.",
                "    # 'Oidc:ClientId': '' # It has no local value.",
            ],
            File.ReadAllLines(_folder[".spof/prove.yml"]).Where(line => line.Contains("no local value", StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task A_launch_profile_starts_no_development_server_of_a_front_end()
    {
        const string Profiles = """
            { "profiles": { "a": { "commandName": "Project", "environmentVariables": {
              "ASPNETCORE_HOSTINGSTARTUPASSEMBLIES": "Microsoft.AspNetCore.SpaProxy", "Mail__Sender": "shop" } } } }
            """;

        var plan = await _folder.Add("Shop/Properties/launchSettings.json", Profiles).CreatePlanAsync();

        Assert.Equal([("Mail__Sender", "shop")], plan.Programs[0].Configuration.Variables);
    }

    [Fact]
    public async Task A_plan_knows_that_its_scan_lacked_a_package()
    {
        using var folder = new ProofFolder("builder.Build().Run();", "Acme.NotPublished/1.0.0");

        Assert.True((await folder.CreatePlanAsync()).LacksPackages);
    }

    public void Dispose() => _folder.Dispose();

    private static ServerImage FindImage(string server) => ServerImage.All.Single(image => image.Server.Name == server);

    /// <summary>Returns the port of the database, and the connection string for a relay on port 7.</summary>
    private static string Describe(ProofPlan plan)
    {
        var connection = Assert.Single(plan.Programs[0].Connections);
        Assert.Empty(plan.Errors);
        return $"{connection.Server!.Port} {Assert.Single(connection.CreateSettings(Relay)).Value.ToLowerInvariant()}";
    }

    private void AddAppHost(string server) =>
        _folder
            .Add(
                "Host/Host.csproj",
                """
                <Project Sdk="Aspire.AppHost.Sdk/13.0.0">
                  <ItemGroup><ProjectReference Include="../Shop/Shop.csproj" /></ItemGroup>
                </Project>
                """
            )
            .Add(
                "Host/AppHost.cs",
                $"""
                var builder = DistributedApplication.CreateBuilder(args);
                var secret = builder.AddParameter("secret", "{Password}", secret: true);
                var orders = builder.{server}.AddDatabase("Orders", "sales");
                builder.AddProject<Projects.Shop>("shop").WithReference(orders).WithEnvironment("Api__Key", secret);
                builder.Build().Run();
                """
            );
}
