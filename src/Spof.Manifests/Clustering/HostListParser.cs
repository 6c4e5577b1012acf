namespace Spof.Manifests.Clustering;

/// <summary>Extracts host names from the formats in which clusters list their members.</summary>
internal static class HostListParser
{
    /// <summary>
    /// Returns the hosts in a list such as <c>n1=http://etcd1:2380,n2=…</c>, <c>server.1=zoo1:2888:3888;2181 …</c>,
    /// <c>1@kafka1:9093,…</c>, <c>gcomm://a,b</c>, <c>'a:1','b:1'</c> or <c>rabbit@host</c>.
    /// </summary>
    public static List<string> ParseHosts(string text)
    {
        var hosts = new List<string>();
        foreach (var piece in text.Split([',', ' ', '\n', '\t'], StringSplitOptions.RemoveEmptyEntries))
        {
            var host = ParseHost(piece.Trim('\'', '"', '[', ']'));
            if (host.Length > 0 && !host.Contains('$') && !hosts.Contains(host))
            {
                hosts.Add(host);
            }
        }

        return hosts;
    }

    private static string ParseHost(string entry)
    {
        var address = entry.Split(';')[0];
        address = address.Split(address.Contains("://", StringComparison.Ordinal) ? "://" : "=", 2)[^1];
        return address.Split('@', 2)[^1].Split('/', ':')[0].Trim().Trim('\'', '"');
    }
}
