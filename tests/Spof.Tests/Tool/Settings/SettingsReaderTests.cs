using Spof.Model;
using Spof.Tool.Settings;

namespace Spof.Tool.Tests.Settings;

public sealed class SettingsReaderTests
{
    [Fact]
    public void All_supported_settings_are_read()
    {
        var settings = SettingsReader.Read(
            "spof.yml",
            """
            version: 1
            system: shop
            inputs:
              environment: staging
              manifests: { include: ["deploy/**"], exclude: ["**/old/**"] }
            entryPoints:
              - name: checkout
                match: { node: "k8s:shop/Ingress/web", path: "/checkout*" }
                tier: 0
                owner: team-checkout
                target: 99.95
                paths: { read: 99.99, write: 99.9 }
            nodes:
              - match: "k8s:shop/StatefulSet/db"
                replicas: 2
                failover: automatic
                domains: { zone: [a, b] }
                capacity: { max: 1200, unit: queries, load: 500, maxUtilisation: 80 }
                availability: 99.98
                sla: 99.9
                mttr: 4h
              - { match: "host:api.stripe.com", fallback: queue }
            links:
              - { from: "code:Orders", to: "k8s:shop/Service/cache", strength: soft, reason: "cache miss falls through" }
              - { from: "code:Orders", to: "host:metrics.acme.io", strength: none }
            rules:
              SPOF7001: { level: warning }
              "SPOF70*": { level: none }
            gate: { failOn: warning, coverage: 80 }
            """
        );

        Assert.Equal(("shop", "staging"), (settings.SystemName, settings.Environment));
        Assert.Equal(["deploy/**"], settings.IncludePatterns);
        var entry = Assert.Single(settings.EntryPoints);
        Assert.Equal(("checkout", "/checkout*", 0, 99.95), (entry.Name, entry.Path, entry.Tier, entry.Target));
        Assert.Equal(7, entry.At.Line);
        Assert.Equal((2, FailoverKind.Automatic), (settings.Nodes[0].Replicas, settings.Nodes[0].Failover));
        Assert.Equal((99.99, 99.9), (entry.ReadTarget, entry.WriteTarget));
        Assert.Equal(
            (99.98, 99.9, TimeSpan.FromHours(4)),
            (settings.Nodes[0].Availability, settings.Nodes[0].Sla, settings.Nodes[0].RepairTime)
        );
        Assert.Equal(["a", "b"], settings.Nodes[0].Domains[FailureDomainKind.Zone]);
        var capacity = settings.Nodes[0].Capacity!;
        Assert.Equal(
            (1200m, 1200m, 500m, 0.8m, "queries"),
            (capacity.Assured, capacity.Most, capacity.Load, capacity.MaxUtilisation, capacity.Unit)
        );
        Assert.Equal((18, "capacity: max 1200, load 500 queries"), (capacity.Evidence[0].At.Line, capacity.Evidence[0].Text));
        Assert.Null(settings.Nodes[1].Capacity);
        Assert.Equal(FallbackKind.Queue, settings.Nodes[1].Fallback);
        Assert.Equal([DependencyStrength.Soft, null], settings.Links.Select(l => l.Strength));
        Assert.Equal([FindingLevel.Warning, FindingLevel.None], settings.Rules.Select(r => r.Level));
        Assert.Equal((FindingLevel.Warning, 80), (settings.FailOnSeverity, settings.MinimumCoverage));
    }

    [Theory]
    [InlineData("entrypoints: []", "spof.yml:1: unknown key 'entrypoints'; did you mean 'entryPoints'?")]
    [InlineData("version: 2", "spof.yml:1: this version of spof supports only 'version: 1'")]
    [InlineData("gate: { failOn: eror }", "spof.yml:1: 'failOn' must be one of none, note, warning, error")]
    [InlineData("gate: { failOn: 2 }", "spof.yml:1: 'failOn' must be one of none, note, warning, error")]
    [InlineData("gate:\n  budget: true", "spof.yml:2: 'budget' requires an SLO; set 'target' on at least one entry point")]
    [InlineData("gate:\n  coverage: 120", "spof.yml:2: 'coverage' must be a number from 0 to 100")]
    [InlineData("nodes:\n  - replicas: 2", "spof.yml:2: 'match' is missing")]
    [InlineData("links: {}", "spof.yml:1: 'links' must be a list")]
    [InlineData("entryPoints:\n  - { name: x }", "spof.yml:2: an entry point needs 'match'")]
    [InlineData("rules: [a]", "spof.yml:1: 'rules' must be a mapping from a rule ID, or a pattern such as 'SPOF70*', to 'level'")]
    [InlineData("rules:\n  SPOF7091: { level: none }", "spof.yml:2: there is no rule 'SPOF7091'; did you mean 'SPOF7001'?")]
    [InlineData("rules:\n  \"SPOF7061*\": { level: none }", "spof.yml:2: there is no rule 'SPOF7061*'; did you mean 'SPOF7001'?")]
    [InlineData("rules: { SPOF7001: {} }", "spof.yml:1: 'SPOF7001' needs 'level'")]
    [InlineData("nodes:\n  - { match: db, replicas: 2.5 }", "spof.yml:2: 'replicas' must be a whole number from 1 to 1000000")]
    [InlineData("nodes:\n  - { match: db, availability: 100.1 }", "spof.yml:2: 'availability' must be a number from 0 to 100")]
    [InlineData("nodes:\n  - { match: db, mttr: 4 }", "spof.yml:2: 'mttr' must be a duration such as 90s, 30m, 4h or 2d")]
    [InlineData("nodes:\n  - { match: db, ignore: maybe }", "spof.yml:2: 'ignore' must be true or false")]
    [InlineData("nodes:\n  - { match: [db] }", "spof.yml:2: 'match' must be a string")]
    [InlineData(
        "nodes:\n  - { match: db, fallback: redis }",
        "spof.yml:2: 'fallback' must be one of none, cache, queue, alternate"
    )]
    [InlineData(
        "nodes:\n  - { match: db, capacity: { max: 100 } }",
        "spof.yml:2: 'load' is missing; set it to the total peak load of all instances"
    )]
    [InlineData("nodes:\n  - { match: db, capacity: { max: 0, load: 1 } }", "spof.yml:2: 'max' must be a number above 0")]
    [InlineData("system: [shop]", "spof.yml:1: 'system' must be a string")]
    [InlineData("system:\n  { name: shop }", "spof.yml:2: 'system' must be a string")]
    [InlineData("nodes: hello", "spof.yml:1: 'nodes' must be a list")]
    [InlineData(
        "nodes: [hello]",
        "spof.yml:1: each of 'nodes' must be a mapping with the keys match, replicas, failover, domains, capacity, fallback, availability, sla, mttr, ignore"
    )]
    [InlineData(
        "inputs: { manifests: deploy }",
        "spof.yml:1: 'manifests' must be a mapping with the keys include, exclude, helm, kustomize, terraform, parameters"
    )]
    [InlineData("inputs: { manifests: { include: { a: b } } }", "spof.yml:1: 'include' must be a string or a list of strings")]
    [InlineData("inputs: { manifests: { exclude: [[a]] } }", "spof.yml:1: 'exclude' must be a string or a list of strings")]
    [InlineData(
        "nodes: [{ match: db, domains: { zone: { a: b } } }]",
        "spof.yml:1: 'zone' must be a string or a list of strings"
    )]
    [InlineData(
        "nodes: [{ match: db, capacity: 100 }]",
        "spof.yml:1: 'capacity' must be a mapping with the keys max, load, unit, maxUtilisation"
    )]
    [InlineData("entryPoints: [{ name: shop, match: web }]", "spof.yml:1: 'match' must be a mapping with the keys node, path")]
    [InlineData(
        "entryPoints: [{ name: shop, match: { node: web }, tier: high }]",
        "spof.yml:1: 'tier' must be a whole number from 0 to 3"
    )]
    [InlineData("links: [{ from: a, to: b, strength: weak }]", "spof.yml:1: 'strength' must be one of hard, soft, none")]
    [InlineData(
        "- system: shop",
        "spof.yml:1: the file must be a mapping with the keys version, system, owner, inputs, targets, programs, addresses, entryPoints, nodes, links, premises, rules, gate"
    )]
    [InlineData("system: a\n---\nsystem: b", "spof.yml:3: the file must contain only one YAML document")]
    [InlineData("rules: { SPOF7001: error }", "spof.yml:1: 'SPOF7001' must be a mapping with the key level")]
    public void A_wrong_key_or_value_is_an_error_with_its_line(string text, string message)
    {
        Assert.Equal(message, Assert.Throws<SettingsException>(() => SettingsReader.Read("spof.yml", text)).Message);
    }

    [Theory]
    [InlineData("")]
    [InlineData("# nothing yet\n")]
    [InlineData("version: 1")]
    public void An_empty_file_changes_nothing(string text)
    {
        var settings = SettingsReader.Read("spof.yml", text);
        Assert.Equal(
            (0, 0, 0, null),
            (settings.EntryPoints.Length, settings.Nodes.Length, settings.Rules.Length, settings.FailOnSeverity)
        );
    }

    [Fact]
    public void Broken_YAML_is_an_error_with_its_line() =>
        Assert.StartsWith(
            "spof.yml:2: ",
            Assert.Throws<SettingsException>(() => SettingsReader.Read("spof.yml", "version: 1\nsystem: a: b")).Message,
            StringComparison.Ordinal
        );
}
