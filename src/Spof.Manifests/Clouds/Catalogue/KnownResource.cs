using System.Buffers.Text;
using System.Text;
using Spof.Manifests.Clouds.Terraform;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.Catalogue;

/// <summary>Pairs a cloud resource with its catalog entry and evaluates the entry's expressions, called facts.</summary>
/// <remarks>
/// In a catalog expression, a bare name is a resource property, ignoring case and underscores. A missing property is null and
/// counts as false. An attribute of a list is the list of that attribute of each item. An attribute of <c>this</c> or of another
/// resource is a fact.
/// </remarks>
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

    /// <summary>
    /// Gets the component kind, or null if the resource is not a component. A resource that may be a component counts as one.
    /// </summary>
    public ComponentKind? Kind
    {
        get
        {
            var fact = this["kind"];
            var assumed = fact.Unknown?.Options.LastOrDefault(option => !option.IsNull) ?? fact;
            return Enum.TryParse<ComponentKind>(assumed.Text, out var kind) ? kind : null;
        }
    }

    /// <summary>Gets the known part of the resource's name, or else its symbolic name in the template.</summary>
    public string Label => Symbols.Shown(this["name"].Text) is { Length: > 1 } name ? name : Symbols.Shown(resource.Label);

    /// <summary>Gets the zone names or the number of zones. A region without availability zones counts as one zone.</summary>
    public Value Zones => ResourceCatalogue.HasZones(this["region"]) ? this["zones"] : new(1L, this["region"].At);

    /// <summary>Gets the value of a fact, or <see cref="Value.Null"/> if it is undefined or refers to itself.</summary>
    public Value this[string fact]
    {
        get
        {
            var expression = Row.Fact(fact);
            if (expression is null or Literal)
            {
                return (expression as Literal)?.Value ?? Value.Null;
            }

            // The initial null entry stops the recursion if the fact refers to itself.
            if (_facts.TryAdd(fact, Value.Null))
            {
                _facts[fact] = Compute(expression);
            }

            return _facts[fact];
        }
    }

    /// <summary>Returns an attribute of a value by the catalog's rules. ARM's <c>properties</c> level can be omitted.</summary>
    public Value Member(Value target, string name)
    {
        var found = target.Data switch
        {
            KnownResource other => other[name],
            LazyObject block => block.Names.FirstOrDefault(key => AreAlike(key, name)) is { } key ? block[key]! : Value.Null,
            ValueMap map => GetMapAttribute(map, name),
            List<Value> and [var only] when target.Unknown is null => Member(only, name),
            List<Value> => GetAttributeOfItems(target, name),
            _ => Value.Null,
        };
        return found.IsNull && target.Unknown is not null && !Evaluation.IsFilled(target) ? Symbols.Below(target, name) : found;
    }

    public List<Value> ListOf(string fact) => All(this[fact]).Items;

    /// <summary>Returns the resource itself if it is a component, or else the components that it represents.</summary>
    public IEnumerable<KnownResource> Components(HashSet<KnownResource>? seen = null)
    {
        if (Kind is not null)
        {
            return [this];
        }

        seen ??= [];
        if (!seen.Add(this) || seen.Count >= Budget.MaxDepth)
        {
            return [];
        }

        var represented = ListOf("stands_for").Select(item => item.Data).OfType<KnownResource>();
        return [.. represented.SelectMany(other => other.Components(seen)).Distinct()];
    }

    public Value Compute(Expression expression) => Evaluation.Guard(resource.At, () => Evaluate(expression, null));

    /// <summary>
    /// Flattens values into one list without nulls or empty strings. The list is unknown if a value may be an unknown list.
    /// </summary>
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
        Value[] args = [.. call.Arguments.Select(argument => Evaluate(argument, scope))];
        return call.Name switch
        {
            "find" => Referred(All(args[0]), [.. args[1..].Select(service => service.String)]),
            "mentioned" => Resources(args.SelectMany(Texts).SelectMany(text => index.MentionedIn(text, this)).Distinct()),
            "users" => Resources(index.Users(args[0].String, args[1].String, this)),
            "siblings" => Resources(index.OfService(Row.Service)),
            "label" => Label,
            "provider_region" => resource.Region(),
            "is_for_operators" => IsAdminMachine(),
            "has_zones" => Evaluation.Apply(call.Name, [this["region"]], region => ResourceCatalogue.HasZones(region[0])),
            "zone_count" => Zones.IsList ? OfList("count", Zones)! : Zones.Or(1),
            "unknown" => Symbols.Unknown($"{this} {args[0].Text}", args[0].String),
            "json" => DecodeJson(args[0]),
            "pairs" or "unread" when !args[0].IsObject => CreateUnreadSettings(args),
            "unread" => Value.Null,
            "subnet_zones" => GetSubnetZones(args),
            "pairs" => ToNameValuePairs(args[0]),
            "named" => FilterByAttribute(args),
            "script" => JoinScripts(args),
            "product" => FindProductName(args),
            "is" => Evaluation.Decide(true, All(args[1..]).Items.Select(other => Evaluation.AreEqual(args[0], other, AreEqual))),
            "has" => Evaluation.Apply("has", args, values => ContainsAnySubstring(values)),
            Call.Interpolate => Symbols.ByMarks(string.Concat(args.Select(part => part.Text))),
            _ => OfList(call.Name, All(args)) ?? new TerraformFunctions(Evaluation).Invoke(call.Name, args),
        };
    }

    private static Value ToNameValuePairs(Value map) =>
        Value.ListOf(map.Object.Select(e => Value.MapOf(("name", e.Key), ("value", e.Value)))).DependingOn(map.Unknown);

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

    private Value GetMapAttribute(ValueMap map, string name) =>
        map.FirstOrDefault(e => AreAlike(e.Key, name)).Value
        ?? (map.TryGetValue("properties", out var properties) ? Member(properties, name) : Value.Null);

    private Value GetAttributeOfItems(Value list, string name)
    {
        var attributes = All([.. list.Items.Select(item => Member(item, name))]);
        var isSingleScalarOfUnknownList = list.Unknown is not null && attributes.Items is [{ Unknown: null, Text: not null }];
        return attributes.Items.Count == 0 || isSingleScalarOfUnknownList ? Value.Null : attributes.DependingOn(list.Unknown);
    }

    private bool IsAdminMachine() =>
        Array.Exists(OperatorWords, word => $"{resource.Id} {Label}".Contains(word, StringComparison.OrdinalIgnoreCase));

    private Value DecodeJson(Value value) => value.Text is null ? value : Evaluation.Decode(value, isResource: true);

    /// <summary>
    /// Creates one name/value pair for each resource reference in settings that could not be read as an object.
    /// </summary>
    private Value CreateUnreadSettings(Value[] args)
    {
        var references = All(args).Items.Where(Evaluation.IsFilled);
        var pairs = references.Select(reference => Value.MapOf(("name", "its settings"), ("value", reference)));
        return All([.. pairs]).DependingOn(args[0].Unknown);
    }

    /// <summary>Returns the zones of the referenced subnets. A single subnet in an unknown zone counts as one zone.</summary>
    private Value GetSubnetZones(Value[] args)
    {
        var subnets = Referred(All(args), ["subnet"]);
        var zones = ZonesOf(OfList("distinct", All(Member(subnets, "zone")))!);
        return zones.IsOpaque && args[0] is { Unknown: null, Items.Count: 1 } ? new(1L, args[0].At) : zones;
    }

    /// <summary>Implements <c>named(items, attribute, names…)</c>: the items whose attribute equals one of the names.</summary>
    private Value FilterByAttribute(Value[] args)
    {
        var matches = All(args[0])
            .Items.Where(item => All(args[2..]).Items.Exists(name => AreEqual(Member(item, args[1].String), name)));
        return Value.ListOf(matches).DependingOn(args[0].Unknown);
    }

    private Value JoinScripts(Value[] args)
    {
        var scripts = args.SelectMany(Texts).Select(text => Evaluation.Secrets.Compute([text], DecodeScript)!.String);
        return new(string.Join('\n', scripts), All(args).At);
    }

    private string? FindProductName(Value[] args) =>
        Array
            .Find(Engines, engine =>
                Evaluation.Secrets.Reveal(args[0].Text)?.Contains(engine.Word, StringComparison.OrdinalIgnoreCase) == true
            )
            .Product;

    /// <summary>Implements <c>has(texts, parts…)</c>: whether any text contains any of the parts, ignoring case.</summary>
    private bool ContainsAnySubstring(Value[] args) =>
        All(args[0])
            .Items.Exists(text => args[1..].Any(part => text.String.Contains(part.String, StringComparison.OrdinalIgnoreCase)));

    /// <summary>Evaluates a catalog function that takes a list. Returns null for any other function.</summary>
    private Value? OfList(string function, Value list)
    {
        var isKnown = list.Unknown is null;
        return function switch
        {
            "all" => list,
            "known" => Value.ListOf(list.Items.Where(item => !item.IsOpaque)),
            "first" when !isKnown && list.Items is [{ Data: KnownResource }, ..] => CreateUnknownResult(),
            "first" => list.Items.FirstOrDefault() ?? GetResultIfKnown(Value.Null),
            "last" => list.Items.LastOrDefault() ?? GetResultIfKnown(Value.Null),
            "distinct" => list with { Data = list.Items.DistinctBy(Operands.Identity).ToList() },
            "given" => GetResultIfKnown(new(list.Items.Count > 0, list.At)),
            "any" or "every" => Evaluation.Decide(
                function == "any",
                isKnown ? list.Items : list.Items.Append(CreateUnknownResult())
            ),
            "count" => GetResultIfKnown(new((long)list.Items.Count, list.At)),
            "sum" or "min" or "max" when !isKnown && !list.Items.Exists(item => item.IsOpaque) => CreateUnknownResult(),
            "sum" or "min" or "max" => AggregateNumbers(function, list.Items),
            "zones_of" => ZonesOf(OfList("distinct", list)!),
            _ => null,
        };

        Value CreateUnknownResult() => Symbols.Below(list, function);

        Value GetResultIfKnown(Value result) => isKnown ? result : CreateUnknownResult();
    }

    private Value AggregateNumbers(string function, List<Value> items)
    {
        if (items.Count == 0)
        {
            return Value.Null;
        }

        return Evaluation.Apply(function, [.. items], numbers => Operands.FromNumber(
                function switch
                {
                    "sum" => numbers.Sum(n => n.Number),
                    "min" => numbers.Min(n => n.Number),
                    _ => numbers.Max(n => n.Number),
                }
            ));
    }

    /// <summary>
    /// Returns the zone names, the number 1 for a single zone with an unknown name, or a null value for no zones.
    /// </summary>
    private Value ZonesOf(Value zones)
    {
        if (zones.Unknown is not null)
        {
            return Symbols.Below(zones, "zones");
        }

        if (zones.Items.Count == 0)
        {
            return Value.Null;
        }

        if (zones.Items.Find(zone => Symbols.Shown(zone.Text) == "") is not { } unknownZone)
        {
            return zones;
        }

        return zones.Items.Count == 1 ? new(1L, zones.At) : unknownZone;
    }

    /// <summary>
    /// Creates a list of resources. The list is unknown if one of them may be missing while this resource exists.
    /// </summary>
    private Value Resources(IEnumerable<KnownResource> resources)
    {
        var list = resources.ToList();
        var uncertainty = list.Select(r => r.Resource.Existence)
            .FirstOrDefault(existence => existence is not null && existence.Reason != resource.Existence?.Reason);
        return new Value(list.ConvertAll(r => new Value(r)), list.FirstOrDefault()?.Resource.At).DependingOn(uncertainty);
    }

    /// <summary>
    /// Resolves values to resources by reference, or by name within the specified services. An unresolved value becomes unknown.
    /// </summary>
    private Value Referred(Value references, string[] services) =>
        references with
        {
            Data = references.Items.SelectMany(reference => ResolveReference(reference, services)).ToList(),
        };

    private IEnumerable<Value> ResolveReference(Value reference, string[] services)
    {
        if (reference.Data is KnownResource resolved)
        {
            return [new Value(resolved)];
        }

        var matches = Texts(reference).SelectMany(FindMatches).Distinct().ToList();
        if (matches.Count > 0)
        {
            return matches.Select(match => new Value(match));
        }

        var reason =
            reference.Unknown is { } unknown && !Evaluation.IsFilled(reference)
                ? unknown.Reason
                : $"its {services.FirstOrDefault("resource")} is not declared in the scanned files";
        return [Symbols.Unknown($"{reference.Text} {reason}", reason) with { At = reference.At }];

        IEnumerable<KnownResource> FindMatches(string text) =>
            index
                .MentionedIn(text, this)
                .Where(r => services.Length == 0 || services.Contains(r.Row.Service))
                .Concat(services.SelectMany(service => index.Named(service, text)));
    }

    /// <summary>
    /// Returns all scalars in a value as strings, and all object keys that contain a slash and may be resource IDs.
    /// </summary>
    private IEnumerable<string> Texts(Value value)
    {
        if (value.Text is { } text)
        {
            return [text];
        }

        if (!Evaluation.Budget.Walk(value).IsObject)
        {
            return value.Items.SelectMany(Texts);
        }

        return value.Object.SelectMany(e => Texts(e.Value).Concat(e.Key.Contains('/') ? [e.Key] : []));
    }
}
