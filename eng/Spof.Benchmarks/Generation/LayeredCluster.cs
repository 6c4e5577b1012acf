using System.Text;

namespace Spof.Benchmarks.Generation;

/// <summary>
/// Writes a cluster with three zones and six layers. Each service calls two services of the next layer and two stores.
/// </summary>
internal static class LayeredCluster
{
    public static void Write(string folder, int components)
    {
        var (random, text) = (new Random(1), new StringBuilder());
        var stores = Math.Max(2, components / 6);
        var services = components - stores;
        var layer = Math.Max(1, services / 6);
        for (var i = 0; i < services; i++)
        {
            var callees = Enumerable
                .Range(0, 2)
                .Select(_ => ((i / layer) + 1) * layer + random.Next(layer))
                .Where(other => other < services)
                .Select(other => $"http://service-{other}");
            var databases = Enumerable
                .Range(0, 2)
                .Select(n => ((i * stores / services) + n) % stores)
                .Select(store => $"postgres://store-{store}/data");
            Add(
                $"service-{i}",
                "Deployment",
                $"registry.example.com/service-{i}:1",
                i,
                i % 7 == 3 ? 1 : 2,
                i < layer && i % 4 == 0,
                [.. callees, .. databases]
            );
        }

        for (var i = 0; i < stores; i++)
        {
            Add($"store-{i}", "StatefulSet", "postgres:17", i, 1, false, []);
        }

        Directory.CreateDirectory(folder);
        File.WriteAllText(Path.Join(folder, "cluster.yaml"), text.ToString());

        void Add(string name, string kind, string image, int number, int replicas, bool isPublic, string[] addresses) =>
            text.Append(
                $$"""
                apiVersion: apps/v1
                kind: {{kind}}
                metadata: { name: {{name}} }
                spec:
                  replicas: {{replicas}}
                  selector: { matchLabels: { app: {{name}} } }
                  template:
                    metadata: { labels: { app: {{name}} } }
                    spec:
                      nodeSelector: { topology.kubernetes.io/zone: eu-west-1{{"abc"[number % 3]}} }
                      containers:
                        - { name: main, image: "{{image}}", env: [{{string.Join(
                    ", ",
                    addresses.Select((address, n) => $"{{ name: URL_{n}, value: \"{address}\" }}")
                )}}] }
                ---
                apiVersion: v1
                kind: Service
                metadata: { name: {{name}} }
                spec: { type: {{(isPublic ? "LoadBalancer" : "ClusterIP")}}, selector: { app: {{name}} }, ports: [{ port: {{(
                    addresses.Length == 0 ? 5432 : 80
                )}} }] }
                ---

                """
            );
    }
}
