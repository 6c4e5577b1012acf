namespace Spof.Manifests.Kubernetes;

/// <summary>
/// Resolves label selectors that select the pods of a Kubernetes operator. No manifest declares these pods, but the operator
/// labels them with the name of the custom resource from which it creates them.
/// </summary>
internal sealed class OperatorPodResolver(KubernetesObjectSet objects)
{
    /// <summary>
    /// Returns the ID of the custom resource whose pods the selector matches, and whether those pods serve only reads (replicas)
    /// or also writes. Returns null if the selector matches no such resource.
    /// </summary>
    public (string ResourceId, AccessModes Serves)? FindOwningResource(string ns, IReadOnlyList<YamlEntry> selector)
    {
        foreach (var operatorResource in objects.Operators.All)
        {
            var name = selector.FirstOrDefault(e => e.Key == operatorResource.NameLabel).Value?.Text;
            if (
                name is null
                || objects.Find(operatorResource.Kind, ns, name) is not { } resource
                || resource.Group != operatorResource.Group
            )
            {
                continue;
            }

            var role = selector.FirstOrDefault(e => e.Key == operatorResource.RoleLabel).Value?.Text;
            return (resource.Id, role is "replica" ? AccessModes.Read : AccessModes.Both);
        }

        return null;
    }
}
