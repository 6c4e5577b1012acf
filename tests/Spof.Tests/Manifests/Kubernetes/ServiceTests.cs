using Spof.Model;

namespace Spof.Manifests.Tests.Kubernetes;

public sealed class ServiceTests
{
    private static string CreateService(string spec, string name = "orders", string ns = "shop") =>
        $"""
            apiVersion: v1
            kind: Service
            metadata: {"{"} name: {name}, namespace: {ns} {"}"}
            spec:
            {spec}
            """;

    [Fact]
    public void A_Service_resolves_to_the_workloads_that_match_its_selector()
    {
        var target = KubernetesText.Read(
            KubernetesText.CreateDeployment(),
            KubernetesText.CreateDeployment("payments"),
            CreateService("  selector: { app: orders }\n  ports: [ { port: 80, targetPort: 8080 } ]")
        );

        var name = Assert.Single(target.Names);
        Assert.Equal(("k8s:shop/Service/orders", "orders", "shop"), (name.Id, name.Name, name.Scope));
        Assert.Equal(["orders.shop", "orders.shop.svc", "orders.shop.svc.cluster.local"], name.OtherNames);
        Assert.Equal(["k8s:shop/Deployment/orders"], name.WorkloadIds);
        Assert.Equal([new PortMapping(80, 8080)], name.Ports);
        Assert.Empty(target.Exposures);
        Assert.Empty(target.Unknowns);
    }

    [Fact]
    public void A_second_Deployment_backs_a_Service_only_if_the_Service_selects_it()
    {
        var blue = KubernetesText
            .CreateDeployment("orders-blue")
            .Replace("app: orders-blue", "app: orders, color: blue", StringComparison.Ordinal);
        var green = KubernetesText
            .CreateDeployment("orders-green")
            .Replace("app: orders-green", "app: orders, color: green", StringComparison.Ordinal);

        Assert.Equal(
            2,
            KubernetesText.Read(blue, green, CreateService("  selector: { app: orders }")).Names[0].WorkloadIds.Length
        );
        Assert.Equal(
            ["k8s:shop/Deployment/orders-blue"],
            KubernetesText.Read(blue, green, CreateService("  selector: { app: orders, color: blue }")).Names[0].WorkloadIds
        );
    }

    [Fact]
    public void Labels_in_another_namespace_do_not_count()
    {
        var target = KubernetesText.Read(
            KubernetesText.CreateDeployment(),
            CreateService("  selector: { app: orders }", ns: "other")
        );

        Assert.Empty(target.Names[0].WorkloadIds);
        Assert.Contains("no workload", Assert.Single(target.Unknowns).Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void A_named_target_port_is_looked_up_in_the_container()
    {
        var target = KubernetesText.Read(
            KubernetesText.CreateDeployment(container: "        ports: [ { name: http, containerPort: 8080 } ]"),
            CreateService(
                "  selector: { app: orders }\n  ports: [ { name: web, port: 80, targetPort: http }, { port: 81, targetPort: other }, { port: 82 } ]"
            )
        );

        Assert.Equal([new PortMapping(80, 8080), new PortMapping(81, null), new PortMapping(82, 82)], target.Names[0].Ports);
    }

    [Theory]
    [InlineData("targetPort: http", "k8s:shop/Deployment/orders")]
    [InlineData("targetPort: 8080", "k8s:shop/Deployment/copy k8s:shop/Deployment/orders")]
    [InlineData("name: http", "k8s:shop/Deployment/copy k8s:shop/Deployment/orders")]
    [InlineData("targetPort: grpc", "k8s:shop/Deployment/copy k8s:shop/Deployment/orders")]
    public void A_pod_without_the_named_port_does_not_back_the_Service(string port, string expected)
    {
        var target = KubernetesText.Read(
            KubernetesText.CreateDeployment(container: "        ports: [ { name: http, containerPort: 8080 } ]"),
            KubernetesText
                .CreateDeployment(name: "copy")
                .Replace("labels: { app: copy }", "labels: { app: orders }", StringComparison.Ordinal),
            CreateService($"  selector: {"{"} app: orders {"}"}\n  ports: [ {"{"} port: 80, {port} {"}"} ]")
        );

        Assert.Equal(expected.Split(' '), target.Names[0].WorkloadIds.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void An_ExternalName_resolves_to_a_host()
    {
        var name = Assert.Single(
            KubernetesText.Read(CreateService("  type: ExternalName\n  externalName: DB.example.com.")).Names
        );

        Assert.Equal("db.example.com", name.ExternalAddress?.Host);
        Assert.Empty(name.WorkloadIds);
    }

    [Fact]
    public void Manual_Endpoints_resolve_to_a_host()
    {
        var target = KubernetesText.Read(
            CreateService("  ports: [ { port: 5432 } ]", name: "db"),
            """
            apiVersion: v1
            kind: Endpoints
            metadata: { name: db, namespace: shop }
            subsets: [ { addresses: [ { ip: 10.0.0.7 } ], ports: [ { port: 5432 } ] } ]
            """
        );

        Assert.Equal(new EndpointAddress("10.0.0.7", 5432), target.Names[0].ExternalAddress);
        Assert.Empty(target.Unknowns);
    }

    [Fact]
    public void Endpoint_slices_resolve_to_a_host_and_multiple_addresses_are_reported()
    {
        var target = KubernetesText.Read(
            CreateService("  ports: [ { port: 5432 } ]", name: "db"),
            """
            apiVersion: discovery.k8s.io/v1
            kind: EndpointSlice
            metadata: { name: db-1, namespace: shop, labels: { kubernetes.io/service-name: db } }
            ports: [ { port: 5433 } ]
            endpoints: [ { addresses: [ 10.0.0.7 ] }, { addresses: [ 10.0.0.8 ] } ]
            """
        );

        Assert.Equal(new EndpointAddress("10.0.0.7", 5433), target.Names[0].ExternalAddress);
        Assert.Contains("2 addresses", Assert.Single(target.Unknowns).Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void Each_public_port_is_an_exposure_of_the_same_Service()
    {
        var exposures = KubernetesText
            .Read(
                KubernetesText.CreateDeployment(),
                CreateService("  type: LoadBalancer\n  selector: { app: orders }\n  ports: [ { port: 80 }, { port: 443 } ]")
            )
            .Exposures;

        Assert.Equal(
            [("k8s:shop/Service/orders", 80), ("k8s:shop/Service/orders", 443)],
            exposures.Select(e => (e.Id, e.Port!.Value))
        );
    }

    [Theory]
    [InlineData("  type: LoadBalancer\n  ports: [ { port: 443 } ]", ExposureKind.LoadBalancer, 443)]
    [InlineData("  type: NodePort\n  ports: [ { port: 80, nodePort: 30001 } ]", ExposureKind.NodePort, 30001)]
    [InlineData("  type: NodePort\n  ports: [ { port: 80 } ]", ExposureKind.NodePort, null)]
    public void Load_balancers_and_node_ports_are_exposed(string spec, ExposureKind kind, int? port)
    {
        var exposure = Assert.Single(
            KubernetesText
                .Read(KubernetesText.CreateDeployment(), CreateService(spec + "\n  selector: { app: orders }"))
                .Exposures
        );

        Assert.Equal((kind, port, "k8s:shop/Service/orders"), (exposure.Kind, exposure.Port, exposure.TargetId));
    }

    [Fact]
    public void Duplicate_Service_definitions_are_merged_and_are_public_if_one_variant_is()
    {
        var target = KubernetesText.Read(
            KubernetesText.CreateDeployment(),
            CreateService("  selector: { app: orders }\n  ports: [ { port: 80 } ]"),
            CreateService("  type: NodePort\n  selector: { app: orders }")
        );

        Assert.Single(target.Names);
        Assert.Equal("2.yaml", Assert.Single(target.Exposures).At.At.Path);
    }

    [Fact]
    public void Patroni_Services_resolve_to_the_cluster_although_labels_are_set_at_run_time()
    {
        var target = KubernetesText.Read(
            KubernetesText.CreateDeployment(
                "db",
                kind: "StatefulSet",
                spec: "  replicas: 3",
                container: "        env: [ { name: PATRONI_SCOPE, value: main } ]"
            ),
            CreateService("  ports: [ { port: 5432 } ]", name: "main"),
            CreateService("  selector: { app: db, role: replica }", name: "main-repl")
        );

        Assert.Equal(
            [("main", AccessModes.Both), ("main-repl", AccessModes.Read)],
            target.Names.Select(n => (n.Name, n.ServedAccess))
        );
        Assert.All(target.Names, n => Assert.Equal(["k8s:shop/StatefulSet/db"], n.WorkloadIds));
    }

    [Fact]
    public void A_role_label_without_Patroni_is_an_ordinary_label() =>
        Assert.Empty(
            KubernetesText
                .Read(KubernetesText.CreateDeployment(), CreateService("  selector: { app: orders, role: replica }"))
                .Names[0]
                .WorkloadIds
        );

    [Theory]
    [InlineData("{ containerPort: 8080, hostPort: 80 }", "k8s:shop/Deployment/orders#:80 80")]
    [InlineData("{ containerPort: 8080, hostPort: 80, hostIP: 127.0.0.1 }", null)]
    [InlineData("{ containerPort: 9100, hostPort: 9100, name: metrics }", null)]
    [InlineData("{ containerPort: 8080 }", null)]
    public void A_host_port_is_an_external_exposure(string port, string? exposure)
    {
        var target = KubernetesText.Read(KubernetesText.CreateDeployment(container: $"        ports: [ {port} ]"));

        Assert.Equal(exposure, target.Exposures.IsEmpty ? null : $"{target.Exposures[0].Id} {target.Exposures[0].Port}");
    }

    [Theory]
    [InlineData("acme/orders", 1)]
    [InlineData("prom/node-exporter", 0)]
    public void The_host_port_of_a_metrics_exporter_is_no_exposure(string image, int exposures)
    {
        var target = KubernetesText.Read(
            $$"""
            apiVersion: apps/v1
            kind: DaemonSet
            metadata: { name: agent }
            spec: { template: { spec: { containers: [{ name: main, image: {{image}}, ports: [{ containerPort: 80, hostPort: 80 }] }] } } }
            """
        );

        Assert.Equal(exposures, target.Exposures.Length);
    }
}
