using System.Globalization;
using Spof.Manifests.Proxies;

namespace Spof.Manifests.Kubernetes;

/// <summary>
/// Reads the timeout and retry settings in the ingress-nginx annotations of an Ingress. Omitted settings come from the
/// controller's global configuration and are treated as unknown.
/// </summary>
internal static class IngressLimits
{
    private const string Prefix = "nginx.ingress.kubernetes.io/";

    public static Resilience? LimitsOfIngress(KubernetesObject ingress)
    {
        var stated = (ingress.Node.Find("metadata", "annotations")?.Entries ?? [])
            .Where(a =>
                a.Key is Prefix + "proxy-read-timeout" or Prefix + "proxy-next-upstream" or Prefix + "proxy-next-upstream-tries"
            )
            .ToDictionary(a => a.Key[Prefix.Length..], a => (a.Value.Text, a.KeyAt), StringComparer.Ordinal);
        if (stated.Count == 0)
        {
            return null;
        }

        var isOff = stated.GetValueOrDefault("proxy-next-upstream").Text == "off";
        int? tries =
            int.TryParse(
                stated.GetValueOrDefault("proxy-next-upstream-tries").Text,
                NumberStyles.None,
                CultureInfo.InvariantCulture,
                out var number
            )
            && number > 0
                ? number
                : null;
        return Forwarding.ResilienceOfProxy(
            DurationText.Seconds(stated.GetValueOrDefault("proxy-read-timeout").Text),
            isOff ? 1 : tries,
            null,
            stated.OrderBy(s => s.Value.KeyAt).Select(s => Forwarding.At(s.Value.KeyAt, $"{s.Key}: {s.Value.Text}"))
        );
    }
}
