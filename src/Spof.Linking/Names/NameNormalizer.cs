using Spof.Shared;

namespace Spof.Linking;

/// <summary>Normalizes names so that similar names compare equal. Used for suggestions and inferred links.</summary>
internal static class NameNormalizer
{
    private static readonly string[] GenericServiceSuffixes =
    [
        "service",
        "api",
        "svc",
        "app",
        "web",
        "server",
        "host",
        "worker",
        "deployment",
    ];

    /// <summary>The words of a configuration key that say that it holds an address, but not whose.</summary>
    private static readonly string[] AddressKeyWords =
    [
        "address",
        "base",
        "client",
        "config",
        "configuration",
        "endpoint",
        "grpc",
        "http",
        "options",
        "services",
        "settings",
        "uri",
        "url",
        "urls",
    ];

    /// <summary>
    /// Returns the lowercase words that tell a name or key from others. <c>OrdersApi:BaseUrl</c> gives only <c>orders</c>.
    /// </summary>
    public static string[] GetDistinctiveWords(string name) =>
        [
            .. NameTokenizer
                .SplitIntoWords(name)
                .Where(word => !GenericServiceSuffixes.Contains(word) && !AddressKeyWords.Contains(word)),
        ];

    /// <summary>Returns the name in lowercase with only its letters and digits.</summary>
    public static string Normalize(string name) => string.Concat(name.Where(char.IsLetterOrDigit)).ToLowerInvariant();

    /// <summary>
    /// Removes generic suffixes, so that <c>Orders.Api</c> and <c>orders-service</c> both become <c>orders</c>.
    /// </summary>
    public static string TrimServiceSuffixes(string name) => TrimSuffixes(GenericServiceSuffixes, name);

    /// <summary>Normalizes a connection name and removes generic suffixes such as "connection" and "db".</summary>
    public static string TrimConnectionSuffixes(string name) =>
        TrimSuffixes(["string", "connection", "context", "database", "db"], name);

    private static string TrimSuffixes(string[] suffixes, string name)
    {
        var core = Normalize(name);
        for (var changed = true; changed; )
        {
            changed = false;
            foreach (var suffix in suffixes)
            {
                if (core.Length > suffix.Length && core.EndsWith(suffix, StringComparison.Ordinal))
                {
                    core = core[..^suffix.Length];
                    changed = true;
                }
            }
        }

        return core;
    }
}
