using Spof.Manifests.Clouds.Modules;
using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.Arm;

/// <summary>Describes how a template is deployed.</summary>
/// <param name="Template">The template to deploy.</param>
/// <param name="Inputs">The parameter values by name.</param>
/// <param name="ResourceGroupName">The name of the target resource group.</param>
internal sealed record ArmModuleCall(ArmTemplate Template, Value Inputs, Value ResourceGroupName)
{
    /// <summary>Gets the evaluator of the template that calls this one, or null for the root template.</summary>
    public ArmModuleEvaluator? Caller { get; init; }

    public SourcePosition? At { get; init; }

    /// <summary>Gets the reason why it is unknown whether the module is deployed, or null if it certainly is.</summary>
    public UnknownValueInfo? ExistenceUncertainty { get; init; }

    /// <summary>Gets the caller's loop variables if this nested template uses the outer evaluation scope; else null.</summary>
    public BindingScope? OuterScope { get; init; }

    /// <summary>Gets the values that a Bicep parameter file inherits through <c>extends</c>; null for a template.</summary>
    public Value? Base { get; init; }

    /// <summary>Gets the resource that stands for the module if its template is not available; otherwise, null.</summary>
    public CloudResource? InferredResource { get; init; }
}

/// <summary>Evaluates one deployment of a Bicep or ARM JSON template.</summary>
internal sealed class ArmModuleEvaluator : ExpressionEvaluator
{
    private const int BudgetStepsPerDeclaration = 10;
    private const int BudgetStepsPerInstance = 50;
    private static readonly Value AzurePublicCloudEnvironment = Value.CreateMap(
        ("name", "AzureCloud"),
        ("authentication", Value.CreateMap(("loginEndpoint", "https://login.microsoftonline.com/"))),
        (
            "suffixes",
            Value.CreateMap(
                ("sqlServerHostname", ".database.windows.net"),
                ("storage", "core.windows.net"),
                ("keyvaultDns", ".vault.azure.net")
            )
        )
    );

    private readonly CloudDeployment _deployment;
    private readonly ArmSources _sources;
    private readonly ArmModuleCall _call;
    private readonly ArmFunctions _functions;
    private readonly LazyObject _resources;
    private readonly LazyObject _variables;
    private readonly List<(
        ArmResourceDeclaration Resource,
        BindingScope? Scope,
        LazyObject Handle,
        UnknownValueInfo? Existence
    )> _instances = [];

    public ArmModuleEvaluator(CloudDeployment deployment, ArmSources sources, ArmModuleCall call)
        : base(deployment.Evaluation)
    {
        var template = call.Template;
        var nameComparer = ArmSources.IsBicep(template.Path ?? ".bicep") ? null : StringComparer.OrdinalIgnoreCase;
        (_deployment, _sources, _call, _functions) = (deployment, sources, call, new(Context));
        Parameters = new(Context, nameComparer);
        _variables = new(Context, nameComparer);
        _resources = new(Context);
        Outputs = new(Context, StringComparer.OrdinalIgnoreCase);
        var declarationCount =
            template.Parameters.Count + template.Variables.Count + template.Resources.Count + template.Outputs.Count;
        Context.Budget.Spend(BudgetStepsPerDeclaration * (1 + declarationCount));
        template.Errors.ForEach(error => Context.AddGap(error.Position, error.Message, GapKind.Error));
        template.Parameters.ForEach(DeclareParameter);
        foreach (var (name, variable) in template.Variables)
        {
            _variables.DeclareMember(name, variable.At, () => EvaluateProperty(variable, scope: null));
        }

        template.Imports.ForEach(import =>
            _variables.DeclareMember(import.Alias, at: null, () => ResolveImport(import.File, import.Name))
        );
        foreach (var (name, output) in template.Outputs)
        {
            Outputs.DeclareMember(name, output.At, () => ResolveOutput(name, output));
        }

        template.Resources.ForEach(resource =>
            _resources.DeclareMember(resource.SymbolicName, resource.At, () => ExpandResource(resource))
        );
        if (call.OuterScope is not null)
        {
            (Parameters, _variables) = (call.Caller!.Parameters, call.Caller._variables);
        }

        if (template.Path is null)
        {
            Outputs.FallbackResolver = GetPublicModuleOutput;
        }
    }

    public LazyObject Parameters { get; }

    public LazyObject Outputs { get; }

    private ILookup<string, ArmTypePart> TypeParts =>
        field ??= _call
            .Template.Imports.Select(import => import.File)
            .Distinct()
            .SelectMany(file => _sources.OpenTemplate(ResolveRelativePath(file), Context)?.TypeParts ?? [])
            .Concat(_call.Template.TypeParts)
            .ToLookup(part => part.Owner);

    private string SubscriptionResourceId =>
        "/subscriptions/" + CreateDeploymentTimeUnknown("subscription().subscriptionId").Text;

    /// <summary>Adds the resources of this template and of its modules to the deployment.</summary>
    public void DeclareResources()
    {
        if (_call.InferredResource is { } inferred)
        {
            _deployment.AddResource(inferred);
        }

        // Reading a resource expands it, which fills _instances.
        _call.Template.Resources.ForEach(resource => _ = _resources[resource.SymbolicName]);
        foreach (var (resource, scope, handle, existence) in _instances)
        {
            if (resource.IsModule)
            {
                Context.RunIsolated(resource.At, () => (handle["module"]!.Data as ArmModuleEvaluator)?.DeclareResources());
            }
            else if (resource.IsExisting)
            {
                Context.RunIsolated(resource.At, () =>
                    _deployment.References.Add(new(GetResourceKey(handle), resource.Type, handle["name"]!.Text ?? ""))
                );
            }
            else
            {
                Context.RunIsolated(resource.At, () => DeclareResource(resource, scope, handle, existence));
            }
        }
    }

    /// <summary>Resolves a name. The model of a public module can use its inputs without declaring them as parameters.</summary>
    protected override Value? ResolveName(string name) =>
        Parameters[name]
        ?? _variables[name]
        ?? (name == "base" ? _call.Base : null)
        ?? _resources[name]
        ?? _resources[
            _resources.MemberNames.FirstOrDefault(nested => nested.EndsWith("::" + name, StringComparison.Ordinal)) ?? ""
        ]
        ?? (_call.Template.Path is null ? FindMember(_call.Inputs, name) ?? Value.Null : null);

    protected override double Divide(double dividend, double divisor) => Math.Truncate(dividend / divisor);

    protected override Value EvaluateProperty(ObjectPropertySyntax property, BindingScope? scope) =>
        Context.EvaluateOrUnknown(property.At ?? _call.At, () => base.EvaluateProperty(property, scope));

    protected override Value? FindMember(Value target, Value key) =>
        base.FindMember(target, key)
        ?? target.Entries.FirstOrDefault(e => e.Key.Equals(key.Text, StringComparison.OrdinalIgnoreCase)).Value;

    protected override Value InvokeFunction(CallExpression call, BindingScope? scope)
    {
        Value[] arguments = [.. call.Arguments.Select(a => Evaluate(a, scope))];
        var name = call.Name.ToLowerInvariant();
        if (IsUserDefinedFunction(call.Name))
        {
            return ArmFunctions.InvokeLambda(_variables[call.Name]!, arguments);
        }

        return (name, arguments) switch
        {
            ("parameters", [var key]) => scope?.Find("parameter " + key.Text)
                ?? FindMember(new(Parameters), key)
                ?? throw ValueOperations.CreateTypeError("a declared parameter"),
            ("variables", [var key]) => FindMember(new(_variables), key)
                ?? throw ValueOperations.CreateTypeError("a declared variable"),
            ("copyindex", _) => EvaluateCopyIndex(arguments, scope),
            (".getsecret", [var vault, var secret, ..]) => CreateSecretReference(FindMember(vault, "id") ?? vault, secret),
            (['.', ..], [var target, .. var rest]) => InvokeMethod(target, call.Name[1..], rest),
            ("reference" or "references" or "resourceinfo" or ['l', 'i', 's', 't', ..], [var target, ..]) => EvaluateReference(
                name,
                target,
                arguments is [_, _, { Text: "full" or "Full" }]
            ),
            ("resourceid" or "subscriptionresourceid" or "extensionresourceid" or "tenantresourceid", _) => EvaluateResourceId(
                name,
                arguments
            ),
            ("resourcegroup", _) => CreateResourceGroupObject(arguments.LastOrDefault(_call.ResourceGroupName)),
            ("subscription", _) => CreatePartiallyKnownObject(
                name,
                ("id", Symbols.InferUnknownFromPlaceholders(SubscriptionResourceId)),
                ("subscriptionId", CreateDeploymentTimeUnknown("subscription().subscriptionId"))
            ),
            ("environment", _) => CreateEnvironmentObject(name),
            ("pickzones", [_, _, var region, .. var rest]) => PickZones(region, rest),
            ("readenvironmentvariable", [var variable, .. var defaults]) => _deployment.ReadEnvironmentVariable(
                variable,
                defaults.FirstOrDefault()
            ),
            ("moduledefault", [var input]) => Symbols.GetOrCreateUnknown(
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
    public static Value UnwrapJsonParameters(Value parameters, SymbolicValueTable symbols)
    {
        return Value
            .CreateMap(parameters.Entries.Select(e => (e.Key, UnwrapParameter(e.Value))))
            .WithUnknownReason(parameters.Unknown);

        Value UnwrapParameter(Value parameter)
        {
            if (parameter.IsOpaque)
            {
                return parameter;
            }

            return parameter["reference"] is { Map: not null } secret
                ? symbols.GetResourceAttribute(GetSecretResourceKey(secret["keyVault"]["id"], secret["secretName"]), "value")
                : parameter["value"];
        }
    }

    private static Value PickZones(Value region, Value[] optionalArguments)
    {
        var requestedCount = optionalArguments is [{ Data: 2L or 3L } requested, ..] ? requested.AsInt32 : 1;
        var count = Catalog.ResourceCatalog.HasZones(region) ? requestedCount : 0;
        var offset = optionalArguments is [_, { Data: 1L or 2L } skipped] ? skipped.AsInt32 : 0;
        return Value.CreateList(Enumerable.Range(1 + offset, count).Select(zone => $"{zone}"));
    }

    private static string GetSecretResourceKey(Value vault, Value name) =>
        AzureResourceIds.GetKey($"{vault.Text}/secrets/{name.Text}") ?? "";

    private static string GetResourceKey(LazyObject handle) =>
        AzureResourceIds.GetKey(handle["id"]!.AsString) ?? handle["id"]!.AsString;

    private Value CreateSecretReference(Value vault, Value name) =>
        Symbols.GetResourceAttribute(GetSecretResourceKey(vault, name), "value");

    private bool IsUserDefinedFunction(string name) =>
        _call.Template.Variables.GetValueOrDefault(name)?.Value is LambdaExpression
        || _call.Template.Imports.Exists(import => import.Alias == name);

    private string? ResolveRelativePath(string path) =>
        Context.Files.Resolve(RepositoryPath.GetFolder(_call.Template.Path ?? ""), path);

    private Value CreateDeploymentTimeUnknown(string expression) =>
        Symbols.GetOrCreateUnknown(expression, $"'{expression}' is chosen at deployment time");

    private Value CreatePartiallyKnownObject(string function, params (string, Value)[] known) =>
        Value.CreateMap(known).WithUnknownReason(CreateDeploymentTimeUnknown(function + "()").Unknown);

    private Value CreateResourceGroupObject(Value name) =>
        CreatePartiallyKnownObject(
            "resourceGroup",
            ("name", name),
            ("id", Symbols.InferUnknownFromPlaceholders($"{SubscriptionResourceId}/resourceGroups/{name.Text}")),
            ("location", Symbols.GetUnknownMember(CreateDeploymentTimeUnknown("resourceGroup().location"), name.Text))
        );

    private Value CreateEnvironmentObject(string function)
    {
        var properties = AzurePublicCloudEnvironment.Entries.Select(e =>
            (e.Key, e.Value.IsObject ? e.Value.WithUnknownReason(CreateDeploymentTimeUnknown(function).Unknown) : e.Value)
        );
        return CreatePartiallyKnownObject(function, [.. properties]);
    }

    private Value InvokeMethod(Value target, string name, Value[] arguments)
    {
        var member = FindMember(target, name);
        return member?.Data is Delegate ? ArmFunctions.InvokeLambda(member, arguments) : member ?? Value.Null;
    }

    private Value LoadTextContent(Value path) =>
        Context.OpenFile(ResolveRelativePath(path.AsString)) is { } file
            ? new(file.Text, file.Start)
            : throw ValueOperations.CreateTypeError("a scanned file");

    private Value LoadStructuredContent(Value path, Value? jsonPath)
    {
        var document = _deployment.ReadDocument(ResolveRelativePath(path.AsString) ?? "");
        return Context
            .Budget.SpendOnTraversal(YamlValueConverter.Default.ToValue(document))
            .Find(jsonPath?.AsString.TrimStart('$') ?? "");
    }

    /// <summary>Returns an undeclared output of a public module's model as an attribute of its <c>main</c> resource.</summary>
    private Value GetPublicModuleOutput(string name)
    {
        if (_call.InferredResource is { } inferred)
        {
            return Symbols.GetResourceAttribute(inferred.Key, name);
        }

        if (_resources["main"] is not { } main)
        {
            return Symbols.GetOrCreateUnknown(
                $"{_call.At} {name}",
                "it is an output of a module that is not in the scanned files"
            );
        }

        return FindMember(main, name == "resourceId" ? "id" : name)!;
    }

    private void DeclareResource(
        ArmResourceDeclaration resource,
        BindingScope? scope,
        LazyObject handle,
        UnknownValueInfo? existenceUncertainty
    )
    {
        var (key, name) = (GetResourceKey(handle), handle["fullName"]!.AsString);
        var properties = resource.Body.Properties.Where(p =>
            p.Key is not LiteralExpression { Value.Data: "dependsOn" or "parent" }
        );
        var body = Evaluate(new ObjectExpression([.. properties]), scope);
        body.Entries["name"] = Symbols.InferUnknownFromPlaceholders(new(RepositoryPath.GetFileName(name), body["name"].At));
        body.Entries["parent"] = AzureResourceIds.GetParentKey(key);
        body.Entries["apiVersion"] = body["apiVersion"].DefaultIfNull(resource.ApiVersion);
        body.Entries["scope"] = body["scope"].IsObject ? FindMember(body["scope"], "id") ?? Value.Null : body["scope"];
        var unknownInName = Symbols
            .FindSymbols(body["name"].Text)
            .FirstOrDefault(s => s is { Label.Length: > 0, ResourceKey: null });
        var label = unknownInName?.Label ?? RepositoryPath.GetFileName(resource.Type);
        _deployment.AddResource(
            new(key, $"arm:{resource.Type}/{name}", resource.Type, label, resource.At ?? _call.At!, body)
            {
                ExistenceUncertainty = existenceUncertainty,
                IsLabelParameter = unknownInName is not null,
                SymbolicName = resource.SymbolicName.Split("::")[^1] is [>= 'A', ..] symbol ? symbol : null,
                ResourceGroup = _call.ResourceGroupName.Text,
                GetModuleCalls = GetModuleCalls,
            }
        );
    }

    private IEnumerable<(string? Module, SourcePosition At)> GetModuleCalls() =>
        _call is { Caller: { } caller, At: { } at } ? caller.GetModuleCalls().Prepend((_call.Template.Path, at)) : [];

    private Value EvaluateResourceId(string function, Value[] arguments)
    {
        var typeIndex = Array.FindIndex(arguments, a => a.Text?.Split('/') is [var provider, _, ..] && provider.Contains('.'));
        var scope = function switch
        {
            "resourceid" => CreateResourceGroupObject(typeIndex > 0 ? arguments[typeIndex - 1] : _call.ResourceGroupName)[
                "id"
            ].AsString,
            "extensionresourceid" when typeIndex > 0 => arguments[0].AsString,
            _ => SubscriptionResourceId,
        };
        if (typeIndex < 0)
        {
            return CreateDeploymentTimeUnknown("resourceId()");
        }

        var type = arguments[typeIndex].AsString.TrimEnd('/');
        var name = Context.Join("/", arguments[(typeIndex + 1)..]).AsString;
        var id = AzureResourceIds.CreateId(scope, type, name);
        _deployment.References.Add(new(AzureResourceIds.GetKey(id)!, type, RepositoryPath.GetFileName(name)));
        return Symbols.InferUnknownFromPlaceholders(id);
    }

    private Value EvaluateCopyIndex(Value[] arguments, BindingScope? scope)
    {
        var name = Array.Find(arguments, a => a is { Data: string, Unknown: null });
        var index = scope?.Find(ArmJsonParser.CopyIndexVariablePrefix + name?.AsString.ToLowerInvariant())
            ?? throw ValueOperations.CreateTypeError("a loop");
        var offset = arguments.ElementAtOrDefault(name is null ? 0 : 1);
        return offset is null
            ? index
            : Evaluate(new CallExpression("+", new LiteralExpression(index), new LiteralExpression(offset)), null);
    }

    /// <summary>Evaluates <c>reference()</c> and related functions for a resource's symbolic name, ID or name.</summary>
    private Value EvaluateReference(string function, Value target, bool isFull)
    {
        var key = AzureResourceIds.GetKey(target.AsString);
        if (FindResourceHandle(target.AsString, key) is not { } found)
        {
            return Symbols.GetResourceAttribute(key ?? target.AsString, "properties");
        }

        return found.IsList ? found with { Data = found.Items.ConvertAll(GetRuntimeState) } : GetRuntimeState(found);

        Value GetRuntimeState(Value handle)
        {
            if (function == "resourceinfo" || isFull)
            {
                return handle;
            }

            return FindMember(handle, function == "listoutputswithsecurevalues" ? "outputs" : "properties") ?? Value.Null;
        }
    }

    /// <summary>Finds a resource of this template by <c>symbol</c>, <c>symbol[index]</c> or name, or a module by ID.</summary>
    private Value? FindResourceHandle(string target, string? key)
    {
        var symbolAndIndex = target.Split('[', ']');
        if (_resources[symbolAndIndex[0]] is { } bySymbol)
        {
            return symbolAndIndex.Length > 1
                ? FindMember(bySymbol, Symbols.InferUnknownFromPlaceholders(symbolAndIndex[1]))
                : bySymbol;
        }

        var name = RepositoryPath.GetFileName(target);
        var candidates = _call.Template.Resources.Where(r =>
            key is null || (r.IsModule && key.StartsWith(r.Type, StringComparison.OrdinalIgnoreCase))
        );
        return candidates
            .SelectMany(r => ValueOperations.Flatten(_resources[r.SymbolicName]!).Items)
            .FirstOrDefault(handle => name.Equals(FindMember(handle, "name")?.Text, StringComparison.OrdinalIgnoreCase));
    }

    private void DeclareParameter(ArmParameterDeclaration parameter)
    {
        var secure = new SecureParts(parameter.TypeName, TypeParts);
        Parameters.DeclareMember(parameter.Name, parameter.At, () => ResolveParameter(parameter, secure));
        if (secure.IsWholeValue)
        {
            Context.DeclaredSecrets?.AddInput(
                parameter.Name,
                () => parameter.Default is null ? null : Evaluate(parameter.Default, null),
                () => FindMember(_call.Inputs, parameter.Name)
            );
        }
        else if (!secure.IsEmpty)
        {
            // Reading the parameter masks its secure properties, which adds them.
            Context.DeclaredSecrets?.Add(() =>
            {
                _ = Parameters[parameter.Name];
                return null;
            });
        }
    }

    private Value ResolveParameter(ArmParameterDeclaration parameter, SecureParts secure)
    {
        var value = FindMember(_call.Inputs, parameter.Name) is { IsNull: false } input ? input : GetDefaultValue(parameter);
        Func<Value, Value> mask = _call.Caller is null ? Context.Secrets.Mask : Context.Secrets.MaskModuleValue;
        return secure.IsEmpty ? value : secure.Mask(Context.Budget.SpendOnTraversal(value), mask);
    }

    private Value ResolveOutput(string name, ObjectPropertySyntax output)
    {
        var value = EvaluateProperty(output, _call.OuterScope);
        return _call.Template.SecureOutputs.Contains(name) ? Context.Secrets.MaskModuleValue(value) : value;
    }

    private Value GetDefaultValue(ArmParameterDeclaration parameter)
    {
        var isRootTemplate = _call.Caller is null && _call.Template.Path == _deployment.Root.Path;
        if (parameter.Default is null)
        {
            return isRootTemplate
                ? _deployment.ResolveMissingInput("the parameter", parameter.Name, parameter.At)
                : Context.CreateMissingInput("the parameter", parameter.Name, parameter.At);
        }

        var value = Evaluate(parameter.Default, null);
        return isRootTemplate ? _deployment.ResolveDefaultValue(parameter.Name, value) : value;
    }

    private Value ResolveImport(string file, string? name)
    {
        var template = _sources.OpenTemplate(ResolveRelativePath(file), Context)
            ?? throw ValueOperations.CreateTypeError("a scanned file");
        var exported = new ArmModuleEvaluator(_deployment, _sources, _call with { Template = template })._variables;
        return name is null ? new(exported) : exported[name] ?? throw ValueOperations.CreateTypeError("an exported name");
    }

    /// <summary>
    /// Returns the instance of a resource, or the list of instances of its loop. A loop of unknown length yields one instance.
    /// </summary>
    private Value ExpandResource(ArmResourceDeclaration resource)
    {
        var instances = new List<Value>();
        UnknownValueInfo? uncertainty = null;
        Context.RunIsolated(resource.At ?? _call.At, () =>
        {
            var parents = resource.Parent is null
                ? [Value.Null]
                : ValueOperations.Flatten(_resources[resource.Parent.SymbolicName]!).Items;
            foreach (var parent in parents)
            {
                var outerScope = (parent.Data as LazyObject)?["loop"]!.Data as BindingScope ?? _call.OuterScope;
                var source = resource.Loop is null ? Value.CreateList([Value.Null]) : Evaluate(resource.Loop.Source, outerScope);
                if (uncertainty is null && source.Items.Count > CloudDeployment.MaxInstanceCount)
                {
                    throw ValueOperations.CreateTypeError($"a count from 0 to {CloudDeployment.MaxInstanceCount}");
                }

                uncertainty ??= source.Unknown;
                foreach (var (key, item) in EnumerateLoopItems(source))
                {
                    var scope = new BindingScope(resource.Loop?.ItemName, item, new(resource.Loop?.KeyName, key, outerScope));
                    instances.Add(CreateInstance(resource, parent, scope, uncertainty));
                }
            }
        });
        return resource.Loop is null && instances is [var only]
            ? only
            : Value.CreateList(instances).WithUnknownReason(uncertainty);
    }

    /// <summary>
    /// Creates the handle through which expressions refer to an instance, and registers the instance if deployed.
    /// </summary>
    private Value CreateInstance(
        ArmResourceDeclaration resource,
        Value enclosingInstance,
        BindingScope scope,
        UnknownValueInfo? existenceUncertainty
    )
    {
        Context.Budget.Spend(BudgetStepsPerInstance);
        var condition = resource.Condition is null ? true : Evaluate(resource.Condition, scope);
        existenceUncertainty ??= condition.Unknown ?? _call.ExistenceUncertainty;
        var handle = CreateHandle(resource, enclosingInstance, scope);
        if (condition.AsBoolean != false)
        {
            _instances.Add((resource, scope, handle, existenceUncertainty));

            if (resource.IsModule)
            {
                DeclareModuleMembers(handle, resource, scope, existenceUncertainty);
            }
        }

        return new(handle, resource.At);
    }

    private LazyObject CreateHandle(ArmResourceDeclaration resource, Value enclosingInstance, BindingScope scope)
    {
        var handle = new LazyObject(Context);
        handle
            .DeclareMember("type", null, () => resource.Type)
            .DeclareMember("loop", null, () => new(scope))
            .DeclareMember("name", resource.At, () =>
                EvaluateBodyProperty(resource, "name", scope).DefaultIfNull(resource.SymbolicName)
            )
            .DeclareMember("fullName", resource.At, GetFullName)
            .DeclareMember("id", resource.At, GetId);
        handle.FallbackResolver = name =>
            resource.IsModule ? Value.Null : Symbols.GetResourceAttribute(GetResourceKey(handle), name);
        return handle;

        Value GetFullName()
        {
            var parent = resource.IsRelative ? enclosingInstance : EvaluateBodyProperty(resource, "parent", scope);
            return FindMember(parent, "fullName") is { } parentName
                ? Symbols.InferUnknownFromPlaceholders($"{parentName.Text}/{handle["name"]!.Text}")
                : handle["name"]!;
        }

        Value GetId()
        {
            var groupId = CreateResourceGroupObject(GetResourceGroupName(resource, scope))["id"].AsString;
            return Symbols.InferUnknownFromPlaceholders(
                AzureResourceIds.CreateId(groupId, resource.Type, handle["fullName"]!.AsString)
            );
        }
    }

    /// <summary>
    /// Adds a module's outputs to its handle: <c>outputs.x</c> for Bicep and <c>properties.outputs.x.value</c> for JSON.
    /// </summary>
    private void DeclareModuleMembers(
        LazyObject handle,
        ArmResourceDeclaration resource,
        BindingScope scope,
        UnknownValueInfo? existenceUncertainty
    )
    {
        var wrappedOutputs = new LazyObject(Context)
        {
            FallbackResolver = name => Value.CreateMap(("value", FindMember(handle["outputs"]!, name) ?? Value.Null)),
        };
        handle.DeclareMember("module", resource.At, () => new(CreateChildModule(resource, scope, existenceUncertainty)));
        handle.DeclareMember("outputs", at: null, GetOutputs);
        handle.DeclareMember("properties", at: null, () => Value.CreateMap(("outputs", new(wrappedOutputs))));

        Value GetOutputs() => handle["module"]!.Data is ArmModuleEvaluator module ? new(module.Outputs) : handle["module"]!;
    }

    /// <summary>Evaluates a top-level property of a resource. For a module, also looks under <c>properties</c>.</summary>
    private Value EvaluateBodyProperty(ArmResourceDeclaration resource, string key, BindingScope scope)
    {
        var property = resource.Body[key];
        if (property is null && resource.IsModule)
        {
            property = (resource.Body["properties"]?.Value as ObjectExpression)?[key];
        }

        return property is null ? Value.Null : EvaluateProperty(property, scope);
    }

    private Value GetResourceGroupName(ArmResourceDeclaration resource, BindingScope scope)
    {
        var explicitGroup = EvaluateBodyProperty(resource, "resourceGroup", scope);
        if (
            (resource.IsModule || resource.IsExisting)
            && EvaluateBodyProperty(resource, "scope", scope) is { IsObject: true } target
        )
        {
            return explicitGroup.DefaultIfNull(FindMember(target, "name") ?? _call.ResourceGroupName);
        }

        return explicitGroup.DefaultIfNull(_call.ResourceGroupName);
    }

    private ArmModuleEvaluator CreateChildModule(
        ArmResourceDeclaration resource,
        BindingScope scope,
        UnknownValueInfo? existenceUncertainty
    )
    {
        var resourceGroupName = GetResourceGroupName(resource, scope);
        var source = GetModuleSource(resource, GetProperty);
        var template = LoadModuleTemplate(resource, source);
        var usesOuterScope =
            resource.NestedTemplate is not null
            && GetProperty("expressionEvaluationOptions")["scope"].Text?.ToLowerInvariant() != "inner"
            && resource.SymbolicName.StartsWith('#'); // ArmJsonParser names a resource "#n" if it has no symbolic name.
        var inputs = resource.ModuleSource is null
            ? UnwrapJsonParameters(GetProperty("parameters"), Symbols)
            : GetProperty("params");
        var inferred =
            template is null && !HasEmptyInlineTemplate() ? InferModule(resource, source, inputs, GetProperty("name")) : null;
        var call = new ArmModuleCall(template ?? new(null), inputs, resourceGroupName)
        {
            Caller = this,
            At = resource.At,
            ExistenceUncertainty = existenceUncertainty,
            OuterScope = usesOuterScope ? scope : null,
            InferredResource = inferred is null
                ? null
                : inferred with
                {
                    ExistenceUncertainty = existenceUncertainty,
                    ResourceGroup = resourceGroupName.Text,
                },
        };
        return new(_deployment, _sources, call);

        Value GetProperty(string key) => EvaluateBodyProperty(resource, key, scope);

        bool HasEmptyInlineTemplate() => GetProperty("template")["resources"].Data is System.Collections.ICollection { Count: 0 };
    }

    /// <summary>Returns the path or address of a module or linked template, without the parts that are unknown.</summary>
    private string GetModuleSource(ArmResourceDeclaration resource, Func<string, Value> getProperty)
    {
        if (resource.ModuleSource is { } source)
        {
            return source;
        }

        var link = getProperty("templateLink");
        return Symbols.ReplacePlaceholders(link["relativePath"].DefaultIfNull(link["uri"]).Text ?? "", _ => "");
    }

    /// <summary>Returns a module's template, or null if it is unavailable. A recursive call is a gap and deploys nothing.</summary>
    private ArmTemplate? LoadModuleTemplate(ArmResourceDeclaration resource, string source)
    {
        var template = resource.NestedTemplate
            ?? PublicModuleCatalog.FindBicepModule(source)
            ?? _sources.OpenTemplate(
                resource.ModuleSource is null
                    ? _sources.FindTemplatePath(source, _call.Template.Path!)
                    : ResolveRelativePath(source),
                Context
            );
        if (template is null || !IsInCallChain(template))
        {
            return template;
        }

        Context.AddGap(resource.At, "a module calls itself", GapKind.Error);
        return new(null);
    }

    /// <summary>Reports a module that is not available. Returns the resource that its call shows, or null.</summary>
    private CloudResource? InferModule(ArmResourceDeclaration resource, string address, Value inputs, Value name)
    {
        var source = new ModuleSource(address == "" ? Symbols.GetDisplayName(name.Text) : address);
        var at = resource.At ?? _call.At ?? Context.StartPosition;
        var module = new MissingModule(source, inputs, at);
        module.Report(Context, FetchCommands.ForLinkedTemplate(address));
        if (!module.IsInferred)
        {
            return null;
        }

        // Modules in different templates can have the same deployment name, so the key includes the position of the call.
        var deploymentName = name.Text ?? resource.SymbolicName;
        var label = resource.SymbolicName.StartsWith('#') ? source.Subject.Replace('_', '-') : resource.SymbolicName;
        return module.CreateResource(
            $"{_deployment.Root.Path} {_call.At} {at} {deploymentName}",
            $"arm:{resource.Type}/{deploymentName}",
            label
        );
    }

    private bool IsInCallChain(ArmTemplate template) =>
        ReferenceEquals(_call.Template, template) || _call.Caller?.IsInCallChain(template) == true;
}
