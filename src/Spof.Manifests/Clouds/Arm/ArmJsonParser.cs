using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.Arm;

/// <summary>Parses ARM JSON templates and their expressions. Resources may be a list or keyed by symbolic name.</summary>
internal sealed class ArmJsonParser(string text, SourcePosition start) : ExpressionParser(text, start)
{
    /// <summary>
    /// The prefix of the variables that hold the value of <c>copyIndex()</c>. The prefix alone names the index of a resource or
    /// output loop. Followed by a loop's name, it names the index of that loop.
    /// </summary>
    public const string CopyIndexVariablePrefix = "copy ";

    private static readonly Dictionary<string, string> OperatorsByFunctionName = new(StringComparer.OrdinalIgnoreCase)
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
            template.Parameters.Add(new(name, ReadDefaultValue(root, parameter), at));
            template.TypeParts.AddRange(ReadTypeParts(template.Parameters[^1].TypeName, "", parameter));
        }

        template.TypeParts.AddRange(
            (root["definitions"]?.Entries ?? []).SelectMany(type => ReadTypeParts(type.Key, "", type.Value))
        );
        foreach (var variable in ReadObject(root["variables"]?.Entries ?? []).Properties)
        {
            template.Variables[(variable.Key as LiteralExpression)?.Value.Text ?? ""] = variable;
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
                ? new ForExpression(ReadCopyLoop(copy, CopyIndexVariablePrefix), ReadValue(copy["input"]))
                : ReadValue(output["value"]);
            template.Outputs[name] = new(null, value, at);
            template.SecureOutputs.UnionWith(IsSecure(output) ? [name] : []);
        }

        AddResources(template, root["resources"], null);
        return template;
    }

    protected override bool IsIdentifierChar(char c) => base.IsIdentifierChar(c) || c == '$';

    protected override Expression ReadOperand()
    {
        if (CurrentChar == '\'')
        {
            var (at, parts) = (GetCurrentPosition(), new List<string>());
            while (TryConsumeAdjacent("'"))
            {
                parts.Add(ExpectAfter(ReadWhile(c => c is not ('\'' or '\0')), "'"));
            }

            return new LiteralExpression(new(string.Join('\'', parts), at));
        }

        var name = ExpectAfter(ReadWhile(c => IsIdentifierChar(c) || c == '.'), "(");
        var arguments = ReadItems(")", ReadExpression);
        return (name.ToLowerInvariant(), arguments) switch
        {
            ("if", [var condition, var then, var otherwise]) => new ConditionalExpression(condition, then, otherwise),
            ("lambda", [.. var names, var body]) => new LambdaExpression(
                [.. names.OfType<LiteralExpression>().Select(n => n.Value.AsString)],
                body
            ),
            ("lambdavariables", [LiteralExpression variable]) => new VariableExpression(variable.Value.AsString),
            ("createarray", _) => new ListExpression(arguments),
            ("createobject", _) => new ObjectExpression([
                .. arguments.Chunk(2).Select(pair => new ObjectPropertySyntax(pair[0], pair[^1], GetCurrentPosition())),
            ]),
            ("tryget", [var target, .. var keys]) => keys.Aggregate(target, (outer, key) =>
                new MemberAccessExpression(outer, key, IsSafe: true)
            ),
            ("indexfromend" or "tryindexfromend", [var list, var index]) => new MemberAccessExpression(
                list,
                new CallExpression("-", new CallExpression("length", list), index),
                IsSafe: name[0] == 't' // tryIndexFromEnd
            ),
            _ => new CallExpression(OperatorsByFunctionName.GetValueOrDefault(name, name), [.. arguments]),
        };
    }

    protected override Expression ReadPostfixOperations(Expression target)
    {
        while (ReadAccessKey() is { } key)
        {
            target = new MemberAccessExpression(target, key);
        }

        return target;
    }

    /// <summary>Reads <c>.name</c> or <c>[index]</c>. Returns null if neither follows.</summary>
    private Expression? ReadAccessKey()
    {
        if (TryConsume("."))
        {
            return new LiteralExpression(ReadIdentifier());
        }

        return TryConsume("[") ? ExpectAfter(ReadExpression(), "]") : null;
    }

    private static bool IsSecure(YamlNode type) =>
        GetPropertyIgnoreCase(type, "type")?.Text?.StartsWith("secure", StringComparison.OrdinalIgnoreCase) == true;

    private static string GetTypeName(YamlNode type) => type["$ref"]?.Text?.Split('/')[^1] ?? "";

    private static IEnumerable<ArmTypePart> ReadTypeParts(string owner, string property, YamlNode type) =>
        [
            new(owner, property, IsSecure(type) ? ArmTypePart.Secure : GetTypeName(type)),
            .. (type["properties"]?.Entries ?? []).SelectMany(inner => ReadTypeParts(owner, inner.Key, inner.Value)),
            .. type["items"] is { } items ? ReadTypeParts(owner, property, items) : [],
        ];

    /// <summary>Reads the default of a parameter. A nullable parameter defaults to a null literal.</summary>
    private static Expression? ReadDefaultValue(YamlNode root, YamlNode parameter)
    {
        if (GetPropertyIgnoreCase(parameter, "defaultValue") is { } defaultValue)
        {
            return ReadValue(defaultValue);
        }

        var nullable = parameter["nullable"] ?? root.Find("definitions", GetTypeName(parameter), "nullable");
        return nullable?.BooleanValue == true ? new LiteralExpression(Value.Null) : null;
    }

    private static LambdaExpression ReadFunction(YamlNode function) =>
        new(
            [.. (function["parameters"]?.Items ?? []).Select(p => $"parameter {p["name"]?.Text}")],
            ReadValue(function.Find("output", "value"))
        );

    private static YamlNode? GetPropertyIgnoreCase(YamlNode node, string key) =>
        node.Entries.Where(e => e.Key.Equals(key, StringComparison.OrdinalIgnoreCase)).Select(e => e.Value).FirstOrDefault();

    private static void AddResources(ArmTemplate template, YamlNode? resources, ArmResourceDeclaration? parent)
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

    private static ArmResourceDeclaration ReadResource(
        string symbol,
        SourcePosition at,
        YamlNode node,
        ArmResourceDeclaration? parent
    )
    {
        var type = GetPropertyIgnoreCase(node, "type")?.Text ?? "";
        var isDeployment = type.Equals(ArmTemplate.DeploymentType, StringComparison.OrdinalIgnoreCase);
        var inlineTemplate = isDeployment ? node.Find("properties", "template") : null;
        var entries = inlineTemplate is null
            ? node.Entries
            : node.Entries.Where(e => e.Key != "properties").Concat(node["properties"]!.Entries.Where(e => e.Key != "template"));
        var loop = node["copy"] is { } copy ? ReadCopyLoop(copy, CopyIndexVariablePrefix) : null;
        var condition = node["condition"] is { } conditionNode ? ReadValue(conditionNode) : null;
        return new(symbol, type, parent, at)
        {
            IsExisting = node["existing"]?.BooleanValue == true,
            Loop = loop,
            Condition = condition,
            Body = ReadObject(
                entries.Where(e => e.Key is not ("copy" or "resources" or "condition" or "comments" or "metadata"))
            ),
            NestedTemplate = inlineTemplate is YamlMapping ? ReadTemplate(inlineTemplate) : null,
        };
    }

    private static LoopClause ReadCopyLoop(YamlNode copy, string? alias) =>
        new(
            alias,
            CopyIndexVariablePrefix + copy["name"]?.Text?.ToLowerInvariant(),
            new CallExpression("range", new LiteralExpression(0L), ReadValue(copy["count"]))
        );

    private static Expression ReadValue(YamlNode? node) =>
        node switch
        {
            null => new LiteralExpression(Value.Null),
            YamlMapping => ReadObject(node.Entries),
            YamlSequence => new ListExpression([.. node.Items.Select(ReadValue)]),
            YamlScalar { IsPlain: false } text => ReadStringOrExpression(text.Value, text.At),
            _ => new LiteralExpression(YamlValueConverter.Default.ToValue(node)),
        };

    private static Expression ReadStringOrExpression(string text, SourcePosition at) =>
        text switch
        {
            ['[', '[', .., ']'] => new LiteralExpression(new(text[1..], at)),
            ['[', .. var inside, ']'] => new ArmJsonParser(inside, at).ReadExpression(),
            _ => new LiteralExpression(new(text, at)),
        };

    private static ObjectExpression ReadObject(IEnumerable<YamlEntry> entries) =>
        new([.. entries.SelectMany(ReadObjectProperties)]);

    private static IEnumerable<ObjectPropertySyntax> ReadObjectProperties(YamlEntry entry)
    {
        if (entry is { Key: "copy", Value: YamlSequence copies })
        {
            return copies.Items.Select(ReadCopiedProperty);
        }

        var name = ReadStringOrExpression(entry.Key, entry.KeyPosition);
        return [new ObjectPropertySyntax(name, ReadValue(entry.Value), entry.KeyPosition)];
    }

    private static ObjectPropertySyntax ReadCopiedProperty(YamlNode copy)
    {
        var name = ReadValue(copy["name"]);
        var loop = new ForExpression(ReadCopyLoop(copy, alias: null), ReadValue(copy["input"]));
        return new ObjectPropertySyntax(name, loop, copy.At);
    }
}
