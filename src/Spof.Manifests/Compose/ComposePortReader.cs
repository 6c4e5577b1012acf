using System.Net;
using Spof.Shared;

namespace Spof.Manifests.Compose;

/// <summary>Reads <c>ports</c>, in short and long syntax, and <c>expose</c>.</summary>
internal static class ComposePortReader
{
    private const int MaxExpandedRangeLength = 100;

    public static List<PublishedPort> ReadPublishedPorts(YamlNode service, ComposeContext context)
    {
        var ports = new List<PublishedPort>();
        var seen = new HashSet<(string, string, string, string)>();
        foreach (var node in service["ports"]?.Items ?? [])
        {
            var spec = node is YamlMapping ? ParseLongSyntax(node, context) : ParseShortSyntax(node, context);
            if (spec is null || !seen.Add((spec.HostIp, spec.HostPort, spec.ContainerPort, spec.Protocol)))
            {
                continue;
            }

            var hostPortPrefix = spec.HostPort.Length == 0 ? "" : spec.HostPort + ":";
            var evidence = ComposeContext.CreateEvidence(node.At, $"ports: {hostPortPrefix}{spec.ContainerPort}");
            var hostPort = ParseFirstPort(spec.HostPort);
            var containerPort = ParseFirstPort(spec.ContainerPort);
            if (containerPort is null)
            {
                context.ReportGap(node.At, "the container port cannot be read");
            }

            ports.Add(
                new PublishedPort(hostPort, containerPort, IsLoopback(spec.HostIp), IsRandom: spec.HostPort.Length == 0, evidence)
            );
        }

        return ports;
    }

    /// <summary>Returns the container ports of a service, published or not. A long range yields only its two ends.</summary>
    public static SortedSet<int> ReadContainerPorts(YamlNode service, ComposeContext context)
    {
        var ports = new SortedSet<int>();
        foreach (var node in service["ports"]?.Items ?? [])
        {
            if ((node is YamlMapping ? ParseLongSyntax(node, context) : ParseShortSyntax(node, context)) is { } spec)
            {
                ports.UnionWith(ExpandPortRange(spec.ContainerPort));
            }
        }

        foreach (var node in service["expose"]?.Items ?? [])
        {
            ports.UnionWith(ExpandPortRange(context.Expand(node).Text.Split('/')[0]));
        }

        return ports;
    }

    private static PortSpec? ParseLongSyntax(YamlNode node, ComposeContext context)
    {
        if (node["target"] is not { } target)
        {
            return null;
        }

        return new PortSpec(
            context.Expand(node["host_ip"]).Text,
            context.Expand(node["published"]).Text,
            context.Expand(target).Text,
            node["protocol"]?.Text ?? "tcp"
        );
    }

    private static PortSpec? ParseShortSyntax(YamlNode node, ComposeContext context)
    {
        var text = context.Expand(node).Text;
        if (text.Length == 0)
        {
            return null;
        }

        var slash = text.LastIndexOf('/');
        var protocol = slash < 0 ? "tcp" : text[(slash + 1)..];
        var rest = slash < 0 ? text : text[..slash];
        var (hostBinding, containerPort) = SplitAtLastColon(rest);
        var (ip, hostPort) = hostBinding is null
            ? ("", "")
            : SplitAtLastColon(hostBinding) switch
            {
                (null, var only) when only.Contains('.') => (only, ""),
                (null, var only) => ("", only),
                var (address, port) => (address, port),
            };
        return new PortSpec(ip.Trim('[', ']'), hostPort, containerPort, protocol);
    }

    /// <summary>Splits the text at the last colon that is outside brackets and variable references.</summary>
    private static (string? Head, string Tail) SplitAtLastColon(string text)
    {
        var depth = 0;
        for (var i = text.Length - 1; i >= 0; i--)
        {
            depth += text[i] switch
            {
                ']' or '}' => 1,
                '[' or '{' => -1,
                _ => 0,
            };
            if (text[i] == ':' && depth == 0)
            {
                return (text[..i], text[(i + 1)..]);
            }
        }

        return (null, text);
    }

    private static bool? IsLoopback(string ip)
    {
        if (ip.Length == 0)
        {
            return false;
        }

        if (ip.Contains('$'))
        {
            return null;
        }

        return ip.Equals("localhost", StringComparison.OrdinalIgnoreCase)
            || (IPAddress.TryParse(ip, out var address) && IPAddress.IsLoopback(address));
    }

    private static int? ParseFirstPort(string range) => HostPortParser.ParsePort(range.Split('-')[0]);

    private static IEnumerable<int> ExpandPortRange(string range)
    {
        var ends = range.Split('-');
        if (HostPortParser.ParsePort(ends[0]) is not { } first)
        {
            return [];
        }

        if (ends.Length < 2 || HostPortParser.ParsePort(ends[1]) is not { } last || last < first)
        {
            return [first];
        }

        return last - first < MaxExpandedRangeLength ? Enumerable.Range(first, last - first + 1) : [first, last];
    }

    /// <summary>Represents the fields of one <c>ports</c> entry.</summary>
    /// <param name="HostIp">The host address, or an empty string for all addresses.</param>
    /// <param name="HostPort">The host port or range, or an empty string if the container engine chooses it.</param>
    /// <param name="ContainerPort">The container port or range.</param>
    /// <param name="Protocol">The protocol, "tcp" or "udp".</param>
    private sealed record PortSpec(string HostIp, string HostPort, string ContainerPort, string Protocol);
}
