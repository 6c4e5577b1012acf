using Spof.Model;

namespace Spof.Manifests.Tests.Kubernetes;

/// <summary>Tests what is known about the request of a probe.</summary>
public sealed class ProbeReaderTests
{
    private static ProbeDeclaration? ReadProbe(string probe, string ports = "[]")
    {
        var deployment = $$"""
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: orders }
            spec:
              template:
                spec:
                  containers: [{ name: orders, image: shop/orders, ports: {{ports}}, readinessProbe: { {{probe}} } }]
            """;
        return KubernetesText.ReadWorkload(deployment).Containers[0].Probes.SingleOrDefault();
    }

    [Theory]
    [InlineData("curl -f http://localhost/ready", false)]
    [InlineData("curl -fsS http://localhost/ready >/dev/null 2>&1 || exit 1", false)]
    [InlineData("/usr/bin/wget -q -O- http://localhost/ready", false)]
    [InlineData("curl -f -X POST http://localhost/ready", true)]
    [InlineData("curl -f http://localhost/ready | grep -v Degraded", true)]
    [InlineData("test -f /tmp/up && curl http://localhost/ready", true)]
    [InlineData("curl -f http://localhost/ready || curl -f http://localhost/health", null)]
    [InlineData("curl -f http://localhost/ready || exit 0", null)]
    public void Only_one_plain_request_certainly_fails_with_an_error_status(string command, bool? mayAcceptErrors) =>
        Assert.Equal(mayAcceptErrors, ReadProbe($$"""exec: { command: [sh, -c, "{{command}}"] }""")?.MayAcceptClientErrors);

    [Theory]
    [InlineData("port: 80", "/")]
    [InlineData("port: 80, path: [a]", null)]
    public void A_path_that_is_not_text_is_unknown(string request, string? path) =>
        Assert.Equal(path, ReadProbe($"httpGet: {{ {request} }}")?.Path);

    [Theory]
    [InlineData("web", "[{ name: http, containerPort: 80 }]", "web")]
    [InlineData("web", "[{ containerPort: 80 }]", "web")]
    [InlineData("web", "[{ name: web, containerPort: 80 }]", null)]
    [InlineData("web", "[{ name: '${NAME}', containerPort: 80 }]", null)]
    [InlineData("'${PORT}'", "[{ name: http, containerPort: 80 }]", null)]
    [InlineData("8080", "[{ name: http, containerPort: 80 }]", null)]
    public void A_port_name_must_be_declared(string port, string ports, string? undeclared) =>
        Assert.Equal(undeclared, ReadProbe($"httpGet: {{ port: {port} }}", ports)?.UndeclaredPortName);
}
