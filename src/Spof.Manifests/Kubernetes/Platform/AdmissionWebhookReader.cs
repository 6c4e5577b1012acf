using Spof.Manifests.Proxies;
using Spof.Shared;

namespace Spof.Manifests.Kubernetes.Platform;

/// <summary>Finds the admission webhooks that the API server calls before it creates the pods of a workload.</summary>
/// <remarks>Source: Kubernetes documentation, "Dynamic Admission Control".</remarks>
internal sealed class AdmissionWebhookReader
{
    /// <summary>The number of webhooks that are read. Each one can add a dependency to every workload.</summary>
    private const int MaxWebhooks = 100;

    private readonly KubernetesObjectSet _objects;
    private readonly List<Webhook> _webhooks;

    /// <summary>The Services of the webhooks whose selection of pods is known, by namespace.</summary>
    private readonly ILookup<string, KubernetesObject> _knownServices;

    public AdmissionWebhookReader(KubernetesObjectSet objects, PodIndex pods)
    {
        _objects = objects;
        var namespaces = new NamespaceIndex(objects, pods.Namespaces);
        var all = objects
            .GetByKind("MutatingWebhookConfiguration")
            .Concat(objects.GetByKind("ValidatingWebhookConfiguration"))
            .SelectMany(owner => owner.Node["webhooks"]?.Items ?? [], (owner, node) => (Owner: owner, Node: node))
            .ToList();
        var declared = all.FindAll(webhook => AdmitsPods(webhook.Node));
        _knownServices = all.Take(MaxWebhooks)
            .Select(webhook => webhook.Node)
            .GroupBy(FindService)
            .Where(webhooks => webhooks.All(HasKnownSelection))
            .Select(webhooks => webhooks.Key)
            .OfType<KubernetesObject>()
            .ToLookup(service => service.Namespace);
        _webhooks = [.. declared.Take(MaxWebhooks).Select(w => ReadWebhook(w.Owner, w.Node, namespaces)).OfType<Webhook>()];
        Gaps =
        [
            .. declared
                .Skip(MaxWebhooks)
                .Take(1)
                .Select(w => new Gap(w.Node.At, $"Only {MaxWebhooks} admission webhooks are read.")),
        ];
    }

    public IReadOnlyList<Gap> Gaps { get; }

    public IEnumerable<PlatformDependency> FindDependencies(ParsedWorkload workload) =>
        from webhook in _webhooks
        where webhook.Namespaces?.Contains(workload.Declaration.Scope) != false
        where webhook.ObjectSelector is null || LabelSelector.Matches(webhook.ObjectSelector, workload.Labels)
        select MarkIfLabelsAreUnknown(webhook, workload.Declaration.Scope);

    /// <summary>Returns true if the workload serves webhooks, and the files show which pods require them.</summary>
    public bool ServesKnownWebhooks(ParsedWorkload workload) =>
        _knownServices[workload.Declaration.Scope]
            .Any(service =>
                service.Spec?["selector"]?.Entries is { Count: > 0 } selector
                && LabelSelector.MatchesMap(selector, workload.Labels)
            );

    private static bool AdmitsPods(YamlNode webhook) => (webhook["rules"]?.Items ?? []).Any(MatchesPodCreation);

    /// <summary>Returns false if a label that is added to a namespace outside the files may select its pods.</summary>
    private static bool HasKnownSelection(YamlNode webhook) =>
        !AdmitsPods(webhook) || !NamespaceIndex.UsesCustomLabels(webhook["namespaceSelector"]);

    private KubernetesObject? FindService(YamlNode webhook) =>
        webhook.Find("clientConfig", "service") is { } service
            ? _objects.Find("Service", service["namespace"]?.Text ?? "default", service["name"]?.Text ?? "")
            : null;

    private static bool MatchesPodCreation(YamlNode rule) =>
        rule["scope"]?.Text != "Cluster"
        && HasAnyItem(rule["operations"], "CREATE", "*")
        && HasAnyItem(rule["apiGroups"], "", "*")
        && HasAnyItem(rule["resources"], "pods", "*", "*/*");

    private static bool HasAnyItem(YamlNode? list, params string[] values) =>
        (list?.Items ?? []).Any(item => values.Contains(item.Text));

    private static Webhook? ReadWebhook(KubernetesObject owner, YamlNode node, NamespaceIndex namespaces)
    {
        if (ReadAddress(node["clientConfig"]) is not { } address)
        {
            return null;
        }

        var isBeta = owner.Node["apiVersion"]?.Text?.EndsWith("v1beta1", StringComparison.Ordinal) == true;
        var defaultPolicy = isBeta ? "Ignore" : "Fail";
        var policy = node["failurePolicy"]?.Text ?? defaultPolicy;
        var text = Redaction.RedactText($"admission webhook {node["name"]?.Text ?? owner.Name}, failurePolicy: {policy}");
        var evidence = new Evidence(EvidenceLayer.Manifest, (node["failurePolicy"] ?? node).At, text);
        var dependency = new PlatformDependency(PlatformMechanism.AdmissionWebhook, evidence)
        {
            Address = address,
            Scope = node.Find("clientConfig", "service", "namespace")?.Text ?? "default",
            FailsOpen = policy == "Ignore",
            UnknownReason = FindUnknownReason(node, policy),
        };
        var namespaceSelector = node["namespaceSelector"] as YamlMapping;
        return new Webhook(
            dependency,
            namespaceSelector is null ? null : [.. namespaces.FindMatching(namespaceSelector)],
            NamespaceIndex.UsesCustomLabels(namespaceSelector),
            node["objectSelector"] as YamlMapping
        );
    }

    private static string? FindUnknownReason(YamlNode webhook, string policy)
    {
        if (policy is not ("Fail" or "Ignore"))
        {
            return "the failurePolicy of the admission webhook is unknown";
        }

        return webhook["matchConditions"]?.Items is { Count: > 0 }
            ? "the matchConditions of the admission webhook are not evaluated"
            : null;
    }

    private static EndpointAddress? ReadAddress(YamlNode? client)
    {
        if (client?["service"] is not { } service)
        {
            return ProxyAddressParser.Parse(client?["url"]?.Text ?? "");
        }

        return ProxyAddressParser.Parse(service["name"]?.Text ?? "");
    }

    /// <summary>
    /// Marks a dependency that rests on the labels of a namespace that no file declares. The namespace of the webhook itself
    /// usually gets its exempting label during installation.
    /// </summary>
    private PlatformDependency MarkIfLabelsAreUnknown(Webhook webhook, string ns)
    {
        var dependency = webhook.Dependency;
        if (!webhook.UsesNamespaceLabels || _objects.Find("Namespace", "", ns) is not null)
        {
            return dependency;
        }

        return ns == dependency.Scope
            ? dependency with
            {
                UnknownReason = $"the labels of the namespace '{ns}' are not in the scanned files",
            }
            : dependency with
            {
                At = dependency.At.MarkAsGuess(),
            };
    }

    /// <param name="Dependency">The dependency of each pod that the webhook admits.</param>
    /// <param name="Namespaces">The selected namespaces; null for all.</param>
    /// <param name="UsesNamespaceLabels">True if the selection depends on more than the name of a namespace.</param>
    /// <param name="ObjectSelector">The selector for the labels of a pod; null for all pods.</param>
    private sealed record Webhook(
        PlatformDependency Dependency,
        HashSet<string>? Namespaces,
        bool UsesNamespaceLabels,
        YamlNode? ObjectSelector
    );
}
