using System.Text.RegularExpressions;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.CloudFormation;

/// <summary>Evaluates one CloudFormation stack, including SAM globals and the language extensions transform.</summary>
internal sealed partial class CloudFormationStack
{
    private const int MaxAvailabilityZones = 6;
    private const int BudgetStepsPerStack = 1000;
    private const int BudgetStepsPerEntry = 25;

    private readonly CloudDeployment _deployment;
    private readonly EvaluationContext _evaluation;
    private readonly IReadOnlyCollection<string> _templatePaths;
    private readonly YamlNode _template;
    private readonly string _name;
    private readonly LazyObject _parameters;
    private readonly LazyObject _conditions;
    private readonly LazyObject _outputs;
    private readonly LazyObject _nestedStacks;
    private readonly Dictionary<string, TemplateEntry> _resources = [];

    /// <summary>Reads the stack's template, declares its members for lazy evaluation and registers its exports.</summary>
    /// <param name="deployment">The deployment that the stack belongs to.</param>
    /// <param name="allTemplatePaths">The paths of all scanned templates.</param>
    /// <param name="templatePathChain">The template paths of the enclosing stacks, followed by the path of this stack's template.</param>
    /// <param name="name">The stack name, prefixed with the names of the enclosing stacks.</param>
    /// <param name="inputs">The parameter values by name.</param>
    /// <param name="template">The template, if it is translated from another format instead of read from its path.</param>
    public CloudFormationStack(
        CloudDeployment deployment,
        IReadOnlyCollection<string> allTemplatePaths,
        string[] templatePathChain,
        string name,
        Value inputs,
        YamlNode? template = null
    )
    {
        _deployment = deployment;
        _evaluation = deployment.Evaluation;
        _templatePaths = allTemplatePaths;
        _template = template ?? deployment.ReadDocument(templatePathChain[^1]);
        _name = name;
        _parameters = new(_evaluation);
        _conditions = new(_evaluation);
        _outputs = new(_evaluation);
        _nestedStacks = new(_evaluation);
        _evaluation.Budget.Spend(BudgetStepsPerStack);
        ReadSection("Parameters").ForEach(p => DeclareParameter(p, inputs[p.Key]));
        ReadSection("Conditions").ForEach(c => _conditions.DeclareMember(c.Key, c.At, () => Evaluate(c.Node, c.Scope)));
        ReadSection("Outputs").ForEach(o => _outputs.DeclareMember(o.Key, o.At, () => Evaluate(o.Node["Value"], o.Scope)));
        ReadSection("Resources").ForEach(r => _resources[r.Key] = r);
        var nestedStacks = _resources.Values.Where(r =>
            r.Node["Type"]?.Text is "AWS::CloudFormation::Stack" or "AWS::Serverless::Application"
        );
        foreach (var stack in nestedStacks)
        {
            _nestedStacks.DeclareMember(stack.Key, stack.At, () => CreateNestedStack(stack, templatePathChain));
        }

        var exportedOutputs = ReadSection("Outputs")
            .Where(o => o.Node["Export"] is not null && EvaluateEntryCondition(o).AsBoolean != false);
        foreach (var output in exportedOutputs)
        {
            var exportName = Evaluate(output.Node["Export"], output.Scope)["Name"].Text ?? "";
            deployment.Exports[exportName] = () => _outputs[output.Key]!;
        }
    }

    /// <summary>Gets the region that the stack is deployed to, if the files name it.</summary>
    public Value Region { get; init; } = Value.Null;

    private SymbolicValueTable Symbols => _evaluation.Symbols;

    /// <summary>Adds the resources of this stack and of its nested stacks to the deployment.</summary>
    public void DeclareResources(UnknownValueInfo? existenceUncertainty = null)
    {
        CheckRulesAndMacros();
        var deployed = _resources
            .Values.Where(r => EvaluateEntryCondition(r).AsBoolean != false)
            .Select(r => (Resource: r, Stack: _nestedStacks[r.Key]))
            .ToList();
        foreach (var (resource, stack) in deployed)
        {
            var uncertainty = EvaluateEntryCondition(resource).Unknown ?? existenceUncertainty;
            if (stack is null)
            {
                _evaluation.RunIsolated(resource.At, () => DeclareResource(resource, uncertainty));
            }
            else
            {
                _evaluation.RunIsolated(resource.At, () => (stack.Data as CloudFormationStack)?.DeclareResources(uncertainty));
            }
        }
    }

    /// <summary>Applies SAM globals to a value: maps are merged, lists are concatenated, and scalars override.</summary>
    private static Value MergeWithGlobals(Value global, Value local)
    {
        if (global.IsObject && local.IsObject)
        {
            return ValueOperations.MergeObjects([global, local], MergeWithGlobals);
        }

        return global.IsList && local.IsList
            ? local with
            {
                Data = global.Items.Concat(local.Items).ToList(),
            }
            : local.DefaultIfNull(global);
    }

    [GeneratedRegex(@"([$&])\{([^{}]*)\}")]
    private static partial Regex GetPlaceholderRegex();

    /// <summary>Replaces the <c>Fn::ForEach</c> variables in a name. <c>&amp;{…}</c> keeps only letters and digits.</summary>
    private static string SubstituteLoopVariables(string name, BindingScope? scope)
    {
        if (scope is null)
        {
            return name;
        }

        return GetPlaceholderRegex().Replace(name, Substitute);

        string Substitute(Match match)
        {
            if (scope.Find(match.Groups[2].Value)?.Text is not { } item)
            {
                return match.Value;
            }

            return match.Value[0] == '$' ? item : string.Concat(item.Where(char.IsAsciiLetterOrDigit));
        }
    }

    private void DeclareResource(TemplateEntry resource, UnknownValueInfo? existenceUncertainty)
    {
        var type = resource.Node["Type"]?.Text ?? throw ValueOperations.CreateTypeError("a resource with a type");
        var globals = Evaluate(type.Split("::") is [_, "Serverless", var kind] ? _template.Find("Globals", kind) : null, null);
        var cdkPath = resource.Node.Find("Metadata", "aws:cdk:path")?.Text?.Split('/');
        var label = cdkPath is [_, .. { Length: > 0 } constructs, _] ? string.Join('-', constructs) : resource.Key;
        var initMetadata = resource.Node.Find("Metadata", "AWS::CloudFormation::Init") is { } init
            ? Value.CreateMap(("Metadata", Evaluate(init, resource.Scope)))
            : Value.Null;
        var properties = MergeWithGlobals(
            globals.DefaultIfNull(initMetadata),
            Evaluate(resource.Node["Properties"], resource.Scope)
        );
        var qualifiedLabel = string.Join('/', _name.Split('/').Skip(1).Append(label));
        _deployment.AddResource(
            new(GetResourceKey(resource.Key), $"cfn:{_name}/{resource.Key}", type, qualifiedLabel, resource.At, properties)
            {
                ExistenceUncertainty = existenceUncertainty,
                GetRegion = () => Region,
            }
        );
    }

    private string GetResourceKey(string logicalId) => $"{_deployment.Root.Path} {_name}/{logicalId}";

    private List<TemplateEntry> ReadSection(string name) => [.. ExpandEntries(_template[name], null)];

    private Value EvaluateEntryCondition(TemplateEntry entry) =>
        entry.Node["Condition"] is { } name
            ? _evaluation.EvaluateOrUnknown(name.At, () =>
                GetNamedCondition(SubstituteLoopVariables(Evaluate(name, entry.Scope).AsString, entry.Scope))
            )
            : true;

    private Value GetNamedCondition(string name) =>
        _conditions[name] ?? throw ValueOperations.CreateTypeError("a declared condition");

    private void CheckRulesAndMacros()
    {
        var activeRules = ReadSection("Rules")
            .Select(r => Evaluate(r.Node, null))
            .Where(r => r["RuleCondition"].Data is null or true);
        foreach (var rule in activeRules)
        {
            rule["Assertions"]
                .Items.FindAll(a => a["Assert"].Data is false)
                .ForEach(a => _evaluation.AddGap(a["Assert"].At, "the parameters violate this rule", GapKind.Error));
        }

        var transforms = ValueOperations.Flatten(Evaluate(_template["Transform"], null)).Items;
        foreach (var macro in transforms.Where(t => t.Text?.StartsWith("AWS::", StringComparison.Ordinal) == false))
        {
            _evaluation.AddGap(macro.At, "this macro is not run", mayDeployResources: true);
        }
    }

    private static bool IsSecret(TemplateEntry parameter) =>
        parameter.Node["NoEcho"]?.Text?.ToLowerInvariant() is "true" or "yes" or "on";

    private void DeclareParameter(TemplateEntry parameter, Value input)
    {
        _parameters.DeclareMember(parameter.Key, parameter.At, () => ResolveParameter(parameter, input));
        if (IsSecret(parameter))
        {
            _evaluation.DeclaredSecrets?.AddInput(parameter.Key, () => Evaluate(parameter.Node["Default"], null), () => input);
        }
    }

    /// <summary>
    /// Returns the value of a parameter. A Systems Manager parameter is unknown, because its default is only a lookup key.
    /// </summary>
    private Value ResolveParameter(TemplateEntry parameter, Value input)
    {
        var (type, defaultValue) = (parameter.Node["Type"]?.Text ?? "", Evaluate(parameter.Node["Default"], null));
        var isRootStack = !_name.Contains('/');
        var value =
            input.IsNull && isRootStack
                ? _deployment.ResolveDefaultValue(parameter.Key, defaultValue)
                : input.DefaultIfNull(defaultValue);
        if (value.IsNull && isRootStack)
        {
            return _deployment.ResolveMissingInput("the parameter", parameter.Key, parameter.At);
        }

        if (value.IsNull || type.StartsWith("AWS::SSM::Parameter::Value", StringComparison.Ordinal))
        {
            return _evaluation.CreateMissingInput("the parameter", parameter.Key, parameter.At);
        }

        if (type.Contains("List", StringComparison.Ordinal) && !value.IsList)
        {
            value = Split(",", value);
        }

        return IsSecret(parameter) ? _evaluation.Secrets.Mask(value) : value;
    }

    /// <summary>
    /// Splits a string. An unknown value stays unknown, unless it is a resource attribute, which contains no separator.
    /// </summary>
    private Value Split(string separator, Value text)
    {
        if (Symbols.GetSingleSymbol(text) is { ResourceKey: null })
        {
            return text;
        }

        return _evaluation.Secrets.InvokeWithSecrets([text], args =>
        {
            var parts = args[0].AsString.Split(separator, StringSplitOptions.TrimEntries);
            return new(parts.Select(part => Symbols.InferUnknownFromPlaceholders(new(part, text.At))).ToList(), text.At);
        })!;
    }

    private Value CreateNestedStack(TemplateEntry stack, string[] templatePathChain)
    {
        var properties = Evaluate(stack.Node["Properties"], stack.Scope);
        var url = Symbols.ReplacePlaceholders(
            stack.Node.Find("Metadata", "aws:asset:path")?.Text
                ?? properties["TemplateURL"].DefaultIfNull(properties["Location"]).Text
                ?? "",
            _ => "/"
        );
        var path = CloudRootModule.FindTemplatePath(url, templatePathChain[^1], _templatePaths);
        var nested = Symbols.GetOrCreateUnknown(GetResourceKey(stack.Key), "it is the output of a stack that is not read");
        if (path is null)
        {
            _evaluation.AddGap(
                stack.At,
                $"the template of the stack '{stack.Key}' is not in the scanned files",
                mayDeployResources: true
            );
            return nested;
        }

        _evaluation.RunIsolated(stack.At, () =>
        {
            if (templatePathChain.Contains(path))
            {
                throw new EvaluationException("a stack contains itself");
            }

            nested = new(
                new CloudFormationStack(
                    _deployment,
                    _templatePaths,
                    [.. templatePathChain, path],
                    $"{_name}/{stack.Key}",
                    properties["Parameters"]
                )
            );
        });
        return nested;
    }

    /// <summary>Returns the entries of a mapping, with each <c>Fn::ForEach</c> loop expanded.</summary>
    private IEnumerable<TemplateEntry> ExpandEntries(YamlNode? mapping, BindingScope? scope) =>
        (mapping?.Entries ?? []).SelectMany(entry =>
        {
            _evaluation.Budget.Spend(BudgetStepsPerEntry);
            if (
                !entry.Key.StartsWith("Fn::ForEach::", StringComparison.Ordinal)
                || entry.Value.Items is not [var name, var source, var body]
            )
            {
                return [new TemplateEntry(SubstituteLoopVariables(entry.Key, scope), entry.KeyPosition, entry.Value, scope)];
            }

            var items = Evaluate(source, scope);
            if (items.Unknown is { } unknown)
            {
                _evaluation.AddGap(
                    entry.KeyPosition,
                    $"the resources of this loop are unknown: {unknown.Reason}",
                    mayDeployResources: true
                );
            }

            return items.Items.SelectMany(item => ExpandEntries(body, new(name.Text, item, scope)));
        });

    private Value Evaluate(YamlNode? node, BindingScope? scope) =>
        node switch
        {
            null => Value.Null,
            // The short form of an intrinsic function, such as "!Ref Name".
            { Tag: ['!', .. var name] } => _evaluation.EvaluateOrUnknown(node.At, () =>
                EvaluateIntrinsicFunction(name, node, () => EvaluateUntagged(node, scope), scope)
            ),
            // The long form: a mapping with one key, such as "Fn::Join". A key of three segments is a Fn::ForEach loop instead.
            {
                Entries: [{ Key: "Ref" or ['F', 'n', ':', ':', ..] } or { Key: "Condition", Value: YamlScalar }]
                    and [var (key, _, inner)]
            } when key.Split("::") is { Length: < 3 } segments => _evaluation.EvaluateOrUnknown(node.At, () =>
                EvaluateIntrinsicFunction(segments[^1], inner, () => Evaluate(inner, scope), scope)
            ),
            _ => EvaluateUntagged(node, scope),
        };

    /// <summary>Evaluates a node, ignoring its tag. Items that evaluate to <c>AWS::NoValue</c> are omitted.</summary>
    private Value EvaluateUntagged(YamlNode node, BindingScope? scope) =>
        _evaluation.EvaluateWithDepthLimit(() =>
            node switch
            {
                YamlMapping { Tag: not null, Entries: [{ Key: "Ref" or ['F', 'n', ':', ':', ..] } only] } =>
                    EvaluateIntrinsicFunction(only.Key.Split("::")[^1], only.Value, () => Evaluate(only.Value, scope), scope),
                YamlMapping => EvaluateMapping(node, scope),
                YamlSequence => EvaluateSequence(node, scope),
                { Text: { } text } when text.StartsWith("{{resolve:", StringComparison.Ordinal) => new(text, node.At)
                {
                    Unknown = new("it is looked up at deployment time"),
                },
                _ => Symbols.InferUnknownFromPlaceholders(YamlValueConverter.Default.ToValue(node)),
            }
        );

    private Value EvaluateMapping(YamlNode mapping, BindingScope? scope)
    {
        var entries = ExpandEntries(mapping, scope)
            .Select(e => (e.Key, Value: Evaluate(e.Node, e.Scope).WithKeyPosition(e.At)))
            .Where(e => !e.Value.IsNull);
        return Value.CreateMap(entries) with { At = mapping.At };
    }

    private Value EvaluateSequence(YamlNode sequence, BindingScope? scope)
    {
        var items = sequence.Items.Select(item => Evaluate(item, scope)).Where(item => !item.IsNull);
        return Value.CreateList(items) with { At = sequence.At };
    }

    private Value EvaluateIntrinsicFunction(string name, YamlNode node, Func<Value> evaluateArgument, BindingScope? scope)
    {
        if ((name, node.Items) is ("If", [var condition, var then, var otherwise]))
        {
            return _evaluation.EvaluateConditional(
                GetNamedCondition(SubstituteLoopVariables(Evaluate(condition, scope).AsString, scope)),
                () => Evaluate(then, scope),
                () => Evaluate(otherwise, scope)
            );
        }

        var argument = evaluateArgument();
        return (name, argument.Items) switch
        {
            ("Ref" or "GetAtt", []) => ResolveReference(argument.AsString, scope),
            ("GetAtt", var steps) => ResolveReference(_evaluation.Join(".", steps).AsString, scope),
            ("Condition", _) => GetNamedCondition(argument.AsString),
            ("Sub", []) => EvaluateSub(argument, Value.Null, scope),
            ("Sub", [var text, .. var variables]) => EvaluateSub(text, variables.FirstOrDefault(Value.Null), scope),
            ("And" or "Or", var operands) => _evaluation.EvaluateShortCircuit(name == "Or", operands),
            ("Not", [var operand]) => _evaluation.Negate(operand),
            ("Equals", [var one, var other]) => _evaluation.EvaluateEquality(one, other, (a, b) => a.Text == b.Text),
            ("Base64", _) => argument,
            ("GetAZs", _) => CloudDeployment.CreateZoneNames(Value.Null, MaxAvailabilityZones),
            ("ImportValue", _) => _deployment.ResolveImport(argument.AsString)
                ?? Symbols.GetOrCreateUnknown("export " + argument.Text, "it is not exported by exactly one scanned template"),
            ("Split", [var separator, var text]) => Split(separator.AsString, text),
            ("Select", [var index, { IsOpaque: true } list]) => Symbols.GetUnknownMember(list, index.Text),
            ("Select", [_, { Items: [{ IsOpaque: true } whole] }]) => whole,
            ("Length" or "ToJsonString", _) => _evaluation.ApplyFunction(
                name,
                [argument],
                a => name == "Length" ? (Value)a[0].AsList.Count : Templates.GoFormatter.ToJson(a[0]),
                isShallow: name == "Length"
            ),
            ("Transform", _) => throw new EvaluationException("this macro is not run"),
            _ => _evaluation.ApplyFunction(
                name,
                [.. argument.Items],
                a => InvokePureFunction(name, a),
                isShallow: name == "Select"
            ),
        };
    }

    /// <summary>Evaluates an intrinsic function on its evaluated arguments. Returns null if it is not supported.</summary>
    private Value? InvokePureFunction(string name, Value[] args) =>
        name switch
        {
            "Join" => _evaluation.Join(args[0].AsString, args[1].AsList),
            "Select" => args[1].AsList[args[0].AsInt32],
            "FindInMap" => EvaluateFindInMap(args),
            "Cidr" => EvaluateCidr(args),
            "Contains" => args[0].AsList.Exists(item => item.Text == args[1].Text),
            "EachMemberEquals" => args[0].AsList.TrueForAll(item => item.Text == args[1].Text),
            "EachMemberIn" => !args[0].AsList.ExceptBy(args[1].AsList.Select(item => item.Text), item => item.Text).Any(),
            _ => null,
        };

    private Value EvaluateFindInMap(Value[] args)
    {
        var found = _template.Find("Mappings", args[0].AsString, args[1].AsString, args[2].AsString);
        return found is null ? args[3]["DefaultValue"] : Evaluate(found, scope: null);
    }

    /// <summary>
    /// Evaluates <c>Fn::Cidr</c>, whose arguments are a block, a subnet count and the host bits of each subnet.
    /// </summary>
    private static Value EvaluateCidr(Value[] args)
    {
        return Value.CreateList(Enumerable.Range(0, checked((short)args[1].AsInt32)).Select(CreateSubnet));

        string CreateSubnet(int number)
        {
            var block = args[0].AsString;
            var addressBits = block.Contains(':') ? 128 : 32;
            return CidrCalculator.GetSubnet(
                block,
                addressBits - args[2].AsInt32 - System.Net.IPNetwork.Parse(block).PrefixLength,
                number
            );
        }
    }

    /// <summary>
    /// Evaluates <c>Ref</c>, or <c>Fn::GetAtt</c> if the name contains a dot. An undeclared name is treated as a resource,
    /// because SAM generates resources that are not in the template.
    /// </summary>
    private Value ResolveReference(string name, BindingScope? scope)
    {
        if ((scope?.Find(name) ?? _parameters[name]) is { } variable)
        {
            return variable;
        }

        return SubstituteLoopVariables(name, scope).Split('.') switch
        {
            ["AWS::NoValue"] => Value.Null,
            ["AWS::Partition"] => "aws",
            ["AWS::Region"] when !Region.IsNull => Region,
            ["AWS::URLSuffix"] => "amazonaws.com",
            [['A', 'W', 'S', ':', ..]] => CreateUnknownPseudoParameter(name),
            [var stack, "Outputs", var output] when _nestedStacks[stack] is { } nested => GetNestedOutput(nested, output),
            var segments => Symbols.GetResourceAttribute(GetResourceKey(segments[0]), segments.Length > 1 ? segments[^1] : "id"),
        };
    }

    private Value CreateUnknownPseudoParameter(string name) =>
        Symbols.GetOrCreateUnknown(
            name == "AWS::StackName" ? GetResourceKey(name) : name,
            $"'{name}' is chosen at deployment time"
        );

    private Value GetNestedOutput(Value nestedStack, string output) =>
        nestedStack.Data is CloudFormationStack stack
            ? stack._outputs[output] ?? throw ValueOperations.CreateTypeError("a declared output")
            : Symbols.GetUnknownMember(nestedStack, output);

    private Value EvaluateSub(Value text, Value variables, BindingScope? scope)
    {
        var expanded = text with
        {
            Data = GetPlaceholderRegex().Replace(SubstituteLoopVariables(text.AsString, scope), ExpandPlaceholder),
        };
        return Symbols.InferUnknownFromPlaceholders(expanded);

        string ExpandPlaceholder(Match match)
        {
            if (match.Value[0] == '&')
            {
                return match.Value;
            }

            var name = match.Groups[2].Value.Trim();
            if (name is ['!', .. var literal])
            {
                return $"${{{literal}}}";
            }

            var replacement = variables.Map?.GetValueOrDefault(name) ?? ResolveReference(name, scope);
            return _evaluation.Budget.SpendOnTraversal(replacement).Text ?? "";
        }
    }

    private sealed record TemplateEntry(string Key, SourcePosition At, YamlNode Node, BindingScope? Scope);
}
