using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.Arm;

/// <summary>How a template is deployed.</summary>
/// <param name="Template">The template.</param>
/// <param name="Inputs">Its parameters by name.</param>
/// <param name="Group">Name of its resource group.</param>
internal sealed record ArmCall(ArmTemplate Template, Value Inputs, Value Group)
{
    public ArmModule? Caller { get; init; }

    public SourcePosition? At { get; init; }

    public Doubt? Existence { get; init; }

    /// <summary>Of a nested template whose expressions are those of its caller: the loop around it.</summary>
    public Scope? OuterScope { get; init; }
}

/// <summary>One deployment of a template of Bicep or ARM JSON.</summary>
internal sealed class ArmModule : Evaluator
{
    private static readonly Value PublicCloud = Value.MapOf(
        ("name", "AzureCloud"),
        ("authentication", Value.MapOf(("loginEndpoint", "https://login.microsoftonline.com/"))),
        (
            "suffixes",
            Value.MapOf(
                ("sqlServerHostname", ".database.windows.net"),
                ("storage", "core.windows.net"),
                ("keyvaultDns", ".vault.azure.net")
            )
        )
    );

    private readonly CloudDeployment _deployment;
    private readonly ArmSources _sources;
    private readonly ArmCall _call;
    private readonly ArmFunctions _functions;
    private readonly LazyObject _resources;
    private readonly LazyObject _variables;
    private readonly List<(ArmResource Resource, Scope? Scope, LazyObject Handle, Doubt? Existence)> _instances = [];

    public ArmModule(CloudDeployment deployment, ArmSources sources, ArmCall call)
        : base(deployment.Evaluation)
    {
        var template = call.Template;
        var names = ArmSources.IsBicep(template.Path ?? ".bicep") ? null : StringComparer.OrdinalIgnoreCase;
        (_deployment, _sources, _call, _functions) = (deployment, sources, call, new(Evaluation));
        (Parameters, _variables, _resources, Outputs) = (
            new(Evaluation, names),
            new(Evaluation, names),
            new(Evaluation),
            new(Evaluation, StringComparer.OrdinalIgnoreCase)
        );
        Evaluation.Budget.Spend(
            10 * (1 + template.Parameters.Count + template.Variables.Count + template.Resources.Count + template.Outputs.Count)
        );
        template.Errors.ForEach(error => Evaluation.AddGap(error.At, error.Message, GapKind.Error));
        template.Parameters.ForEach(parameter => Parameters.Declare(parameter.Name, parameter.At, () => Input(parameter)));
        template.Variables.ToList().ForEach(v => _variables.Declare(v.Key, v.Value.At, () => EvaluateProperty(v.Value, null)));
        template.Imports.ForEach(import => _variables.Declare(import.Alias, null, () => Import(import.File, import.Name)));
        template
            .Outputs.ToList()
            .ForEach(o => Outputs.Declare(o.Key, o.Value.At, () => EvaluateProperty(o.Value, call.OuterScope)));
        template.Resources.ForEach(resource => _resources.Declare(resource.Symbol, resource.At, () => Expand(resource)));
        if (call.OuterScope is not null)
        {
            (Parameters, _variables) = (call.Caller!.Parameters, call.Caller._variables);
        }

        if (template.Path is null)
        {
            Outputs.Otherwise = name =>
                _resources["main"] is { } main
                    ? Find(main, name == "resourceId" ? "id" : name)!
                    : Symbols.Unknown($"{call.At} {name}", "it is an output of a module that is not in the scanned files");
        }
    }

    public LazyObject Parameters { get; }

    private LazyObject Outputs { get; }

    private string Subscription => "/subscriptions/" + Outside("subscription().subscriptionId").Text;

    /// <summary>Adds its resources, and those of its modules, to the deployment.</summary>
    public void DeclareResources()
    {
        _call.Template.Resources.ForEach(resource => _ = _resources[resource.Symbol]);
        foreach (var (resource, scope, handle, existence) in _instances)
        {
            Evaluation.Try(
                resource.At,
                resource.IsModule
                    ? () => (handle["module"]!.Data as ArmModule)?.DeclareResources()
                    : () =>
                    {
                        var (key, name) = (KeyOf(handle), handle["fullName"]!.String);
                        var body = Evaluate(
                            new ObjectExpression([
                                .. resource.Body.Properties.Where(p =>
                                    p.Key is not Literal { Value.Data: "dependsOn" or "parent" }
                                ),
                            ]),
                            scope
                        );
                        body.Entries["name"] = Symbols.ByMarks(new(RootedPath.FileName(name), body["name"].At));
                        body.Entries["parent"] = ResourceIds.ParentOf(key);
                        body.Entries["scope"] = body["scope"].IsObject ? Find(body["scope"], "id") ?? Value.Null : body["scope"];
                        var label = Symbols
                            .In(body["name"].Text)
                            .FirstOrDefault(s => s is { Label.Length: > 0, Resource: null })
                            ?.Label
                            ?? RootedPath.FileName(resource.Type);
                        _deployment.Add(
                            new(key, $"arm:{resource.Type}/{name}", resource.Type, label, resource.At ?? _call.At!, body)
                            {
                                Existence = existence,
                                Group = _call.Group.Text,
                            }
                        );
                    }
            );
        }
    }

    /// <summary>A public module knows its parameters without declaring them.</summary>
    protected override Value? Resolve(string name) =>
        Parameters[name]
        ?? _variables[name]
        ?? _resources[name]
        ?? _resources[_resources.Names.FirstOrDefault(nested => nested.EndsWith("::" + name, StringComparison.Ordinal)) ?? ""]
        ?? (_call.Template.Path is null ? Find(_call.Inputs, name) ?? Value.Null : null);

    protected override double Divide(double dividend, double divisor) => Math.Truncate(dividend / divisor);

    protected override Value EvaluateProperty(Property property, Scope? scope) =>
        Evaluation.Guard(property.At ?? _call.At, () => base.EvaluateProperty(property, scope));

    protected override Value? Find(Value target, Value key) =>
        base.Find(target, key)
        ?? target.Entries.FirstOrDefault(e => e.Key.Equals(key.Text, StringComparison.OrdinalIgnoreCase)).Value;

    protected override Value Invoke(Call call, Scope? scope)
    {
        Value[] arguments = [.. call.Arguments.Select(a => Evaluate(a, scope))];
        var name = call.Name.ToLowerInvariant();
        return (name, arguments) switch
        {
            _ when IsFunction(call.Name) => ArmFunctions.Run(_variables[call.Name]!, arguments),
            ("parameters", [var key]) => scope?.Find("parameter " + key.Text)
                ?? Find(new(Parameters), key)
                ?? throw Operands.Wanted("a declared parameter"),
            ("variables", [var key]) => Find(new(_variables), key) ?? throw Operands.Wanted("a declared variable"),
            ("copyindex", _) => CopyIndex(arguments, scope),
            (".getsecret", [var vault, var secret, ..]) => Secret(Find(vault, "id") ?? vault, secret),
            (['.', ..], [var target, .. var rest]) => Find(target, call.Name[1..]) is var method && method?.Data is Delegate
                ? ArmFunctions.Run(method, rest)
                : method ?? Value.Null,
            ("reference" or "references" or "resourceinfo" or ['l', 'i', 's', 't', ..], [var target, ..]) => Reference(
                name,
                target,
                arguments is [_, _, { Text: "full" or "Full" }]
            ),
            ("resourceid" or "subscriptionresourceid" or "extensionresourceid" or "tenantresourceid", _) => ResourceId(
                name,
                arguments
            ),
            ("resourcegroup", _) => ResourceGroup(arguments.LastOrDefault(_call.Group)),
            ("subscription", _) => Partly(
                name,
                ("id", Symbols.ByMarks(Subscription)),
                ("subscriptionId", Outside("subscription().subscriptionId"))
            ),
            ("environment", _) => Partly(
                name,
                [
                    .. PublicCloud.Entries.Select(e =>
                        (e.Key, e.Value.IsObject ? e.Value.DependingOn(Outside(name).Unknown) : e.Value)
                    ),
                ]
            ),
            ("pickzones", [_, _, var region, .. var rest]) => Value.ListOf(
                Enumerable
                    .Range(
                        1,
                        Catalogue.ResourceCatalogue.HasZones(region)
                            ? rest is [{ Data: 2L or 3L } count, ..]
                                ? count.Whole
                                : 1
                            : 0
                    )
                    .Select(zone => $"{zone}")
            ),
            ("readenvironmentvariable", [var variable, .. var rest]) => rest is [var standard]
                ? _deployment.DefaultOf(variable.String, standard)
                : Evaluation.Missing("the environment variable", variable.String, variable.At),
            ("moduledefault", [var input]) => Symbols.Unknown(
                $"{_call.At} {input.Text}",
                $"'{input.Text}' is not set, and its default depends on the module version"
            ),
            ("loadtextcontent", [var path, ..]) => Evaluation.Open(Beside(path.String)) is { } file
                ? new(file.Text, file.Start)
                : throw Operands.Wanted("a scanned file"),
            ("loadjsoncontent" or "loadyamlcontent", [var path, .. var rest]) => Evaluation
                .Budget.Walk(YamlConversion.Plain.ToValue(_deployment.Document(Beside(path.String) ?? "")))
                .Find(rest.FirstOrDefault()?.String.TrimStart('$') ?? ""),
            _ => _functions.Invoke(name, arguments),
        };
    }

    /// <summary>Parameters as JSON gives them: each a value, or a secret of a vault.</summary>
    public static Value Unwrap(Value parameters, Symbols symbols) =>
        Value
            .MapOf(
                parameters.Entries.Select(e =>
                    (
                        e.Key,
                        e.Value.IsOpaque ? e.Value
                        : e.Value["reference"] is { Map: not null } secret
                            ? symbols.Reference(SecretKey(secret["keyVault"]["id"], secret["secretName"]), "value")
                        : e.Value["value"]
                    )
                )
            )
            .DependingOn(parameters.Unknown);

    private static string SecretKey(Value vault, Value name) => ResourceIds.KeyOf($"{vault.Text}/secrets/{name.Text}") ?? "";

    private static string KeyOf(LazyObject handle) => ResourceIds.KeyOf(handle["id"]!.String) ?? handle["id"]!.String;

    private Value Secret(Value vault, Value name) => Symbols.Reference(SecretKey(vault, name), "value");

    private bool IsFunction(string name) =>
        _call.Template.Variables.GetValueOrDefault(name)?.Value is Lambda
        || _call.Template.Imports.Exists(import => import.Alias == name);

    private string? Beside(string path) => RootedPath.Resolve(RootedPath.Folder(_call.Template.Path ?? ""), path);

    private Value Outside(string what) => Symbols.Unknown(what, $"'{what}' is chosen at deployment time");

    private Value Partly(string function, params (string, Value)[] known) =>
        Value.MapOf(known).DependingOn(Outside(function + "()").Unknown);

    private Value ResourceGroup(Value name) =>
        Partly(
            "resourceGroup",
            ("name", name),
            ("id", Symbols.ByMarks($"{Subscription}/resourceGroups/{name.Text}")),
            ("location", Symbols.Below(Outside("resourceGroup().location"), name.Text))
        );

    private Value ResourceId(string function, Value[] arguments)
    {
        var type = Array.FindIndex(arguments, a => a.Text?.Split('/') is [var space, _, ..] && space.Contains('.'));
        var scope =
            function == "resourceid" ? ResourceGroup(type > 0 ? arguments[type - 1] : _call.Group)["id"].String
            : function == "extensionresourceid" && type > 0 ? arguments[0].String
            : Subscription;
        return type < 0
            ? Outside("resourceId()")
            : Symbols.ByMarks(
                ResourceIds.IdOf(scope, arguments[type].String.TrimEnd('/'), Evaluation.Join("/", arguments[(type + 1)..]).String)
            );
    }

    private Value CopyIndex(Value[] arguments, Scope? scope)
    {
        var name = Array.Find(arguments, a => a is { Data: string, Unknown: null });
        var index = scope?.Find(ArmJson.CopyIndex + name?.String.ToLowerInvariant()) ?? throw Operands.Wanted("a loop");
        return arguments.Skip(name is null ? 0 : 1).FirstOrDefault() is { } offset
            ? Evaluate(new Call("+", new Literal(index), new Literal(offset)), null)
            : index;
    }

    /// <summary>What JSON asks of a resource, which it names by its symbol, its id or its name.</summary>
    private Value Reference(string function, Value target, bool isFull)
    {
        var (steps, key) = (target.String.Split('[', ']'), ResourceIds.KeyOf(target.String));
        var found = _resources[steps[0]] is { } bySymbol
            ? steps.Length > 1
                ? Find(bySymbol, Symbols.ByMarks(steps[1]))
                : bySymbol
            : _call
                .Template.Resources.Where(r =>
                    key is null || (r.IsModule && key.StartsWith(r.Type, StringComparison.OrdinalIgnoreCase))
                )
                .SelectMany(r => Operands.Flatten(_resources[r.Symbol]!).Items)
                .FirstOrDefault(handle =>
                    RootedPath.FileName(target.String).Equals(Find(handle, "name")?.Text, StringComparison.OrdinalIgnoreCase)
                );
        return found is null ? Symbols.Reference(key ?? target.String, "properties")
            : found.IsList ? found with { Data = found.Items.ConvertAll(State) }
            : State(found);

        Value State(Value handle) =>
            function == "resourceinfo" || isFull
                ? handle
                : Find(handle, function == "listoutputswithsecurevalues" ? "outputs" : "properties") ?? Value.Null;
    }

    private Value Input(ArmParameter parameter)
    {
        var value =
            Find(_call.Inputs, parameter.Name) is { IsNull: false } given ? given
            : parameter.Default is not { } standard ? Evaluation.Missing("the parameter", parameter.Name, parameter.At)
            : _call.Caller is null && _call.Template.Path == _deployment.Root.Path
                ? _deployment.DefaultOf(parameter.Name, Evaluate(standard, null))
            : Evaluate(standard, null);

        // Modules call whole objects of settings secure, with the names and hosts in them by which resources are joined.
        return !parameter.IsSecure ? value
            : value.Text is not null || _call.Caller is null ? Evaluation.Secrets.Hide(value)
            : Evaluation.Secrets.HideInSettings(value);
    }

    private Value Import(string file, string? name)
    {
        var exported = new ArmModule(
            _deployment,
            _sources,
            _call with
            {
                Template = _sources.Open(Beside(file), Evaluation) ?? throw Operands.Wanted("a scanned file"),
            }
        )._variables;
        return name is null ? new(exported) : exported[name] ?? throw Operands.Wanted("an exported name");
    }

    /// <summary>The instance of a resource, or a list of those of its loop. Where their number is not known, one stands for all.</summary>
    private Value Expand(ArmResource resource)
    {
        var all = new List<Value>();
        Doubt? doubt = null;
        Evaluation.Try(resource.At ?? _call.At, () =>
        {
            foreach (
                var parent in resource.Parent is null ? [Value.Null] : Operands.Flatten(_resources[resource.Parent.Symbol]!).Items
            )
            {
                var outer = (parent.Data as LazyObject)?["loop"]!.Data as Scope ?? _call.OuterScope;
                var source = resource.Loop is null ? Value.ListOf([Value.Null]) : Evaluate(resource.Loop.Source, outer);
                doubt ??=
                    source.Items.Count <= CloudDeployment.MaxCount
                        ? source.Unknown
                        : throw Operands.Wanted($"a count from 0 to {CloudDeployment.MaxCount}");
                all.AddRange(
                    Each(source)
                        .Select(e =>
                            Instantiate(
                                resource,
                                parent,
                                new(resource.Loop?.ItemName, e.Item, new(resource.Loop?.KeyName, e.Key, outer)),
                                doubt
                            )
                        )
                );
            }
        });
        return resource.Loop is null && all is [var only] ? only : Value.ListOf(all).DependingOn(doubt);
    }

    private Value Instantiate(ArmResource resource, Value around, Scope scope, Doubt? existence)
    {
        Evaluation.Budget.Spend(50);
        var condition = resource.Condition is null ? true : Evaluate(resource.Condition, scope);
        var handle = new LazyObject(Evaluation)
            .Declare("type", null, () => resource.Type)
            .Declare("loop", null, () => new(scope));
        existence ??= condition.Unknown ?? _call.Existence;
        handle
            .Declare("name", resource.At, () => Own("name").Or(resource.Symbol))
            .Declare("fullName", resource.At, () =>
                Find(resource.IsRelative ? around : Own("parent"), "fullName") is { } parent
                    ? Symbols.ByMarks($"{parent.Text}/{handle["name"]!.Text}")
                    : handle["name"]!
            )
            .Declare("id", resource.At, () =>
                Symbols.ByMarks(ResourceIds.IdOf(ResourceGroup(Group())["id"].String, resource.Type, handle["fullName"]!.String))
            );
        handle.Otherwise = name => resource.IsModule ? Value.Null : Symbols.Reference(KeyOf(handle), name);
        if (condition.Truth != false && !resource.IsExisting)
        {
            _instances.Add((resource, scope, handle, existence));
        }

        if (condition.Truth != false && resource.IsModule)
        {
            handle
                .Declare("module", resource.At, () => new(
                        CallModule(
                            resource,
                            Own,
                            new(new(null), Value.Null, Group())
                            {
                                Caller = this,
                                At = resource.At,
                                Existence = existence,
                                OuterScope = scope,
                            }
                        )
                    ))
                .Declare("outputs", null, () =>
                    handle["module"]!.Data is ArmModule module ? new(module.Outputs) : handle["module"]!
                )
                .Declare("properties", null, () =>
                    Value.MapOf(
                        (
                            "outputs",
                            new(
                                new LazyObject(Evaluation)
                                {
                                    Otherwise = name => Value.MapOf(("value", Find(handle["outputs"]!, name) ?? Value.Null)),
                                }
                            )
                        )
                    )
                );
        }

        return new(handle, resource.At);

        Value Own(string key) =>
            (resource.Body[key] ?? (resource.IsModule ? (resource.Body["properties"]?.Value as ObjectExpression)?[key] : null))
                is { } property
                ? EvaluateProperty(property, scope)
                : Value.Null;

        Value Group() =>
            Own("resourceGroup")
                .Or(
                    (resource.IsModule || resource.IsExisting) && Own("scope") is { IsObject: true } other
                        ? Find(other, "name") ?? _call.Group
                        : _call.Group
                );
    }

    private ArmModule CallModule(ArmResource resource, Func<string, Value> own, ArmCall call)
    {
        var named = resource.Source
            ?? Symbols.Replace(own("templateLink")["relativePath"].Or(own("templateLink")["uri"]).Text ?? "", _ => "");
        var template = resource.Template
            ?? PublicModules.OfBicep(named)
            ?? _sources.Open(resource.Source is null ? _sources.Locate(named, _call.Template.Path!) : Beside(named), Evaluation);
        if (template is null && own("template")["resources"].Data is not System.Collections.ICollection { Count: 0 })
        {
            Evaluation.AddGap(
                resource.At,
                $"the module '{PublicModules.Shown(named == "" ? Symbols.Shown(own("name").Text) : named)}' is not in the scanned files",
                deploys: true
            );
        }
        else if (template is not null && IsInside(template))
        {
            Evaluation.AddGap(resource.At, "a module calls itself", GapKind.Error);
            template = null;
        }

        var isOuter =
            resource.Template is not null
            && own("expressionEvaluationOptions")["scope"].Text?.ToLowerInvariant() != "inner"
            && resource.Symbol.StartsWith('#');
        return new(
            _deployment,
            _sources,
            call with
            {
                Template = template ?? call.Template,
                Inputs = resource.Source is null ? Unwrap(own("parameters"), Symbols) : own("params"),
                OuterScope = isOuter ? call.OuterScope : null,
            }
        );
    }

    private bool IsInside(ArmTemplate template) =>
        ReferenceEquals(_call.Template, template) || _call.Caller?.IsInside(template) == true;
}
