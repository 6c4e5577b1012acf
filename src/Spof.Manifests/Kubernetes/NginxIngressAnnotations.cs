using System.Globalization;
using Spof.Manifests.Proxies;

namespace Spof.Manifests.Kubernetes;

/// <summary>
/// Reads the timeout and retry settings in the ingress-nginx annotations of an Ingress. Omitted settings come from the
/// controller's global configuration and are treated as unknown.
/// </summary>
internal static class NginxIngressAnnotations
{
    private const string AnnotationPrefix = "nginx.ingress.kubernetes.io/";

    public static Resilience? ReadResilience(KubernetesObject ingress)
    {
        var annotations = (ingress.Node.Find("metadata", "annotations")?.Entries ?? [])
            .Where(a =>
                a.Key
                    is AnnotationPrefix + "proxy-read-timeout"
                        or AnnotationPrefix + "proxy-next-upstream"
                        or AnnotationPrefix + "proxy-next-upstream-tries"
            )
            .ToDictionary(a => a.Key[AnnotationPrefix.Length..], a => (a.Value.Text, a.KeyPosition), StringComparer.Ordinal);
        if (annotations.Count == 0)
        {
            return null;
        }

        var isRetryDisabled = annotations.GetValueOrDefault("proxy-next-upstream").Text == "off";
        var triesText = annotations.GetValueOrDefault("proxy-next-upstream-tries").Text;
        var isNumber = int.TryParse(triesText, NumberStyles.None, CultureInfo.InvariantCulture, out var number);
        int? tries = isNumber && number > 0 ? number : null;
        var timeoutSeconds = ProxyDurationParser.ParseSeconds(annotations.GetValueOrDefault("proxy-read-timeout").Text);
        var evidence = annotations
            .OrderBy(annotation => annotation.Value.KeyPosition)
            .Select(annotation =>
                ProxyResilience.CreateEvidence(annotation.Value.KeyPosition, $"{annotation.Key}: {annotation.Value.Text}")
            );
        return ProxyResilience.Create(timeoutSeconds, isRetryDisabled ? 1 : tries, defaultTimeoutName: null, evidence);
    }
}
