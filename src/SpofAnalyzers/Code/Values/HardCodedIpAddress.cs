namespace SpofAnalyzers.Code;

/// <summary>Recognizes IP addresses that identify a single remote machine.</summary>
internal static class HardCodedIpAddress
{
    /// <summary>
    /// The addresses that do not identify a single remote machine. Public DNS resolvers use anycast, and code often connects
    /// a socket to one only to learn its own address. The Android emulator host and the Docker bridge are the local machine.
    /// </summary>
    private static readonly HashSet<string> IgnoredAddresses = new(StringComparer.Ordinal)
    {
        "8.8.8.8",
        "8.8.4.4",
        "1.1.1.1",
        "1.0.0.1",
        "9.9.9.9",
        "208.67.222.222",
        "208.67.220.220",
        "2001:4860:4860::8888",
        "2001:4860:4860::8844",
        "2606:4700:4700::1111",
        "2606:4700:4700::1001",
        "10.0.2.2",
        "172.17.0.1",
    };

    /// <summary>
    /// Classifies an IP address as private or public. Returns null for host names and ignored or allowed addresses.
    /// </summary>
    /// <param name="host">The parsed host.</param>
    /// <param name="context">The analysis context, which provides the options.</param>
    public static HostClass? ClassifyIpAddress(string host, FactContext context)
    {
        var hostClass = HostClassifier.Classify(host, context.Options.Hosts).Class;
        if (hostClass is not (HostClass.PrivateIp or HostClass.PublicIp))
        {
            return null;
        }

        var isExempt = IgnoredAddresses.Contains(host) || HostSuffixMatcher.MatchesAny(context.Options.AllowedHosts, host);
        return isExempt ? null : hostClass;
    }
}
