using System.IO.Enumeration;
using Spof.Manifests.Clouds.Catalog;
using Spof.Manifests.Expressions;
using Spof.Shared;

namespace Spof.Manifests.Clouds.Systems;

/// <summary>
/// Groups the analyzed deployments that form one system: one uses an output or a resource of the other, or both deploy to the
/// same cloud, and either to the same named environment or from the same pipeline.
/// </summary>
internal sealed class DeploymentGrouper(List<CloudDeployment> deployments)
{
    private readonly Dictionary<CloudDeployment, List<CloudDeployment>> _groups = deployments.ToDictionary(
        d => d,
        d => new List<CloudDeployment> { d }
    );

    private readonly ILookup<CloudRootModule, CloudDeployment> _deploymentsByRoot = deployments.ToLookup(d => d.Root);

    private readonly ILookup<string, (CloudDeployment Owner, CloudResource Resource)> _resourcesByType = deployments
        .SelectMany(d => d.Resources, (d, resource) => (d, resource))
        .ToLookup(pair => pair.resource.Type, StringComparer.OrdinalIgnoreCase);

    private readonly Dictionary<string, string> _namePatternsByKey = [];

    /// <summary>Returns the groups. The first deployment of each has the most resources, and gives the system its name.</summary>
    public IEnumerable<List<CloudDeployment>> Group()
    {
        foreach (var deployment in deployments)
        {
            deployment.ImportedDeployments.Where(_groups.ContainsKey).ToList().ForEach(imported => Join(deployment, imported));
            deployment.Evaluation.RunIsolated(null, () => JoinReferencedDeployments(deployment));
        }

        var named = deployments.FindAll(d =>
            (d.NamesAnalyzedEnvironment || d.Parameters.Pipelines.Count > 0) && GetPurpose(d) == FolderPurpose.Product
        );
        foreach (var (index, deployment) in named.Index())
        {
            var partners = named
                .Take(index)
                .Where(other => _groups[other] != _groups[deployment] && AreDeployedTogether(deployment, other));
            foreach (var partner in partners)
            {
                Join(deployment, partner);
            }
        }

        return _groups
            .Values.Distinct()
            .Select(group => group.OrderByDescending(CountKnownResources).ThenBy(deployments.IndexOf).ToList());
    }

    private static int CountKnownResources(CloudDeployment deployment) =>
        deployment.Resources.Count(resource => ResourceCatalog.EntriesByType.ContainsKey(resource.Type));

    private static FolderPurpose GetPurpose(CloudDeployment deployment) =>
        NonProductFolders.GetPurpose(deployment.Root.Path) is var purpose and not FolderPurpose.Tool
            ? purpose
            : FolderPurpose.Product;

    /// <summary>Returns whether two names can be equal. An asterisk in either stands for an unknown part.</summary>
    private static bool CanBeEqual(string referenced, string declared) =>
        FileSystemName.MatchesSimpleExpression(referenced, declared)
        || (declared.Trim('*') != "" && FileSystemName.MatchesSimpleExpression(declared, referenced));

    private static string ToPattern(string? name, EvaluationContext evaluation) =>
        evaluation.Symbols.ReplacePlaceholders(evaluation.Secrets.Unmask(name) ?? "*", _ => "*");

    private void Join(CloudDeployment one, CloudDeployment other)
    {
        var (kept, dissolved) = (_groups[one], _groups[other]);
        if (kept == dissolved)
        {
            return;
        }

        kept.AddRange(dissolved);
        dissolved.ForEach(member => _groups[member] = kept);
    }

    /// <summary>A root that is deployed several times, such as once for each region, fits only deployments of the same variant.</summary>
    private bool CanShareSystem(CloudDeployment one, CloudDeployment other)
    {
        var areDeployedOnce = _deploymentsByRoot[one.Root].Count() == 1 && _deploymentsByRoot[other.Root].Count() == 1;
        return one.Root != other.Root
            && GetPurpose(one) == GetPurpose(other)
            && (areDeployedOnce || one.Variant == other.Variant);
    }

    private bool AreDeployedTogether(CloudDeployment one, CloudDeployment other)
    {
        if (
            !(one.NamesAnalyzedEnvironment && other.NamesAnalyzedEnvironment)
            && !one.Parameters.Pipelines.Intersect(other.Parameters.Pipelines).Any()
        )
        {
            return false;
        }

        // Terraform and Bicep for the same environment are usually two forms of one system. So are templates with the same resources.
        var areAlternatives =
            (one.Root.Kind, other.Root.Kind) is (TargetKind.Terraform, TargetKind.Arm) or (TargetKind.Arm, TargetKind.Terraform)
            || one.Resources.IntersectBy(other.Resources.Select(r => r.Key), r => r.Key).Count() * 2
                > Math.Min(one.Resources.Count, other.Resources.Count);
        return !areAlternatives
            && CanShareSystem(one, other)
            && CloudProviders.CanBeSame(one.Resources.Select(r => r.Type), other.Resources.Select(r => r.Type));
    }

    /// <summary>
    /// Joins the deployments that declare what a deployment looks up by name. If the name is not fully known, the reference is
    /// assumed to mean the only resource that fits, unless another reference fits it too.
    /// </summary>
    private void JoinReferencedDeployments(CloudDeployment deployment)
    {
        var matches = deployment.References.ToList().SelectMany(reference => FindOnlyMatch(reference, deployment)).ToList();
        foreach (var matchesOfResource in matches.GroupBy(match => match.Resource.Key))
        {
            if (matchesOfResource.DistinctBy(match => match.Reference.Key).ToList() is not [var (reference, owner, resource)])
            {
                continue;
            }

            Join(deployment, owner);
            if (SymbolicValueTable.ContainsPlaceholder(reference.Name) || GetNamePattern(owner, resource).Contains('*'))
            {
                resource.AssumedKeys.Add(reference.Key);
            }
        }
    }

    private IEnumerable<(ResourceReference Reference, CloudDeployment Owner, CloudResource Resource)> FindOnlyMatch(
        ResourceReference reference,
        CloudDeployment referrer
    )
    {
        if (!ResourceCatalog.EntriesByType.TryGetValue(reference.Type, out var entry))
        {
            return [];
        }

        // A system has one vault or environment, but many secrets and identities.
        var name = ToPattern(reference.Name, referrer.Evaluation);
        if (name.Trim('*') == "" && entry.Service is "secret" or "identity")
        {
            return [];
        }

        referrer.Evaluation.Budget.Spend(_resourcesByType[reference.Type].Count());
        var candidates = _resourcesByType[reference.Type]
            .Where(c =>
                (c.Owner == referrer || CanShareSystem(referrer, c.Owner))
                && CanBeEqual(name, GetNamePattern(c.Owner, c.Resource))
            )
            .Take(2)
            .ToList();
        return candidates is [var only] && only.Owner != referrer ? [(reference, only.Owner, only.Resource)] : [];
    }

    private string GetNamePattern(CloudDeployment owner, CloudResource resource) =>
        _namePatternsByKey.GetOrAdd($"{owner.Variant} {resource.Key}", _ =>
            ToPattern(new CloudResourceIndex([resource], owner.Evaluation).Resources[0]["name"].Text, owner.Evaluation)
        );
}
