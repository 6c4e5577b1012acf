using System.Globalization;
using System.IO.Enumeration;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;
using Spof.Shared;

namespace Spof.Manifests.Clouds.Terraform;

/// <summary>The model of a remote Terraform module: an item of <c>terraformModules</c> in a catalog.</summary>
/// <param name="SourcePatterns">Patterns for the <c>source</c> argument of a module call. An asterisk matches any text.</param>
/// <param name="Body">The variables, resources and outputs. They have no positions, so findings point to the module call.</param>
internal sealed record TerraformModuleModel(string[] SourcePatterns, HclBlock Body)
{
    /// <summary>Returns true if the model describes a module source, with or without its query (<c>?ref=v1</c>).</summary>
    public bool Matches(string source) =>
        SourcePatterns.Any(pattern =>
            FileSystemName.MatchesSimpleExpression(pattern, source)
            || FileSystemName.MatchesSimpleExpression(pattern, source.Split('?')[0])
        );

    /// <summary>Reads one module. Errors are reported through <paramref name="fields"/>.</summary>
    public static TerraformModuleModel Read(JsonFields fields)
    {
        fields.GetString("notes");
        fields.Require("resources");
        var body = new HclBlock("", [], null);
        body.Blocks.AddRange(
            fields.GetMembers("inputDefaults").Select(input => CreateBlock("variable", "default", input, fields))
        );
        body.Blocks.AddRange(fields.GetObjects("resources", ReadResource));
        body.Blocks.AddRange(fields.GetMembers("outputs").Select(output => CreateBlock("output", "value", output, fields)));
        var countsByAddress = body.GetBlocks("resource").CountBy(resource => string.Join('.', resource.Labels));
        if (countsByAddress.Any(address => address.Value > 1))
        {
            fields.ReportError("resources of the same type need different names", fields.Get("resources"));
        }

        return new(fields.GetRequiredStrings("source"), body);
    }

    private static HclBlock CreateBlock(string type, string attribute, JsonMember member, JsonFields fields) =>
        new(type, [member.Name], null) { Attributes = { [attribute] = new(null, ReadExpression(member.Value, fields), null) } };

    private static HclBlock ReadResource(JsonFields fields)
    {
        var resource = new HclBlock("resource", [fields.GetRequiredString("type"), fields.GetString("name") ?? "this"], null);
        foreach (var argument in fields.GetMembers("arguments"))
        {
            resource.Attributes[argument.Name] = new(null, ReadExpression(argument.Value, fields), null);
        }

        return resource;
    }

    /// <summary>Converts a value as the JSON syntax of Terraform does: each string is a template.</summary>
    private static Expression ReadExpression(JsonValue value, JsonFields fields) =>
        value.Kind switch
        {
            JsonKind.Object => new ObjectExpression([
                .. value.Members.Select(member => new ObjectPropertySyntax(
                    new LiteralExpression(member.Name),
                    ReadExpression(member.Value, fields),
                    null
                )),
            ]),
            JsonKind.Array => new ListExpression([.. value.Items.Select(item => ReadExpression(item, fields))]),
            JsonKind.String => ReadTemplate(value, fields),
            JsonKind.Number => new LiteralExpression(
                ValueOperations.FromNumber(double.Parse(value.Text, CultureInfo.InvariantCulture))
            ),
            JsonKind.Null => new LiteralExpression(Value.Null),
            _ => new LiteralExpression(value.Kind == JsonKind.True),
        };

    private static Expression ReadTemplate(JsonValue value, JsonFields fields)
    {
        try
        {
            return new HclParser(value.Text, null).ReadTemplateFile();
        }
        catch (EvaluationException error)
        {
            fields.ReportError($"the Terraform expression is invalid ({error.Message})", value);
            return new LiteralExpression(Value.Null);
        }
    }
}
