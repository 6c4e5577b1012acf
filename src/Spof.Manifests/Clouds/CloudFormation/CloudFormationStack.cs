using System.Text.RegularExpressions;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.CloudFormation;

/// <summary>One stack of a template, with the transforms of SAM's globals and of the language extensions.</summary>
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

    /// <param name="deployment">What it is, or is nested in.</param>
    /// <param name="templates">Paths of all templates.</param>
    /// <param name="paths">Its template, after those of the stacks around it.</param>
    /// <param name="name">Its name, after those of the stacks around it.</param>
    /// <param name="inputs">Its parameters by name.</param>
    public CloudFormationStack(
        CloudDeployment deployment,
        IReadOnlyCollection<string> templates,
        string[] paths,
        string name,
        Value inputs
    )
    {
        (_deployment, _evaluation, _templates, _template, _name) = (
            deployment,
            deployment.Evaluation,
            templates,
            deployment.Document(paths[^1]),
            name
        );
        (_parameters, _conditions, _outputs, _nested) = (new(_evaluation), new(_evaluation), new(_evaluation), new(_evaluation));
        _evaluation.Budget.Spend(1000);
        Section("Parameters").ForEach(p => _parameters.Declare(p.Key, p.At, () => Input(p, inputs[p.Key])));
        Section("Conditions").ForEach(c => _conditions.Declare(c.Key, c.At, () => Evaluate(c.Node, c.Scope)));
        Section("Outputs").ForEach(o => _outputs.Declare(o.Key, o.At, () => Evaluate(o.Node["Value"], o.Scope)));
        Section("Resources").ForEach(r => _resources[r.Key] = r);
        foreach (
            var stack in _resources.Values.Where(r =>
                r.Node["Type"]?.Text is "AWS::CloudFormation::Stack" or "AWS::Serverless::Application"
            )
        )
        {
            _nested.Declare(stack.Key, stack.At, () => Nest(stack, paths));
        }

        foreach (var output in Section("Outputs").Where(o => o.Node["Export"] is not null && ConditionOf(o).Truth != false))
        {
            deployment.Exports[Evaluate(output.Node["Export"], output.Scope)["Name"].Text ?? ""] = () => _outputs[output.Key]!;
        }
    }

    private Symbols Symbols => _evaluation.Symbols;

    /// <summary>Adds its resources, and those of the stacks in it, to the deployment.</summary>
    public void DeclareResources(Doubt? existence = null)
    {
        CheckRulesAndMacros();
        var deployed = _resources
            .Values.Where(r => ConditionOf(r).Truth != false)
            .Select(r => (Resource: r, Stack: _nested[r.Key]))
            .ToList();
        foreach (var (resource, stack) in deployed)
        {
            var doubt = ConditionOf(resource).Unknown ?? existence;
            _evaluation.Try(
                resource.At,
                stack is not null
                    ? () => (stack.Data as CloudFormationStack)?.DeclareResources(doubt)
                    : () =>
                    {
                        var type = resource.Node["Type"]?.Text ?? throw Operands.Wanted("a resource with a type");
                        var globals = Evaluate(
                            type.Split("::") is [_, "Serverless", var kind] ? _template.Find("Globals", kind) : null,
                            null
                        );
                        var label = resource.Node.Find("Metadata", "aws:cdk:path")?.Text?.Split('/')
                            is [_, .. { Length: > 0 } steps, _]
                            ? string.Join('-', steps)
                            : resource.Key;
                        var setUp = resource.Node.Find("Metadata", "AWS::CloudFormation::Init") is { } init
                            ? Value.MapOf(("Metadata", Evaluate(init, resource.Scope)))
                            : Value.Null;
                        var properties = Over(globals.Or(setUp), Evaluate(resource.Node["Properties"], resource.Scope));
                        _deployment.Add(
                            new(
                                KeyOf(resource.Key),
                                $"cfn:{_name}/{resource.Key}",
                                type,
                                string.Join('/', _name.Split('/').Skip(1).Append(label)),
                                resource.At,
                                properties
                            )
                            {
                                Existence = doubt,
                            }
                        );
                    }
            );
        }
    }

    /// <summary>Maps are merged with the globals, lists joined with them.</summary>
    private static Value Over(Value global, Value own) =>
        global.IsObject && own.IsObject ? Operands.Merge([global, own], Over)
        : global.IsList && own.IsList ? own with { Data = global.Items.Concat(own.Items).ToList() }
        : own.Or(global);

    [GeneratedRegex(@"([$&])\{([^{}]*)\}")]
    private static partial Regex Placeholder();

    /// <summary>Puts the items of the loops around a name into it.</summary>
    private static string WithItems(string name, Scope? scope) =>
        scope is null
            ? name
            : Placeholder()
                .Replace(name, m =>
                    scope.Find(m.Groups[2].Value)?.Text is { } item
                        ? string.Concat(item.Where(c => m.Value[0] == '$' || char.IsAsciiLetterOrDigit(c)))
                        : m.Value
                );

    private string KeyOf(string logicalId) => $"{_deployment.Root.Path} {_name}/{logicalId}";

    private List<Entry> Section(string name) => [.. Entries(_template[name], null)];

    private Value ConditionOf(Entry entry) =>
        entry.Node["Condition"] is { } name
            ? _evaluation.Guard(name.At, () => Condition(WithItems(Evaluate(name, entry.Scope).String, entry.Scope)))
            : true;

    private Value Condition(string name) => _conditions[name] ?? throw Operands.Wanted("a declared condition");

    private void CheckRulesAndMacros()
    {
        foreach (
            var rule in Section("Rules").Select(r => Evaluate(r.Node, null)).Where(r => r["RuleCondition"].Data is null or true)
        )
        {
            rule["Assertions"]
                .Items.FindAll(a => a["Assert"].Data is false)
                .ForEach(a => _evaluation.AddGap(a["Assert"].At, "the parameters violate this rule", GapKind.Error));
        }

        foreach (
            var macro in Operands
                .Flatten(Evaluate(_template["Transform"], null))
                .Items.Where(t => t.Text?.StartsWith("AWS::", StringComparison.Ordinal) == false)
        )
        {
            _evaluation.AddGap(macro.At, "this macro is not run", deploys: true);
        }
    }

    /// <summary>The default of a parameter of the Systems Manager is the name under which its value is looked up.</summary>
    private Value Input(Entry parameter, Value given)
    {
        var (type, standard) = (parameter.Node["Type"]?.Text ?? "", Evaluate(parameter.Node["Default"], null));
        var value = given.IsNull && !_name.Contains('/') ? _deployment.DefaultOf(parameter.Key, standard) : given.Or(standard);
        return value.IsNull || type.StartsWith("AWS::SSM::Parameter::Value", StringComparison.Ordinal)
            ? _evaluation.Missing("the parameter", parameter.Key, parameter.At)
            : Shielded(type.Contains("List", StringComparison.Ordinal) && !value.IsList ? Split(",", value) : value);

        Value Shielded(Value typed) =>
            parameter.Node["NoEcho"]?.Text is "true" or "True" ? _evaluation.Secrets.Hide(typed) : typed;
    }

    /// <summary>The id of a resource holds no separator; any other unknown may.</summary>
    private Value Split(string separator, Value text) =>
        Symbols.Only(text) is { Resource: null }
            ? text
            : _evaluation.Secrets.Compute([text], a =>
                new(
                    a[0]
                        .String.Split(separator, StringSplitOptions.TrimEntries)
                        .Select(part => Symbols.ByMarks(new(part, text.At)))
                        .ToList(),
                    text.At
                )
            )!;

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
            nested = paths.Contains(path)
                ? throw new EvaluationException("a stack contains itself")
                : new(
                    new CloudFormationStack(
                        _deployment,
                        _templates,
                        [.. paths, path],
                        $"{_name}/{stack.Key}",
                        properties["Parameters"]
                    )
                )
        );
        return nested;
    }

    /// <summary>The entries of a mapping, with those that <c>Fn::ForEach</c> makes.</summary>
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

    /// <summary>A node without regard to its tag. What is <c>AWS::NoValue</c> is left out.</summary>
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
                { Text: ['{', '{', 'r', 'e', 's', 'o', 'l', 'v', 'e', ':', ..] } => new(node.Text, node.At)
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

    private Value? Compute(string name, Value[] a) =>
        name switch
        {
            "Join" => _evaluation.Join(a[0].String, a[1].List),
            "Select" => a[1].List[a[0].Whole],
            "FindInMap" => _template.Find("Mappings", a[0].String, a[1].String, a[2].String) is { } found
                ? Evaluate(found, null)
                : a[3]["DefaultValue"],
            "Cidr" => Value.ListOf(
                Enumerable
                    .Range(0, checked((short)a[1].Whole))
                    .Select(i =>
                        Networks.Subnet(
                            a[0].String,
                            (a[0].String.Contains(':') ? 128 : 32)
                                - a[2].Whole
                                - System.Net.IPNetwork.Parse(a[0].String).PrefixLength,
                            i
                        )
                    )
            ),
            "Contains" => a[0].List.Exists(item => item.Text == a[1].Text),
            "EachMemberEquals" => a[0].List.TrueForAll(item => item.Text == a[1].Text),
            "EachMemberIn" => !a[0].List.ExceptBy(a[1].List.Select(item => item.Text), item => item.Text).Any(),
            _ => null,
        };

    /// <summary>What <c>Ref</c> or, with a dot, <c>Fn::GetAtt</c> gives. SAM makes resources that the template does not declare.</summary>
    private Value Named(string name, Scope? scope) =>
        scope?.Find(name)
        ?? _parameters[name]
        ?? WithItems(name, scope).Split('.') switch
        {
            ["AWS::NoValue"] => Value.Null,
            ["AWS::Partition"] => "aws",
            ["AWS::URLSuffix"] => "amazonaws.com",
            [['A', 'W', 'S', ':', ..]] => Symbols.Unknown(
                name == "AWS::StackName" ? KeyOf(name) : name,
                $"'{name}' is chosen at deployment time"
            ),
            [var stack, "Outputs", var output] when _nested[stack] is { } nested => nested.Data is CloudFormationStack read
                ? read._outputs[output] ?? throw Operands.Wanted("a declared output")
                : Symbols.Below(nested, output),
            var steps => Symbols.Reference(KeyOf(steps[0]), steps.Length > 1 ? steps[^1] : "id"),
        };

    private Value Substitute(Value text, Value variables, Scope? scope) =>
        Symbols.ByMarks(
            text with
            {
                Data = Placeholder()
                    .Replace(WithItems(text.String, scope), match => match.Groups[2].Value.Trim() switch
                        {
                            _ when match.Value[0] == '&' => match.Value,
                            ['!', .. var literal] => $"${{{literal}}}",
                            var name => _evaluation.Budget.Walk(variables.Map?.GetValueOrDefault(name) ?? Named(name, scope)).Text
                                ?? "",
                        }),
            }
        );

    private sealed record Entry(string Key, SourcePosition At, YamlNode Node, Scope? Scope);
}
