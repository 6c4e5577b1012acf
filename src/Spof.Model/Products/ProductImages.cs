using System.Buffers;

namespace Spof.Model;

/// <summary>
/// Recognizes the container images of common off-the-shelf products, such as databases and proxies. An image whose name only
/// mentions a product, such as <c>backup-postgres</c>, is not recognized as that product.
/// </summary>
internal static class ProductImages
{
    public const string AdminInterface = "admin interface";
    public const string BuildTool = "build or test tool";
    public const string Dashboard = "dashboard";
    public const string LogServer = "log server";
    public const string MetricsExporter = "metrics exporter";
    public const string MetricsServer = "metrics server";
    public const string TelemetryCollector = "telemetry collector";
    public const string TestMailServer = "test mail server";

    /// <summary>The technology of a server that is known only as the issuer of a program's tokens.</summary>
    public const string TokenIssuer = "OpenID Connect";
    public const string TraceServer = "trace server";

    private static readonly ProductImage[] Products = EmbeddedTable.Read(
        "product-images.json",
        ProductTables.Default.ProductImageArray
    );

    private static readonly SearchValues<string> ProductNameSearchValues = SearchValues.Create(
        Array.ConvertAll(Products, p => p.Name),
        StringComparison.Ordinal
    );

    /// <summary>
    /// Words that denote an edition of the same product, as in <c>redis-cluster</c> or <c>postgres-16-alpine</c>.
    /// </summary>
    private static readonly HashSet<string> EditionWords = new(StringComparer.OrdinalIgnoreCase)
    {
        "server",
        "node",
        "cluster",
        "ha",
        "repmgr",
        "replica",
        "replicaset",
        "sharded",
        "sentinel",
        "master",
        "slave",
        "primary",
        "secondary",
        "standby",
        "db",
        "database",
        "cache",
        "broker",
        "stack",
        "community",
        "enterprise",
        "official",
        "oss",
        "ce",
        "ee",
        "edge",
        "native",
        "management",
        "custom",
        "alpine",
        "debian",
        "ubuntu",
        "ubi",
        "ubi8",
        "ubi9",
        "slim",
        "rootless",
        "nonroot",
        "unprivileged",
        "distroless",
        "fips",
        "docker",
        "k8s",
        "kubernetes",
        "linux",
        "amd64",
        "arm64",
        "arm64v8",
        "prod",
        "production",
        "dev",
        "staging",
        "local",
    };

    /// <summary>Additional edition words that apply only to proxies.</summary>
    private static readonly HashSet<string> ProxyEditionWords = new(StringComparer.OrdinalIgnoreCase)
    {
        "ingress",
        "controller",
        "proxy",
        "gateway",
        "router",
        "lb",
        "balancer",
        "loadbalancer",
        "web",
    };

    /// <summary>Additional edition words for the components of log, trace and metrics servers.</summary>
    private static readonly HashSet<string> TelemetryEditionWords = new(StringComparer.OrdinalIgnoreCase)
    {
        "agent",
        "collector",
        "query",
        "ingester",
        "daemonset",
        "contrib",
        "config",
        "reloader",
        "adapter",
        "pushgateway",
        "aggregator",
        "forwarder",
        "all",
        "in",
        "one",
    };

    /// <summary>
    /// Maps suffixes that identify an operations tool for a store, as in <c>redis-exporter</c>, to a technology.
    /// </summary>
    private static readonly Dictionary<string, string> ToolTechnologiesBySuffix = new(StringComparer.OrdinalIgnoreCase)
    {
        ["exporter"] = MetricsExporter,
        ["commander"] = AdminInterface,
        ["express"] = AdminInterface,
        ["insight"] = AdminInterface,
        ["ui"] = AdminInterface,
    };

    /// <summary>Prefixes that identify a utility for a product, as in <c>backup-postgres</c> or <c>wait-for-mysql</c>.</summary>
    private static readonly HashSet<string> UtilityPrefixWords = new(StringComparer.OrdinalIgnoreCase)
    {
        "backup",
        "restore",
        "wait",
        "for",
        "to",
        "from",
        "connect",
        "sync",
        "migrate",
        "seed",
        "init",
        "test",
        "mock",
    };

    /// <summary>The registry accounts that publish official product images.</summary>
    private static readonly HashSet<string> OfficialPublishers = new(StringComparer.OrdinalIgnoreCase)
    {
        "library",
        "bitnami",
        "bitnamilegacy",
        "bitnamisecure",
        "confluentinc",
        "hashicorp",
        "datalust",
        "grafana",
        "prom",
        "envoyproxy",
        "elasticsearch",
        "opensearchproject",
        "apache",
        "valkey",
        "minio",
        "keycloak",
        "microsoft",
    };

    /// <summary>
    /// Returns the kind and technology of the product in an image; null if it is none of the <see cref="Products"/>. The product
    /// name may be followed only by edition words, such as <c>cluster</c> or <c>alpine</c>. So <c>shop-redis</c> and
    /// <c>redis-cluster</c> are Redis, but <c>redis-gateway</c> is not.
    /// </summary>
    public static (ComponentKind Kind, string Technology)? FindProductByImage(string image)
    {
        var name = ImageName.GetDistinctiveName(image).Replace('_', '-');
        var lower = name.ToLowerInvariant();
        var candidates = lower.AsSpan().ContainsAny(ProductNameSearchValues) ? Products : [];
        foreach (var (product, kind, technology) in candidates)
        {
            if (
                !lower.Contains(product, StringComparison.Ordinal)
                || FindWordsAroundProduct(name, product) is not var (before, after)
            )
            {
                continue;
            }

            if (after is [.., var last] && kind.IsStore() && ToolTechnologiesBySuffix.TryGetValue(last, out var tool))
            {
                return (ComponentKind.Workload, tool);
            }

            if (!before.Any(UtilityPrefixWords.Contains) && after.All(w => IsEditionWord(w, kind)))
            {
                return (kind, technology);
            }
        }

        return null;
    }

    /// <summary>Returns the product whose clients a fork or distribution serves, or else the product itself.</summary>
    public static string? GetProtocolProduct(string? technology) =>
        technology switch
        {
            "PostgreSQL (Patroni)" => "PostgreSQL",
            "MariaDB" => "MySQL",
            "Valkey" or "Garnet" or "Dragonfly" or "KeyDB" => "Redis",
            "LavinMQ" => "RabbitMQ",
            "Redpanda" => "Kafka",
            "ScyllaDB" => "Cassandra",
            _ => technology,
        };

    /// <summary>Returns the kind and technology of the product with exactly this name, such as <c>mongodb</c>; or null.</summary>
    public static (ComponentKind Kind, string Technology)? FindProductByName(string name)
    {
        var (product, kind, technology) = Array.Find(Products, p => p.Name.Equals(name, StringComparison.OrdinalIgnoreCase));
        return product is null ? null : (kind, technology);
    }

    /// <summary>Returns whether an image is an official product image, and therefore not one of the user's programs.</summary>
    public static bool IsOfficialImage(string image)
    {
        var repository = ImageName.GetRepository(image);
        var slash = repository.IndexOf('/', StringComparison.Ordinal);
        return slash < 0
            ? FindProductByName(repository) is not null
            : OfficialPublishers.Contains(repository[..slash]) && FindProductByImage(image) is not null;
    }

    private static bool IsEditionWord(string word, ComponentKind kind) =>
        EditionWords.Contains(word)
        || char.IsAsciiDigit(word[0])
        || FindProductByName(word) is not null
        || kind switch
        {
            ComponentKind.Gateway or ComponentKind.LoadBalancer => ProxyEditionWords.Contains(word),
            ComponentKind.Workload => TelemetryEditionWords.Contains(word),
            _ => false,
        };

    /// <summary>Returns the words before and after a product name; null if the name does not contain it as whole words.</summary>
    private static (string[] Before, string[] After)? FindWordsAroundProduct(string name, string product)
    {
        for (
            var index = name.IndexOf(product, StringComparison.OrdinalIgnoreCase);
            index >= 0;
            index = name.IndexOf(product, index + 1, StringComparison.OrdinalIgnoreCase)
        )
        {
            var end = index + product.Length;
            var startsAtWordBoundary = index == 0 || !char.IsLetterOrDigit(name[index - 1]);
            var endsAtWordBoundary = end == name.Length || !char.IsLetterOrDigit(name[end]);
            if (startsAtWordBoundary && endsAtWordBoundary)
            {
                return (SplitIntoWords(name[..index]), SplitIntoWords(name[end..]));
            }
        }

        return null;

        static string[] SplitIntoWords(string text) => text.Split(['-', '.', '/'], StringSplitOptions.RemoveEmptyEntries);
    }
}
