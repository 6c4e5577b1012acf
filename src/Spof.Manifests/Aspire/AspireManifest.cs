using System.Text.RegularExpressions;
using Spof.Manifests.Clouds;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Aspire;

/// <summary>Reads the manifest that an AppHost publishes. The manifest has no instance counts and no startup order.</summary>
internal static partial class AspireManifest
{
    public static bool IsOne(ManifestFile file) =>
        file.Name == "aspire-manifest.json"
        || file.Text.Contains("json.schemastore.org/aspire", StringComparison.Ordinal)
        || (file.Name.Contains("manifest", StringComparison.Ordinal) && ProgramType().IsMatch(file.Text));

    /// <summary>Reports a gap for each project or container that is in the manifest but not in the AppHost's model.</summary>
    public static void Compare(ManifestFile manifest, AppModel model)
    {
        foreach (
            var (name, resource) in ResourcesIn(manifest, model)
                .Where(r => KindOf(r.Value) is ResourceKind.Project or ResourceKind.Container && model.Find(r.Key) is null)
        )
        {
            model.Evaluation.AddGap(
                resource.At,
                $"'{Spof.Text.Redaction.Text(name)}' is in the manifest but not in the AppHost: one of them is outdated, or the resource depends on a setting"
            );
        }
    }

    /// <summary>Fills a model from a manifest whose AppHost is not in the scanned files.</summary>
    public static void Fill(AppModel model)
    {
        var (all, start) = (ResourcesIn(model.Host.File, model), model.Evaluation.Start);
        model.Add("the manifest", new(ResourceKind.Environment) { Publisher = Publisher.Unknown }, start);
        foreach (var (name, written) in all)
        {
            var resource = model.Add(name, new(KindOf(written)), written.KeyAt ?? start);
            resource.Path = model.PathOf(written["path"].Or(written.Find("build.dockerfile")));
            resource.Image = written["image"];
            resource.IsPublic = written["bindings"]
                .Entries.Values.Select(binding => binding["external"])
                .FirstOrDefault(external => external.Data is true, Value.Null);
            resource.Mounts.AddRange(
                written["volumes"].Items.Select(volume => (Value.Null, volume["target"], false, volume.At ?? start))
            );
            resource.Environment.Fill(written["env"].Entries.Select(variable => (variable.Key, Expand(variable.Value))));
        }

        Value Expand(Value text) =>
            model.Evaluation.Nested(() =>
                model.Program.Join("", Placeholder().Replace(text.Text ?? "", ExpandPlaceholder)) with
                {
                    At = text.At,
                }
            );

        string ExpandPlaceholder(Match match)
        {
            var (resourceName, property) = (match.Groups[1].Value, match.Groups[2].Value);
            var referenced = all.GetValueOrDefault(resourceName, Value.Null);
            if (referenced["type"].Text?.StartsWith("parameter", StringComparison.Ordinal) == true || property == "value")
            {
                return model.Evaluation.Missing("the parameter", resourceName, null).Text!;
            }

            if (property == "connectionString" && KindOf(referenced) != ResourceKind.External)
            {
                return Expand(referenced[property]).Text!;
            }

            return property switch
            {
                "url" or "connectionString" => "http://" + resourceName,
                "port" or "targetPort" => ResourceCalls.AnyPort,
                "scheme" => "http",
                _ => resourceName,
            };
        }
    }

    private static ValueMap ResourcesIn(ManifestFile manifest, AppModel model) =>
        model.Evaluation.Budget.Walk(YamlConversion.Plain.ToValue(CloudDeployment.DocumentOf(manifest)))["resources"].Entries;

    private static ResourceKind KindOf(Value resource) =>
        resource["type"].Text?.Split('.')[0] switch
        {
            "project" => ResourceKind.Project,
            "container" or "dockerfile" => ResourceKind.Container,
            "executable" => ResourceKind.Executable,
            "azure" or "aws" => ResourceKind.External,
            _ => ResourceKind.Value,
        };

    [GeneratedRegex(@"""(project|container)\.v[01]""")]
    private static partial Regex ProgramType();

    [GeneratedRegex(@"\{([\w-]+)(?:\.[\w-]+)*\.(\w+)\}")]
    private static partial Regex Placeholder();
}
