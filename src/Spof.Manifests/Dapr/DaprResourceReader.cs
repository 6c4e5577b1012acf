using Spof.Manifests.Proxies;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;
using Spof.Shared;

namespace Spof.Manifests.Dapr;

/// <summary>Reads the components, subscriptions and resiliency policies that a Dapr sidecar loads.</summary>
/// <param name="documents">The Dapr resources, from a cluster or from files.</param>
/// <param name="resolveReference">Returns the value of the secret or variable that a metadata item references, or null.</param>
internal sealed class DaprResourceReader(IReadOnlyList<YamlNode> documents, Func<YamlNode, string?> resolveReference)
{
    public const string ApiGroup = "dapr.io";

    public static string[] ResourceKinds { get; } = ["Component", "HTTPEndpoint", "Subscription", "Resiliency"];

    /// <summary>
    /// Loads resources from files. Secrets are resolved from the sidecar's variables, then from the other files.
    /// </summary>
    public static DaprResourceReader FromFiles(
        IEnumerable<string> paths,
        Func<string, string?> getVariable,
        ManifestScanContext scanContext
    )
    {
        var documents = paths
            .Distinct()
            .Where(path => ManifestFileExtensions.IsYaml(path) || ManifestFileExtensions.IsJson(path))
            .SelectMany(path => scanContext.Files.Open(path)?.Yaml.Documents ?? [])
            .ToLookup(document => document["apiVersion"]?.Text?.StartsWith(ApiGroup, StringComparison.Ordinal) == true);
        var daprResources = documents[true];
        var secretFiles = documents[false];
        return new([.. daprResources], ResolveSecret);

        string? ResolveSecret(YamlNode item)
        {
            if ((item["envRef"] ?? item.Find("secretKeyRef", "name"))?.Text is not { } name)
            {
                return null;
            }

            return getVariable(name)
                ?? secretFiles
                    .Select(secrets => (secrets[name] ?? secrets.Find(name.Split(':', '.')))?.Text)
                    .FirstOrDefault(text => text is not null);
        }
    }

    public DaprSidecar CreateSidecar(string appId, Evidence evidence)
    {
        var resourcesByKind = documents
            .Where(d => !IsScoped(d) || d["scopes"]!.Items.Any(scope => scope.Text == appId))
            .ToLookup(d => d["kind"]?.Text);
        return new(Redaction.RedactText(appId), evidence)
        {
            Components =
            [
                .. resourcesByKind["Component"]
                    .Concat(resourcesByKind["HTTPEndpoint"])
                    .Select(ReadComponent)
                    .DistinctBy(c => c.Name),
            ],
            Subscriptions = [.. resourcesByKind["Subscription"].SelectMany(ReadSubscriptions)],
            Policies = resourcesByKind["Resiliency"]
                .SelectMany(ReadPolicies)
                .DistinctBy(policy => policy.Key)
                .ToImmutableDictionary(),
        };
    }

    private static bool IsScoped(YamlNode resource) => resource["scopes"]?.Items.Count > 0;

    private static string GetRedactedText(YamlNode? node) => Redaction.RedactText(node?.Text ?? "");

    private static Evidence CreateEvidence(YamlNode resource) =>
        new(
            EvidenceLayer.Manifest,
            resource["kind"]!.At,
            $"{resource["kind"]!.Text} {GetRedactedText(resource.Find("metadata", "name"))}"
        );

    private static IEnumerable<DaprSubscription> ReadSubscriptions(YamlNode resource)
    {
        var rules = resource.Find("spec", "routes", "rules")?.Items ?? [];
        var defaultRoute = resource.Find("spec", "route") ?? resource.Find("spec", "routes", "default");
        var routes = rules.Select(rule => rule["path"]).Append(defaultRoute).OfType<YamlNode>();
        return routes.Select(route => new DaprSubscription(
            GetRedactedText(resource.Find("spec", "pubsubname")),
            GetRedactedText(resource.Find("spec", "topic")),
            GetRedactedText(route),
            CreateEvidence(resource)
        ));
    }

    private static IEnumerable<KeyValuePair<string, Resilience>> ReadPolicies(YamlNode resource)
    {
        // Defaults lists the scopes in Dapr's default policy names, most specific first: "App" stands for names such as
        // DefaultAppRetryPolicy, and "" for names such as DefaultRetryPolicy.
        (string Key, string[] Defaults)[] targetKinds =
        [
            ("apps", ["App", ""]),
            ("actors", ["Actor", ""]),
            ("components", ["ComponentOutbound", "Component", ""]),
        ];
        foreach (var (kind, defaults) in targetKinds)
        {
            var entries = resource.Find("spec", "targets", kind)?.Entries ?? [];
            var namedTargets = entries.Select(entry =>
                (Name: entry.Key, PolicyNames: (YamlNode?)(entry.Value["outbound"] ?? entry.Value))
            );

            // The extra target with the empty name holds the default policies, for the targets that are not listed.
            foreach (var (name, policyNames) in namedTargets.Append((Name: "", PolicyNames: null)))
            {
                var policy = ResolveResilience(resource, policyNames, defaults);
                if (policy is not { HasRetry: false, HasTimeout: false, HasCircuitBreaker: false })
                {
                    yield return KeyValuePair.Create($"{kind}/{name}", policy);
                }
            }
        }
    }

    /// <summary>
    /// Resolves each policy kind to the policy that a target names, or else to the most specific default. A retry policy without
    /// a maximum retries indefinitely.
    /// </summary>
    private static Resilience ResolveResilience(YamlNode resource, YamlNode? policyNames, string[] defaultScopes)
    {
        var retry = FindPolicy("retries", "retry", "Retry");
        var seconds = ProxyDurationParser.ParseSeconds(FindPolicy("timeouts", "timeout", "Timeout")?.Text);
        int? retries = 0;
        if (retry is not null)
        {
            retries = retry["maxRetries"]?.IntegerValue is >= 0 and var maxRetries ? maxRetries : null;
        }
        return new()
        {
            HasRetry = retries != 0,
            Retries = retries,
            HasTimeout = seconds is not null,
            TimeoutSeconds = seconds,
            TotalSeconds = seconds * (retries + 1.0),
            HasCircuitBreaker = FindPolicy("circuitBreakers", "circuitBreaker", "CircuitBreaker") is not null,
            Evidence = [CreateEvidence(resource)],
        };

        YamlNode? FindPolicy(string section, string key, string policyKind) =>
            defaultScopes
                .Select(scope => $"Default{scope}{policyKind}Policy")
                .Prepend(policyNames?[key]?.Text ?? "")
                .Select(name => resource.Find("spec", "policies", section, name))
                .FirstOrDefault(found => found is not null);
    }

    private DaprComponent ReadComponent(YamlNode resource)
    {
        var name = GetRedactedText(resource.Find("metadata", "name"));
        var spec = resource["spec"];
        var items = spec?["metadata"]?.Items ?? [];
        var metadata = items.Select(item => CreateSetting(name, GetRedactedText(item["name"]), item["value"], item));
        if (spec?["baseUrl"] is { } url)
        {
            metadata = metadata.Append(CreateSetting(name, "baseUrl", url, url));
        }

        var component = DaprComponentFactory.Create(
            name,
            GetRedactedText(spec?["type"]),
            [.. metadata],
            CreateEvidence(resource),
            ignoresErrors: spec?["ignoreErrors"]?.BooleanValue == true
        );
        return component with { IsScoped = IsScoped(resource) };
    }

    private Setting CreateSetting(string componentName, string key, YamlNode? value, YamlNode item)
    {
        var text = value?.Text ?? resolveReference(item);
        Setting setting;
        if (text is null)
        {
            var reason = $"'{key}' of the component '{componentName}' is a secret that is not in the scanned files";
            setting = SettingFactory.CreateUnknown(key, reason, evidence: []);
        }
        else
        {
            setting = SettingFactory.Create(
                key,
                DaprComponentFactory.ToDotNetAddress(text),
                evidence: [],
                isSecret: value is null,
                isPartial: value is EvaluatedScalar { Unknown: not null }
            );
        }

        var evidence = new Evidence(EvidenceLayer.Manifest, (value ?? item).At, $"{componentName}: {key} = {setting.Display}");
        return setting with { Evidence = [evidence] };
    }
}
