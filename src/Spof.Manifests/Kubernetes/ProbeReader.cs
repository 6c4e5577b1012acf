using Spof.Manifests.Containers;
using Spof.Text;

namespace Spof.Manifests.Kubernetes;

/// <summary>Reads the HTTP paths that a container's probes request, with <c>httpGet</c> or a command such as curl.</summary>
internal static class ProbeReader
{
    private const string LivenessProbeField = "livenessProbe";

    private static readonly string[] ProbeFields = [LivenessProbeField, "readinessProbe"];

    public static ImmutableArray<ProbeDeclaration> ReadProbes(YamlNode container)
    {
        ImmutableArray<ProbeDeclaration> probes = [];
        foreach (var kind in ProbeFields)
        {
            if (container[kind] is { } probe && GetRequestPath(probe) is { } requestPath)
            {
                var path = Redaction.RedactPath("/" + requestPath.Split('?')[0].Trim('/'));
                probes = probes.Add(
                    new(kind == LivenessProbeField, path, new Evidence(EvidenceLayer.Manifest, probe.At, $"{kind}: {path}"))
                );
            }
        }

        return probes;
    }

    private static string? GetRequestPath(YamlNode probe)
    {
        if (probe["httpGet"] is { } request)
        {
            return request["path"]?.Text ?? "/";
        }

        // Without --fail, curl succeeds on any status code, so the probe does not depend on the response.
        string[] words =
        [
            .. (probe.Find("exec", "command")?.Items ?? []).SelectMany(word => CommandLineTokenizer.Split(word.Text ?? "")),
        ];
        if (!words.Any(EnablesFailureOnHttpError))
        {
            return null;
        }

        return words.Select(GetLoopbackPath).FirstOrDefault(path => path is not null);
    }

    private static bool EnablesFailureOnHttpError(string word) =>
        word is "wget" or "--fail" || (word is ['-', not '-', ..] && word.Contains('f', StringComparison.Ordinal));

    private static string? GetLoopbackPath(string word) =>
        Uri.TryCreate(word, UriKind.Absolute, out var uri) && uri is { IsLoopback: true, IsFile: false }
            ? uri.AbsolutePath
            : null;
}
