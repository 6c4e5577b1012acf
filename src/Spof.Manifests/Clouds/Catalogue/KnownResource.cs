using System.Buffers.Text;
using System.Text;
using Spof.Manifests.Clouds.Terraform;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.Catalogue;

/// <summary>
/// A resource with its row of the catalogue, whose expressions it evaluates. A bare name is a property, in any case and with or without underscores; what is absent
/// is null and false; an attribute of a list is that of all its items; an attribute of <c>this</c>, or of another resource, is a fact.
/// </summary>
internal sealed class KnownResource(CloudResource resource, ResourceIndex index, Evaluation evaluation) : Evaluator(evaluation)
{
    private static readonly (string Word, string Product)[] Engines =
    [
        ("postgres", "PostgreSQL"),
        ("mysql", "MySQL"),
        ("mariadb", "MySQL"),
        ("sqlserver", "SQL Server"),
        ("oracle", "Oracle"),
        ("redis", "Redis"),
        ("valkey", "Redis"),
        ("memcached", "memcached"),
        ("rabbitmq", "RabbitMQ"),
        ("activemq", "ActiveMQ"),
    ];

    private static readonly string[] OperatorWords = ["bastion", "jumpbox", "jumphost", "jump-", "buildagent"];

    private readonly Dictionary<string, Value> _facts = [];

    public CloudResource Resource => resource;

    public CatalogueRow Row { get; } = ResourceCatalogue.Rows[resource.Type];

    /// <summary>Null for what is no component. Where it is not known whether it is one, it is.</summary>
    public ComponentKind? Kind =>
        this["kind"] is var kind
        && Enum.TryParse<ComponentKind>((kind.Unknown?.Options.LastOrDefault(o => !o.IsNull) ?? kind).Text, out var known)
            ? known
            : null;

    /// <summary>What is known of its name, else what its author calls it.</summary>
    public string Label => Symbols.Shown(this["name"].Text) is { Length: > 1 } name ? name : Symbols.Shown(resource.Label);

    /// <summary>In a region without zones, everything lies in one.</summary>
    public Value Zones => ResourceCatalogue.HasZones(this["region"]) ? this["zones"] : new(1L, this["region"].At);

    /// <summary>A fact; null where the row has none of that name, and while it is computed from itself.</summary>
    public Value this[string fact]
    {
        get
        {
            if (Row.Fact(fact) is var expression && expression is null or Literal)
            {
                return (expression as Literal)?.Value ?? Value.Null;
            }

            return _facts.TryAdd(fact, Value.Null) ? _facts[fact] = Compute(expression) : _facts[fact];
        }
    }

    /// <summary>An attribute as the catalogue sees it. ARM's <c>properties</c> need not be named.</summary>
    public Value Member(Value target, string name)
    {
        var found = target.Data switch
        {
            KnownResource other => other[name],
            LazyObject block => block.Names.FirstOrDefault(key => AreAlike(key, name)) is { } key ? block[key]! : Value.Null,
            ValueMap map => map.FirstOrDefault(e => AreAlike(e.Key, name)).Value
                ?? (map.TryGetValue("properties", out var inner) ? Member(inner, name) : Value.Null),
            List<Value> and [var only] when target.Unknown is null => Member(only, name),
            List<Value> items => All([.. items.Select(item => Member(item, name))]) is var all
            && all.Items is [] or [{ Unknown: null, Text: not null }]
            && target.Unknown is not null
                ? Value.Null
            : all.Items.Count == 0 ? Value.Null
            : all.DependingOn(target.Unknown),
            _ => Value.Null,
        };
        return found.IsNull && target.Unknown is not null && !Evaluation.IsFilled(target) ? Symbols.Below(target, name) : found;
    }

    public List<Value> ListOf(string fact) => All(this[fact]).Items;

    /// <summary>The components that a reference to it means.</summary>
    public IEnumerable<KnownResource> Components(HashSet<KnownResource>? seen = null) =>
        Kind is not null ? [this]
        : (seen ??= []).Add(this) && seen.Count < Budget.MaxDepth
            ?
            [
                .. ListOf("stands_for")
                    .Select(item => item.Data)
                    .OfType<KnownResource>()
                    .SelectMany(other => other.Components(seen))
                    .Distinct(),
            ]
        : [];

    public Value Compute(Expression expression) => Evaluation.Guard(resource.At, () => Evaluate(expression, null));

    /// <summary>One list without nulls. An unknown that may itself be a list leaves its length open.</summary>
    public Value All(params Value[] values)
    {
        var flat = Operands.Flatten(Evaluation.Budget.Walk(Value.ListOf(values)));
        flat.Items.RemoveAll(item => item.Data is null or "");
        return flat with
        {
            At = Array.Find(values, v => v.At is not null)?.At,
            Unknown = flat.Unknown ?? Array.Find(values, v => v.IsOpaque && !Evaluation.IsFilled(v))?.Unknown,
        };
    }

    public override string ToString() => resource.Group + resource.Key;

    protected override Value Resolve(string name) => name == "this" ? new(this) : Member(resource.Properties, name);

    protected override Value Find(Value target, Value key) => Member(target, key.String);

    protected override Value Condition(Expression expression, Scope? scope) => Evaluate(expression, scope).Or(false);

    protected override bool AreEqual(Value one, Value other) =>
        one.Text?.Equals(other.Text, StringComparison.OrdinalIgnoreCase) ?? Equals(one.Data, other.Data);

    protected override IEnumerable<(Value Key, Value Item)> Each(Value source) => base.Each(All(source));

    protected override Value Invoke(Call call, Scope? scope)
    {
        Value[] a = [.. call.Arguments.Select(argument => Evaluate(argument, scope))];
        return call.Name switch
        {
            "find" => Referred(All(a[0]), [.. a[1..].Select(service => service.String)]),
            "mentioned" => Resources(a.SelectMany(Texts).SelectMany(text => index.MentionedIn(text, this)).Distinct()),
            "users" => Resources(index.Users(a[0].String, a[1].String, this)),
            "siblings" => Resources(index.OfService(Row.Service)),
            "label" => Label,
            "provider_region" => resource.Region(),
            "is_for_operators" => Array.Exists(OperatorWords, word =>
                $"{resource.Id} {Label}".Contains(word, StringComparison.OrdinalIgnoreCase)
            ),
            "has_zones" => Evaluation.Apply(call.Name, [this["region"]], region => ResourceCatalogue.HasZones(region[0])),
            "zone_count" => Zones.IsList ? OfList("count", Zones)! : Zones.Or(1),
            "unknown" => Symbols.Unknown($"{this} {a[0].Text}", a[0].String),
            "json" => a[0].Text is null ? a[0] : Evaluation.Decode(a[0], isResource: true),
            "pairs" or "unread" when !a[0].IsObject => All([
                    .. All(a)
                        .Items.Where(Evaluation.IsFilled)
                        .Select(reference => Value.MapOf(("name", "its settings"), ("value", reference))),
                ])
                .DependingOn(a[0].Unknown),
            "unread" => Value.Null,
            "subnet_zones" => ZonesOf(OfList("distinct", All(Member(Referred(All(a), ["subnet"]), "zone")))!) is var zones
            && zones.IsOpaque
            && a[0] is { Unknown: null, Items.Count: 1 }
                ? new(1L, a[0].At)
                : zones,
            "pairs" => Value
                .ListOf(a[0].Object.Select(e => Value.MapOf(("name", e.Key), ("value", e.Value))))
                .DependingOn(a[0].Unknown),
            "named" => Value
                .ListOf(
                    All(a[0]).Items.Where(item => All(a[2..]).Items.Exists(name => AreEqual(Member(item, a[1].String), name)))
                )
                .DependingOn(a[0].Unknown),
            "script" => new(
                string.Join('\n', a.SelectMany(Texts).Select(text => Evaluation.Secrets.Compute([text], DecodeScript)!.String)),
                All(a).At
            ),
            "product" => Array
                .Find(Engines, engine =>
                    Evaluation.Secrets.Reveal(a[0].Text)?.Contains(engine.Word, StringComparison.OrdinalIgnoreCase) == true
                )
                .Product,
            "is" => Evaluation.Decide(true, All(a[1..]).Items.Select(other => Evaluation.AreEqual(a[0], other, AreEqual))),
            "has" => Evaluation.Apply("has", a, b =>
                All(b[0])
                    .Items.Exists(text =>
                        b[1..].Any(part => text.String.Contains(part.String, StringComparison.OrdinalIgnoreCase))
                    )
            ),
            Call.Interpolate => Symbols.ByMarks(string.Concat(a.Select(part => part.Text))),
            _ => OfList(call.Name, All(a)) ?? new TerraformFunctions(Evaluation).Invoke(call.Name, a),
        };
    }

    private static Value DecodeScript(Value[] text) =>
        Base64.IsValid(text[0].String) ? Encoding.UTF8.GetString(Convert.FromBase64String(text[0].String)) : text[0];

    private static bool AreAlike(ReadOnlySpan<char> one, ReadOnlySpan<char> other)
    {
        while (!one.IsEmpty && !other.IsEmpty && char.ToLowerInvariant(one[0]) == char.ToLowerInvariant(other[0]))
        {
            one = one[1..].TrimStart('_');
            other = other[1..].TrimStart('_');
        }

        return one.IsEmpty && other.IsEmpty;
    }

    /// <summary>Null for a function that takes no list.</summary>
    private Value? OfList(string function, Value all) =>
        function switch
        {
            "all" => all,
            "known" => Value.ListOf(all.Items.Where(item => !item.IsOpaque)),
            "first" when all is { Unknown: not null, Items: [{ Data: KnownResource }, ..] } => Symbols.Below(all, function),
            "first" or "last" => (function == "first" ? all.Items.FirstOrDefault() : all.Items.LastOrDefault())
                ?? (all.Unknown is null ? Value.Null : Symbols.Below(all, function)),
            "distinct" => all with { Data = all.Items.DistinctBy(Operands.Identity).ToList() },
            "given" => all.Unknown is null ? new(all.Items.Count > 0, all.At) : Symbols.Below(all, function),
            "any" or "every" => Evaluation.Decide(
                function == "any",
                all.Unknown is null ? all.Items : all.Items.Append(Symbols.Below(all, function))
            ),
            "count" => all.Unknown is null ? new((long)all.Items.Count, all.At) : Symbols.Below(all, function),
            "sum" or "min" or "max" when all.Unknown is not null && !all.Items.Exists(item => item.IsOpaque) => Symbols.Below(
                all,
                function
            ),
            "sum" or "min" or "max" => all.Items.Count == 0
                ? Value.Null
                : Evaluation.Apply(function, [.. all.Items], a => Operands.FromNumber(
                        function == "sum" ? a.Sum(n => n.Number)
                        : function == "min" ? a.Min(n => n.Number)
                        : a.Max(n => n.Number)
                    )),
            "zones_of" => ZonesOf(OfList("distinct", all)!),
            _ => null,
        };

    /// <summary>Their names; the number 1 for one zone whose name is not known; null for none.</summary>
    private Value ZonesOf(Value zones) =>
        zones.Unknown is not null ? Symbols.Below(zones, "zones")
        : zones.Items.Count == 0 ? Value.Null
        : zones.Items.Find(zone => Symbols.Shown(zone.Text) == "") is not { } open ? zones
        : zones.Items.Count == 1 ? new(1L, zones.At)
        : open;

    /// <summary>Those that exist whenever this one does are certain.</summary>
    private Value Resources(IEnumerable<KnownResource> resources)
    {
        var all = resources.ToList();
        return new Value(all.ConvertAll(r => new Value(r)), all.FirstOrDefault()?.Resource.At).DependingOn(
            all.Select(r => r.Resource.Existence)
                .FirstOrDefault(doubt => doubt is not null && doubt.Reason != resource.Existence?.Reason)
        );
    }

    /// <summary>By reference or, in the services that are named, by name. What leads to none is unknown.</summary>
    private Value Referred(Value references, string[] services) =>
        references with
        {
            Data = references
                .Items.SelectMany(reference =>
                {
                    var found = reference.Data is KnownResource known
                        ? [known]
                        : Texts(reference)
                            .SelectMany(text =>
                                index
                                    .MentionedIn(text, this)
                                    .Where(r => services.Length == 0 || services.Contains(r.Row.Service))
                                    .Concat(services.SelectMany(s => index.Named(s, text)))
                            )
                            .Distinct()
                            .ToList();
                    var reason =
                        reference.Unknown is { } doubt && !Evaluation.IsFilled(reference)
                            ? doubt.Reason
                            : $"its {services.FirstOrDefault("resource")} is not declared in the scanned files";
                    return found
                        .Select(r => new Value(r))
                        .DefaultIfEmpty(
                            found.Count > 0
                                ? Value.Null
                                : Symbols.Unknown($"{reference.Text} {reason}", reason) with
                                {
                                    At = reference.At,
                                }
                        );
                })
                .ToList(),
        };

    /// <summary>All keys and texts in a value.</summary>
    private IEnumerable<string> Texts(Value value) =>
        value.Text is { } text ? [text]
        : Evaluation.Budget.Walk(value).IsObject
            ? value.Object.SelectMany(e => Texts(e.Value).Concat(e.Key.Contains('/') ? [e.Key] : []))
        : value.Items.SelectMany(Texts);
}
