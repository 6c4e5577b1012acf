namespace Spof.Manifests.Tests.Kubernetes;

public sealed class OpenShiftTests
{
    [Fact]
    public void A_Route_is_a_public_route_to_the_Services_that_have_weight()
    {
        var target = KubernetesText.Read(
            """
            apiVersion: route.openshift.io/v1
            kind: Route
            metadata: { name: shop }
            spec:
              host: shop.acme.io
              to: { kind: Service, name: blue }
              alternateBackends: [{ name: green, weight: 10 }, { name: idle, weight: 0 }]
            """
        );

        var route = Assert.Single(target.Routes);
        Assert.Equal(("shop.acme.io", 2, route.Id), (route.Host, route.Backends.Length, Assert.Single(target.Exposures).Id));
    }

    [Theory]
    [InlineData("/opt/app-root/etc/nginx.default.d", 1)]
    [InlineData("/opt/app-root/src", 0)]
    public void Red_Hat_nginx_includes_fragments_in_its_default_server(string folder, int routes)
    {
        var target = KubernetesText.Read(
            KubernetesText.CreateDeployment(
                pod: "      volumes: [{ name: proxy, configMap: { name: proxy } }]",
                container: $"        volumeMounts: [{{ name: proxy, mountPath: {folder} }}]"
            ),
            """
            apiVersion: v1
            kind: ConfigMap
            metadata: { name: proxy, namespace: shop }
            data: { api.conf: "location /api { proxy_pass http://api:8080; }" }
            """
        );

        Assert.Equal(routes, target.Routes.Length);
    }

    [Fact]
    public void A_Crunchy_cluster_has_the_replicas_of_all_its_instance_sets() =>
        Assert.Equal(
            3,
            KubernetesText
                .ReadWorkload(
                    """
                    apiVersion: postgres-operator.crunchydata.com/v1beta1
                    kind: PostgresCluster
                    metadata: { name: db }
                    spec: { instances: [{ name: a, replicas: 2 }, { name: b }] }
                    """
                )
                .Instances.Min
        );

    [Fact]
    public void A_DeploymentConfig_takes_its_image_from_its_trigger()
    {
        const string Trigger = "  triggers: [{ imageChangeParams: { containerNames: [main], from: { name: 'orders:prod' } } }]";
        var text = KubernetesText
            .CreateDeployment(kind: "DeploymentConfig", image: "' '", spec: Trigger)
            .Replace("apps/v1", "apps.openshift.io/v1", StringComparison.Ordinal);

        Assert.Equal("orders:prod", KubernetesText.ReadWorkload(text).Containers[0].Image);
    }
}
