using Spof.Manifests.Containers;
using Spof.Text;

namespace Spof.Manifests.Kubernetes;

/// <summary>Reads which pages the kubelet asks of a container: by itself, or through a command such as curl.</summary>
internal static class ProbeReader
{
    private const string Liveness = "livenessProbe";

    private static readonly string[] Kinds = [Liveness, "readinessProbe"];

    public static ImmutableArray<ProbeDeclaration> ProbesOfContainer(YamlNode container)
    {
        ImmutableArray<ProbeDeclaration> probes = [];
        foreach (var kind in Kinds)
        {
            if (container[kind] is { } probe && PathOf(probe) is { } written)
            {
                var path = Redaction.Path("/" + written.Split('?')[0].Trim('/'));
                probes = probes.Add(
                    new(kind == Liveness, path, new Evidence(EvidenceLayer.Manifest, probe.At, $"{kind}: {path}"))
                );
            }
        }

        return probes;
    }

    private static string? PathOf(YamlNode probe)
    {
        if (probe["httpGet"] is { } request)
        {
            return request["path"]?.Text ?? "/";
        }

        // Without being told to fail, curl is content with any answer.
        string[] words =
        [
            .. (probe.Find("exec", "command")?.Items ?? []).SelectMany(word => CommandWords.Split(word.Text ?? "")),
        ];
        return words.Any(w => w is "wget" or "--fail" || (w is ['-', not '-', ..] && w.Contains('f', StringComparison.Ordinal)))
            ? words
                .Select(w =>
                    Uri.TryCreate(w, UriKind.Absolute, out var uri) && uri is { IsLoopback: true, IsFile: false }
                        ? uri.AbsolutePath
                        : null
                )
                .FirstOrDefault(p => p is not null)
            : null;
    }
}
