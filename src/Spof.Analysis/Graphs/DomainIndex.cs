namespace Spof.Analysis.Graphs;

/// <summary>Assigns an index to each named failure domain of a target and records how the domains are nested.</summary>
internal sealed class DomainIndex
{
    private readonly Dictionary<string, int> _byId = new(StringComparer.Ordinal);
    private readonly List<string> _ids = [];
    private readonly List<FailureDomainKind> _kinds = [];
    private readonly int[] _parents;

    public DomainIndex(DeploymentTarget target)
    {
        var domains = target.Domains;
        foreach (var domain in domains.OrderBy(d => d.Id, StringComparer.Ordinal))
        {
            AddDomain(domain.Id, domain.Kind);
        }

        // A placement can refer to a domain that is not declared. Such a domain has no parent.
        foreach (var placement in target.Components.SelectMany(c => c.Placements))
        {
            foreach (var share in placement.Shares)
            {
                AddDomain(share.DomainId, placement.Kind);
            }
        }

        _parents = new int[_ids.Count];
        Array.Fill(_parents, -1);
        foreach (var domain in domains)
        {
            // A parent must be of a wider kind, which rules out cycles.
            if (domain.ParentId is { } parentId && _byId.TryGetValue(parentId, out var parent) && _kinds[parent] > domain.Kind)
            {
                _parents[_byId[domain.Id]] = parent;
            }
        }
    }

    public int Count => _ids.Count;

    public string GetId(int domain) => _ids[domain];

    /// <summary>Returns the index of the enclosing domain, or -1 for an outermost domain.</summary>
    public int GetParent(int domain) => _parents[domain];

    public FailureDomainKind GetKind(int domain) => _kinds[domain];

    /// <summary>Returns the index of the domain with the specified id, or -1.</summary>
    public int IndexOf(string id) => _byId.GetValueOrDefault(id, -1);

    /// <summary>Returns the domain itself or its ancestor of the specified kind, or -1 if there is none.</summary>
    public int FindAncestorOrSelf(int domain, FailureDomainKind kind)
    {
        while (domain >= 0 && _kinds[domain] < kind)
        {
            domain = _parents[domain];
        }

        return domain >= 0 && _kinds[domain] == kind ? domain : -1;
    }

    /// <summary>Returns a flag for each domain that is true for the specified domains and all domains inside them.</summary>
    public bool[] MarkWithDescendants(IEnumerable<int> domains)
    {
        var marked = new bool[Count];
        foreach (var domain in domains)
        {
            marked[domain] = true;
        }

        for (var d = 0; d < marked.Length; d++)
        {
            for (var ancestor = _parents[d]; ancestor >= 0 && !marked[d]; ancestor = _parents[ancestor])
            {
                marked[d] = marked[ancestor];
            }
        }

        return marked;
    }

    private void AddDomain(string id, FailureDomainKind kind)
    {
        if (_byId.TryAdd(id, _ids.Count))
        {
            _ids.Add(id);
            _kinds.Add(kind);
        }
    }
}
