using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>Verifies the built-in models of volatile stores, in projects that are not restored.</summary>
public sealed class LibraryStateTests
{
    private const string Rule = "SPOF4012";
    private const string Page = """app.MapGet("/", () => "open");""";
    private const string McpPackage = "ModelContextProtocol.AspNetCore";
    private const string OfflineClient = ".AddInMemoryClients([new Client { AllowOfflineAccess = true }])";

    [Theory]
    [InlineData("0.3.0-preview.1", "", FindingLevel.Warning)]
    [InlineData("*", "", FindingLevel.Note)]
    [InlineData("2.*", "", null)]
    [InlineData("2.*", "o => o.SessionMode = HttpServerSessionMode.Stateful", FindingLevel.Warning)]
    [InlineData("1.*", "o => o.Stateless = true", null)]
    [InlineData("1.*", "o => o.Stateless = args.Length > 0", FindingLevel.Note)]
    [InlineData("1.*", """o => { if (builder.Configuration["Mode"] == "Cloud") o.Stateless = true; }""", FindingLevel.Warning)]
    [InlineData("1.*", "o => builder.Configuration.Bind(o)", FindingLevel.Note)]
    public async Task MCP_sessions_depend_on_the_version_and_the_options(string version, string options, FindingLevel? level) =>
        Assert.Equal(level, await GetLevelAsync($"{McpPackage}@{version}", $"AddMcpServer().WithHttpTransport({options})"));

    [Theory]
    [InlineData(".AddInMemoryClients([new Client { AllowedGrantTypes = GrantTypes.Code }])", FindingLevel.Warning)]
    [InlineData(".AddInMemoryClients([new Client { AllowedGrantTypes = GrantTypes.ClientCredentials }])", null)]
    [InlineData(".AddInMemoryClients([new Client { AllowedGrantTypes = GrantTypes.DeviceFlow }])", FindingLevel.Note)]
    [InlineData(".AddConfigurationStore()", FindingLevel.Note)]
    [InlineData(OfflineClient + ".AddOperationalStore()", null)]
    [InlineData(OfflineClient + ".AddContosoStores()", FindingLevel.Note)]
    [InlineData(OfflineClient + "; builder.AddContosoDefaults()", FindingLevel.Note)]
    public async Task Grants_are_a_warning_if_a_client_needs_them_and_nothing_can_store_them(string calls, FindingLevel? level) =>
        Assert.Equal(level, await GetLevelAsync("Duende.IdentityServer", "AddIdentityServer()" + calls));

    [Theory]
    [InlineData("<IPersistedGrantStore, InMemoryPersistedGrantStore>()", true)]
    [InlineData("<IPersistedGrantStore>(_ => new InMemoryPersistedGrantStore())", true)]
    [InlineData("<IPersistedGrantStore>(memory)", true)]
    [InlineData("<Clock>(); server.AddPersistedGrantStore<InMemoryPersistedGrantStore>()", true)]
    [InlineData("<Clock>(); server.AddPersistedGrantStore<TableGrants>()", false)]
    [InlineData("<IPersistedGrantStore>(_ => new TableGrants(new InMemoryPersistedGrantStore()))", false)]
    [InlineData("<IPersistedGrantStore, TableGrants>()", false)]
    [InlineData("<InMemoryPersistedGrantStore>().AddSingleton<IPersistedGrantStore, TableGrants>()", false)]
    public async Task Registering_the_in_memory_store_of_a_library_replaces_nothing(string registration, bool isReported)
    {
        var calls = $"""
            AddLogging();
            var server = builder.Services.AddIdentityServer(){OfflineClient};
            var memory = new InMemoryPersistedGrantStore();
            builder.Services.AddSingleton{registration}
            """;

        Assert.Equal(isReported, await GetLevelAsync("Duende.IdentityServer", calls) is not null);
    }

    [Theory]
    [InlineData("_ => args.Length == 0 ? new InMemoryPersistedGrantStore() : new TableGrants()", FindingLevel.Note)]
    [InlineData("_ => args.Length == 0 ? new TableGrants() : new InMemoryPersistedGrantStore()", FindingLevel.Note)]
    [InlineData(
        "_ => { if (args is []) return new InMemoryPersistedGrantStore(); return new TableGrants(); }",
        FindingLevel.Note
    )]
    [InlineData("_ => TableGrants.OrElse(new InMemoryPersistedGrantStore())", FindingLevel.Note)]
    [InlineData("_ => new InMemoryPersistedGrantStore()", FindingLevel.Note)]
    [InlineData("_ => { var cache = new InMemoryPersistedGrantStore(); return new TableGrants(); }", null)]
    [InlineData("_ => TableGrants.OrElse(new TableGrants())", null)]
    public async Task A_factory_that_may_return_the_in_memory_store_is_a_note(string factory, FindingLevel? level)
    {
        const string Store = """
            class TableGrants : IPersistedGrantStore
            {
                public static IPersistedGrantStore OrElse(IPersistedGrantStore other) => other;
            }
            """;
        var calls = $"AddIdentityServer(){OfflineClient}; builder.Services.AddSingleton<IPersistedGrantStore>({factory})";

        Assert.Equal(level, await GetLevelAsync("Duende.IdentityServer", calls, Store));
    }

    [Theory]
    [InlineData("", FindingLevel.Note)]
    [InlineData("services.AddSingleton<IPersistedGrantStore, TableGrants>()", null)]
    [InlineData("services.TryAddSingleton<IPersistedGrantStore, TableGrants>()", FindingLevel.Note)]
    [InlineData("services.TryAdd(ServiceDescriptor.Singleton<IPersistedGrantStore, TableGrants>())", FindingLevel.Note)]
    [InlineData("services.Replace(ServiceDescriptor.Singleton<IPersistedGrantStore, TableGrants>())", null)]
    [InlineData("services.Decorate<IPersistedGrantStore, TableGrants>()", FindingLevel.Note)]
    [InlineData("services.AddKeyedSingleton<IPersistedGrantStore, TableGrants>(1)", FindingLevel.Note)]
    [InlineData("new ServiceCollection().AddSingleton<IPersistedGrantStore, TableGrants>()", FindingLevel.Note)]
    [InlineData("services.AddScoped<IPersistedGrantStore, TableGrants>().RemoveAll<IPersistedGrantStore>()", FindingLevel.Note)]
    [InlineData("services.RemoveAll<IPersistedGrantStore>().AddScoped<IPersistedGrantStore, TableGrants>()", null)]
    [InlineData(
        "services.AddScoped<IPersistedGrantStore, TableGrants>().AddScoped<IPersistedGrantStore, LoggedGrants>()",
        FindingLevel.Note
    )]
    [InlineData("services.AddSingleton<IPersistedGrantStore, LoggedGrants>()", FindingLevel.Note)]
    [InlineData("services.AddSingleton<IReferenceTokenStore, TableTokens>()", FindingLevel.Note)]
    [InlineData("services.Add(new(typeof(IPersistedGrantStore), new InMemoryPersistedGrantStore()))", FindingLevel.Note)]
    [InlineData("services.Add(new(typeof(IPersistedGrantStore), new TableGrants()))", null)]
    public async Task A_store_class_counts_only_if_its_registration_overrides_the_default(string call, FindingLevel? level)
    {
        const string Stores = "class TableGrants : IPersistedGrantStore; class LoggedGrants : InMemoryPersistedGrantStore;";
        var calls = $"AddIdentityServer(){OfflineClient}; var services = builder.Services; {call}";

        Assert.Equal(level, await GetLevelAsync("Duende.IdentityServer", calls, Stores));
    }

    [Theory]
    [InlineData("AddWorkflow().AddTransient<IPersistenceProvider, Tables>()", null)]
    [InlineData("AddWorkflow(); builder.Services.AddTables()", null)]
    [InlineData("AddTransient<IPersistenceProvider, Tables>().AddWorkflow()", FindingLevel.Note)]
    [InlineData("AddTables().AddWorkflow()", FindingLevel.Note)]
    [InlineData("AddTables().AddWorkflow(); Other.AddTables()", FindingLevel.Note)]
    [InlineData(
        "AddLogging(); Action add = () => builder.Services.AddWorkflow(); builder.Services.AddTables(); add()",
        FindingLevel.Note
    )]
    [InlineData("AddWorkflow().AddTables().AddTransient<IPersistenceProvider, MemoryPersistenceProvider>()", FindingLevel.Note)]
    [InlineData("AddWorkflow().AddTransient<IPersistenceProvider, MemoryPersistenceProvider>().AddTables()", null)]
    public async Task The_last_registration_of_a_store_decides(string calls, FindingLevel? level)
    {
        const string Store = """
            class Tables : IPersistenceProvider;
            class Other { public static void AddTables() { } }
            static class Setup
            {
                public static IServiceCollection AddTables(this IServiceCollection services) =>
                    services.AddTransient<IPersistenceProvider, Tables>();
            }
            """;

        Assert.Equal(level, await GetLevelAsync("WorkflowCore", calls, Store));
    }

    [Theory]
    [InlineData("DeviceFlow", "", true)]
    [InlineData("DeviceFlow", ".AddDeviceFlowStore<TableCodes>()", false)]
    [InlineData("Code", "", false)]
    public async Task A_grant_store_does_not_store_device_codes(string flow, string store, bool isReported)
    {
        var clients = $$""".AddInMemoryClients([new Client { AllowedGrantTypes = GrantTypes.{{flow}} }])""";
        var calls = "AddSingleton<IPersistedGrantStore, TableGrants>().AddIdentityServer()" + clients + store;

        Assert.Equal(isReported, await GetLevelAsync("Duende.IdentityServer", calls) is not null);
    }

    [Theory]
    [InlineData("BffBuilder", true)]
    [InlineData("IIdentityServerBuilder", false)]
    public async Task The_type_of_a_builder_parameter_selects_the_session_store(string type, bool isReported)
    {
        var setup = $"class Setup {{ void Apply({type} builder) => builder.AddServerSideSessions(); }}";

        Assert.Equal(isReported, await GetLevelAsync("Duende.BFF", "AddOperationalStore()", setup) is not null);
    }

    [Theory]
    [InlineData("", FindingLevel.Note)]
    [InlineData("AddSingleton<ISessionMigrationHandler, Sessions>().", null)]
    public async Task A_service_class_needs_a_registration(string registration, FindingLevel? level)
    {
        var calls = registration + "AddMcpServer().WithHttpTransport()";

        Assert.Equal(level, await GetLevelAsync(McpPackage + "@1.*", calls, "class Sessions : ISessionMigrationHandler;"));
    }

    [Theory]
    [InlineData("UseInMemoryDatabase", FindingLevel.Note)]
    [InlineData("UseSqlServer", null)]
    public async Task A_store_in_an_in_memory_database_is_a_note(string provider, FindingLevel? level)
    {
        var store = $".AddOperationalStore(o => o.ConfigureDbContext = db => db.{provider}(args[0]))";

        Assert.Equal(level, await GetLevelAsync("Duende.IdentityServer", "AddIdentityServer()" + OfflineClient + store));
    }

    [Theory]
    [InlineData("true", null)]
    [InlineData("false", FindingLevel.Warning)]
    public async Task The_deployment_selects_between_an_in_memory_store_and_a_shared_one(string value, FindingLevel? level)
    {
        const string Setup = """
            var server = builder.Services.AddGraphQLServer();
            if (builder.Configuration.GetValue<bool>("Shared")) server.AddRedisSubscriptions();
            else server.AddInMemorySubscriptions();
            """;
        var system = new SmallSystem()
            .AddProgram("desk", Setup, Page, "class News(ITopicEventSender sender);", "HotChocolate")
            .AddUsings("desk", "HotChocolate")
            .Deploy("desk", 2, SmallSystem.FormatVariable("Shared", value));

        Assert.Equal(level, (await system.GetFindingAsync(Rule))?.Level);
    }

    [Theory]
    [InlineData("App", "", FindingLevel.Warning)]
    [InlineData("App", "[AuthorizeForScopes]", null)]
    [InlineData("Api", "", null)]
    public async Task User_tokens_are_a_warning_if_nothing_requests_them_again(string kind, string attribute, FindingLevel? level)
    {
        var calls =
            $"AddMicrosoftIdentityWeb{kind}Authentication(builder.Configuration)"
            + ".EnableTokenAcquisitionToCallDownstreamApi().AddInMemoryTokenCaches()";
        var user = attribute + "class Mail(ITokenAcquisition tokens) { Task Read() => tokens.GetAccessTokenForUserAsync([]); }";

        Assert.Equal(level, await GetLevelAsync("Microsoft.Identity.Web", calls, user));
    }

    [Theory]
    [InlineData("HotChocolate", "AddGraphQLServer().AddInMemorySubscriptions()", "class News(ITopicEventSender sender);")]
    [InlineData("WorkflowCore", "AddWorkflow()", "class Order { void Build(IWorkflowBuilder steps) => steps.WaitFor(); }")]
    [InlineData("Elsa", "AddElsa(elsa => elsa.UseWorkflowsApi())", "")]
    [InlineData("Duende.BFF", "AddBff().AddServerSideSessions()", "")]
    public async Task State_that_requests_share_is_a_warning(string package, string calls, string types) =>
        Assert.Equal(FindingLevel.Warning, await GetLevelAsync(package, calls, types));

    [Theory]
    [InlineData("Elsa", "AddElsa(e => e.UseWorkflowsApi().UseIdentity(i => i.UseEntityFrameworkCore()))", true)]
    [InlineData("Elsa", "AddElsa(e => e.UseWorkflowsApi().UseWorkflowManagement(m => m.UseEntityFrameworkCore()))", false)]
    [InlineData("Elsa", "AddElsa(e => e.UseWorkflowsApi().UseWorkflowRuntime(r => r.UseEntityFrameworkCore()))", true)]
    [InlineData("Duende.BFF", "AddOperationalStore(); builder.Services.AddBff().AddServerSideSessions()", true)]
    [InlineData("Duende.BFF", "AddOperationalStore(); var bff = builder.Services.AddBff(); bff.AddServerSideSessions()", true)]
    [InlineData("Duende.IdentityServer", "AddIdentityServer().AddServerSideSessions().AddOperationalStore()", false)]
    [InlineData("MagicOnion", "AddMagicOnion().UseRedisGroup(o => { }, registerAsDefault: false)", true)]
    [InlineData("MagicOnion", "AddMagicOnion().UseRedisGroup(o => { }, registerAsDefault: true)", false)]
    public async Task A_store_for_other_state_replaces_nothing(string package, string calls, bool isReported) =>
        Assert.Equal(
            isReported,
            await GetLevelAsync(package, calls, "class Room { Task Join() => Group.AddAsync(); }") is not null
        );

    [Theory]
    [InlineData("Dapr.Workflow", "AddWorkflow()")]
    [InlineData("WorkflowCore", "AddWorkflow(o => o.UseSqlServer(args[0], true, true))")]
    [InlineData("Duende.BFF", "AddBff().AddServerSideSessions<TableSessions>()")]
    public async Task Other_libraries_and_stores_are_not_reported(string package, string calls) =>
        Assert.Null(await GetLevelAsync(package, calls));

    [Theory]
    [InlineData("", FindingLevel.Warning)]
    [InlineData("builder.Services.Configure<HttpServerTransportOptions>(o => o.Stateless = true);", null)]
    public async Task Hosts_can_replace_the_default_of_their_library(string setup, FindingLevel? level)
    {
        const string Library = """
            using Microsoft.Extensions.DependencyInjection;
            public static class Tools
            {
                public static void AddTools(this IServiceCollection services) => services.AddMcpServer().WithHttpTransport();
            }
            """;
        var system = new SmallSystem()
            .AddProgram("desk", "builder.Services.AddTools();" + setup, Page, "", McpPackage + "@1.*")
            .AddProgram("post", "builder.Services.AddTools();" + setup, Page)
            .AddLibrary("tools", Library, "desk", "post")
            .Deploy("desk", 2);

        Assert.Equal(level, (await system.GetFindingAsync(Rule))?.Level);
    }

    [Theory]
    [InlineData("server.AddOperationalStore()", "true", null)]
    [InlineData("server.AddOperationalStore()", "false", FindingLevel.Warning)]
    [InlineData("builder.Services.AddScoped<IPersistedGrantStore, Grants>()", "true", null)]
    [InlineData("builder.Services.AddScoped<IPersistedGrantStore, Grants>()", "false", FindingLevel.Warning)]
    [InlineData("server.AddOperationalStore(); builder.Services.Decorate<IPersistedGrantStore, Log>()", "true", null)]
    [InlineData(
        "server.AddOperationalStore(); builder.Services.Decorate<IPersistedGrantStore, Log>()",
        "false",
        FindingLevel.Warning
    )]
    [InlineData("builder.Services.Decorate<IPersistedGrantStore, Log>()", "true", FindingLevel.Note)]
    public async Task A_store_that_a_setting_adds_counts_where_it_is_on(string call, string value, FindingLevel? level)
    {
        var setup = $"""
            var server = builder.Services.AddIdentityServer(){OfflineClient};
            if (builder.Configuration.GetValue<bool>("Store")) {call};
            """;
        var system = new SmallSystem()
            .AddProgram("desk", setup, Page, "", "Duende.IdentityServer")
            .AddUsings("desk", "Duende.IdentityServer")
            .Deploy("desk", 2, SmallSystem.FormatVariable("Store", value));

        Assert.Equal(level, (await system.GetFindingAsync(Rule))?.Level);
    }

    [Theory]
    [InlineData("server.AddInMemorySubscriptions().AddRedisSubscriptions()")]
    [InlineData("if (args is []) { server.AddInMemorySubscriptions(); server.AddRedisSubscriptions(); }")]
    [InlineData("server.AddInMemorySubscriptions(); Share(); void Share() => server.AddRedisSubscriptions()")]
    public async Task A_shared_store_after_an_explicit_in_memory_one_is_a_note(string setup)
    {
        var calls = "AddLogging(); var server = builder.Services.AddGraphQLServer();" + setup;

        Assert.Equal(FindingLevel.Note, await GetLevelAsync("HotChocolate", calls, "class News(ITopicEventSender sender);"));
    }

    [Theory]
    [InlineData("MQTTnet", """new MqttClientOptionsBuilder().WithClientId("desk")""", FindingLevel.Warning)]
    [InlineData("MQTTnet", """new MqttClientOptionsBuilder().WithClientId(builder.Configuration["Id"])""", FindingLevel.Note)]
    [InlineData("MQTTnet", "new MqttClientOptionsBuilder().WithClientId(Environment.MachineName)", null)]
    [InlineData("IdGen", "new IdGenerator(0)", FindingLevel.Warning)]
    [InlineData("IdGen", "new IdGenerator(Environment.ProcessId)", null)]
    public async Task An_ID_that_must_differ_is_reported_if_replicas_share_it(string package, string code, FindingLevel? level) =>
        Assert.Equal(level, await GetLevelAsync(package, $"AddLogging(); _ = {code}"));

    [Theory]
    [InlineData("""SetAsync("cart", 1)""", "", FindingLevel.Warning)]
    [InlineData("""SetAsync("cart", 1)""", "HybridCacheEntryFlags Flags => HybridCacheEntryFlags.DisableLocalCache;", null)]
    [InlineData("""GetOrCreateAsync("cart", _ => new ValueTask<int>(1))""", "", null)]
    public async Task Entries_that_code_writes_to_HybridCache_are_state(string call, string options, FindingLevel? level)
    {
        var carts = $"class Carts(HybridCache cache) {{ public async Task Use() => await cache.{call}; {options} }}";

        Assert.Equal(
            level,
            await GetLevelAsync("Microsoft.Extensions.Caching.Hybrid", "AddScoped<Carts>().AddHybridCache()", carts)
        );
    }

    [Theory]
    [InlineData("", FindingLevel.Warning)]
    [InlineData(".WithRegisteredBackplane()", null)]
    public async Task Entries_that_code_writes_to_FusionCache_need_a_backplane(string backplane, FindingLevel? level)
    {
        const string Carts = """class Carts(IFusionCache cache) { public void Save() => cache.Set("cart", 1); }""";

        Assert.Equal(
            level,
            await GetLevelAsync("ZiggyCreatures.FusionCache", "AddScoped<Carts>().AddFusionCache()" + backplane, Carts)
        );
    }

    [Fact]
    public async Task A_method_of_the_same_name_on_a_database_model_registers_nothing()
    {
        const string Tables =
            "class Tables { void Map(Microsoft.EntityFrameworkCore.ModelBuilder model) => model.AddWorkflow(); }";
        var system = new SmallSystem()
            .AddProgram("desk", "", Page, Tables, "WorkflowCore", "Microsoft.EntityFrameworkCore")
            .AddUsings("desk", "WorkflowCore")
            .Deploy("desk", 2);

        Assert.Null(await system.GetFindingAsync(Rule));
    }

    [Fact]
    public async Task State_in_a_single_instance_is_a_note_and_blocks_a_second_instance()
    {
        var assessment = await new SmallSystem()
            .AddProgram("desk", "builder.Services.AddMcpServer().WithHttpTransport();", Page, "", McpPackage + "@1.*")
            .Deploy("desk", 1)
            .ScanAsync();

        var blockers = assessment.System.Targets[0].Components.SelectMany(component => component.ScaleOutBlockers);
        Assert.Equal("the MCP sessions", Assert.Single(blockers).Name);
        Assert.Equal(FindingLevel.Note, Assert.Single(assessment.Findings, finding => finding.RuleId == Rule).Level);
    }

    [Fact]
    public async Task A_migration_in_a_shared_library_blocks_only_the_program_that_calls_it()
    {
        const string Library = """
            using Microsoft.AspNetCore.Builder;
            using Microsoft.EntityFrameworkCore;
            using Microsoft.Extensions.DependencyInjection;
            public static class Setup
            {
                public static void Prepare(this WebApplication app) => app.Services.GetRequiredService<DbContext>().Database.Migrate();
            }
            """;
        const string Package = "Npgsql.EntityFrameworkCore.PostgreSQL";
        var assessment = await new SmallSystem()
            .AddProgram("stock", "", "app.Prepare();" + Page, "", Package)
            .AddProgram("desk", "builder.Services.AddUnrestored();", Page, "", "Acme.Unrestored")
            .AddLibrary("data", Library, "stock", "desk")
            .Deploy("stock", 1)
            .Deploy("desk", 1)
            .ScanAsync();

        var blocked = assessment.System.Targets[0].Components.Where(component => !component.ScaleOutBlockers.IsEmpty);
        Assert.Equal("stock", Assert.Single(blocked).Name);
    }

    [Theory]
    [InlineData("true", false)]
    [InlineData("false", true)]
    public async Task A_scheduler_that_a_setting_leaves_to_a_worker_is_not_replicated(string usesWorker, bool isWarning)
    {
        const string Setup = """if (!builder.Configuration.GetValue<bool>("UseWorker")) Jobs.Add(builder.Services);""";
        const string Jobs = "class Jobs { public static void Add(IServiceCollection services) => services.AddQuartz(); }";
        var system = new SmallSystem()
            .AddProgram("desk", Setup, Page, Jobs, "Quartz@3.15.1", "Quartz.Extensions.DependencyInjection@3.15.1")
            .AddUsings("desk", "Quartz")
            .Deploy("desk", 2, SmallSystem.FormatVariable("UseWorker", usesWorker));

        Assert.Equal(isWarning, (await system.GetFindingAsync("SPOF4006"))?.Level == FindingLevel.Warning);
    }

    private static async Task<FindingLevel?> GetLevelAsync(string package, string calls, string types = "")
    {
        var system = new SmallSystem()
            .AddProgram("desk", $"builder.Services.{calls};", Page, types, package)
            .AddUsings("desk", package.Split('@')[0])
            .Deploy("desk", 2);
        return (await system.GetFindingAsync(Rule))?.Level;
    }
}
