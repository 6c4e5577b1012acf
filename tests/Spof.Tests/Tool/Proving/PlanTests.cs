using Spof.Proving.Planning;
using Spof.Proving.Requests;
using Spof.Proving.Running;
using Spof.Tool.Tests.Joins;

namespace Spof.Tool.Tests.Proving;

/// <summary>Tests what <c>spof prove</c> decides before it runs any code of the repository.</summary>
[Collection(nameof(ProcessState))]
public sealed class PlanTests : IDisposable
{
    private const string Password = "not-a-real-password";

    private static readonly System.Net.IPEndPoint Relay = new(System.Net.IPAddress.Loopback, 7);

    private readonly ProofFolder _folder = new(
        """
        builder.Services.AddSingleton(Npgsql.NpgsqlDataSource.Create(builder.Configuration.GetConnectionString("Orders")));
        var app = builder.Build();
        app.MapGet("/orders", (Npgsql.NpgsqlDataSource db) => db.CreateCommand("SELECT 1").ExecuteScalarAsync());
        app.MapGet("/orders/{id}", (int id) => id);
        app.MapPost("/orders", () => 1);
        app.MapDelete("/orders", () => 1);
        app.Run();
        """,
        "Npgsql/10.0.3"
    );

    public PlanTests()
    {
        SetLocalDatabase("Host=localhost;Port=1");
        _folder.Add(
            "deploy/shop.yaml",
            """
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: shop }
            spec:
              selector: { matchLabels: { app: shop } }
              template:
                metadata: { labels: { app: shop } }
                spec:
                  containers:
                    - name: shop
                      image: shop:1
                      env:
                        - { name: ConnectionStrings__Orders, value: "Host=db;Database=live;Password=production;Command Timeout=3" }
            ---
            { apiVersion: v1, kind: Service, metadata: { name: shop }, spec: { type: LoadBalancer, selector: { app: shop }, ports: [{ port: 80 }] } }
            ---
            { apiVersion: v1, kind: Service, metadata: { name: db }, spec: { selector: { app: db }, ports: [{ port: 5432 }] } }
            ---
            { apiVersion: v1, kind: Pod, metadata: { name: db, labels: { app: db } }, spec: { containers: [{ name: db, image: "postgres:18" }] } }
            """
        );
    }

    [Fact]
    public async Task The_plan_names_a_missing_server_and_nothing_is_built()
    {
        var error = await RunUntilErrorAsync("--yes");

        Assert.Contains("missing db at localhost:1\n", error, StringComparison.Ordinal);
        Assert.Contains("run     shop (Shop/Shop.csproj)", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Shop/appsettings.Development.json", """{ "ConnectionStrings": { "Orders": "Host=db.invalid" } }""")]
    [InlineData("Shop/appsettings.Development.json", """{ "Unused": { "Cache": "db.invalid:6379,ssl=true" } }""")]
    [InlineData(
        "Shop/Properties/launchSettings.json",
        """{ "profiles": { "a": { "commandName": "Project", "environmentVariables": { "ConnectionStrings__Orders": "Host=db.invalid" } } } }"""
    )]
    [InlineData(".spof/prove.yml", "servers: { db: 'db.invalid:5432' }")]
    [InlineData(".spof/prove.yml", "settings: { 'ConnectionStrings:Orders': 'Host=db.invalid;Port={{db.port}}' }")]
    [InlineData(".spof/prove.yml", "settings: { 'ConnectionStrings:Orders': 'Host=db.invalid' }")]
    public async Task An_address_that_is_not_loopback_is_refused(string path, string text)
    {
        _folder.Add(path, text);

        Assert.Contains("would connect to 'db.invalid'", await RunUntilErrorAsync("--yes"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""{ "People": { "BaseUrl": "<insert the address>" } }""")]
    [InlineData("""{ "People": { "Scope": "api://people/.default" } }""")]
    public async Task A_setting_that_leads_to_no_server_is_not_refused(string text)
    {
        _folder.Add("Shop/appsettings.Development.json", text);

        Assert.Empty((await CreatePlanAsync()).Errors);
    }

    [Fact]
    public async Task An_address_in_the_user_secrets_is_refused()
    {
        using var home = new TemporaryFolder().WithFile(
            "Microsoft/UserSecrets/spof-test-shop/secrets.json",
            $$"""{ "ConnectionStrings:Orders": "Host=db.invalid;Password={{Password}}" }"""
        );

        var (_, _, error) = await ProcessState.RunSpofAsync(["prove", "--path", _folder.Root], new() { ["APPDATA"] = home.Root });

        Assert.Contains("would connect to 'db.invalid'", error, StringComparison.Ordinal);
        Assert.DoesNotContain(Password, error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Only_the_command_line_allows_a_host_or_confirms_the_plan()
    {
        _folder.Add(
            ".spof/prove.yml",
            "servers: { db: none }\nsettings: { 'Other:Host': mail.invalid, 'ConnectionStrings:Orders': '' }"
        );
        Dictionary<string, string> environment = new() { ["SPOF_ALLOW"] = "mail.invalid", ["SPOF_YES"] = "true" };

        var refused = await ProcessState.RunSpofAsync(["prove", "--path", _folder.Root], environment);
        var allowed = await ProcessState.RunSpofAsync(["prove", "--path", _folder.Root, "--allow", "mail.invalid"], environment);

        Assert.Contains("would connect to 'mail.invalid'", refused.Error, StringComparison.Ordinal);
        Assert.EndsWith(
            "Nothing was started. To run this plan without a terminal, add --yes.\n",
            allowed.Error,
            StringComparison.Ordinal
        );
        Assert.False(Directory.Exists(_folder["Shop/obj"]));
    }

    [Theory]
    [InlineData("*")]
    [InlineData("*.example.com")]
    [InlineData("10.0.0.0/8")]
    public async Task A_wildcard_is_not_allowed(string host) =>
        Assert.Contains("--allow needs one host", await RunUntilErrorAsync("--allow", host), StringComparison.Ordinal);

    [Theory]
    [InlineData("allow: [db.invalid]", "prove.yml:1: unknown key 'allow'")]
    [InlineData("\nservers: { other: 'localhost:1' }", "prove.yml:2: there is no component 'other'")]
    [InlineData("\nsettings: { A: '{{other.port}}' }", "prove.yml:2: there is no component 'other'")]
    [InlineData("signIn: { role: admin }", "prove.yml:1: unknown key 'role'")]
    [InlineData("servers: { db: localhost }", "must be an address such as localhost:5432")]
    [InlineData("environment: ../../other", "must be a name such as Development")]
    [InlineData("settings: { A: '${SPOF_TEST_UNSET}' }", "the environment variable SPOF_TEST_UNSET is not set")]
    public async Task Invalid_settings_are_an_error_with_their_line(string text, string message)
    {
        _folder.Add(".spof/prove.yml", text);

        Assert.Contains(message, await RunUntilErrorAsync(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("GET https://shop.example.com/orders")]
    [InlineData("GET http://localhost:9200/orders")]
    [InlineData("@host = http://shop.example.com\nGET {{host}}/orders")]
    [InlineData("@host = {{host}}\nGET {{host}}/orders")]
    public async Task A_request_must_go_to_a_started_program(string request)
    {
        _folder.Add(".spof/requests.http", request);

        Assert.Contains("the URL must start with a program: {{shop}}", await RunUntilErrorAsync(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("https://login.invalid/tenant", true)]
    [InlineData("{{issuer}}", false)]
    public async Task The_plan_names_an_authority_that_is_not_the_test_issuer(string authority, bool isNamed)
    {
        _folder.Add(".spof/prove.yml", $"signIn: {{ audience: shop }}\nsettings: {{ 'Oidc:Authority': '{authority}' }}");

        var error = await RunUntilErrorAsync("--yes");

        Assert.Equal(
            isNamed,
            error.Contains("check   Oidc:Authority of shop still points to login.invalid", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Only_the_timeouts_come_from_the_production_manifests()
    {
        var program = Assert.Single((await CreatePlanAsync()).Programs);

        var (_, value) = Assert.Single(Assert.Single(program.Connections).CreateSettings(Relay));

        Assert.Equal($"host=localhost;port=7;password={Password};Command Timeout=3", value);
    }

    [Fact]
    public async Task Without_a_request_file_only_GET_routes_are_called()
    {
        var requests = RequestPlanner.CreateRequests(await CreatePlanAsync(), []);

        Assert.Equal(["GET /orders", "GET /orders/{id}"], requests.Select(request => request.RouteName));
    }

    [Fact]
    public async Task The_path_of_the_liveness_probe_is_called_even_if_the_scan_found_no_route()
    {
        ReplaceInFile(
            "deploy/shop.yaml",
            "image: shop:1",
            "image: shop:1\n          livenessProbe: { httpGet: { path: /ping, port: 80 } }"
        );

        var requests = RequestPlanner.CreateRequests(await CreatePlanAsync(), []);

        Assert.Equal("GET /ping", Assert.Single(requests, request => request.Probe == Spof.Model.ProbeKind.Liveness).RouteName);
    }

    [Fact]
    public async Task A_project_that_two_workloads_run_is_listed_once()
    {
        var deployment = File.ReadAllText(_folder["deploy/shop.yaml"]).Split("---")[0];
        _folder.Add("deploy/other.yaml", deployment.Replace("{ name: shop }", "{ name: shop, namespace: other }"));

        await _folder.RunAsync("prove", "init");

        Assert.Single((await RunUntilErrorAsync()).Split('\n'), line => line.StartsWith("  run ", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_program_runs_even_if_no_workload_is_linked_to_it()
    {
        ReplaceInFile("deploy/shop.yaml", "shop", "website");
        new SmallSystem()
            .AddProgram("stock", "", """app.MapGet("/", () => new HttpClient().GetStringAsync("http://Shop/orders"));""")
            .Deploy("stock", 1)
            .WriteTo((path, text) => _folder.Add(path.Replace("k8s/", "deploy/"), text));

        Assert.Contains((await CreatePlanAsync()).Programs, program => program.Project.AssemblyName == "Shop");
    }

    [Theory]
    [InlineData("""{ "Db": { "Host": "localhost", "Port": 5432 } }""", "", "Db:Host=127.0.0.1 Db:Port=7")]
    [InlineData("""{ "PG_HOST": "localhost", "PG_PORT": 1 }""", "servers: { db: 'localhost:1' }", "PG_HOST=127.0.0.1 PG_PORT=7")]
    [InlineData("""{ "Db": { "Host": "localhost" } }""", "", "Db:Host=127.0.0.1")]
    [InlineData("""{ "Db": { "Host": "localhost" }, "Mail": { "Host": "localhost" } }""", "", "")]
    [InlineData("""{ "Mail": { "Host": "localhost", "Port": 25 } }""", "", "")]
    public async Task The_settings_from_which_the_code_builds_an_address_are_redirected(
        string local,
        string settings,
        string expected
    )
    {
        BuildConnectionStringInCode();
        _folder.Add("Shop/appsettings.json", local).Add(".spof/prove.yml", settings);

        Assert.Equal(expected, string.Join(' ', await GetRedirectedSettingsAsync()));
    }

    [Theory]
    [InlineData("""{ "MONGO": "mongodb://localhost:27117" }""", false)]
    [InlineData("{}", true)]
    public async Task A_remote_address_in_the_code_is_refused_unless_a_local_setting_replaces_it(string local, bool isRefused)
    {
        using var folder = new ProofFolder(
            """
            var address = builder.Configuration["MONGO"] ?? "mongodb://203.0.113.1";
            var db = new MongoDB.Driver.MongoClient(address.Replace("'", "")).GetDatabase("shop");
            var app = builder.Build();
            app.MapGet("/", () => db.ListCollectionNames().MoveNext());
            app.Run();
            """,
            "MongoDB.Driver/3.14.0"
        );

        var plan = await folder.Add("Shop/appsettings.json", local).CreatePlanAsync();

        Assert.Equal((isRefused, isRefused), (plan.Errors.Length > 0, plan.Programs[0].Connections.Count == 0));
    }

    [Theory]
    [InlineData("https://api.stripe.com", "stub")]
    [InlineData("http://localhost:2", "server")]
    [InlineData("http://localhost:5001", "itself")]
    public async Task A_third_party_gets_a_stub_only_if_its_local_address_is_remote(string url, string expected)
    {
        const string Route = """app.MapGet("/pay", () => new HttpClient().GetStringAsync(app.Configuration["Pay:Url"]));""";
        ReplaceInFile("Shop/Program.cs", "app.Run", Route + "app.Run");
        _folder
            .Add("Shop/appsettings.Production.json", """{ "Pay": { "Url": "https://api.stripe.com" } }""")
            .Add("Shop/appsettings.Development.json", $$"""{ "Pay": { "Url": "{{url}}" } }""")
            .Add(
                "Shop/Properties/launchSettings.json",
                """{ "profiles": { "a": { "commandName": "Project", "applicationUrl": "http://localhost:5001" } } }"""
            );

        var actual = (await CreatePlanAsync()).Dependencies.Single(dependency => dependency.Name != "db") switch
        {
            { Program: not null } => "itself",
            { Stub: not null } => "stub",
            _ => "server",
        };

        Assert.Equal(expected, actual);
    }

    [Fact]
    public async Task Each_setting_with_the_address_of_a_server_is_redirected()
    {
        _folder.Add(
            "Shop/appsettings.Development.json",
            """{ "Admin": "Host=localhost;Port=1", "Other": "Host=localhost;Port=2" }"""
        );

        var keys = (await GetRedirectedSettingsAsync()).Select(setting => setting.Split('=')[0]);

        Assert.Equal(["ConnectionStrings:Orders", "Admin"], keys);
    }

    [Fact]
    public async Task A_placeholder_leads_to_a_server_that_the_scan_did_not_find()
    {
        _folder.Add(
            ".spof/prove.yml",
            "servers: { ledger: 'localhost:2' }\nsettings: { Ledger: 'at {{ledger.host}} {{ledger.port}}' }"
        );

        var connection = Assert.Single((await CreatePlanAsync()).Programs[0].Connections, c => c.PlaceholderName == "ledger");

        Assert.Equal(2, connection.Server!.Port);
        Assert.Equal("127.0.0.1 7 {{db}}", RelayPlaceholder.Replace("{{ledger.host}} {{ledger.port}} {{db}}", "ledger", Relay));
    }

    [Fact]
    public async Task The_first_launch_profile_of_the_file_gives_the_environment()
    {
        const string Profiles = """
            { "profiles": {
              "z": { "commandName": "Project", "environmentVariables": { "ASPNETCORE_ENVIRONMENT": "Local" } },
              "a": { "commandName": "Project", "environmentVariables": { "ASPNETCORE_ENVIRONMENT": "Staging" } } } }
            """;
        _folder.Add("Shop/Properties/launchSettings.json", Profiles);

        Assert.Equal("Local", (await CreatePlanAsync()).Programs[0].Configuration.Environment);
    }

    [Theory]
    [InlineData(
        "Unhandled exception. System.Exception: No database 'shop'",
        "crashed with \"System.Exception: No database 'shop'\""
    )]
    [InlineData(
        $"Unhandled exception. System.Exception: Rejected {Password}.",
        "crashed with \"System.Exception: Rejected ***.\""
    )]
    [InlineData(
        "Unhandled exception. A.OuterException: a\n ---> InnerException: b",
        "crashed with \"A.OuterException: a\" because of \"InnerException: b\""
    )]
    [InlineData(
        "[FTL] Stopped\nSystem.IO.IOException: Disk full\n   at Main()",
        "exited with code 1 after \"System.IO.IOException: Disk full\""
    )]
    [InlineData("Unhandled exception. System.Exception: FIRST%20LINE", "crashed with \"System.Exception: ***\"")]
    [InlineData("", "exited with code 1")]
    public async Task A_failed_start_shows_its_message_without_secrets(string lines, string expected)
    {
        _folder.Add("Shop/appsettings.Development.json", """{ "Phrase": "first line\nsecond line" }""");
        var output = new Spof.Proving.Programs.ProgramOutput((await CreatePlanAsync()).Programs[0].Configuration);

        Array.ForEach(lines.Split('\n'), line => output.Read(line, isError: true));

        Assert.Equal(expected, output.DescribeExit(exitCode: 1, hasStarted: false));
    }

    [Theory]
    [InlineData("/ops/{name}", "/ops/1")]
    [InlineData("/ops/{name}/state", "/ops/wipe/state")]
    [InlineData("/page/{n:range(50,60)}/{s:length(3)}", "/page/50/111")]
    [InlineData("/files/{**path}", "/files/")]
    public async Task A_default_request_fits_its_own_route_and_no_other(string template, string expected)
    {
        ReplaceInFile(
            "Shop/Program.cs",
            "app.Run",
            $"app.MapGet(\"{template}\", () => 1);\napp.MapGet(\"/ops/wipe\", () => 1);\napp.Run"
        );
        var requests = RequestPlanner.CreateRequests(await CreatePlanAsync(), []);
        var request = requests.Single(other => other.Target.Contains('{') && other.Target != "/orders/{id}");
        var values = new ParameterValues(new Dictionary<string, string>(), []);
        values.AddResponse(new("GET", "/orders"), """[{ "name": "wipe" }]""");

        Assert.Equal(expected, new RequestCandidates(request, operation: null, values).GetNext()!.Target);
    }

    [Fact]
    public async Task A_skipped_request_excludes_each_route_that_it_may_lead_to()
    {
        ReplaceInFile("Shop/Program.cs", "app.Run", """app.MapGet("/orders/{name:alpha}", () => 1); app.Run""");
        var skipped = HttpFileParser.Parse("a.http", "# @skip\nGET {{shop}}/orders/1");
        var requests = RequestPlanner.CreateRequests(await CreatePlanAsync(), skipped);

        Assert.Equal(["/orders"], requests.Select(request => request.Target));
    }

    [Theory]
    [InlineData("/k/{sku:regex(^[A-Z]+$)}", "/k/{*rest}", null)]
    [InlineData("/k/{sku:int}", "/k/{*rest}", "/k/1")]
    [InlineData("/k/{sku:int}", "/k/{slug}", "/k/1")]
    [InlineData("/k/{sku}", "/k/{id:int}", null)]
    public async Task No_value_is_tried_that_a_writing_route_may_take(string template, string writer, string? expected)
    {
        ReplaceInFile(
            "Shop/Program.cs",
            "app.Run",
            $"""app.MapGet("{template}", () => 1); app.Map("{writer}", () => File.Delete("a")); app.Run"""
        );
        var requests = RequestPlanner.CreateRequests(await CreatePlanAsync(), []);
        var request = Assert.Single(requests, other => other.Target.StartsWith("/k/", StringComparison.Ordinal));

        var candidates = new RequestCandidates(request, operation: null, new(new Dictionary<string, string>(), []));

        Assert.Equal(expected, candidates.GetNext()?.Target);
    }

    [Fact]
    public async Task A_crash_after_the_start_shows_no_message()
    {
        var output = new Spof.Proving.Programs.ProgramOutput((await CreatePlanAsync()).Programs[0].Configuration);

        output.Read("Unhandled exception. System.Exception: No order 17", isError: true);

        Assert.Equal("crashed with System.Exception", output.DescribeExit(exitCode: 1, hasStarted: true));
    }

    [Fact]
    public async Task Init_writes_a_skeleton_that_sends_nothing_new_and_keeps_existing_files()
    {
        _folder.Add(
            "Shop/Shop.json",
            """
            { "openapi": "3.0.1", "info": { "title": "Shop", "version": "1" }, "paths": { "/orders": { "post": {
                "parameters": [{ "name": "api-version", "in": "query", "required": true }],
                "requestBody": { "content": { "application/json": { "schema": { "$ref": "#/components/schemas/Order" } } } } } } },
              "components": { "schemas": { "Order": { "type": "object", "properties": {
                "id": { "type": "string", "format": "uuid" }, "parent": { "$ref": "#/components/schemas/Order" } } } } } }
            """
        );

        await _folder.RunAsync("prove", "init");
        var second = await _folder.RunAsync("prove", "init");

        var text = File.ReadAllText(_folder[".spof/requests.http"]);
        Assert.Contains("# @skip\nPOST {{shop}}/orders?api-version={{api-version}}\n", text, StringComparison.Ordinal);
        Assert.Contains("\"id\": \"{{$guid}}\"", text, StringComparison.Ordinal);
        Assert.DoesNotContain("GET {{shop}}", text, StringComparison.Ordinal);
        Assert.Contains("2 requests, repeatedly; 0 may change data", await RunUntilErrorAsync(), StringComparison.Ordinal);
        Assert.StartsWith("Kept .spof/prove.yml", second.Out, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_file_outside_the_settings_folder_is_sent_only_if_it_is_named()
    {
        _folder.Add("Shop/Shop.http", "POST {{shop}}/orders");

        Assert.Contains("2 requests, repeatedly; 0 may", await RunUntilErrorAsync(), StringComparison.Ordinal);
        Assert.Contains(
            "3 requests, repeatedly; 1 may",
            await RunUntilErrorAsync("--requests", _folder["Shop/Shop.http"]),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Init_names_an_invalid_OpenAPI_file()
    {
        _folder.Add("Shop/Shop.json", """{ "openapi": "3.0.1", "paths": """);

        Assert.Contains("Shop.json was ignored", (await _folder.RunAsync("prove", "init")).Out, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_change_outside_the_programs_starts_nothing()
    {
        await ExternalPrograms.CommitAsync(_folder.Root);
        _folder.Add("README.md", "text");
        var unrelated = await _folder.RunAsync("prove", "--since", "HEAD");
        _folder.Add("Directory.Build.props", "<Project />");

        Assert.Equal((0, "spof: The changes affect no route, so nothing was started.\n"), (unrelated.Code, unrelated.Error));
        Assert.StartsWith("Plan:", await RunUntilErrorAsync("--since", "HEAD"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("{}}", false)]
    [InlineData("{", true)]
    [InlineData("""{ "/orders": { "get": 3 } }}""", true)]
    public async Task The_plan_names_an_invalid_OpenAPI_file(string paths, bool isNamed)
    {
        _folder.Add("Shop/api.json", """{ "openapi": "3.0.1", "info": { "title": "a", "version": "1" }, "paths": """ + paths);

        Assert.Equal(isNamed, (await RunUntilErrorAsync()).Contains("api.json: not a valid OpenAPI", StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_plan_names_a_client_that_cannot_be_relayed()
    {
        using var folder = new ProofFolder(
            """var app = builder.Build(); app.MapGet("/", (string url) => new HttpClient().GetStringAsync(url)); app.Run();"""
        );

        Assert.Matches("skip +.*cannot be relayed", (await folder.RunAsync("prove")).Error);
    }

    [Theory]
    [InlineData("https://stock/v1?a=b", true)]
    [InlineData("https://localhost:5001/v1?a=b", true)]
    [InlineData("https://localhost:5002/v1?a=b", false)]
    public async Task The_URL_of_another_program_leads_to_its_relay_with_the_same_path(string url, bool isRedirected)
    {
        new SmallSystem()
            .AddProgram("stock", "", """app.MapGet("/v1", () => 1);""")
            .AddFile(
                "stock/Properties/launchSettings.json",
                """{ "profiles": { "a": { "commandName": "Project", "applicationUrl": "https://localhost:5001" } } }"""
            )
            .AddFile("Shop/appsettings.Development.json", $$"""{ "Stock": { "Url": "{{url}}" } }""")
            .Deploy("stock", 1)
            .WriteTo((path, text) => _folder.Add(path.Replace("k8s/", "deploy/"), text));

        Assert.Equal(isRedirected, (await GetRedirectedSettingsAsync()).Contains("Stock:Url=http://127.0.0.1:7/v1?a=b"));
    }

    [Fact]
    public async Task A_server_address_replaces_a_missing_URL_but_not_a_missing_database_connection_string()
    {
        const string Route = """app.MapGet("/rate", () => new HttpClient().GetStringAsync(app.Configuration["Rates:Url"]));""";
        File.Delete(_folder["Shop/appsettings.json"]);
        _folder
            .Add("Shop/Program.cs", File.ReadAllText(_folder["Shop/Program.cs"]).Replace("app.Run", Route + "app.Run"))
            .Add("Shop/appsettings.Production.json", """{ "Rates": { "Url": "https://api.stripe.com" } }""")
            .Add(".spof/prove.yml", "servers: { db: 'localhost:1', api.stripe.com: 'localhost:2' }");

        Assert.Matches(@"^Rates:Url=http://(localhost|127\.0\.0\.1):7$", Assert.Single(await GetRedirectedSettingsAsync()));
        Assert.Contains(
            "db: 'ConnectionStrings:Orders' has no local address",
            await RunUntilErrorAsync(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_changed_handler_selects_only_its_own_route()
    {
        const string Route = """app.MapGet("/count", (Npgsql.NpgsqlDataSource db) => Counter.Count(db));""";
        const string Handler = """
            class Counter
            {
                public static object Count(Npgsql.NpgsqlDataSource db) => db.CreateCommand("SELECT 2").ExecuteScalar();
            }
            """;
        _folder.Add("Shop/Program.cs", File.ReadAllText(_folder["Shop/Program.cs"]).Replace("app.Run", Route + "app.Run"));
        _folder.Add("Shop/Counter.cs", Handler);
        var plan = await CreatePlanAsync();

        var changed = new ChangedRoutes(plan, new HashSet<string> { "Shop/Counter.cs" });

        Assert.True(changed.Contains(plan.Programs[0], "GET /count"));
        Assert.False(changed.Contains(plan.Programs[0], "GET /orders"));
    }

    [Fact]
    public void Only_the_prove_command_can_start_programs()
    {
        var users = Directory
            .EnumerateFiles(Checkout.GetPath("src", "Spof.Tool"), "*.cs", SearchOption.AllDirectories)
            .Where(path =>
                System.Text.RegularExpressions.Regex.IsMatch(File.ReadAllText(path), @"Proving\.(Running|Programs)|""prove""")
            );

        Assert.Equal(["CommandHelp.cs", "ProveCommand.cs"], users.Select(Path.GetFileName).Order(StringComparer.Ordinal));
    }

    public void Dispose() => _folder.Dispose();

    private void SetLocalDatabase(string address) =>
        _folder.Add("Shop/appsettings.json", $$"""{ "ConnectionStrings": { "Orders": "{{address}};Password={{Password}}" } }""");

    private async Task<string> RunUntilErrorAsync(params string[] args)
    {
        var (code, _, error) = await _folder.RunAsync(["prove", .. args]);
        Assert.Equal(2, code);
        Assert.DoesNotContain(Password, error, StringComparison.Ordinal);
        Assert.False(Directory.Exists(_folder["Shop/obj"]));
        return error;
    }

    /// <summary>Returns the settings that connect the shop to a relay on port 7.</summary>
    private async Task<string[]> GetRedirectedSettingsAsync() =>
        [
            .. (await CreatePlanAsync())
                .Programs.Single(program => program.Name == "shop")
                .Connections.SelectMany(connection => connection.CreateSettings(Relay))
                .Select(setting => $"{setting.Key}={setting.Value}"),
        ];

    private Task<ProofPlan> CreatePlanAsync() => _folder.CreatePlanAsync();

    private void ReplaceInFile(string path, string text, string replacement) =>
        _folder.Add(path, File.ReadAllText(_folder[path]).Replace(text, replacement, StringComparison.Ordinal));

    private void BuildConnectionStringInCode() =>
        ReplaceInFile(
            "Shop/Program.cs",
            """builder.Configuration.GetConnectionString("Orders")""",
            """string.Join(';', builder.Configuration.AsEnumerable().Select(part => part.Value))"""
        );
}
