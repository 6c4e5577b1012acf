using System.Globalization;
using System.Text;

namespace Spof.Benchmarks.Generation;

/// <summary>
/// Writes the manifests of a large cluster. Each namespace has one file with services that call one another and a database, their
/// configuration, and ingresses for some of them.
/// </summary>
internal static class ClusterDump
{
    private const int ServicesOfNamespace = 300;

    /// <summary>The number of services in a group, one of which is the database of the others.</summary>
    private const int Group = 10;

    private static readonly string[] Names = ["orders", "billing", "stock", "search", "mail", "ship", "audit", "offers"];

    /// <returns>The number of documents written, which is at least the requested number.</returns>
    public static int Write(string folder, int documents)
    {
        Directory.CreateDirectory(folder);
        var written = 0;
        for (var space = 0; written < documents; space++)
        {
            var name = $"team-{space:000}";
            string[] objects = [.. Enumerable.Range(0, ServicesOfNamespace).SelectMany(service => CreateObjects(name, service))];
            File.WriteAllText(Path.Join(folder, name + ".yaml"), string.Join("---\n", objects));
            written += objects.Length;
        }

        return written;
    }

    private static IEnumerable<string> CreateObjects(string space, int number)
    {
        var name = GetName(number);
        var isDatabase = number % Group == Group - 1;
        var port = isDatabase ? 5432 : 8080;
        yield return CreateWorkload(space, number, name, isDatabase, port);
        yield return $$"""
            apiVersion: v1
            kind: Service
            metadata:
              name: {{name}}
              namespace: {{space}}
            spec:
              type: ClusterIP
              selector:
                app.kubernetes.io/name: {{name}}
              ports:
              - port: {{port}}
                targetPort: {{port}}
                protocol: TCP

            """;
        yield return $$"""
            apiVersion: v1
            kind: ConfigMap
            metadata:
              name: {{name}}
              namespace: {{space}}
            data:
              log-level: info
              region: eu-1
              settings.yaml: |
                cache:
                  size: {{number}}
                features:
                  a: true

            """;
        if (number % 3 == 0 && !isDatabase)
        {
            yield return $$"""
                apiVersion: networking.k8s.io/v1
                kind: Ingress
                metadata:
                  name: {{name}}
                  namespace: {{space}}
                spec:
                  rules:
                  - host: {{name}}.{{space}}.example.com
                    http:
                      paths:
                      - path: /
                        pathType: Prefix
                        backend:
                          service:
                            name: {{name}}
                            port:
                              number: {{port}}

                """;
        }
    }

    private static string CreateWorkload(string space, int number, string name, bool isDatabase, int port)
    {
        var text = new StringBuilder(
            $$"""
            apiVersion: apps/v1
            kind: {{(isDatabase ? "StatefulSet" : "Deployment")}}
            metadata:
              name: {{name}}
              namespace: {{space}}
              uid: 6f1c0000-{{number:x4}}-4c1e-9d1b-0a1b2c3d4e5f
              creationTimestamp: "2026-01-01T00:00:00Z"
              labels:
                app.kubernetes.io/name: {{name}}
                app.kubernetes.io/part-of: {{space}}
            spec:
              replicas: {{(isDatabase ? 1 : 1 + (number % 3))}}
              selector:
                matchLabels:
                  app.kubernetes.io/name: {{name}}
              template:
                metadata:
                  labels:
                    app.kubernetes.io/name: {{name}}
                    app.kubernetes.io/part-of: {{space}}
                spec:
                  containers:
                  - name: main
                    image: {{(isDatabase ? "postgres:17" : $"registry.example.com/{space}/{name}:1.0")}}
                    ports:
                    - containerPort: {{port}}
                      protocol: TCP
                    resources:
                      requests:
                        cpu: 100m
                        memory: 128Mi
                      limits:
                        memory: 256Mi

            """
        );
        if (!isDatabase)
        {
            text.Append(
                CultureInfo.InvariantCulture,
                $$"""
                        env:
                        - name: DATABASE_HOST
                          value: {{GetName(number - (number % Group) + Group - 1)}}
                        - name: LOG_LEVEL
                          valueFrom:
                            configMapKeyRef:
                              name: {{name}}
                              key: log-level

                """
            );
            if (number % Group > 0)
            {
                text.Append(
                    CultureInfo.InvariantCulture,
                    $$"""
                            - name: UPSTREAM_URL
                              value: http://{{GetName(number - 1)}}.{{space}}.svc.cluster.local:8080

                    """
                );
            }
        }

        return text.ToString();
    }

    private static string GetName(int number) => $"{Names[number % Names.Length]}-{number:000}";
}
