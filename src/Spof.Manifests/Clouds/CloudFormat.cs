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
    string targetIdPrefix,
    Func<string, bool> isCandidate,
    Func<ManifestFile, bool> canRead,
    Func<IReadOnlyList<ManifestFile>, ManifestScanContext, IEnumerable<CloudRootModule>> findRoots
) : IManifestFormat
{
    public static CloudFormat Terraform { get; } =
        new(
            "terraform",
            "tf",
            path => TerraformSources.IsSourceFile(path) || ManifestFileExtensions.IsJson(path),
            file => TerraformSources.IsSourceFile(file.Path) || TerraformPlan.IsPlan(file.Text),
            (files, reading) => new TerraformSources(files, reading).FindRoots()
        );

    public static CloudFormat Arm { get; } =
        new(
            "bicep or arm",
            "arm",
            path => ArmSources.IsBicep(path) || ManifestFileExtensions.IsJson(path),
            file => ArmSources.IsBicep(file.Path) || ArmSources.IsArmJson(file),
            (files, reading) => new ArmSources(files, reading).FindRoots()
        );

    public static CloudFormat CloudFormation { get; } =
        new(
            "cloudformation",
            "cfn",
            path =>
                ManifestFileExtensions.IsYaml(path)
                || ManifestFileExtensions.IsJson(path)
                || path.EndsWith(".template", StringComparison.Ordinal),
            CloudFormationSources.IsTemplate,
            (files, reading) => new CloudFormationSources(files, reading).FindRoots()
        );

    public string Name => name;

    /// <summary>
    /// Returns the user-specified files and parameter names that no template uses. They are errors, because otherwise a different
    /// deployment than the intended one would be analyzed without warning.
    /// </summary>
    public static IEnumerable<string> FindUnusedUserInputs(IReadOnlyList<ManifestFile> templates, ManifestScanContext scanContext)
    {
        return scanContext
            .ConfiguredDeployments.Parameters.Concat(scanContext.ConfiguredDeployments.VariableFiles)
            .Concat(scanContext.ConfiguredDeployments.Variables)
            .Select(input => input.Split('=', 2))
            .Where(parts => parts.Length == 1 ? !scanContext.WasRead(parts[0]) : !IsParameterUsed(parts[0]))
            .Select(parts => parts[0]);

        bool IsParameterUsed(string parameter) =>
            scanContext.AppHostConfigurationKeys.Overlaps([
                Spof.Text.ConfigurationKey.Normalize(parameter),
                "Parameters:" + parameter,
            ]) || templates.Any(file => Regex.IsMatch(file.Text, $@"\b{Regex.Escape(parameter)}\b"));
    }

    public bool IsCandidate(string path) => isCandidate(path);

    public bool CanRead(ManifestFile file) => canRead(file);

    public void Read(IReadOnlyList<ManifestFile> claimed, ManifestScanContext scanContext)
    {
        if (claimed.Count + scanContext.ConfiguredDeployments.Modules.Length == 0)
        {
            return;
        }

        var (analyzed, variants) = EvaluateDeployments(claimed, scanContext);
        foreach (var group in GroupByImports(analyzed))
        {
            DeclareTarget(
                group,
                isVariant: false,
                includeVariantName: analyzed.Count(d => d.Root == group[0].Root) > 1,
                scanContext
            );
        }

        variants.ForEach(variant =>
            DeclareTarget(
                [variant, .. variant.ImportedDeployments.Except([variant])],
                isVariant: true,
                includeVariantName: true,
                scanContext
            )
        );
    }

    /// <summary>Evaluates all deployments and their resources. A template that another one nests is not returned.</summary>
    public (List<CloudDeployment> Judged, List<CloudDeployment> Variants) EvaluateDeployments(
        IReadOnlyList<ManifestFile> claimed,
        ManifestScanContext scanContext
    )
    {
        var (symbols, roots) = (new SymbolicValueTable(), findRoots(claimed, scanContext).ToList());
        var parameterSetSelector = new ParameterSetSelector(roots, scanContext);
        var deployments = roots
            .SelectMany(parameterSetSelector.GetParameterSets, (root, choice) =>
                (Deployment: CreateDeployment(root, choice.Set), IsAnalyzed: choice.IsJudged)
            )
            .ToList();
        foreach (var (deployment, isAnalyzed) in deployments)
        {
            deployment.ImportCandidates = deployments
                .Where(other =>
                    isAnalyzed
                        ? other.IsAnalyzed
                        : !other.IsAnalyzed && other.Deployment.Parameters.Variant == deployment.Parameters.Variant
                )
                .Select(other => other.Deployment);
            deployment.Evaluation.RunIsolated(null, () => deployment.Root.EvaluateDeployment(deployment));
        }

        deployments.ForEach(entry => entry.Deployment.Evaluation.RunIsolated(null, entry.Deployment.DeclareResources));
        var rootPathsByReadFile = deployments
            .SelectMany(entry => entry.Deployment.Evaluation.OpenedPaths, (entry, path) => (entry.Deployment.Root, path))
            .ToLookup(read => read.path, read => read.Root.Path);
        var topLevel = deployments
            .Where(entry => IsTopLevel(entry.Deployment))
            .ToLookup(entry => entry.IsAnalyzed, entry => entry.Deployment);
        return ([.. topLevel[true]], [.. topLevel[false]]);

        CloudDeployment CreateDeployment(CloudRootModule root, ParameterSet parameters) =>
            new(root, parameters, scanContext.Environment, new(scanContext, symbols, root.Format, new(root.Path, 1)));

        // A root is nested, and so not top-level, if another root reads its file and it does not read that root in turn.
        bool IsTopLevel(CloudDeployment candidate) =>
            candidate.Root is { Format: "Bicep" } or { ExplicitParameterFiles: not null }
            || rootPathsByReadFile[candidate.Root.Path].All(candidate.Evaluation.OpenedPaths.Contains);
    }

    private static List<List<CloudDeployment>> GroupByImports(List<CloudDeployment> deployments)
    {
        var groups = new List<List<CloudDeployment>>();
        foreach (var deployment in deployments)
        {
            var connectedGroups = groups.FindAll(group =>
                group.Exists(other =>
                    deployment.ImportedDeployments.Contains(other) || other.ImportedDeployments.Contains(deployment)
                )
            );
            groups.RemoveAll(connectedGroups.Contains);
            groups.Add([.. connectedGroups.SelectMany(group => group), deployment]);
        }

        return groups;
    }

    /// <summary>Returns the value of the environment tag if all tagged resources agree on it; otherwise, null.</summary>
    private static string? FindEnvironmentTag(IEnumerable<CloudResource> resources)
    {
        var allTags = resources
            .Where(r => Catalog.ResourceCatalog.EntriesByType.ContainsKey(r.Type))
            .Select(r => (r.Properties.Data as LazyObject)?["tags"] ?? r.Properties["tags"])
            .Where(tags => tags.IsObject)
            .SelectMany(tags => tags.AsMap);
        var environments = allTags
            .Where(tag => tag.Key.ToLowerInvariant() is "environment" or "env")
            .Select(tag => tag.Value.Unknown is null ? tag.Value.Text : null)
            .Distinct(StringComparer.OrdinalIgnoreCase)
            .ToArray();
        return environments is [var only] ? only : null;
    }

    private void DeclareTarget(
        List<CloudDeployment> deployments,
        bool isVariant,
        bool includeVariantName,
        ManifestScanContext scanContext
    )
    {
        var primary = deployments[0];
        var root = primary.Root;
        var variantName = includeVariantName ? primary.Parameters.Variant : null;
        var idSuffix = variantName is null ? "" : "@" + variantName;
        var evaluation = new EvaluationContext(
            scanContext,
            primary.Evaluation.Symbols,
            root.Format,
            primary.Evaluation.StartPosition
        );
        var target = new TargetDeclaration
        {
            Id = $"{targetIdPrefix}:{root.Name}".TrimEnd(':') + idSuffix,
            Kind = root.Kind,
            Name = variantName ?? (root.Name == "" ? root.Format : root.Name),
            IsVariant = isVariant,
            RenderedFrom = [.. deployments.Select(d => d.Root.Path)],
        };
        evaluation.RunIsolated(null, () =>
        {
            var resources = deployments.SelectMany(d => d.Resources).ToLookup(TerraformKubernetesConverter.IsKubernetesResource);
            var (kubernetesResources, cloudResources) = (resources[true], resources[false]);
            var targetBuilder = new CloudTargetBuilder([.. cloudResources], evaluation);
            target = targetBuilder.Build(target) with { TaggedEnvironment = FindEnvironmentTag(cloudResources) };
            if (!isVariant)
            {
                var converter = new TerraformKubernetesConverter(targetBuilder.ContainerMapper, root, evaluation);
                scanContext.TerraformDeployments.AddRange(converter.CreateDeployments(kubernetesResources));
            }
        });
        Gap[] gaps = [.. deployments.SelectMany(d => d.Evaluation.Gaps).Concat(evaluation.Gaps)];
        scanContext.AddGaps(isVariant ? [] : gaps);
        if (!target.Workloads.IsEmpty)
        {
            scanContext.AddTarget(
                target with
                {
                    Variant = primary.Variant ?? EnvironmentNames.FindEnvironmentName(root.Name, scanContext.Environment),
                    Gaps = isVariant ? [.. gaps] : [],
                }
            );
        }
    }
}
