using Spof.Model;

namespace Spof.Linking.Tests;

/// <summary>Tests the clients whose address is in a secret or a configuration service.</summary>
public sealed class MissingAddressTests
{
    private const string Key = "ConnectionStrings:Orders";

    private static readonly CodeProject Orders = TestModels.CreateProject(
        "Orders",
        dependencies: TestModels.CreateConfiguredDependency(Key, TechnologyIds.PostgreSql)
    );

    [Theory]
    [InlineData(false, DependencyStrength.Hard)]
    [InlineData(true, DependencyStrength.Unknown)]
    public void A_program_that_exceeds_a_limit_is_not_known_to_require_its_clients(bool isOverLimit, DependencyStrength expected)
    {
        var orders = TestModels.CreateProject("Orders", dependencies: TestModels.CreateConfiguredDependency("Tax:Url"));
        var gap = new Gap(new SourcePosition(orders.Path, 1), "Not finished.") { IsOverLimit = isOverLimit };

        var system = Linker.Link(
            new CodeModel { Projects = [orders], Gaps = [gap] },
            new ManifestModel { Targets = [TestModels.CreateCluster([TestModels.CreateWorkload("orders")])] },
            new LinkOptions { SystemName = "shop" }
        );

        Assert.Equal(expected, Assert.Single(system.Targets[0].Dependencies).Strength);
    }

    [Fact]
    public void A_store_that_nothing_declares_is_a_component_with_unknown_redundancy()
    {
        var target = Link(CreateStore("cache", "redis:7"));

        var store = GetServer(target);
        Assert.Equal("PostgreSQL (ConnectionStrings:Orders)", store.Name);
        Assert.Equal(ComponentKind.Database, store.Kind);
        Assert.True(store.Instances.IsUnknown);
        Assert.Empty(target.Unlinked);
        Assert.True(target.Coverage.Share < 1);
    }

    [Fact]
    public void The_only_store_of_the_product_is_inferred_to_be_the_server()
    {
        var target = Link(CreateStore("db", "postgres:17"), CreateStore("legacy", "mysql:8"));

        Assert.Equal("db", GetServer(target).Name);
        Assert.Contains(target.GetDependenciesFrom(Orders.Id)[0].Evidence, e => e.IsGuess);
    }

    [Theory]
    [InlineData("keycloak-db", "PostgreSQL (ConnectionStrings:Orders)")]
    [InlineData("shared-db", "shared-db")]
    public void A_store_that_is_named_after_the_product_that_uses_it_is_not_the_server(string storeName, string serverName)
    {
        var store = CreateStore(storeName, "postgres:17");
        var container = TestModels.CreateContainer(
            "sso",
            "keycloak/keycloak:26",
            ("KC_DB_URL", $"jdbc:postgresql://{storeName}/kc")
        );
        var cluster = TestModels.CreateCluster(
            [TestModels.CreateWorkload("orders"), TestModels.CreateWorkload("sso", containers: container), store],
            [TestModels.CreateService(storeName, store)]
        );

        Assert.Equal(serverName, GetServer(TestModels.Link(cluster, Orders)).Name);
    }

    [Fact]
    public void A_client_that_several_equal_stores_could_serve_requires_one_of_them()
    {
        var target = Link(CreateStore("one", "postgres:17"), CreateStore("two", "postgres:17"));

        Assert.Equal(
            [DependencyStrength.Unknown, DependencyStrength.Unknown, DependencyStrength.Hard],
            target.GetDependenciesFrom(Orders.Id).Select(d => d.Strength)
        );
        Assert.Contains(target.Components, c => c is { Name: "PostgreSQL (one or two)", Instances.Max: 1 });
    }

    [Fact]
    public void A_configured_link_chooses_one_of_several_possible_stores()
    {
        var link = new LinkSetting("orders", "two", DependencyStrength.Hard, null, new("spof.yml", 1));
        var cluster = TestModels.CreateCluster([
            TestModels.CreateWorkload("orders"),
            CreateStore("one", "postgres:17"),
            CreateStore("two", "postgres:17"),
        ]);

        var target = TestModels.Link(new SpofSettings { Links = [link] }, cluster, Orders);

        Assert.Equal("two", GetServer(target).Name);
        Assert.Empty(target.Unlinked);
    }

    [Fact]
    public void A_service_is_a_component_if_nothing_in_the_deployment_can_be_it()
    {
        var orders = TestModels.CreateProject("Orders", dependencies: TestModels.CreateConfiguredDependency("Tax:Url"));

        var target = TestModels.Link(TestModels.CreateCluster([TestModels.CreateWorkload("orders")]), orders);

        Assert.True(GetServer(target) is { Name: "Tax:Url", IsUndeclared: true, Instances.IsUnknown: true });
    }

    [Fact]
    public void A_local_address_in_a_settings_file_says_nothing_about_production()
    {
        var settings = new ConfigurationFile("appsettings.json", null, [TestModels.CreateSetting(Key, "Host=localhost")]);
        var cluster = TestModels.CreateCluster([TestModels.CreateWorkload("orders"), CreateStore("db", "postgres:17")]);

        var target = TestModels.Link(cluster, Orders with { Configuration = [settings] });

        Assert.Equal("db", GetServer(target).Name);
        Assert.Empty(target.Unlinked);
    }

    [Fact]
    public void The_configured_redundancy_of_an_undeclared_store_completes_the_coverage()
    {
        var node = new NodeSetting
        {
            NodePattern = Key,
            Replicas = 2,
            Failover = FailoverKind.Automatic,
            At = new("spof.yml", 1),
        };
        var cluster = TestModels.CreateCluster([TestModels.CreateWorkload("orders")]);

        var target = TestModels.Link(new SpofSettings { Nodes = [node] }, cluster, Orders);

        Assert.Equal(2, GetServer(target).Instances.Min);
        Assert.Equal(1, target.Coverage.Share);
    }

    [Fact]
    public void A_configured_link_replaces_an_undeclared_store()
    {
        var link = new LinkSetting("orders", "legacy", DependencyStrength.Hard, null, new("spof.yml", 1));
        var cluster = TestModels.CreateCluster([TestModels.CreateWorkload("orders"), CreateStore("legacy", "mysql:8")]);

        var target = TestModels.Link(new SpofSettings { Links = [link] }, cluster, Orders);

        Assert.Equal("legacy", GetServer(target).Name);
        Assert.Equal(2, target.Components.Length);
    }

    [Theory]
    [InlineData("StockApi:BaseUrl", true)]
    [InlineData("Services:Stock", true)]
    [InlineData("STOCK_SERVICE_URL", true)]
    [InlineData("StockExchange:BaseUrl", false)]
    [InlineData("Api:BaseUrl", false)]
    public void A_key_that_is_named_after_a_service_is_inferred_to_hold_its_address(string key, bool isLinked)
    {
        var front = TestModels.CreateProject("Front", dependencies: TestModels.CreateConfiguredDependency(key));
        var cluster = TestModels.CreateCluster([TestModels.CreateWorkload("front"), TestModels.CreateWorkload("stock-api")]);

        var target = TestModels.Link(cluster, front, TestModels.CreateProject("Stock.Api"));

        Assert.Equal(isLinked, target.GetDependenciesFrom(front.Id).Any(d => d.Targets.Contains("code:Stock.Api")));
        Assert.Equal(isLinked, target.Unlinked.IsEmpty);
    }

    private static WorkloadDeclaration CreateStore(string name, string image) =>
        TestModels.CreateWorkload(name, containers: TestModels.CreateContainer(name, image));

    private static DeploymentTarget Link(params WorkloadDeclaration[] stores) =>
        TestModels.Link(TestModels.CreateCluster([TestModels.CreateWorkload("orders"), .. stores]), Orders);

    private static Component GetServer(DeploymentTarget target) =>
        target.GetComponent(Assert.Single(target.GetDependenciesFrom(Orders.Id)).Targets[0]);
}
