using System.Text;
using Spof.Model;
using Spof.Model.Json;
using static Spof.Tool.Tests.Joins.SmallSystem;

namespace Spof.Tool.Tests.Joins;

/// <summary>Verifies that a connection string is analyzed wherever it is defined.</summary>
public sealed class ConnectionTextTests
{
    private const string Sql = "new Microsoft.Data.SqlClient.SqlConnection(text).Open()";
    private const string Postgres = "Npgsql.NpgsqlDataSource.Create(text).OpenConnection()";
    private const string Mongo = "new MongoDB.Driver.MongoClient(text).ListDatabaseNames()";
    private const string Redis = "StackExchange.Redis.ConnectionMultiplexer.Connect(text).GetDatabase().Ping()";
    private const string Conflict =
        "Server=a.corp;Failover Partner=b.corp;MultiSubnetFailover=true;Database=loans;Password=kN7pw2Lq";

    private static SmallSystem CreateDesk(string call, string npgsql = "10.0.3") =>
        new SmallSystem().AddProgram(
            "desk",
            """var text = builder.Configuration.GetConnectionString("Loans")!;""",
            $"app.MapGet(\"/\", () => {{ {call}; }});",
            "",
            "Microsoft.Data.SqlClient",
            "Npgsql@" + npgsql,
            "MongoDB.Driver",
            "StackExchange.Redis"
        );

    [Theory]
    [InlineData(Sql, Conflict, "SPOF2002", FindingLevel.Warning)]
    [InlineData(Sql, "Server=a.corp;Failover Partner=b.corp;Database=loans", "SPOF2002", null)]
    [InlineData(Postgres, "Host=10.4.0.7;Database=loans", "SPOF2001", FindingLevel.Warning)]
    [InlineData(Postgres, "Host=loans-rw;Database=loans", "SPOF2001", null)]
    [InlineData(Postgres, "Host=north.lan,south.lan", "SPOF2002", FindingLevel.Note)]
    [InlineData(Postgres, "Host=north.lan,south.lan;Target Session Attributes=prefer-standby", "SPOF2002", FindingLevel.Note)]
    [InlineData(Postgres, "Host=north.lan,south.lan;Target Session Attributes=primary", "SPOF2002", null)]
    [InlineData(Postgres + ".CreateCommand().ExecuteNonQuery()", "Host=north.lan,south.lan", "SPOF2002", FindingLevel.Warning)]
    [InlineData(
        Postgres + ".CreateCommand().ExecuteNonQuery()",
        "Host=north.lan,south.lan;Port=6432",
        "SPOF2002",
        FindingLevel.Note
    )]
    [InlineData(Redis, "north.lan:26379,south.lan:26379", "SPOF2002", FindingLevel.Warning)]
    [InlineData(Redis, "north.lan:26379,south.lan:26379,serviceName=loans", "SPOF2002", null)]
    [InlineData(Mongo, "mongodb://books/?directConnection=true", "SPOF2007", FindingLevel.Warning)]
    [InlineData(Mongo, "mongodb://books/?replicaSet=rs", "SPOF2007", null)]
    public async Task A_connection_string_in_a_variable_is_reported_at_the_line_of_the_variable(
        string call,
        string text,
        string rule,
        FindingLevel? level
    )
    {
        var found = await CreateDesk(call)
            .Deploy("desk", 2, FormatVariable("ConnectionStrings__Loans", text))
            .GetFindingAsync(rule);
        Assert.Equal((level, level is null ? null : "k8s/desk.yaml"), (found?.Level, found?.Chain[0].At.Path));
    }

    [Fact]
    public async Task A_connection_string_in_a_Secret_is_analyzed_but_not_shown()
    {
        var assessment = await CreateDesk(Sql)
            .Deploy("desk", 2, "envFrom: [{ secretRef: { name: keys } }]")
            .AddObject(
                "v1",
                "Secret",
                "keys",
                $"data: {{ ConnectionStrings__Loans: {Convert.ToBase64String(Encoding.UTF8.GetBytes(Conflict))} }}"
            )
            .ScanAsync();
        using var written = new MemoryStream();
        SpofJson.Write(written, assessment);

        Assert.Equal("k8s/Secret-keys.yaml", Assert.Single(assessment.Findings, f => f.RuleId == "SPOF2002").Chain[0].At.Path);
        Assert.DoesNotContain("kN7pw2Lq", Encoding.UTF8.GetString(written.ToArray()), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("ConnectionStrings__Loans", false)]
    [InlineData("ConnectionStrings__Other", true)]
    public async Task A_connection_string_that_the_deployment_overrides_is_not_analyzed(string variable, bool isReported)
    {
        var system = CreateDesk(Sql)
            .AddFile("desk/appsettings.json", $$"""{ "ConnectionStrings": { "Loans": "{{Conflict}}" } }""")
            .Deploy("desk", 2, FormatVariable(variable, "Server=db"));
        Assert.Equal(isReported, await system.GetFindingAsync("SPOF2002") is not null);
    }

    [Theory]
    [InlineData("none", null)]
    [InlineData("suggestion", FindingLevel.Note)]
    [InlineData("error", FindingLevel.Error)]
    public async Task The_configured_severity_applies_to_a_connection_string_finding(string severity, FindingLevel? level)
    {
        var system = CreateDesk(Sql)
            .AddFile(".editorconfig", $"[*.cs]\ndotnet_diagnostic.SPOF2002.severity = {severity}")
            .Deploy("desk", 2, FormatVariable("ConnectionStrings__Loans", Conflict));
        Assert.Equal(level, (await system.GetFindingAsync("SPOF2002"))?.Level);
    }

    [Theory]
    [InlineData("7.0.7", "BuildMultiHost")]
    [InlineData("10.0.3", "Add 'Target Session Attributes=primary'")]
    public async Task The_referenced_package_version_determines_the_fix(string version, string fix)
    {
        var found = await CreateDesk(Postgres, version)
            .Deploy("desk", 2, FormatVariable("ConnectionStrings__Loans", "Host=north.lan,south.lan"))
            .GetFindingAsync("SPOF2002");
        Assert.Contains(fix, found?.Fix, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("mongodb://m1/?directConnection=true", "m1")]
    [InlineData("mongodb://m1,m2/?replicaSet=rs", "")]
    [InlineData(
        "mongodb://m3",
        "m3",
        "var s = MongoDB.Driver.MongoClientSettings.FromConnectionString(text); s.DirectConnection = true; new MongoDB.Driver.MongoClient(s).ListDatabaseNames()"
    )]
    [InlineData("mongodb://m2,m3", "")]
    public async Task A_client_bound_to_one_member_fails_with_that_member(string text, string points, string call = Mongo)
    {
        var system = new[] { "m1", "m2", "m3" }
            .Aggregate(CreateDesk(call), (s, name) => s.Deploy(name, 1, "args: [--replSet, rs]", image: "mongo:8"))
            .Deploy("desk", 2, FormatVariable("ConnectionStrings__Loans", text));
        Assert.Equal(points, string.Join(' ', (await system.GetSinglePointsAsync()).Select(f => f.NodeName)));
    }

    [Theory]
    [InlineData("chart/Chart.yaml", true)]
    [InlineData("chart/About.txt", false)]
    public async Task Compose_overrides_nothing_for_a_chart_that_is_not_read(string path, bool isReported)
    {
        var system = CreateDesk(Sql)
            .AddFile("desk/appsettings.json", $$"""{ "ConnectionStrings": { "Loans": "{{Conflict}}" } }""")
            .AddFile(
                "compose.yaml",
                "services: { desk: { build: desk, ports: ['80:80'], environment: { ConnectionStrings__Loans: Server=db } } }"
            )
            .AddFile(path, "apiVersion: v2\nname: desk\nversion: 1.0.0")
            .AddFile("chart/templates/all.yaml", "{{ required \"a licence\" .Values.licence }}");
        Assert.Equal(isReported, await system.GetFindingAsync("SPOF2002") is not null);
    }

    [Theory]
    [InlineData("shelf-1:6379", "SPOF2008 SPOF2009")]
    [InlineData("shelf-1:26379,serviceName=main,abortConnect=false", "")]
    public async Task The_Redis_configuration_of_the_deployment_is_analyzed_instead_of_the_file(string text, string rules)
    {
        var assessment = await new SmallSystem()
            .Deploy("desk", 2, FormatVariable("Redis", text))
            .AddFile("desk/appsettings.json", """{ "Redis": "shelf:6379" }""")
            .AddProgram(
                "desk",
                """builder.Services.AddSingleton(StackExchange.Redis.ConnectionMultiplexer.Connect(builder.Configuration["Redis"]!));""",
                "",
                "",
                "StackExchange.Redis"
            )
            .ScanAsync();

        Assert.Equal(
            rules,
            string.Join(
                ' ',
                assessment.Findings.Select(f => f.RuleId).Where(id => id.StartsWith("SPOF20", StringComparison.Ordinal)).Order()
            )
        );
    }

    [Theory]
    [InlineData("ConnectionStrings__Loans", true)]
    [InlineData("ConnectionStrings__Fines", false)]
    public async Task A_mounted_file_named_after_the_key_is_analyzed(string name, bool isReported) =>
        Assert.Equal(
            isReported,
            await CreateDesk(Sql)
                .Deploy(
                    "desk",
                    2,
                    "volumeMounts: [{ name: v, mountPath: /run/keys }]",
                    "volumes: [{ name: v, secret: { secretName: keys } }]"
                )
                .AddObject("v1", "Secret", "keys", $"stringData: {{ {name}: '{Conflict}' }}")
                .GetFindingAsync("SPOF2002")
                is not null
        );

    [Theory]
    [InlineData("false", 0)]
    [InlineData("post", 1)]
    public async Task A_boolean_value_is_not_a_host(string value, int unlinked) =>
        Assert.Equal(
            unlinked,
            (await new SmallSystem().Deploy("desk", 2, FormatVariable("Mail__TrustServer", value)).ScanAsync())
                .System
                .Targets[0]
                .Unlinked
                .Length
        );

    [Theory]
    [InlineData("", true)]
    [InlineData("TargetSessionAttributes = \"primary\"", false)]
    public async Task Hosts_passed_to_a_connection_string_builder_also_need_a_target_role(string more, bool isReported) =>
        Assert.Equal(
            isReported,
            await CreateDesk(
                    $$"""var parts = new Npgsql.NpgsqlConnectionStringBuilder { Host = builder.Configuration["DB_HOST"], {{more}} }; new Npgsql.NpgsqlConnection(parts.ConnectionString).Open()"""
                )
                .Deploy("desk", 2, FormatVariable("DB_HOST", "north.lan,south.lan"))
                .GetFindingAsync("SPOF2002")
                is not null
        );
}
