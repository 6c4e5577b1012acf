using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.Arm;

/// <summary>Describes how a template is deployed.</summary>
/// <param name="Template">The template to deploy.</param>
/// <param name="Inputs">The parameter values by name.</param>
/// <param name="Group">The name of the target resource group.</param>
internal sealed record ArmCall(ArmTemplate Template, Value Inputs, Value Group)
{
    public ArmModule? Caller { get; init; }

    public SourcePosition? At { get; init; }

    public Doubt? Existence { get; init; }

    /// <summary>Gets the caller's loop variables if this nested template uses the outer evaluation scope; else null.</summary>
    public Scope? OuterScope { get; init; }
}

/// <summary>Evaluates one deployment of a Bicep or ARM JSON template.</summary>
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
        var nameComparer = ArmSources.IsBicep(template.Path ?? ".bicep") ? null : StringComparer.OrdinalIgnoreCase;
        (_deployment, _sources, _call, _functions) = (deployment, sources, call, new(Evaluation));
        Parameters = new(Evaluation, nameComparer);
        _variables = new(Evaluation, nameComparer);
        _resources = new(Evaluation);
        Outputs = new(Evaluation, StringComparer.OrdinalIgnoreCase);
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
            Outputs.Otherwise = GetPublicModuleOutput;
        }
    }

    public LazyObject Parameters { get; }

    private LazyObject Outputs { get; }

    private string Subscription => "/subscriptions/" + Outside("subscription().subscriptionId").Text;

    /// <summary>Adds the resources of this template and of its modules to the deployment.</summary>
    public void DeclareResources()
    {
        _call.Template.Resources.ForEach(resource => _ = _resources[resource.Symbol]);
        foreach (var (resource, scope, handle, existence) in _instances)
        {
            if (resource.IsModule)
            {
                Evaluation.Try(resource.At, () => (handle["module"]!.Data as ArmModule)?.DeclareResources());
            }
            else
            {
                Evaluation.Try(resource.At, () => DeclareResource(resource, scope, handle, existence));
            }
        }
    }

    /// <summary>Resolves a name. The model of a public module can use its inputs without declaring them as parameters.</summary>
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
        if (IsFunction(call.Name))
        {
            return ArmFunctions.Run(_variables[call.Name]!, arguments);
        }

        return (name, arguments) switch
        {
            ("parameters", [var key]) => scope?.Find("parameter " + key.Text)
                ?? Find(new(Parameters), key)
                ?? throw Operands.Wanted("a declared parameter"),
            ("variables", [var key]) => Find(new(_variables), key) ?? throw Operands.Wanted("a declared variable"),
            ("copyindex", _) => CopyIndex(arguments, scope),
            (".getsecret", [var vault, var secret, ..]) => Secret(Find(vault, "id") ?? vault, secret),
            (['.', ..], [var target, .. var rest]) => InvokeMethod(target, call.Name[1..], rest),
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
            ("environment", _) => CreateEnvironmentObject(name),
            ("pickzones", [_, _, var region, .. var rest]) => PickZones(region, rest),
            ("readenvironmentvariable", [var variable, var defaultValue]) => _deployment.DefaultOf(variable.String, defaultValue),
            ("readenvironmentvariable", [var variable, ..]) => Evaluation.Missing(
                "the environment variable",
                variable.String,
                variable.At
            ),
            ("moduledefault", [var input]) => Symbols.Unknown(
                $"{_call.At} {input.Text}",
                $"'{input.Text}' is not set, and its default depends on the module version"
            ),
            ("loadtextcontent", [var path, ..]) => LoadTextContent(path),
            ("loadjsoncontent" or "loadyamlcontent", [var path, .. var rest]) => LoadStructuredContent(
                path,
                rest.FirstOrDefault()
            ),
            _ => _functions.Invoke(name, arguments),
        };
    }

    /// <summary>Converts JSON parameters, each with a <c>value</c> or a Key Vault <c>reference</c>, to a map of values.</summary>
    public static Value Unwrap(Value parameters, Symbols symbols)
    {
        return Value.MapOf(parameters.Entries.Select(e => (e.Key, UnwrapParameter(e.Value)))).DependingOn(parameters.Unknown);

        Value UnwrapParameter(Value parameter)
        {
            if (parameter.IsOpaque)
            {
                return parameter;
            }

            return parameter["reference"] is { Map: not null } secret
                ? symbols.Reference(SecretKey(secret["keyVault"]["id"], secret["secretName"]), "value")
                : parameter["value"];
        }
    }

    private static Value PickZones(Value region, Value[] optionalArguments)
    {
        var requestedCount = optionalArguments is [{ Data: 2L or 3L } requested, ..] ? requested.Whole : 1;
        var count = Catalogue.ResourceCatalogue.HasZones(region) ? requestedCount : 0;
        return Value.ListOf(Enumerable.Range(1, count).Select(zone => $"{zone}"));
    }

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

    private Value CreateEnvironmentObject(string function)
    {
        var properties = PublicCloud.Entries.Select(e =>
            (e.Key, e.Value.IsObject ? e.Value.DependingOn(Outside(function).Unknown) : e.Value)
        );
        return Partly(function, [.. properties]);
    }

    private Value InvokeMethod(Value target, string name, Value[] arguments)
    {
        var member = Find(target, name);
        return member?.Data is Delegate ? ArmFunctions.Run(member, arguments) : member ?? Value.Null;
    }

    private Value LoadTextContent(Value path) =>
        Evaluation.Open(Beside(path.String)) is { } file ? new(file.Text, file.Start) : throw Operands.Wanted("a scanned file");

    private Value LoadStructuredContent(Value path, Value? jsonPath)
    {
        var document = _deployment.Document(Beside(path.String) ?? "");
        return Evaluation.Budget.Walk(YamlConversion.Plain.ToValue(document)).Find(jsonPath?.String.TrimStart('$') ?? "");
    }

    /// <summary>Returns an undeclared output of a public module's model as an attribute of its <c>main</c> resource.</summary>
    private Value GetPublicModuleOutput(string name)
    {
        if (_resources["main"] is not { } main)
        {
            return Symbols.Unknown($"{_call.At} {name}", "it is an output of a module that is not in the scanned files");
        }

        return Find(main, name == "resourceId" ? "id" : name)!;
    }

    private void DeclareResource(ArmResource resource, Scope? scope, LazyObject handle, Doubt? existence)
    {
        var (key, name) = (KeyOf(handle), handle["fullName"]!.String);
        var properties = resource.Body.Properties.Where(p => p.Key is not Literal { Value.Data: "dependsOn" or "parent" });
        var body = Evaluate(new ObjectExpression([.. properties]), scope);
        body.Entries["name"] = Symbols.ByMarks(new(RootedPath.FileName(name), body["name"].At));
        body.Entries["parent"] = ResourceIds.ParentOf(key);
        body.Entries["scope"] = body["scope"].IsObject ? Find(body["scope"], "id") ?? Value.Null : body["scope"];
        var unknownInName = Symbols.In(body["name"].Text).FirstOrDefault(s => s is { Label.Length: > 0, Resource: null });
        var label = unknownInName?.Label ?? RootedPath.FileName(resource.Type);
        _deployment.Add(
            new(key, $"arm:{resource.Type}/{name}", resource.Type, label, resource.At ?? _call.At!, body)
            {
                Existence = existence,
                Group = _call.Group.Text,
            }
        );
    }

    private Value ResourceId(string function, Value[] arguments)
    {
        var typeIndex = Array.FindIndex(arguments, a => a.Text?.Split('/') is [var provider, _, ..] && provider.Contains('.'));
        var scope = function switch
        {
            "resourceid" => ResourceGroup(typeIndex > 0 ? arguments[typeIndex - 1] : _call.Group)["id"].String,
            "extensionresourceid" when typeIndex > 0 => arguments[0].String,
            _ => Subscription,
        };
        if (typeIndex < 0)
        {
            return Outside("resourceId()");
        }

        var type = arguments[typeIndex].String.TrimEnd('/');
        var name = Evaluation.Join("/", arguments[(typeIndex + 1)..]).String;
        return Symbols.ByMarks(ResourceIds.IdOf(scope, type, name));
    }

    private Value CopyIndex(Value[] arguments, Scope? scope)
    {
        var name = Array.Find(arguments, a => a is { Data: string, Unknown: null });
        var index = scope?.Find(ArmJson.CopyIndex + name?.String.ToLowerInvariant()) ?? throw Operands.Wanted("a loop");
        var offset = arguments.ElementAtOrDefault(name is null ? 0 : 1);
        return offset is null ? index : Evaluate(new Call("+", new Literal(index), new Literal(offset)), null);
    }

    /// <summary>Evaluates <c>reference()</c> and related functions for a resource's symbolic name, ID or name.</summary>
    private Value Reference(string function, Value target, bool isFull)
    {
        var key = ResourceIds.KeyOf(target.String);
        if (FindResourceHandle(target.String, key) is not { } found)
        {
            return Symbols.Reference(key ?? target.String, "properties");
        }

        return found.IsList ? found with { Data = found.Items.ConvertAll(GetRuntimeState) } : GetRuntimeState(found);

        Value GetRuntimeState(Value handle)
        {
            if (function == "resourceinfo" || isFull)
            {
                return handle;
            }

            return Find(handle, function == "listoutputswithsecurevalues" ? "outputs" : "properties") ?? Value.Null;
        }
    }

    /// <summary>Finds a resource of this template by <c>symbol</c>, <c>symbol[index]</c> or name, or a module by ID.</summary>
    private Value? FindResourceHandle(string target, string? key)
    {
        var symbolAndIndex = target.Split('[', ']');
        if (_resources[symbolAndIndex[0]] is { } bySymbol)
        {
            return symbolAndIndex.Length > 1 ? Find(bySymbol, Symbols.ByMarks(symbolAndIndex[1])) : bySymbol;
        }

        return _call
            .Template.Resources.Where(r =>
                key is null || (r.IsModule && key.StartsWith(r.Type, StringComparison.OrdinalIgnoreCase))
            )
            .SelectMany(r => Operands.Flatten(_resources[r.Symbol]!).Items)
            .FirstOrDefault(handle =>
                RootedPath.FileName(target).Equals(Find(handle, "name")?.Text, StringComparison.OrdinalIgnoreCase)
            );
    }

    private Value Input(ArmParameter parameter)
    {
        var value = Find(_call.Inputs, parameter.Name) is { IsNull: false } input ? input : GetDefaultValue(parameter);
        if (!parameter.IsSecure)
        {
            return value;
        }

        // Modules mark entire settings objects as secure, including the names and hosts that are needed to link resources.
        return value.Text is not null || _call.Caller is null
            ? Evaluation.Secrets.Hide(value)
            : Evaluation.Secrets.HideInSettings(value);
    }

    private Value GetDefaultValue(ArmParameter parameter)
    {
        if (parameter.Default is null)
        {
            return Evaluation.Missing("the parameter", parameter.Name, parameter.At);
        }

        var value = Evaluate(parameter.Default, null);
        var isRootTemplate = _call.Caller is null && _call.Template.Path == _deployment.Root.Path;
        return isRootTemplate ? _deployment.DefaultOf(parameter.Name, value) : value;
    }

    private Value Import(string file, string? name)
    {
        var template = _sources.Open(Beside(file), Evaluation) ?? throw Operands.Wanted("a scanned file");
        var exported = new ArmModule(_deployment, _sources, _call with { Template = template })._variables;
        return name is null ? new(exported) : exported[name] ?? throw Operands.Wanted("an exported name");
    }

    /// <summary>
    /// Returns the instance of a resource, or the list of instances of its loop. A loop of unknown length yields one instance.
    /// </summary>
    private Value Expand(ArmResource resource)
    {
        var instances = new List<Value>();
        Doubt? uncertainty = null;
        Evaluation.Try(resource.At ?? _call.At, () =>
        {
            var parents = resource.Parent is null ? [Value.Null] : Operands.Flatten(_resources[resource.Parent.Symbol]!).Items;
            foreach (var parent in parents)
            {
                var outerScope = (parent.Data as LazyObject)?["loop"]!.Data as Scope ?? _call.OuterScope;
                var source = resource.Loop is null ? Value.ListOf([Value.Null]) : Evaluate(resource.Loop.Source, outerScope);
                if (uncertainty is null && source.Items.Count > CloudDeployment.MaxCount)
                {
                    throw Operands.Wanted($"a count from 0 to {CloudDeployment.MaxCount}");
                }

                uncertainty ??= source.Unknown;
                foreach (var (key, item) in Each(source))
                {
                    var scope = new Scope(resource.Loop?.ItemName, item, new(resource.Loop?.KeyName, key, outerScope));
                    instances.Add(Instantiate(resource, parent, scope, uncertainty));
                }
            }
        });
        return resource.Loop is null && instances is [var only] ? only : Value.ListOf(instances).DependingOn(uncertainty);
    }

    /// <summary>
    /// Creates the handle through which expressions refer to an instance, and registers the instance if deployed.
    /// </summary>
    private Value Instantiate(ArmResource resource, Value enclosingInstance, Scope scope, Doubt? existence)
    {
        Evaluation.Budget.Spend(50);
        var condition = resource.Condition is null ? true : Evaluate(resource.Condition, scope);
        existence ??= condition.Unknown ?? _call.Existence;
        var handle = CreateHandle(resource, enclosingInstance, scope);
        if (condition.Truth != false)
        {
            if (!resource.IsExisting)
            {
                _instances.Add((resource, scope, handle, existence));
            }

            if (resource.IsModule)
            {
                DeclareModuleMembers(handle, resource, scope, existence);
            }
        }

        return new(handle, resource.At);
    }

    private LazyObject CreateHandle(ArmResource resource, Value enclosingInstance, Scope scope)
    {
        var handle = new LazyObject(Evaluation);
        handle
            .Declare("type", null, () => resource.Type)
            .Declare("loop", null, () => new(scope))
            .Declare("name", resource.At, () => EvaluateBodyProperty(resource, "name", scope).Or(resource.Symbol))
            .Declare("fullName", resource.At, GetFullName)
            .Declare("id", resource.At, GetId);
        handle.Otherwise = name => resource.IsModule ? Value.Null : Symbols.Reference(KeyOf(handle), name);
        return handle;

        Value GetFullName()
        {
            var parent = resource.IsRelative ? enclosingInstance : EvaluateBodyProperty(resource, "parent", scope);
            return Find(parent, "fullName") is { } parentName
                ? Symbols.ByMarks($"{parentName.Text}/{handle["name"]!.Text}")
                : handle["name"]!;
        }

        Value GetId()
        {
            var groupId = ResourceGroup(GetResourceGroupName(resource, scope))["id"].String;
            return Symbols.ByMarks(ResourceIds.IdOf(groupId, resource.Type, handle["fullName"]!.String));
        }
    }

    /// <summary>
    /// Adds a module's outputs to its handle: <c>outputs.x</c> for Bicep and <c>properties.outputs.x.value</c> for JSON.
    /// </summary>
    private void DeclareModuleMembers(LazyObject handle, ArmResource resource, Scope scope, Doubt? existence)
    {
        var wrappedOutputs = new LazyObject(Evaluation)
        {
            Otherwise = name => Value.MapOf(("value", Find(handle["outputs"]!, name) ?? Value.Null)),
        };
        handle
            .Declare("module", resource.At, () => new(CallModule(resource, scope, existence)))
            .Declare("outputs", null, () => handle["module"]!.Data is ArmModule module ? new(module.Outputs) : handle["module"]!)
            .Declare("properties", null, () => Value.MapOf(("outputs", new(wrappedOutputs))));
    }

    /// <summary>Evaluates a top-level property of a resource. For a module, also looks under <c>properties</c>.</summary>
    private Value EvaluateBodyProperty(ArmResource resource, string key, Scope scope)
    {
        var property = resource.Body[key];
        if (property is null && resource.IsModule)
        {
            property = (resource.Body["properties"]?.Value as ObjectExpression)?[key];
        }

        return property is null ? Value.Null : EvaluateProperty(property, scope);
    }

    private Value GetResourceGroupName(ArmResource resource, Scope scope)
    {
        var explicitGroup = EvaluateBodyProperty(resource, "resourceGroup", scope);
        if (
            (resource.IsModule || resource.IsExisting)
            && EvaluateBodyProperty(resource, "scope", scope) is { IsObject: true } target
        )
        {
            return explicitGroup.Or(Find(target, "name") ?? _call.Group);
        }

        return explicitGroup.Or(_call.Group);
    }

    private ArmModule CallModule(ArmResource resource, Scope scope, Doubt? existence)
    {
        var group = GetResourceGroupName(resource, scope);
        var template = LoadModuleTemplate(resource, GetProperty) ?? new ArmTemplate(null);
        var usesOuterScope =
            resource.Template is not null
            && GetProperty("expressionEvaluationOptions")["scope"].Text?.ToLowerInvariant() != "inner"
            && resource.Symbol.StartsWith('#');
        var inputs = resource.Source is null ? Unwrap(GetProperty("parameters"), Symbols) : GetProperty("params");
        var call = new ArmCall(template, inputs, group)
        {
            Caller = this,
            At = resource.At,
            Existence = existence,
            OuterScope = usesOuterScope ? scope : null,
        };
        return new(_deployment, _sources, call);

        Value GetProperty(string key) => EvaluateBodyProperty(resource, key, scope);
    }

    /// <summary>Returns a module's template, or reports a gap and returns null if it is unavailable or recursive.</summary>
    private ArmTemplate? LoadModuleTemplate(ArmResource resource, Func<string, Value> getProperty)
    {
        var source = resource.Source
            ?? Symbols.Replace(getProperty("templateLink")["relativePath"].Or(getProperty("templateLink")["uri"]).Text ?? "", _ =>
                ""
            );
        var template = resource.Template
            ?? PublicModules.OfBicep(source)
            ?? _sources.Open(
                resource.Source is null ? _sources.Locate(source, _call.Template.Path!) : Beside(source),
                Evaluation
            );
        if (template is null)
        {
            if (getProperty("template")["resources"].Data is not System.Collections.ICollection { Count: 0 })
            {
                var displayName = PublicModules.Shown(source == "" ? Symbols.Shown(getProperty("name").Text) : source);
                Evaluation.AddGap(resource.At, $"the module '{displayName}' is not in the scanned files", deploys: true);
            }

            return null;
        }

        if (IsInside(template))
        {
            Evaluation.AddGap(resource.At, "a module calls itself", GapKind.Error);
            return null;
        }

        return template;
    }

    private bool IsInside(ArmTemplate template) =>
        ReferenceEquals(_call.Template, template) || _call.Caller?.IsInside(template) == true;
}
