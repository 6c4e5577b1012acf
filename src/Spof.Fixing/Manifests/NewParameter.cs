using System.Text.Json;
using Spof.Manifests.Values;
using Spof.Shared;

namespace Spof.Fixing.Manifests;

/// <summary>Creates the edits that declare and use a new Bicep parameter or Terraform variable.</summary>
/// <param name="description">The words of its name.</param>
/// <param name="defaultValue">The literal that it replaces, or null for a property that was not set.</param>
/// <param name="wanted">The value for production, which gives the type.</param>
/// <param name="isBicep">False for Terraform.</param>
internal sealed class NewParameter(string description, Value defaultValue, Value wanted, bool isBicep)
{
    public string Name { get; } =
        isBicep ? FormatCamelCase(description) : string.Join('_', NameTokenizer.SplitIntoWords(description));

    /// <summary>The path of its argument in a module call.</summary>
    public string[] ArgumentPath => isBicep ? ["params", Name] : [Name];

    private string Reference => isBicep ? Name : $"var.{Name}";

    private string DefaultLiteral => defaultValue.IsNull ? "null" : BlockEditor.FormatLiteral(defaultValue, isBicep);

    public static string FormatCamelCase(string words) =>
        JsonNamingPolicy.CamelCase.ConvertName(string.Concat(NameTokenizer.SplitIntoWords(words).Select(Phrases.Capitalize)));

    public IEnumerable<TextEdit[]> ReplaceLiteral(SourcePosition at) => TextEdit.ReplaceLiteral(at, DefaultLiteral, Reference);

    public TextEdit PassTo(SourcePosition call) => AssignTo(call, ArgumentPath);

    /// <summary>Adds a property with this value to a resource or a module call.</summary>
    public TextEdit AssignTo(SourcePosition block, string[] path)
    {
        // The editor writes only literals, so the reference replaces a string afterwards.
        Value marker = $"reference to {Name}";
        var edit = BlockEditor.Add(block, path, marker);
        return new(block, text =>
            edit.Apply(text)?.Replace(BlockEditor.FormatLiteral(marker, isBicep), Reference, StringComparison.Ordinal)
        );
    }

    /// <summary>
    /// Returns the declaration. Its position is before the first line, so that it is applied after all other edits.
    /// </summary>
    public TextEdit DeclareIn(string file) => new(new(file, 1, Column: 0), Declare);

    private string? Declare(string text)
    {
        var type = (defaultValue.Data ?? wanted.Data) switch
        {
            bool => "bool",
            string => "string",
            _ => isBicep ? "int" : "number",
        };
        var header = isBicep ? $"param {Name} " : $"variable \"{Name}\" ";
        if (text.Contains(header, StringComparison.Ordinal))
        {
            return null;
        }

        var bicepDefault = defaultValue.IsNull ? "?" : $" = {DefaultLiteral}";
        string[] declaration = isBicep
            ? [header + type + bicepDefault]
            : [header + "{", $"  type    = {type}", $"  default = {DefaultLiteral}", "}"];
        var lines = new SourceLines(text);
        var lastParameter = Enumerable
            .Range(1, lines.Count)
            .LastOrDefault(
                line => lines[line].StartsWith("param ", StringComparison.Ordinal) && lines[line + 1].Length == 0,
                lines.Count
            );
        return lines.InsertAfter(lastParameter, ["", .. declaration]).ToString();
    }
}
