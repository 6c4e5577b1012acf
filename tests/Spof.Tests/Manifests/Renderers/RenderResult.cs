using System.Diagnostics;
using Spof.Manifests.Kubernetes;
using Spof.Manifests.Kubernetes.Deployments;
using Spof.Manifests.Kubernetes.Helm;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;
using Spof.Model;

namespace Spof.Manifests.Tests.Renderers;

/// <summary>Holds the objects of a chart or overlay, and compares the built-in renderer with the real tool.</summary>
internal sealed record RenderResult(List<Value> Objects, List<Gap> Gaps)
{
    public static ScannedFiles ListFiles(string root) =>
        new(root, ManifestFileLister.List(new() { Root = root }, default).Paths, int.MaxValue);

    public static RenderResult RenderBuiltIn(ScannedFiles files, string folder, DeploymentSettings? stated = null)
    {
        var rendering = new RenderContext(
            new(files, "Production") { ConfiguredDeployments = stated ?? new() },
            "test",
            new("test", 1)
        );
        return new(
            HelmChart.IsChartFolder(folder, files)
                ? new HelmRenderer(new("demo", null, Value.Null), rendering).Render(folder)
                : [.. DeploymentSource.FromOverlay(folder, new("test", 1)).Render(rendering)],
            rendering.Gaps
        );
    }

    /// <summary>Returns null if the tool rejects the input.</summary>
    public static List<Value>? RenderWithRealTool(string folder)
    {
        string[] command = File.Exists(Path.Join(folder, HelmChart.FileName))
            ? ["helm", "template", "demo", folder]
            : ["kustomize", "build", "--load-restrictor", "LoadRestrictionsNone", folder];
        return Run(folder, command) is { } text
            ? [.. YamlValueConverter.Parse(text).SelectMany(KubernetesValueExtensions.EnumerateObjects)]
            : null;
    }

    /// <summary>Returns the output of a real tool, or null if it fails. Skips the test if the tool is not installed.</summary>
    public static string? Run(string folder, params string[] command)
    {
        using var tool = Process.Start(
            new ProcessStartInfo(ProgramLocator.Require(command[0]), command[1..])
            {
                WorkingDirectory = folder,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            }
        )!;
        tool.BeginErrorReadLine();
        var text = tool.StandardOutput.ReadToEnd();
        tool.WaitForExit();
        return tool.ExitCode == 0 ? text : null;
    }

    /// <summary>
    /// Returns the paths of all differences in the objects that are read, ignoring unknown values and checksums.
    /// </summary>
    public IEnumerable<string> FindDifferencesFrom(List<Value> real) =>
        FindDifferences(IndexById(Objects), IndexById(real), "")
            .Concat(Gaps.Where(g => g.IsError).Select(g => $"{g.At} {g.Reason}"));

    private static Value IndexById(List<Value> objects) =>
        Value.CreateMap(
            objects
                .Where(o => KubernetesKindCatalog.IsSupportedKind(o.Group, o.ObjectKind, OperatorCatalog.BuiltIn))
                .Select(o => ($"{o.ObjectKind}:{o.Namespace}:{o.Name}", o))
        );

    private static IEnumerable<string> FindDifferences(Value ours, Value real, string path) =>
        ours.Map is not null && real.Map is not null
            ? ours.Map.Keys.Union(real.Map.Keys).SelectMany(key => FindDifferences(ours[key], real[key], $"{path}/{key}"))
        : ours.Items.Count > 0 && ours.Items.Count == real.Items.Count
            ? ours.Items.SelectMany((item, i) => FindDifferences(item, real.Items[i], $"{path}/{i}"))
        : ours.Unknown is not null || ours.HasSameData(real) || path.Contains("checksum", StringComparison.Ordinal) ? []
        : [$"{path}: {Templates.GoFormatter.ToJson(ours)} instead of {Templates.GoFormatter.ToJson(real)}"];
}
