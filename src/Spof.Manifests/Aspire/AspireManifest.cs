using System.Text.RegularExpressions;
using Spof.Manifests.Clouds;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Aspire;

/// <summary>Reads the manifest that an AppHost publishes. The manifest has no instance counts and no startup order.</summary>
internal static partial class AspireManifest
{
    public static bool IsManifest(ManifestFile file) =>
        file.Name == "aspire-manifest.json"
        || file.Text.Contains("json.schemastore.org/aspire", StringComparison.Ordinal)
        || (file.Name.Contains("manifest", StringComparison.Ordinal) && GetProgramTypeRegex().IsMatch(file.Text));

    /// <summary>Reports a gap for each project or container that is in the manifest but not in the AppHost's model.</summary>
    public static void ReportMissingResources(ManifestFile manifest, AppModel model)
    {
        var missingResources = ReadResources(manifest, model)
            .Where(r =>
                GetResourceKind(r.Value) is ResourceKind.Project or ResourceKind.Container && model.FindResource(r.Key) is null
            );
        foreach (var (name, resource) in missingResources)
        {
            model.Evaluation.AddGap(
                resource.At,
                $"'{Spof.Shared.Redaction.RedactText(name)}' is in the manifest but not in the AppHost: one of them is outdated, or the resource depends on a setting"
            );
        }
    }

    /// <summary>Fills a model from a manifest whose AppHost is not in the scanned files.</summary>
    public static void PopulateModel(AppModel model)
    {
        var (declarations, start) = (ReadResources(model.Host.File, model), model.Evaluation.StartPosition);
        model.AddResource("the manifest", new(ResourceKind.Environment) { Publisher = AspirePublisher.Unknown }, start);
        foreach (var (name, declaration) in declarations)
        {
            var resource = model.AddResource(name, new(GetResourceKind(declaration)), declaration.KeyPosition ?? start);
            resource.Path = model.ResolvePath(declaration["path"].DefaultIfNull(declaration.Find("build.dockerfile")));
            resource.Image = declaration["image"];
            resource.IsPublic = declaration["bindings"]
                .Entries.Values.Select(binding => binding["external"])
                .FirstOrDefault(external => external.Data is true, Value.Null);
            resource.Mounts.AddRange(
                declaration["volumes"].Items.Select(volume => (Value.Null, volume["target"], false, volume.At ?? start))
            );
            resource.Environment.InitializeMembers(
                declaration["env"].Entries.Select(variable => (variable.Key, Expand(variable.Value)))
            );
        }

        Value Expand(Value text) =>
            model.Evaluation.EvaluateWithDepthLimit(() =>
                model.Interpreter.JoinAsText("", GetPlaceholderRegex().Replace(text.Text ?? "", ExpandPlaceholder)) with
                {
                    At = text.At,
                }
            );

        string ExpandPlaceholder(Match match)
        {
            var (resourceName, property) = (match.Groups[1].Value, match.Groups[2].Value);
            var referenced = declarations.GetValueOrDefault(resourceName, Value.Null);
            if (referenced["type"].Text?.StartsWith("parameter", StringComparison.Ordinal) == true || property == "value")
            {
                return model.Evaluation.CreateMissingInput("the parameter", resourceName, null).Text!;
            }

            if (property == "connectionString" && GetResourceKind(referenced) != ResourceKind.External)
            {
                return Expand(referenced[property]).Text!;
            }

            return property switch
            {
                "url" or "connectionString" => "http://" + resourceName,
                "port" or "targetPort" => ResourceBuilderCallHandler.PortPlaceholder,
                "scheme" => "http",
                _ => resourceName,
            };
        }
    }

    private static ValueMap ReadResources(ManifestFile manifest, AppModel model)
    {
        var document = YamlValueConverter.Default.ToValue(CloudDeployment.ParseDocument(manifest));
        return model.Evaluation.Budget.SpendOnTraversal(document)["resources"].Entries;
    }

    private static ResourceKind GetResourceKind(Value resource) =>
        resource["type"].Text?.Split('.')[0] switch
        {
            "project" => ResourceKind.Project,
            "container" or "dockerfile" => ResourceKind.Container,
            "executable" => ResourceKind.Executable,
            "azure" or "aws" => ResourceKind.External,
            _ => ResourceKind.Value,
        };

    [GeneratedRegex(@"""(project|container)\.v[01]""")]
    private static partial Regex GetProgramTypeRegex();

    [GeneratedRegex(@"\{([\w-]+)(?:\.[\w-]+)*\.(\w+)\}")]
    private static partial Regex GetPlaceholderRegex();
}
