using System.Formats.Tar;
using System.IO.Compression;
using Spof.Manifests.Tests.Scanning;
using Spof.Model;

namespace Spof.Manifests.Tests.Renderers;

/// <summary>Creates small charts and manifests, and describes the workloads that are analyzed.</summary>
internal static class ReleaseTree
{
    public static string CreateDeployment(string name, string replicas = "1", string? image = null, string address = "") =>
        $$"""
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: {{name}}
            spec:
              replicas: {{replicas}}
              template:
                spec:
                  containers:
                  - name: main
                    image: {{image ?? "acme/" + name}}
                    env: [{ name: URL, value: "{{address}}" }]
            ---
            apiVersion: v1
            kind: Service
            metadata:
              name: {{name}}

            """;

    /// <summary>Creates a chart with one Deployment, which is named after the folder and has <c>count</c> replicas.</summary>
    public static (string, string)[] CreateChart(string folder, string address = "")
    {
        var name = folder.Split('/')[^1];
        return
        [
            ($"{folder}/Chart.yaml", $"name: {name}"),
            ($"{folder}/values.yaml", "count: 1"),
            ($"{folder}/templates/all.yaml", CreateDeployment(name, "{{ .Values.count }}", address: address)),
        ];
    }

    public static void Pack(string name, string archive)
    {
        using var source = new TempTree(CreateChart(name));
        using var packed = new GZipStream(File.Create(archive), CompressionLevel.Fastest);
        TarFile.CreateFromDirectory(Path.Join(source.Root, name), packed, includeBaseDirectory: true);
    }

    public static ManifestModel Read(params (string, string)[] files)
    {
        using var tree = new TempTree(files);
        return tree.Read();
    }

    public static string Describe(ManifestModel model) =>
        string.Join(
            "; ",
            from target in model.Targets
            where target is { IsVariant: false, OtherEnvironment: null }
            select string.Join(", ", target.Workloads.Select(w => $"{w.Name} {w.Instances}"))
        );
}
