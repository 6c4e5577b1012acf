using Spof.Shared;

namespace Spof.Manifests.Kubernetes;

/// <summary>Finds workloads by the labels of their pods.</summary>
internal sealed class PodIndex
{
    private readonly Dictionary<(string Namespace, string Key, string Value), List<ParsedWorkload>> _byLabel = [];
    private readonly ILookup<string, ParsedWorkload> _byNamespace;

    public PodIndex(IReadOnlyList<ParsedWorkload> workloads)
    {
        _byNamespace = workloads.ToLookup(w => w.Declaration.Scope, StringComparer.Ordinal);
        foreach (var workload in workloads)
        {
            foreach (var label in workload.Labels?.Entries ?? [])
            {
                var key = (workload.Declaration.Scope, label.Key, label.Value.Text ?? "");
                _byLabel.GetOrAddNew(key).Add(workload);
            }
        }
    }

    /// <summary>The namespaces that contain workloads.</summary>
    public IEnumerable<string> Namespaces => _byNamespace.Select(n => n.Key);

    /// <summary>Returns all workloads in a namespace.</summary>
    public IEnumerable<ParsedWorkload> GetWorkloadsInNamespace(string ns) => _byNamespace[ns];

    /// <summary>Returns the workloads in a namespace that match <c>matchLabels</c> and <c>matchExpressions</c>.</summary>
    public ImmutableArray<ParsedWorkload> FindBySelector(string ns, YamlNode selector)
    {
        IEnumerable<ParsedWorkload> candidates;
        if (selector["matchLabels"]?.Entries is { Count: > 0 } labels)
        {
            candidates = FindByLabels(ns, labels);
        }
        else if (selector["matchExpressions"]?.Items.FirstOrDefault(e => e["operator"]?.Text == "In") is { } inExpression)
        {
            candidates = (inExpression["values"]?.Items ?? []).SelectMany(v =>
                _byLabel.GetValueOrDefault((ns, inExpression["key"]?.Text ?? "", v.Text ?? "")) ?? []
            );
        }
        else
        {
            candidates = GetWorkloadsInNamespace(ns);
        }
        return [.. candidates.Where(w => LabelSelector.Matches(selector, w.Labels))];
    }

    /// <summary>Returns the workloads in a namespace whose pods have all given labels. An empty list matches nothing.</summary>
    public ImmutableArray<ParsedWorkload> FindByLabels(string ns, IReadOnlyList<YamlEntry> selector)
    {
        // Start from the rarest label to minimize the number of comparisons.
        List<ParsedWorkload>? smallestSet = null;
        foreach (var pair in selector)
        {
            if (!_byLabel.TryGetValue((ns, pair.Key, pair.Value.Text ?? ""), out var labeledWorkloads))
            {
                return [];
            }

            if (smallestSet is null || labeledWorkloads.Count < smallestSet.Count)
            {
                smallestSet = labeledWorkloads;
            }
        }

        return smallestSet is null ? [] : [.. smallestSet.Where(w => LabelSelector.MatchesMap(selector, w.Labels))];
    }

    /// <summary>Returns a workload's declaration, with the IDs of the other workloads that it must not be placed with.</summary>
    public WorkloadDeclaration ResolveAntiAffinity(ParsedWorkload workload)
    {
        var declared = workload.Declaration;
        var avoidedIds = workload
            .AntiAffinitySelectors.SelectMany(s => FindBySelector(declared.Scope, s))
            .Select(w => w.Declaration.Id)
            .Where(id => id != declared.Id)
            .ToImmutableArray();
        if (avoidedIds.IsEmpty)
        {
            return declared;
        }

        return declared with
        {
            Placement = declared.Placement with { AntiAffinityWorkloadIds = avoidedIds },
        };
    }
}
