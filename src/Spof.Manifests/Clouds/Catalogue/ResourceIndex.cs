using System.IO.Enumeration;
using System.Text.RegularExpressions;
using Spof.Manifests.Clouds.Arm;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;
using Spof.Text;

namespace Spof.Manifests.Clouds.Catalogue;

/// <summary>The resources of one target that the catalogue knows, and which of them a text refers to.</summary>
internal sealed partial class ResourceIndex
{
    private readonly Symbols _symbols;
    private readonly Secrets _secrets;
    private readonly ILookup<string, KnownResource> _byKey;
    private readonly ILookup<string, KnownResource> _byService;
    private readonly Dictionary<string, ILookup<string?, KnownResource>> _byName = [];
    private readonly Dictionary<(string, string), ILookup<object?, KnownResource>> _users = [];
    private ILookup<string, (string Pattern, KnownResource Resource)>? _hosts;

    /// <summary>A resource of Azure that is declared twice is one.</summary>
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

        // In the plan of what is deployed already, ids stand in the place of references.
        _byKey = All.SelectMany(
                r =>
                    new[]
                    {
                        r.Resource.Key,
                        KeyByName(r.Resource.Type, r["name"].Text),
                        r.Resource.Properties["id"].Text,
                        r.Resource.Properties["arn"].Text,
                    }
                        .OfType<string>()
                        .Select(key => _secrets.Reveal(key))
                        .Distinct(),
                (r, key) => (r, key)
            )
            .ToLookup(p => p.key, p => p.r);
    }

    public List<KnownResource> All { get; }

    /// <summary>The key by which a data source asks for a resource.</summary>
    public static string KeyByName(string type, string? name) => $"{type} named {name}";

    /// <summary>Words that may be hosts, with marks in them.</summary>
    [GeneratedRegex($@"(?:[\w.-]|{Symbols.MarkPattern})+")]
    public static partial Regex HostLike();

    public IEnumerable<KnownResource> OfService(string service) => _byService[service];

    /// <summary>The resources whose attributes stand in a text, or whose id it is.</summary>
    public IEnumerable<KnownResource> MentionedIn(string text, KnownResource from) =>
        _symbols
            .In(text)
            .Select(symbol => symbol.Resource)
            .Append(text)
            .Concat(new[] { text, _secrets.Reveal(text) }.Distinct().Select(ResourceIds.KeyOf))
            .Select(key => WithKey(key, from))
            .OfType<KnownResource>();

    /// <summary>A child that the catalogue does not know stands for its parent.</summary>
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

    /// <summary>The resources of a service of which a fact holds another resource.</summary>
    public IEnumerable<KnownResource> Users(string service, string fact, KnownResource used) =>
        _users.GetOrAdd((service, fact), _ =>
            _byService[service]
                .SelectMany(r => r.ListOf(fact), (r, item) => (r, item.Data))
                .Distinct()
                .ToLookup(p => p.Data, p => p.r)
        )[used];

    /// <summary>The resource that answers to a host. In a pattern a star stands for any text, and a last step "?" for one that is not known.</summary>
    public KnownResource? WithHost(string host)
    {
        _hosts ??= All.SelectMany(r => r.ListOf("hosts"), (r, own) => (Pattern: _secrets.Reveal(own.Text) ?? "", r))
            .ToLookup(h => h.Pattern.Split('.').FirstOrDefault(step => step != "*", ""), StringComparer.OrdinalIgnoreCase);
        host = _secrets.Reveal(host);
        var steps = host.Split('.');
        return steps
            .Take(2)
            .Where(step => step != "")
            .SelectMany(step => _hosts[step])
            .FirstOrDefault(h =>
                h.Pattern.EndsWith('?')
                    ? Symbols.HasMark(steps[^1])
                        && host[..^steps[^1].Length].Equals(h.Pattern[..^1], StringComparison.OrdinalIgnoreCase)
                    : FileSystemName.MatchesSimpleExpression(h.Pattern.TrimEnd('.'), host)
            )
            .Resource;
    }

    /// <summary>What an address leads to: by its host, else by the resources whose attributes it is made of.</summary>
    public IEnumerable<KnownResource> Addressed(Value address, KnownResource from) =>
        address.Data is KnownResource resource
            ? [resource]
            : HostLike()
                .Matches(_secrets.Reveal(address.Text) ?? "")
                .Where(word => word.Value.Contains('.'))
                .Select(word => WithHost(word.Value))
                .OfType<KnownResource>()
                .Union(MentionedIn(address.Text ?? "", from));
}
