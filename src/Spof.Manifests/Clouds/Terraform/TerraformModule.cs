using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;
using Spof.Text;

namespace Spof.Manifests.Clouds.Terraform;

/// <summary>Describes a call of a Terraform module.</summary>
/// <param name="Source">The blocks of all files of the module.</param>
/// <param name="Folder">The folder of the module, or null for a remote module that is only modeled.</param>
/// <param name="Inputs">The arguments of the call.</param>
internal sealed record ModuleCall(HclBlock Source, string? Folder, LazyObject Inputs)
{
    public TerraformModule? Caller { get; init; }

    public HclBlock? Block { get; init; }

    /// <summary>Gets the prefix of the module's resource addresses, such as <c>module.db.</c>.</summary>
    public string Prefix { get; init; } = "";

    public Doubt? Existence { get; init; }
}

/// <summary>Evaluates one instance of a Terraform module lazily, so that modules can use each other's outputs.</summary>
internal sealed class TerraformModule : Evaluator
{
    private static readonly string[] PlainLabels = ["this", "main", "default", "example", "primary"];
    private static readonly string[] NameArguments =
    [
        "name",
        "db_instance_identifier",
        "cluster_identifier",
        "cluster_name",
        "replication_group_id",
        "bucket",
    ];
    private static readonly string[] MetaArguments =
    [
        "count",
        "for_each",
        "depends_on",
        "provider",
        "providers",
        "lifecycle",
        "provisioner",
        "connection",
    ];

    private readonly CloudDeployment _deployment;
    private readonly TerraformSources _sources;
    private readonly ModuleCall _call;
    private readonly TerraformFunctions _functions;

    /// <summary>The objects that references start with, such as <c>var</c>, <c>local</c> and each resource type.</summary>
    private readonly Dictionary<string, LazyObject> _names = [];
    private readonly List<TerraformModule> _children = [];
    private readonly HashSet<object?> _typed = [];

    public TerraformModule(CloudDeployment deployment, TerraformSources sources, ModuleCall call)
        : base(deployment.Evaluation)
    {
        (_deployment, _sources, _call, _functions) = (deployment, sources, call, new(Evaluation));
        Evaluation.Budget.Spend(10 * (call.Source.Blocks.Count + 1));
        call.Source.Blocks.ForEach(Register);
        if (call.Folder is null)
        {
            // The model of a remote module does not have to declare every variable and output.
            Named("var").Otherwise = name => call.Inputs[name] ?? Value.Null;
            Outputs.Otherwise = GetModeledOutput;
        }
    }

    public LazyObject Outputs => Named("output");

    /// <summary>Adds the resources of this module and of its child modules to the deployment.</summary>
    public void DeclareResources()
    {
        foreach (var block in _call.Source.Blocks.Where(MustBeEvaluated))
        {
            // Reading the lazy member creates the block's instances.
            _ = Named(GroupOf(block))[block.Name];
        }

        _children.ForEach(child => Evaluation.Try(child._call.Block!.At, child.DeclareResources));
    }

    protected override Value? Resolve(string name) =>
        name switch
        {
            "path" => Value.MapOf(
                ("module", "/" + _call.Folder),
                ("root", "/" + _deployment.Root.Name),
                ("cwd", "/" + _deployment.Root.Name)
            ),
            "terraform" or "tofu" => Value.MapOf(("workspace", GetWorkspace())),
            _ => _names.TryGetValue(name, out var members) ? new(members) : null,
        };

    /// <summary>
    /// Compares two values. A variable of a list, set or map type never equals <c>[]</c> or <c>{}</c>, which are a tuple and an
    /// object (Terraform 1.15.5, OpenTofu 1.11.5).
    /// </summary>
    protected override bool AreEqual(Value one, Value other)
    {
        if (!one.IsSameAs(other))
        {
            return false;
        }

        var isEmptyCollection = one.Data is System.Collections.ICollection { Count: 0 };
        return !isEmptyCollection || _typed.Contains(one.Data) == _typed.Contains(other.Data);
    }

    protected override Value Invoke(Call call, Scope? scope)
    {
        if (call.Name is "try" or "can")
        {
            return EvaluateTryOrCan(call, scope);
        }

        var arguments = EvaluateAll(call.Arguments, scope);
        return (call.Name, arguments.Items) switch
        {
            ("lookup", [var map, var key, .. var defaults]) => EvaluateLookup(map, key, defaults),
            ("file", [var path]) => Content(path),
            ("filebase64", [var path]) => _functions.Invoke("base64encode", [Content(path)]),
            ("fileexists", [{ Unknown: null } path]) => Evaluation.Files.Contains(PathOf(path) ?? ""),
            ("fileset", [{ Unknown: null } path, { Unknown: null } pattern]) when PathOf(path) is { } folder => EvaluateFileSet(
                folder,
                pattern
            ),
            ("templatefile", [var path, var variables]) => Render(Content(path), variables),
            ("templatestring", [var template, var variables]) => Render(template, variables),
            _ => InvokePureFunction(call.Name, arguments),
        };
    }

    /// <summary>Returns whether a block affects the deployment even if nothing refers to it.</summary>
    private static bool MustBeEvaluated(HclBlock block) =>
        block
            is { Type: "resource", Labels.Count: 2 }
                or { Type: "module" }
                or { Type: "data", Labels: ["terraform_remote_state", _] };

    /// <summary>Returns the part of a block's address before its name, such as <c>module</c> or <c>data.aws_region</c>.</summary>
    private static string GroupOf(HclBlock block) =>
        block.Type switch
        {
            "module" => "module",
            "resource" => block.Labels[0],
            _ => $"{block.Type}.{block.Labels[0]}",
        };

    /// <summary>Returns <c>name.alias</c> for a provider reference. The alias of a default provider is empty.</summary>
    private static string? ProviderName(Expression? expression) =>
        expression switch
        {
            MemberAccess { Target: Variable provider, Key: Literal alias } => $"{provider.Name}.{alias.Value.Text}",
            Variable provider => provider.Name + ".",
            Literal provider => provider.Value.Text + ".",
            _ => null,
        };

    private static int ValidateInstanceCount(double count) =>
        count is >= 0 and <= CloudDeployment.MaxCount
            ? (int)count
            : throw Operands.Wanted($"a count from 0 to {CloudDeployment.MaxCount}");

    private static object? ConvertScalar(Value value, string typeName) =>
        typeName switch
        {
            "string" => value.String,
            "bool" => value.Truth,
            _ => Operands.FromNumber(value.Number).Data,
        };

    private LazyObject Named(string name) => _names.GetOrAdd(name, _ => new(Evaluation));

    private string KeyOf(string address) => $"{_deployment.Root.Name} {_call.Prefix}{address}";

    private Value? Attribute(HclBlock? block, string name, Scope? scope = null) =>
        block?.Attributes.GetValueOrDefault(name) is { } attribute ? EvaluateProperty(attribute, scope) : null;

    private Value GetWorkspace() =>
        _sources.WorkspaceOf(_deployment) is { } workspace
            ? workspace
            : Evaluation.Missing("the value", "terraform.workspace", null);

    /// <summary>Returns an undeclared output of a modeled module as an attribute of the module's first resource.</summary>
    private Value GetModeledOutput(string name) =>
        _call.Source.All("resource").FirstOrDefault() is { } mainResource
            ? Symbols.Reference(KeyOf(string.Join('.', mainResource.Labels)), name)
            : Symbols.Unknown(KeyOf(name), "it is an output of a module that is not in the scanned files");

    /// <summary>Declares the names that a top-level block defines, without evaluating them.</summary>
    private void Register(HclBlock block)
    {
        switch (block)
        {
            case { Type: "variable" }:
                Named("var").Declare(block.Name, block.At, () => Input(block));
                break;
            case { Type: "locals" }:
                foreach (var (localName, attribute) in block.Attributes)
                {
                    Named("local").Declare(localName, attribute.At, () => EvaluateProperty(attribute, null));
                }

                break;
            case { Type: "output" }:
                Outputs.Declare(block.Name, block.At ?? _call.Block?.At, () => Attribute(block, "value") ?? Value.Null);
                break;
            case { Type: "provider" }:
                var providerKey = $"{block.Name}.{block.Constant("alias")}";
                Named("provider").Declare(providerKey, block.At, () => Attribute(block, "region") ?? Value.Null);
                break;
            case { Type: "module" } or { Type: "resource", Labels.Count: 2 }:
                Named(GroupOf(block)).Declare(block.Name, block.At, () => Expand(block));
                break;
            case { Type: "data" or "ephemeral", Labels: [var type, var name] }:
                var blocksOfType = Named(GroupOf(block)).Declare(name, block.At, () => Expand(block));
                Named(block.Type).Declare(type, null, () => new(blocksOfType));
                break;
        }
    }

    /// <summary>Returns the value of an input variable, converted to its declared type.</summary>
    private Value Input(HclBlock variable)
    {
        if (GetArgumentOrDefault(variable) is not { } value)
        {
            return Evaluation.Missing("the variable", variable.Name, variable.At);
        }

        if (variable.Constant("sensitive") == "true")
        {
            value = Evaluation.Secrets.Hide(value);
        }

        return variable.Attributes.GetValueOrDefault("type")?.Value switch
        {
            null => value,
            Call { Name: "list" or "set" or "map" } collectionType => Typed(Convert(value, collectionType)),
            var type => Convert(value, type),
        };
    }

    private Value? GetArgumentOrDefault(HclBlock variable)
    {
        if (_call.Inputs[variable.Name] is { } argument && !(argument.IsNull && variable.Constant("nullable") == "false"))
        {
            return argument;
        }

        var defaultValue = Attribute(variable, "default");
        var isRootModule = _call.Caller is null;
        return defaultValue is not null && isRootModule ? _deployment.DefaultOf(variable.Name, defaultValue) : defaultValue;
    }

    /// <summary>Records that a value is a list, set or map rather than a tuple or object, and returns it.</summary>
    private Value Typed(Value collection)
    {
        _typed.Add(collection.Data);
        return collection;
    }

    /// <summary>Converts a value to a type constraint and fills in the defaults of optional attributes.</summary>
    private Value Convert(Value value, Expression type) =>
        Evaluation.Nested(() =>
        {
            if (type is Call { Name: "optional", Arguments: [var innerType, .. var defaults] })
            {
                return Convert(value.IsNull && defaults is [var defaultValue] ? Evaluate(defaultValue, null) : value, innerType);
            }

            if (value.IsNull || value.IsOpaque || Symbols.HasMark(value.Text) || value.Data is LazyObject)
            {
                return value;
            }

            return type switch
            {
                Variable { Name: "string" or "number" or "bool" } scalar => value with
                {
                    Data = ConvertScalar(value, scalar.Name),
                },
                Call { Name: "list", Arguments: [var itemType] } => value with
                {
                    Data = value.List.ConvertAll(v => Convert(v, itemType)),
                },
                Call { Name: "set", Arguments: [var itemType] } => value with
                {
                    Data = new ValueSet(Evaluation.Budget.Walk(value).List.Select(v => Convert(v, itemType))),
                },
                Call { Name: "tuple", Arguments: [ListExpression itemTypes] } => value with
                {
                    Data = value.List.Zip(itemTypes.Items, Convert).ToList(),
                },
                Call { Name: "map", Arguments: [var itemType] } => value with
                {
                    Data = Value.MapOf(value.Object.Select(e => (e.Key, Convert(e.Value, itemType)))).Data,
                },
                Call { Name: "object", Arguments: [ObjectExpression objectType] } => ConvertObject(value, objectType),
                _ => value,
            };
        });

    private Value ConvertObject(Value value, ObjectExpression objectType)
    {
        var attributes =
            from attribute in objectType.Properties
            let key = Evaluate(attribute.Key!, null)
            select (key.String, Convert(Find(value, key) ?? Value.Null, attribute.Value));
        return Value.MapOf(attributes) with { At = value.At };
    }

    /// <summary>
    /// Creates the instances of a resource, data source or module: a list for <c>count</c>, a map for <c>for_each</c>, or else a
    /// single one. If the number is unknown, one instance represents all uncertain ones.
    /// </summary>
    private Value Expand(HclBlock block)
    {
        Value? instances = null;
        Evaluation.Try(block.At ?? _call.Block?.At, () =>
        {
            if (Attribute(block, "count") is { } count)
            {
                instances = ExpandCount(block, count);
            }
            else if (Attribute(block, "for_each") is { } collection)
            {
                instances = ExpandForEach(block, collection);
            }
            else
            {
                var enabled = Attribute(block.All("lifecycle").FirstOrDefault(), "enabled") ?? true;
                instances = enabled.Truth == false ? Value.Null : Instantiate(block, "", null, enabled.Unknown);
            }
        });
        return instances ?? Symbols.Unknown(KeyOf(block.Name), "it cannot be evaluated");
    }

    private Value ExpandCount(HclBlock block, Value count)
    {
        var minimum = count.Unknown is { } unknown ? unknown.Options.Select(o => o.Number).DefaultIfEmpty().Min() : count.Number;
        var certainCount = ValidateInstanceCount(minimum);
        var totalCount = count.Unknown is null ? certainCount : certainCount + 1;
        var instances = new List<Value>();
        for (var i = 0; i < totalCount; i++)
        {
            var scope = new Scope("count", Value.MapOf(("index", i)));
            instances.Add(Instantiate(block, $"[{i}]", scope, i < certainCount ? null : count.Unknown));
        }

        return Value.ListOf(instances).DependingOn(count.Unknown);
    }

    private Value ExpandForEach(HclBlock block, Value collection)
    {
        var entries = Each(collection).ToList();
        ValidateInstanceCount(entries.Count);
        var instances = new List<(string Key, Value Instance)>();
        foreach (var (key, item) in entries)
        {
            var scope = new Scope("each", Value.MapOf(("key", key), ("value", item)));
            instances.Add((key.String, Instantiate(block, $"[\"{key.String}\"]", scope, collection.Unknown)));
        }

        return Value.MapOf(instances).DependingOn(collection.Unknown);
    }

    /// <summary>Creates one instance of a block. The index is empty or has the form <c>[0]</c> or <c>["key"]</c>.</summary>
    private Value Instantiate(HclBlock block, string index, Scope? scope, Doubt? existence)
    {
        var address = $"{GroupOf(block)}.{block.Name}{index}";
        if (block.Type == "module")
        {
            return CallModule(block, Body(block, scope, null), address, existence ?? _call.Existence);
        }

        var type = block.Labels[0];
        var provider = ProviderName(block.Attributes.GetValueOrDefault("provider")?.Value) ?? type.Split('_')[0] + ".";
        if (block.Type != "resource")
        {
            return CreateDataSourceInstance(block, address, scope, provider);
        }

        var body = new Value(Body(block, scope, name => Symbols.Reference(KeyOf(address), name)));
        var at = block.At ?? _call.Block?.At ?? Evaluation.Start;
        var ignoresChanges = block.All("lifecycle").Any(lifecycle => lifecycle.Attributes.ContainsKey("ignore_changes"));
        _deployment.Add(
            new(KeyOf(address), $"tf:{_call.Prefix}{address}", type, GetInstanceLabel(block, index), at, body)
            {
                Existence = existence ?? _call.Existence,
                Region = () => RegionOf(provider),
                IsAsWritten = _call.Folder is not null && !ignoresChanges,
            }
        );
        return body;
    }

    /// <summary>
    /// Returns the display name of a resource instance. A generic name such as <c>this</c> is replaced with the name of the
    /// outermost module call, or else qualified with the resource type.
    /// </summary>
    private string GetInstanceLabel(HclBlock block, string index)
    {
        var name = block.Name;
        if (PlainLabels.Contains(name))
        {
            name = _call.Prefix.Split('.') is [_, var outermostModule, ..] ? outermostModule : $"{block.Labels[0]}.{block.Name}";
        }

        var parts = (name + index).Split(['[', ']', '"'], StringSplitOptions.RemoveEmptyEntries);
        return string.Join('-', parts.Where(part => part != "0"));
    }

    /// <summary>
    /// Creates a data source. If it looks up a supported resource by name, its attributes refer to that resource.
    /// </summary>
    private Value CreateDataSourceInstance(HclBlock block, string address, Scope? scope, string provider)
    {
        var type = block.Labels[0];
        var reason = $"'{GroupOf(block)}.{block.Name}' is looked up in the cloud";
        var body = Body(block, scope, name => Symbols.Unknown(KeyOf($"{address}.{name}"), reason));
        if (
            Catalogue.ResourceCatalogue.Rows.ContainsKey(type)
            && NameArguments.Select(name => body[name]?.Text).FirstOrDefault(name => name is not null) is { } resourceName
        )
        {
            body.Otherwise = name => Symbols.Reference(Catalogue.ResourceIndex.KeyByName(type, resourceName), name, reason);
        }

        DataSource(block, body, provider);
        return new(body);
    }

    /// <summary>Adds the attributes of a data source that can be computed without access to a cloud account.</summary>
    private void DataSource(HclBlock block, LazyObject body, string provider)
    {
        switch (block.Labels[0])
        {
            case "aws_availability_zones" or "google_compute_zones":
                body.Declare("names", block.At, () => CloudDeployment.ZonesOf(RegionOf(provider)));
                body.Declare("zone_ids", block.At, () => body["names"]!);
                break;
            case "aws_region":
                body.Declare("name", block.At, () => RegionOf(provider));
                body.Declare("region", block.At, () => RegionOf(provider));
                break;
            case "template_file":
                body.Declare("rendered", block.At, () => Render(body.Find("template")!, body["vars"] ?? new ValueMap()));
                break;
            case "terraform_remote_state" when ImportRemoteState(body) is { } outputs:
                body.Declare("outputs", block.At, () => outputs);
                break;
        }
    }

    /// <summary>Returns the outputs of the scanned deployment whose state a data source reads, or null.</summary>
    private Value? ImportRemoteState(LazyObject dataSource)
    {
        if (dataSource["config"] is not { } config)
        {
            return null;
        }

        var stateKey = config["path"].IsNull ? config["key"].Or(config["prefix"]).Text : PathOf(config["path"]);
        return stateKey is null ? null : _deployment.Import(stateKey);
    }

    /// <summary>Creates a child module and returns its outputs. An unavailable module is a gap and is treated as empty.</summary>
    private Value CallModule(HclBlock block, LazyObject inputs, string address, Doubt? existence)
    {
        var source = inputs["source"]?.Text ?? "";
        var folder = source.StartsWith('.') ? RootedPath.Resolve(_call.Folder ?? "", source) : null;
        var body = folder is null ? FindRemoteModule(source, inputs) : OpenLocalModule(folder);
        if (body is null)
        {
            Evaluation.AddGap(block.At, $"the module '{PublicModules.Shown(source)}' is not in the scanned files", deploys: true);
            body = new("", [], null);
            folder = null;
        }

        var call = new ModuleCall(body, folder, inputs)
        {
            Caller = this,
            Block = block.At is null ? _call.Block : block,
            Prefix = $"{_call.Prefix}{address}.",
            Existence = existence,
        };
        var child = new TerraformModule(_deployment, _sources, call);
        _children.Add(child);
        return new(child.Outputs);
    }

    /// <summary>
    /// Returns the model of a remote module, or null. By convention, <c>create = false</c> disables the module.
    /// </summary>
    private HclBlock? FindRemoteModule(string source, LazyObject inputs)
    {
        var model = _sources.FindModel(source);
        return inputs["create"]?.Data is false ? new("", [], null) : model;
    }

    private HclBlock? OpenLocalModule(string folder)
    {
        for (var caller = this; caller is not null; caller = caller._call.Caller)
        {
            if (caller._call.Folder == folder)
            {
                throw new EvaluationException("a module calls itself");
            }
        }

        return _sources.Open(folder, Evaluation);
    }

    /// <summary>Returns the region of a provider that this module configures or that its callers pass to it.</summary>
    private Value RegionOf(string provider)
    {
        var providerMap = _call.Block?.Attributes.GetValueOrDefault("providers")?.Value as ObjectExpression;
        var mapping = providerMap?.Properties.FirstOrDefault(p => ProviderName(p.Key) == provider);
        return Named("provider")[provider] ?? _call.Caller?.RegionOf(ProviderName(mapping?.Value) ?? provider) ?? Value.Null;
    }

    /// <summary>Creates a lazy object with the attributes of a block and one list for each type of nested block.</summary>
    private LazyObject Body(HclBlock block, Scope? scope, Func<string, Value>? getUnsetAttribute)
    {
        Evaluation.Budget.Spend(5 * (block.Attributes.Count + block.Blocks.Count + 1));
        var body = new LazyObject(Evaluation) { Otherwise = getUnsetAttribute };

        // In a module model, a block with an "inputs" attribute receives all arguments of the module call.
        if (_call.Folder is null && block.Attributes.ContainsKey("inputs"))
        {
            foreach (var name in _call.Inputs.Names)
            {
                body.Declare(name, null, () => _call.Inputs[name]!);
            }
        }

        foreach (var (name, attribute) in block.Attributes.Where(a => block.Labels.Count == 0 || !MetaArguments.Contains(a.Key)))
        {
            body.Declare(name, attribute.At ?? _call.Block?.At, () => EvaluateProperty(attribute, scope));
        }

        foreach (var blocksOfType in block.Blocks.Where(b => !MetaArguments.Contains(b.Type)).GroupBy(b => b.MadeType))
        {
            var at = blocksOfType.First().At;
            var expanded = blocksOfType.Select(nested => ExpandNestedBlock(nested, scope, getUnsetAttribute));
            body.Declare(blocksOfType.Key, at, () => Operands.Flatten(Value.ListOf(expanded)) with { At = at });
        }

        return body;
    }

    /// <summary>Returns the object for a nested block, or the list of objects that a <c>dynamic</c> block generates.</summary>
    private Value ExpandNestedBlock(HclBlock block, Scope? scope, Func<string, Value>? getUnsetAttribute)
    {
        if (block.Type != "dynamic" || Attribute(block, "for_each", scope) is not { } collection)
        {
            return new(Body(block, scope, getUnsetAttribute), block.At);
        }

        var iterator = (block.Attributes.GetValueOrDefault("iterator")?.Value as Variable)?.Name ?? block.Name;
        var generated = new List<Value>();
        foreach (var (key, item) in Each(collection))
        {
            var itemScope = new Scope(iterator, Value.MapOf(("key", key), ("value", item)), scope);
            generated.AddRange(
                block.All("content").Select(content => new Value(Body(content, itemScope, getUnsetAttribute), block.At))
            );
        }

        return Value.ListOf(generated).DependingOn(collection.Unknown);
    }

    private Value EvaluateTryOrCan(Call call, Scope? scope)
    {
        var firstSuccess = call
            .Arguments.Select(argument => Evaluation.Attempt(() => Probe(argument, scope)))
            .FirstOrDefault(value => value is not null);
        if (call.Name == "try")
        {
            return firstSuccess ?? throw Operands.Wanted("an expression that does not fail");
        }

        return firstSuccess is { IsOpaque: true } ? Symbols.Below(firstSuccess, "can") : firstSuccess is not null;
    }

    /// <summary>
    /// Evaluates an expression, but returns null for a missing attribute. That is the common case in <c>try</c>, and an exception
    /// would be slow.
    /// </summary>
    private Value? Probe(Expression expression, Scope? scope) =>
        expression is MemberAccess access
            ? Find(Evaluate(access.Target, scope), Evaluate(access.Key, scope))
            : Evaluate(expression, scope);

    private Value EvaluateLookup(Value map, Value key, List<Value> defaults)
    {
        if (defaults is [var defaultValue] && key.Unknown is not null && map.Map?.ContainsKey(key.Text ?? "") != true)
        {
            return Evaluation.Choose(key, () => Find(map, key)!, () => defaultValue);
        }

        return Find(map, key) ?? defaults.FirstOrDefault() ?? throw Operands.Wanted("an existing key");
    }

    private Value EvaluateFileSet(string folder, Value pattern)
    {
        var matches = Evaluation
            .Files.In(folder)
            .Select(file => file[folder.Length..].TrimStart('/'))
            .Where(file =>
                Templates.GoRegex.Glob(pattern.String.Replace("**/", "{**/,}", StringComparison.Ordinal)).IsMatch(file)
            );
        return new(new ValueSet(matches.Select(file => (Value)file)));
    }

    /// <summary>Evaluates a function that does not depend on the module. The argument list itself may be unknown.</summary>
    private Value InvokePureFunction(string name, Value arguments)
    {
        if (arguments.Unknown is not null)
        {
            return Evaluation.Apply(name, [arguments], lists => _functions.Invoke(name, [.. lists[0].Items]), isShallow: true);
        }

        var result = _functions.Invoke(name, [.. arguments.Items]);
        return name is "tolist" or "toset" or "tomap" ? Typed(result) : result;
    }

    /// <summary>Resolves a path against the root module. An absolute path is relative to the scanned folder.</summary>
    private string? PathOf(Value path) =>
        RootedPath.Resolve(path.String.StartsWith('/') ? "" : _deployment.Root.Name, path.String.TrimStart('/'));

    private Value Content(Value path) =>
        Evaluation.Open(PathOf(path)) is { } file
            ? new(file.Text, file.Start)
            : Symbols.Unknown($"file {path.Text}", path.Unknown?.Reason ?? "it comes from a file that is not scanned");

    private Value Render(Value template, Value variables)
    {
        if (template.Unknown is not null)
        {
            return template;
        }

        if (variables.IsOpaque)
        {
            return variables;
        }

        var parsed = new HclParser(
            Evaluation.Budget.Walk(template).String,
            template.At?.ValueAt ?? template.At
        ).ReadTemplateFile();
        var scope = variables.Object.Aggregate((Scope?)null, (outer, variable) => new(variable.Key, variable.Value, outer));
        return Evaluate(parsed, scope);
    }
}
