using Spof.Manifests.Tests.Scanning;

namespace Spof.Manifests.Tests.Releases;

public sealed class ProxyImageTests
{
    [Theory]
    [InlineData("$REGISTRY/acme/edge:$TAG", "reg.test/acme/edge:1", "/data", "orders")]
    [InlineData("acme/nginx", "acme/nginx", "/data", "orders")]
    [InlineData("acme/edge", "other/edge", "/data", "")]
    [InlineData("acme/nginx", "nginx:1", "/data", "")]
    [InlineData("$REGISTRY/nginx", "bitnami/nginx", "/data", "")]
    [InlineData("acme/edge", "acme/edge", "/etc/nginx/conf.d", "")]
    public void A_pod_has_the_routes_of_its_image_unless_a_mount_hides_them(
        string built,
        string image,
        string mount,
        string expected
    ) => Assert.Equal(expected, ReadBackends("k8s", CreatePipeline($"docker build -t {built} edge"), CreatePod(image, mount)));

    [Fact]
    public void A_Compose_file_can_build_the_image_of_a_pod() =>
        Assert.Equal(
            "orders",
            ReadBackends(
                "k8s",
                ("compose.yml", "services: {edge: {image: acme/edge, build: edge}}"),
                CreatePod("acme/edge", "/data")
            )
        );

    [Theory]
    [InlineData("docker build -t acme/edge edge", "orders")]
    [InlineData("docker build -t acme/edge edge && docker build -t acme/edge --target plain edge", "")]
    public void A_Compose_service_has_the_routes_of_its_image_if_its_builds_agree(string script, string expected) =>
        Assert.Equal(
            expected,
            ReadBackends("compose", CreatePipeline(script), ("compose.yml", "services: {edge: {image: acme/edge}}"))
        );

    private static (string, string) CreatePipeline(string script) =>
        (".github/workflows/ci.yml", $"jobs:\n  ci:\n    steps:\n      - run: {script}");

    private static (string, string) CreatePod(string image, string mount) =>
        (
            "k8s/edge.yaml",
            $$"""
            apiVersion: v1
            kind: Pod
            metadata: { name: edge }
            spec:
              containers: [{ name: edge, image: "{{image}}", volumeMounts: [{ name: v, mountPath: {{mount}} }] }]
              volumes: [{ name: v, configMap: { name: elsewhere } }]
            """
        );

    private static string ReadBackends(string format, params (string Path, string Text)[] files)
    {
        using var tree = new TempTree([
            ("edge/Dockerfile", "FROM nginx AS plain\nFROM plain\nCOPY site.conf /etc/nginx/conf.d/default.conf"),
            ("edge/site.conf", "server {\n listen 80;\n location / {\n proxy_pass http://orders;\n }\n}"),
            .. files,
        ]);
        var target = Assert.Single(tree.Read().Targets, t => t.Id.StartsWith(format, StringComparison.Ordinal));
        return string.Join(' ', target.Routes.SelectMany(route => route.Backends, (_, backend) => backend.Address.Host));
    }
}
