namespace Spof.Manifests.Tests.Kubernetes;

/// <summary>Tests that the output of <c>kubectl get -o yaml</c> is folded by its owners.</summary>
public sealed class SnapshotTests
{
    private static string CreatePod(string name, bool isControlled = true) =>
        $$"""
            apiVersion: v1
            kind: Pod
            metadata:
              name: {{name}}
              namespace: shop
              ownerReferences: [{ kind: StatefulSet, name: orders, controller: {{isControlled}} }]
            spec: { nodeName: node-1, containers: [{ name: main, image: shop/orders }] }
            """;

    [Fact]
    public void Pods_are_folded_into_their_controller() =>
        Assert.Equal(
            "orders",
            KubernetesText.ReadWorkload(KubernetesText.CreateDeployment(kind: "StatefulSet"), CreatePod("orders-0")).Name
        );

    [Fact]
    public void Pods_without_their_controller_are_its_replicas()
    {
        var orders = KubernetesText.ReadWorkload(CreatePod("orders-0"), CreatePod("orders-1"));

        Assert.Equal(("orders", 2, null), (orders.Name, orders.Instances.Min, orders.Placement.Host));
    }

    [Fact]
    public void An_owner_that_is_no_controller_does_not_fold_a_pod() =>
        Assert.Equal("probe", KubernetesText.ReadWorkload(CreatePod("probe", isControlled: false)).Name);
}
