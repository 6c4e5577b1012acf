using Spof.Model;
using static Spof.Linking.Tests.TestModels;

namespace Spof.Linking.Tests;

/// <summary>Tests a probe against the routes and settings of its program.</summary>
public sealed class ProbeDefectTests
{
    private static ContainerDeclaration CreateProbedContainer(string path, params (string, string)[] variables) =>
        CreateContainer("orders", "acme/orders", variables) with
        {
            Probes = [new(IsLiveness: true, path, CreateEvidence()) { Port = 8080, CallsInstanceAddress = true }],
        };

    private static DeploymentDefect? FindDefect(
        ContainerDeclaration container,
        WebServer server,
        string route = "GET /health",
        bool isAwaited = false
    )
    {
        var project = CreateProject("orders") with
        {
            WebServer = server,
            Entries = [new(EntryKind.Health, route, [], CreateEvidence(), [])],
        };
        var workload = CreateWorkload("orders", containers: container);
        return ProbeDefects
            .FindAll(workload, new(project, container, []), new([], container, null), _ => [], isAwaited)
            .SingleOrDefault();
    }

    [Theory]
    [InlineData("/Health", "GET /health", ExtraEndpoints.None, null)]
    [InlineData("/healthz", "GET /health", ExtraEndpoints.None, true)]
    [InlineData("/health", "GET /health/live", ExtraEndpoints.Content, true)]
    [InlineData("/health", "POST /health", ExtraEndpoints.None, true)]
    [InlineData("/", "GET /health", ExtraEndpoints.None, true)]
    [InlineData("/", "GET /health", ExtraEndpoints.Content, null)]
    [InlineData("/healthz", "GET /health", ExtraEndpoints.Unknown, false)]
    [InlineData("/healthz", "GET /health", ExtraEndpoints.All, null)]
    [InlineData("/healthz", "GET /{path}", ExtraEndpoints.None, null)]
    [InlineData("/health/live", "ANY /health", ExtraEndpoints.None, null)]
    [InlineData("/$(UNKNOWN)", "GET /health", ExtraEndpoints.None, null)]
    public void A_probe_fails_if_nothing_can_answer_its_path(string path, string route, ExtraEndpoints extra, bool? isCertain) =>
        Assert.Equal(
            isCertain,
            FindDefect(CreateProbedContainer(path), new() { ExtraEndpoints = extra }, route)?.StopsAllInstances()
        );

    [Theory]
    [InlineData("ASPNETCORE_URLS", "http://+:80", "listens on 80")]
    [InlineData("ASPNETCORE_HTTP_PORTS", "5000", "listens on 5000")]
    [InlineData("ASPNETCORE_URLS", "http://localhost:8080", "only on localhost")]
    [InlineData("AllowedHosts", "shop.example.com;www.example.com", "AllowedHosts")]
    [InlineData("Kestrel__EndpointDefaults__Protocols", "Http2", "only HTTP/2")]
    public void A_probe_fails_if_the_settings_keep_it_from_the_program(string key, string value, string cause)
    {
        var container = CreateProbedContainer("/health", (key, value));

        Assert.Contains(cause, FindDefect(container, new())?.Problem);
        Assert.Null(FindDefect(container, new() { ConfiguresListener = true }));
    }

    [Theory]
    [InlineData("ASPNETCORE_URLS", "http://+:8080")]
    [InlineData("ASPNETCORE_URLS", "http://+:80;http://+:8080")]
    [InlineData("AllowedHosts", "shop.example.com;*")]
    [InlineData("Kestrel__EndpointDefaults__Protocols", "Http1AndHttp2")]
    public void Settings_that_admit_the_probe_are_not_reported(string key, string value) =>
        Assert.Null(FindDefect(CreateProbedContainer("/health", (key, value)), new()));

    [Theory]
    [InlineData("--urls=http://0.0.0.0:8080", false)]
    [InlineData("ASPNETCORE_URLS=$ADDRESS exec dotnet orders.dll", false)]
    [InlineData("--port=8080", false)]
    [InlineData("--verbose", true)]
    public void The_command_line_can_select_another_port(string argument, bool isReported)
    {
        var container = CreateProbedContainer("/health", ("ASPNETCORE_HTTP_PORTS", "80")) with { Arguments = [argument] };

        Assert.Equal(
            isReported ? true : null,
            FindDefect(container, new())?.Problem.Contains("may listen on 80", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void A_path_for_another_method_answers_405() =>
        Assert.Contains("gets 405", FindDefect(CreateProbedContainer("/health"), new(), "POST /health")?.Problem);

    [Theory]
    [InlineData(false, true)]
    [InlineData(true, null)]
    public void An_undeclared_port_name_blocks_readiness_but_restarts_nothing(bool isLiveness, bool? stops)
    {
        var container = CreateProbedContainer("/health") with
        {
            Probes = [new(isLiveness, "/health", CreateEvidence()) { UndeclaredPortName = "web" }],
        };

        Assert.Equal(stops, FindDefect(container, new())?.StopsAllInstances());
    }

    [Theory]
    [InlineData("/health", false, true, null)]
    [InlineData("/other", false, false, false)]
    [InlineData("/other", false, true, true)]
    [InlineData("/other", true, false, true)]
    public void A_failing_Docker_health_check_matters_if_something_acts_on_it(
        string path,
        bool isRestarted,
        bool isAwaited,
        bool? matters
    )
    {
        var container = CreateProbedContainer("/health") with { HealthCheck = new(isRestarted, path, CreateEvidence()) };

        Assert.Equal(matters, FindDefect(container, new(), isAwaited: isAwaited)?.StopsAllInstances());
    }

    [Theory]
    [InlineData("Production", true)]
    [InlineData("Development", false)]
    public void An_endpoint_for_development_answers_only_there(string environment, bool fails)
    {
        var container = CreateProbedContainer("/alive", ("ASPNETCORE_ENVIRONMENT", environment));

        Assert.Equal(
            fails,
            FindDefect(container, new() { DevelopmentOnlyEndpoints = [new("/alive", CreateEvidence())] }) is not null
        );
    }

    [Theory]
    [InlineData(30, DefectKind.InterruptedStartup)]
    [InlineData(600, null)]
    public void A_short_startup_limit_interrupts_a_migration(int seconds, DefectKind? kind)
    {
        var container = CreateProbedContainer("/health") with { StartupLimit = new(seconds, false, CreateEvidence()) };

        Assert.Equal(kind, FindDefect(container, new() { StartupMigration = CreateEvidence() })?.Kind);
    }
}
