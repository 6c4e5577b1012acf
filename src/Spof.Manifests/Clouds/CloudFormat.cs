using System.Text.RegularExpressions;
using Spof.Manifests.Clouds.Arm;
using Spof.Manifests.Clouds.CloudFormation;
using Spof.Manifests.Clouds.Terraform;
using Spof.Manifests.Expressions;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Clouds;

/// <summary>
/// Reads an infrastructure-as-code format. Each root module becomes one target, together with the roots that it imports from.
/// </summary>
internal sealed class CloudFormat(
    string name,
    string prefix,
    Func<string, bool> isCandidate,
    Func<ManifestFile, bool> claims,
    Func<IReadOnlyList<ManifestFile>, ManifestReading, IEnumerable<CloudRoot>> rootsOf
) : IManifestFormat
{
    public static CloudFormat Terraform { get; } =
        new(
            "terraform",
            "tf",
            path => TerraformSources.IsSource(path) || FileNames.IsJson(path),
            file => TerraformSources.IsSource(file.Path) || TerraformPlan.IsPlan(file.Text),
            (files, reading) => new TerraformSources(files, reading).Roots()
        );

    public static CloudFormat Arm { get; } =
        new(
            "bicep or arm",
            "arm",
            path => ArmSources.IsBicep(path) || FileNames.IsJson(path),
            file => ArmSources.IsBicep(file.Path) || ArmSources.IsJson(file),
            (files, reading) => new ArmSources(files, reading).Roots()
        );

    public static CloudFormat CloudFormation { get; } =
        new(
            "cloudformation",
            "cfn",
            path => FileNames.IsYaml(path) || FileNames.IsJson(path) || path.EndsWith(".template", StringComparison.Ordinal),
            CloudFormationSources.IsTemplate,
            (files, reading) => new CloudFormationSources(files, reading).Roots()
        );

    public string Name => name;

    /// <summary>
    /// Returns the user-specified files and parameter names that no template uses. They are errors, because otherwise a different
    /// deployment than the intended one would be analyzed without warning.
    /// </summary>
    public static IEnumerable<string> UnusedStatements(IReadOnlyList<ManifestFile> templates, ManifestReading reading)
    {
        return reading
            .Stated.Parameters.Concat(reading.Stated.VariableFiles)
            .Concat(reading.Stated.Variables)
            .Select(input => input.Split('=', 2))
            .Where(parts => parts.Length == 1 ? !reading.WasRead(parts[0]) : !IsParameterUsed(parts[0]))
            .Select(parts => parts[0]);

        bool IsParameterUsed(string parameter) =>
            reading.TakenNames.Overlaps([Spof.Text.ConfigurationKey.Normalize(parameter), "Parameters:" + parameter])
            || templates.Any(file => Regex.IsMatch(file.Text, $@"\b{Regex.Escape(parameter)}\b"));
    }

    public bool IsCandidate(string path) => isCandidate(path);

    public bool Claims(ManifestFile file) => claims(file);

    public void Read(IReadOnlyList<ManifestFile> claimed, ManifestReading reading)
    {
        if (claimed.Count + reading.Stated.Modules.Length == 0)
        {
            return;
        }

        var (analyzed, variants) = Evaluate(claimed, reading);
        foreach (var group in Connected(analyzed))
        {
            Declare(group, isVariant: false, includeVariantName: analyzed.Count(d => d.Root == group[0].Root) > 1, reading);
        }

        variants.ForEach(variant =>
            Declare([variant, .. variant.Imported.Except([variant])], isVariant: true, includeVariantName: true, reading)
        );
    }

    /// <summary>Evaluates all deployments and their resources. A template that another one nests is not returned.</summary>
    public (List<CloudDeployment> Judged, List<CloudDeployment> Variants) Evaluate(
        IReadOnlyList<ManifestFile> claimed,
        ManifestReading reading
    )
    {
        var (symbols, roots) = (new Symbols(), rootsOf(claimed, reading).ToList());
        var parameterChoice = new ParameterChoice(roots, reading);
        var deployments = roots
            .SelectMany(parameterChoice.SetsOf, (root, choice) =>
                (Deployment: CreateDeployment(root, choice.Set), IsAnalyzed: choice.IsJudged)
            )
            .ToList();
        foreach (var (deployment, isAnalyzed) in deployments)
        {
            deployment.Neighbours = deployments
                .Where(other =>
                    isAnalyzed
                        ? other.IsAnalyzed
                        : !other.IsAnalyzed && other.Deployment.Parameters.Variant == deployment.Parameters.Variant
                )
                .Select(other => other.Deployment);
            deployment.Evaluation.Try(null, () => deployment.Root.Evaluate(deployment));
        }

        deployments.ForEach(entry => entry.Deployment.Evaluation.Try(null, entry.Deployment.Declare));
        var rootPathsByReadFile = deployments
            .SelectMany(entry => entry.Deployment.Evaluation.Read, (entry, path) => (entry.Deployment.Root, path))
            .ToLookup(read => read.path, read => read.Root.Path);
        var topLevel = deployments
            .Where(entry => IsTopLevel(entry.Deployment))
            .ToLookup(entry => entry.IsAnalyzed, entry => entry.Deployment);
        return ([.. topLevel[true]], [.. topLevel[false]]);

        CloudDeployment CreateDeployment(CloudRoot root, ParameterSet parameters) =>
            new(root, parameters, reading.Environment, new(reading, symbols, root.Format, new(root.Path, 1)));

        bool IsTopLevel(CloudDeployment candidate) =>
            candidate.Root is { Format: "Bicep" } or { Stated: not null }
            || rootPathsByReadFile[candidate.Root.Path].All(candidate.Evaluation.Read.Contains);
    }

    private static List<List<CloudDeployment>> Connected(List<CloudDeployment> all)
    {
        var groups = new List<List<CloudDeployment>>();
        foreach (var next in all)
        {
            var joined = groups.FindAll(group =>
                group.Exists(other => next.Imported.Contains(other) || other.Imported.Contains(next))
            );
            groups.RemoveAll(joined.Contains);
            groups.Add([.. joined.SelectMany(group => group), next]);
        }

        return groups;
    }

    /// <summary>Returns the value of the environment tag if all tagged resources agree on it; otherwise, null.</summary>
    private static string? TaggedEnvironment(IEnumerable<CloudResource> resources)
    {
        var environments = resources
            .Where(r => Catalogue.ResourceCatalogue.Rows.ContainsKey(r.Type))
            .Select(r => (r.Properties.Data as LazyObject)?["tags"] ?? r.Properties["tags"])
            .Where(tags => tags.IsObject)
            .SelectMany(tags => tags.Object)
            .Where(tag => tag.Key.ToLowerInvariant() is "environment" or "env")
            .Select(tag => tag.Value.Unknown is null ? tag.Value.Text : null)
            .Distinct(StringComparer.OrdinalIgnoreCase)
            .ToArray();
        return environments is [var only] ? only : null;
    }

    private void Declare(List<CloudDeployment> deployments, bool isVariant, bool includeVariantName, ManifestReading reading)
    {
        var primary = deployments[0];
        var root = primary.Root;
        var variantName = includeVariantName ? primary.Parameters.Variant : null;
        var idSuffix = variantName is null ? "" : "@" + variantName;
        var evaluation = new Evaluation(reading, primary.Evaluation.Symbols, root.Format, primary.Evaluation.Start);
        var target = new TargetDeclaration
        {
            Id = $"{prefix}:{root.Name}".TrimEnd(':') + idSuffix,
            Kind = root.Kind,
            Name = variantName ?? (root.Name == "" ? root.Format : root.Name),
            IsVariant = isVariant,
            RenderedFrom = [.. deployments.Select(d => d.Root.Path)],
        };
        evaluation.Try(null, () =>
        {
            var resources = deployments.SelectMany(d => d.Resources).ToLookup(ClusterResources.IsOne);
            var (kubernetesResources, cloudResources) = (resources[true], resources[false]);
            var cloud = new CloudTarget([.. cloudResources], evaluation);
            target = cloud.Declare(target) with { TaggedEnvironment = TaggedEnvironment(cloudResources) };
            if (!isVariant)
            {
                reading.Installed.AddRange(
                    new ClusterResources(cloud.Containers, root, evaluation).DeploymentsOf(kubernetesResources)
                );
            }
        });
        Gap[] gaps = [.. deployments.SelectMany(d => d.Evaluation.Gaps).Concat(evaluation.Gaps)];
        reading.AddGaps(isVariant ? [] : gaps);
        if (!target.Workloads.IsEmpty)
        {
            reading.AddTarget(
                target with
                {
                    Variant = primary.Variant ?? EnvironmentNames.NameIn(root.Name, reading.Environment),
                    Gaps = isVariant ? [.. gaps] : [],
                }
            );
        }
    }
}
