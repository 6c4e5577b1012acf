using System.Text.Json.Nodes;
using Spof.Tool.Tests.Commands;
using static Spof.Tool.Tests.Fixing.FixFolder;

namespace Spof.Tool.Tests.Fixing;

/// <summary>Tests the steps from one instance to two. <c>eng/two-instances</c> runs their results.</summary>
public sealed class ScaleOutTests
{
    private const string ProgramPath = "Web/Program.cs";
    private const string Database =
        """builder.Services.AddDbContext<Shop>(o => o.UseNpgsql(builder.Configuration.GetConnectionString("Shop")));""";
    private const string Redis =
        """builder.Services.AddStackExchangeRedisCache(o => o.Configuration = builder.Configuration.GetConnectionString("Cache"));""";
    private const string Untested = "A scan cannot show that two instances work together.";
    private const string Cookies = "builder.Services.AddAuthentication().AddCookie();";
    private const string Worker = "builder.Services.AddHostedService<Billing>();";
    private const string ChatHub = """class Chat : Hub { public Task Say() => Clients.All.SendAsync("said"); }""";
    private const string GetShop = "var shop = app.Services.CreateScope().ServiceProvider.GetRequiredService<Shop>();\n";
    private const string HomeUpload =
        """app.MapPost("/photos", (IFormFile photo) => photo.CopyTo(File.Create(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile) + "/photos/" + photo.FileName)));""";
    private const string Bill =
        "var shop = scopes.CreateScope().ServiceProvider.GetRequiredService<Shop>(); shop.Rows.Add(new(1)); shop.SaveChanges();";

    [Fact]
    public async Task A_replica_needs_consent_even_if_the_scan_finds_no_doubt()
    {
        using var folder = Create("");

        await folder.AssertBlockedAsync(Untested, "SPOF7001");
        var fix = await WriteAsync(folder, "--unsafe");

        Assert.False((bool)fix["isSafe"]!);
        Assert.Contains("replicas: 2", folder.Read("web.yaml"));
    }

    [Fact]
    public async Task A_migration_and_its_seeding_get_one_lock_before_the_replica()
    {
        const string Setup = "shop.Database.Migrate();\nif (!shop.Rows.Any()) { shop.Rows.Add(new(1)); shop.SaveChanges(); }";
        using var folder = Create(Database, GetShop + Setup);

        var fix = await WriteAsync(folder, "--unsafe");

        Assert.StartsWith("migrate and seed under a database lock, then run 2 replicas", $"{fix["summary"]}");
        Assert.Contains($"Acquire(shop.Database);\n{Setup}\nmigrationLock?.Dispose();\n", folder.Read(ProgramPath));
        Assert.Contains("DistributedLock.Postgres", folder.Read("Web/Web.csproj"));
    }

    [Fact]
    public async Task The_lock_also_covers_the_check_for_pending_migrations()
    {
        const string Setup = "if (shop.Database.GetPendingMigrations().Any())\n{\n    shop.Database.Migrate();\n}";
        using var folder = Create(Database, GetShop + Setup);

        await WriteAsync(folder, "--unsafe");

        Assert.Contains($"Acquire(shop.Database);\n{Setup}", folder.Read(ProgramPath));
    }

    [Fact]
    public async Task Seeding_without_a_migration_is_locked_from_its_check()
    {
        const string Setup = "if (!shop.Rows.Any()) { shop.Rows.Add(new(1)); shop.SaveChanges(); }";
        using var folder = Create(Database, GetShop + Setup);

        await WriteAsync(folder, "--unsafe");

        Assert.Contains($"Acquire(shop.Database);\n{Setup}", folder.Read(ProgramPath));
    }

    [Fact]
    public async Task The_seeding_of_roles_is_locked_in_the_database_of_the_accounts()
    {
        const string Setup = """
            var services = app.Services.CreateScope().ServiceProvider;
            var roles = services.GetRequiredService<Microsoft.AspNetCore.Identity.RoleManager<Row>>();
            if (!await roles.RoleExistsAsync("Admin")) await roles.CreateAsync(new(1));
            """;
        using var folder = Create(Database, Setup);

        await WriteAsync(folder, "--unsafe");

        Assert.Contains("Acquire(services.GetRequiredService<Shop>().Database);\nif (!await", folder.Read(ProgramPath));
    }

    [Fact]
    public async Task Any_other_write_at_startup_is_a_doubt_about_the_replica()
    {
        using var folder = Create(Database, GetShop + """shop.Database.ExecuteSqlRaw(File.ReadAllText("seed.sql"));""");

        await folder.AssertBlockedAsync("may write to the database at startup", "SPOF7001");
    }

    [Theory]
    [InlineData(1, false)]
    [InlineData(2, true)]
    public async Task A_conditional_migration_is_reported_where_replicas_run(int replicas, bool isReported)
    {
        using var folder = Create(Database, GetShop + "if (shop.Database.GetPendingMigrations().Any()) shop.Database.Migrate();")
            .Add("web.yaml", Deployment.Replace("replicas: 1", $"replicas: {replicas}"));

        Assert.Equal(
            isReported,
            (await folder.RunAsync("scan", "-v", "detailed")).Contains("SPOF4013", StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData(
        """shop.Database.Migrate(); shop.Database.ExecuteSqlRaw(File.ReadAllText("seed.sql"));""",
        "also runs at each start"
    )]
    [InlineData("shop.Database.Migrate(); shop.Rows.Where(row => row.Id > 1).ExecuteDelete();", "also runs at each start")]
    [InlineData(
        "var isNew = !shop.Database.CanConnect(); shop.Database.Migrate(); if (isNew) { shop.Rows.Add(new(1)); shop.SaveChanges(); }",
        "both instances may seed"
    )]
    [InlineData(
        "shop.Database.Migrate(); if (!shop.Rows.Any()) shop.Rows.Add(new(1)); shop.Rows.RemoveRange(shop.Rows.Skip(1)); shop.SaveChanges();",
        "also changes existing rows"
    )]
    public async Task A_lock_that_may_not_cover_the_work_at_startup_is_unsafe(string setup, string reason)
    {
        using var folder = Create(Database, GetShop + setup);

        var fix = await WriteAsync(folder);

        Assert.Empty(folder.ChangedPaths);
        Assert.Contains(reason, $"{fix["cautions"]}", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""app.MapPost("/a", (Shop shop) => { lock (app) { shop.SaveChanges(); } });""", "a lock around a write")]
    [InlineData("""app.MapPost("/a", () => { lock (app) { Console.Beep(); } });""", null)]
    [InlineData("using Timer timer = new(_ => Console.Beep(), null, 0, 1000);", "a timer")]
    [InlineData(
        "app.Lifetime.ApplicationStarted.Register(() => app.Services.GetService<Shop>()!.SaveChanges());",
        "a write outside requests"
    )]
    [InlineData("app.Lifetime.ApplicationStarted.Register(() => Console.Beep());", null)]
    [InlineData("""app.MapPost("/a", (string id) => File.WriteAllText("/exports/" + id, "a"));""", "a local file")]
    [InlineData("""app.MapPost("/a", (string id) => { File.WriteAllText(id, "a"); File.Delete(id); });""", null)]
    [InlineData("""app.MapPost("/a", (string id) => new FileInfo(id).Open(FileMode.Append).Dispose());""", "a local file")]
    [InlineData("""app.MapGet("/a", (string id) => new FileInfo(id).Open(FileMode.Open));""", null)]
    [InlineData(
        """app.MapPost("/a", (string id) => new System.Xml.Linq.XDocument().Save(Path.Join("a", id)));""",
        "a local file"
    )]
    [InlineData(
        "app.Lifetime.ApplicationStopping.Register(() => app.Services.GetService<Shop>()!.SaveChanges());",
        "a write outside requests"
    )]
    [InlineData("_ = Task.Run(() => app.Services.GetService<Shop>()!.SaveChanges());", "a write outside requests")]
    [InlineData("""app.MapPost("/a", (IConfiguration settings) => settings["Closed"] = "yes");""", "a setting that it changes")]
    [InlineData("""((IConfiguration)app.Configuration)["Closed"] = "no";""", null)]
    [InlineData(
        """app.MapPost("/a", (string id, IMemoryCache seen) => seen.TryGetValue(id, out _));""",
        "a memory cache that does more than save a read"
    )]
    [InlineData("""var gate = new SemaphoreSlim(1); app.MapPost("/a", () => gate.WaitAsync());""", "memory that requests share")]
    [InlineData(
        """app.MapPost("/a", (string id, IMemoryCache paid, HttpClient http) => paid.GetOrCreate(id, _ => http.PostAsync(id, null)));""",
        "a memory cache that does more than save a read"
    )]
    [InlineData(
        """app.MapGet("/a", (string id, IMemoryCache cache, HttpClient http) => cache.GetOrCreate(id, _ => http.GetAsync(id)));""",
        null
    )]
    [InlineData("""app.MapPost("/a", () => System.Diagnostics.Process.Start("convert").Id);""", "a child process")]
    [InlineData("""app.MapGet("/a", () => System.Diagnostics.Process.GetCurrentProcess().Id);""", null)]
    [InlineData(
        """app.MapPost("/a", (string id) => System.IO.Compression.ZipFile.CreateFromDirectory("a", id));""",
        "a local file"
    )]
    [InlineData(
        """app.Lifetime.ApplicationStopping.Register(() => new HttpClient().DeleteAsync("/hook").Wait());""",
        "a write outside requests"
    )]
    [InlineData("_ = new LiteDB.LiteDatabase(args[0]);", "a database file")]
    [InlineData("""var hits = 0; app.MapPost("/a", () => { Interlocked.Increment(ref hits); });""", "memory that requests share")]
    public async Task Code_that_may_rely_on_being_the_only_process_is_a_doubt_about_the_replica(string code, string? expected)
    {
        using var folder = Create(Database, code);

        var fix = await WriteAsync(folder);

        Assert.Equal(expected is null, HasNoKnownDoubt(fix));
        Assert.Contains(expected is null ? "" : $"It has {expected} (Web/Program.cs:", $"{fix["reason"]}");
    }

    [Theory]
    [InlineData("AddSingleton", "public event Action? Changed;", false)]
    [InlineData("AddScoped", "public event Action? Changed;", true)]
    [InlineData("AddSingleton", "readonly ManualResetEventSlim _open = new();", false)]
    [InlineData("AddSingleton", "readonly Unrestored.AsyncLock _gate = new();", false)]
    [InlineData("AddSingleton", "public Lazy<Task> Ready { get; } = new(() => Task.Delay(1));", false)]
    [InlineData(
        "AddSingleton",
        "readonly System.Security.Cryptography.RSA _key = System.Security.Cryptography.RSA.Create();",
        false
    )]
    [InlineData("AddSingleton", "bool _isClosed; public bool Toggle() => _isClosed = !_isClosed;", false)]
    [InlineData("AddSingleton", """readonly HttpClient _http = new(); readonly Lazy<string> _name = new(() => "a");""", true)]
    [InlineData("AddSingleton", "readonly List<int> _sizes = [1]; public int Get() => _sizes[0];", true)]
    public async Task A_singleton_that_can_change_is_a_doubt_about_the_replica(
        string registration,
        string members,
        bool hasNoDoubt
    )
    {
        using var folder = Create($"builder.Services.{registration}<News>();", types: $$"""class News { {{members}} }""");

        Assert.Equal(hasNoDoubt, HasNoKnownDoubt(await WriteAsync(folder)));
    }

    [Fact]
    public async Task A_migration_that_nothing_awaits_blocks_the_replica()
    {
        using var folder = Create(Database, GetShop + "_ = shop.Database.MigrateAsync();");

        await folder.AssertBlockedAsync("would migrate or seed the database at the same time", "SPOF7001", "--unsafe");
    }

    [Fact]
    public async Task A_connection_option_is_never_added_to_a_line_without_a_connection_string()
    {
        const string Listen = """
            var connection = new Npgsql.NpgsqlConnection(settings.GetConnectionString("Shop"));
            connection.Open();
            connection.Notification += (_, _) => Console.Beep();
            new Npgsql.NpgsqlCommand("LISTEN orders", connection).ExecuteNonQuery();
            while (true) await connection.WaitAsync(stop);
            """;
        using var folder = Create(
                Database + Worker,
                types: CreateWorker(Listen).Replace("IServiceScopeFactory scopes", "IConfiguration settings")
            )
            .Add("Web/appsettings.json", """{ "ConnectionStrings": { "Shop": "Host=postgres.internal" } }""");

        Assert.NotEmpty(await folder.WriteAsync("SPOF7024", "--notes"));
        Assert.DoesNotContain("web.yaml", folder.ChangedPaths);
    }

    [Fact]
    public async Task A_timer_blocks_the_replica_also_after_a_locked_migration()
    {
        const string Migration =
            "var setup = scopes.CreateScope().ServiceProvider.GetRequiredService<Shop>();\nsetup.Database.Migrate();";
        var body = $"{Migration}\nwhile (true) {{ try {{ {Bill} }} catch {{ }} await Task.Delay(5000, stop); }}";
        using var folder = Create(Database + Worker, types: CreateWorker(body));

        await folder.AssertBlockedAsync("would repeat the timer of Billing", "SPOF7001", "--unsafe");
    }

    [Fact]
    public async Task The_lock_for_another_server_is_left_to_the_owner()
    {
        using var folder = Create(
                Database.Replace("UseNpgsql", "UseMySQL"),
                GetShop + "shop.Database.Migrate();",
                packages: "MySql.EntityFrameworkCore"
            )
            .Add("web.yaml", Deployment.Replace("replicas: 1", "replicas: 2"));

        await folder.AssertBlockedAsync("DistributedLock.MySql", "SPOF4013");
    }

    [Fact]
    public async Task The_keys_get_a_table_in_the_context_whose_migration_the_owner_adds()
    {
        using var folder = Create(Database + "\n" + Cookies);

        var fix = await folder.PrepareAsync();

        Assert.Contains(".PersistKeysToDbContext<Shop>();", folder.Read(ProgramPath));
        Assert.Matches(
            @"(?s)DbContext\(options\), IDataProtectionKeyContext .*DbSet<DataProtectionKey>",
            folder.Read(ProgramPath)
        );
        Assert.Contains("Microsoft.AspNetCore.DataProtection.EntityFrameworkCore", folder.Read("Web/Web.csproj"));
        Assert.Contains("dotnet ef migrations add", $"{fix["cautions"]}");
    }

    [Fact]
    public async Task Keys_that_may_protect_stored_data_are_not_moved()
    {
        const string Route =
            """app.MapPost("/cards", (IDataProtectionProvider keys) => keys.CreateProtector("a").Protect("1"));""";
        using var folder = Create(Database + Cookies, Route);

        await folder.AssertBlockedAsync("Copy the key files to a shared store", "SPOF7001", "--unsafe");
    }

    [Theory]
    [InlineData("Development", false)]
    [InlineData("Production", true)]
    public async Task The_Development_environment_is_a_doubt_about_the_replica(string environment, bool hasNoDoubt)
    {
        using var folder = Create(Database, GetShop + "if (app.Environment.IsDevelopment()) shop.Database.Migrate();")
            .Add("web.yaml", $"{Deployment}          env: [{{ name: ASPNETCORE_ENVIRONMENT, value: {environment} }}]\n");

        Assert.Equal(hasNoDoubt, HasNoKnownDoubt(await WriteAsync(folder)));
    }

    [Fact]
    public async Task A_sidecar_is_a_doubt_about_the_replica()
    {
        using var folder = Create("").Add("web.yaml", Deployment + "        - { name: carts, image: 'redis:7' }\n");

        await folder.AssertBlockedAsync("its own containers web and carts", "SPOF7001");
    }

    [Fact]
    public async Task A_reference_to_a_project_that_was_not_read_is_a_doubt_about_the_replica()
    {
        const string Reference = """<ItemGroup><ProjectReference Include="../Index/Index.fsproj" /></ItemGroup></Project>""";
        using var folder = Create("").Add("Index/Index.fsproj", """<Project Sdk="Microsoft.NET.Sdk" />""");
        folder.Add("Web/Web.csproj", folder.Read("Web/Web.csproj").Replace("</Project>", Reference));

        await folder.AssertBlockedAsync("'Index/Index.fsproj' is not a C# project", "SPOF7001");
    }

    [Theory]
    [InlineData("/home/app/photos", "Check that the files of Web/Program.cs:")]
    [InlineData("/app/photos", "would not share the local files")]
    public async Task Uploads_in_the_home_folder_need_a_volume_there(string mount, string expected)
    {
        using var folder = AddSharedVolume(Create("", HomeUpload), mount);

        await folder.AssertBlockedAsync(expected, "SPOF7001");
    }

    [Theory]
    [InlineData(1, false)]
    [InlineData(2, true)]
    public async Task Uploads_in_the_home_folder_are_a_warning_only_with_replicas(int replicas, bool isWarning)
    {
        using var folder = Create("", HomeUpload).Add("web.yaml", Deployment.Replace("replicas: 1", $"replicas: {replicas}"));

        var findings = JsonNode.Parse(await folder.RunAsync("scan", "-o", "json=-"))!["findings"]!.AsArray();

        var finding = Assert.Single(findings, other => $"{other!["ruleId"]}" == "SPOF4011");
        Assert.Equal(isWarning, $"{finding!["level"]}" == "warning");
    }

    [Fact]
    public async Task Keys_are_not_moved_to_one_of_several_databases()
    {
        const string Archive = "class Archive(DbContextOptions<Archive> options) : DbContext(options);";
        using var folder = Create(Database + Database.Replace("Shop", "Archive") + Cookies, types: Archive);

        await folder.AssertBlockedAsync("several databases (Shop, Archive)", "SPOF7001", "--unsafe");
    }

    [Theory]
    [InlineData("", null)]
    [InlineData("class FoundByLibrary : DbContext;", "Another program uses the database setup at Data/Setup.cs:")]
    public async Task A_migration_that_only_another_program_is_known_to_run_is_no_obstacle(string types, string? unsafeReason)
    {
        const string Library = """
            using Microsoft.EntityFrameworkCore;
            public static class Setup
            {
                public static void Prepare(WebApplication app) => app.Services.GetRequiredService<DbContext>().Database.Migrate();
            }
            """;
        const string Reference = """<ItemGroup><ProjectReference Include="../Data/Data.csproj" /></ItemGroup></Project>""";
        const string Route = """app.MapGet("/rows", (Shop shop) => shop.Rows.Count());""";
        using var folder = Create(Database, Route, types);
        var project = folder.Read("Web/Web.csproj");
        folder
            .Add("Data/Data.csproj", project.Replace("<PropertyGroup>", "<PropertyGroup><OutputType>Library</OutputType>"))
            .Add("Data/Setup.cs", Library)
            .Add("Web/Web.csproj", project.Replace("</Project>", Reference))
            .Add("Stock/Stock.csproj", project.Replace("</Project>", Reference))
            .Add("Stock/Program.cs", ShopFixture.WebProgram.Replace("app.Run", "Setup.Prepare(app); app.Run"))
            .Add("stock.yaml", Deployment.Replace("web", "stock"));

        var fixes = JsonNode.Parse(await folder.RunAsync("fix", "web", "--format", "json"))!["fixes"]!.AsArray();

        Assert.StartsWith(unsafeReason ?? Untested, $"{fixes[0]!["reason"]}");
    }

    [Theory]
    [InlineData("8.0.5", false)]
    [InlineData("8.0.6", true)]
    public async Task No_package_is_added_that_requires_a_later_version_of_a_referenced_one(string version, bool isAdded)
    {
        using var folder = Create(Database, GetShop + "shop.Database.Migrate();", packages: "Npgsql");
        folder.Add(
            "Web/Web.csproj",
            folder.Read("Web/Web.csproj").Replace("\"Npgsql\" Version=\"*", $"\"Npgsql\" Version=\"{version}")
        );

        await WriteAsync(folder, "--unsafe");

        Assert.Equal(isAdded, folder.Read("Web/Web.csproj").Contains("DistributedLock.Postgres", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("nginx", true)]
    [InlineData("traefik", false)]
    public async Task Only_ingress_nginx_gets_the_annotation_for_affinity(string ingressClass, bool isAnnotated)
    {
        var ingress = $$"""
            apiVersion: networking.k8s.io/v1
            kind: Ingress
            metadata:
              name: web
            spec:
              ingressClassName: {{ingressClass}}
              defaultBackend: { service: { name: web, port: { number: 80 } } }

            """;
        using var folder = CreateHub()
            .Add("service.yaml", Service.Replace("LoadBalancer", "ClusterIP"))
            .Add("ingress.yaml", ingress);

        await folder.PrepareAsync();
        var fix = await WriteAsync(folder, "--unsafe");

        Assert.Equal(
            isAnnotated,
            folder.Read("ingress.yaml").Contains("kubernetes.io/affinity: cookie", StringComparison.Ordinal)
        );
        Assert.Equal(!isAnnotated, $"{fix["cautions"]}".Contains("has session affinity", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("Single", true)]
    [InlineData("Multiple", false)]
    public async Task A_container_app_gets_affinity_only_with_a_single_revision(string mode, bool isSticky)
    {
        var app = $$"""
            resource web 'Microsoft.App/containerApps@2024-03-01' = {
              name: 'web'
              properties: {
                configuration: {
                  activeRevisionsMode: '{{mode}}'
                  ingress: {
                    external: true
                    targetPort: 8080
                  }
                }
                template: {
                  containers: [{ name: 'web', image: 'acme/web:1' }]
                  scale: { minReplicas: 1, maxReplicas: 1 }
                }
              }
            }
            """;
        using var folder = CreateHub().Add("web.yaml", "").Add("service.yaml", "").Add("main.bicep", app);

        await folder.PrepareAsync();
        var fix = await WriteAsync(folder, "--unsafe");

        Assert.Equal(isSticky, folder.Read("main.bicep").Contains("affinity: 'sticky'", StringComparison.Ordinal));
        Assert.Equal(isSticky ? null : "Session affinity requires the single revision mode.", (string?)fix["reason"]);
    }

    [Fact]
    public async Task A_container_app_in_Terraform_gets_affinity()
    {
        const string App = """
            resource "azurerm_container_app" "web" {
              template {
                min_replicas = 1
                container { image = "acme/web:1" }
              }
              ingress {
                external_enabled = true
              }
            }
            """;
        using var folder = CreateHub().Add("web.yaml", "").Add("service.yaml", "").Add("main.tf", App);

        await folder.PrepareAsync();
        var fix = await WriteAsync(folder, "--unsafe");

        Assert.Contains("    session_affinity_enabled = true", folder.Read("main.tf"), StringComparison.Ordinal);
        Assert.Contains("requires azurerm 5.13.0", $"{fix["cautions"]}", StringComparison.Ordinal);
        Assert.DoesNotContain("SPOF7018", await folder.RunAsync("scan", "-v", "detailed"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_App_Service_app_gets_affinity()
    {
        const string App = """
            resource "azurerm_service_plan" "plan" {
              name         = "plan"
              sku_name     = "S1"
              worker_count = 1
            }

            resource "azurerm_linux_web_app" "web" {
              name            = "web"
              service_plan_id = azurerm_service_plan.plan.id
            }

            """;
        using var folder = CreateHub().Add("web.yaml", "").Add("service.yaml", "").Add("main.tf", App);

        await folder.PrepareAsync();
        await folder.WriteAsync("SPOF7001", "--unsafe");

        Assert.Matches(@"(?s)worker_count = 2.*client_affinity_enabled += true", folder.Read("main.tf"));
    }

    [Fact]
    public async Task A_random_signing_key_blocks_the_replica()
    {
        const string Tokens = """
            var key = new Microsoft.IdentityModel.Tokens.SymmetricSecurityKey(System.Security.Cryptography.RandomNumberGenerator.GetBytes(32));
            builder.Services.AddAuthentication().AddJwtBearer(o => o.TokenValidationParameters.IssuerSigningKey = key);
            """;
        using var folder = Create(Tokens, packages: "Microsoft.AspNetCore.Authentication.JwtBearer");

        await folder.AssertBlockedAsync("Read the signing key from a secret", "SPOF7001", "--unsafe");
    }

    [Theory]
    [InlineData("\"orders\"", true)]
    [InlineData("""builder.Configuration["Instance"]""", true)]
    [InlineData("Environment.MachineName", false)]
    [InlineData("""builder.Configuration["Instance"] + Guid.NewGuid()""", false)]
    public async Task An_ID_that_must_differ_blocks_the_replica_if_it_is_fixed(string id, bool isBlocked)
    {
        using var folder = Create(
            $"_ = new Confluent.Kafka.ConsumerConfig {{ GroupInstanceId = {id} }};",
            packages: "Confluent.Kafka"
        );

        var fix = await WriteAsync(folder, "--unsafe");

        Assert.Equal(isBlocked, $"{fix["reason"]}".Contains("Give each instance its own", StringComparison.Ordinal));
        Assert.Equal(isBlocked, folder.ChangedPaths.Length == 0);
    }

    [Fact]
    public async Task Own_state_is_manual_and_the_other_steps_are_shown_but_not_written()
    {
        const string Routes = """
            var carts = new System.Collections.Concurrent.ConcurrentDictionary<string, string>();
            app.MapPut("/cart/{id}", (string id, string item) => carts[id] = item);
            app.MapGet("/cart/{id}", (string id) => carts[id]);
            """;
        using var folder = Create(Database, GetShop + "shop.Database.Migrate();\n" + Routes);

        var output = Unwrap(await folder.RunAsync("fix", "web", "--unsafe", "--write"));

        Assert.Matches(@"which Web/Program.cs:\d+ writes and Web/Program.cs:\d+ reads", output);
        Assert.Contains("Step 1: migrate and seed under a database lock", output);
        Assert.Empty(folder.ChangedPaths);
    }

    [Fact]
    public async Task Shared_sessions_come_with_the_keys_of_their_cookie()
    {
        const string Route = """app.UseSession(); app.MapGet("/cart", (HttpContext http) => http.Session.GetString("cart"));""";
        using var folder = Create(
            Database + "\nbuilder.Services.AddDistributedMemoryCache();\nbuilder.Services.AddSession();",
            Route
        );

        var fix = await folder.PrepareAsync();

        Assert.Contains("store the sessions in PostgreSQL", $"{fix["summary"]}");
        Assert.Contains("store the Data Protection keys", $"{fix["summary"]}");
        Assert.Contains("CREATE TABLE distributed_cache", $"{fix["cautions"]}");
    }

    [Theory]
    [InlineData("cache", false)]
    [InlineData("", true)]
    public async Task A_memory_cache_is_an_obstacle_only_if_the_settings_select_it(string address, bool isBlocked)
    {
        const string Cache = $"""
            if (string.IsNullOrEmpty(builder.Configuration.GetConnectionString("Cache"))) builder.Services.AddDistributedMemoryCache();
            else {Redis}
            """;
        using var folder = Create(Cache).Add("Web/appsettings.json", $$"""{ "ConnectionStrings": { "Cache": "{{address}}" } }""");

        await WriteAsync(folder, "--unsafe");

        Assert.Equal(isBlocked, folder.ChangedPaths.Length == 0);
    }

    [Theory]
    [InlineData("/app/files", "Check that the files of Web/Program.cs:")]
    [InlineData("/other", "would not share the local files")]
    public async Task Uploads_on_a_shared_volume_need_only_consent(string mount, string expected)
    {
        const string Route =
            """app.MapPost("/photos", (IFormFile photo) => { using var file = File.Create(Path.Combine(app.Environment.ContentRootPath, "files", photo.FileName)); photo.CopyTo(file); });""";
        using var folder = AddSharedVolume(Create("", Route), mount);

        await folder.AssertBlockedAsync(expected, "SPOF7001");
    }

    [Fact]
    public async Task The_lock_of_FluentMigrator_uses_the_setting_of_its_runner()
    {
        const string Runner = """
            var text = builder.Configuration.GetConnectionString("Shop");
            builder.Services.AddFluentMigratorCore().ConfigureRunner(runner => runner.AddPostgres().WithGlobalConnectionString(text));
            """;
        const string Setup = """
            Apply(app);
            static void Apply(WebApplication host)
            {
                var runner = host.Services.GetRequiredService<IMigrationRunner>();
                if (runner.HasMigrationsToApplyUp())
                {
                    runner.MigrateUp();
                }
            }
            """;
        using var folder = Create(Runner, Setup, packages: "FluentMigrator.Runner");

        await WriteAsync(folder, "--unsafe");

        Assert.Matches(
            """Acquire\(.*NpgsqlConnection\(host.Configuration.GetConnectionString\("Shop"\)\)\);\s+if """,
            folder.Read(ProgramPath)
        );
    }

    [Fact]
    public async Task A_hub_gets_the_existing_Redis_as_its_backplane_and_affinity()
    {
        using var folder = CreateHub();

        await folder.PrepareAsync();
        await WriteAsync(folder, "--unsafe");

        Assert.Contains(
            """AddStackExchangeRedis(builder.Configuration.GetConnectionString("Cache")!)""",
            folder.Read(ProgramPath)
        );
        Assert.Contains("sessionAffinity: ClientIP", folder.Read("service.yaml"));
        Assert.Contains("replicas: 2", folder.Read("web.yaml"));
    }

    [Theory]
    [InlineData("")]
    [InlineData("""if (builder.Configuration["UseCache"] == "yes") """ + Redis)]
    public async Task A_hub_gets_no_setting_that_the_deployment_may_lack(string cache)
    {
        using var folder = Create(cache + "\nbuilder.Services.AddSignalR();", """app.MapHub<Chat>("/chat");""", ChatHub);

        await folder.AssertBlockedAsync("would not share the SignalR messages", "SPOF7001", "--unsafe");
    }

    [Fact]
    public async Task A_cache_in_PostgreSQL_is_a_dependency()
    {
        const string Cache = """builder.Services.AddDistributedPostgresCache(o => o.ConnectionString = "Host=cache-db");""";
        const string Route =
            """app.MapGet("/cart", (Microsoft.Extensions.Caching.Distributed.IDistributedCache cache) => cache.Get("a"));""";
        using var folder = Create(Cache, Route, packages: "Microsoft.Extensions.Caching.Postgres");

        Assert.Matches("GET /cart,[^,]*cache-db[^,]*,hard", await folder.RunAsync("routes", "--format", "csv"));
    }

    [Fact]
    public async Task A_liveness_probe_gets_an_endpoint_that_keeps_the_local_checks()
    {
        using var folder = CopySample("Bookings");

        await folder.WriteAsync("SPOF7009", "--unsafe");

        Assert.Matches(
            """MapHealthChecks\("/livez", .*check => check.Name == "files" }\).ShortCircuit""",
            folder.Read("src/Program.cs")
        );
        Assert.Contains("path: /livez", folder.Read("deploy/web.yaml"));
    }

    [Fact]
    public async Task A_container_app_gets_the_path_of_the_new_liveness_endpoint()
    {
        const string App = """
            resource web 'Microsoft.App/containerApps@2024-03-01' = {
              name: 'bookings'
              properties: {
                configuration: { ingress: { external: true, targetPort: 8080 } }
                template: {
                  containers: [
                    {
                      name: 'bookings'
                      image: 'acme/bookings:1'
                      probes: [{ type: 'Liveness', httpGet: { path: '/health', port: 8080 } }]
                    }
                  ]
                  scale: { minReplicas: 1 }
                }
              }
            }
            """;
        using var folder = CopySample("Bookings").Add("deploy/web.yaml", "").Add("main.bicep", App);

        await folder.WriteAsync("SPOF7009", "--unsafe");

        Assert.Contains("path: '/livez'", folder.Read("main.bicep"));
    }

    [Fact]
    public async Task A_chart_gets_the_path_of_the_new_liveness_endpoint_in_its_values()
    {
        using var folder = CopySample("Bookings");
        folder
            .Add("chart/Chart.yaml", "{ apiVersion: v2, name: web, version: 1.0.0 }")
            .Add("chart/values.yaml", "livenessPath: /health\n")
            .Add("chart/templates/web.yaml", folder.Read("deploy/web.yaml").Replace("/health", "\"{{ .Values.livenessPath }}\""))
            .Add("deploy/web.yaml", "");

        await folder.WriteAsync("SPOF7009", "--unsafe");

        Assert.Equal("livenessPath: /livez\n", folder.Read("chart/values.yaml"));
    }

    [Theory]
    [InlineData("", "soft")]
    [InlineData(".WithRegisteredDistributedLocker()", "hard")]
    [InlineData(
        ".WithRegisteredDistributedLocker().WithDefaultEntryOptions(o => o.DistributedLockTimeout = TimeSpan.FromSeconds(1))",
        "soft"
    )]
    public async Task A_miss_of_FusionCache_requires_Redis_if_it_waits_for_a_lock(string locker, string strength)
    {
        const string Route =
            """app.MapGet("/a", (ZiggyCreatures.Caching.Fusion.IFusionCache cache) => cache.GetOrSet("a", () => 1));""";
        var setup = $"{Redis} builder.Services.AddFusionCache().WithRegisteredDistributedCache(){locker};";
        using var folder = Create(setup, Route, packages: "ZiggyCreatures.FusionCache");

        Assert.Matches($"GET /a,Redis[^,]*,{strength}", await folder.RunAsync("routes", "--format", "csv"));
    }

    [Theory]
    [InlineData("WebSockets", false)]
    [InlineData("LongPolling", true)]
    public async Task A_hub_needs_affinity_unless_it_allows_only_WebSockets(string transport, bool needsAffinity)
    {
        var route =
            $"""app.MapHub<Chat>("/chat", hub => hub.Transports = Microsoft.AspNetCore.Http.Connections.HttpTransportType.{transport});""";
        using var folder = Create("builder.Services.AddSignalR();", route, "class Chat : Hub;");

        await WriteAsync(folder, "--unsafe");

        Assert.Equal(needsAffinity, folder.Read("service.yaml").Contains("sessionAffinity", StringComparison.Ordinal));
    }

    private static bool HasNoKnownDoubt(JsonNode fix) => $"{fix["reason"]}".StartsWith(Untested, StringComparison.Ordinal);

    private static string Unwrap(string output) => string.Join(' ', output.Split().Where(word => word.Length > 0));

    private static FixFolder AddSharedVolume(FixFolder folder, string mount)
    {
        const string Claim =
            "{ apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: files }, spec: { accessModes: [ReadWriteMany] } }";
        var volume = $$"""
                      volumeMounts: [{ name: data, mountPath: {{mount}} }]
                  volumes: [{ name: data, persistentVolumeClaim: { claimName: files } }]
            """;
        return folder.Add("web.yaml", Deployment + volume).Add("claim.yaml", Claim);
    }

    private static FixFolder CreateHub() =>
        Create(Redis + "\nbuilder.Services.AddSignalR();", """app.MapHub<Chat>("/chat");""", ChatHub);

    private static string CreateWorker(string body) =>
        $$"""
            class Billing(IServiceScopeFactory scopes) : BackgroundService
            {
                protected override async Task ExecuteAsync(CancellationToken stop)
                {
            {{body}}
                }
            }
            """;

    /// <summary>Writes the fixes of single instances, and returns that of the program.</summary>
    private static async Task<JsonNode> WriteAsync(FixFolder folder, params string[] options) =>
        Assert.Single(await folder.WriteAsync(["SPOF7001", .. options]), fix => $"{fix!["finding"]!["name"]}" == "web")!;

    private static FixFolder Create(string services, string startup = "", string types = "", params string[] packages)
    {
        string[] all = ["Npgsql.EntityFrameworkCore.PostgreSQL", "Microsoft.Extensions.Caching.StackExchangeRedis", .. packages];
        var project = $"""
            <Project Sdk="Microsoft.NET.Sdk.Web">
              <PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
              <ItemGroup>
                {string.Join("\n    ", all.Select(id => $"""<PackageReference Include="{id}" Version="*" />"""))}
              </ItemGroup>
            </Project>
            """;
        var program = $$"""
            using Microsoft.AspNetCore.DataProtection;
            using Microsoft.AspNetCore.SignalR;
            using Microsoft.EntityFrameworkCore;
            using Microsoft.Extensions.Caching.Memory;
            var builder = WebApplication.CreateBuilder(args);
            {{services}}
            var app = builder.Build();
            {{startup}}
            app.MapGet("/", () => 1);
            app.Run();
            record Row(int Id);
            class Shop(DbContextOptions<Shop> options) : DbContext(options) { public DbSet<Row> Rows => Set<Row>(); }
            {{types}}
            """;
        return new(("Web/Web.csproj", project), (ProgramPath, program), ("web.yaml", Deployment), ("service.yaml", Service));
    }
}
