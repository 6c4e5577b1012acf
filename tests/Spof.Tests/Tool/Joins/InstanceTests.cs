using Spof.Model;
using static Spof.Tool.Tests.Joins.SmallSystem;

namespace Spof.Tool.Tests.Joins;

/// <summary>
/// Verifies that the impact of in-process state and work depends on the instance count, the volumes, and how instances are
/// restarted and moved.
/// </summary>
public sealed class InstanceTests
{
    private const string Page = """app.MapGet("/", () => "open");""";
    private const string Cookies = "builder.Services.AddAuthentication().AddCookie();";
    private const string KeyFolder =
        """builder.Services.AddDataProtection().PersistKeysToFileSystem(new DirectoryInfo("/keys"));""";
    private const string Claim = "volumes: [{ name: v, persistentVolumeClaim: { claimName: disk } }]";

    private const string Reminders = """
        class Reminders(HttpClient http) : BackgroundService
        {
            protected override async Task ExecuteAsync(CancellationToken stop)
            {
                while (true) { await http.PostAsync("http://post/reminders", null); await Task.Delay(60000, stop); }
            }
        }
        """;

    [Theory]
    [InlineData(Cookies, 1, "", FindingLevel.Warning)]
    [InlineData(Cookies, 2, "", FindingLevel.Warning)]
    [InlineData(KeyFolder, 2, "volumes: [{ name: v, emptyDir: {} }]", FindingLevel.Warning)]
    [InlineData("builder.Services.AddIdentityApiEndpoints<object>();", 2, "", FindingLevel.Warning)]
    [InlineData(KeyFolder, 2, Claim, FindingLevel.Note)]
    public async Task Keys_are_a_warning_unless_they_outlive_the_instance(
        string setup,
        int replicas,
        string pod,
        FindingLevel level
    )
    {
        var system = new SmallSystem()
            .AddProgram("desk", setup, Page)
            .AddUsings("desk", "Microsoft.AspNetCore.DataProtection")
            .Deploy("desk", replicas, pod: pod);
        Assert.Equal(level, (await system.GetFindingAsync("SPOF4004"))?.Level);
    }

    [Theory]
    [InlineData(Cookies, false)]
    [InlineData(KeyFolder, true)]
    public async Task App_Service_shares_only_the_default_keys(string setup, bool isReported)
    {
        var system = new SmallSystem()
            .AddProgram("desk", setup, Page)
            .AddUsings("desk", "Microsoft.AspNetCore.DataProtection")
            .AddFile(
                "main.tf",
                """
                resource "azurerm_service_plan" "plan" {
                  sku_name     = "P1v3"
                  worker_count = 2
                }
                resource "azurerm_linux_web_app" "desk" {
                  name            = "desk"
                  service_plan_id = azurerm_service_plan.plan.id
                }
                """
            );
        Assert.Equal(isReported, await system.GetFindingAsync("SPOF4004") is not null);
    }

    [Theory]
    [InlineData("true", false)]
    [InlineData("false", true)]
    public async Task Container_Apps_shares_the_keys_if_configured(string setting, bool isReported)
    {
        var system = new SmallSystem()
            .AddProgram("desk", Cookies, Page)
            .AddFile(
                "main.bicep",
                $$"""
                resource desk 'Microsoft.App/containerApps@2024-02-02-preview' = {
                  name: 'desk'
                  properties: {
                    configuration: { ingress: { external: true }, runtime: { dotnet: { autoConfigureDataProtection: {{setting}} } } }
                    template: { containers: [{ name: 'desk', image: 'acme/desk' }] }
                  }
                }
                """
            );
        Assert.Equal(isReported, await system.GetFindingAsync("SPOF4004") is not null);
    }

    [Theory]
    [InlineData("desk")]
    [InlineData("appointment-reminders-service")]
    public async Task A_message_with_the_replica_count_has_at_most_200_characters(string name)
    {
        var system = new SmallSystem()
            .AddProgram(name, "builder.Services.AddHostedService<Reminders>();", Page, Reminders)
            .Deploy(name, 3);

        var message = (await system.GetFindingAsync("SPOF4009"))!.Message;

        Assert.Contains("'Reminders", message, StringComparison.Ordinal);
        Assert.Contains($"'{name}' runs 3 replicas", message, StringComparison.Ordinal);
        Assert.True(message.Length <= 200, message);
    }

    [Theory]
    [InlineData("""await http.PostAsync("http://post/reminders", null);""", 3, FindingLevel.Warning)]
    [InlineData("""await new System.Net.Mail.SmtpClient("post").SendMailAsync("a", "b", "c", "d");""", 2, FindingLevel.Warning)]
    [InlineData("""await http.PostAsync("http://post/reminders", null);""", 1, null)]
    [InlineData("await post.RemindAsync();", 3, FindingLevel.Warning)]
    [InlineData("""await http.GetAsync("http://post/prices");""", 3, null)]
    [InlineData("""if (File.Exists("IsLeader")) await http.PostAsync("http://post/reminders", null);""", 3, null)]
    public async Task A_periodic_job_that_sends_messages_runs_in_each_instance(string round, int replicas, FindingLevel? level)
    {
        var system = new SmallSystem()
            .Deploy("desk", replicas)
            .AddProgram(
                "desk",
                "builder.Services.AddHostedService<Reminders>();",
                Page,
                $$"""
                interface IPost { Task RemindAsync(); }
                class Post(HttpClient http) : IPost { public Task RemindAsync() => http.PostAsync("http://post/reminders", null); }
                class Reminders(HttpClient http, IPost post) : BackgroundService
                {
                    protected override async Task ExecuteAsync(CancellationToken stop)
                    {
                        using var daily = new PeriodicTimer(TimeSpan.FromDays(1));
                        while (await daily.WaitForNextTickAsync(stop)) { {{round}} }
                    }
                }
                """
            );
        Assert.Equal(level, (await system.GetFindingAsync("SPOF4009"))?.Level);
    }

    [Theory]
    [InlineData(2, "", "/v/loans.db", FindingLevel.Warning)]
    [InlineData(1, Claim, "/v/loans.db", FindingLevel.Note)]
    [InlineData(1, Claim, "v/loans.db", FindingLevel.Warning)]
    [InlineData(1, Claim, "loans.db", FindingLevel.Warning)]
    public async Task A_database_file_is_a_warning_unless_it_is_on_a_volume(
        int replicas,
        string pod,
        string file,
        FindingLevel level
    )
    {
        var system = new SmallSystem()
            .AddUsings("desk", "Microsoft.EntityFrameworkCore")
            .Deploy(
                "desk",
                replicas,
                FormatVariable("Loans", "Data Source=" + file) + ", volumeMounts: [{ name: v, mountPath: /v }]",
                pod
            )
            .AddProgram(
                "desk",
                """builder.Services.AddDbContext<Loans>(o => o.UseSqlite(builder.Configuration["Loans"]));""",
                Page,
                "class Loans : DbContext;",
                "Microsoft.EntityFrameworkCore.Sqlite"
            );
        Assert.Equal(level, (await system.GetFindingAsync("SPOF2005"))?.Level);
    }

    [Theory]
    [InlineData("ReadWriteOnce", "Move the data")]
    [InlineData("ReadWriteMany", "Spread the instances")]
    public async Task Spreading_is_not_advised_for_instances_that_a_volume_binds_to_one_host(string mode, string fix)
    {
        var system = new SmallSystem()
            .Deploy("desk", 3, pod: Claim)
            .AddObject("v1", "PersistentVolumeClaim", "disk", $"spec: {{ accessModes: [{mode}] }}");
        Assert.StartsWith(fix, (await system.GetFindingAsync("SPOF7003"))?.Fix, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("restart: 'no'", true)]
    [InlineData("restart: unless-stopped", false)]
    public async Task The_finding_about_a_single_instance_names_a_missing_restart_policy(string policy, bool isMissing)
    {
        var found = await new SmallSystem()
            .AddFile("compose.yaml", $"services:\n  desk: {{ image: acme/desk, ports: ['80:80'], {policy} }}")
            .GetFindingAsync("SPOF7001");
        Assert.Equal(isMissing, found!.Message.Contains("has no restart policy", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("Sessions", "memory", FindingLevel.Warning)]
    [InlineData("Sessions", "redis", null)]
    [InlineData("Other", "memory", FindingLevel.Warning)]
    public async Task The_deployment_selects_the_code_branch_that_stores_sessions(
        string variable,
        string value,
        FindingLevel? level
    )
    {
        var system = new SmallSystem()
            .Deploy("desk", 2, FormatVariable(variable, value))
            .AddProgram(
                "desk",
                """
                if (builder.Configuration["Sessions"] == "redis") builder.Services.AddStackExchangeRedisCache(o => o.Configuration = "sessions");
                else builder.Services.AddDistributedMemoryCache();
                builder.Services.AddSession();
                """,
                """app.UseSession(); app.MapGet("/", (HttpContext c) => c.Session.SetString("shelf", "4"));""",
                "",
                "Microsoft.Extensions.Caching.StackExchangeRedis"
            );
        Assert.Equal(level, (await system.GetFindingAsync("SPOF4003"))?.Level);
    }

    [Theory]
    [InlineData("server a; server b;", FindingLevel.Warning)]
    [InlineData("server a;", FindingLevel.Note)]
    public async Task Workloads_of_one_program_behind_one_proxy_are_its_instances(string servers, FindingLevel level)
    {
        var system = new SmallSystem()
            .AddProgram("desk", KeyFolder, Page)
            .AddUsings("desk", "Microsoft.AspNetCore.DataProtection")
            .AddFile("site.conf", $"upstream all {{ {servers} }}\nserver {{ location / {{ proxy_pass http://all; }} }}")
            .AddFile(
                "compose.yaml",
                "services:\n  door: { image: nginx, ports: ['80:80'], volumes: ['./site.conf:/etc/nginx/conf.d/site.conf'] }\n  a: { image: desk }\n  b: { image: desk }"
            );
        Assert.Equal(level, (await system.GetFindingAsync("SPOF4004"))?.Level);
    }

    [Theory]
    [InlineData("/srv/backup", true)]
    [InlineData("/var/lib/postgresql/data", false)]
    public async Task A_backup_volume_does_not_persist_the_database(string path, bool lacksOne)
    {
        var system = new SmallSystem()
            .Deploy("desk", 2, FormatVariable("DB_HOST", "loans"))
            .Deploy("loans", 1, $"volumeMounts: [{{ name: v, mountPath: {path} }}]", Claim, "postgres:17");
        Assert.Equal(
            lacksOne,
            (await system.GetFindingAsync("SPOF7001"))!.Fix.Contains("persistent volume", StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData(2, false)]
    [InlineData(3, true)]
    public async Task A_disruption_budget_counts_all_pods_that_it_selects(int least, bool blocks)
    {
        var system = new SmallSystem()
            .Deploy("desk", 2)
            .Deploy("canary", 1)
            .AddObject(
                "policy/v1",
                "PodDisruptionBudget",
                "all",
                $"spec: {{ minAvailable: {least}, selector: {{ matchExpressions: [{{ key: app, operator: Exists }}] }} }}"
            );
        Assert.Equal(blocks, (await system.ScanAsync()).Findings.Any(f => f.RuleId == "SPOF7008"));
    }

    [Theory]
    [InlineData(KeyFolder, "/keys", Claim, FindingLevel.Note)]
    [InlineData(KeyFolder, "/uploads", Claim, FindingLevel.Warning)]
    [InlineData(KeyFolder, "/keys", "volumes: [{ name: v, hostPath: { path: /keys } }]", FindingLevel.Warning)]
    [InlineData(Cookies, "/home/app/.aspnet", Claim, FindingLevel.Note)]
    [InlineData(Cookies, "/keys", Claim, FindingLevel.Warning)]
    public async Task Only_a_shared_volume_that_contains_the_keys_fixes_per_instance_keys(
        string setup,
        string mount,
        string pod,
        FindingLevel level
    )
    {
        var system = new SmallSystem()
            .AddProgram("desk", setup, Page)
            .AddUsings("desk", "Microsoft.AspNetCore.DataProtection")
            .Deploy("desk", 2, $"volumeMounts: [{{ name: v, mountPath: {mount} }}]", pod);

        Assert.Equal(level, (await system.GetFindingAsync("SPOF4004"))?.Level);
    }

    [Theory]
    [InlineData("track: blue", OutageCertainty.Possible)]
    [InlineData("app: desk", null)]
    public async Task Two_Deployments_behind_one_Service_may_share_a_host_unless_one_has_anti_affinity(
        string avoided,
        OutageCertainty? verdict
    )
    {
        var system = new SmallSystem()
            .Deploy("desk", 1)
            .AddObject(
                "apps/v1",
                "Deployment",
                "blue",
                $$"""
                spec:
                  template:
                    metadata: { labels: { app: desk, track: blue } }
                    spec:
                      containers: [{ name: main, image: acme/desk }]
                      affinity:
                        podAntiAffinity:
                          requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { {{avoided}} } } }]
                """
            );

        Assert.Equal(verdict, (await system.GetFindingAsync("SPOF7003"))?.Verdict);
    }

    [Fact]
    public async Task The_advice_for_a_host_local_volume_is_to_move_its_data()
    {
        var assessment = await new SmallSystem()
            .Deploy("desk", 3, pod: Claim)
            .AddObject("v1", "PersistentVolumeClaim", "disk", "spec: { accessModes: [ReadWriteOnce] }")
            .ScanAsync();

        Assert.Equal(FixKind.Spread, Assert.Single(assessment.Targets[0].Advice).Kind);
    }

    [Theory]
    [InlineData(1, FindingLevel.Note)]
    [InlineData(2, FindingLevel.Warning)]
    public async Task A_scheduler_without_a_store_fires_in_each_instance(int replicas, FindingLevel level)
    {
        var system = new SmallSystem()
            .Deploy("desk", replicas)
            .AddUsings("desk", "Quartz")
            .AddProgram("desk", "builder.Services.AddQuartz();", Page, "", "Quartz.Extensions.Hosting@3.15.1");

        Assert.Equal(level, (await system.GetFindingAsync("SPOF4006"))?.Level);
    }

    [Theory]
    [InlineData("text", FindingLevel.Warning)]
    [InlineData("await File.ReadAllTextAsync(text)", FindingLevel.Note)]
    public async Task A_distributed_cache_in_memory_is_a_warning_where_it_holds_the_only_copy(string value, FindingLevel level) =>
        Assert.Equal(
            level,
            (
                await new SmallSystem()
                    .AddProgram(
                        "desk",
                        "builder.Services.AddDistributedMemoryCache();",
                        $"app.MapPost(\"/\", async (string text, IDistributedCache cache) => await cache.SetStringAsync(\"k\", {value}));"
                    )
                    .AddUsings("desk", "Microsoft.Extensions.Caching.Distributed")
                    .Deploy("desk", 2)
                    .GetFindingAsync("SPOF4003")
            )?.Level
        );

    [Theory]
    [InlineData("Coravel", "", "app.Services.UseScheduler(s => s.Schedule(() => { }).Daily());", "SPOF4006")]
    [InlineData(
        "Microsoft.Identity.Web",
        "builder.Services.AddMicrosoftIdentityWebAppAuthentication(builder.Configuration);",
        "",
        "SPOF4004"
    )]
    public async Task Per_instance_state_in_a_library_is_a_warning(string package, string setup, string use, string rule) =>
        Assert.Equal(
            FindingLevel.Warning,
            (
                await new SmallSystem()
                    .AddProgram("desk", setup, use + Page, "", package)
                    .AddUsings("desk", package)
                    .Deploy("desk", 2)
                    .GetFindingAsync(rule)
            )?.Level
        );

    [Theory]
    [InlineData("north", FindingLevel.Warning)]
    [InlineData("south", null)]
    public async Task A_periodic_job_runs_in_each_service_with_the_same_program_and_settings(string tenant, FindingLevel? level)
    {
        var system = new SmallSystem()
            .AddProgram("desk", "builder.Services.AddHostedService<Reminders>();", Page, Reminders)
            .AddFile(
                "compose.yaml",
                $$"""
                services:
                  one: { image: acme/desk, ports: ['81:80'], environment: { Tenant: north } }
                  two: { image: acme/desk, ports: ['82:80'], environment: { Tenant: {{tenant}} } }
                """
            );
        Assert.Equal(level, (await system.GetFindingAsync("SPOF4009"))?.Level);
    }

    [Theory]
    [InlineData("true", FindingLevel.Warning)]
    [InlineData("false", null)]
    public async Task A_periodic_job_that_a_setting_disables_does_not_run(string value, FindingLevel? level)
    {
        var system = new SmallSystem()
            .Deploy("desk", 3, FormatVariable("Remind", value))
            .AddProgram(
                "desk",
                """if (builder.Configuration.GetValue<bool>("Remind")) builder.Services.AddHostedService<Reminders>();""",
                Page,
                Reminders
            );
        Assert.Equal(level, (await system.GetFindingAsync("SPOF4009"))?.Level);
    }

    [Theory]
    [InlineData("keys", "", FindingLevel.Note)]
    [InlineData("others", "", FindingLevel.Warning)]
    [InlineData("keys", "node.role == worker", FindingLevel.Warning)]
    [InlineData("keys", "node.hostname == big", FindingLevel.Note)]
    public async Task Services_share_keys_only_through_the_same_volume_on_the_same_host(
        string second,
        string constraint,
        FindingLevel level
    )
    {
        var swarm = constraint == "" ? "" : $"deploy: {{ placement: {{ constraints: [{constraint}] }} }}";
        var system = new SmallSystem()
            .AddProgram("desk", KeyFolder, Page)
            .AddUsings("desk", "Microsoft.AspNetCore.DataProtection")
            .AddFile("site.conf", "upstream all { server a; server b; }\nserver { location / { proxy_pass http://all; } }")
            .AddFile(
                "compose.yaml",
                $$"""
                services:
                  door: { image: nginx, ports: ['80:80'], volumes: ['./site.conf:/etc/nginx/conf.d/site.conf'] }
                  a: { image: desk, volumes: ['keys:/keys'], {{swarm}} }
                  b: { image: desk, volumes: ['{{second}}:/keys'], {{swarm}} }
                """
            );
        Assert.Equal(level, (await system.GetFindingAsync("SPOF4004"))?.Level);
    }

    [Theory]
    [InlineData("AddSingleton", "", "desk")]
    [InlineData("AddScoped", "", "")]
    [InlineData("AddScoped", "static", "desk post")]
    public async Task State_in_a_plain_library_belongs_to_the_program_that_keeps_it(
        string registration,
        string modifier,
        string holders
    )
    {
        const string Project =
            """<Project Sdk="Microsoft.NET.Sdk.Web"><PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>"""
            + """<ItemGroup><ProjectReference Include="../core/core.csproj" /></ItemGroup></Project>""";
        const string Routes = """
            app.MapPut("/", (Shelf shelf, int book, string reader) => shelf.Lend(book, reader));
            app.MapDelete("/", (Shelf shelf, int book) => shelf.Return(book));
            """;
        var scan = await new SmallSystem()
            .Deploy("desk", 2)
            .Deploy("post", 2)
            .AddProgram("desk", $"builder.Services.{registration}<Shelf>();", Routes)
            .AddProgram("post", "builder.Services.AddScoped<Shelf>();", Routes)
            .AddFile("desk/desk.csproj", Project)
            .AddFile("post/post.csproj", Project)
            .AddFile(
                "core/core.csproj",
                """<Project Sdk="Microsoft.NET.Sdk"><PropertyGroup><TargetFramework>net11.0</TargetFramework></PropertyGroup></Project>"""
            )
            .AddFile(
                "core/Shelf.cs",
                $$"""
                public record Loan(string Reader);
                public class Shelf
                {
                    private {{modifier}} readonly System.Collections.Generic.Dictionary<int, Loan> _lent = new();
                    public void Lend(int book, string reader) => _lent[book] = new Loan(reader);
                    public bool Return(int book) => _lent.Remove(book);
                }
                """
            )
            .ScanAsync();
        var blocked = scan.System.Targets[0].Components.Where(component => !component.ScaleOutBlockers.IsEmpty);
        Assert.Equal(holders, string.Join(' ', blocked.Select(component => component.Name).Order()));
    }
}
