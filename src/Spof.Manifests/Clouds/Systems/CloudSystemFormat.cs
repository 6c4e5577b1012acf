using Spof.Manifests.Clouds.Catalog;
using Spof.Manifests.Clouds.Terraform;
using Spof.Manifests.Expressions;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Clouds.Systems;

/// <summary>
/// Declares a target for each system that the evaluated templates form. It runs after all template formats and reads no files,
/// because one system can use several formats.
/// </summary>
internal sealed class CloudSystemFormat : IManifestFormat
{
    public string Name => "cloud template";

    public bool IsCandidate(string path) => false;

    public bool CanRead(ManifestFile file) => false;

    public void Read(IReadOnlyList<ManifestFile> claimed, ManifestScanContext scanContext)
    {
        var copies = EnvironmentCopies.Find(scanContext.Clouds.Analyzed);
        var analyzed = scanContext.Clouds.Analyzed.Except(copies).ToList();
        foreach (var group in new DeploymentGrouper(analyzed).Group())
        {
            DeclareTarget(
                group,
                isVariant: false,
                includeVariantName: analyzed.Count(d => d.Root == group[0].Root) > 1,
                scanContext
            );
        }

        foreach (var variant in scanContext.Clouds.Variants.Concat(copies))
        {
            DeclareTarget(
                [variant, .. variant.ImportedDeployments.Except([variant])],
                isVariant: true,
                includeVariantName: true,
                scanContext
            );
        }
    }

    private static string GetTargetIdPrefix(TargetKind kind) =>
        kind switch
        {
            TargetKind.Terraform => "tf",
            TargetKind.Arm => "arm",
            _ => "cfn",
        };

    /// <summary>Returns the value of the environment tag if all tagged resources agree on it; otherwise, null.</summary>
    private static string? FindEnvironmentTag(IEnumerable<CloudResource> resources)
    {
        var allTags = resources
            .Where(r => ResourceCatalog.EntriesByType.ContainsKey(r.Type))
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

    private static void DeclareTarget(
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
            Id = $"{GetTargetIdPrefix(root.Kind)}:{root.Name}".TrimEnd(':') + idSuffix,
            Kind = root.Kind,
            Name = variantName ?? (root.Name == "" ? root.Format : root.Name),
            IsVariant = isVariant,
            RenderedFrom = [.. deployments.Select(d => d.Root.Path)],
        };
        evaluation.RunIsolated(null, () =>
        {
            var cloudResources = deployments
                .SelectMany(d => d.Resources)
                .Where(r => !TerraformKubernetesConverter.IsKubernetesResource(r))
                .ToList();
            var targetBuilder = new CloudTargetBuilder(cloudResources, evaluation);
            target = targetBuilder.Build(target) with { TaggedEnvironment = FindEnvironmentTag(cloudResources) };
            foreach (var (id, resource) in targetBuilder.Components)
            {
                scanContext.Sources?.Workloads.Add(new CloudResourceSource(target.Id, id, resource, deployments));
            }

            foreach (var deployment in deployments.Where(_ => !isVariant))
            {
                var converter = new TerraformKubernetesConverter(targetBuilder.ContainerMapper, deployment.Root, evaluation);
                scanContext.TerraformDeployments.AddRange(
                    converter.CreateDeployments(deployment.Resources.Where(TerraformKubernetesConverter.IsKubernetesResource))
                );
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
                    Sources =
                    [
                        .. deployments
                            .SelectMany(d =>
                                d.Parameters.Paths.Prepend(d.Root.Kind == TargetKind.Terraform ? d.Root.Name : d.Root.Path)
                            )
                            .Union(gaps.Where(g => g.IsError).Select(g => g.At.Path)),
                    ],
                }
            );
        }
    }
}
