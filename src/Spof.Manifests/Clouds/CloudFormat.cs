using System.Text.RegularExpressions;
using Spof.Manifests.Clouds.Arm;
using Spof.Manifests.Clouds.CloudFormation;
using Spof.Manifests.Clouds.Terraform;
using Spof.Manifests.Expressions;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Clouds;

/// <summary>
/// Infrastructure as code. A format only says what its roots are and evaluates them. Each root is a target, with those that it imports from.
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

    /// <summary>A file or name that the user gives and no template takes is an error: else another deployment would be judged in silence.</summary>
    public static IEnumerable<string> UnusedStatements(IReadOnlyList<ManifestFile> templates, ManifestReading reading) =>
        from parts in reading
            .Stated.Parameters.Concat(reading.Stated.VariableFiles)
            .Concat(reading.Stated.Variables)
            .Select(given => given.Split('=', 2))
        where
            parts.Length == 1
                ? !reading.WasRead(parts[0])
                : !reading.TakenNames.Overlaps([Spof.Text.ConfigurationKey.Normalize(parts[0]), "Parameters:" + parts[0]])
                    && !templates.Any(file => Regex.IsMatch(file.Text, $@"\b{Regex.Escape(parts[0])}\b"))
        select parts[0];

    public bool IsCandidate(string path) => isCandidate(path);

    public bool Claims(ManifestFile file) => claims(file);

    public void Read(IReadOnlyList<ManifestFile> claimed, ManifestReading reading)
    {
        if (claimed.Count + reading.Stated.Modules.Length == 0)
        {
            return;
        }

        var (judged, variants) = Evaluate(claimed, reading);
        foreach (var together in Connected(judged))
        {
            Declare(together, isVariant: false, isNamed: judged.Count(d => d.Root == together[0].Root) > 1, reading);
        }

        variants.ForEach(variant =>
            Declare([variant, .. variant.Imported.Except([variant])], isVariant: true, isNamed: true, reading)
        );
    }

    /// <summary>All deployments with their resources. A template that another one nests is none by itself.</summary>
    public (List<CloudDeployment> Judged, List<CloudDeployment> Variants) Evaluate(
        IReadOnlyList<ManifestFile> claimed,
        ManifestReading reading
    )
    {
        var (symbols, roots) = (new Symbols(), rootsOf(claimed, reading).ToList());
        var all = roots
            .SelectMany(new ParameterChoice(roots, reading).SetsOf, (root, set) =>
                (
                    Deployment: new CloudDeployment(
                        root,
                        set.Set,
                        reading.Environment,
                        new(reading, symbols, root.Format, new(root.Path, 1))
                    ),
                    set.IsJudged
                )
            )
            .ToList();
        foreach (var (deployment, isJudged) in all)
        {
            deployment.Neighbours = all.Where(other =>
                    isJudged
                        ? other.IsJudged
                        : !other.IsJudged && other.Deployment.Parameters.Variant == deployment.Parameters.Variant
                )
                .Select(other => other.Deployment);
            deployment.Evaluation.Try(null, () => deployment.Root.Evaluate(deployment));
        }

        all.ForEach(one => one.Deployment.Evaluation.Try(null, one.Deployment.Declare));
        var readers = all.SelectMany(one => one.Deployment.Evaluation.Read, (one, path) => (one.Deployment.Root, path))
            .ToLookup(r => r.path, r => r.Root.Path);
        var tops = all.Where(one =>
                one.Deployment.Root is { Format: "Bicep" } or { Stated: not null }
                || readers[one.Deployment.Root.Path].All(one.Deployment.Evaluation.Read.Contains)
            )
            .ToLookup(one => one.IsJudged, one => one.Deployment);
        return ([.. tops[true]], [.. tops[false]]);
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

    private static string? TaggedEnvironment(IEnumerable<CloudResource> resources) =>
        resources
            .Where(r => Catalogue.ResourceCatalogue.Rows.ContainsKey(r.Type))
            .Select(r => (r.Properties.Data as LazyObject)?["tags"] ?? r.Properties["tags"])
            .Where(tags => tags.IsObject)
            .SelectMany(tags => tags.Object)
            .Where(tag => tag.Key.ToLowerInvariant() is "environment" or "env")
            .Select(tag => tag.Value.Unknown is null ? tag.Value.Text : null)
            .Distinct(StringComparer.OrdinalIgnoreCase)
            .ToArray()
            is [var only]
            ? only
            : null;

    private void Declare(List<CloudDeployment> together, bool isVariant, bool isNamed, ManifestReading reading)
    {
        var (root, variant) = (together[0].Root, together[0].Parameters.Variant);
        var evaluation = new Evaluation(reading, together[0].Evaluation.Symbols, root.Format, together[0].Evaluation.Start);
        var target = new TargetDeclaration
        {
            Id = $"{prefix}:{root.Name}".TrimEnd(':') + (isNamed && variant is not null ? "@" + variant : ""),
            Kind = root.Kind,
            Name = (isNamed ? variant : null) ?? (root.Name == "" ? root.Format : root.Name),
            IsVariant = isVariant,
            RenderedFrom = [.. together.Select(d => d.Root.Path)],
        };
        evaluation.Try(null, () =>
        {
            var resources = together.SelectMany(d => d.Resources).ToLookup(ClusterResources.IsOne);
            var cloud = new CloudTarget([.. resources[false]], evaluation);
            target = cloud.Declare(target) with { TaggedEnvironment = TaggedEnvironment(resources[false]) };
            reading.Installed.AddRange(
                isVariant ? [] : new ClusterResources(cloud.Containers, root, evaluation).DeploymentsOf(resources[true])
            );
        });
        Gap[] gaps = [.. together.SelectMany(d => d.Evaluation.Gaps).Concat(evaluation.Gaps)];
        reading.AddGaps(isVariant ? [] : gaps);
        if (!target.Workloads.IsEmpty)
        {
            reading.AddTarget(
                target with
                {
                    Variant = together[0].Variant ?? EnvironmentNames.NameIn(root.Name, reading.Environment),
                    Gaps = isVariant ? [.. gaps] : [],
                }
            );
        }
    }
}
