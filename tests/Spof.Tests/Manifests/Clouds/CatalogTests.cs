using Spof.Manifests.Clouds.Catalog;
using Spof.Manifests.Tests.Scanning;
using Spof.Model;

namespace Spof.Manifests.Tests.Clouds;

/// <summary>Tests resources that look more redundant than they are, each paired with a redundant variant.</summary>
public sealed class CatalogTests
{
    private const string Aurora =
        "module \"it\" {\nsource = \"terraform-aws-modules/rds-aurora/aws\"\ncluster_instance_class = \"db.r8g.large\"\nX\n}";

    private const string Aks = """
        resource "azurerm_kubernetes_cluster" "it" { default_node_pool = { node_count = 1 } }
        resource "azurerm_kubernetes_cluster_node_pool" "more" {
          kubernetes_cluster_id = azurerm_kubernetes_cluster.it.id
          node_count            = 2
          X
        }
        """;

    private const string Eks =
        "module \"it\" {\nsource = \"terraform-aws-modules/eks/aws\"\neks_managed_node_groups = { a = {}, b = { desired_size = 2, taints = { gpu = { effect = \"X\" } } } }\n}";

    private const string Gke = """
        resource "google_container_cluster" "it" {
          location           = "europe-west1-b"
          initial_node_count = 1
        }
        resource "google_container_node_pool" "more" {
          cluster     = google_container_cluster.it.id
          node_count  = 2
          node_config = { taint = [{ effect = "X" }] }
        }
        """;

    private const string Schedule = """
        resource "aws_autoscaling_group" "it" {
          min_size = 2
          max_size = 5
        }
        resource "aws_autoscaling_schedule" "night" {
          autoscaling_group_name = aws_autoscaling_group.it.name
          min_size               = X
        }
        """;

    private const string Tasks = """
        resource "aws_ecs_service" "it" { name = "it" }
        resource "aws_appautoscaling_target" "it" {
          service_namespace = "ecs"
          resource_id       = "service/all/it"
          min_capacity      = 2
        }
        resource "aws_appautoscaling_scheduled_action" "night" {
          resource_id = aws_appautoscaling_target.it.resource_id
          scalable_target_action { min_capacity = X }
        }
        """;

    private const string Search = "module \"it\" {\nsource = \"terraform-aws-modules/opensearch/aws\"\nX\n}";

    private const string Runner = """
        module "shared" {
          source                      = "terraform-aws-modules/app-runner/aws"
          create_service              = false
          auto_scaling_configurations = { big = { min_size = 2 } }
        }
        module "it" {
          source = "terraform-aws-modules/app-runner/aws"
          X
        }
        """;

    [Theory]
    [InlineData(Search, "", 3)]
    [InlineData(Search, "cluster_config = {}", 1)]
    [InlineData(Search, "cluster_config = { instance_count = 2 }", 2)]
    [InlineData(Runner, "auto_scaling_configuration_arn = module.shared.auto_scaling_configurations[\"big\"].arn", 2)]
    [InlineData(Runner, "auto_scaling_configurations = { unused = { min_size = 2 } }", 1)]
    [InlineData(Aurora, "instances = { one = {} }", 1)]
    [InlineData(Aurora, "allocated_storage = 256", 3)]
    [InlineData(Aurora, "instances = { one = {} }\nautoscaling_enabled = true\nautoscaling_min_capacity = 1", 2)]
    [InlineData(Aks, "node_taints = [\"sku=gpu:NoSchedule\"]", 1)]
    [InlineData(Aks, "node_taints = [\"sku=gpu:PreferNoSchedule\"]", 3)]
    [InlineData(Aks, "priority = \"Spot\"", 1)]
    [InlineData(Aks, "min_count = 0", 1)]
    [InlineData(Eks, "NO_SCHEDULE", 1)]
    [InlineData(Eks, "PREFER_NO_SCHEDULE", 3)]
    [InlineData(Gke, "NO_SCHEDULE", 1)]
    [InlineData(Gke, "PREFER_NO_SCHEDULE", 3)]
    [InlineData(Tasks, "1", 1)]
    [InlineData(Tasks, "4", 2)]
    [InlineData(Schedule, "1", 1)]
    [InlineData(Schedule, "4", 2)]
    [InlineData(Schedule, "-1", 2)]
    public void The_instance_count_is_the_minimum_number_in_service(string text, string part, int least) =>
        Assert.Equal(least, Read("main.tf", text.Replace("X", part))["it"].Instances.Min);

    [Theory]
    [InlineData("capacity_provider_strategy { capacity_provider = aws_ecs_capacity_provider.own.name }", 1)]
    [InlineData("", 1)]
    [InlineData("launch_type = \"FARGATE\"", 0)]
    public void Tasks_require_the_machines_of_their_capacity_provider(string launch, int groups) =>
        Assert.Equal(
            groups,
            Read(
                "main.tf",
                $$"""
                resource "aws_autoscaling_group" "nodes" { min_size = 1 }
                resource "aws_ecs_cluster" "all" {}
                resource "aws_ecs_capacity_provider" "own" {
                  auto_scaling_group_provider { auto_scaling_group_arn = aws_autoscaling_group.nodes.arn }
                }
                resource "aws_ecs_cluster_capacity_providers" "all" {
                  cluster_name       = aws_ecs_cluster.all.name
                  capacity_providers = ["FARGATE", aws_ecs_capacity_provider.own.name]
                }
                resource "aws_ecs_service" "desk" {
                  cluster = aws_ecs_cluster.all.id
                  {{launch}}
                }
                """
            )["desk"].MachineGroupIds.Length
        );

    [Theory]
    [InlineData("a", true)]
    [InlineData("b", false)]
    public void A_cache_is_placed_in_the_zones_of_its_subnet_group(string second, bool isInOneZone) =>
        Assert.Equal(
            isInOneZone,
            Read(
                "template.yaml",
                $$"""
                Resources:
                  One: { Type: 'AWS::EC2::Subnet', Properties: { AvailabilityZone: eu-west-1a } }
                  Two: { Type: 'AWS::EC2::Subnet', Properties: { AvailabilityZone: eu-west-1{{second}} } }
                  Group: { Type: 'AWS::MemoryDB::SubnetGroup', Properties: { SubnetIds: [!Ref One, !Ref Two] } }
                  Cache: { Type: 'AWS::MemoryDB::Cluster', Properties: { SubnetGroupName: !Ref Group } }
                """
            )["Cache"].Placement.SingleZoneConstraint
                is not null
        );

    [Fact]
    public void A_service_connection_is_a_setting_only_of_its_own_program()
    {
        var all = Read(
            "main.bicep",
            """
            resource db 'Microsoft.DBforPostgreSQL/flexibleServers@2024-08-01' = { name: 'loans' }
            resource desk 'Microsoft.Web/sites@2023-12-01' = { name: 'desk' }
            resource other 'Microsoft.Web/sites@2023-12-01' = { name: 'other' }
            resource link 'Microsoft.ServiceLinker/linkers@2022-05-01' = { name: 'link', scope: desk, properties: { targetService: { id: '${db.id}/databases/app' } } }
            """
        );

        Assert.Equal(["loans"], GetHosts(all["desk"]));
        Assert.Empty(GetHosts(all["other"]));
    }

    [Fact]
    public void Store_addresses_are_read_from_a_task_command_and_an_encoded_script()
    {
        using var tree = new TempTree(
            ("start.sh", "echo ECS_CLUSTER=all"),
            (
                "main.tf",
                """
                resource "aws_db_instance" "loans" {}
                resource "aws_ecs_cluster" "all" { name = "all" }
                resource "aws_launch_template" "nodes" { user_data = filebase64("start.sh") }
                resource "aws_autoscaling_group" "nodes" { launch_template = { id = aws_launch_template.nodes.id } }
                resource "aws_ecs_task_definition" "desk" { container_definitions = jsonencode([{ command = ["--db", aws_db_instance.loans.address] }]) }
                resource "aws_ecs_service" "desk" {
                  cluster         = aws_ecs_cluster.all.id
                  task_definition = aws_ecs_task_definition.desk.arn
                }
                """
            )
        );

        var desk = tree.Read().Targets[0].Workloads.Single(w => w.Name == "desk");

        Assert.Equal(["loans"], GetHosts(desk));
        Assert.Single(desk.MachineGroupIds);
    }

    [Fact]
    public void A_container_app_from_a_verified_module_keeps_its_sidecar() =>
        Assert.NotNull(
            Read(
                "main.bicep",
                "module m 'br/public:avm/res/app/container-app:1' = { params: { name: 'desk', dapr: { enabled: true } } }"
            )["desk"].Dapr
        );

    [Fact]
    public void Each_component_names_the_source_of_its_defaults() =>
        Assert.Empty(
            ResourceCatalog
                .EntriesByType.Values.Where(row =>
                    row.Layers[..2].Any(layer => layer.Attributes.ContainsKey("kind")) && row.FindFactExpression("source") is null
                )
                .Select(row => row.Service)
        );

    [Theory]
    [InlineData("google_storage_bucket", "location = \"EUROPE-WEST1\"", "europe-west1")]
    [InlineData("google_storage_bucket", "location = \"EU\"", "")]
    [InlineData("google_spanner_instance", "config = \"regional-europe-west1\"", "europe-west1")]
    [InlineData("google_spanner_instance", "config = \"eur3\"", "")]
    [InlineData("google_firestore_database", "location_id = \"europe-west1\"", "europe-west1")]
    [InlineData("google_firestore_database", "location_id = \"eur3\"", "")]
    [InlineData("azurerm_express_route_circuit", "location = \"westeurope\"", "")]
    public void A_resource_is_placed_in_its_declared_region_if_that_is_a_real_region(string type, string place, string region) =>
        Assert.Equal(
            region,
            string.Concat(
                Read("main.tf", $"provider \"google\" {{ region = \"us-east1\" }}\nresource \"{type}\" \"it\" {{ {place} }}")[
                    "it"
                ].Placement.Regions
            )
        );

    [Theory]
    [InlineData("aws_vpc_endpoint", "vpc_endpoint_type = \"Interface\"", false)]
    [InlineData("aws_networkfirewall_firewall", "availability_zone_mapping = [{ availability_zone_id = \"euw1-az1\" }]", false)]
    [InlineData(
        "aws_networkfirewall_firewall",
        "availability_zone_mapping = [{ availability_zone_id = \"euw1-az1\" }, { availability_zone_id = \"euw1-az2\" }]",
        true
    )]
    [InlineData("google_cloudfunctions_function", "max_instances = 1", false)]
    [InlineData("google_cloudfunctions_function", "max_instances = 2", true)]
    public void Not_every_managed_service_spans_zones(string type, string part, bool isSpread) =>
        Assert.Equal(
            isSpread,
            Read("main.tf", $"resource \"{type}\" \"it\" {{ {part} }}")["it"]
                .Placement.Spread.Any(s => s.Kind == FailureDomainKind.Zone)
        );

    [Theory]
    [InlineData("default.replication.factor = 1", 1, 2)]
    [InlineData("min.insync.replicas=3", 3, 3)]
    [InlineData("auto.create.topics.enable=true\\n#default.replication.factor=1", 3, 2)]
    public void MSK_topics_have_the_replication_factor_of_the_cluster_configuration(string properties, int copies, int inSync) =>
        Assert.Equal(
            [(copies, null), (null, inSync)],
            Read(
                "main.tf",
                $$"""
                resource "aws_msk_configuration" "own" { server_properties = "{{properties}}" }
                resource "aws_msk_cluster" "it" {
                  number_of_broker_nodes = 3
                  broker_node_group_info { client_subnets = ["a", "b", "c"] }
                  configuration_info { arn = aws_msk_configuration.own.arn }
                }
                """
            )["it"]
                .Replication!.Destinations.Select(d => (d.ReplicationFactor, d.MinInSyncReplicas))
        );

    [Fact]
    public void A_container_app_requires_the_add_on_that_it_is_bound_to()
    {
        var all = Read(
            "main.bicep",
            """
            resource db 'Microsoft.App/containerApps@2024-03-01' = { name: 'loans', properties: { configuration: { service: { type: 'postgres' } } } }
            resource desk 'Microsoft.App/containerApps@2024-03-01' = { name: 'desk', properties: { template: { containers: [{}], serviceBinds: [{ serviceId: db.id }] } } }
            resource other 'Microsoft.App/containerApps@2024-03-01' = { name: 'other', properties: { template: { containers: [{}] } } }
            """
        );

        Assert.Equal(
            (ComponentKind.Database, "PostgreSQL", 1),
            (all["loans"].Kind, all["loans"].Technology, all["loans"].Instances.Max)
        );
        Assert.Equal(["loans"], GetHosts(all["desk"]));
        Assert.Empty(GetHosts(all["other"]));
    }

    [Theory]
    [InlineData(Aks, "node_taints = [\"sku=gpu:NoSchedule\"]")]
    [InlineData(Eks, "NO_SCHEDULE")]
    [InlineData(Gke, "NO_SCHEDULE")]
    public void A_tainted_node_pool_is_a_separate_component(string text, string part)
    {
        var all = Read("main.tf", text.Replace("X", part));

        var pool = Assert.Single(all["it"].Cloud!.NodePools, p => p.Taints is [{ Effect: "NoSchedule" }]);

        Assert.Equal(2, all.Values.Single(w => w.Id == pool.WorkloadId).Instances.Min);
    }

    [Fact]
    public void A_private_ingress_resolves_to_its_service() =>
        Assert.Equal(
            ["loans"],
            GetHosts(
                Read(
                    "main.tf",
                    """
                    resource "aws_apprunner_service" "loans" {}
                    resource "aws_apprunner_service" "other" {}
                    resource "aws_apprunner_vpc_ingress_connection" "door" { service_arn = aws_apprunner_service.loans.arn }
                    resource "aws_lambda_function" "desk" {
                      environment { variables = { LOANS_URL = "https://${aws_apprunner_vpc_ingress_connection.door.domain_name}" } }
                    }
                    """
                )["desk"]
            )
        );

    private static IEnumerable<string> GetHosts(WorkloadDeclaration workload) =>
        workload.Containers.SelectMany(c => c.Environment).SelectMany(s => s.Endpoints, (_, e) => e.Host);

    private static Dictionary<string, WorkloadDeclaration> Read(string path, string text)
    {
        using var tree = new TempTree((path, text));
        var model = tree.Read();
        Assert.Empty(model.Gaps);
        return model.Targets[0].Workloads.ToDictionary(w => w.Name);
    }
}
