using Spof.Manifests.Values;
using Spof.Shared;

namespace Spof.Manifests.Kubernetes;

/// <summary>
/// Folds the objects of a cluster snapshot (<c>kubectl get -o yaml</c>) into their owners, so that a Deployment, its ReplicaSets
/// and their pods are one workload.
/// </summary>
internal static class OwnedObjects
{
    /// <summary>
    /// Removes the workloads that another object of the list controls. Pods whose controller is not in the list are replaced
    /// by one workload that has as many replicas as there are pods.
    /// </summary>
    public static List<KubernetesObject> Fold(List<KubernetesObject> objects)
    {
        var declared = objects.Select(o => (o.Namespace, o.Kind, o.Name)).ToHashSet();
        var podsByMissingOwner = new Dictionary<(string Namespace, string Kind, string Name), List<KubernetesObject>>();
        var remaining = new List<KubernetesObject>();
        foreach (var item in objects)
        {
            var owner = FindController(item);
            if (owner is not null && declared.Contains(owner.Value))
            {
                continue;
            }

            if (owner is not null && item.Kind == "Pod")
            {
                podsByMissingOwner.GetOrAddNew(owner.Value).Add(item);
            }
            else
            {
                remaining.Add(item);
            }
        }

        remaining.AddRange(podsByMissingOwner.Select(group => CreateOwner(group.Key.Kind, group.Key.Name, group.Value)));
        return remaining;
    }

    private static (string Namespace, string Kind, string Name)? FindController(KubernetesObject item)
    {
        if (item.Kind is not ("Pod" or "Job") && !KubernetesObjectReader.IsControllerKind(item.Kind))
        {
            return null;
        }

        var owners = item.Node.Find("metadata", "ownerReferences")?.Items ?? [];
        var controller = owners.FirstOrDefault(owner => owner["controller"]?.BooleanValue == true);
        return (controller?["kind"]?.Text, controller?["name"]?.Text) is ({ } kind, { } name)
            ? (item.Namespace, kind, name)
            : null;
    }

    private static KubernetesObject CreateOwner(string ownerKind, string name, List<KubernetesObject> pods)
    {
        var pod = pods[0];
        var kind = ownerKind is "Job" or "StatefulSet" or "DaemonSet" ? ownerKind : "ReplicaSet";
        var template = YamlValueConverter.Default.ToValue(pod.Node);

        // The scheduler chose the node of a running pod. It does not restrict the others.
        template["spec"].Entries.Remove("nodeName");
        var owner = Value.CreateMap(("spec", Value.CreateMap(("replicas", pods.Count), ("template", template))));
        return new(pod.Group, kind, pod.Namespace, name, YamlValueConverter.ToYaml(owner, pod.At), pod.At);
    }
}
