using Spof.Model;

namespace Spof.PublicFiles.Manifests;

/// <summary>Reads public manifests. The expected numbers were counted manually.</summary>
public sealed class KubernetesCorpusTests
{
    [Fact]
    public void Sock_shop_has_14_workloads_in_its_namespace_although_complete_demo_repeats_them()
    {
        var target = Corpus.ReadKubernetes("sock-shop");

        var shop = target.Workloads.Where(w => w.Scope == "sock-shop").ToList();
        Assert.Equal(
            [
                "carts",
                "carts-db",
                "catalogue",
                "catalogue-db",
                "front-end",
                "orders",
                "orders-db",
                "payment",
                "queue-master",
                "rabbitmq",
                "session-db",
                "shipping",
                "user",
                "user-db",
            ],
            shop.Select(w => w.Name)
        );
        Assert.All(shop, w => Assert.Equal("deploy/kubernetes/complete-demo.yaml", w.At.At.Path));
        Assert.All(shop, w => Assert.InRange(w.Variants.Length, 1, 2));
        Assert.Equal(26, target.Workloads.Length);
        Assert.Equal(26, target.Names.Length);
        Assert.Equal(14, target.Names.Count(n => n.Scope == "sock-shop"));
        Assert.All(target.Names, n => Assert.Single(n.WorkloadIds));
    }

    [Fact]
    public void Sock_shop_scales_seven_services_and_names_one_autoscaler_wrongly()
    {
        var model = Corpus.Read("sock-shop");

        var scaled = model
            .Targets.Single(t => t.Id == "k8s")
            .Workloads.Where(w => w.Instances is { Min: 1, Max: 10 })
            .Select(w => w.Name);
        Assert.Equal(["catalogue", "front-end", "orders", "payment", "queue-master", "shipping", "user"], scaled);
        Assert.Contains(model.Gaps, g =>
            g.Reason == "HorizontalPodAutoscaler 'cart' scales Deployment 'cart', which no manifest declares."
        );
    }

    [Fact]
    public void Sock_shop_declares_resource_requests_for_carts_and_defines_scaled_workloads_more_than_once()
    {
        var workloads = Corpus.ReadKubernetes("sock-shop").Workloads;

        var carts = workloads.Single(w => w.Name == "carts").Containers[0].Resources!;
        Assert.Equal(
            (0.1m, 0.3m, 200 * 1024 * 1024m, 500 * 1024 * 1024m),
            (carts.CpuRequest, carts.CpuLimit, carts.MemoryRequest, carts.MemoryLimit)
        );
        Assert.Contains(
            "is defined",
            workloads.Single(w => w.Name == "front-end").Scaling!.UnknownReason,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Sock_shop_exposes_four_Services()
    {
        var exposures = Corpus.ReadKubernetes("sock-shop").Exposures;

        Assert.Equal(
            [
                ("k8s:jaeger/Service/jaeger-query", ExposureKind.LoadBalancer, 80),
                ("k8s:kube-system/Service/kibana", ExposureKind.NodePort, 31601),
                ("k8s:monitoring/Service/prometheus", ExposureKind.NodePort, 31090),
                ("k8s:sock-shop/Service/front-end", ExposureKind.NodePort, 30001),
            ],
            exposures.Select(e => (e.Id, e.Kind, e.Port!.Value))
        );
    }

    [Fact]
    public void Robot_shop_has_three_workloads_outside_its_chart()
    {
        var model = Corpus.Read("robot-shop");

        Assert.Equal(
            ["k8s:default/Deployment/load", "k8s:default/Deployment/payment-fix", "k8s:logging/DaemonSet/fluentd"],
            model.Targets.Single(t => t.Id == "k8s").Workloads.Select(w => w.Id)
        );
        Assert.Contains(model.Targets.Single(t => t.Id == "k8s").Routes, r =>
            r is { IsPublic: true, Id: "k8s:default/VirtualService/robotshop#/" }
        );
    }

    [Fact]
    public void Kubernetes_examples_have_six_workloads_outside_the_archived_and_legacy_folders()
    {
        var target = Corpus.Read("kubernetes-examples").Targets.Single(t => t.Id == "k8s");

        Assert.Equal(6, target.Workloads.Length);
        var frontend = target.Workloads.Single(w => w.Id == "k8s:default/Deployment/frontend");
        Assert.Equal((Count.FromExact(3), 2), (frontend.Instances, frontend.Variants.Length));
        Assert.Equal(["k8s:default/Deployment/redis-master"], target.Names.Single(n => n.Name == "redis-master").WorkloadIds);
        Assert.Equal(2, target.Exposures.DistinctBy(e => e.Id).Count());
    }

    [Fact]
    public void Replication_in_the_Kubernetes_examples_is_detected_from_variables_and_options()
    {
        var workloads = Corpus.Read("kubernetes-examples").Targets.SelectMany(t => t.Workloads);

        Assert.Equal(
            [("cassandra", ReplicationStyle.MultiPrimary), ("cockroachdb", ReplicationStyle.Quorum)],
            workloads.Where(w => w.Replication is not null).Select(w => (w.Name, w.Replication!.Style)).Order()
        );
    }

    [Fact]
    public void EShopOnContainers_has_its_ingress_controller_and_two_loopback_routes_through_it()
    {
        var target = Corpus.ReadKubernetes("eshoponcontainers");

        Assert.Equal("k8s:ingress-nginx/Deployment/nginx-ingress-controller", Assert.Single(target.Workloads).Id);
        Assert.Equal(
            ["k8s:default/Ingress/eshop-identity-api-loopback#/identity", "k8s:default/Ingress/eshop-webmvc-loopback#/webmvc"],
            target.Routes.Select(r => r.Id)
        );
        Assert.All(target.Routes, r => Assert.Equal(target.Workloads[0].Id, r.ProxyWorkloadId));
        Assert.Equal(3, target.Names.Length);
    }

    [Fact]
    public void Patroni_has_a_read_write_Service_for_its_scope_and_a_read_only_Service_for_its_replicas()
    {
        var target = Corpus.ReadKubernetes("patroni");

        var demo = target.Workloads.Single(w => w.Name == "patronidemo");
        Assert.Equal((ReplicationStyle.PrimaryReplica, "patronidemo"), (demo.Replication?.Style, demo.Replication?.ClusterName));
        Assert.Equal(AccessModes.Both, target.Names.Single(n => n.Name == "patronidemo").ServedAccess);
        Assert.Equal(AccessModes.Read, target.Names.Single(n => n.Name == "patronidemo-repl").ServedAccess);
        Assert.Equal(["k8s:default/StatefulSet/citusdemo-1"], target.Names.Single(n => n.Name == "citusdemo-1").WorkloadIds);
        Assert.Empty(target.Unknowns);
    }
}
