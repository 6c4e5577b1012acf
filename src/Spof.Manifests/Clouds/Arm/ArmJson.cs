using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.Arm;

/// <summary>Templates in JSON, with resources as a list or by their symbolic names, and the expressions in their texts.</summary>
internal sealed class ArmJson(string text, SourcePosition start) : ExpressionParser(text, start)
{
    /// <summary>What the index of the loop of a resource or output is called; that of a loop with a name has this before it.</summary>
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
            var isNullable =
                (
                    parameter["nullable"] ?? root.Find("definitions", parameter["$ref"]?.Text?.Split('/')[^1] ?? "", "nullable")
                )?.Boolean == true;
            var standard =
                Member(parameter, "defaultValue") is { } given ? Read(given)
                : isNullable ? new Literal(Value.Null)
                : null;
            template.Parameters.Add(
                new(name, standard, parameter["type"]?.Text?.StartsWith("secure", StringComparison.OrdinalIgnoreCase) == true, at)
            );
        }

        foreach (var variable in ReadObject(root["variables"]?.Entries ?? []).Properties)
        {
            template.Variables[(variable.Key as Literal)?.Value.Text ?? ""] = variable;
        }

        foreach (
            var (space, (name, at, function)) in (root["functions"]?.Items ?? []).SelectMany(
                f => f["members"]?.Entries ?? [],
                (f, member) => (f["namespace"]?.Text, member)
            )
        )
        {
            template.Variables[$"{space}.{name}"] = new(
                null,
                new Lambda(
                    [.. (function["parameters"]?.Items ?? []).Select(p => $"parameter {p["name"]?.Text}")],
                    Read(function.Find("output", "value"))
                ),
                at
            );
        }

        foreach (var (name, at, output) in root["outputs"]?.Entries ?? [])
        {
            template.Outputs[name] = new(
                null,
                output["copy"] is { } copy ? new For(LoopOf(copy, CopyIndex), Read(copy["input"])) : Read(output["value"]),
                at
            );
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
        while (
            (
                Take(".") ? new Literal(ReadWord())
                : Take("[") ? Before(ReadExpression(), "]")
                : null
            )
                is { } key
        )
        {
            target = new MemberAccess(target, key);
        }

        return target;
    }

    private static YamlNode? Member(YamlNode node, string key) =>
        node.Entries.Where(e => e.Key.Equals(key, StringComparison.OrdinalIgnoreCase)).Select(e => e.Value).FirstOrDefault();

    private static void AddResources(ArmTemplate template, YamlNode? all, ArmResource? parent)
    {
        foreach (
            var (symbol, at, node) in (all?.Entries ?? []).Concat(
                (all?.Items ?? []).Select(item => new YamlEntry($"#{template.Resources.Count}", item.At, item))
            )
        )
        {
            try
            {
                var type = Member(node, "type")?.Text ?? "";
                var inline = type.Equals(ArmTemplate.DeploymentType, StringComparison.OrdinalIgnoreCase)
                    ? node.Find("properties", "template")
                    : null;
                var body = inline is null
                    ? node.Entries
                    : node
                        .Entries.Where(e => e.Key != "properties")
                        .Concat(node["properties"]!.Entries.Where(e => e.Key != "template"));
                template.Resources.Add(
                    new(symbol, type, parent, at)
                    {
                        IsExisting = node["existing"]?.Boolean == true,
                        Loop = node["copy"] is { } copy ? LoopOf(copy, CopyIndex) : null,
                        Condition = node["condition"] is { } condition ? Read(condition) : null,
                        Body = ReadObject(
                            body.Where(e => e.Key is not ("copy" or "resources" or "condition" or "comments" or "metadata"))
                        ),
                        Template = inline is YamlMapping ? ReadTemplate(inline) : null,
                    }
                );
                AddResources(template, node["resources"], template.Resources[^1]);
            }
            catch (EvaluationException broken)
            {
                template.Errors.Add(broken);
            }
        }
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
