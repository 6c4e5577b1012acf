using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Text;

namespace Spof.Manifests.Proxies.HAProxy;

/// <summary>
/// Reads the routes of each listener in an HAProxy configuration. In a Go template (confd, consul-template), the sections are
/// read, and the servers that the template generates are unknown.
/// </summary>
internal sealed partial class HAProxyConfigParser : IProxyConfigParser
{
    private static readonly string[] Proxying = ["frontend", "backend", "listen"];

    private static readonly string[] Other =
    [
        "global",
        "defaults",
        "userlist",
        "peers",
        "mailers",
        "resolvers",
        "cache",
        "program",
        "http-errors",
        "ring",
        "fcgi-app",
        "log-forward",
        "crt-store",
        "log-profile",
        "traces",
        "acme",
    ];

    public string Format => "haproxy";

    public bool Claims(string fileName, string text)
    {
        var name = RootedPath.FileName(fileName);
        var isNamedSo =
            name.Contains("haproxy", StringComparison.OrdinalIgnoreCase)
            || name.EndsWith(".cfg", StringComparison.OrdinalIgnoreCase);
        return isNamedSo && Section().IsMatch(text);
    }

    public ProxyRoutes Parse(ProxyConfigSource source)
    {
        var collector = new RouteCollector(source);
        var sections = Sections(source, collector);
        var backends = new Dictionary<string, HAProxySection>(StringComparer.Ordinal);
        // The files in a folder form one configuration, so a backend can be in a different file than its frontend.
        var beside = source
            .Include("*.cfg")
            .Where(f => f.FileName != source.FileName)
            .SelectMany(f => Sections(source with { Text = f.Text, Origin = f.Origin }, collector));
        foreach (var section in sections.Concat(beside).Where(s => s.Kind is "backend" or "listen"))
        {
            backends.TryAdd(section.Name, section);
        }

        foreach (var section in sections.Where(s => s.Kind is "frontend" or "listen"))
        {
            new HAProxyRouting(section, backends, collector).Collect();
        }

        return collector.ToRoutes();
    }

    private static List<HAProxySection> Sections(ProxyConfigSource source, RouteCollector collector)
    {
        var sections = new List<HAProxySection>();
        HAProxySection? current = null;
        HAProxyLimits? defaults = null;
        var isDefaults = false;
        foreach (var (line, isTemplate) in HAProxyLine.Split(source.Text, source.Origin))
        {
            if (isTemplate)
            {
                if (current is not null)
                {
                    current.UnknownReason ??= "a template generates the servers when the proxy starts";
                }
            }
            else if (Proxying.Contains(line.Keyword))
            {
                current = new HAProxySection(line.Keyword, line.Words.Length > 1 ? line.Words[1] : "", line.At)
                {
                    Limits = defaults ?? HAProxyLimits.None,
                };
                sections.Add(current);
                // Legacy syntax: listen NAME ADDRESS
                if (line is { Keyword: "listen" or "frontend", Words: [_, _, var address, ..] } && address.Contains(':'))
                {
                    Bind(current, address, line.At, collector);
                }
            }
            else if (Other.Contains(line.Keyword))
            {
                current = null;
                isDefaults = line.Keyword == "defaults";
                defaults = isDefaults ? HAProxyLimits.None : defaults;
            }
            else if (current is not null)
            {
                Take(current, line, collector);
            }
            else if (isDefaults)
            {
                defaults = defaults!.With(line);
            }
        }

        return sections;
    }

    private static void Take(HAProxySection section, HAProxyLine line, RouteCollector collector)
    {
        switch (line.Words)
        {
            case ["bind", var addresses, ..]:
                Bind(section, addresses, line.At, collector);
                break;
            case ["server", _, var address, .. var options]:
                Server(section, address, options, line.At, collector);
                break;
            case ["server", ..]:
                collector.AddGap(new Gap(line.At, "haproxy: a server without an address is not read", GapKind.Error));
                break;
            case ["server-template", _, _, var address, .. var options]:
                Server(section, address, options, line.At, collector);
                break;
            case ["default_backend", var name, ..]:
                section.DefaultBackend = collector.Expand(name).Text;
                section.DefaultBackendAt = line.At;
                break;
            case ["use_backend", var name, .. var condition]:
                section.Uses.Add((collector.Expand(name).Text, condition, line.At));
                break;
            case ["acl", var name, .. var test]:
                section.AccessLists.GetOrNew(name).Add(HAProxyTest.Parse(test));
                break;
            default:
                section.Limits = section.Limits.With(line);
                break;
        }
    }

    private static void Bind(HAProxySection section, string addresses, SourcePosition at, RouteCollector collector)
    {
        foreach (var address in collector.Expand(addresses).Text.Split(',', StringSplitOptions.RemoveEmptyEntries))
        {
            if (!address.StartsWith("unix@", StringComparison.Ordinal) && !address.StartsWith('/'))
            {
                section.Binds.Add((BackendAddress.ListenPort(address), at));
            }
        }
    }

    private static void Server(
        HAProxySection section,
        string address,
        string[] options,
        SourcePosition at,
        RouteCollector collector
    )
    {
        if (
            options.Contains("disabled")
            || options.AsSpan().IndexOf(["weight", "0"]) >= 0
            || address.StartsWith("unix@", StringComparison.Ordinal)
            || address.StartsWith('/')
        )
        {
            return;
        }

        var expanded = collector.Expand(address);
        var text = expanded.Text;
        if (text.StartsWith("ipv4@", StringComparison.Ordinal) || text.StartsWith("ipv6@", StringComparison.Ordinal))
        {
            text = text[5..];
        }

        if (collector.Backend(text, options.Contains("backup"), at) is { } backend)
        {
            section.Servers.Add(backend);
            if (
                !backend.IsBackup
                && (
                    options.Contains("no-check")
                    || !(section.Limits.ChecksServers || options.Contains("check") || options.Contains("track"))
                )
            )
            {
                section.Unchecked.Add(backend);
            }
        }
        else
        {
            section.UnknownReason ??= expanded.UnknownReason ?? "the address of a server cannot be read";
        }
    }

    [GeneratedRegex(@"^(frontend|backend|listen)\b", RegexOptions.Multiline | RegexOptions.CultureInvariant)]
    private static partial Regex Section();
}
