using Spof.Manifests.Proxies;

namespace Spof.Manifests.Kubernetes.Platform;

/// <summary>Finds the external authorizers that Istio's CUSTOM authorization policies put in front of workloads and gateways.</summary>
/// <remarks>Source: Istio documentation, "External Authorization" and "Global Mesh Options".</remarks>
internal sealed class IstioAuthorizerReader
{
    /// <summary>The namespace whose policies apply to the whole mesh.</summary>
    private const string RootNamespace = "istio-system";

    /// <summary>The number of policies that are read. Each one can add a dependency to every workload.</summary>
    private const int MaxPolicies = 200;

    private const string PartialReason = "the authorization policy applies only to some requests";

    private readonly KubernetesObjectSet _objects;
    private readonly List<(KubernetesObject Source, PlatformDependency Dependency)> _policies = [];

    public IstioAuthorizerReader(KubernetesObjectSet objects)
    {
        _objects = objects;
        var policies = objects.GetByKind("AuthorizationPolicy").Where(IsEnforcedCustomPolicy).ToList();
        var providers =
            policies.Count == 0 ? [] : GetMeshConfigs().SelectMany(c => c?["extensionProviders"]?.Items ?? []).ToList();
        foreach (var policy in policies.Take(MaxPolicies))
        {
            ReadPolicy(policy, providers);
        }

        Gaps.AddRange(
            policies.Skip(MaxPolicies).Take(1).Select(p => new Gap(p.At, $"Only {MaxPolicies} authorization policies are read."))
        );
        Gaps.AddRange(
            objects
                .GetByKind("IstioOperator")
                .Select(o => new Gap(o.At, "Only the extension providers of an IstioOperator are read."))
        );
    }

    public List<Gap> Gaps { get; } = [];

    public IEnumerable<PlatformDependency> FindDependencies(ParsedWorkload workload) =>
        from policy in _policies
        where workload.Labels?["sidecar.istio.io/inject"]?.Text != "false"
        where Selects(policy.Source, workload.Declaration.Scope, workload.Labels)
        select policy.Dependency with
        {
            UnknownReason = GetRules(policy.Source).Any(r => Covers(r, route: null)) ? null : PartialReason,
        };

    /// <summary>Returns the authorizers of the gateways that serve a route.</summary>
    public IEnumerable<PlatformDependency> FindDependencies(RouteDeclaration route, KubernetesObject owner) =>
        from policy in _policies
        where route.IsPublic && SelectsGatewayOf(policy.Source, owner)
        let rules = GetRules(policy.Source).Where(rule => MayMatch(rule, route)).ToList()
        where rules.Count > 0
        select policy.Dependency with
        {
            UnknownReason = rules.Exists(rule => Covers(rule, route)) ? null : PartialReason,
        };

    private static bool IsEnforcedCustomPolicy(KubernetesObject policy) =>
        policy.Spec?["action"]?.Text == "CUSTOM"
        && policy.GetAnnotation("istio.io/dry-run") != "true"
        && GetRules(policy).Count > 0;

    private static IReadOnlyList<YamlNode> GetRules(KubernetesObject policy) => policy.Spec?["rules"]?.Items ?? [];

    private IEnumerable<YamlNode?> GetMeshConfigs()
    {
        var inConfigMaps =
            from map in _objects.GetByKind("ConfigMap")
            let text = map.Node.Find("data", "mesh")?.Text
            where text is not null
            from document in YamlReader.Read(map.At.Path, text).Documents
            select document;
        return _objects.GetByKind("IstioOperator").Select(o => o.Spec?["meshConfig"]).Concat(inConfigMaps);
    }

    private void ReadPolicy(KubernetesObject policy, List<YamlNode> providers)
    {
        var name = policy.Spec!.Find("provider", "name")?.Text;
        var provider = providers.Find(p => p["name"]?.Text == name);
        var settings = provider?["envoyExtAuthzHttp"] ?? provider?["envoyExtAuthzGrpc"];

        // The service has the form [namespace/]host.
        if (ProxyAddressParser.Parse(settings?["service"]?.Text?.Split('/')[^1] ?? "") is not { } address)
        {
            Gaps.Add(
                new Gap(
                    policy.At,
                    $"AuthorizationPolicy '{policy.Name}' uses an external authorizer that is not in the scanned files.",
                    GapKind.Note
                )
            );
            return;
        }

        var dependency = new PlatformDependency(PlatformMechanism.ExternalAuthorizer, policy.ToEvidence())
        {
            Address = address,
            Scope = policy.Namespace,
            FailsOpen = settings!["failOpen"]?.BooleanValue == true,
        };
        _policies.Add((policy, dependency));
    }

    private static bool Selects(KubernetesObject policy, string ns, YamlNode? labels) =>
        (policy.Namespace == ns || policy.Namespace == RootNamespace)
        && !PolicyTargets.GetReferences(policy).Any()
        && (policy.Spec!["selector"] is not YamlMapping selector || LabelSelector.Matches(selector, labels));

    private bool SelectsGatewayOf(KubernetesObject policy, KubernetesObject route)
    {
        if (route.Kind != "VirtualService")
        {
            return PolicyTargets.TargetsGatewayOf(policy, route);
        }

        // The pods of the gateway are usually not declared, so the policy is compared with the selector of the Gateway.
        var gateways = (route.Spec?["gateways"]?.Items ?? []).Select(name => FindGateway(name.Text ?? "", route.Namespace));
        return policy.Spec!["selector"] is not null && gateways.OfType<KubernetesObject>().Any(g => IsSameGateway(policy, g));
    }

    private static bool IsSameGateway(KubernetesObject policy, KubernetesObject gateway)
    {
        var selector = policy.Spec!["selector"]!;
        var selectsDefaultGateway =
            selector.Find("matchLabels", "app")?.Text == "istio-ingressgateway"
            && gateway.Spec?.Find("selector", "istio")?.Text == "ingressgateway";
        return selectsDefaultGateway || LabelSelector.Matches(selector, gateway.Spec?["selector"]);
    }

    private KubernetesObject? FindGateway(string reference, string ns) =>
        reference.Split('/') is [var otherNamespace, var name]
            ? _objects.Find("Gateway", otherNamespace, name)
            : _objects.Find("Gateway", ns, reference);

    private static bool MayMatch(YamlNode rule, RouteDeclaration route) =>
        GetOperations(rule).Any(operation => MayMatchHost(operation, route.Host) && !ExcludesPath(operation, route.Path ?? "/"));

    private static bool MayMatchHost(YamlNode? operation, string? host) =>
        host is null || (MatchesOrIsAbsent(operation?["hosts"], host) && !Matches(operation?["notHosts"], host));

    /// <summary>Returns true if an operation excludes a path and everything below it.</summary>
    private static bool ExcludesPath(YamlNode? operation, string path) =>
        Matches(operation?["notPaths"], path) && Matches(operation?["notPaths"], path.TrimEnd('/') + "/*");

    /// <summary>Returns true if a rule applies to all requests, apart from exceptions such as a health check path.</summary>
    private static bool Covers(YamlNode rule, RouteDeclaration? route) =>
        rule["when"] is null && rule["from"] is null && GetOperations(rule).Any(operation => CoversOperation(operation, route));

    private static bool CoversOperation(YamlNode? operation, RouteDeclaration? route) =>
        operation?["methods"] is null
        && (route is null || MatchesOrIsAbsent(operation?["hosts"], route.Host ?? ""))
        && MatchesOrIsAbsent(operation?["paths"], (route?.Path ?? "").TrimEnd('/') + "/*");

    private static IEnumerable<YamlNode?> GetOperations(YamlNode rule) =>
        (rule["to"]?.Items ?? []).Select(to => to["operation"]).DefaultIfEmpty();

    private static bool MatchesOrIsAbsent(YamlNode? patterns, string value) => patterns is null || Matches(patterns, value);

    private static bool Matches(YamlNode? patterns, string value) =>
        (patterns?.Items ?? []).Any(pattern =>
            pattern.Text switch
            {
                [.. var prefix, '*'] => value.StartsWith(prefix, StringComparison.OrdinalIgnoreCase),
                ['*', .. var suffix] => value.EndsWith(suffix, StringComparison.OrdinalIgnoreCase),
                var exact => value.Equals(exact, StringComparison.OrdinalIgnoreCase),
            }
        );
}
