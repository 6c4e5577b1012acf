using System.Buffers.Text;
using System.Text;
using Spof.Manifests.Clouds.Modules;
using Spof.Manifests.Clouds.Terraform;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.Catalog;

/// <summary>
/// Pairs a cloud resource with the entry for its type in the built-in resource catalog. The entry defines facts: named expressions,
/// such as <c>instances</c> or <c>zones</c>, that this class evaluates against the resource's properties.
/// </summary>
/// <remarks>
/// In a catalog expression, a bare name is a resource property, ignoring case and underscores. A missing property is null and
/// counts as false. An attribute of a list is the list of that attribute of each item. An attribute of <c>this</c> or of another
/// resource is a fact.
/// </remarks>
internal sealed class CatalogResource(CloudResource resource, CloudResourceIndex index, EvaluationContext evaluation)
    : ExpressionEvaluator(evaluation)
{
    private static readonly (string Word, string Product)[] ProductsByEngineKeyword =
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

    private readonly Dictionary<string, Value> _facts = [];

    private ModuleInputs Inputs => field ??= new(resource.Properties, Context);

    public CloudResource Resource => resource;

    public ResourceCatalogEntry CatalogEntry { get; } = ResourceCatalog.EntriesByType[resource.Type];

    /// <summary>
    /// Gets the component kind, or null if the resource is not a component. A resource that may be a component counts as one.
    /// </summary>
    public ComponentKind? Kind
    {
        get
        {
            var fact = this["kind"];
            var assumed = fact.Unknown?.PossibleValues.LastOrDefault(option => !option.IsNull) ?? fact;
            return Enum.TryParse<ComponentKind>(assumed.Text, out var kind) ? kind : null;
        }
    }

    /// <summary>Gets the part of the resource's name that could be evaluated, or else its label in the template or its service.</summary>
    public string DisplayName => Symbols.GetDisplayName(this["name"].Text) is { Length: > 1 } name ? name : Label;

    /// <summary>Gets the name for reports: the <see cref="DisplayName"/>, unless that is only the name of a parameter.</summary>
    public string ComponentName =>
        resource.IsLabelParameter && DisplayName == resource.Label ? resource.SymbolicName ?? CatalogEntry.Service : DisplayName;

    /// <summary>A template that only passes on a parameter called <c>name</c> does not say what the resource is.</summary>
    private string Label => resource.Label == "name" ? CatalogEntry.Service : Symbols.GetDisplayName(resource.Label);

    public PremiseBasis Basis => resource.InferredFrom is null ? PremiseBasis.Read : PremiseBasis.Guessed;

    /// <summary>Gets the zone names or the number of zones. A region without availability zones counts as one zone.</summary>
    public Value Zones => ResourceCatalog.HasZones(this["region"]) ? this["zones"] : new(1L, this["region"].At);

    /// <summary>Gets the value of a fact, or <see cref="Value.Null"/> if it is undefined or refers to itself.</summary>
    public Value this[string fact]
    {
        get
        {
            var expression = CatalogEntry.FindFactExpression(fact);
            if (expression is null or LiteralExpression)
            {
                return (expression as LiteralExpression)?.Value ?? Value.Null;
            }

            // The initial null entry stops the recursion if the fact refers to itself.
            if (_facts.TryAdd(fact, Value.Null))
            {
                _facts[fact] = EvaluateOrUnknown(expression);
            }

            return _facts[fact];
        }
    }

    /// <summary>Returns an attribute of a value by the catalog's rules. ARM's <c>properties</c> level can be omitted.</summary>
    public Value GetAttribute(Value target, string name)
    {
        var found = target.Data switch
        {
            CatalogResource other => other[name],
            LazyObject block => GetBlockAttribute(block, name),
            ValueMap map => GetMapAttribute(map, name),
            List<Value> and [var only] when target.Unknown is null => GetAttribute(only, name),
            List<Value> => GetAttributeOfItems(target, name),
            _ => Value.Null,
        };
        var mayExistInUnknownPart = found.IsNull && target.Unknown is not null && !Context.IsUnknownButNonEmpty(target);
        return mayExistInUnknownPart ? Symbols.GetUnknownMember(target, name) : found;
    }

    private static Value GetBlockAttribute(LazyObject block, string name)
    {
        var memberName = block.MemberNames.FirstOrDefault(key => AreNamesEquivalent(key, name));
        return memberName is null ? Value.Null : block[memberName]!;
    }

    public List<Value> GetFactItems(string fact) => FlattenToList(this[fact]).Items;

    /// <summary>
    /// Returns the resource itself if it is a component. Otherwise, returns the components that its <c>stands_for</c> fact refers
    /// to, directly or through other resources.
    /// </summary>
    public IEnumerable<CatalogResource> GetComponents(HashSet<CatalogResource>? seen = null)
    {
        if (Kind is not null)
        {
            return [this];
        }

        seen ??= [];
        if (!seen.Add(this) || seen.Count >= EvaluationBudget.MaxDepth)
        {
            return [];
        }

        var represented = GetFactItems("stands_for").Select(item => item.Data).OfType<CatalogResource>();
        return [.. represented.SelectMany(other => other.GetComponents(seen)).Distinct()];
    }

    public Value EvaluateOrUnknown(Expression expression) =>
        Context.EvaluateOrUnknown(resource.At, () => Evaluate(expression, null));

    /// <summary>
    /// Flattens values into one list without nulls or empty strings. The list is unknown if a value may be an unknown list.
    /// </summary>
    public Value FlattenToList(params Value[] values)
    {
        var flat = ValueOperations.Flatten(Context.Budget.SpendOnTraversal(Value.CreateList(values)));
        flat.Items.RemoveAll(item => item.Data is null or "");
        return flat with
        {
            At = Array.Find(values, v => v.At is not null)?.At,
            Unknown = flat.Unknown ?? Array.Find(values, v => v.IsOpaque && !Context.IsUnknownButNonEmpty(v))?.Unknown,
        };
    }

    public override string ToString() => resource.ResourceGroup + resource.Key;

    protected override Value ResolveName(string name) => name == "this" ? new(this) : GetAttribute(resource.Properties, name);

    protected override Value FindMember(Value target, Value key) => GetAttribute(target, key.AsString);

    protected override Value EvaluateCondition(Expression expression, BindingScope? scope) =>
        Evaluate(expression, scope).DefaultIfNull(false);

    protected override bool AreEqual(Value one, Value other) =>
        one.Text?.Equals(other.Text, StringComparison.OrdinalIgnoreCase) ?? Equals(one.Data, other.Data);

    protected override IEnumerable<(Value Key, Value Item)> EnumerateLoopItems(Value source) =>
        base.EnumerateLoopItems(FlattenToList(source));

    protected override Value InvokeFunction(CallExpression call, BindingScope? scope)
    {
        Value[] args = [.. call.Arguments.Select(argument => Evaluate(argument, scope))];
        return call.Name switch
        {
            "find" => ResolveReferences(FlattenToList(args[0]), [.. args[1..].Select(service => service.AsString)]),
            "mentioned" => CreateResourceList(
                args.SelectMany(EnumerateStrings).SelectMany(text => index.FindReferencedInText(text, this)).Distinct()
            ),
            "users" => CreateResourceList(index.FindReferrers(args[0].AsString, args[1].AsString, this)),
            "siblings" => CreateResourceList(index.GetByService(CatalogEntry.Service)),
            "label" => DisplayName,
            "input" => Inputs.FindFirst(args.Select(pattern => pattern.AsString)),
            "inputs" => Inputs.FindAll(args[0].AsString),
            "variables" => Inputs.FindVariables(args[0].AsString),
            "provider_region" => resource.GetRegion(),
            "provider_at_least" => resource.GetMinProviderVersion() >= Version.Parse(args[0].AsString),
            "is_for_operators" => OperationsNames.IsAccessPoint($"{resource.Id} {DisplayName}"),
            "has_zones" => Context.ApplyFunction(call.Name, [this["region"]], region => ResourceCatalog.HasZones(region[0])),
            "zone_count" => Zones.IsList ? InvokeListFunction("count", Zones)! : Zones.DefaultIfNull(1),
            "unknown" => Symbols.GetOrCreateUnknown($"{this} {args[0].Text}", args[0].AsString),
            "json" => DecodeJson(args[0]),
            "pairs" or "unread" when !args[0].IsObject => CreateUnreadSettings(args),
            "unread" => Value.Null,
            "subnet_zones" => GetSubnetZones(args),
            "pairs" => ToNameValuePairs(args[0]),
            "named" => FilterByAttribute(args),
            "script" => JoinScripts(args),
            "product" => FindProductName(args),
            "is" => Context.EvaluateShortCircuit(
                true,
                FlattenToList(args[1..]).Items.Select(other => Context.EvaluateEquality(args[0], other, AreEqual))
            ),
            "has" => Context.ApplyFunction("has", args, values => ContainsAnySubstring(values)),
            CallExpression.InterpolationOperator => Symbols.InferUnknownFromPlaceholders(
                string.Concat(args.Select(part => part.Text))
            ),
            _ => InvokeListFunction(call.Name, FlattenToList(args)) ?? new TerraformFunctions(Context).Invoke(call.Name, args),
        };
    }

    private static Value ToNameValuePairs(Value map) =>
        Value
            .CreateList(map.AsMap.Select(e => Value.CreateMap(("name", e.Key), ("value", e.Value))))
            .WithUnknownReason(map.Unknown);

    private static Value DecodeScript(Value[] text) =>
        Base64.IsValid(text[0].AsString) ? Encoding.UTF8.GetString(Convert.FromBase64String(text[0].AsString)) : text[0];

    private static bool AreNamesEquivalent(ReadOnlySpan<char> first, ReadOnlySpan<char> second)
    {
        while (!first.IsEmpty && !second.IsEmpty && char.ToLowerInvariant(first[0]) == char.ToLowerInvariant(second[0]))
        {
            first = first[1..].TrimStart('_');
            second = second[1..].TrimStart('_');
        }

        return first.IsEmpty && second.IsEmpty;
    }

    private Value GetMapAttribute(ValueMap map, string name) =>
        map.FirstOrDefault(e => AreNamesEquivalent(e.Key, name)).Value
        ?? (map.TryGetValue("properties", out var properties) ? GetAttribute(properties, name) : Value.Null);

    private Value GetAttributeOfItems(Value list, string name)
    {
        var attributes = FlattenToList([.. list.Items.Select(item => GetAttribute(item, name))]);
        var isSingleScalarOfUnknownList = list.Unknown is not null && attributes.Items is [{ Unknown: null, Text: not null }];
        return attributes.Items.Count == 0 || isSingleScalarOfUnknownList
            ? Value.Null
            : attributes.WithUnknownReason(list.Unknown);
    }

    private Value DecodeJson(Value value) => value.Text is null ? value : Context.Decode(value, isResource: true);

    /// <summary>
    /// Creates one name/value pair for each resource reference in settings that could not be read as an object.
    /// </summary>
    private Value CreateUnreadSettings(Value[] args)
    {
        var references = FlattenToList(args).Items.Where(Context.IsUnknownButNonEmpty);
        var pairs = references.Select(reference => Value.CreateMap(("name", "its settings"), ("value", reference)));
        return FlattenToList([.. pairs]).WithUnknownReason(args[0].Unknown);
    }

    /// <summary>Returns the zones of the referenced subnets. A single subnet in an unknown zone counts as one zone.</summary>
    private Value GetSubnetZones(Value[] args)
    {
        var subnets = ResolveReferences(FlattenToList(args), ["subnet"]);
        var zones = NormalizeZones(InvokeListFunction("distinct", FlattenToList(GetAttribute(subnets, "zone")))!);
        return zones.IsOpaque && args[0] is { Unknown: null, Items.Count: 1 } ? new(1L, args[0].At) : zones;
    }

    /// <summary>Implements <c>named(items, attribute, names…)</c>: the items whose attribute equals one of the names.</summary>
    private Value FilterByAttribute(Value[] args)
    {
        var matches = FlattenToList(args[0])
            .Items.Where(item =>
                FlattenToList(args[2..]).Items.Exists(name => AreEqual(GetAttribute(item, args[1].AsString), name))
            );
        return Value.CreateList(matches).WithUnknownReason(args[0].Unknown);
    }

    private Value JoinScripts(Value[] args)
    {
        var scripts = args.SelectMany(EnumerateStrings)
            .Select(text => Context.Secrets.InvokeWithSecrets([text], DecodeScript)!.AsString);
        return new(string.Join('\n', scripts), FlattenToList(args).At);
    }

    private string? FindProductName(Value[] args) =>
        Array
            .Find(ProductsByEngineKeyword, engine =>
                Context.Secrets.Unmask(args[0].Text)?.Contains(engine.Word, StringComparison.OrdinalIgnoreCase) == true
            )
            .Product;

    /// <summary>Implements <c>has(texts, parts…)</c>: whether any text contains any of the parts, ignoring case.</summary>
    private bool ContainsAnySubstring(Value[] args) =>
        FlattenToList(args[0])
            .Items.Exists(text =>
                args[1..].Any(part => text.AsString.Contains(part.AsString, StringComparison.OrdinalIgnoreCase))
            );

    /// <summary>
    /// Evaluates a catalog function that takes a list. Returns null for any other function. If the list could not be fully
    /// evaluated, a result that depends on all of its items is unknown.
    /// </summary>
    private Value? InvokeListFunction(string function, Value list)
    {
        var isListComplete = list.Unknown is null;
        return function switch
        {
            "all" => list,
            "known" => Value.CreateList(list.Items.Where(item => !item.IsOpaque)),
            "first" when !isListComplete && list.Items is [{ Data: CatalogResource }, ..] => CreateUnknownResult(),
            "first" => list.Items.FirstOrDefault() ?? GetResultIfKnown(Value.Null),
            "last" => list.Items.LastOrDefault() ?? GetResultIfKnown(Value.Null),
            "distinct" => list with { Data = list.Items.DistinctBy(ValueOperations.GetEqualityKey).ToList() },
            "given" => GetResultIfKnown(new(list.Items.Count > 0, list.At)),
            "any" or "every" => Context.EvaluateShortCircuit(
                function == "any",
                isListComplete ? list.Items : list.Items.Append(CreateUnknownResult())
            ),
            "count" => GetResultIfKnown(new((long)list.Items.Count, list.At)),
            "sum" or "min" or "max" when !isListComplete && !list.Items.Exists(item => item.IsOpaque) => CreateUnknownResult(),
            "sum" or "min" or "max" => AggregateNumbers(function, list.Items),
            "zones_of" => NormalizeZones(InvokeListFunction("distinct", list)!),
            _ => null,
        };

        Value CreateUnknownResult() => Symbols.GetUnknownMember(list, function);

        Value GetResultIfKnown(Value result) => isListComplete ? result : CreateUnknownResult();
    }

    private Value AggregateNumbers(string function, List<Value> items)
    {
        if (items.Count == 0)
        {
            return Value.Null;
        }

        return Context.ApplyFunction(function, [.. items], numbers => ValueOperations.FromNumber(
                function switch
                {
                    "sum" => numbers.Sum(n => n.AsNumber),
                    "min" => numbers.Min(n => n.AsNumber),
                    _ => numbers.Max(n => n.AsNumber),
                }
            ));
    }

    /// <summary>
    /// Returns the zone names, the number 1 for a single zone with an unknown name, or a null value for no zones.
    /// </summary>
    private Value NormalizeZones(Value zones)
    {
        if (zones.Unknown is not null)
        {
            return Symbols.GetUnknownMember(zones, "zones");
        }

        if (zones.Items.Count == 0)
        {
            return Value.Null;
        }

        if (zones.Items.Find(zone => Symbols.GetDisplayName(zone.Text) == "") is not { } unknownZone)
        {
            return zones;
        }

        return zones.Items.Count == 1 ? new(1L, zones.At) : unknownZone;
    }

    /// <summary>
    /// Creates a list of resources. The list is marked unknown if one of them is deployed only under an unresolved condition that
    /// this resource does not share.
    /// </summary>
    private Value CreateResourceList(IEnumerable<CatalogResource> resources)
    {
        var list = resources.ToList();
        var uncertainty = list.Select(r => r.Resource.ExistenceUncertainty)
            .FirstOrDefault(existence => existence is not null && existence.Reason != resource.ExistenceUncertainty?.Reason);
        return new Value(list.ConvertAll(r => new Value(r)), list.FirstOrDefault()?.Resource.At).WithUnknownReason(uncertainty);
    }

    /// <summary>
    /// Resolves values to resources by reference, or by name within the specified services. An unresolved value becomes unknown.
    /// </summary>
    private Value ResolveReferences(Value references, string[] services) =>
        references with
        {
            Data = references.Items.SelectMany(reference => ResolveReference(reference, services)).ToList(),
        };

    private IEnumerable<Value> ResolveReference(Value reference, string[] services)
    {
        if (reference.Data is CatalogResource resolved)
        {
            return [new Value(resolved)];
        }

        var matches = EnumerateStrings(reference).SelectMany(FindMatches).Distinct().ToList();
        if (matches.Count > 0)
        {
            return matches.Select(match => new Value(match));
        }

        var reason =
            reference.Unknown is { } unknown && !Context.IsUnknownButNonEmpty(reference)
                ? unknown.Reason
                : $"its {services.FirstOrDefault("resource")} is not declared in the scanned files";
        return [Symbols.GetOrCreateUnknown($"{reference.Text} {reason}", reason) with { At = reference.At }];

        IEnumerable<CatalogResource> FindMatches(string text) =>
            index
                .FindReferencedInText(text, this)
                .Where(r => services.Length == 0 || services.Contains(r.CatalogEntry.Service))
                .Concat(services.SelectMany(service => index.FindByName(service, text)));
    }

    /// <summary>
    /// Returns all scalars in a value as strings, and all object keys that contain a slash and may be resource IDs.
    /// </summary>
    private IEnumerable<string> EnumerateStrings(Value value)
    {
        if (value.Text is { } text)
        {
            return [text];
        }

        if (!Context.Budget.SpendOnTraversal(value).IsObject)
        {
            return value.Items.SelectMany(EnumerateStrings);
        }

        return value.AsMap.SelectMany(e => EnumerateStrings(e.Value).Concat(e.Key.Contains('/') ? [e.Key] : []));
    }
}
