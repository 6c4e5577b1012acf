using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;
using Spof.Text;

namespace Spof.Manifests.Clouds.Terraform;

/// <summary>How a module is called.</summary>
/// <param name="Source">All blocks of its files.</param>
/// <param name="Folder">Null for a public module that the catalogue knows.</param>
/// <param name="Inputs">Its arguments.</param>
internal sealed record ModuleCall(HclBlock Source, string? Folder, LazyObject Inputs)
{
    public TerraformModule? Caller { get; init; }

    public HclBlock? Block { get; init; }

    /// <summary>What the addresses of its resources begin with.</summary>
    public string Prefix { get; init; } = "";

    public Doubt? Existence { get; init; }
}

/// <summary>One instance of a module. Nothing in it is evaluated before it is needed, so that modules may use each other's outputs.</summary>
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
            var main = call.Source.All("resource").FirstOrDefault();
            Named("var").Otherwise = name => call.Inputs[name] ?? Value.Null;
            Outputs.Otherwise = name =>
                main is null
                    ? Symbols.Unknown(KeyOf(name), "it is an output of a module that is not in the scanned files")
                    : Symbols.Reference(KeyOf(string.Join('.', main.Labels)), name);
        }
    }

    public LazyObject Outputs => Named("output");

    /// <summary>Adds its resources, and those of the modules that it calls, to the deployment.</summary>
    public void DeclareResources()
    {
        foreach (
            var block in _call.Source.Blocks.Where(b =>
                b
                    is { Type: "resource", Labels.Count: 2 }
                        or { Type: "module" }
                        or { Type: "data", Labels: ["terraform_remote_state", _] }
            )
        )
        {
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
            "terraform" or "tofu" => Value.MapOf(
                (
                    "workspace",
                    _sources.WorkspaceOf(_deployment) is { } workspace
                        ? workspace
                        : Evaluation.Missing("the value", "terraform.workspace", null)
                )
            ),
            _ => _names.TryGetValue(name, out var named) ? new(named) : null,
        };

    /// <summary>A variable of a list, set or map type never equals <c>[]</c> or <c>{}</c>, which are a tuple and an object (Terraform 1.15.5, OpenTofu 1.11.5).</summary>
    protected override bool AreEqual(Value one, Value other) =>
        one.IsSameAs(other)
        && (
            one.Data is not System.Collections.ICollection { Count: 0 }
            || _typed.Contains(one.Data) == _typed.Contains(other.Data)
        );

    protected override Value Invoke(Call call, Scope? scope)
    {
        if (call.Name is "try" or "can")
        {
            var first = call
                .Arguments.Select(a => Evaluation.Attempt(() => Probe(a, scope)))
                .FirstOrDefault(value => value is not null);
            return call.Name == "try" ? first ?? throw Operands.Wanted("an expression that does not fail")
                : first is { IsOpaque: true } ? Symbols.Below(first, "can")
                : first is not null;
        }

        var arguments = EvaluateAll(call.Arguments, scope);
        return (call.Name, arguments.Items) switch
        {
            ("lookup", [var map, var key, var otherwise])
                when key.Unknown is not null && map.Map?.ContainsKey(key.Text ?? "") != true => Evaluation.Choose(
                key,
                () => Find(map, key)!,
                () => otherwise
            ),
            ("lookup", [var map, var key, .. var otherwise]) => Find(map, key)
                ?? otherwise.FirstOrDefault()
                ?? throw Operands.Wanted("an existing key"),
            ("file", [var path]) => Content(path),
            ("filebase64", [var path]) => _functions.Invoke("base64encode", [Content(path)]),
            ("fileexists", [{ Unknown: null } path]) => Evaluation.Files.Contains(PathOf(path) ?? ""),
            ("fileset", [{ Unknown: null } path, { Unknown: null } pattern]) when PathOf(path) is { } folder => new(
                new ValueSet(
                    Evaluation
                        .Files.In(folder)
                        .Select(file => file[folder.Length..].TrimStart('/'))
                        .Where(file =>
                            Templates
                                .GoRegex.Glob(pattern.String.Replace("**/", "{**/,}", StringComparison.Ordinal))
                                .IsMatch(file)
                        )
                        .Select(file => (Value)file)
                )
            ),
            ("templatefile", [var path, var variables]) => Render(Content(path), variables),
            ("templatestring", [var template, var variables]) => Render(template, variables),
            _ when arguments.Unknown is not null => Evaluation.Apply(
                call.Name,
                [arguments],
                all => _functions.Invoke(call.Name, [.. all[0].Items]),
                isShallow: true
            ),
            ("tolist" or "toset" or "tomap", var given) => Typed(_functions.Invoke(call.Name, [.. given])),
            _ => _functions.Invoke(call.Name, [.. arguments.Items]),
        };
    }

    private static string GroupOf(HclBlock block) =>
        block.Type switch
        {
            "module" => "module",
            "resource" => block.Labels[0],
            _ => $"{block.Type}.{block.Labels[0]}",
        };

    /// <summary>Null for an attribute that is not there: most that <c>try</c> is asked are such, and an exception costs.</summary>
    private Value? Probe(Expression expression, Scope? scope) =>
        expression is MemberAccess access
            ? Find(Evaluate(access.Target, scope), Evaluate(access.Key, scope))
            : Evaluate(expression, scope);

    private LazyObject Named(string name) => _names.GetOrAdd(name, _ => new(Evaluation));

    private string KeyOf(string address) => $"{_deployment.Root.Name} {_call.Prefix}{address}";

    private Value? Attribute(HclBlock? block, string name, Scope? scope = null) =>
        block?.Attributes.GetValueOrDefault(name) is { } attribute ? EvaluateProperty(attribute, scope) : null;

    private void Register(HclBlock block)
    {
        switch (block)
        {
            case { Type: "variable" }:
                Named("var").Declare(block.Name, block.At, () => Input(block));
                break;
            case { Type: "locals" }:
                block
                    .Attributes.ToList()
                    .ForEach(local =>
                        Named("local").Declare(local.Key, local.Value.At, () => EvaluateProperty(local.Value, null))
                    );
                break;
            case { Type: "output" }:
                Outputs.Declare(block.Name, block.At ?? _call.Block?.At, () => Attribute(block, "value") ?? Value.Null);
                break;
            case { Type: "provider" }:
                Named("provider")
                    .Declare($"{block.Name}.{block.Constant("alias")}", block.At, () => Attribute(block, "region") ?? Value.Null);
                break;
            case { Type: "module" } or { Type: "resource", Labels.Count: 2 }:
                Named(GroupOf(block)).Declare(block.Name, block.At, () => Expand(block));
                break;
            case { Type: "data" or "ephemeral", Labels: [var type, var name] }:
                var ofType = Named(GroupOf(block)).Declare(name, block.At, () => Expand(block));
                Named(block.Type).Declare(type, null, () => new(ofType));
                break;
        }
    }

    private Value Input(HclBlock variable)
    {
        var given =
            _call.Inputs[variable.Name] is { } passed && !(passed.IsNull && variable.Constant("nullable") == "false") ? passed
            : Attribute(variable, "default") is var standard && standard is not null && _call.Caller is null
                ? _deployment.DefaultOf(variable.Name, standard)
            : standard;
        if (given is null)
        {
            return Evaluation.Missing("the variable", variable.Name, variable.At);
        }

        given = variable.Constant("sensitive") == "true" ? Evaluation.Secrets.Hide(given) : given;
        var type = variable.Attributes.GetValueOrDefault("type")?.Value;
        return type is null ? given
            : type is Call { Name: "list" or "set" or "map" } ? Typed(Convert(given, type))
            : Convert(given, type);
    }

    private Value Typed(Value collection)
    {
        _typed.Add(collection.Data);
        return collection;
    }

    /// <summary>A value as a type constraint makes it, with the defaults of optional attributes.</summary>
    private Value Convert(Value value, Expression type) =>
        Evaluation.Nested(() =>
            type switch
            {
                Call { Name: "optional", Arguments: [var inner, .. var rest] } => Convert(
                    value.IsNull && rest is [var standard] ? Evaluate(standard, null) : value,
                    inner
                ),
                _ when value.IsNull || value.IsOpaque || Symbols.HasMark(value.Text) || value.Data is LazyObject => value,
                Variable { Name: "string" or "number" or "bool" } scalar => value with
                {
                    Data =
                        scalar.Name == "string" ? value.String
                        : scalar.Name == "bool" ? value.Truth
                        : Operands.FromNumber(value.Number).Data,
                },
                Call { Name: "list", Arguments: [var item] } => value with
                {
                    Data = value.List.ConvertAll(v => Convert(v, item)),
                },
                Call { Name: "set", Arguments: [var item] } => value with
                {
                    Data = new ValueSet(Evaluation.Budget.Walk(value).List.Select(v => Convert(v, item))),
                },
                Call { Name: "tuple", Arguments: [ListExpression items] } => value with
                {
                    Data = value.List.Zip(items.Items, Convert).ToList(),
                },
                Call { Name: "map", Arguments: [var item] } => value with
                {
                    Data = Value.MapOf(value.Object.Select(e => (e.Key, Convert(e.Value, item)))).Data,
                },
                Call { Name: "object", Arguments: [ObjectExpression shape] } => Value.MapOf(
                    from p in shape.Properties
                    let key = Evaluate(p.Key!, null)
                    select (key.String, Convert(Find(value, key) ?? Value.Null, p.Value))
                ) with
                {
                    At = value.At,
                },
                _ => value,
            }
        );

    /// <summary>The instances of a resource or module: one, a list by <c>count</c>, a map by <c>for_each</c>. Where their number is not known, one stands for all.</summary>
    private Value Expand(HclBlock block)
    {
        Value? all = null;
        Evaluation.Try(block.At ?? _call.Block?.At, () =>
        {
            if (Attribute(block, "count") is { } count)
            {
                var least = Limited(
                    count.Unknown is { } doubt ? doubt.Options.Select(o => o.Number).DefaultIfEmpty().Min() : count.Number
                );
                all = Value
                    .ListOf(
                        Enumerable
                            .Range(0, count.Unknown is null ? least : least + 1)
                            .Select(i =>
                                Instantiate(
                                    block,
                                    $"[{i}]",
                                    new("count", Value.MapOf(("index", i))),
                                    i < least ? null : count.Unknown
                                )
                            )
                    )
                    .DependingOn(count.Unknown);
            }
            else if (Attribute(block, "for_each") is { } source)
            {
                var items = Each(source).ToList();
                Limited(items.Count);
                all = Value
                    .MapOf(
                        items.Select(e =>
                            (
                                e.Key.String,
                                Instantiate(
                                    block,
                                    $"[\"{e.Key.String}\"]",
                                    new("each", Value.MapOf(("key", e.Key), ("value", e.Item))),
                                    source.Unknown
                                )
                            )
                        )
                    )
                    .DependingOn(source.Unknown);
            }
            else
            {
                var isEnabled = Attribute(block.All("lifecycle").FirstOrDefault(), "enabled") ?? true;
                all = isEnabled.Truth == false ? Value.Null : Instantiate(block, "", null, isEnabled.Unknown);
            }
        });
        return all ?? Symbols.Unknown(KeyOf(block.Name), "it cannot be evaluated");

        static int Limited(double count) =>
            count is >= 0 and <= CloudDeployment.MaxCount
                ? (int)count
                : throw Operands.Wanted($"a count from 0 to {CloudDeployment.MaxCount}");
    }

    private Value Instantiate(HclBlock block, string index, Scope? scope, Doubt? existence)
    {
        var address = $"{GroupOf(block)}.{block.Name}{index}";
        if (block.Type == "module")
        {
            return CallModule(block, Body(block, scope, null), address, existence ?? _call.Existence);
        }

        var provider = ProviderName(block.Attributes.GetValueOrDefault("provider")?.Value) ?? block.Labels[0].Split('_')[0] + ".";
        if (block.Type != "resource")
        {
            var reason = $"'{GroupOf(block)}.{block.Name}' is looked up in the cloud";
            var asked = Body(block, scope, name => Symbols.Unknown(KeyOf($"{address}.{name}"), reason));
            if (
                Catalogue.ResourceCatalogue.Rows.ContainsKey(block.Labels[0])
                && NameArguments.Select(name => asked[name]?.Text).FirstOrDefault(name => name is not null) is { } wanted
            )
            {
                asked.Otherwise = name =>
                    Symbols.Reference(Catalogue.ResourceIndex.KeyByName(block.Labels[0], wanted), name, reason);
            }

            return DataSource(block, asked, provider);
        }

        var body = new Value(Body(block, scope, name => Symbols.Reference(KeyOf(address), name)));
        var label =
            !PlainLabels.Contains(block.Name) ? block.Name
            : _call.Prefix.Split('.') is [_, var outermost, ..] ? outermost
            : $"{block.Labels[0]}.{block.Name}";
        _deployment.Add(
            new(
                KeyOf(address),
                $"tf:{_call.Prefix}{address}",
                block.Labels[0],
                string.Join(
                    '-',
                    (label + index).Split(['[', ']', '"'], StringSplitOptions.RemoveEmptyEntries).Where(step => step != "0")
                ),
                block.At ?? _call.Block?.At ?? Evaluation.Start,
                body
            )
            {
                Existence = existence ?? _call.Existence,
                Region = () => RegionOf(provider),
                IsAsWritten =
                    _call.Folder is not null
                    && !block.All("lifecycle").Any(rules => rules.Attributes.ContainsKey("ignore_changes")),
            }
        );
        return body;
    }

    private Value CallModule(HclBlock block, LazyObject inputs, string address, Doubt? existence)
    {
        var named = inputs["source"]?.Text ?? "";
        var folder = named.StartsWith('.') ? RootedPath.Resolve(_call.Folder ?? "", named) : null;
        for (var caller = this; caller is not null && folder is not null; caller = caller._call.Caller)
        {
            if (caller._call.Folder == folder)
            {
                throw new EvaluationException("a module calls itself");
            }
        }

        var source = folder is null ? _sources.FindModel(named) : _sources.Open(folder, Evaluation);
        source = folder is null && inputs["create"]?.Data is false ? new("", [], null) : source;
        if (source is null)
        {
            Evaluation.AddGap(block.At, $"the module '{PublicModules.Shown(named)}' is not in the scanned files", deploys: true);
        }

        var call = new ModuleCall(source ?? new("", [], null), source is null ? null : folder, inputs)
        {
            Caller = this,
            Block = block.At is null ? _call.Block : block,
            Prefix = $"{_call.Prefix}{address}.",
            Existence = existence,
        };
        _children.Add(new(_deployment, _sources, call));
        return new(_children[^1].Outputs);
    }

    /// <summary>Adds what a data source would answer, where that needs no account.</summary>
    private Value DataSource(HclBlock block, LazyObject body, string provider) =>
        new(
            block.Labels[0] switch
            {
                "aws_availability_zones" or "google_compute_zones" => body.Declare("names", block.At, () =>
                        CloudDeployment.ZonesOf(RegionOf(provider))
                    )
                    .Declare("zone_ids", block.At, () => body["names"]!),
                "aws_region" => body.Declare("name", block.At, () => RegionOf(provider))
                    .Declare("region", block.At, () => RegionOf(provider)),
                "template_file" => body.Declare("rendered", block.At, () =>
                    Render(body.Find("template")!, body["vars"] ?? new ValueMap())
                ),
                "terraform_remote_state"
                    when body["config"] is { } config
                        && (config["path"].IsNull ? config["key"].Or(config["prefix"]).Text : PathOf(config["path"])) is { } key
                        && _deployment.Import(key) is { } outputs => body.Declare("outputs", block.At, () => outputs),
                _ => body,
            }
        );

    private static string? ProviderName(Expression? expression) =>
        expression switch
        {
            MemberAccess { Target: Variable provider, Key: Literal alias } => $"{provider.Name}.{alias.Value.Text}",
            Variable provider => provider.Name + ".",
            Literal provider => provider.Value.Text + ".",
            _ => null,
        };

    private Value RegionOf(string provider)
    {
        var passed = (
            _call.Block?.Attributes.GetValueOrDefault("providers")?.Value as ObjectExpression
        )?.Properties.FirstOrDefault(p => ProviderName(p.Key) == provider);
        return Named("provider")[provider] ?? _call.Caller?.RegionOf(ProviderName(passed?.Value) ?? provider) ?? Value.Null;
    }

    /// <summary>The attributes of a block, and a list for each type of the blocks in it.</summary>
    private LazyObject Body(HclBlock block, Scope? scope, Func<string, Value>? otherwise)
    {
        Evaluation.Budget.Spend(5 * (block.Attributes.Count + block.Blocks.Count + 1));
        var body = new LazyObject(Evaluation) { Otherwise = otherwise };
        foreach (var name in _call.Folder is null && block.Attributes.ContainsKey("inputs") ? _call.Inputs.Names : [])
        {
            body.Declare(name, null, () => _call.Inputs[name]!);
        }

        foreach (var (name, attribute) in block.Attributes.Where(a => block.Labels.Count == 0 || !MetaArguments.Contains(a.Key)))
        {
            body.Declare(name, attribute.At ?? _call.Block?.At, () => EvaluateProperty(attribute, scope));
        }

        foreach (var alike in block.Blocks.Where(b => !MetaArguments.Contains(b.Type)).GroupBy(b => b.MadeType))
        {
            body.Declare(alike.Key, alike.First().At, () =>
                Operands.Flatten(Value.ListOf(alike.Select(Made))) with
                {
                    At = alike.First().At,
                }
            );
        }

        return body;

        Value Made(HclBlock inner)
        {
            if (inner.Type != "dynamic" || Attribute(inner, "for_each", scope) is not { } source)
            {
                return new(Body(inner, scope, otherwise), inner.At);
            }

            var iterator = (inner.Attributes.GetValueOrDefault("iterator")?.Value as Variable)?.Name ?? inner.Name;
            return Value
                .ListOf(
                    Each(source)
                        .SelectMany(
                            _ => inner.All("content"),
                            (e, content) =>
                                new Value(
                                    Body(
                                        content,
                                        new(iterator, Value.MapOf(("key", e.Key), ("value", e.Item)), scope),
                                        otherwise
                                    ),
                                    inner.At
                                )
                        )
                )
                .DependingOn(source.Unknown);
        }
    }

    /// <summary>The scanned folder stands for the root of the file system.</summary>
    private string? PathOf(Value path) =>
        RootedPath.Resolve(path.String.StartsWith('/') ? "" : _deployment.Root.Name, path.String.TrimStart('/'));

    private Value Content(Value path) =>
        Evaluation.Open(PathOf(path)) is { } file
            ? new(file.Text, file.Start)
            : Symbols.Unknown($"file {path.Text}", path.Unknown?.Reason ?? "it comes from a file that is not scanned");

    private Value Render(Value template, Value variables) =>
        template.Unknown is not null ? template
        : variables.IsOpaque ? variables
        : Evaluate(
            new HclParser(Evaluation.Budget.Walk(template).String, template.At?.ValueAt ?? template.At).ReadTemplateFile(),
            variables.Object.Aggregate((Scope?)null, (outer, e) => new(e.Key, e.Value, outer))
        );
}
