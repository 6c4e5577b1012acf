using Spof.Tool.Tests.Commands;
using Spof.Tool.Tests.Joins;

namespace Spof.Tool.Tests.Changes;

/// <summary>A team can require the gate: it fails harmful changes, passes routine ones, and has a way out of the rest.</summary>
public sealed class RequiredGateTests : IDisposable
{
    private const string Route = """app.MapGet("/", () => 1);""";
    private const string Chart = """
        apiVersion: v2
        name: shop
        version: 1.0.0
        dependencies:
          - name: mailer
            version: 12.5.6
            repository: https://charts.acme.io
        """;

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("while (true) { CALL }", 1)]
    [InlineData("try { while (true) { CALL } } catch (Exception) { }", 1)]
    [InlineData("while (true) { try { CALL } catch (HttpRequestException) { } catch (TaskCanceledException) { } }", 0)]
    public async Task A_new_loop_fails_if_one_failed_call_ends_it(string loop, int exitCode)
    {
        const string Call = """await Task.Delay(1000, stop); await new HttpClient().GetStringAsync("http://rates", stop);""";
        var worker =
            $"class Rates : BackgroundService {{ protected override async Task ExecuteAsync(CancellationToken stop) {{ {loop.Replace("CALL", Call)} }} }}";
        await CommitAsync(
            new SmallSystem().AddProgram("desk", "// setup", Route, "// types").Deploy("desk", 2).Deploy("rates", 2)
        );

        Replace("desk/Program.cs", "// setup", "builder.Services.AddHostedService<Rates>();");
        Replace("desk/Program.cs", "// types", worker);

        await AssertGateAsync(exitCode);
    }

    [Theory]
    [InlineData(2, 1)]
    [InlineData(1, 0)]
    public async Task A_cache_that_one_of_several_instances_evicts_fails(int replicas, int exitCode)
    {
        const string Routes = """
            app.MapGet("/door/{id}", (string id, IMemoryCache cache) =>
            {
                if (!cache.TryGetValue(id, out string? rights))
                {
                    rights = File.ReadAllText("/shared/" + id);
                    cache.Set(id, rights, TimeSpan.FromHours(8));
                }

                return rights;
            });
            app.MapDelete("/door/{id}", (string id, IMemoryCache cache) => { File.Delete("/shared/" + id); cache.Remove(id); });
            """;
        await CommitAsync(
            new SmallSystem().AddProgram("desk", "builder.Services.AddMemoryCache();", Route).Deploy("desk", replicas)
        );

        Replace("desk/Program.cs", Route, Routes);
        Replace("desk/Program.cs", "var builder", "using Microsoft.Extensions.Caching.Memory;\nvar builder");

        await AssertGateAsync(exitCode);
    }

    [Theory]
    [InlineData("DB_PORT: 5432", "DB_PORT: 5433", 1)]
    [InlineData("MAIL_PORT: 25", "MAIL_PORT: 26", 0)]
    public async Task A_wrong_port_in_the_setting_beside_the_host_fails(string before, string after, int exitCode)
    {
        const string Query = """
            app.MapGet("/", (IConfiguration c) => new Npgsql.NpgsqlConnection($"Host={c["DB_HOST"]};Port={c["DB_PORT"]}").OpenAsync());
            """;
        const string Compose = """
            services:
              desk: { build: desk, restart: always, ports: ["80:8080"], environment: { DB_HOST: ledger, DB_PORT: 5432, MAIL_PORT: 25 } }
              ledger: { image: postgres, restart: always }
            """;
        await CommitAsync(new SmallSystem().AddProgram("desk", "", Query, "", "Npgsql").AddFile("compose.prod.yml", Compose));

        Replace("compose.prod.yml", before, after);

        await AssertGateAsync(exitCode);
    }

    [Theory]
    [InlineData("AddVendorCheck(\"vendor\")", 4)]
    [InlineData("AddDiskStorageHealthCheck(null)", 0)]
    [InlineData("AddVendorCheck(\"vendor\", tags: [\"detail\"])", 0)]
    public async Task A_probe_that_gets_a_check_of_a_missing_package_does_not_pass(string check, int exitCode)
    {
        const string Routes = """app.MapHealthChecks("/alive", new() { Predicate = c => !c.Tags.Contains("detail") });""" + Route;
        await CommitAsync(
            new SmallSystem()
                .AddProgram("desk", "builder.Services.AddHealthChecks();", Routes, "", "Vendor.HealthChecks@1.0.0")
                .Deploy("desk", 2, "livenessProbe: { httpGet: { path: /alive, port: 8080 } }")
        );

        Replace("desk/Program.cs", "AddHealthChecks()", $"AddHealthChecks().{check}");

        await AssertGateAsync(exitCode);
    }

    [Theory]
    [InlineData("app.UseVendorTools();", "/other", 4)]
    [InlineData("app.UseVendorTools();", "/ready", 0)]
    [InlineData("app.UseVendorTools(); app.MapFallback(() => 1);", "/other", 0)]
    [InlineData("", "/healthz", 1)]
    public async Task A_probe_that_leaves_its_endpoint_passes_only_if_its_new_path_is_answered(
        string pipeline,
        string path,
        int exitCode
    )
    {
        var routes = pipeline + """app.MapHealthChecks("/alive"); app.MapHealthChecks("/ready");""" + Route;
        await CommitAsync(
            new SmallSystem()
                .AddProgram("desk", "builder.Services.AddHealthChecks();", routes, "", "Vendor.Tools@1.0.0")
                .Deploy("desk", 2, "livenessProbe: { httpGet: { path: /alive, port: 8080 } }")
        );

        Replace("k8s/desk.yaml", "/alive", path);

        var screen = await AssertGateAsync(exitCode);
        Assert.Equal(exitCode == 4, screen.Contains("SPOF7071", StringComparison.Ordinal));
    }

    [Fact]
    public async Task An_old_fault_of_one_probe_does_not_hide_the_unknown_check_of_another()
    {
        const string Probes =
            "livenessProbe: { httpGet: { path: /alive, port: 8080 } }, readinessProbe: { httpGet: { path: /alive, port: typo } }";
        const string Routes = """app.MapHealthChecks("/alive");""" + Route;
        await CommitAsync(
            new SmallSystem()
                .AddProgram("desk", "builder.Services.AddHealthChecks();", Routes, "", "Vendor.HealthChecks@1.0.0")
                .Deploy("desk", 2, Probes)
        );

        Replace("desk/Program.cs", "AddHealthChecks()", "AddHealthChecks().AddVendorCheck(\"vendor\")");

        await AssertGateAsync(4);
    }

    [Theory]
    [InlineData("Recreate", 1)]
    [InlineData("RollingUpdate", 0)]
    public async Task A_single_instance_must_keep_its_rolling_update(string strategy, int exitCode)
    {
        await CommitAsync(new SmallSystem().AddProgram("desk", "", Route).Deploy("desk", 1));

        Replace("k8s/desk.yaml", "replicas: 1", $"replicas: 1\n  strategy: {{ type: {strategy} }}");

        await AssertGateAsync(exitCode);
    }

    [Theory]
    [InlineData("", 1)]
    [InlineData(", failureStatus: Microsoft.Extensions.Diagnostics.HealthChecks.HealthStatus.Degraded", 0)]
    public async Task A_readiness_check_of_the_identity_provider_fails_although_routes_use_it(string options, int exitCode)
    {
        const string Setup = """
            builder.Services.AddAuthentication().AddJwtBearer(o => o.Authority = builder.Configuration["Auth:Authority"]);
            builder.Services.AddAuthorization().AddHealthChecks();
            """;
        const string Routes = """app.MapHealthChecks("/ready"); app.MapGet("/me", () => 1).RequireAuthorization();""";
        await CommitAsync(
            new SmallSystem()
                .AddProgram(
                    "desk",
                    Setup,
                    Routes + Route,
                    "",
                    "Microsoft.AspNetCore.Authentication.JwtBearer",
                    "AspNetCore.HealthChecks.Uris"
                )
                .Deploy("desk", 2, "readinessProbe: { httpGet: { path: /ready, port: 8080 } }")
        );

        Replace(
            "desk/Program.cs",
            "AddHealthChecks()",
            $"""AddHealthChecks().AddUrlGroup(new Uri(builder.Configuration["Auth:Authority"] + "/up"){options})"""
        );

        await AssertGateAsync(exitCode);
    }

    [Theory]
    [InlineData("12.5.7", 0)]
    [InlineData("12.6.0", 0)]
    [InlineData("13.0.0", 4)]
    public async Task An_update_of_a_chart_that_is_not_downloaded_passes_within_its_major_version(string version, int exitCode)
    {
        await CommitChartAsync();

        Replace("chart/Chart.yaml", "12.5.6", version);

        var output = await AssertGateAsync(exitCode);
        Assert.Equal(exitCode == 0, output.Contains("updates a dependency within its major version", StringComparison.Ordinal));
    }

    [Fact]
    public async Task One_command_accepts_an_inconclusive_change_but_not_a_further_edit()
    {
        await CommitChartAsync();
        Replace("chart/Chart.yaml", "12.5.6", "12.5.7");
        Replace("chart/values.yaml", "size: 2", "size: 3");
        Assert.Contains("spof risk accept SPOF7071 --since BASE", await AssertGateAsync(4), StringComparison.Ordinal);

        var (code, _, error) = await ShopFixture.RunAsync([
            "risk",
            "accept",
            "SPOF7071",
            _folder.Root,
            "--since",
            "HEAD",
            "--owner",
            "mail",
            "--reason",
            "Checked",
            "--until",
            "30d",
        ]);

        Assert.True(code == 0, error);
        await AssertGateAsync(0);
        Replace("chart/values.yaml", "size: 3", "size: 1");
        await AssertGateAsync(4);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_resolved_finding_of_a_baseline_fails_when_it_returns(bool isCommitted)
    {
        var baseline = _folder[".spof/baseline.json"];
        new SmallSystem().Deploy("desk", 1).WriteTo(_folder, "");
        await ShopFixture.RunAsync("baseline", "create", _folder.Root);
        await ExternalPrograms.CommitAsync(_folder.Root);
        await AssertGateAsync(0, baseline);
        Replace("k8s/desk.yaml", "replicas: 1", "replicas: 2");
        await ExternalPrograms.CommitAsync(_folder.Root);
        await AssertGateAsync(0, baseline);

        Replace("k8s/desk.yaml", "replicas: 2", "replicas: 1");
        if (isCommitted)
        {
            await ExternalPrograms.CommitAsync(_folder.Root);
        }

        await AssertGateAsync(1, baseline);
        await ShopFixture.RunAsync("baseline", "create", _folder.Root);
        await File.AppendAllTextAsync(baseline, "\n", TestContext.Current.CancellationToken);
        await AssertGateAsync(0, baseline);
    }

    [Fact]
    public async Task The_comment_states_a_finding_once_in_few_words()
    {
        await CommitAsync(new SmallSystem().Deploy("desk", 2));
        Replace("k8s/desk.yaml", "replicas: 2", "replicas: 1");

        var (_, comment, _) = await ShopFixture.RunAsync("scan", _folder.Root, "--since", "HEAD", "--format", "comment");

        Assert.Equal(1, comment.AsSpan().Count("runs 1 instance"));
        Assert.Contains("spof risk accept", comment, StringComparison.Ordinal);
        Assert.InRange(comment.Split().Count(word => word.Length > 0), 30, 119);
    }

    private Task CommitChartAsync()
    {
        var system = new SmallSystem().AddFile("chart/Chart.yaml", Chart).AddFile("chart/values.yaml", "mailer:\n  size: 2\n");
        new SmallSystem()
            .Deploy("desk", 2)
            .WriteTo((path, text) => system.AddFile($"chart/templates/{Path.GetFileName(path)}", text));
        return CommitAsync(system);
    }

    private Task CommitAsync(SmallSystem system) => ExternalPrograms.CommitAsync(system.WriteTo(_folder, "").Root);

    private void Replace(string path, string before, string after)
    {
        var text = File.ReadAllText(_folder[path]);
        Assert.Contains(before, text, StringComparison.Ordinal);
        _folder.WithFile(path, text.Replace(before, after, StringComparison.Ordinal));
    }

    private async Task<string> AssertGateAsync(int exitCode, string since = "HEAD")
    {
        var (code, output, error) = await ShopFixture.RunAsync("scan", _folder.Root, "--since", since);
        Assert.True(code == exitCode, $"exit {code}\n{output}{error}");
        return output.ReplaceLineEndings(" ");
    }
}
