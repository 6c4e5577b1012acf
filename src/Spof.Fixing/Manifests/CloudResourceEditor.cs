using Spof.Manifests.Clouds;
using Spof.Manifests.Clouds.Catalog;
using Spof.Manifests.Clouds.Terraform;
using Spof.Manifests.Values;

namespace Spof.Fixing.Manifests;

/// <summary>Decides which properties of a cloud resource an edit changes, by the rules in <c>edits.hcl</c>.</summary>
/// <param name="component">The resource that a finding is about.</param>
/// <param name="deployments">The deployments that form its system.</param>
/// <param name="livenessPath">A health endpoint of its program that checks no other system; null if there is none.</param>
internal sealed class CloudResourceEditor(
    CatalogResource component,
    IReadOnlyList<CloudDeployment> deployments,
    string? livenessPath
) : IWorkloadEditor
{
    private static readonly Lazy<HclBlock> Rules = new(() => ResourceCatalog.ParseEmbeddedFiles("edits.hcl"));

    public EditAlternatives? Propose(EditKind kind, Func<string, string?> readText) =>
        kind == EditKind.IsolateLiveness ? ProposeLivenessPath(readText) : Propose(component, kind, readText);

    private EditAlternatives? ProposeLivenessPath(Func<string, string?> readText)
    {
        var paths = component
            .FlattenToList(component["containers"])
            .Items.Select(container => component.GetAttribute(container, "liveness"))
            .Where(path => !path.IsNull)
            .DistinctBy(path => path.At)
            .ToList();
        if (
            livenessPath is null
            || paths is not [{ Unknown: null } current]
            || FindDeployment(component.Resource) is not { } deployment
        )
        {
            return null;
        }

        // The path can belong to another resource, such as a target group.
        var description = new ProposedEdit($"probe liveness at {livenessPath}")
        {
            SuitsAllEnvironments = true,
            MaxChangedValues = 1,
        };
        return new(
            description,
            new CloudPlacement(deployment, component.Resource, readText).Replace(current, livenessPath, "liveness path")
        );
    }

    private CloudDeployment? FindDeployment(CloudResource resource) =>
        deployments.FirstOrDefault(candidate => candidate.Resources.Contains(resource));

    private static Value Evaluate(CatalogResource resource, HclBlock rule, string attribute) =>
        rule.Attributes.TryGetValue(attribute, out var property) ? resource.EvaluateOrUnknown(property.Value) : Value.Null;

    /// <summary>Returns true if a value is the wanted one, or is a higher count.</summary>
    private static bool IsSufficient(Value current, Value wanted) =>
        wanted.Data is long count
            ? long.TryParse(current.Text, out var currentCount) && currentCount >= count
            : string.Equals(current.Text, wanted.Text, StringComparison.OrdinalIgnoreCase);

    private EditAlternatives? Propose(CatalogResource resource, EditKind kind, Func<string, string?> readText)
    {
        var rules = Rules
            .Value.GetBlocks("edit")
            .Where(rule => rule.Labels.Contains(resource.Resource.Type, StringComparer.OrdinalIgnoreCase))
            .Where(rule => Evaluate(resource, rule, "kinds").Items.Exists(name => name.Text == $"{kind}"));
        foreach (var rule in rules)
        {
            if (Evaluate(resource, rule, "via").Data is CatalogResource other)
            {
                return Propose(other, kind, readText);
            }

            if (rule.Attributes.ContainsKey("summary"))
            {
                return Apply(resource, rule, readText);
            }
        }

        return null;
    }

    private EditAlternatives? Apply(CatalogResource resource, HclBlock rule, Func<string, string?> readText)
    {
        var declared = resource.Resource;
        var blocked = Evaluate(resource, rule, "blocked");
        if (blocked is { Unknown: null, Text: { } reason })
        {
            return EditAlternatives.Refuse(reason, declared.At);
        }

        var doubt = blocked.Unknown is { } input ? $"Check that its region and tier support this; {input.Reason}." : null;

        if (FindDeployment(declared) is not { } deployment)
        {
            return null;
        }

        var placement = new CloudPlacement(deployment, declared, readText);
        var changes = new List<IEnumerable<TextEdit[]>>();
        var origins = new HashSet<SourcePosition?>();
        var sharedValueCount = 0;
        if (Evaluate(resource, rule, "count") is { Unknown: null, Text: "1" } count)
        {
            changes.Add(placement.Replace(count, 2, "count"));
        }

        foreach (var (name, wanted) in Evaluate(resource, rule, "set").Entries.Where(entry => !entry.Value.IsNull))
        {
            var path = name.Split('.');
            var parent = path[..^1].Aggregate(declared.Properties, resource.GetAttribute);
            var current = resource.GetAttribute(parent, path[^1]);
            if ((current.Unknown ?? wanted.Unknown) is { } unknown)
            {
                return EditAlternatives.Refuse(
                    $"The value of '{path[^1]}' is unknown: {unknown.Reason}.",
                    current.At ?? declared.At
                );
            }

            // A property of a list, such as the profiles of an autoscaler, has one value per item.
            var values = resource.FlattenToList(current).Items;
            var insufficient = values.Where(value => !IsSufficient(value, wanted)).ToList();

            // One variable may set both the minimum and the maximum.
            sharedValueCount += insufficient.RemoveAll(value => !origins.Add(value.At?.ValuePosition ?? value.At));
            changes.AddRange(insufficient.Select(value => placement.Replace(value, wanted, path[^1])));
            if (values.Count == 0)
            {
                changes.Add(
                    current.At is null ? placement.Add(path, wanted, parent) : placement.Replace(current, wanted, path[^1])
                );
            }
        }

        var maxChangedValues = changes.Count + sharedValueCount;
        string[] ignored = [.. Evaluate(resource, rule, "ignore").Items.Select(attribute => attribute.Text!)];
        if (changes.Count > 0 && ignored.Length > 0)
        {
            if (placement.IgnoreChanges(ignored) is { } lifecycle)
            {
                changes.Add([
                    [lifecycle],
                ]);
            }
            else
            {
                doubt =
                    $"{doubt} Check that the resource ignores changes of {Phrases.FormatList(ignored)}, or later runs of 'terraform apply' fail.".TrimStart();
            }
        }

        var risk = Evaluate(resource, rule, "unsafe").Text;
        var description = new ProposedEdit(Evaluate(resource, rule, "summary").Text!)
        {
            ObjectNames = [Renderings.GetName(declared, deployment.Evaluation.Symbols)],
            MaxChangedValues = maxChangedValues,
            SuitsAllEnvironments = Evaluate(resource, rule, "shared").Data is true,
            RaisesMaximum = Evaluate(resource, rule, "limited").Data is true,
            Caution = Evaluate(resource, rule, "caution").Text,
            UnsafeReason = doubt is null ? risk : $"{risk} {doubt}".TrimStart(),
        };
        return new(description, TextEdit.CombineAlternatives(changes));
    }
}
