using System.Net;
using Spof.Shared;

namespace Spof.Manifests.Compose;

/// <summary>Reads the host names of a project: service names, container names, aliases, links and extra hosts.</summary>
internal static class ComposeHostNameReader
{
    public static ImmutableArray<HostNameDeclaration> ReadHostNames(
        IReadOnlyList<ComposeService> services,
        ComposeContext context
    )
    {
        var servicesByHostName = new Dictionary<string, List<ComposeService>>(StringComparer.OrdinalIgnoreCase);
        foreach (var service in services)
        {
            foreach (var name in service.HostNames)
            {
                AddOwner(name, service);
            }
        }

        AddLinkAliases(services, context, AddOwner);
        var names = ImmutableArray.CreateBuilder<HostNameDeclaration>();
        var serviceNames = services
            .Where(s => s.HostNames.Count > 0)
            .Select(s => s.Name)
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
        var aliasesByServiceId = servicesByHostName
            .Where(o => o.Value.Count == 1 && !serviceNames.Contains(o.Key))
            .ToLookup(o => o.Value[0].Id, o => o.Key);
        foreach (var service in services.Where(s => s.HostNames.Count > 0))
        {
            names.Add(
                new HostNameDeclaration
                {
                    Id = service.Id,
                    Name = service.Name,
                    Scope = context.ProjectName,
                    OtherNames = [.. aliasesByServiceId[service.Id].Order(StringComparer.Ordinal)],
                    WorkloadIds = [.. servicesByHostName[service.Name].Select(s => s.Id)],
                    Ports = [.. ComposePortReader.ReadContainerPorts(service.Node, context).Select(p => new PortMapping(p, p))],
                    At = ComposeContext.CreateEvidence(service.At, $"{service.Name}:"),
                }
            );
        }

        // An alias that several services share resolves to any of them.
        var sharedAliases = servicesByHostName.Where(o => o.Value.Count > 1 && !serviceNames.Contains(o.Key));
        foreach (var (name, aliasOwners) in sharedAliases)
        {
            names.Add(
                new HostNameDeclaration
                {
                    Id = $"{context.TargetId}/alias/{name}",
                    Name = name,
                    Scope = context.ProjectName,
                    WorkloadIds = [.. aliasOwners.Select(c => c.Id)],
                    At = ComposeContext.CreateEvidence(aliasOwners[0].At, $"alias {name}"),
                }
            );
        }

        names.AddRange(ReadExtraHosts(services, context, servicesByHostName.Keys));
        return names.ToImmutable();

        void AddOwner(string name, ComposeService service)
        {
            var list = servicesByHostName.GetOrAddNew(name);
            if (!list.Contains(service))
            {
                list.Add(service);
            }
        }
    }

    /// <summary>
    /// Adds the aliases that <c>links</c> defines. An alias applies to one container only, so one that hides a service is
    /// reported as a gap instead.
    /// </summary>
    private static void AddLinkAliases(
        IReadOnlyList<ComposeService> services,
        ComposeContext context,
        Action<string, ComposeService> addOwner
    )
    {
        var byName = services.ToDictionary(s => s.Name, StringComparer.Ordinal);
        foreach (var service in services)
        {
            foreach (var link in service.Node["links"]?.Items ?? [])
            {
                var parts = context.Expand(link).Text.Split(':');
                if (parts is not [var target, var alias] || alias == target || !byName.TryGetValue(target, out var linked))
                {
                    continue;
                }

                if (byName.ContainsKey(alias))
                {
                    context.ReportGap(
                        link.At,
                        $"the link alias '{alias}' hides the service of that name for one container and is not applied"
                    );
                }
                else
                {
                    addOwner(alias, linked);
                }
            }
        }
    }

    private static IEnumerable<HostNameDeclaration> ReadExtraHosts(
        IReadOnlyList<ComposeService> services,
        ComposeContext context,
        IEnumerable<string> declaredNames
    )
    {
        var seen = new HashSet<string>(declaredNames, StringComparer.OrdinalIgnoreCase);
        foreach (var service in services)
        {
            var extraHosts = service.Node["extra_hosts"] is { } hosts ? ComposeMerger.NormalizeExtraHosts(hosts).Entries : [];
            foreach (var (name, at, value) in extraHosts)
            {
                var address = context.Expand(value).Text.Trim('[', ']');
                if (!IPAddress.TryParse(address, out _) || !seen.Add(name))
                {
                    continue;
                }

                yield return new HostNameDeclaration
                {
                    Id = NodeId.FormatHost(name.ToLowerInvariant()),
                    Name = name,
                    Scope = context.ProjectName,
                    ExternalAddress = new EndpointAddress(address),
                    At = ComposeContext.CreateEvidence(at, $"extra_hosts: {name}"),
                };
            }
        }
    }
}
