using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Helm.Inference;

/// <summary>A rendered document in which the templates of a missing chart have left placeholder lines.</summary>
internal sealed class MissingTemplateOutput
{
    /// <summary>The keys whose content has no default that could be mistaken for a fact.</summary>
    private static readonly HashSet<string> OptionalKeys =
    [
        "metadata",
        "affinity",
        "nodeSelector",
        "tolerations",
        "topologySpreadConstraints",
        "securityContext",
        "imagePullSecrets",
        "resources",
        "lifecycle",
        "tls",
    ];

    /// <summary>For each placeholder line, the keys that contain it, outermost first.</summary>
    private readonly List<string[]> _paths = [];

    public MissingTemplateOutput(string text)
    {
        var lines = text.Split('\n');
        var parents = new Stack<(int Indentation, string Key)>();
        foreach (var (index, line) in lines.Index().Where(line => !string.IsNullOrWhiteSpace(line.Item)))
        {
            var content = line.TrimStart(' ', '-');
            var indentation = line.Length - content.Length;
            var isPlaceholder = line.Trim() == UnknownValueInfo.PlaceholderText;
            var isListItem =
                isPlaceholder && parents.TryPeek(out var list) && list.Indentation == indentation && IsEnvironmentKey(list.Key);
            while (!isListItem && parents.TryPeek(out var parent) && parent.Indentation >= indentation)
            {
                parents.Pop();
            }

            if (isPlaceholder)
            {
                _paths.Add([.. parents.Reverse().Select(parent => parent.Key)]);
                lines[index] = "";
            }
            else
            {
                parents.Push((indentation, content.Split(':')[0]));
            }
        }

        Text = string.Join('\n', lines);
    }

    /// <summary>The document without the placeholder lines. All other lines keep their numbers.</summary>
    public string Text { get; }

    /// <summary>True if the missing text may be whole objects, or fields that cannot be marked as unknown.</summary>
    public bool IsIncomplete => _paths.Exists(path => !path.Any(OptionalKeys.Contains) && !path.Any(IsEnvironmentKey));

    /// <summary>Marks the replica count and the variables of a parsed object as unknown if the missing text may set them.</summary>
    /// <returns>False if the object lacks its name or its containers, and cannot be used.</returns>
    public bool TryComplete(Value item, UnknownValueInfo reason)
    {
        var containers = item.Find("spec.template.spec.containers").Items;
        var isWorkload = item.ObjectKind is "Deployment" or "StatefulSet";
        if (item.Find("metadata.name").Text is null or UnknownValueInfo.PlaceholderText || (isWorkload && containers.Count == 0))
        {
            return false;
        }

        if (_paths.Exists(path => path is ["spec"]) && (isWorkload || item.ObjectKind == "HorizontalPodAutoscaler"))
        {
            item["spec"].Entries.TryAdd(isWorkload ? "replicas" : "minReplicas", Value.Null.WithUnknownReason(reason));
        }

        if (_paths.Exists(path => path is [.., "containers"] || path.Any(IsEnvironmentKey)))
        {
            foreach (var container in containers)
            {
                container.Entries["envFrom"] = Value.CreateList([
                    .. container["envFrom"].Items,
                    Value.Null.WithUnknownReason(reason),
                ]);
            }
        }

        return true;
    }

    private static bool IsEnvironmentKey(string key) => key is "env" or "envFrom";
}
