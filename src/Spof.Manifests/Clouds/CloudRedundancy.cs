using Spof.Manifests.Clouds.Catalogue;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds;

/// <summary>Converts the catalog facts about a resource's instances, zones and failover to model declarations.</summary>
internal sealed class CloudRedundancy(KnownResource resource, Symbols symbols)
{
    private readonly Value _least = resource["instances"];
    private readonly bool _isManaged = resource["managed"].Data is true;

    /// <summary>Gets the number of instances.</summary>
    public Count Instances
    {
        get
        {
            if (_isManaged)
            {
                return Count.Between(2, null, "the provider manages the number of instances");
            }

            if (NumberOf(_least) is not { } min)
            {
                return EstimateUnknownCount();
            }

            if (min < 2 && !resource.Kind!.Value.IsStore() && resource.Resource.Existence is { } uncertainty)
            {
                return Count.Unknown(uncertainty.Reason);
            }

            return NumberOf(resource["most"]) is { } max && max > min
                ? Count.Between(min, max, "it autoscales with its load")
                : Count.Exactly(min);
        }
    }

    public Evidence InstancesAt
    {
        get
        {
            if (_isManaged)
            {
                return At(_least, "managed by the provider");
            }

            var suffix = _least.At is null && _least.Unknown is null ? ", by default" : "";
            return At(_least, $"instances: {Instances}{suffix}");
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
            var (zones, region) = (resource.Zones, symbols.Shown(ResourceCatalogue.RegionName(resource["region"])));
            var zoneNames = GetZoneNames(zones, region);
            var zoneCount = zoneNames.Length > 0 ? zoneNames.Length : NumberOf(zones);
            var zoneEvidence = At(zones, DescribeZones(region, zoneNames, zoneCount));
            var host = resource["shared_host"] is { Unknown: null } sharedHost ? sharedHost.Text : null;
            var oneZoneEvidence = zoneCount == 1 ? zoneEvidence : null;
            var zoneLimit = zoneCount is null ? At(zones, zones.Unknown?.Reason ?? "not spread over zones") : zoneEvidence;
            string[] effectiveZones = zoneNames.Length == 0 && !HasZones ? [region] : zoneNames;
            SpreadDeclaration[] zoneSpread =
                zoneCount > 1 ? [new(DomainKind.Zone, 1, zoneCount, IsHard: true, zoneEvidence)] : [];
            return new()
            {
                Host = host,
                Zones = [.. effectiveZones],
                OneZone = oneZoneEvidence,
                Regions = region == "" ? [] : [region],
                Spread = [new(DomainKind.Host, null, null, IsHard: true, InstancesAt), .. zoneSpread],
                LimitedBy =
                [
                    new(DomainKind.Host, InstancesAt),
                    new(DomainKind.Zone, zoneLimit),
                    new(DomainKind.Region, At(resource["region"], "in " + region)),
                ],
            };
        }
    }

    public Remedy? InstanceFix => RemedyOf(resource["fix_instances"].Text);

    public CloudService Service =>
        new(resource.Resource.Type)
        {
            IsManaged = _isManaged,
            IsWorker = resource["worker"].Data is true,
            IsMachine = !resource["script"].IsNull,
            HostPattern = resource["published"].Text,
            AzdService = resource["azd_service"].Text,
            ZoneFix = RemedyOf(
                HasZones
                    ? resource["fix_zones"].Text
                    : "Move it to a region that has availability zones. In this region, one datacenter outage takes it down."
            ),
        };

    /// <summary>Gets the catalog checks that the resource fails or may fail.</summary>
    public ImmutableArray<ConceptCheck> Checks =>
        [
            .. from check in resource.Row.Checks
            let holds = resource.Compute(check.Holds)
            where
                holds.Data is not (null or true) && holds.Unknown?.Options is not [{ Data: null or true }, { Data: null or true }]
            let concept = ResourceCatalogue.Concepts[check.Concept]
            select new ConceptCheck(
                check.Concept,
                concept.Constant("rule")!,
                concept.Constant("problem")!,
                At(holds, check.Concept)
            )
            {
                Fix = concept.Constant("fix"),
                Peers = concept.Constant("peers")!,
                UnknownReason = (holds.Unknown ?? resource.Resource.Existence)?.Reason,
            },
        ];

    /// <summary>Gets a string that is equal for two resources with the same redundancy and failed checks.</summary>
    public string Summary =>
        $"{Instances.Min} {Replication?.Failover} {resource.Zones.Text} {resource.Zones.Items.Count} {string.Join(' ', Checks.Select(check => check.Concept))}";

    private ImmutableArray<DestinationCopies> Destinations =>
        [
            .. Clustering.BrokerDefaults.OfKafka(key =>
                (
                    from text in resource.ListOf("kafka")
                    from line in text.String.Split('\n')
                    let parts = line.Split('=', 2, StringSplitOptions.TrimEntries)
                    where parts.Length == 2 && parts[0] == key
                    select ((string, Evidence)?)(parts[1], At(text, $"{key}: {symbols.Shown(parts[1])}"))
                ).LastOrDefault()
            ),
        ];

    private bool HasZones => ResourceCatalogue.HasZones(resource["region"]);

    /// <summary>Returns the value as a count, or null if it is unknown or not a number.</summary>
    private static int? NumberOf(Value value) =>
        value.Unknown is null && ushort.TryParse(value.Text, out var number) ? number : null;

    /// <summary>Parses a remedy. The first sentence is the change to make, and the rest is a caution.</summary>
    private static Remedy? RemedyOf(string? text) =>
        text?.Split(". ", 2) is [var change, .. var caution] ? new(change.TrimEnd('.') + ".", caution.FirstOrDefault()) : null;

    private ReplicationDeclaration CreatePrimaryReplica(Failover failover) =>
        new()
        {
            Style = ReplicationStyle.PrimaryReplica,
            Failover = failover,
            Destinations = Destinations,
        };

    /// <summary>Bounds an unknown count by its possible values. There is no lower bound unless all of them exceed one.</summary>
    private Count EstimateUnknownCount()
    {
        var reason = _least.Unknown?.Reason ?? "no count is specified";
        int[] options = [.. (_least.Unknown?.Options ?? []).Select(option => NumberOf(option) ?? 0)];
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
                .Items.Select(zone => symbols.Shown(zone.Text))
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

    private Evidence At(Value value, string text) =>
        new(EvidenceLayer.Manifest, value.At ?? resource.Resource.At, $"{resource.Row.Service} '{resource.Label}', {text}");
}
