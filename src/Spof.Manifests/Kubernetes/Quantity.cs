using System.Globalization;

namespace Spof.Manifests.Kubernetes;

/// <summary>Amounts as Kubernetes writes them: "500m", "1.5", "128Mi", "2e3".</summary>
internal static class Quantity
{
    private static readonly (string Suffix, decimal Factor)[] Suffixes =
    [
        ("Ki", 1024m),
        ("Mi", 1024m * 1024),
        ("Gi", 1024m * 1024 * 1024),
        ("Ti", 1024m * 1024 * 1024 * 1024),
        ("Pi", 1024m * 1024 * 1024 * 1024 * 1024),
        ("Ei", 1024m * 1024 * 1024 * 1024 * 1024 * 1024),
        ("n", 1e-9m),
        ("u", 1e-6m),
        ("m", 1e-3m),
        ("k", 1e3m),
        ("M", 1e6m),
        ("G", 1e9m),
        ("T", 1e12m),
        ("P", 1e15m),
        ("E", 1e18m),
    ];

    /// <returns>The amount in its base unit (cores, bytes); null for what is no amount, or none above zero.</returns>
    public static decimal? Parse(string? text)
    {
        if (text is null)
        {
            return null;
        }

        var (suffix, factor) = Array.Find(Suffixes, s => text.EndsWith(s.Suffix, StringComparison.Ordinal));
        return
            decimal.TryParse(
                text.AsSpan(0, text.Length - (suffix?.Length ?? 0)),
                NumberStyles.Float,
                CultureInfo.InvariantCulture,
                out var number
            ) && number is > 0 and < 1_000_000_000_000_000
            ? number * (suffix is null ? 1 : factor)
            : null;
    }
}
