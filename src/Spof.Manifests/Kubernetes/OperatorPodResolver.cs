namespace Spof.Manifests.Kubernetes;

/// <summary>Resolves selectors for operator-created pods, which are in no manifest but carry their resource's name.</summary>
internal sealed class OperatorPodResolver(KubernetesObjectSet objects)
{
    /// <summary>Returns the resource's ID and the access that the selected role serves, or null if no operator matches.</summary>
    public (string ResourceId, AccessModes Serves)? FindOwningResource(string ns, IReadOnlyList<YamlEntry> selector)
    {
        foreach (var known in objects.Operators.All)
        {
            var name = selector.FirstOrDefault(e => e.Key == known.NameLabel).Value?.Text;
            if (name is null || objects.Find(known.Kind, ns, name) is not { } resource || resource.Group != known.Group)
            {
                continue;
            }

            var role = selector.FirstOrDefault(e => e.Key == known.RoleLabel).Value?.Text;
            return (resource.Id, role is "replica" ? AccessModes.Read : AccessModes.Both);
        }

        return null;
    }
}
