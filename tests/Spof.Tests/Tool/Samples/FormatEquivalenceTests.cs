using Spof.Model;
using Spof.Tool.Scanning;

namespace Spof.Tool.Tests.Samples;

/// <summary>Verifies that a system has the same result in Compose and in Kubernetes.</summary>
public sealed class FormatEquivalenceTests
{
    /// <summary>Systems of containers, each with the entry points that a container failure does and does not stop.</summary>
    public static TheoryData<string> Systems => [.. All.Keys];

    private static readonly Dictionary<string, TwinSystem> All = new()
    {
        ["an upstream of nginx in a second file"] = new("api > /")
        {
            Containers =
            [
                new("edge", "nginx:1.27")
                {
                    Replicas = 2,
                    Port = 80,
                    Folder = "/etc/nginx/conf.d",
                    Files = new()
                    {
                        ["a.conf"] = "server { listen 80; location / { proxy_pass http://backend; } }",
                        ["b.conf"] = "upstream backend { server api:8080; }",
                    },
                },
                new("api", "acme/api:1") { Inner = 8080 },
            ],
        },
        ["HAProxy with a path that decides"] = new("api > /api", "site > :80")
        {
            Containers =
            [
                new("lb", "haproxy:3")
                {
                    Replicas = 2,
                    Port = 80,
                    Folder = "/usr/local/etc/haproxy",
                    Files = new()
                    {
                        ["haproxy.cfg"] =
                            "frontend web\n    bind *:80\n    use_backend api if { path_beg /api }\n    default_backend site\nbackend api\n    server a api:8080\nbackend site\n    server s site:8080\n",
                    },
                },
                new("api", "acme/api:1") { Inner = 8080 },
                new("site", "acme/site:1") { Inner = 8080 },
            ],
        },
        ["a template that the image of nginx renders"] = new("api > /")
        {
            Containers =
            [
                new("edge", "nginx:1.27")
                {
                    Replicas = 2,
                    Port = 80,
                    Folder = "/etc/nginx/templates",
                    Variables = new() { ["API"] = "api:8080" },
                    Files = new()
                    {
                        ["default.conf.template"] = "server { listen 80; location / { proxy_pass http://${API}; } }",
                    },
                },
                new("api", "acme/api:1") { Inner = 8080 },
            ],
        },
        ["HAProxy in several files"] = new("api > :80")
        {
            Containers =
            [
                new("lb", "haproxy:3")
                {
                    Replicas = 2,
                    Port = 80,
                    Folder = "/usr/local/etc/haproxy",
                    Files = new()
                    {
                        ["a.cfg"] = "frontend web\n    bind *:80\n    default_backend api\n",
                        ["b.cfg"] = "backend api\n    server a api:8080\n",
                    },
                },
                new("api", "acme/api:1") { Inner = 8080 },
            ],
        },
        ["Caddy"] = new("api > /api/*")
        {
            Containers =
            [
                new("edge", "caddy:2")
                {
                    Replicas = 2,
                    Port = 80,
                    Folder = "/etc/caddy",
                    Files = new() { ["Caddyfile"] = ":80 {\n    reverse_proxy /api/* api:8080\n}\n" },
                },
                new("api", "acme/api:1") { Inner = 8080 },
            ],
        },
        ["Redis Cluster with replicas"] = new("web > web")
        {
            Containers =
            [
                new("web", "acme/web:1")
                {
                    Port = 80,
                    Variables = new() { ["CACHE"] = "r0:6379,r1:6379,r2:6379" },
                },
                .. CreateClusterMembers("r", 6, "bitnami/redis-cluster:7", "REDIS_NODES", " "),
            ],
        },
        ["Elasticsearch by Bitnami's variables"] = new("web > web")
        {
            Containers =
            [
                new("web", "acme/web:1")
                {
                    Port = 80,
                    Variables = new() { ["SEARCH"] = "http://es0:9200,http://es1:9200,http://es2:9200" },
                },
                .. CreateClusterMembers("es", 3, "bitnami/elasticsearch:8", "ELASTICSEARCH_CLUSTER_HOSTS", ","),
            ],
        },
        ["three nodes that are one etcd"] = new("web > web")
        {
            Containers =
            [
                new("web", "acme/web:1")
                {
                    Port = 80,
                    Variables = new() { ["ETCD_URL"] = "http://e0:2379,http://e1:2379,http://e2:2379" },
                },
                .. CreateClusterMembers("e", 3, "quay.io/coreos/etcd:v3.5", "ETCD_INITIAL_CLUSTER", ","),
            ],
        },
        ["a replica of Redis without a sentinel"] = new("web > web", "redis > web")
        {
            Containers =
            [
                new("web", "acme/web:1")
                {
                    Port = 80,
                    Variables = new() { ["CACHE"] = "redis:6379" },
                },
                new("redis", "bitnami/redis:7") { Inner = 6379 },
                new("copy", "bitnami/redis:7")
                {
                    Inner = 6379,
                    Variables = new() { ["REDIS_MASTER_HOST"] = "redis" },
                },
            ],
        },
        ["a tool that carries the name of its store"] = new("web > web", "mongo-gate > web")
        {
            Containers =
            [
                new("web", "acme/web:1")
                {
                    Port = 80,
                    Variables = new() { ["GATE_URL"] = "http://mongo-gate:8080" },
                },
                new("mongo-gate", "acme/mongo-gate:1") { Inner = 8080 },
            ],
        },
        ["one database behind two services"] = new("db > web", "db > admin", "web > web", "admin > admin")
        {
            Containers =
            [
                new("web", "acme/web:1")
                {
                    Port = 80,
                    Variables = new() { ["ConnectionStrings__Main"] = "Host=db;Database=x" },
                },
                new("admin", "acme/admin:1")
                {
                    Port = 81,
                    Variables = new() { ["ConnectionStrings__Main"] = "Host=db;Database=x" },
                },
                new("db", "postgres:17") { Inner = 5432 },
            ],
        },
        ["two instances of a service, one of another"] = new("single > single")
        {
            Containers =
            [
                new("single", "acme/single:1") { Port = 80 },
                new("double", "acme/double:1") { Port = 81, Replicas = 2 },
            ],
        },
        ["classic or quorum queues are not told"] = new("web > web")
        {
            Containers =
            [
                new("web", "acme/web:1")
                {
                    Port = 80,
                    Variables = new() { ["BROKER"] = "amqp://mq0:5672,amqp://mq1:5672,amqp://mq2:5672" },
                },
                .. CreateClusterMembers("mq", 3, "rabbitmq:4", "RABBITMQ_CLUSTER_NODES", ","),
            ],
        },
    };

    [Theory]
    [MemberData(nameof(Systems))]
    public async Task Compose_and_Kubernetes_give_the_same_result(string system)
    {
        var twin = All[system];
        using var compose = new TemporaryFolder();
        using var kubernetes = new TemporaryFolder();
        twin.WriteCompose(compose);
        twin.WriteKubernetes(kubernetes);

        Assert.Equal(twin.Stops.Order(), await GetCertainImpactsAsync(compose));
        Assert.Equal(twin.Stops.Order(), await GetCertainImpactsAsync(kubernetes));
    }

    /// <summary>
    /// Returns each certain impact as "component > entry point". An entry point is identified by the part of its name that both
    /// formats share.
    /// </summary>
    private static async Task<string[]> GetCertainImpactsAsync(TemporaryFolder folder)
    {
        var assessment = await ScanPipeline.RunAsync(
            new ScanRequest
            {
                Folder = folder.Root,
                Root = folder.Root,
                Settings = SpofSettings.Default,
            },
            null,
            TestContext.Current.CancellationToken
        );
        var names = Assert.Single(assessment.System.Targets).EntryPoints.ToDictionary(e => e.Id, e => e.Name);
        var idsOnHost = assessment.Findings.SelectMany(f => f.Nodes).ToHashSet();
        return
        [
            .. assessment
                .Findings.Where(f =>
                    f.RuleId is "SPOF7001" or "SPOF7006" && (f.Level > FindingLevel.Note || idsOnHost.Contains(f.NodeId))
                )
                .SelectMany(f => f.Stops, (f, stopped) => $"{f.NodeName} > {names[stopped].Split(' ')[^1]}")
                .Distinct()
                .Order(),
        ];
    }

    private static IEnumerable<Container> CreateClusterMembers(
        string name,
        int count,
        string image,
        string variable,
        string separator
    )
    {
        var hosts = Enumerable.Range(0, count).Select(i => name + i).ToArray();
        var value = string.Join(
            separator,
            variable == "ETCD_INITIAL_CLUSTER" ? hosts.Select(h => $"{h}=http://{h}:2380") : hosts
        );
        return hosts.Select(h => new Container(h, image)
        {
            Inner = 1234,
            Variables = new() { [variable] = value },
        });
    }

    private sealed record TwinSystem(params string[] Stops)
    {
        public required Container[] Containers { get; init; }

        public void WriteCompose(TemporaryFolder folder)
        {
            var services = Containers.Select(c =>
            {
                foreach (var (name, text) in c.Files)
                {
                    folder.WithFile($"{c.Name}/{name}", text);
                }

                return $"""
                      {c.Name}:
                        image: {c.Image}
                        deploy: {"{"} replicas: {c.Replicas} {"}"}
                        ports: [{(c.Port is { } port ? $"\"{port}:{port}\"" : "")}]
                        volumes: [{(c.Files.Count > 0 ? $"\"./{c.Name}:{c.Folder}:ro\"" : "")}]
                        environment: {"{"} {string.Join(", ", c.Variables.Select(v => $"\"{v.Key}\": \"{v.Value}\""))} {"}"}
                    """;
            });
            folder.WithFile("docker-compose.yml", "services:\n" + string.Join('\n', services) + "\n");
        }

        public void WriteKubernetes(TemporaryFolder folder)
        {
            foreach (var c in Containers)
            {
                var files = string.Concat(c.Files.Select(f => $"  {f.Key}: |\n    {f.Value.ReplaceLineEndings("\n    ")}\n"));
                folder.WithFile(
                    c.Name + ".yaml",
                    $$"""
                    apiVersion: v1
                    kind: ConfigMap
                    metadata: { name: {{c.Name}} }
                    data:
                    {{(files.Length > 0 ? files : "  none: x\n")}}
                    ---
                    apiVersion: apps/v1
                    kind: Deployment
                    metadata: { name: {{c.Name}} }
                    spec:
                      replicas: {{c.Replicas}}
                      selector: { matchLabels: { app: {{c.Name}} } }
                      template:
                        metadata: { labels: { app: {{c.Name}} } }
                        spec:
                          containers:
                          - name: main
                            image: {{c.Image}}
                            ports: [ { containerPort: {{c.Port ?? c.Inner}} } ]
                            env: [{{string.Join(
                        ", ",
                        c.Variables.Select(v => $"{{ name: \"{v.Key}\", value: \"{v.Value}\" }}")
                    )}}]
                            volumeMounts: [{{(files.Length > 0 ? $"{{ name: files, mountPath: {c.Folder} }}" : "")}}]
                          volumes: [ { name: files, configMap: { name: {{c.Name}} } } ]
                    ---
                    apiVersion: v1
                    kind: Service
                    metadata: { name: {{c.Name}} }
                    spec: { type: {{(
                        c.Port is null ? "ClusterIP" : "LoadBalancer"
                    )}}, selector: { app: {{c.Name}} }, ports: [ { port: {{c.Port ?? c.Inner}} } ] }
                    """
                );
            }
        }
    }

    /// <param name="Name">The name of the service.</param>
    /// <param name="Image">The image of the service.</param>
    private sealed record Container(string Name, string Image)
    {
        public int Replicas { get; init; } = 1;

        /// <summary>The port that is exposed to external callers.</summary>
        public int? Port { get; init; }

        /// <summary>The port that other containers use.</summary>
        public int Inner { get; init; } = 8080;

        /// <summary>The path at which the container's files are mounted.</summary>
        public string Folder { get; init; } = "";

        public Dictionary<string, string> Files { get; init; } = [];

        public Dictionary<string, string> Variables { get; init; } = [];
    }
}
