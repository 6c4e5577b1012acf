using Spof.Manifests.Clouds.Catalogue;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds;

/// <summary>The facts of the catalogue about instances, zones and failover, as the model has them.</summary>
internal sealed class CloudRedundancy(KnownResource resource, Symbols symbols)
{
    private readonly Value _least = resource["instances"];
    private readonly bool _isManaged = resource["managed"].Data is true;

    /// <summary>A lower bound of one is no bound where it is only one of the numbers that may be meant.</summary>
    public Count Instances
    {
        get
        {
            int[] options = [.. (_least.Unknown?.Options ?? []).Select(option => NumberOf(option) ?? 0)];
            return _isManaged ? Count.Between(2, null, "the provider manages the number of instances")
                : NumberOf(_least) is not { } least
                    ? new(
                        options is [_, ..] && options.Min() > 1 ? options.Min() : null,
                        options is [_, ..] ? options.Max() : null,
                        _least.Unknown?.Reason ?? "no count is specified"
                    )
                : least < 2 && !resource.Kind!.Value.IsStore() && resource.Resource.Existence is { } doubt
                    ? Count.Unknown(doubt.Reason)
                : NumberOf(resource["most"]) is { } most && most > least
                    ? Count.Between(least, most, "it autoscales with its load")
                : Count.Exactly(least);
        }
    }

    public Evidence InstancesAt =>
        At(
            _least,
            _isManaged
                ? "managed by the provider"
                : $"instances: {Instances}{(_least.At is null && _least.Unknown is null ? ", by default" : "")}"
        );

    public ReplicationDeclaration? Replication =>
        !resource.Kind!.Value.IsStore() || Instances.Max == 1
            ? null
            : resource["replication"].Text switch
            {
                null => new() { Style = ReplicationStyle.MultiPrimary, Failover = Failover.ActiveActive },
                "quorum" => new() { Style = ReplicationStyle.Quorum, Failover = Failover.Automatic },
                "sharded" => new() { Style = ReplicationStyle.Sharded, Failover = Failover.None },
                var style => new()
                {
                    Style = ReplicationStyle.PrimaryReplica,
                    Failover =
                        style == "standby" ? Failover.Automatic
                        : style == "manual" ? Failover.Manual
                        : Failover.Unknown,
                    Destinations = Destinations,
                },
            };

    /// <summary>A provider is taken to keep instances on different hosts, and to spread them evenly over the zones that it may use.</summary>
    public PlacementDeclaration Placement
    {
        get
        {
            var (zones, region) = (resource.Zones, symbols.Shown(ResourceCatalogue.RegionName(resource["region"])));
            string[] names =
            [
                .. zones
                    .Items.Where(_ => zones.Unknown is null)
                    .Select(zone => symbols.Shown(zone.Text))
                    .Select(name => name.Length == 1 ? $"{(region == "" ? "zone" : region)}-{name}" : name)
                    .Distinct(),
            ];
            var count = names.Length > 0 ? names.Length : NumberOf(zones);
            var at = At(
                zones,
                !HasZones ? $"{region} has no zones"
                    : names.Length > 0 ? "in " + string.Join(", ", names)
                    : count == 1 ? "in one zone"
                    : "spread over zones"
            );
            return new()
            {
                Host = resource["shared_host"] is { Unknown: null } host ? host.Text : null,
                Zones = names.Length == 0 && !HasZones ? [region] : [.. names],
                OneZone = count == 1 ? at : null,
                Regions = region == "" ? [] : [region],
                Spread =
                [
                    new(DomainKind.Host, null, null, IsHard: true, InstancesAt),
                    .. count > 1
                        ? [new SpreadDeclaration(DomainKind.Zone, 1, count, IsHard: true, at)]
                        : Array.Empty<SpreadDeclaration>(),
                ],
                LimitedBy =
                [
                    new(DomainKind.Host, InstancesAt),
                    new(DomainKind.Zone, count is null ? At(zones, zones.Unknown?.Reason ?? "not spread over zones") : at),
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

    /// <summary>Those that it does not pass.</summary>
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

    /// <summary>The same for two that are judged alike.</summary>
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

    /// <summary>Null for what is no known count.</summary>
    private static int? NumberOf(Value value) =>
        value.Unknown is null && ushort.TryParse(value.Text, out var number) ? number : null;

    /// <summary>The first sentence is the change.</summary>
    private static Remedy? RemedyOf(string? text) =>
        text?.Split(". ", 2) is [var change, .. var caution] ? new(change.TrimEnd('.') + ".", caution.FirstOrDefault()) : null;

    private Evidence At(Value value, string text) =>
        new(EvidenceLayer.Manifest, value.At ?? resource.Resource.At, $"{resource.Row.Service} '{resource.Label}', {text}");
}
