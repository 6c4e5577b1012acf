namespace Spof.Analysis.Graphs;

/// <summary>Assigns an index to each named failure domain of a target and records how the domains are nested.</summary>
internal sealed class DomainIndex
{
    private readonly Dictionary<string, int> _byId = new(StringComparer.Ordinal);
    private readonly List<string> _ids = [];
    private readonly List<DomainKind> _kinds = [];
    private readonly int[] _parent;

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

        _parent = new int[_ids.Count];
        Array.Fill(_parent, -1);
        foreach (var domain in domains)
        {
            // A parent must be of a wider kind, which rules out cycles.
            if (domain.ParentId is { } parentId && _byId.TryGetValue(parentId, out var parent) && _kinds[parent] > domain.Kind)
            {
                _parent[_byId[domain.Id]] = parent;
            }
        }
    }

    public int Count => _ids.Count;

    public string IdOf(int domain) => _ids[domain];

    /// <summary>Returns the index of the enclosing domain, or -1 for an outermost domain.</summary>
    public int ParentOf(int domain) => _parent[domain];

    public DomainKind KindOf(int domain) => _kinds[domain];

    /// <summary>Returns the index of the domain with the specified id, or -1.</summary>
    public int IndexOf(string id) => _byId.GetValueOrDefault(id, -1);

    /// <summary>Returns the domain itself or its ancestor of the specified kind, or -1 if there is none.</summary>
    public int Enclosing(int domain, DomainKind kind)
    {
        while (domain >= 0 && _kinds[domain] < kind)
        {
            domain = _parent[domain];
        }

        return domain >= 0 && _kinds[domain] == kind ? domain : -1;
    }

    /// <summary>Returns a flag for each domain that is true for the specified domains and all domains inside them.</summary>
    public bool[] Within(IEnumerable<int> domains)
    {
        var marked = new bool[Count];
        foreach (var domain in domains)
        {
            marked[domain] = true;
        }

        for (var d = 0; d < marked.Length; d++)
        {
            for (var around = _parent[d]; around >= 0 && !marked[d]; around = _parent[around])
            {
                marked[d] = marked[around];
            }
        }

        return marked;
    }

    private void AddDomain(string id, DomainKind kind)
    {
        if (_byId.TryAdd(id, _ids.Count))
        {
            _ids.Add(id);
            _kinds.Add(kind);
        }
    }
}
