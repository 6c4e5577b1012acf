using System.Text.RegularExpressions;
using Spof.Manifests.Clouds.Catalog;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds;

/// <summary>Converts the catalog facts about a resource's instances, zones and failover to model declarations.</summary>
internal sealed partial class CloudRedundancy(CatalogResource resource, SymbolicValueTable symbols)
{
    private readonly Value _minInstances = resource["instances"];
    private readonly bool _isManaged = resource["managed"].Data is true;

    /// <summary>Gets the number of instances.</summary>
    public Count Instances
    {
        get
        {
            if (_isManaged)
            {
                return Count.FromRange(2, null, "the provider manages the number of instances");
            }

            if (ParseCount(_minInstances) is not { } min)
            {
                return EstimateUnknownCount();
            }

            if (min < 2 && !resource.Kind!.Value.IsStore() && resource.Resource.ExistenceUncertainty is { } uncertainty)
            {
                return Count.CreateUnknown(uncertainty.Reason);
            }

            return ParseCount(resource["most"]) is { } max && max > min
                ? Count.FromRange(min, max, "it autoscales with its load")
                : Count.FromExact(min);
        }
    }

    public Evidence InstanceCountEvidence
    {
        get
        {
            if (_isManaged)
            {
                return CreateEvidence(_minInstances, "managed by the provider");
            }

            var suffix = _minInstances.At is null && _minInstances.Unknown is null ? ", by default" : "";
            return CreateEvidence(_minInstances, $"instances: {Instances}{suffix}");
        }
    }

    public ReplicationDeclaration? Replication
    {
        get
        {
            if (!resource.Kind!.Value.IsStore() || Instances.Max == 1)
            {
                return null;
            }

            return resource["replication"].Text switch
            {
                null => new() { Style = ReplicationStyle.MultiPrimary, Failover = Failover.ActiveActive },
                "quorum" => new() { Style = ReplicationStyle.Quorum, Failover = Failover.Automatic },
                "sharded" => new() { Style = ReplicationStyle.Sharded, Failover = Failover.None },
                "standby" => CreatePrimaryReplica(Failover.Automatic),
                "manual" => CreatePrimaryReplica(Failover.Manual),
                _ => CreatePrimaryReplica(Failover.Unknown),
            };
        }
    }

    /// <summary>
    /// Gets the placement of the instances. The provider is assumed to run them on different hosts and to spread them evenly
    /// over the allowed zones.
    /// </summary>
    public PlacementDeclaration Placement
    {
        get
        {
            var zones = resource.Zones;
            var region = symbols.GetDisplayName(ResourceCatalog.NormalizeRegionName(resource["region"]));
            var zoneNames = GetZoneNames(zones, region);
            var zoneCount = zoneNames.Length > 0 ? zoneNames.Length : ParseCount(zones);
            var zoneEvidence = CreateEvidence(zones, DescribeZones(region, zoneNames, zoneCount));
            var host = resource["shared_host"] is { Unknown: null } sharedHost ? sharedHost.Text : null;
            var oneZoneEvidence = zoneCount == 1 ? zoneEvidence : null;
            var zoneLimit = zoneCount is null
                ? CreateEvidence(zones, zones.Unknown?.Reason ?? "not spread over zones")
                : zoneEvidence;
            string[] effectiveZones = zoneNames.Length == 0 && !HasZones ? [region] : zoneNames;
            SpreadDeclaration[] zoneSpread =
                zoneCount > 1 ? [new(FailureDomainKind.Zone, 1, zoneCount, IsHard: true, zoneEvidence)] : [];
            return new()
            {
                Host = host,
                Zones = [.. effectiveZones],
                SingleZoneConstraint = oneZoneEvidence,
                Regions = region == "" ? [] : [region],
                Spread = [new(FailureDomainKind.Host, null, null, IsHard: true, InstanceCountEvidence), .. zoneSpread],
                Restrictions =
                [
                    new(FailureDomainKind.Host, InstanceCountEvidence),
                    new(FailureDomainKind.Zone, zoneLimit),
                    new(FailureDomainKind.Region, CreateEvidence(resource["region"], "in " + region)),
                ],
            };
        }
    }

    /// <summary>Gets the setting that lets an update stop all instances; null if some keep running.</summary>
    public Evidence? UpdateOfAllInstances =>
        ParseCount(resource["update_min_percent"]) == 0
            ? CreateEvidence(resource["update_min_percent"], "minimum healthy percent: 0")
            : null;

    /// <summary>Gets the limits of an update; null if the resource does not state them.</summary>
    public RolloutLimits? Rollout
    {
        get
        {
            var (minPercent, maxPercent) = (
                ParseCount(resource["update_min_percent"]),
                ParseCount(resource["update_max_percent"])
            );
            if (minPercent is not { } lower || maxPercent is not { } upper || Instances is not { Min: { } min, Max: { } max })
            {
                return null;
            }

            var surge = (int)Math.Floor((double)max * upper / 100) - max;
            var unavailable = min - (int)Math.Ceiling((double)min * lower / 100);
            return new(Math.Max(0, surge), Math.Max(0, unavailable));
        }
    }

    /// <summary>Gets the rule by which the resource scales to zero; null if it keeps an instance or events start one.</summary>
    public ScaleToZero? ScaleToZero
    {
        get
        {
            var (idleInstances, isWorker) = (resource["idle_instances"], resource["worker"]);
            if (ParseCount(idleInstances) != 0 || isWorker.Unknown is not null)
            {
                return null;
            }

            var trigger = isWorker.Data is true ? WakeUpTrigger.None : WakeUpTrigger.Requests;
            return new(trigger, CreateEvidence(idleInstances, "minimum 0 and no scale rule for events"));
        }
    }

    public Remedy? AddInstanceRemedy => ParseRemedy(resource["fix_instances"].Text);

    public CloudService Service =>
        new(resource.Resource.Type)
        {
            IsManaged = _isManaged,
            IsWorker = resource["worker"].Data is true,
            IsFunctionApp = resource["is_function"].Data is true,
            SharesDataProtectionKeys = resource["shares_keys"].Data is true,
            UnknownKeySharingReason = resource["shares_keys"].Unknown?.Reason,
            IsVirtualMachine = !resource["script"].IsNull,
            IsGlobal = resource["global"].Data is true,
            HostPattern = resource["published"].Text,
            AzdServiceName = resource["azd_service"].Text,
            ZoneFix = ParseRemedy(
                HasZones
                    ? resource["fix_zones"].Text
                    : "Move it to a region that has availability zones. In this region, one datacenter outage takes it down."
            ),
        };

    /// <summary>Gets the catalog checks that the resource fails or may fail.</summary>
    public ImmutableArray<ConceptCheck> FailedChecks =>
        [
            .. from check in resource.CatalogEntry.Checks
            let result = resource.EvaluateOrUnknown(check.Holds)
            where
                result.Data is not (null or true)
                && result.Unknown?.PossibleValues is not [{ Data: null or true }, { Data: null or true }]
            let concept = ResourceCatalog.Concepts[check.Concept]
            select new ConceptCheck(
                check.Concept,
                Enum.Parse<CheckKind>(concept.GetConstantText("kind")!),
                concept.GetConstantText("problem")!,
                CreateEvidence(result, concept.GetConstantText("problem")!)
            )
            {
                Fix = concept.GetConstantText("fix"),
                Peers = concept.GetConstantText("peers")!,
                UnknownReason = (result.Unknown ?? resource.Resource.ExistenceUncertainty)?.Reason,
            },
        ];

    /// <summary>Gets a string that is equal for two resources with the same redundancy and failed checks.</summary>
    public string ComparisonKey =>
        $"{Instances.Min} {Replication?.Failover} {resource.Zones.Text} {resource.Zones.Items.Count} {string.Join(' ', FailedChecks.Select(check => check.Concept))}";

    private ImmutableArray<DestinationReplication> KafkaTopicReplication =>
        [.. Clustering.BrokerReplicationDefaults.ReadFromKafkaSettings(FindKafkaSetting)];

    /// <summary>Returns the last value that the resource's Kafka properties assign to a key, or null if there is none.</summary>
    private (string, Evidence)? FindKafkaSetting(string key)
    {
        var assignments =
            from text in resource.GetFactItems("kafka")
            from line in text.AsString.Split('\n')
            let parts = line.Split('=', 2, StringSplitOptions.TrimEntries)
            where parts.Length == 2 && parts[0] == key
            select ((string, Evidence)?)(parts[1], CreateEvidence(text, $"{key}: {symbols.GetDisplayName(parts[1])}"));
        return assignments.LastOrDefault();
    }

    private bool HasZones => ResourceCatalog.HasZones(resource["region"]);

    /// <summary>Returns the value as a count, or null if it is unknown or not a number.</summary>
    private static int? ParseCount(Value value) =>
        value.Unknown is null && ushort.TryParse(value.Text, out var number) ? number : null;

    /// <summary>
    /// Matches a property with its name in another format, as in "'zoneRedundant' (in Terraform 'zone_redundant')".
    /// </summary>
    [GeneratedRegex(@"(?<name>'[\w.]+') \(in (?<format>\w+) (?<other>'[\w.]+')\)")]
    private static partial Regex PropertyNames { get; }

    /// <summary>Parses a fix from the catalog, and keeps only the property names of the resource's own format.</summary>
    private Remedy? ParseRemedy(string? text)
    {
        var format = resource.Resource.Type switch
        {
            var type when type.Contains("::", StringComparison.Ordinal) => TargetKind.CloudFormation,
            var type when type.Contains('/') => TargetKind.Arm,
            _ => TargetKind.Terraform,
        };
        return text is null ? null : Remedy.FromText(PropertyNames.Replace(text, SelectName).TrimEnd('.') + ".");

        string SelectName(Match names) => names.Groups[names.Groups["format"].Value == $"{format}" ? "other" : "name"].Value;
    }

    private ReplicationDeclaration CreatePrimaryReplica(Failover failover) =>
        new()
        {
            Style = ReplicationStyle.PrimaryReplica,
            Failover = failover,
            Destinations = KafkaTopicReplication,
        };

    /// <summary>Bounds an unknown count by its possible values. There is no lower bound unless all of them exceed one.</summary>
    private Count EstimateUnknownCount()
    {
        var reason = _minInstances.Unknown?.Reason ?? "no count is specified";
        int[] options = [.. (_minInstances.Unknown?.PossibleValues ?? []).Select(option => ParseCount(option) ?? 0)];
        if (options.Length == 0)
        {
            return new(null, null, reason);
        }

        return new(options.Min() > 1 ? options.Min() : null, options.Max(), reason);
    }

    /// <summary>Returns the distinct zone names. One-character names, such as "1" or "a", are prefixed with the region.</summary>
    private string[] GetZoneNames(Value zones, string region)
    {
        if (zones.Unknown is not null)
        {
            return [];
        }

        var prefix = region == "" ? "zone" : region;
        return
        [
            .. zones
                .Items.Select(zone => symbols.GetDisplayName(zone.Text))
                .Select(name => name.Length == 1 ? $"{prefix}-{name}" : name)
                .Distinct(),
        ];
    }

    private string DescribeZones(string region, string[] zoneNames, int? zoneCount)
    {
        if (!HasZones)
        {
            return $"{region} has no zones";
        }

        if (zoneNames.Length > 0)
        {
            return "in " + string.Join(", ", zoneNames);
        }

        return zoneCount == 1 ? "in one zone" : "spread over zones";
    }

    private Evidence CreateEvidence(Value value, string text) =>
        new(
            EvidenceLayer.Manifest,
            value.At ?? resource.Resource.At,
            $"{resource.CatalogEntry.Service} '{resource.ComponentName}', {text}",
            resource.Basis
        );
}
