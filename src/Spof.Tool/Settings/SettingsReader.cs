using System.Collections.Immutable;
using Spof.Manifests.Yaml;
using static Spof.Tool.Settings.YamlValues;

namespace Spof.Tool.Settings;

/// <summary>Parses the text of <c>spof.yml</c>.</summary>
/// <remarks>An unknown key, value or rule is an error with a suggestion, because a typo must not change the result.</remarks>
internal static class SettingsReader
{
    /// <exception cref="SettingsException">The text is not valid YAML, or a key or value is invalid.</exception>
    public static SpofSettings Read(string path, string text)
    {
        if (ReadOne(path, text) is not { } root)
        {
            return SpofSettings.Default;
        }

        CheckKeys(root, "the file", "version", "system", "owner", "inputs", "entryPoints", "nodes", "links", "rules", "gate");
        if (root["version"] is { } version && version.Integer != 1)
        {
            throw new SettingsException(version.At, "this version of spof supports only 'version: 1'");
        }

        var inputs = Mapping(root, "inputs", "environment", "manifests");
        var manifests = Mapping(inputs, "manifests", "include", "exclude", "helm", "kustomize", "terraform", "parameters");
        var gate = Mapping(root, "gate", "failOn", "coverage", "budget", "baseline", "newOnly");
        var settings = new SpofSettings
        {
            System = OptionalText(root, "system"),
            Owner = OptionalText(root, "owner"),
            Environment = OptionalText(inputs, "environment"),
            Include = Texts(manifests, "include"),
            Exclude = Texts(manifests, "exclude"),
            Deployments = new()
            {
                Releases = [.. Items(manifests, "helm").Select(Release)],
                Modules = [.. Items(manifests, "terraform").Select(Module)],
                Parameters = Texts(manifests, "parameters"),
                Overlays = [.. Texts(manifests, "kustomize").Select(folder => (folder, manifests!["kustomize"]!.At))],
            },
            EntryPoints = [.. Items(root, "entryPoints").Select(EntryPoint)],
            Nodes = [.. Items(root, "nodes").Select(Node)],
            Links = [.. Items(root, "links").Select(Link)],
            Rules = Rules(root["rules"]),
            FailOn = OneOf<FindingLevel>(gate, "failOn"),
            LeastCoverage = Number(gate, "coverage", 0, 100) ?? Assessment.UsualLeastCoverage,
            BudgetGate = Boolean(gate, "budget") ?? false,
            Baseline = OptionalText(gate, "baseline") is { } baseline
                ? Path.Combine(Path.GetDirectoryName(path) ?? "", baseline)
                : null,
            NewOnly = Boolean(gate, "newOnly") ?? false,
        };
        return settings.BudgetGate && settings.EntryPoints.All(e => (e.Target ?? e.ReadTarget ?? e.WriteTarget) is null)
            ? throw new SettingsException(
                gate!["budget"]!.At,
                "'budget' requires an SLO; set 'target' on at least one entry point"
            )
            : settings;
    }

    private static StatedRelease Release(YamlNode node)
    {
        CheckKeys(node, "each of 'helm'", "chart", "release", "namespace", "values", "set");
        return new(
            Required(node, "chart"),
            OptionalText(node, "release"),
            OptionalText(node, "namespace"),
            Texts(node, "values"),
            Texts(node, "set"),
            node.At
        );
    }

    private static StatedModule Module(YamlNode node)
    {
        CheckKeys(node, "each of 'terraform'", "dir", "tfvars", "plan");
        return new(Required(node, "dir"), Texts(node, "tfvars"), OptionalText(node, "plan"), node.At);
    }

    private static EntryPointSetting EntryPoint(YamlNode node)
    {
        CheckKeys(node, "each of 'entryPoints'", "name", "match", "tier", "owner", "target", "paths");
        var match = Mapping(node, "match", "node", "path");
        var paths = Mapping(node, "paths", "read", "write");
        return new EntryPointSetting(
            Required(node, "name"),
            Required(match ?? throw new SettingsException(node.At, "an entry point needs 'match'"), "node"),
            OptionalText(match, "path"),
            Integer(node, "tier", 0, 3),
            OptionalText(node, "owner"),
            Number(node, "target", 0, 100),
            node.At
        )
        {
            ReadTarget = Number(paths, "read", 0, 100),
            WriteTarget = Number(paths, "write", 0, 100),
        };
    }

    private static NodeSetting Node(YamlNode node)
    {
        CheckKeys(
            node,
            "each of 'nodes'",
            "match",
            "replicas",
            "failover",
            "domains",
            "capacity",
            "fallback",
            "availability",
            "sla",
            "mttr",
            "tier",
            "ignore"
        );
        var domains = Mapping(node, "domains", "host", "zone", "region", "provider");
        return new NodeSetting
        {
            Match = Required(node, "match"),
            Replicas = Integer(node, "replicas", 1, 1_000_000),
            Failover = OneOf<FailoverKind>(node, "failover"),
            Domains = (domains?.Entries ?? []).ToImmutableSortedDictionary(
                e => Enum.Parse<DomainKind>(e.Key, ignoreCase: true),
                e => Texts(domains, e.Key)
            ),
            Capacity = Mapping(node, "capacity", "max", "load", "unit", "maxUtilisation") is { } capacity
                ? Capacity(capacity)
                : null,
            Fallback = OneOf<FallbackKind>(node, "fallback"),
            Availability = Number(node, "availability", 0, 100),
            Sla = Number(node, "sla", 0, 100),
            RepairTime = Duration(node, "mttr"),
            Tier = Integer(node, "tier", 0, 3),
            Ignore = Boolean(node, "ignore") ?? false,
            At = node.At,
        };
    }

    /// <summary>Parses a <c>capacity</c> mapping. It requires <c>max</c> and <c>load</c>, as neither is useful alone.</summary>
    private static Capacity Capacity(YamlNode node)
    {
        const double Most = 1e15;
        var unit = OptionalText(node, "unit") ?? "rps";
        if (Number(node, "max", 0, Most) < 1e-6)
        {
            throw Wrong(node["max"]!, "max", "a number above 0");
        }

        var max = (decimal?)Number(node, "max", 0, Most)
            ?? throw new SettingsException(node.At, "'max' is missing; set it to the capacity of one instance");
        var load = (decimal?)Number(node, "load", 0, Most)
            ?? throw new SettingsException(node.At, "'load' is missing; set it to the total peak load of all instances");
        return new Capacity
        {
            Source = LoadSource.Declared,
            Unit = unit,
            Load = load,
            Assured = max,
            Most = max,
            MaxUtilisation = (decimal)(Number(node, "maxUtilisation", 1, 100) ?? 100) / 100,
            Evidence =
            [
                new Evidence(
                    EvidenceLayer.Config,
                    node.At,
                    $"capacity: max {node["max"]!.Text}, load {node["load"]!.Text} {unit}"
                ),
            ],
        };
    }

    private static LinkSetting Link(YamlNode node)
    {
        CheckKeys(node, "each of 'links'", "from", "to", "strength", "reason");
        return new LinkSetting(
            Required(node, "from"),
            Required(node, "to"),
            OptionalText(node, "strength") switch
            {
                null or "hard" => Strength.Hard,
                "soft" => Strength.Soft,
                "none" => null,
                _ => throw Wrong(node["strength"]!, "strength", "one of hard, soft, none"),
            },
            OptionalText(node, "reason"),
            node.At
        );
    }

    private static ImmutableArray<RuleSetting> Rules(YamlNode? node) =>
        node switch
        {
            null or { IsNull: true } => [],
            YamlMapping => [.. node.Entries.Select(Rule)],
            _ => throw Wrong(node, "rules", "a mapping from a rule ID, or a pattern such as 'SPOF70*', to 'level'"),
        };

    private static RuleSetting Rule(YamlEntry entry)
    {
        var setting = new RuleSetting(entry.Key, FindingLevel.None);
        if (!RuleBook.All.Any(p => setting.Covers(p.Id)))
        {
            throw new SettingsException(
                entry.KeyAt,
                $"there is no rule '{entry.Key}'{Suggestion(entry.Key, RuleBook.All.Select(p => p.Id))}"
            );
        }

        CheckKeys(entry.Value, $"'{entry.Key}'", "level");
        return setting with
        {
            Level = OneOf<FindingLevel>(entry.Value, "level")
                ?? throw new SettingsException(entry.KeyAt, $"'{entry.Key}' needs 'level'"),
        };
    }
}
