namespace Spof.Shared;

/// <summary>Matches hosts against a configured list. An entry matches the host itself and all of its subdomains.</summary>
internal static class HostSuffixMatcher
{
    public static bool MatchesAny(IReadOnlyCollection<string> suffixes, string host)
    {
        foreach (var entry in suffixes)
        {
            var suffix = entry.TrimStart('*', '.');
            if (
                suffix.Length > 0
                && host.EndsWith(suffix, StringComparison.OrdinalIgnoreCase)
                && (host.Length == suffix.Length || host[host.Length - suffix.Length - 1] == '.')
            )
            {
                return true;
            }
        }

        return false;
    }
}
