using System.Text.Encodings.Web;
using System.Text.Json;
using Spof.Model;

namespace Spof.Manifests.Tests.Compose;

/// <summary>Provides the Compose deployments of a model.</summary>
internal sealed class ComposeScan
{
    private static readonly JsonSerializerOptions Readable = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    public ComposeScan(ManifestModel model)
    {
        Model = model;
        Targets = [.. model.Targets.Where(t => t.Kind == TargetKind.Compose)];
    }

    public ManifestModel Model { get; }

    public IReadOnlyList<TargetDeclaration> Targets { get; }

    public TargetDeclaration Target => Assert.Single(Targets);

    public TargetDeclaration this[string id] => Assert.Single(Targets, t => t.Id == id);

    /// <summary>The whole serialized model.</summary>
    public string Json => JsonSerializer.Serialize(Model, Readable);

    public static WorkloadDeclaration GetService(TargetDeclaration target, string name) =>
        Assert.Single(target.Workloads, w => w.Name == name);

    public WorkloadDeclaration GetService(string name) => GetService(Target, name);

    public Setting GetSetting(string service, string key) =>
        Assert.Single(GetService(service).Containers[0].Environment, s => s.Key == key);

    public Gap GetGap(string part) => Assert.Single(Model.Gaps, g => g.Reason.Contains(part, StringComparison.Ordinal));

    /// <summary>Reads a single <c>compose.yaml</c> file at the root of a system named "shop".</summary>
    public static ComposeScan Read(string compose) => Read(("compose.yaml", compose));

    public static ComposeScan Read(params (string Path, string Text)[] files)
    {
        var root = Directory.CreateTempSubdirectory("spof-compose-");
        try
        {
            foreach (var (path, text) in files)
            {
                var full = Path.Combine(root.FullName, path);
                Directory.CreateDirectory(Path.GetDirectoryName(full)!);
                File.WriteAllText(full, text);
            }

            return new ComposeScan(ManifestReader.Read(new ManifestReaderOptions { Root = root.FullName, SystemName = "shop" }));
        }
        finally
        {
            root.Delete(recursive: true);
        }
    }
}
