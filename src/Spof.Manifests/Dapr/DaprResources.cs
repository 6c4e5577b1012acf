using Spof.Manifests.Proxies;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;
using Spof.Text;

namespace Spof.Manifests.Dapr;

/// <summary>Reads the components, subscriptions and resiliency policies that a Dapr sidecar loads.</summary>
/// <param name="documents">The Dapr resources, from a cluster or from files.</param>
/// <param name="resolve">Resolves a metadata item that references a secret or variable. Returns null if it is not found.</param>
internal sealed class DaprResources(IReadOnlyList<YamlNode> documents, Func<YamlNode, string?> resolve)
{
    public const string Group = "dapr.io";

    public static string[] Kinds { get; } = ["Component", "HTTPEndpoint", "Subscription", "Resiliency"];

    /// <summary>
    /// Loads resources from files. Secrets are resolved from the sidecar's variables, then from the other files.
    /// </summary>
    public static DaprResources InFiles(IEnumerable<string> paths, Func<string, string?> variable, ManifestReading reading)
    {
        var documents = paths
            .Distinct()
            .Where(path => FileNames.IsYaml(path) || FileNames.IsJson(path))
            .SelectMany(path => reading.Files.Open(path)?.Yaml.Documents ?? [])
            .ToLookup(document => document["apiVersion"]?.Text?.StartsWith(Group, StringComparison.Ordinal) == true);
        return new([.. documents[true]], ResolveSecret);

        string? ResolveSecret(YamlNode item)
        {
            if ((item["envRef"] ?? item.Find("secretKeyRef", "name"))?.Text is not { } name)
            {
                return null;
            }

            return variable(name)
                ?? documents[false]
                    .Select(secrets => (secrets[name] ?? secrets.Find(name.Split(':', '.')))?.Text)
                    .FirstOrDefault(text => text is not null);
        }
    }

    public DaprSidecar SidecarOf(string appId, Evidence at)
    {
        var own = documents
            .Where(d => !IsScoped(d) || d["scopes"]!.Items.Any(scope => scope.Text == appId))
            .ToLookup(d => d["kind"]?.Text);
        return new(Redaction.Text(appId), at)
        {
            Components = [.. own["Component"].Concat(own["HTTPEndpoint"]).Select(Component).DistinctBy(c => c.Name)],
            Subscriptions = [.. own["Subscription"].SelectMany(Subscriptions)],
            Policies = own["Resiliency"].SelectMany(Policies).DistinctBy(policy => policy.Key).ToImmutableDictionary(),
        };
    }

    private static bool IsScoped(YamlNode resource) => resource["scopes"]?.Items.Count > 0;

    private static string Shown(YamlNode? node) => Redaction.Text(node?.Text ?? "");

    private static Evidence At(YamlNode resource) =>
        new(EvidenceLayer.Manifest, resource["kind"]!.At, $"{resource["kind"]!.Text} {Shown(resource.Find("metadata", "name"))}");

    private static IEnumerable<DaprSubscription> Subscriptions(YamlNode resource) =>
        from route in (resource.Find("spec", "routes", "rules")?.Items ?? [])
            .Select(rule => rule["path"])
            .Append(resource.Find("spec", "route") ?? resource.Find("spec", "routes", "default"))
        where route is not null
        select new DaprSubscription(
            Shown(resource.Find("spec", "pubsubname")),
            Shown(resource.Find("spec", "topic")),
            Shown(route),
            At(resource)
        );

    private static IEnumerable<KeyValuePair<string, Resilience>> Policies(YamlNode resource) =>
        from kind in new[]
        {
            (Key: "apps", Defaults: new[] { "App", "" }),
            ("actors", ["Actor", ""]),
            ("components", ["ComponentOutbound", "Component", ""]),
        }
        from target in (resource.Find("spec", "targets", kind.Key)?.Entries ?? [])
            .Select(e => (Name: e.Key, Names: (YamlNode?)(e.Value["outbound"] ?? e.Value)))
            .Append((Name: "", Names: null))
        let policy = Policy(resource, target.Names, kind.Defaults)
        where policy is not { HasRetry: false, HasTimeout: false, HasCircuitBreaker: false }
        select KeyValuePair.Create($"{kind.Key}/{target.Name}", policy);

    /// <summary>
    /// Resolves each policy kind to the policy that a target names, or else to the most specific default. A retry policy without
    /// a maximum retries indefinitely.
    /// </summary>
    private static Resilience Policy(YamlNode resource, YamlNode? names, string[] defaults)
    {
        var retry = Find("retries", "retry", "Retry");
        var seconds = DurationText.Seconds(Find("timeouts", "timeout", "Timeout")?.Text);
        int? retries = 0;
        if (retry is not null)
        {
            retries = retry["maxRetries"]?.Integer is >= 0 and var maxRetries ? maxRetries : null;
        }
        return new()
        {
            HasRetry = retries != 0,
            Retries = retries,
            HasTimeout = seconds is not null,
            TimeoutSeconds = seconds,
            TotalSeconds = seconds * (retries + 1.0),
            HasCircuitBreaker = Find("circuitBreakers", "circuitBreaker", "CircuitBreaker") is not null,
            Evidence = [At(resource)],
        };

        YamlNode? Find(string list, string key, string sort) =>
            defaults
                .Select(scope => $"Default{scope}{sort}Policy")
                .Prepend(names?[key]?.Text ?? "")
                .Select(name => resource.Find("spec", "policies", list, name))
                .FirstOrDefault(found => found is not null);
    }

    private DaprComponent Component(YamlNode resource)
    {
        var (name, spec) = (Shown(resource.Find("metadata", "name")), resource["spec"]);
        var metadata = (spec?["metadata"]?.Items ?? [])
            .Select(item => SettingOf(Shown(item["name"]), item["value"], item))
            .Concat(spec?["baseUrl"] is { } url ? [SettingOf("baseUrl", url, url)] : []);
        return DaprComponents.Declare(
            name,
            Shown(spec?["type"]),
            [.. metadata],
            At(resource),
            spec?["ignoreErrors"]?.Boolean == true
        ) with
        {
            IsScoped = IsScoped(resource),
        };

        Setting SettingOf(string key, YamlNode? value, YamlNode item)
        {
            var setting = (value?.Text ?? resolve(item)) is { } text
                ? SettingFactory.Create(
                    key,
                    DaprComponents.AsInDotNet(text),
                    [],
                    isSecret: value is null,
                    isPartial: value is EvaluatedScalar { Unknown: not null }
                )
                : SettingFactory.Missing(
                    key,
                    $"'{key}' of the component '{name}' is a secret that is not in the scanned files",
                    []
                );
            return setting with
            {
                Evidence = [new(EvidenceLayer.Manifest, (value ?? item).At, $"{name}: {key} = {setting.Display}")],
            };
        }
    }
}
