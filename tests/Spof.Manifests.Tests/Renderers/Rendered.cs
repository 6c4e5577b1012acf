using System.Diagnostics;
using Spof.Manifests.Kubernetes;
using Spof.Manifests.Kubernetes.Deployments;
using Spof.Manifests.Kubernetes.Helm;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;
using Spof.Model;

namespace Spof.Manifests.Tests.Renderers;

/// <summary>The objects of a chart or overlay, as we make them and as the real tool does.</summary>
internal sealed record Rendered(List<Value> Objects, List<Gap> Gaps)
{
    /// <summary>The folder that holds the real tools; null where nobody names one.</summary>
    public static string? Tools { get; } = Environment.GetEnvironmentVariable("SPOF_RENDERERS");

    public static FileSet FilesIn(string root) =>
        new(root, ManifestFiles.List(new() { Root = root }, default).Paths, int.MaxValue);

    public static Rendered ByUs(FileSet files, string folder, StatedDeployments? stated = null)
    {
        var rendering = new Rendering(new(files, "Production") { Stated = stated ?? new() }, "test", new("test", 1));
        return new(
            Chart.IsAt(folder, files)
                ? new HelmRenderer(new("demo", null, Value.Null), rendering).Render(folder)
                : [.. Deployment.OfOverlay(folder, new("test", 1)).Render(rendering)],
            rendering.Gaps
        );
    }

    /// <summary>Null where the tool refuses.</summary>
    public static List<Value>? ByTheRealTool(string folder)
    {
        string[] command = File.Exists(Path.Join(folder, Chart.FileName))
            ? ["helm", "template", "demo", folder]
            : ["kustomize", "build", "--load-restrictor", "LoadRestrictionsNone", folder];
        return Run(folder, command) is { } text ? [.. YamlConversion.Parse(text).SelectMany(ObjectValues.ObjectsIn)] : null;
    }

    /// <summary>What a real tool prints; null where it fails. Skips the test where the tool is not there.</summary>
    public static string? Run(string folder, params string[] command)
    {
        Assert.SkipUnless(File.Exists(Path.Join(Tools, command[0])), $"SPOF_RENDERERS names no folder with {command[0]}.");
        using var tool = Process.Start(
            new ProcessStartInfo(Path.Join(Tools, command[0]), command[1..])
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

    /// <summary>The paths of all that differs in the objects that are read, apart from what we call unknown, and sums of texts.</summary>
    public IEnumerable<string> DifferencesFrom(List<Value> real) =>
        Differences(ById(Objects), ById(real), "").Concat(Gaps.Where(g => g.IsError).Select(g => $"{g.At} {g.Reason}"));

    private static Value ById(List<Value> objects) =>
        Value.MapOf(
            objects
                .Where(o => KindCatalog.IsRead(o.Group, o.ObjectKind, OperatorCatalog.BuiltIn))
                .Select(o => ($"{o.ObjectKind}:{o.Namespace}:{o.Name}", o))
        );

    private static IEnumerable<string> Differences(Value ours, Value real, string path) =>
        ours.Map is not null && real.Map is not null
            ? ours.Map.Keys.Union(real.Map.Keys).SelectMany(key => Differences(ours[key], real[key], $"{path}/{key}"))
        : ours.Items.Count > 0 && ours.Items.Count == real.Items.Count
            ? ours.Items.SelectMany((item, i) => Differences(item, real.Items[i], $"{path}/{i}"))
        : ours.Unknown is not null || ours.IsSameAs(real) || path.Contains("checksum", StringComparison.Ordinal) ? []
        : [$"{path}: {Templates.GoText.ToJson(ours)} instead of {Templates.GoText.ToJson(real)}"];
}
