using System.IO.Enumeration;
using System.Text.RegularExpressions;
using Spof.Manifests.Clouds.Arm;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;
using Spof.Shared;

namespace Spof.Manifests.Clouds.Catalog;

/// <summary>Indexes the cataloged resources of one target and resolves references to them.</summary>
internal sealed partial class CloudResourceIndex
{
    private readonly SymbolicValueTable _symbols;
    private readonly SecretMasker _secrets;
    private readonly ILookup<string, CatalogResource> _byKey;
    private readonly ILookup<string, CatalogResource> _byService;
    private readonly Dictionary<string, ILookup<string?, CatalogResource>> _byName = [];
    private readonly Dictionary<(string, string), ILookup<object?, CatalogResource>> _referrersByFact = [];
    private ILookup<string, (string Pattern, CatalogResource Resource)>? _hostPatternsByFirstLabel;

    /// <summary>Creates the index. An Azure resource that is declared twice is indexed once.</summary>
    public CloudResourceIndex(IEnumerable<CloudResource> resources, EvaluationContext evaluation)
    {
        (_symbols, _secrets) = (evaluation.Symbols, evaluation.Secrets);
        Resources =
        [
            .. resources
                .Where(r => ResourceCatalog.EntriesByType.ContainsKey(r.Type))
                .DistinctBy(r => (r.Key, r.ResourceGroup))
                .Select(r => new CatalogResource(r, this, evaluation)),
        ];
        _byService = Resources.ToLookup(r => r.CatalogEntry.Service);

        _byKey = Resources.SelectMany(GetKeys, (resource, key) => (resource, key)).ToLookup(p => p.key, p => p.resource);
    }

    public List<CatalogResource> Resources { get; }

    /// <summary>Creates the key by which a Terraform data source looks up a resource by name.</summary>
    public static string CreateNameKey(string type, string? name) => $"{type} named {name}";

    /// <summary>Matches tokens that may be host names, including placeholders for unknown values.</summary>
    [GeneratedRegex($@"(?:[\w.-]|{SymbolicValueTable.PlaceholderPattern})+")]
    public static partial Regex GetHostCandidateRegex();

    public IEnumerable<CatalogResource> GetByService(string service) => _byService[service];

    /// <summary>Returns the resources whose attributes appear in a text, or whose ID is the text.</summary>
    public IEnumerable<CatalogResource> FindReferencedInText(string text, CatalogResource referrer) =>
        _symbols
            .FindSymbols(text)
            .Select(symbol => symbol.ResourceKey)
            .Append(text)
            .Concat(new[] { text, _secrets.Unmask(text) }.Distinct().Select(AzureResourceIds.GetKey))
            .Select(key => FindByKey(key, referrer))
            .OfType<CatalogResource>();

    /// <summary>
    /// Returns the resource with a key, or null. The key of an Azure child resource whose type is not in the catalog resolves to its
    /// parent. Of several matches, prefers one in the resource group of the referring resource.
    /// </summary>
    public CatalogResource? FindByKey(string? key, CatalogResource? referrer)
    {
        key = _secrets.Unmask(key);
        while (key is not null && !_byKey.Contains(key))
        {
            key = AzureResourceIds.GetParentKey(key);
        }

        return _byKey[key ?? ""].MaxBy(r => r.Resource.ResourceGroup == referrer?.Resource.ResourceGroup);
    }

    /// <summary>Returns whether a text refers to a resource only by the assumption that no other resource can be meant.</summary>
    public bool HasAssumedReference(string? text) =>
        _symbols
            .FindSymbols(text)
            .Any(symbol => FindByKey(symbol.ResourceKey, null)?.Resource.AssumedKeys.Contains(symbol.ResourceKey!) == true);

    public IEnumerable<CatalogResource> FindByName(string service, string name)
    {
        var resourcesByName = _byName.GetOrAdd(service, _ =>
            _byService[service].ToLookup(r => _secrets.Unmask(r["name"].Text), StringComparer.OrdinalIgnoreCase)
        );
        return resourcesByName[_secrets.Unmask(name)];
    }

    /// <summary>Returns the resources of a service whose specified fact refers to the specified resource.</summary>
    public IEnumerable<CatalogResource> FindReferrers(string service, string fact, CatalogResource referenced)
    {
        var referrersByReferenced = _referrersByFact.GetOrAdd((service, fact), _ =>
            _byService[service]
                .SelectMany(r => r.GetFactItems(fact), (r, item) => (Referrer: r, Referenced: item.Data))
                .Distinct()
                .ToLookup(pair => pair.Referenced, pair => pair.Referrer)
        );
        return referrersByReferenced[referenced];
    }

    /// <summary>
    /// Returns the resource that a host name resolves to, or null. In a catalog host pattern, <c>*</c> matches any text and a
    /// final <c>?</c> matches an unknown DNS label.
    /// </summary>
    public CatalogResource? FindByHost(string host)
    {
        _hostPatternsByFirstLabel ??= Resources
            .SelectMany(r => r.GetFactItems("hosts"), (r, pattern) => (Pattern: _secrets.Unmask(pattern.Text) ?? "", r))
            .ToLookup(h => h.Pattern.Split('.').FirstOrDefault(label => label != "*", ""), StringComparer.OrdinalIgnoreCase);
        host = _secrets.Unmask(host);
        var labels = host.Split('.');
        var candidates = labels.Take(2).Where(label => label != "").SelectMany(label => _hostPatternsByFirstLabel[label]);
        return candidates.FirstOrDefault(candidate => MatchesHost(candidate.Pattern)).Resource;

        bool MatchesHost(string pattern) =>
            pattern.EndsWith('?')
                ? SymbolicValueTable.ContainsPlaceholder(labels[^1])
                    && host[..^labels[^1].Length].Equals(pattern[..^1], StringComparison.OrdinalIgnoreCase)
                : FileSystemName.MatchesSimpleExpression(pattern.TrimEnd('.'), host);
    }

    /// <summary>Returns the resources that an address refers to, by host name or by the resource attributes in it.</summary>
    public IEnumerable<CatalogResource> FindByAddress(Value address, CatalogResource referrer)
    {
        if (address.Data is CatalogResource resource)
        {
            return [resource];
        }

        return GetHostCandidateRegex()
            .Matches(_secrets.Unmask(address.Text) ?? "")
            .Where(match => match.Value.Contains('.'))
            .Select(match => FindByHost(match.Value))
            .OfType<CatalogResource>()
            .Union(FindReferencedInText(address.Text ?? "", referrer));
    }

    private IEnumerable<string> GetKeys(CatalogResource entry)
    {
        // A plan for resources that are already deployed contains their IDs instead of references.
        string?[] keys =
        [
            entry.Resource.Key,
            CreateNameKey(entry.Resource.Type, entry["name"].Text),
            entry.Resource.Properties["id"].Text,
            entry.Resource.Properties["arn"].Text,
            entry["azure_id"].Text?.ToLowerInvariant(),
        ];
        return keys.OfType<string>().Concat(entry.Resource.AssumedKeys).Select(key => _secrets.Unmask(key)).Distinct();
    }
}
