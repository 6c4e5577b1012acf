using Spof.Model;

namespace Spof.PublicFiles.Scans;

/// <summary>
/// Scans Compose variants, Envoy gateways, and an ingress controller next to charts with missing helpers. The expected results
/// were checked against the files.
/// </summary>
public sealed class EShopOnContainersTests
{
    private const string Id = "compose:src/";

    private static async Task<DeploymentTarget> GetComposeTargetAsync() =>
        (await Corpus.ScanAsync("eshoponcontainers")).System.Targets.Single(t => t.Id == "compose:src");

    private static async Task<Finding[]> GetComposeFindingsAsync() =>
        [.. (await Corpus.ScanAsync("eshoponcontainers")).Findings.Where(f => f.TargetId == "compose:src")];

    [Fact]
    public async Task The_cluster_runs_no_service_and_its_gaps_are_reported()
    {
        var assessment = await Corpus.ScanAsync("eshoponcontainers");

        Assert.Equal("compose:src", Assert.Single(assessment.System.Targets, t => t.Role == TargetRole.Analyzed).Id);
        var cluster = assessment.System.Targets.Single(t => t.Id == "k8s");
        Assert.Equal(
            "nginx-ingress-controller",
            Assert.Single(cluster.Components, c => c is { CanFail: true, Cloud: null }).Name
        );
        Assert.Equal(["identity", "webmvc"], cluster.Unlinked.Select(u => u.Text));
        Assert.Equal(
            ["k8s:default/Service/rabbitmq-admin", "k8s:default/Service/sql-service"],
            cluster.Unknowns.Select(u => u.What).Order(StringComparer.Ordinal)
        );
        Assert.Contains(assessment.System.Gaps, g =>
            g is { Deploys: "Helm", Reason: "Helm: no template \"apigwms.fullname\" is defined." }
        );
        Assert.Equal(
            ["SPOF7001"],
            assessment.Findings.Where(f => f.TargetId == cluster.Id && f.Level > FindingLevel.Note).Select(f => f.RuleId)
        );
    }

    [Fact]
    public async Task Overrides_for_services_without_a_base_are_skipped_and_reported()
    {
        var gaps = (await Corpus.ScanAsync("eshoponcontainers")).System.Gaps;

        Assert.Equal(
            ["src/docker-compose-windows.prod.yml", "src/docker-compose.override.windows.yml", "src/docker-compose.prod.yml"],
            gaps.Where(g => g.Reason.Contains("not used", StringComparison.Ordinal))
                .Select(g => g.At.Path)
                .Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public async Task Aggregators_depend_on_services_they_call_and_not_on_those_they_health_check()
    {
        var target = await GetComposeTargetAsync();

        string[] Needs(string from, DependencyStrength strength) =>
            [
                .. target
                    .Dependencies.Where(d => d.From == Id + from && d.Phase != UsagePhases.Startup && d.Strength == strength)
                    .SelectMany(d => d.Targets)
                    .Select(t => t[Id.Length..])
                    .Distinct()
                    .Order(StringComparer.Ordinal),
            ];

        // The C# source is not available, so the addresses in the configuration are taken to be required.
        Assert.Equal(
            ["basket-api", "catalog-api", "identity-api", "ordering-api"],
            Needs("webshoppingagg", DependencyStrength.Hard)
        );
        Assert.Contains("payment-api", Needs("webshoppingagg", DependencyStrength.Soft));
        Assert.Empty(Needs("webstatus", DependencyStrength.Hard));
        Assert.Equal(11, Needs("webstatus", DependencyStrength.Soft).Length);
        Assert.Equal(["basketdata", "identity-api", "rabbitmq"], Needs("basket-api", DependencyStrength.Hard));
    }

    [Theory]
    [InlineData("mobileshoppingapigw", "mobileshoppingagg")]
    [InlineData("webshoppingapigw", "webshoppingagg")]
    public async Task Each_route_of_an_Envoy_gateway_leads_to_its_cluster_once(string gateway, string aggregator)
    {
        var target = await GetComposeTargetAsync();

        Assert.Equal(
            [
                ("/", aggregator),
                ("/b/", "basket-api"),
                ("/basket-api/", "basket-api"),
                ("/c/", "catalog-api"),
                ("/catalog-api/", "catalog-api"),
                ("/hub/notificationhub", "ordering-signalrhub"),
                ("/o/", "ordering-api"),
                ("/ordering-api/", "ordering-api"),
            ],
            target
                .Dependencies.Where(d =>
                    d.From.StartsWith(Id + gateway + "#", StringComparison.Ordinal) && !d.Targets.Contains(Id + gateway)
                )
                .Select(d => (d.From[(Id + gateway + "#").Length..], d.Targets[0][Id.Length..]))
        );
        Assert.Equal(9, target.EntryPoints.Count(e => e.Id.StartsWith(Id + gateway + "#", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task A_payment_service_failure_affects_only_payments()
    {
        var payment = Assert.Single(await GetComposeFindingsAsync(), f => f.NodeName == "payment-api");

        Assert.Equal([Id + "payment-api#:5108"], payment.Stops);
    }

    [Fact]
    public async Task The_shared_database_and_broker_have_the_widest_impact_and_the_document_store_has_no_certain_impact()
    {
        var findings = await GetComposeFindingsAsync();

        var database = Assert.Single(findings, f => f.NodeName == "sqldata");
        Assert.Equal(
            [
                Id + "mobileshoppingapigw#:15200",
                Id + "payment-api#:5108",
                Id + "seq#:5340",
                Id + "webshoppingapigw#:15202",
                Id + "webstatus#:5107",
            ],
            database.Survives.Order(StringComparer.Ordinal)
        );

        // Both call an identity service whose address comes from a shell variable.
        Assert.All([Id + "webmvc#:5100", Id + "webspa#:5104"], id => Assert.Contains(id, database.MayBeDown));
        Assert.Equal(OutageCertainty.Possible, Assert.Single(findings, f => f.NodeName == "nosqldata").Verdict);
    }

    [Fact]
    public async Task Addresses_from_shell_variables_are_listed()
    {
        var target = await GetComposeTargetAsync();

        Assert.Equal(
            [
                "catalog-api PicBaseUrl",
                "webhooks-client IdentityUrl",
                "webmvc IdentityUrl",
                "webmvc SignalrHubUrl",
                "webspa IdentityUrl",
                "webspa PurchaseUrl",
                "webspa SignalrHubUrl",
            ],
            target.Unlinked.Select(u => $"{u.From[Id.Length..]} {u.Text}")
        );
    }

    [Fact]
    public async Task The_log_server_is_in_the_lowest_tier_and_reported_as_a_note() =>
        Assert.Equal(FindingLevel.Note, Assert.Single(await GetComposeFindingsAsync(), f => f.NodeName == "seq").Level);
}
