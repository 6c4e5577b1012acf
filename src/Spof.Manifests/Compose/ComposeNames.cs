using System.Net;
using Spof.Text;

namespace Spof.Manifests.Compose;

/// <summary>Reads the host names of a project: service names, container names, aliases, links and extra hosts.</summary>
internal static class ComposeNames
{
    public static ImmutableArray<NameDeclaration> NamesOfServices(IReadOnlyList<ComposeService> services, ComposeContext context)
    {
        var owners = new Dictionary<string, List<ComposeService>>(StringComparer.OrdinalIgnoreCase);
        foreach (var service in services)
        {
            foreach (var name in service.Names)
            {
                Own(name, service);
            }
        }

        Links(services, context, Own);
        var names = ImmutableArray.CreateBuilder<NameDeclaration>();
        var serviceNames = services.Where(s => s.Names.Count > 0).Select(s => s.Name).ToHashSet(StringComparer.OrdinalIgnoreCase);
        var others = owners
            .Where(o => o.Value.Count == 1 && !serviceNames.Contains(o.Key))
            .ToLookup(o => o.Value[0].Id, o => o.Key);
        foreach (var service in services.Where(s => s.Names.Count > 0))
        {
            names.Add(
                new NameDeclaration
                {
                    Id = service.Id,
                    Name = service.Name,
                    Scope = context.Project,
                    OtherNames = [.. others[service.Id].Order(StringComparer.Ordinal)],
                    WorkloadIds = [.. owners[service.Name].Select(s => s.Id)],
                    Ports = [.. ComposePorts.Container(service.Node, context).Select(p => new PortMapping(null, p, p))],
                    At = ComposeContext.At(service.At, $"{service.Name}:"),
                }
            );
        }

        // An alias that several services share resolves to any of them.
        foreach (var (name, carriers) in owners.Where(o => o.Value.Count > 1 && !serviceNames.Contains(o.Key)))
        {
            names.Add(
                new NameDeclaration
                {
                    Id = $"{context.TargetId}/alias/{name}",
                    Name = name,
                    Scope = context.Project,
                    WorkloadIds = [.. carriers.Select(c => c.Id)],
                    At = ComposeContext.At(carriers[0].At, $"alias {name}"),
                }
            );
        }

        names.AddRange(ExtraHosts(services, context, owners.Keys));
        return names.ToImmutable();

        void Own(string name, ComposeService service)
        {
            var list = owners.GetOrNew(name);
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
    private static void Links(IReadOnlyList<ComposeService> services, ComposeContext context, Action<string, ComposeService> own)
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
                    context.Gap(
                        link.At,
                        $"the link alias '{alias}' hides the service of that name for one container and is not applied"
                    );
                }
                else
                {
                    own(alias, linked);
                }
            }
        }
    }

    private static IEnumerable<NameDeclaration> ExtraHosts(
        IReadOnlyList<ComposeService> services,
        ComposeContext context,
        IEnumerable<string> taken
    )
    {
        var seen = new HashSet<string>(taken, StringComparer.OrdinalIgnoreCase);
        foreach (var service in services)
        {
            foreach (
                var (name, at, value) in service.Node["extra_hosts"] is { } hosts ? ComposeMerge.ExtraHosts(hosts).Entries : []
            )
            {
                var address = context.Expand(value).Text.Trim('[', ']');
                if (!IPAddress.TryParse(address, out _) || !seen.Add(name))
                {
                    continue;
                }

                yield return new NameDeclaration
                {
                    Id = $"host:{name.ToLowerInvariant()}",
                    Name = name,
                    Scope = context.Project,
                    External = new EndpointAddress(address),
                    At = ComposeContext.At(at, $"extra_hosts: {name}"),
                };
            }
        }
    }
}
