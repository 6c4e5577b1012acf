using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Shared;

namespace Spof.Manifests.Proxies.HAProxy;

/// <summary>
/// Reads the routes of each listener in an HAProxy configuration. In a Go template (confd, consul-template), the sections are
/// read, and the servers that the template generates are unknown.
/// </summary>
internal sealed partial class HAProxyConfigParser : IProxyConfigParser
{
    private static readonly string[] ProxySectionKeywords = ["frontend", "backend", "listen"];

    private static readonly string[] OtherSectionKeywords =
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

    public bool CanParse(string fileName, string text)
    {
        var name = RepositoryPath.GetFileName(fileName);
        var hasMatchingName =
            name.Contains("haproxy", StringComparison.OrdinalIgnoreCase)
            || name.EndsWith(".cfg", StringComparison.OrdinalIgnoreCase);
        return hasMatchingName && ProxySectionRegex().IsMatch(text);
    }

    public ProxyRoutes Parse(ProxyConfigSource source)
    {
        var collector = new RouteCollector(source);
        var sections = ReadSections(source, collector);
        var backends = new Dictionary<string, HAProxySection>(StringComparer.Ordinal);
        // The files in a folder form one configuration, so a backend can be in a different file than its frontend.
        var siblingSections = source
            .ResolveInclude("*.cfg")
            .Where(f => f.FileName != source.FileName)
            .SelectMany(f => ReadSections(source with { Text = f.Text, Origin = f.Origin }, collector));
        foreach (var section in sections.Concat(siblingSections).Where(s => s.Kind is "backend" or "listen"))
        {
            backends.TryAdd(section.Name, section);
        }

        foreach (var section in sections.Where(s => s.Kind is "frontend" or "listen"))
        {
            new HAProxyRouteBuilder(section, backends, collector).CollectRoutes();
        }

        return collector.ToRoutes();
    }

    private static List<HAProxySection> ReadSections(ProxyConfigSource source, RouteCollector collector)
    {
        var sections = new List<HAProxySection>();
        HAProxySection? current = null;
        HAProxyResilienceSettings? defaults = null;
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
            else if (ProxySectionKeywords.Contains(line.Keyword))
            {
                current = new HAProxySection(line.Keyword, line.Words.Length > 1 ? line.Words[1] : "", line.At)
                {
                    Settings = defaults ?? HAProxyResilienceSettings.Default,
                };
                sections.Add(current);
                // Legacy syntax: listen NAME ADDRESS
                if (line is { Keyword: "listen" or "frontend", Words: [_, _, var address, ..] } && address.Contains(':'))
                {
                    AddBindAddresses(current, address, line.At, collector);
                }
            }
            else if (OtherSectionKeywords.Contains(line.Keyword))
            {
                current = null;
                isDefaults = line.Keyword == "defaults";
                defaults = isDefaults ? HAProxyResilienceSettings.Default : defaults;
            }
            else if (current is not null)
            {
                ReadSectionLine(current, line, collector);
            }
            else if (isDefaults)
            {
                defaults = defaults!.WithLine(line);
            }
        }

        return sections;
    }

    private static void ReadSectionLine(HAProxySection section, HAProxyLine line, RouteCollector collector)
    {
        switch (line.Words)
        {
            case ["bind", var addresses, ..]:
                AddBindAddresses(section, addresses, line.At, collector);
                break;
            case ["server", _, var address, .. var options]:
                AddServer(section, address, options, line.At, collector);
                break;
            case ["server", ..]:
                collector.AddGap(new Gap(line.At, "haproxy: a server without an address is not read", GapKind.Error));
                break;
            case ["server-template", _, _, var address, .. var options]:
                AddServer(section, address, options, line.At, collector);
                break;
            case ["default_backend", var name, ..]:
                section.DefaultBackend = collector.ExpandVariables(name).Text;
                section.DefaultBackendAt = line.At;
                break;
            case ["use_backend", var name, .. var condition]:
                section.UseBackendRules.Add((collector.ExpandVariables(name).Text, condition, line.At));
                break;
            case ["acl", var name, .. var test]:
                section.AccessLists.GetOrAddNew(name).Add(HAProxyAclTest.Parse(test));
                break;
            default:
                section.Settings = section.Settings.WithLine(line);
                break;
        }
    }

    private static void AddBindAddresses(HAProxySection section, string addresses, SourcePosition at, RouteCollector collector)
    {
        foreach (var address in collector.ExpandVariables(addresses).Text.Split(',', StringSplitOptions.RemoveEmptyEntries))
        {
            if (!address.StartsWith("unix@", StringComparison.Ordinal) && !address.StartsWith('/'))
            {
                section.Binds.Add((ProxyAddressParser.ParseListenPort(address), at));
            }
        }
    }

    private static void AddServer(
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

        var expanded = collector.ExpandVariables(address);
        var text = expanded.Text;
        if (text.StartsWith("ipv4@", StringComparison.Ordinal) || text.StartsWith("ipv6@", StringComparison.Ordinal))
        {
            text = text[5..];
        }

        if (collector.CreateBackend(text, options.Contains("backup"), at) is { } backend)
        {
            section.Servers.Add(backend);
            var enablesHealthCheck =
                section.Settings.HasDefaultHealthCheck || options.Contains("check") || options.Contains("track");
            var isHealthChecked = enablesHealthCheck && !options.Contains("no-check");
            if (!backend.IsBackup && !isHealthChecked)
            {
                section.UncheckedServers.Add(backend);
            }
        }
        else
        {
            section.UnknownReason ??= expanded.UnknownReason ?? "the address of a server cannot be read";
        }
    }

    [GeneratedRegex(@"^(frontend|backend|listen)\b", RegexOptions.Multiline | RegexOptions.CultureInvariant)]
    private static partial Regex ProxySectionRegex();
}
