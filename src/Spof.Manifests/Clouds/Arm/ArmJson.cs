using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.Arm;

/// <summary>Parses ARM JSON templates and their expressions. Resources may be a list or keyed by symbolic name.</summary>
internal sealed class ArmJson(string text, SourcePosition start) : ExpressionParser(text, start)
{
    /// <summary>The variable name of a resource or output loop's index, and the name prefix for a named loop.</summary>
    public const string CopyIndex = "copy ";

    private static readonly Dictionary<string, string> Operators = new(StringComparer.OrdinalIgnoreCase)
    {
        ["and"] = "&&",
        ["or"] = "||",
        ["not"] = "!",
        ["coalesce"] = "??",
        ["equals"] = "==",
        ["less"] = "<",
        ["lessOrEquals"] = "<=",
        ["greater"] = ">",
        ["greaterOrEquals"] = ">=",
        ["add"] = "+",
        ["sub"] = "-",
        ["mul"] = "*",
        ["div"] = "/",
        ["mod"] = "%",
    };

    public static ArmTemplate ReadTemplate(YamlNode root)
    {
        var template = new ArmTemplate(root.At.Path);
        foreach (var (name, at, parameter) in root["parameters"]?.Entries ?? [])
        {
            var isSecure = parameter["type"]?.Text?.StartsWith("secure", StringComparison.OrdinalIgnoreCase) == true;
            template.Parameters.Add(new(name, ReadDefaultValue(root, parameter), isSecure, at));
        }

        foreach (var variable in ReadObject(root["variables"]?.Entries ?? []).Properties)
        {
            template.Variables[(variable.Key as Literal)?.Value.Text ?? ""] = variable;
        }

        foreach (var group in root["functions"]?.Items ?? [])
        {
            foreach (var (name, at, function) in group["members"]?.Entries ?? [])
            {
                template.Variables[$"{group["namespace"]?.Text}.{name}"] = new(null, ReadFunction(function), at);
            }
        }

        foreach (var (name, at, output) in root["outputs"]?.Entries ?? [])
        {
            var value = output["copy"] is { } copy
                ? new For(LoopOf(copy, CopyIndex), Read(copy["input"]))
                : Read(output["value"]);
            template.Outputs[name] = new(null, value, at);
        }

        AddResources(template, root["resources"], null);
        return template;
    }

    protected override bool IsInWord(char c) => base.IsInWord(c) || c == '$';

    protected override Expression ReadOperand()
    {
        if (Current == '\'')
        {
            var (at, parts) = (Here(), new List<string>());
            while (TakeHere("'"))
            {
                parts.Add(Before(ReadWhile(c => c is not ('\'' or '\0')), "'"));
            }

            return new Literal(new(string.Join('\'', parts), at));
        }

        var name = Before(ReadWhile(c => IsInWord(c) || c == '.'), "(");
        var arguments = ReadItems(")", ReadExpression);
        return (name.ToLowerInvariant(), arguments) switch
        {
            ("if", [var condition, var then, var otherwise]) => new Conditional(condition, then, otherwise),
            ("lambda", [.. var names, var body]) => new Lambda([.. names.OfType<Literal>().Select(n => n.Value.String)], body),
            ("lambdavariables", [Literal variable]) => new Variable(variable.Value.String),
            ("createarray", _) => new ListExpression(arguments),
            ("createobject", _) => new ObjectExpression([
                .. arguments.Chunk(2).Select(pair => new Property(pair[0], pair[^1], Here())),
            ]),
            ("tryget", [var target, .. var keys]) => keys.Aggregate(target, (outer, key) =>
                new MemberAccess(outer, key, IsSafe: true)
            ),
            ("indexfromend" or "tryindexfromend", [var list, var index]) => new MemberAccess(
                list,
                new Call("-", new Call("length", list), index),
                name[0] == 't'
            ),
            _ => new Call(Operators.GetValueOrDefault(name, name), [.. arguments]),
        };
    }

    protected override Expression ReadAccesses(Expression target)
    {
        while (ReadAccessKey() is { } key)
        {
            target = new MemberAccess(target, key);
        }

        return target;
    }

    /// <summary>Reads <c>.name</c> or <c>[index]</c>. Returns null if neither follows.</summary>
    private Expression? ReadAccessKey()
    {
        if (Take("."))
        {
            return new Literal(ReadWord());
        }

        return Take("[") ? Before(ReadExpression(), "]") : null;
    }

    /// <summary>Reads the default of a parameter. A nullable parameter defaults to a null literal.</summary>
    private static Expression? ReadDefaultValue(YamlNode root, YamlNode parameter)
    {
        if (Member(parameter, "defaultValue") is { } defaultValue)
        {
            return Read(defaultValue);
        }

        var typeName = parameter["$ref"]?.Text?.Split('/')[^1] ?? "";
        var nullable = parameter["nullable"] ?? root.Find("definitions", typeName, "nullable");
        return nullable?.Boolean == true ? new Literal(Value.Null) : null;
    }

    private static Lambda ReadFunction(YamlNode function) =>
        new(
            [.. (function["parameters"]?.Items ?? []).Select(p => $"parameter {p["name"]?.Text}")],
            Read(function.Find("output", "value"))
        );

    private static YamlNode? Member(YamlNode node, string key) =>
        node.Entries.Where(e => e.Key.Equals(key, StringComparison.OrdinalIgnoreCase)).Select(e => e.Value).FirstOrDefault();

    private static void AddResources(ArmTemplate template, YamlNode? resources, ArmResource? parent)
    {
        // The query is lazy, so each list item is numbered by the count of resources that were added before it.
        var unnamed = (resources?.Items ?? []).Select(item => new YamlEntry($"#{template.Resources.Count}", item.At, item));
        foreach (var (symbol, at, node) in (resources?.Entries ?? []).Concat(unnamed))
        {
            try
            {
                var resource = ReadResource(symbol, at, node, parent);
                template.Resources.Add(resource);
                AddResources(template, node["resources"], resource);
            }
            catch (EvaluationException error)
            {
                template.Errors.Add(error);
            }
        }
    }

    private static ArmResource ReadResource(string symbol, SourcePosition at, YamlNode node, ArmResource? parent)
    {
        var type = Member(node, "type")?.Text ?? "";
        var isDeployment = type.Equals(ArmTemplate.DeploymentType, StringComparison.OrdinalIgnoreCase);
        var inlineTemplate = isDeployment ? node.Find("properties", "template") : null;
        var entries = inlineTemplate is null
            ? node.Entries
            : node.Entries.Where(e => e.Key != "properties").Concat(node["properties"]!.Entries.Where(e => e.Key != "template"));
        var loop = node["copy"] is { } copy ? LoopOf(copy, CopyIndex) : null;
        var condition = node["condition"] is { } conditionNode ? Read(conditionNode) : null;
        return new(symbol, type, parent, at)
        {
            IsExisting = node["existing"]?.Boolean == true,
            Loop = loop,
            Condition = condition,
            Body = ReadObject(
                entries.Where(e => e.Key is not ("copy" or "resources" or "condition" or "comments" or "metadata"))
            ),
            Template = inlineTemplate is YamlMapping ? ReadTemplate(inlineTemplate) : null,
        };
    }

    private static Loop LoopOf(YamlNode copy, string? alias) =>
        new(alias, CopyIndex + copy["name"]?.Text?.ToLowerInvariant(), new Call("range", new Literal(0L), Read(copy["count"])));

    private static Expression Read(YamlNode? node) =>
        node switch
        {
            null => new Literal(Value.Null),
            YamlMapping => ReadObject(node.Entries),
            YamlSequence => new ListExpression([.. node.Items.Select(Read)]),
            YamlScalar { IsPlain: false } text => ReadText(text.Value, text.At),
            _ => new Literal(YamlConversion.Plain.ToValue(node)),
        };

    private static Expression ReadText(string text, SourcePosition at) =>
        text switch
        {
            ['[', '[', .., ']'] => new Literal(new(text[1..], at)),
            ['[', .. var inside, ']'] => new ArmJson(inside, at).ReadExpression(),
            _ => new Literal(new(text, at)),
        };

    private static ObjectExpression ReadObject(IEnumerable<YamlEntry> entries) =>
        new([
            .. entries.SelectMany(e =>
                e is { Key: "copy", Value: YamlSequence copies }
                    ? copies.Items.Select(copy => new Property(
                        Read(copy["name"]),
                        new For(LoopOf(copy, null), Read(copy["input"])),
                        copy.At
                    ))
                    : [new Property(ReadText(e.Key, e.KeyAt), Read(e.Value), e.KeyAt)]
            ),
        ]);
}
