using Spof.Manifests.Clouds.Modules;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;
using Spof.Shared;

namespace Spof.Manifests.Clouds.Terraform;

/// <summary>Describes a call of a Terraform module.</summary>
/// <param name="ModuleBody">The blocks of all files of the module.</param>
/// <param name="Folder">
/// The folder of the module, or null for a remote module. Its source is not downloaded; a simplified model from a catalog describes
/// its main resources instead.
/// </param>
/// <param name="Inputs">The arguments of the call.</param>
internal sealed record TerraformModuleCall(HclBlock ModuleBody, string? Folder, LazyObject Inputs)
{
    public TerraformModuleEvaluator? Caller { get; init; }

    public HclBlock? CallBlock { get; init; }

    /// <summary>Gets the prefix of the module's resource addresses, such as <c>module.db.</c>.</summary>
    public string AddressPrefix { get; init; } = "";

    /// <summary>Gets the reason why it is unknown whether this module instance is deployed, or null if it certainly is.</summary>
    public UnknownValueInfo? ExistenceUncertainty { get; init; }
}

/// <summary>Evaluates one instance of a Terraform module lazily, so that modules can use each other's outputs.</summary>
internal class TerraformModuleEvaluator : ExpressionEvaluator
{
    private const int BudgetStepsPerTopLevelBlock = 10;
    private const int BudgetStepsPerBlockMember = 5;
    private static readonly string[] GenericResourceNames = ["this", "main", "default", "example", "primary"];
    private static readonly string[] IdentifyingArgumentNames =
    [
        "name",
        "db_instance_identifier",
        "cluster_identifier",
        "cluster_name",
        "replication_group_id",
        "bucket",
    ];
    private static readonly string[] MetaArgumentNames =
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
    private readonly TerraformModuleCall _call;
    private readonly TerraformFunctions _functions;

    /// <summary>The objects that references start with, such as <c>var</c>, <c>local</c> and each resource type.</summary>
    private readonly Dictionary<string, LazyObject> _namespaces = [];
    private readonly List<TerraformModuleEvaluator> _children = [];
    private readonly HashSet<object?> _typedCollections = [];

    public TerraformModuleEvaluator(CloudDeployment deployment, TerraformSources sources, TerraformModuleCall call)
        : base(deployment.Evaluation)
    {
        (_deployment, _sources, _call, _functions) = (deployment, sources, call, new(Context));
        Context.Budget.Spend(BudgetStepsPerTopLevelBlock * (call.ModuleBody.Blocks.Count + 1));
        call.ModuleBody.Blocks.ForEach(RegisterBlock);
        if (call.Folder is null)
        {
            // The model of a remote module does not have to declare every variable and output.
            GetNamespace("var").FallbackResolver = name => call.Inputs[name] ?? Value.Null;
            Outputs.FallbackResolver = GetModeledOutput;
        }
    }

    public LazyObject Outputs => GetNamespace("output");

    /// <summary>Adds the resources of this module and of its child modules to the deployment.</summary>
    public void DeclareResources()
    {
        foreach (var block in _call.ModuleBody.Blocks.Where(MustBeEvaluated))
        {
            // Reading the lazy member creates the block's instances.
            _ = GetNamespace(GetNamespaceName(block))[block.Name];
        }

        _children.ForEach(child => Context.RunIsolated(child._call.CallBlock!.At, child.DeclareResources));
    }

    protected override Value? ResolveName(string name) =>
        name switch
        {
            "path" => Value.CreateMap(
                ("module", "/" + _call.Folder),
                ("root", "/" + _deployment.Root.Name),
                ("cwd", "/" + _deployment.Root.Name)
            ),
            "terraform" or "tofu" => Value.CreateMap(("workspace", GetWorkspace())),
            _ => _namespaces.TryGetValue(name, out var members) ? new(members) : null,
        };

    /// <summary>
    /// Compares two values. A variable of a list, set or map type never equals <c>[]</c> or <c>{}</c>, which are a tuple and an
    /// object (Terraform 1.15.5, OpenTofu 1.11.5).
    /// </summary>
    protected override bool AreEqual(Value one, Value other)
    {
        if (!one.HasSameData(other))
        {
            return false;
        }

        var isEmptyCollection = one.Data is System.Collections.ICollection { Count: 0 };
        return !isEmptyCollection || _typedCollections.Contains(one.Data) == _typedCollections.Contains(other.Data);
    }

    protected override Value InvokeFunction(CallExpression call, BindingScope? scope)
    {
        if (call.Name is "try" or "can")
        {
            return EvaluateTryOrCan(call, scope);
        }

        var arguments = EvaluateAll(call.Arguments, scope);
        return (call.Name, arguments.Items) switch
        {
            ("lookup", [var map, var key, .. var defaults]) => EvaluateLookup(map, key, defaults),
            ("file", [var path]) => ReadFileContent(path),
            ("filebase64", [var path]) => _functions.Invoke("base64encode", [ReadFileContent(path)]),
            ("fileexists", [{ Unknown: null } path]) => Context.Files.Contains(ResolvePath(path) ?? ""),
            ("fileset", [{ Unknown: null } path, { Unknown: null } pattern]) when ResolvePath(path) is { } folder =>
                EvaluateFileSet(folder, pattern),
            ("templatefile", [var path, var variables]) => RenderTemplate(ReadFileContent(path), variables),
            ("templatestring", [var template, var variables]) => RenderTemplate(template, variables),
            _ => InvokePureFunction(call.Name, arguments),
        };
    }

    /// <summary>Returns whether a block affects the deployment even if nothing refers to it.</summary>
    private static bool MustBeEvaluated(HclBlock block) =>
        block
            is { Type: "resource", Labels.Count: 2 }
                or { Type: "module" }
                or { Type: "data", Labels: ["terraform_remote_state", _] }
        || (block is { Type: "data", Labels: [var type, _] } && Catalog.ResourceCatalog.EntriesByType.ContainsKey(type));

    private static bool IsSecret(HclBlock variableOrOutput) =>
        variableOrOutput.GetConstantText("sensitive") == "true" || variableOrOutput.GetConstantText("ephemeral") == "true";

    /// <summary>Returns the part of a block's address before its name, such as <c>module</c> or <c>data.aws_region</c>.</summary>
    private static string GetNamespaceName(HclBlock block) =>
        block.Type switch
        {
            "module" => "module",
            "resource" => block.Labels[0],
            _ => $"{block.Type}.{block.Labels[0]}",
        };

    /// <summary>Returns <c>name.alias</c> for a provider reference. The alias of a default provider is empty.</summary>
    private static string? GetProviderKey(Expression? expression) =>
        expression switch
        {
            MemberAccessExpression { Target: VariableExpression provider, Key: LiteralExpression alias } =>
                $"{provider.Name}.{alias.Value.Text}",
            VariableExpression provider => provider.Name + ".",
            LiteralExpression provider => provider.Value.Text + ".",
            _ => null,
        };

    private static int ValidateInstanceCount(double count) =>
        count is >= 0 and <= CloudDeployment.MaxInstanceCount
            ? (int)count
            : throw ValueOperations.CreateTypeError($"a count from 0 to {CloudDeployment.MaxInstanceCount}");

    private static object? ConvertScalar(Value value, string typeName) =>
        typeName switch
        {
            "string" => value.AsString,
            "bool" => value.AsBoolean,
            _ => ValueOperations.FromNumber(value.AsNumber).Data,
        };

    private LazyObject GetNamespace(string name) => _namespaces.GetOrAdd(name, _ => new(Context));

    private string GetResourceKey(string address) => $"{_deployment.Root.Name} {_call.AddressPrefix}{address}";

    private Value? EvaluateAttribute(HclBlock? block, string name, BindingScope? scope = null) =>
        block?.Attributes.GetValueOrDefault(name) is { } attribute ? EvaluateProperty(attribute, scope) : null;

    private Value GetWorkspace() =>
        _sources.GetWorkspaceName(_deployment) is { } workspace
            ? workspace
            : Context.CreateMissingInput("the value", "terraform.workspace", null);

    /// <summary>
    /// Returns an output that the catalog model of a remote module does not declare. It is assumed to be an attribute of the
    /// module's first resource.
    /// </summary>
    private Value GetModeledOutput(string name)
    {
        if (_call.ModuleBody.GetBlocks("resource").FirstOrDefault() is not { } mainResource)
        {
            return Symbols.GetOrCreateUnknown(
                GetResourceKey(name),
                "it is an output of a module that is not in the scanned files"
            );
        }

        return Symbols.GetResourceAttribute(GetResourceKey(string.Join('.', mainResource.Labels)), name);
    }

    /// <summary>Declares the names that a top-level block defines, without evaluating them.</summary>
    private void RegisterBlock(HclBlock block)
    {
        switch (block)
        {
            case { Type: "variable" }:
                GetNamespace("var").DeclareMember(block.Name, block.At, () => ResolveVariable(block));
                if (IsSecret(block))
                {
                    Context.DeclaredSecrets?.AddInput(
                        block.Name,
                        () => EvaluateAttribute(block, "default"),
                        () => _call.Inputs[block.Name]
                    );
                }

                break;
            case { Type: "locals" }:
                foreach (var (localName, attribute) in block.Attributes)
                {
                    GetNamespace("local").DeclareMember(localName, attribute.At, () => EvaluateProperty(attribute, null));
                }

                break;
            case { Type: "output" }:
                Outputs.DeclareMember(block.Name, block.At ?? _call.CallBlock?.At, () => ResolveOutput(block));
                if (IsSecret(block))
                {
                    Context.DeclaredSecrets?.Add(() => Outputs[block.Name]);
                }

                break;
            case { Type: "provider" }:
                var providerKey = $"{block.Name}.{block.GetConstantText("alias")}";
                GetNamespace("provider")
                    .DeclareMember(providerKey, block.At, () => EvaluateAttribute(block, "region") ?? Value.Null);
                break;
            case { Type: "module" } or { Type: "resource", Labels.Count: 2 }:
                GetNamespace(GetNamespaceName(block)).DeclareMember(block.Name, block.At, () => ExpandInstances(block));
                break;
            case { Type: "data" or "ephemeral", Labels: [var type, var name] }:
                var blocksOfType = GetNamespace(GetNamespaceName(block))
                    .DeclareMember(name, block.At, () => ExpandInstances(block));
                GetNamespace(block.Type).DeclareMember(type, null, () => new(blocksOfType));
                break;
        }
    }

    private Value ResolveOutput(HclBlock output)
    {
        var value = EvaluateAttribute(output, "value") ?? Value.Null;
        return IsSecret(output) ? Context.Secrets.MaskModuleValue(value) : value;
    }

    /// <summary>Returns the value of an input variable, converted to its declared type.</summary>
    private Value ResolveVariable(HclBlock variable)
    {
        if (GetArgumentOrDefault(variable) is not { } value)
        {
            return _call.Caller is null
                ? _deployment.ResolveMissingInput("the variable", variable.Name, variable.At)
                : Context.CreateMissingInput("the variable", variable.Name, variable.At);
        }

        if (IsSecret(variable))
        {
            value = Context.Secrets.Mask(value);
        }

        return variable.Attributes.GetValueOrDefault("type")?.Value switch
        {
            null => value,
            CallExpression { Name: "list" or "set" or "map" } collectionType => MarkAsTypedCollection(
                ConvertToType(value, collectionType)
            ),
            var type => ConvertToType(value, type),
        };
    }

    private Value? GetArgumentOrDefault(HclBlock variable)
    {
        if (_call.Inputs[variable.Name] is { } argument && !(argument.IsNull && variable.GetConstantText("nullable") == "false"))
        {
            return argument;
        }

        var defaultValue = EvaluateAttribute(variable, "default");
        var isRootModule = _call.Caller is null;
        return defaultValue is not null && isRootModule
            ? _deployment.ResolveDefaultValue(variable.Name, defaultValue)
            : defaultValue;
    }

    /// <summary>Records that a value is a list, set or map rather than a tuple or object, and returns it.</summary>
    private Value MarkAsTypedCollection(Value collection)
    {
        _typedCollections.Add(collection.Data);
        return collection;
    }

    /// <summary>Converts a value to a type constraint and fills in the defaults of optional attributes.</summary>
    private Value ConvertToType(Value value, Expression type) =>
        Context.EvaluateWithDepthLimit(() =>
        {
            if (type is CallExpression { Name: "optional", Arguments: [var innerType, .. var defaults] })
            {
                return ConvertToType(
                    value.IsNull && defaults is [var defaultValue] ? Evaluate(defaultValue, null) : value,
                    innerType
                );
            }

            if (value.IsNull || value.IsOpaque || SymbolicValueTable.ContainsPlaceholder(value.Text) || value.Data is LazyObject)
            {
                return value;
            }

            return type switch
            {
                VariableExpression { Name: "string" or "number" or "bool" } scalar => value with
                {
                    Data = ConvertScalar(value, scalar.Name),
                },
                CallExpression { Name: "list", Arguments: [var itemType] } => value with
                {
                    Data = value.AsList.ConvertAll(v => ConvertToType(v, itemType)),
                },
                CallExpression { Name: "set", Arguments: [var itemType] } => value with
                {
                    Data = new ValueSet(Context.Budget.SpendOnTraversal(value).AsList.Select(v => ConvertToType(v, itemType))),
                },
                CallExpression { Name: "tuple", Arguments: [ListExpression itemTypes] } => value with
                {
                    Data = value.AsList.Zip(itemTypes.Items, ConvertToType).ToList(),
                },
                CallExpression { Name: "map", Arguments: [var itemType] } => value with
                {
                    Data = Value.CreateMap(value.AsMap.Select(e => (e.Key, ConvertToType(e.Value, itemType)))).Data,
                },
                CallExpression { Name: "object", Arguments: [ObjectExpression objectType] } => ConvertObject(value, objectType),
                _ => value,
            };
        });

    private Value ConvertObject(Value value, ObjectExpression objectType)
    {
        var attributes =
            from attribute in objectType.Properties
            let key = Evaluate(attribute.Key!, null)
            select (key.AsString, ConvertToType(FindMember(value, key) ?? Value.Null, attribute.Value));
        return Value.CreateMap(attributes) with { At = value.At };
    }

    /// <summary>
    /// Creates the instances of a resource, data source or module: a list for <c>count</c>, a map for <c>for_each</c>, or else a
    /// single one. If the number of instances is unknown, one instance stands for all those that may or may not exist.
    /// </summary>
    private Value ExpandInstances(HclBlock block)
    {
        Value? instances = null;
        Context.RunIsolated(block.At ?? _call.CallBlock?.At, () =>
        {
            if (EvaluateAttribute(block, "count") is { } count)
            {
                instances = ExpandCount(block, count);
            }
            else if (EvaluateAttribute(block, "for_each") is { } collection)
            {
                instances = ExpandForEach(block, collection);
            }
            else
            {
                var enabled = EvaluateAttribute(block.GetBlocks("lifecycle").FirstOrDefault(), "enabled") ?? true;
                instances =
                    enabled.AsBoolean == false ? Value.Null : CreateInstance(block, index: "", scope: null, enabled.Unknown);
            }
        });
        return instances ?? Symbols.GetOrCreateUnknown(GetResourceKey(block.Name), "it cannot be evaluated");
    }

    private Value ExpandCount(HclBlock block, Value count)
    {
        var minimum = count.Unknown is { } unknown
            ? unknown.PossibleValues.Select(o => o.AsNumber).DefaultIfEmpty().Min()
            : count.AsNumber;
        var certainCount = ValidateInstanceCount(minimum);
        var totalCount = count.Unknown is null ? certainCount : certainCount + 1;
        var instances = new List<Value>();
        for (var i = 0; i < totalCount; i++)
        {
            var scope = new BindingScope("count", Value.CreateMap(("index", i)));
            instances.Add(CreateInstance(block, $"[{i}]", scope, i < certainCount ? null : count.Unknown));
        }

        return Value.CreateList(instances).WithUnknownReason(count.Unknown);
    }

    private Value ExpandForEach(HclBlock block, Value collection)
    {
        var entries = EnumerateLoopItems(collection).ToList();
        ValidateInstanceCount(entries.Count);
        var instances = new List<(string Key, Value Instance)>();
        foreach (var (key, item) in entries)
        {
            var scope = new BindingScope("each", Value.CreateMap(("key", key), ("value", item)));
            instances.Add((key.AsString, CreateInstance(block, $"[\"{key.AsString}\"]", scope, collection.Unknown)));
        }

        return Value.CreateMap(instances).WithUnknownReason(collection.Unknown);
    }

    /// <summary>Creates one instance of a block. The index is empty or has the form <c>[0]</c> or <c>["key"]</c>.</summary>
    private Value CreateInstance(HclBlock block, string index, BindingScope? scope, UnknownValueInfo? existenceUncertainty)
    {
        var address = $"{GetNamespaceName(block)}.{block.Name}{index}";
        if (block.Type == "module")
        {
            var inputs = CreateBlockObject(block, scope, getUnsetAttribute: null);
            return CreateModuleInstance(block, inputs, address, existenceUncertainty ?? _call.ExistenceUncertainty);
        }

        var type = block.Labels[0];
        var provider = GetProviderKey(block.Attributes.GetValueOrDefault("provider")?.Value) ?? type.Split('_')[0] + ".";
        if (block.Type != "resource")
        {
            return CreateDataSourceInstance(block, address, scope, provider);
        }

        var body = new Value(
            CreateBlockObject(block, scope, name => Symbols.GetResourceAttribute(GetResourceKey(address), name))
        );
        var at = block.At ?? _call.CallBlock?.At ?? Context.StartPosition;
        var ignoresChanges = block.GetBlocks("lifecycle").Any(lifecycle => lifecycle.Attributes.ContainsKey("ignore_changes"));
        _deployment.AddResource(
            new(GetResourceKey(address), $"tf:{_call.AddressPrefix}{address}", type, GetInstanceLabel(block, index), at, body)
            {
                ExistenceUncertainty = existenceUncertainty ?? _call.ExistenceUncertainty,
                GetRegion = () => GetProviderRegion(provider),
                GetMinProviderVersion = () => FindMinProviderVersion(type.Split('_')[0]),
                GetModuleCalls = GetModuleCalls,
                MustMatchPlan = _call.Folder is not null && !ignoresChanges,
            }
        );
        return body;
    }

    private IEnumerable<(string? Module, SourcePosition At)> GetModuleCalls() =>
        _call is { Caller: { } caller, CallBlock.At: { } at } ? caller.GetModuleCalls().Prepend((_call.Folder, at)) : [];

    /// <summary>
    /// Returns the display name of a resource instance. A generic name such as <c>this</c> is replaced with the name of the
    /// outermost module call, or else qualified with the resource type.
    /// </summary>
    private string GetInstanceLabel(HclBlock block, string index)
    {
        var name = block.Name;
        if (GenericResourceNames.Contains(name))
        {
            name = _call.AddressPrefix.Split('.') is [_, var outermostModule, ..]
                ? outermostModule
                : $"{block.Labels[0]}.{block.Name}";
        }

        var parts = (name + index).Split(['[', ']', '"'], StringSplitOptions.RemoveEmptyEntries);
        return string.Join('-', parts.Where(part => part != "0"));
    }

    /// <summary>
    /// Creates a data source. If it looks up a supported resource by name, its attributes refer to that resource.
    /// </summary>
    private Value CreateDataSourceInstance(HclBlock block, string address, BindingScope? scope, string provider)
    {
        var type = block.Labels[0];
        var reason = $"'{GetNamespaceName(block)}.{block.Name}' is looked up in the cloud";
        var body = CreateBlockObject(block, scope, name =>
            Symbols.GetOrCreateUnknown(GetResourceKey($"{address}.{name}"), reason)
        );
        var resourceName = Catalog.ResourceCatalog.EntriesByType.ContainsKey(type)
            ? IdentifyingArgumentNames.Select(name => body[name]?.Text).FirstOrDefault(name => name is not null)
            : null;
        if (resourceName is not null)
        {
            var key = Catalog.CloudResourceIndex.CreateNameKey(type, resourceName);
            _deployment.References.Add(new(key, type, resourceName));
            body.FallbackResolver = name => Symbols.GetResourceAttribute(key, name, reason);
        }

        AddOfflineDataSourceAttributes(block, body, provider);
        return new(body);
    }

    /// <summary>Adds the attributes of a data source that can be computed without access to a cloud account.</summary>
    private void AddOfflineDataSourceAttributes(HclBlock block, LazyObject body, string provider)
    {
        switch (block.Labels[0])
        {
            case "aws_availability_zones" or "google_compute_zones":
                body.DeclareMember("names", block.At, () => CloudDeployment.CreateZoneNames(GetProviderRegion(provider)));
                body.DeclareMember("zone_ids", block.At, () => body["names"]!);
                break;
            case "aws_region":
                body.DeclareMember("name", block.At, () => GetProviderRegion(provider));
                body.DeclareMember("region", block.At, () => GetProviderRegion(provider));
                break;
            case "template_file":
                body.DeclareMember("rendered", block.At, () =>
                    RenderTemplate(body.Find("template")!, body["vars"] ?? new ValueMap())
                );
                break;
            case "terraform_remote_state" when ImportRemoteState(body) is { } outputs:
                body.DeclareMember("outputs", block.At, () => outputs);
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

        var stateKey = config["path"].IsNull ? config["key"].DefaultIfNull(config["prefix"]).Text : ResolvePath(config["path"]);
        return stateKey is null ? null : _deployment.ResolveImport(stateKey);
    }

    /// <summary>Creates a child module and returns its outputs.</summary>
    private Value CreateModuleInstance(HclBlock block, LazyObject inputs, string address, UnknownValueInfo? existenceUncertainty)
    {
        var source = new ModuleSource(inputs["source"]?.Text ?? "");
        var isLocal = source.Text.StartsWith('.');
        var body = isLocal ? null : _sources.FindRemoteModuleModel(source.Text);
        var folder = body is null ? FindModuleFolder(source, block) : null;
        body ??= folder is null ? null : OpenLocalModule(folder);
        if (body is null || folder is null)
        {
            // By convention, these inputs disable a module.
            var isDisabled = inputs["create"]?.Data is false || (body is null && inputs["enabled"]?.Data is false);
            if (
                body is null
                && !isDisabled
                && InferModule(source, folder, block, inputs, address, existenceUncertainty) is { } outputs
            )
            {
                return outputs;
            }

            body = body is null || isDisabled ? CreateEmptyModuleBody() : body;
            folder = null;
        }

        var call = new TerraformModuleCall(body, folder, inputs)
        {
            Caller = this,
            CallBlock = block.At is null ? _call.CallBlock : block,
            AddressPrefix = $"{_call.AddressPrefix}{address}.",
            ExistenceUncertainty = existenceUncertainty,
        };
        var child = new TerraformModuleEvaluator(_deployment, _sources, call);
        _children.Add(child);
        return new(child.Outputs);
    }

    /// <summary>
    /// Returns the folder of a local module, or of the downloaded copy of a remote one. Returns null if there is none.
    /// </summary>
    private string? FindModuleFolder(ModuleSource source, HclBlock block)
    {
        if (source.Text.StartsWith('.'))
        {
            return Context.Files.Resolve(_call.Folder ?? "", source.Text, block.At);
        }

        var key = block.Name;
        for (var call = _call; call.Caller is not null; call = call.Caller._call)
        {
            key = $"{call.CallBlock!.Name}.{key}";
        }

        if (_sources.Locator.FindInstalled(source, key, _deployment) is not { } installed)
        {
            return _sources.Locator.FindInClone(source);
        }

        _sources.Locator.RecordCall(key, block.At!, _deployment);
        return installed;
    }

    /// <summary>
    /// Reports a module that is not available, and declares the resource that its call shows. Returns the outputs, which are
    /// attributes of that resource, or null if nothing is inferred.
    /// </summary>
    private Value? InferModule(
        ModuleSource source,
        string? missingFolder,
        HclBlock block,
        LazyObject inputs,
        string address,
        UnknownValueInfo? existenceUncertainty
    )
    {
        var module = new MissingModule(source, new(inputs), block.At ?? _call.CallBlock?.At ?? Context.StartPosition);
        module.Report(Context, FindFetchCommand(source, missingFolder));
        if (!module.IsInferred)
        {
            return null;
        }

        var key = GetResourceKey(address);
        var label = GetInstanceLabel(block, address[$"module.{block.Name}".Length..]);
        _deployment.AddResource(
            module.CreateResource(key, $"tf:{_call.AddressPrefix}{address}", label) with
            {
                ExistenceUncertainty = existenceUncertainty,
                GetRegion = () => GetProviderRegion("aws."),
            }
        );
        return new(new LazyObject(Context) { FallbackResolver = name => Symbols.GetResourceAttribute(key, name) });
    }

    private string? FindFetchCommand(ModuleSource source, string? missingFolder)
    {
        if (!source.Text.StartsWith('.'))
        {
            return TerragruntFile.IsUnitFile(_deployment.Root.Path)
                ? FetchCommands.ForRepository(source)
                : FetchCommands.ForTerraformRoot(_deployment.Root.Name);
        }

        return missingFolder is null ? null : _sources.FetchCommands.ForFolder(missingFolder, _deployment.Root.Name);
    }

    private static HclBlock CreateEmptyModuleBody() => new(Type: "", Labels: [], At: null);

    private HclBlock? OpenLocalModule(string folder)
    {
        for (var caller = this; caller is not null; caller = caller._call.Caller)
        {
            if (caller._call.Folder == folder)
            {
                throw new EvaluationException("a module calls itself");
            }
        }

        return _sources.OpenModule(folder, Context);
    }

    /// <summary>Returns the oldest version of a provider that this module, its callers and the lock file all allow.</summary>
    private Version? FindMinProviderVersion(string provider)
    {
        var outer = _call.Caller is { } caller
            ? caller.FindMinProviderVersion(provider)
            : ProviderVersions.FindLocked(Context.Files, _deployment.Root.Name, provider);
        return ProviderVersions.FindLowerBounds(_call.ModuleBody, provider).Append(outer).Max();
    }

    /// <summary>Returns the region of a provider that this module configures or that its callers pass to it.</summary>
    private Value GetProviderRegion(string provider)
    {
        var providerMap = _call.CallBlock?.Attributes.GetValueOrDefault("providers")?.Value as ObjectExpression;
        var mapping = providerMap?.Properties.FirstOrDefault(p => GetProviderKey(p.Key) == provider);
        return GetNamespace("provider")[provider]
            ?? _call.Caller?.GetProviderRegion(GetProviderKey(mapping?.Value) ?? provider)
            ?? Value.Null;
    }

    /// <summary>Creates a lazy object with the attributes of a block and one list for each type of nested block.</summary>
    private LazyObject CreateBlockObject(HclBlock block, BindingScope? scope, Func<string, Value>? getUnsetAttribute)
    {
        Context.Budget.Spend(BudgetStepsPerBlockMember * (block.Attributes.Count + block.Blocks.Count + 1));
        var body = new LazyObject(Context) { FallbackResolver = getUnsetAttribute };

        // In a module model, a block with an "inputs" attribute receives all arguments of the module call.
        if (_call.Folder is null && block.Attributes.ContainsKey("inputs"))
        {
            foreach (var name in _call.Inputs.MemberNames)
            {
                body.DeclareMember(name, null, () => _call.Inputs[name]!);
            }
        }

        var arguments = block.Attributes.Where(a => block.Labels.Count == 0 || !MetaArgumentNames.Contains(a.Key));
        foreach (var (name, attribute) in arguments)
        {
            body.DeclareMember(name, attribute.At ?? _call.CallBlock?.At, () => EvaluateProperty(attribute, scope));
        }

        var nestedBlocksByType = block.Blocks.Where(b => !MetaArgumentNames.Contains(b.Type)).GroupBy(b => b.EffectiveType);
        foreach (var blocksOfType in nestedBlocksByType)
        {
            var at = blocksOfType.First().At;
            var expanded = blocksOfType.Select(nested => ExpandNestedBlock(nested, scope, getUnsetAttribute));
            body.DeclareMember(blocksOfType.Key, at, () => ValueOperations.Flatten(Value.CreateList(expanded)) with { At = at });
        }

        return body;
    }

    /// <summary>Returns the object for a nested block, or the list of objects that a <c>dynamic</c> block generates.</summary>
    private Value ExpandNestedBlock(HclBlock block, BindingScope? scope, Func<string, Value>? getUnsetAttribute)
    {
        if (block.Type != "dynamic" || EvaluateAttribute(block, "for_each", scope) is not { } collection)
        {
            return new(CreateBlockObject(block, scope, getUnsetAttribute), block.At);
        }

        var iterator = (block.Attributes.GetValueOrDefault("iterator")?.Value as VariableExpression)?.Name ?? block.Name;
        var generated = new List<Value>();
        foreach (var (key, item) in EnumerateLoopItems(collection))
        {
            var itemScope = new BindingScope(iterator, Value.CreateMap(("key", key), ("value", item)), scope);
            generated.AddRange(
                block
                    .GetBlocks("content")
                    .Select(content => new Value(CreateBlockObject(content, itemScope, getUnsetAttribute), block.At))
            );
        }

        return Value.CreateList(generated).WithUnknownReason(collection.Unknown);
    }

    private Value EvaluateTryOrCan(CallExpression call, BindingScope? scope)
    {
        var firstSuccess = call
            .Arguments.Select(argument => Context.EvaluateOrNull(() => EvaluateOrNull(argument, scope)))
            .FirstOrDefault(value => value is not null);
        if (call.Name == "try")
        {
            return firstSuccess ?? throw ValueOperations.CreateTypeError("an expression that does not fail");
        }

        return firstSuccess is { IsOpaque: true } ? Symbols.GetUnknownMember(firstSuccess, "can") : firstSuccess is not null;
    }

    /// <summary>
    /// Evaluates an expression, but returns null for a missing attribute. That is the common case in <c>try</c>, and an exception
    /// would be slow.
    /// </summary>
    private Value? EvaluateOrNull(Expression expression, BindingScope? scope) =>
        expression is MemberAccessExpression access
            ? FindMember(Evaluate(access.Target, scope), Evaluate(access.Key, scope))
            : Evaluate(expression, scope);

    private Value EvaluateLookup(Value map, Value key, List<Value> defaults)
    {
        if (defaults is [var defaultValue] && key.Unknown is not null && map.Map?.ContainsKey(key.Text ?? "") != true)
        {
            return Context.EvaluateConditional(key, () => FindMember(map, key)!, () => defaultValue);
        }

        return FindMember(map, key) ?? defaults.FirstOrDefault() ?? throw ValueOperations.CreateTypeError("an existing key");
    }

    private Value EvaluateFileSet(string folder, Value pattern)
    {
        var matches = Context
            .Files.GetPathsInFolder(folder)
            .Select(file => file[folder.Length..].TrimStart('/'))
            .Where(file =>
                Templates.GoRegex.ParseGlob(pattern.AsString.Replace("**/", "{**/,}", StringComparison.Ordinal)).IsMatch(file)
            );
        return new(new ValueSet(matches.Select(file => (Value)file)));
    }

    /// <summary>Evaluates a function that does not depend on the module. The argument list itself may be unknown.</summary>
    private Value InvokePureFunction(string name, Value arguments)
    {
        if (arguments.Unknown is not null)
        {
            return Context.ApplyFunction(
                name,
                [arguments],
                lists => _functions.Invoke(name, [.. lists[0].Items]),
                isShallow: true
            );
        }

        var result = _functions.Invoke(name, [.. arguments.Items]);
        return name is "tolist" or "toset" or "tomap" ? MarkAsTypedCollection(result) : result;
    }

    /// <summary>Resolves a path against the root module. An absolute path is relative to the scanned folder.</summary>
    private string? ResolvePath(Value path) =>
        Context.Files.Resolve(path.AsString.StartsWith('/') ? "" : _deployment.Root.Name, path.AsString.TrimStart('/'), path.At);

    private Value ReadFileContent(Value path) =>
        Context.OpenFile(ResolvePath(path)) is { } file
            ? new(file.Text, file.Start)
            : Symbols.GetOrCreateUnknown($"file {path.Text}", path.Unknown?.Reason ?? "it comes from a file that is not scanned");

    private Value RenderTemplate(Value template, Value variables)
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
            Context.Budget.SpendOnTraversal(template).AsString,
            template.At?.ValuePosition ?? template.At
        ).ReadTemplateFile();
        var scope = variables.AsMap.Aggregate((BindingScope?)null, (outer, variable) => new(variable.Key, variable.Value, outer));
        return Evaluate(parsed, scope);
    }
}
