using System.Text.RegularExpressions;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.CloudFormation;

/// <summary>Evaluates one CloudFormation stack, including SAM globals and the language extensions transform.</summary>
internal sealed partial class CloudFormationStack
{
    private const int MostZones = 6;

    private readonly CloudDeployment _deployment;
    private readonly Evaluation _evaluation;
    private readonly IReadOnlyCollection<string> _templates;
    private readonly YamlNode _template;
    private readonly string _name;
    private readonly LazyObject _parameters;
    private readonly LazyObject _conditions;
    private readonly LazyObject _outputs;
    private readonly LazyObject _nested;
    private readonly Dictionary<string, Entry> _resources = [];

    /// <param name="deployment">The deployment that the stack belongs to.</param>
    /// <param name="templates">The paths of all scanned templates.</param>
    /// <param name="paths">The template paths of the enclosing stacks, followed by the path of this stack's template.</param>
    /// <param name="name">The stack name, prefixed with the names of the enclosing stacks.</param>
    /// <param name="inputs">The parameter values by name.</param>
    public CloudFormationStack(
        CloudDeployment deployment,
        IReadOnlyCollection<string> templates,
        string[] paths,
        string name,
        Value inputs
    )
    {
        _deployment = deployment;
        _evaluation = deployment.Evaluation;
        _templates = templates;
        _template = deployment.Document(paths[^1]);
        _name = name;
        (_parameters, _conditions, _outputs, _nested) = (new(_evaluation), new(_evaluation), new(_evaluation), new(_evaluation));
        _evaluation.Budget.Spend(1000);
        Section("Parameters").ForEach(p => _parameters.Declare(p.Key, p.At, () => Input(p, inputs[p.Key])));
        Section("Conditions").ForEach(c => _conditions.Declare(c.Key, c.At, () => Evaluate(c.Node, c.Scope)));
        Section("Outputs").ForEach(o => _outputs.Declare(o.Key, o.At, () => Evaluate(o.Node["Value"], o.Scope)));
        Section("Resources").ForEach(r => _resources[r.Key] = r);
        var nestedStacks = _resources.Values.Where(r =>
            r.Node["Type"]?.Text is "AWS::CloudFormation::Stack" or "AWS::Serverless::Application"
        );
        foreach (var stack in nestedStacks)
        {
            _nested.Declare(stack.Key, stack.At, () => Nest(stack, paths));
        }

        foreach (var output in Section("Outputs").Where(o => o.Node["Export"] is not null && ConditionOf(o).Truth != false))
        {
            deployment.Exports[Evaluate(output.Node["Export"], output.Scope)["Name"].Text ?? ""] = () => _outputs[output.Key]!;
        }
    }

    private Symbols Symbols => _evaluation.Symbols;

    /// <summary>Adds the resources of this stack and of its nested stacks to the deployment.</summary>
    public void DeclareResources(Doubt? existence = null)
    {
        CheckRulesAndMacros();
        var deployed = _resources
            .Values.Where(r => ConditionOf(r).Truth != false)
            .Select(r => (Resource: r, Stack: _nested[r.Key]))
            .ToList();
        foreach (var (resource, stack) in deployed)
        {
            var uncertainty = ConditionOf(resource).Unknown ?? existence;
            if (stack is null)
            {
                _evaluation.Try(resource.At, () => DeclareResource(resource, uncertainty));
            }
            else
            {
                _evaluation.Try(resource.At, () => (stack.Data as CloudFormationStack)?.DeclareResources(uncertainty));
            }
        }
    }

    /// <summary>Applies SAM globals to a value: maps are merged, lists are concatenated, and scalars override.</summary>
    private static Value Over(Value global, Value local)
    {
        if (global.IsObject && local.IsObject)
        {
            return Operands.Merge([global, local], Over);
        }

        return global.IsList && local.IsList ? local with { Data = global.Items.Concat(local.Items).ToList() } : local.Or(global);
    }

    [GeneratedRegex(@"([$&])\{([^{}]*)\}")]
    private static partial Regex Placeholder();

    /// <summary>Replaces the <c>Fn::ForEach</c> variables in a name. <c>&amp;{…}</c> keeps only letters and digits.</summary>
    private static string WithItems(string name, Scope? scope)
    {
        if (scope is null)
        {
            return name;
        }

        return Placeholder()
            .Replace(name, match =>
                scope.Find(match.Groups[2].Value)?.Text is { } item
                    ? string.Concat(item.Where(c => match.Value[0] == '$' || char.IsAsciiLetterOrDigit(c)))
                    : match.Value
            );
    }

    private void DeclareResource(Entry resource, Doubt? existence)
    {
        var type = resource.Node["Type"]?.Text ?? throw Operands.Wanted("a resource with a type");
        var globals = Evaluate(type.Split("::") is [_, "Serverless", var kind] ? _template.Find("Globals", kind) : null, null);
        var cdkPath = resource.Node.Find("Metadata", "aws:cdk:path")?.Text?.Split('/');
        var label = cdkPath is [_, .. { Length: > 0 } constructs, _] ? string.Join('-', constructs) : resource.Key;
        var initMetadata = resource.Node.Find("Metadata", "AWS::CloudFormation::Init") is { } init
            ? Value.MapOf(("Metadata", Evaluate(init, resource.Scope)))
            : Value.Null;
        var properties = Over(globals.Or(initMetadata), Evaluate(resource.Node["Properties"], resource.Scope));
        var qualifiedLabel = string.Join('/', _name.Split('/').Skip(1).Append(label));
        _deployment.Add(
            new(KeyOf(resource.Key), $"cfn:{_name}/{resource.Key}", type, qualifiedLabel, resource.At, properties)
            {
                Existence = existence,
            }
        );
    }

    private string KeyOf(string logicalId) => $"{_deployment.Root.Path} {_name}/{logicalId}";

    private List<Entry> Section(string name) => [.. Entries(_template[name], null)];

    private Value ConditionOf(Entry entry) =>
        entry.Node["Condition"] is { } name
            ? _evaluation.Guard(name.At, () => Condition(WithItems(Evaluate(name, entry.Scope).String, entry.Scope)))
            : true;

    private Value Condition(string name) => _conditions[name] ?? throw Operands.Wanted("a declared condition");

    private void CheckRulesAndMacros()
    {
        var activeRules = Section("Rules")
            .Select(r => Evaluate(r.Node, null))
            .Where(r => r["RuleCondition"].Data is null or true);
        foreach (var rule in activeRules)
        {
            rule["Assertions"]
                .Items.FindAll(a => a["Assert"].Data is false)
                .ForEach(a => _evaluation.AddGap(a["Assert"].At, "the parameters violate this rule", GapKind.Error));
        }

        var transforms = Operands.Flatten(Evaluate(_template["Transform"], null)).Items;
        foreach (var macro in transforms.Where(t => t.Text?.StartsWith("AWS::", StringComparison.Ordinal) == false))
        {
            _evaluation.AddGap(macro.At, "this macro is not run", deploys: true);
        }
    }

    /// <summary>
    /// Returns the value of a parameter. A Systems Manager parameter is unknown, because its default is only a lookup key.
    /// </summary>
    private Value Input(Entry parameter, Value input)
    {
        var (type, defaultValue) = (parameter.Node["Type"]?.Text ?? "", Evaluate(parameter.Node["Default"], null));
        var isRootStack = !_name.Contains('/');
        var value = input.IsNull && isRootStack ? _deployment.DefaultOf(parameter.Key, defaultValue) : input.Or(defaultValue);
        if (value.IsNull || type.StartsWith("AWS::SSM::Parameter::Value", StringComparison.Ordinal))
        {
            return _evaluation.Missing("the parameter", parameter.Key, parameter.At);
        }

        if (type.Contains("List", StringComparison.Ordinal) && !value.IsList)
        {
            value = Split(",", value);
        }

        return parameter.Node["NoEcho"]?.Text is "true" or "True" ? _evaluation.Secrets.Hide(value) : value;
    }

    /// <summary>
    /// Splits a string. An unknown value stays unknown, unless it is a resource attribute, which contains no separator.
    /// </summary>
    private Value Split(string separator, Value text)
    {
        if (Symbols.Only(text) is { Resource: null })
        {
            return text;
        }

        return _evaluation.Secrets.Compute([text], args =>
        {
            var parts = args[0].String.Split(separator, StringSplitOptions.TrimEntries);
            return new(parts.Select(part => Symbols.ByMarks(new(part, text.At))).ToList(), text.At);
        })!;
    }

    private Value Nest(Entry stack, string[] paths)
    {
        var properties = Evaluate(stack.Node["Properties"], stack.Scope);
        var url = Symbols.Replace(
            stack.Node.Find("Metadata", "aws:asset:path")?.Text
                ?? properties["TemplateURL"].Or(properties["Location"]).Text
                ?? "",
            _ => "/"
        );
        var path = CloudRoot.Locate(url, paths[^1], _templates);
        var nested = Symbols.Unknown(KeyOf(stack.Key), "it is the output of a stack that is not read");
        if (path is null)
        {
            _evaluation.AddGap(stack.At, $"the template of the stack '{stack.Key}' is not in the scanned files", deploys: true);
            return nested;
        }

        _evaluation.Try(stack.At, () =>
        {
            if (paths.Contains(path))
            {
                throw new EvaluationException("a stack contains itself");
            }

            nested = new(
                new CloudFormationStack(
                    _deployment,
                    _templates,
                    [.. paths, path],
                    $"{_name}/{stack.Key}",
                    properties["Parameters"]
                )
            );
        });
        return nested;
    }

    /// <summary>Returns the entries of a mapping, with each <c>Fn::ForEach</c> loop expanded.</summary>
    private IEnumerable<Entry> Entries(YamlNode? mapping, Scope? scope) =>
        (mapping?.Entries ?? []).SelectMany(entry =>
        {
            _evaluation.Budget.Spend(25);
            if (
                !entry.Key.StartsWith("Fn::ForEach::", StringComparison.Ordinal)
                || entry.Value.Items is not [var name, var source, var body]
            )
            {
                return [new Entry(WithItems(entry.Key, scope), entry.KeyAt, entry.Value, scope)];
            }

            var items = Evaluate(source, scope);
            if (items.Unknown is { } doubt)
            {
                _evaluation.AddGap(entry.KeyAt, $"the resources of this loop are unknown: {doubt.Reason}", deploys: true);
            }

            return items.Items.SelectMany(item => Entries(body, new(name.Text, item, scope)));
        });

    private Value Evaluate(YamlNode? node, Scope? scope) =>
        node switch
        {
            null => Value.Null,
            { Tag: ['!', .. var name] } => _evaluation.Guard(node.At, () =>
                Intrinsic(name, node, () => Content(node, scope), scope)
            ),
            {
                Entries: [{ Key: "Ref" or ['F', 'n', ':', ':', ..] } or { Key: "Condition", Value: YamlScalar }]
                    and [var (key, _, inner)]
            } when key.Split("::") is { Length: < 3 } steps => _evaluation.Guard(node.At, () =>
                Intrinsic(steps[^1], inner, () => Evaluate(inner, scope), scope)
            ),
            _ => Content(node, scope),
        };

    /// <summary>Evaluates a node, ignoring its tag. Items that evaluate to <c>AWS::NoValue</c> are omitted.</summary>
    private Value Content(YamlNode node, Scope? scope) =>
        _evaluation.Nested(() =>
            node switch
            {
                YamlMapping { Tag: not null, Entries: [{ Key: "Ref" or ['F', 'n', ':', ':', ..] } only] } => Intrinsic(
                    only.Key.Split("::")[^1],
                    only.Value,
                    () => Evaluate(only.Value, scope),
                    scope
                ),
                YamlMapping => Value.MapOf(
                    Entries(node, scope)
                        .Select(e => (e.Key, Value: Evaluate(e.Node, e.Scope).PlacedAt(e.At)))
                        .Where(e => !e.Value.IsNull)
                ) with
                {
                    At = node.At,
                },
                YamlSequence => Value.ListOf(node.Items.Select(item => Evaluate(item, scope)).Where(item => !item.IsNull)) with
                {
                    At = node.At,
                },
                { Text: { } text } when text.StartsWith("{{resolve:", StringComparison.Ordinal) => new(text, node.At)
                {
                    Unknown = new("it is looked up at deployment time"),
                },
                _ => YamlConversion.Plain.ToValue(node),
            }
        );

    private Value Intrinsic(string name, YamlNode node, Func<Value> evaluate, Scope? scope)
    {
        if ((name, node.Items) is ("If", [var condition, var then, var otherwise]))
        {
            return _evaluation.Choose(
                Condition(WithItems(Evaluate(condition, scope).String, scope)),
                () => Evaluate(then, scope),
                () => Evaluate(otherwise, scope)
            );
        }

        var argument = evaluate();
        return (name, argument.Items) switch
        {
            ("Ref" or "GetAtt", []) => Named(argument.String, scope),
            ("GetAtt", var steps) => Named(_evaluation.Join(".", steps).String, scope),
            ("Condition", _) => Condition(argument.String),
            ("Sub", []) => Substitute(argument, Value.Null, scope),
            ("Sub", [var text, .. var variables]) => Substitute(text, variables.FirstOrDefault(Value.Null), scope),
            ("And" or "Or", var operands) => _evaluation.Decide(name == "Or", operands),
            ("Not", [var operand]) => _evaluation.Not(operand),
            ("Equals", [var one, var other]) => _evaluation.AreEqual(one, other, (a, b) => a.Text == b.Text),
            ("Base64", _) => argument,
            ("GetAZs", _) => CloudDeployment.ZonesOf(Value.Null, MostZones),
            ("ImportValue", _) => _deployment.Import(argument.String)
                ?? Symbols.Unknown("export " + argument.Text, "it is not exported by exactly one scanned template"),
            ("Split", [var separator, var text]) => Split(separator.String, text),
            ("Select", [var index, { IsOpaque: true } list]) => Symbols.Below(list, index.Text),
            ("Select", [_, { Items: [{ IsOpaque: true } whole] }]) => whole,
            ("Length" or "ToJsonString", _) => _evaluation.Apply(
                name,
                [argument],
                a => name == "Length" ? (Value)a[0].List.Count : Templates.GoText.ToJson(a[0]),
                isShallow: name == "Length"
            ),
            ("Transform", _) => throw new EvaluationException("this macro is not run"),
            _ => _evaluation.Apply(name, [.. argument.Items], a => Compute(name, a), isShallow: name == "Select"),
        };
    }

    /// <summary>Evaluates an intrinsic function on its evaluated arguments. Returns null if it is not supported.</summary>
    private Value? Compute(string name, Value[] args) =>
        name switch
        {
            "Join" => _evaluation.Join(args[0].String, args[1].List),
            "Select" => args[1].List[args[0].Whole],
            "FindInMap" => _template.Find("Mappings", args[0].String, args[1].String, args[2].String) is { } found
                ? Evaluate(found, null)
                : args[3]["DefaultValue"],
            "Cidr" => EvaluateCidr(args),
            "Contains" => args[0].List.Exists(item => item.Text == args[1].Text),
            "EachMemberEquals" => args[0].List.TrueForAll(item => item.Text == args[1].Text),
            "EachMemberIn" => !args[0].List.ExceptBy(args[1].List.Select(item => item.Text), item => item.Text).Any(),
            _ => null,
        };

    /// <summary>
    /// Evaluates <c>Fn::Cidr</c>, whose arguments are a block, a subnet count and the host bits of each subnet.
    /// </summary>
    private static Value EvaluateCidr(Value[] args)
    {
        return Value.ListOf(Enumerable.Range(0, checked((short)args[1].Whole)).Select(CreateSubnet));

        string CreateSubnet(int number)
        {
            var block = args[0].String;
            var addressBits = block.Contains(':') ? 128 : 32;
            return Networks.Subnet(block, addressBits - args[2].Whole - System.Net.IPNetwork.Parse(block).PrefixLength, number);
        }
    }

    /// <summary>
    /// Evaluates <c>Ref</c>, or <c>Fn::GetAtt</c> if the name contains a dot. An undeclared name is treated as a resource,
    /// because SAM generates resources that are not in the template.
    /// </summary>
    private Value Named(string name, Scope? scope)
    {
        if ((scope?.Find(name) ?? _parameters[name]) is { } variable)
        {
            return variable;
        }

        return WithItems(name, scope).Split('.') switch
        {
            ["AWS::NoValue"] => Value.Null,
            ["AWS::Partition"] => "aws",
            ["AWS::URLSuffix"] => "amazonaws.com",
            [['A', 'W', 'S', ':', ..]] => CreateUnknownPseudoParameter(name),
            [var stack, "Outputs", var output] when _nested[stack] is { } nested => GetNestedOutput(nested, output),
            var segments => Symbols.Reference(KeyOf(segments[0]), segments.Length > 1 ? segments[^1] : "id"),
        };
    }

    private Value CreateUnknownPseudoParameter(string name) =>
        Symbols.Unknown(name == "AWS::StackName" ? KeyOf(name) : name, $"'{name}' is chosen at deployment time");

    private Value GetNestedOutput(Value nestedStack, string output) =>
        nestedStack.Data is CloudFormationStack stack
            ? stack._outputs[output] ?? throw Operands.Wanted("a declared output")
            : Symbols.Below(nestedStack, output);

    private Value Substitute(Value text, Value variables, Scope? scope)
    {
        return Symbols.ByMarks(text with { Data = Placeholder().Replace(WithItems(text.String, scope), ExpandPlaceholder) });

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

            return _evaluation.Budget.Walk(variables.Map?.GetValueOrDefault(name) ?? Named(name, scope)).Text ?? "";
        }
    }

    private sealed record Entry(string Key, SourcePosition At, YamlNode Node, Scope? Scope);
}
