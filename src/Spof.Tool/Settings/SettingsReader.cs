using System.Collections.Immutable;
using Spof.Manifests.Yaml;
using Spof.Model.Json.Migrations;
using static Spof.Tool.Settings.YamlValues;

namespace Spof.Tool.Settings;

/// <summary>Parses the text of <c>spof.yml</c>.</summary>
/// <remarks>An unknown key, value or rule is an error with a suggestion, because a typo must not change the result.</remarks>
internal static class SettingsReader
{
    /// <exception cref="SettingsException">The text is not valid YAML, or a key or value is invalid.</exception>
    public static SpofSettings Read(string path, string text)
    {
        if (ParseSingleDocument(path, text) is not { } root)
        {
            return SpofSettings.Default;
        }

        ValidateKeys(
            root,
            "the file",
            "version",
            "system",
            "owner",
            "inputs",
            "targets",
            "programs",
            "addresses",
            "entryPoints",
            "nodes",
            "links",
            "premises",
            "rules",
            "gate"
        );
        if (root["version"] is { } version && version.IntegerValue != 1)
        {
            throw new SettingsException(version.At, "this version of spof supports only 'version: 1'");
        }

        var inputs = GetMapping(root, "inputs", "environment", "manifests");
        var manifests = GetMapping(inputs, "manifests", "include", "exclude", "helm", "kustomize", "terraform", "parameters");
        var gate = GetMapping(root, "gate", "failOn", "coverage", "budget", "baseline");
        var settings = new SpofSettings
        {
            SystemName = GetOptionalString(root, "system"),
            Owner = GetOptionalString(root, "owner"),
            Environment = GetOptionalString(inputs, "environment"),
            IncludePatterns = GetStrings(manifests, "include"),
            ExcludePatterns = GetStrings(manifests, "exclude"),
            Deployments = new()
            {
                Releases = [.. GetListItems(manifests, "helm").Select(ParseHelmRelease)],
                Modules = [.. GetListItems(manifests, "terraform").Select(ParseTerraformModule)],
                Parameters = GetStrings(manifests, "parameters"),
                Overlays = [.. GetStrings(manifests, "kustomize").Select(folder => (folder, manifests!["kustomize"]!.At))],
            },
            Targets = [.. GetListItems(root, "targets").Select(ParseTarget)],
            Addresses = [.. GetListItems(root, "addresses").Select(ParseAddress)],
            Programs = [.. GetListItems(root, "programs").Select(ParseProgram)],
            EntryPoints = [.. GetListItems(root, "entryPoints").Select(ParseEntryPoint)],
            Nodes = [.. GetListItems(root, "nodes").Select(ParseNodeSetting)],
            Links = ParseLinkSettings(GetListItems(root, "links")),
            Premises = [.. GetListItems(root, "premises").Select(ParsePremise)],
            Rules = ParseRuleSettings(root["rules"]),
            FailOnSeverity = GetEnum<FindingLevel>(gate, "failOn"),
            MinimumCoverage = GetNumber(gate, "coverage", 0, 100) ?? Assessment.DefaultMinimumCoverage,
            IsAvailabilityGateEnabled = GetBoolean(gate, "budget") ?? false,
            BaselinePath = GetOptionalString(gate, "baseline") is { } baseline
                ? Path.Combine(Path.GetDirectoryName(path) ?? "", baseline)
                : null,
        };
        if (settings.Premises.Except(settings.Premises.DistinctBy(premise => premise.Id)).FirstOrDefault() is { } repeated)
        {
            throw new SettingsException(repeated.At, "an earlier entry under 'premises' already confirms or denies this");
        }

        var hasSlo = settings.EntryPoints.Any(e => (e.Target ?? e.ReadTarget ?? e.WriteTarget) is not null);
        if (settings.IsAvailabilityGateEnabled && !hasSlo)
        {
            throw new SettingsException(
                gate!["budget"]!.At,
                "'budget' requires an SLO; set 'target' on at least one entry point"
            );
        }

        return settings;
    }

    private static HelmReleaseSetting ParseHelmRelease(YamlNode node)
    {
        ValidateKeys(node, "each of 'helm'", "chart", "release", "namespace", "values", "set");
        return new(
            GetRequiredString(node, "chart"),
            GetOptionalString(node, "release"),
            GetOptionalString(node, "namespace"),
            GetStrings(node, "values"),
            GetStrings(node, "set"),
            node.At
        );
    }

    private static TerraformModuleSetting ParseTerraformModule(YamlNode node)
    {
        ValidateKeys(node, "each of 'terraform'", "dir", "tfvars", "plan");
        return new(GetRequiredString(node, "dir"), GetStrings(node, "tfvars"), GetOptionalString(node, "plan"), node.At);
    }

    private static ProgramSetting ParseProgram(YamlNode node)
    {
        ValidateKeys(node, "each of 'programs'", "project", "runsIn");
        return GetStrings(node, "runsIn") switch
        {
            [] => throw new SettingsException(
                node.At,
                "'runsIn' is missing; set it to the workloads that run the project, or to 'none'"
            ),
            ["none"] => new(GetRequiredString(node, "project"), [], node.At),
            var workloads => new(GetRequiredString(node, "project"), workloads, node.At),
        };
    }

    private static TargetSetting ParseTarget(YamlNode node) =>
        new(node.Text ?? throw CreateInvalidValueError(node, "targets", "a list of deployment names"), node.At);

    private static ServerSetting ParseAddress(YamlNode node)
    {
        ValidateKeys(node, "each of 'addresses'", "match", "server");
        return new(GetRequiredString(node, "match"), GetRequiredString(node, "server"), node.At);
    }

    private static EntryPointSetting ParseEntryPoint(YamlNode node)
    {
        ValidateKeys(node, "each of 'entryPoints'", "name", "match", "tier", "owner", "target", "paths");
        var match = GetMapping(node, "match", "node", "path");
        var paths = GetMapping(node, "paths", "read", "write");
        return new EntryPointSetting(
            GetRequiredString(node, "name"),
            GetRequiredString(match ?? throw new SettingsException(node.At, "an entry point needs 'match'"), "node"),
            GetOptionalString(match, "path"),
            GetInteger(node, "tier", 0, 3),
            GetOptionalString(node, "owner"),
            GetNumber(node, "target", 0, 100),
            node.At
        )
        {
            ReadTarget = GetNumber(paths, "read", 0, 100),
            WriteTarget = GetNumber(paths, "write", 0, 100),
        };
    }

    private static NodeSetting ParseNodeSetting(YamlNode node)
    {
        ValidateKeys(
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
            "ignore"
        );
        var domains = GetMapping(node, "domains", "host", "zone", "region", "provider");
        return new NodeSetting
        {
            NodePattern = GetRequiredString(node, "match"),
            Replicas = GetInteger(node, "replicas", 1, 1_000_000),
            Failover = GetEnum<FailoverKind>(node, "failover"),
            Domains = (domains?.Entries ?? []).ToImmutableSortedDictionary(
                e => Enum.Parse<FailureDomainKind>(e.Key, ignoreCase: true),
                e => GetStrings(domains, e.Key)
            ),
            Capacity = GetMapping(node, "capacity", "max", "load", "unit", "maxUtilisation") is { } capacity
                ? ParseCapacity(capacity)
                : null,
            Fallback = GetEnum<FallbackKind>(node, "fallback"),
            Availability = GetNumber(node, "availability", 0, 100),
            Sla = GetNumber(node, "sla", 0, 100),
            RepairTime = GetDuration(node, "mttr"),
            IsIgnored = GetBoolean(node, "ignore") ?? false,
            At = node.At,
        };
    }

    /// <summary>Parses a <c>capacity</c> mapping. It requires <c>max</c> and <c>load</c>, as neither is useful alone.</summary>
    private static Capacity ParseCapacity(YamlNode node)
    {
        const double MaxValue = 1e15;
        var unit = GetOptionalString(node, "unit") ?? "rps";
        if (GetNumber(node, "max", 0, MaxValue) < 1e-6)
        {
            throw CreateInvalidValueError(node["max"]!, "max", "a number above 0");
        }

        var max = GetNumber(node, "max", 0, MaxValue)?.ToShortestDecimal()
            ?? throw new SettingsException(node.At, "'max' is missing; set it to the capacity of one instance");
        var load = GetNumber(node, "load", 0, MaxValue)?.ToShortestDecimal()
            ?? throw new SettingsException(node.At, "'load' is missing; set it to the total peak load of all instances");
        return new Capacity
        {
            Source = LoadSource.Declared,
            Unit = unit,
            Load = load,
            Assured = max,
            Most = max,
            MaxUtilisation = (GetNumber(node, "maxUtilisation", 1, 100) ?? 100).ToShortestDecimal() / 100,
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

    private static PremiseSetting ParsePremise(YamlNode node)
    {
        ValidateKeys(node, "each of 'premises'", "confirm", "deny");
        return (GetOptionalString(node, "confirm"), GetOptionalString(node, "deny")) switch
        {
            ({ } text, null) => new(PremiseSentenceMigration.FindId(text) ?? text, IsTrue: true, node.At),
            (null, { } text) => new(PremiseSentenceMigration.FindId(text) ?? text, IsTrue: false, node.At),
            _ => throw new SettingsException(node.At, "each of 'premises' must have either 'confirm' or 'deny'"),
        };
    }

    private static ImmutableArray<LinkSetting> ParseLinkSettings(IEnumerable<YamlNode> nodes)
    {
        ImmutableArray<LinkSetting> links = [.. nodes.Select(ParseLinkSetting)];
        foreach (var link in links)
        {
            if (links.FirstOrDefault(other => other.Contradicts(link)) is { } broader)
            {
                throw new SettingsException(
                    link.At,
                    $"'links': line {broader.At.Line} gives these routes another strength. List each route in one entry only"
                );
            }
        }

        return links;
    }

    private static LinkSetting ParseLinkSetting(YamlNode node)
    {
        ValidateKeys(node, "each of 'links'", "from", "to", "strength", "routes", "reason");
        if (node["routes"] is { } routes && GetStrings(node, "routes").IsEmpty)
        {
            throw CreateInvalidValueError(routes, "routes", "a list with at least one route");
        }

        return new LinkSetting(
            GetRequiredString(node, "from"),
            GetRequiredString(node, "to"),
            GetOptionalString(node, "strength") switch
            {
                null or "hard" => DependencyStrength.Hard,
                "soft" => DependencyStrength.Soft,
                "none" => null,
                _ => throw CreateInvalidValueError(node["strength"]!, "strength", "one of hard, soft, none"),
            },
            GetOptionalString(node, "reason"),
            node.At
        )
        {
            Routes = GetStrings(node, "routes"),
        };
    }

    private static ImmutableArray<RuleSetting> ParseRuleSettings(YamlNode? node) =>
        node switch
        {
            null or { IsNull: true } => [],
            YamlMapping => [.. node.Entries.Select(ParseRuleSetting)],
            _ => throw CreateInvalidValueError(
                node,
                "rules",
                "a mapping from a rule ID, or a pattern such as 'SPOF70*', to 'level'"
            ),
        };

    private static RuleSetting ParseRuleSetting(YamlEntry entry)
    {
        var setting = new RuleSetting(entry.Key, FindingLevel.None);
        if (!RuleBook.StoredIds.Any(setting.AppliesTo))
        {
            throw new SettingsException(
                entry.KeyPosition,
                $"there is no rule '{entry.Key}'{FormatSpellingSuggestion(entry.Key, RuleBook.All.Select(p => p.Id))}"
            );
        }

        ValidateKeys(entry.Value, $"'{entry.Key}'", "level");
        return setting with
        {
            Level = GetEnum<FindingLevel>(entry.Value, "level")
                ?? throw new SettingsException(entry.KeyPosition, $"'{entry.Key}' needs 'level'"),
        };
    }
}
