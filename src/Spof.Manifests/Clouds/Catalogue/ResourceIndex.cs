using System.IO.Enumeration;
using System.Text.RegularExpressions;
using Spof.Manifests.Clouds.Arm;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;
using Spof.Text;

namespace Spof.Manifests.Clouds.Catalogue;

/// <summary>Indexes the cataloged resources of one target and resolves references to them.</summary>
internal sealed partial class ResourceIndex
{
    private readonly Symbols _symbols;
    private readonly Secrets _secrets;
    private readonly ILookup<string, KnownResource> _byKey;
    private readonly ILookup<string, KnownResource> _byService;
    private readonly Dictionary<string, ILookup<string?, KnownResource>> _byName = [];
    private readonly Dictionary<(string, string), ILookup<object?, KnownResource>> _users = [];
    private ILookup<string, (string Pattern, KnownResource Resource)>? _hosts;

    /// <summary>Creates the index. An Azure resource that is declared twice is indexed once.</summary>
    public ResourceIndex(IEnumerable<CloudResource> resources, Evaluation evaluation)
    {
        (_symbols, _secrets) = (evaluation.Symbols, evaluation.Secrets);
        All =
        [
            .. resources
                .Where(r => ResourceCatalogue.Rows.ContainsKey(r.Type))
                .DistinctBy(r => (r.Key, r.Group))
                .Select(r => new KnownResource(r, this, evaluation)),
        ];
        _byService = All.ToLookup(r => r.Row.Service);

        _byKey = All.SelectMany(GetKeys, (resource, key) => (resource, key)).ToLookup(p => p.key, p => p.resource);
    }

    public List<KnownResource> All { get; }

    /// <summary>Creates the key by which a Terraform data source looks up a resource by name.</summary>
    public static string KeyByName(string type, string? name) => $"{type} named {name}";

    /// <summary>Matches tokens that may be host names, including placeholders for unknown values.</summary>
    [GeneratedRegex($@"(?:[\w.-]|{Symbols.MarkPattern})+")]
    public static partial Regex HostLike();

    public IEnumerable<KnownResource> OfService(string service) => _byService[service];

    /// <summary>Returns the resources whose attributes appear in a text, or whose ID is the text.</summary>
    public IEnumerable<KnownResource> MentionedIn(string text, KnownResource from) =>
        _symbols
            .In(text)
            .Select(symbol => symbol.Resource)
            .Append(text)
            .Concat(new[] { text, _secrets.Reveal(text) }.Distinct().Select(ResourceIds.KeyOf))
            .Select(key => WithKey(key, from))
            .OfType<KnownResource>();

    /// <summary>Returns the resource with a key, or null. The key of an uncataloged child resolves to its parent.</summary>
    public KnownResource? WithKey(string? key, KnownResource? from)
    {
        key = _secrets.Reveal(key);
        while (key is not null && !_byKey.Contains(key))
        {
            key = ResourceIds.ParentOf(key);
        }

        return _byKey[key ?? ""].MaxBy(r => r.Resource.Group == from?.Resource.Group);
    }

    public IEnumerable<KnownResource> Named(string service, string name) =>
        _byName.GetOrAdd(service, _ =>
            _byService[service].ToLookup(r => _secrets.Reveal(r["name"].Text), StringComparer.OrdinalIgnoreCase)
        )[_secrets.Reveal(name)];

    /// <summary>Returns the resources of a service whose specified fact refers to the specified resource.</summary>
    public IEnumerable<KnownResource> Users(string service, string fact, KnownResource used) =>
        _users.GetOrAdd((service, fact), _ =>
            _byService[service]
                .SelectMany(r => r.ListOf(fact), (r, item) => (r, item.Data))
                .Distinct()
                .ToLookup(p => p.Data, p => p.r)
        )[used];

    /// <summary>
    /// Returns the resource that a host name resolves to, or null. In a catalog host pattern, <c>*</c> matches any text and a
    /// final <c>?</c> matches an unknown DNS label.
    /// </summary>
    public KnownResource? WithHost(string host)
    {
        _hosts ??= All.SelectMany(r => r.ListOf("hosts"), (r, pattern) => (Pattern: _secrets.Reveal(pattern.Text) ?? "", r))
            .ToLookup(h => h.Pattern.Split('.').FirstOrDefault(label => label != "*", ""), StringComparer.OrdinalIgnoreCase);
        host = _secrets.Reveal(host);
        var labels = host.Split('.');
        var candidates = labels.Take(2).Where(label => label != "").SelectMany(label => _hosts[label]);
        return candidates.FirstOrDefault(candidate => MatchesHost(candidate.Pattern)).Resource;

        bool MatchesHost(string pattern) =>
            pattern.EndsWith('?')
                ? Symbols.HasMark(labels[^1])
                    && host[..^labels[^1].Length].Equals(pattern[..^1], StringComparison.OrdinalIgnoreCase)
                : FileSystemName.MatchesSimpleExpression(pattern.TrimEnd('.'), host);
    }

    /// <summary>Returns the resources that an address refers to, by host name or by the resource attributes in it.</summary>
    public IEnumerable<KnownResource> Addressed(Value address, KnownResource from)
    {
        if (address.Data is KnownResource resource)
        {
            return [resource];
        }

        return HostLike()
            .Matches(_secrets.Reveal(address.Text) ?? "")
            .Where(match => match.Value.Contains('.'))
            .Select(match => WithHost(match.Value))
            .OfType<KnownResource>()
            .Union(MentionedIn(address.Text ?? "", from));
    }

    private IEnumerable<string> GetKeys(KnownResource entry)
    {
        // A plan for resources that are already deployed contains their IDs instead of references.
        string?[] keys =
        [
            entry.Resource.Key,
            KeyByName(entry.Resource.Type, entry["name"].Text),
            entry.Resource.Properties["id"].Text,
            entry.Resource.Properties["arn"].Text,
        ];
        return keys.OfType<string>().Select(key => _secrets.Reveal(key)).Distinct();
    }
}
