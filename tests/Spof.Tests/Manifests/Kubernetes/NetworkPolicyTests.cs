using Spof.Model;

namespace Spof.Manifests.Tests.Kubernetes;

public sealed class NetworkPolicyTests
{
    private static readonly string[] Shop =
    [
        CreateWorkload("web"),
        CreateWorkload("orders"),
        CreateWorkload("orders-db"),
        CreateWorkload("mail", "post"),
    ];

    [Fact]
    public void An_ingress_rule_defines_the_callers_of_the_selected_pods()
    {
        var traffic = Assert.Single(
            ReadTraffic(
                CreatePolicy(
                    "orders",
                    """
                      ingress:
                      - from:
                        - podSelector: { matchLabels: { app: web } }
                        ports: [ { port: 80 } ]
                    """
                )
            )
        );

        Assert.Equal(("k8s:shop/Deployment/web", "k8s:shop/Deployment/orders"), (traffic.FromWorkloadId, traffic.ToWorkloadId));
        Assert.Equal("NetworkPolicy p lets web call orders", traffic.At.Text);
        Assert.Equal(("4.yaml", 8), (traffic.At.At.Path, traffic.At.At.Line));
    }

    [Fact]
    public void An_egress_rule_defines_the_destinations_of_the_selected_pods() =>
        Assert.Equal(
            ["web>orders"],
            ReadTrafficPairs(CreatePolicy("web", "  egress: [ { to: [ { podSelector: { matchLabels: { app: orders } } } ] } ]"))
        );

    [Fact]
    public void A_call_that_is_allowed_at_both_ends_is_recorded_once() =>
        Assert.Equal(
            ["web>orders"],
            ReadTrafficPairs(
                CreatePolicy("web", "  egress: [ { to: [ { podSelector: { matchLabels: { app: orders } } } ] } ]"),
                CreatePolicy("orders", "  ingress: [ { from: [ { podSelector: { matchLabels: { app: web } } } ] } ]")
                    .Replace("name: p", "name: q", StringComparison.Ordinal)
            )
        );

    [Fact]
    public void Each_peer_and_each_value_of_a_selector_counts() =>
        Assert.Equal(
            ["orders>orders-db", "web>orders-db"],
            ReadTrafficPairs(
                CreatePolicy(
                    "orders-db",
                    "  ingress: [ { from: [ { podSelector: { matchExpressions: [ { key: app, operator: In, values: [ web, orders ] } ] } } ] } ]"
                )
            )
        );

    [Theory]
    [InlineData("  ingress: [ { } ]")]
    [InlineData("  ingress: [ { ports: [ { port: 80 } ] } ]")]
    [InlineData("  ingress: [ { from: [ ] } ]")]
    [InlineData("  ingress: [ { from: [ { podSelector: { } } ] } ]")]
    [InlineData("  ingress: [ { from: [ { podSelector: { matchLabels: } } ] } ]")]
    [InlineData("  ingress: [ { from: [ { namespaceSelector: { } } ] } ]")]
    [InlineData("  ingress: [ { from: [ { podSelector: { }, namespaceSelector: { } } ] } ]")]
    [InlineData(
        "  ingress: [ { from: [ { podSelector: { matchExpressions: [ { key: app, operator: NotIn, values: [ mail ] } ] } } ] } ]"
    )]
    [InlineData("  ingress: [ { from: [ { podSelector: { matchExpressions: [ { key: app, operator: Exists } ] } } ] } ]")]
    [InlineData("  ingress: [ { from: [ { ipBlock: { cidr: 10.0.0.0/8 } } ] } ]")]
    [InlineData("  policyTypes: [ Ingress ]")]
    public void A_policy_that_allows_everything_or_nothing_implies_no_call(string rules) =>
        Assert.Empty(ReadTrafficPairs(CreatePolicy("orders", rules)));

    [Theory]
    [InlineData("{ }")]
    [InlineData("{ matchLabels: }")]
    [InlineData("{ matchExpressions: [ { key: app, operator: DoesNotExist } ] }")]
    public void A_policy_that_selects_every_pod_implies_no_call(string selector)
    {
        var model = Read(
            CreatePolicy("orders", "  ingress: [ { from: [ { podSelector: { matchLabels: { app: web } } } ] } ]")
                .Replace("{ matchLabels: { app: orders } }", selector, StringComparison.Ordinal)
        );

        Assert.Empty(Assert.Single(model.Targets).AllowedTraffic);
        Assert.Empty(model.Gaps);
    }

    [Theory]
    [InlineData("Ingress", 0)]
    [InlineData("Egress", 1)]
    public void A_direction_outside_the_policy_types_is_ignored(string type, int expected) =>
        Assert.Equal(
            expected,
            ReadTrafficPairs(
                CreatePolicy(
                    "web",
                    $"  policyTypes: [ {type} ]\n  egress: [ {"{"} to: [ {"{"} podSelector: {"{"} matchLabels: {"{"} app: orders {"}"} {"}"} {"}"} ] {"}"} ]"
                )
            ).Length
        );

    [Fact]
    public void Traffic_between_pods_of_one_workload_is_not_a_dependency() =>
        Assert.Empty(
            ReadTrafficPairs(
                CreatePolicy("orders", "  ingress: [ { from: [ { podSelector: { matchLabels: { app: orders } } } ] } ]")
            )
        );

    [Fact]
    public void Pods_with_the_same_labels_in_another_namespace_are_not_selected() =>
        Assert.Empty(
            ReadTrafficPairs(
                CreatePolicy("orders", "  ingress: [ { from: [ { podSelector: { matchLabels: { app: mail } } } ] } ]")
            )
        );

    [Theory]
    [InlineData("{ matchLabels: { kubernetes.io/metadata.name: post } }")]
    [InlineData("{ matchLabels: { team: letters } }")]
    [InlineData("{ }")]
    public void Pods_in_another_namespace_are_selected_by_the_known_namespace_labels(string space) =>
        Assert.Equal(
            ["mail>orders"],
            ReadTrafficPairs(
                "apiVersion: v1\nkind: Namespace\nmetadata: { name: post, labels: { team: letters } }",
                CreatePolicy(
                        "orders",
                        "  ingress: [ { from: [ { namespaceSelector: SPACE, podSelector: { matchLabels: { app: mail } } } ] } ]"
                    )
                    .Replace("SPACE", space, StringComparison.Ordinal)
            )
        );

    [Theory]
    [InlineData("{ matchLabels: { team: letters } }")]
    [InlineData("{ matchLabels: { kubernetes.io/metadata.name: shop } }")]
    public void Undeclared_namespace_labels_are_not_guessed(string space)
    {
        var model = Read(
            CreatePolicy(
                    "orders",
                    "  ingress: [ { from: [ { namespaceSelector: SPACE, podSelector: { matchLabels: { app: mail } } } ] } ]"
                )
                .Replace("SPACE", space, StringComparison.Ordinal)
        );

        Assert.Empty(Assert.Single(model.Targets).AllowedTraffic);
        Assert.Empty(model.Gaps);
    }

    [Theory]
    [InlineData("post", "mail>orders")]
    [InlineData("shop", null)]
    public void A_namespace_selector_resolves_to_the_only_workload_of_the_namespace(string ns, string? expected) =>
        Assert.Equal(
            expected,
            ReadTrafficPairs(
                    CreatePolicy(
                            "orders",
                            "  ingress: [ { from: [ { namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: NS } } } ] } ]"
                        )
                        .Replace("NS", ns, StringComparison.Ordinal)
                )
                .SingleOrDefault()
        );

    [Fact]
    public void Pods_that_an_operator_creates_resolve_to_their_custom_resource() =>
        Assert.Equal(
            ["orders>ledger"],
            ReadTrafficPairs(
                "apiVersion: postgresql.cnpg.io/v1\nkind: Cluster\nmetadata: { name: ledger, namespace: shop }\nspec: { instances: 3 }",
                CreatePolicy("orders", "  egress: [ { to: [ { podSelector: { matchLabels: { cnpg.io/cluster: ledger } } } ] } ]")
            )
        );

    [Theory]
    [InlineData("order", "web", 5)]
    [InlineData("orders", "wep", 7)]
    public void A_policy_that_selects_missing_pods_is_reported(string subject, string peer, int line)
    {
        var model = Read(
            CreatePolicy(
                subject,
                $"  ingress:\n  - from: [ {"{"} podSelector: {"{"} matchLabels: {"{"} app: {peer} {"}"} {"}"} {"}"} ]"
            )
        );

        Assert.Empty(Assert.Single(model.Targets).AllowedTraffic);
        var gap = Assert.Single(model.Gaps);
        Assert.Equal("NetworkPolicy 'p' selects pods that match no workload in the scanned files.", gap.Reason);
        Assert.Equal(line, gap.At.Line);
    }

    [Fact]
    public void A_vendor_specific_policy_is_reported_as_not_read()
    {
        var model = Read(
            CreatePolicy("orders", "  ingress: [ { from: [ { podSelector: { matchLabels: { app: web } } } ] } ]")
                .Replace("networking.k8s.io/v1", "crd.projectcalico.org/v1", StringComparison.Ordinal)
        );

        Assert.Empty(Assert.Single(model.Targets).AllowedTraffic);
        Assert.Contains("crd.projectcalico.org/v1 NetworkPolicy", Assert.Single(model.Gaps).Reason, StringComparison.Ordinal);
    }

    private static string CreateWorkload(string name, string ns = "shop") => KubernetesText.CreateDeployment(name, ns);

    private static string CreatePolicy(string app, string rules) =>
        $"""
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata: {"{"} name: p, namespace: shop {"}"}
            spec:
              podSelector: {"{"} matchLabels: {"{"} app: {app} {"}"} {"}"}
            {rules}
            """;

    private static ManifestModel Read(params string[] files) => KubernetesText.ReadAll([.. Shop, .. files]);

    private static IEnumerable<TrafficDeclaration> ReadTraffic(params string[] files) =>
        Assert.Single(Read(files).Targets).AllowedTraffic;

    private static string[] ReadTrafficPairs(params string[] files) =>
        [
            .. ReadTraffic(files)
                .Select(t => $"{t.FromWorkloadId.Split('/')[^1]}>{t.ToWorkloadId.Split('/')[^1]}")
                .Order(StringComparer.Ordinal),
        ];
}
