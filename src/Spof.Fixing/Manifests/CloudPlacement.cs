using System.Text.RegularExpressions;
using Spof.Manifests.Clouds;
using Spof.Manifests.Clouds.Arm;
using Spof.Manifests.Containers;
using Spof.Manifests.Values;
using Spof.Manifests.Yaml;

namespace Spof.Fixing.Manifests;

/// <summary>
/// Finds the places that can decide a property of a cloud resource: a parameter file, a module call, or the literal. The default
/// of a module is never edited, because other callers may rely on it.
/// </summary>
/// <param name="deployment">The root module or template with its parameter files.</param>
/// <param name="resource">The resource.</param>
/// <param name="readText">Returns the text of a file.</param>
internal sealed partial class CloudPlacement(CloudDeployment deployment, CloudResource resource, Func<string, string?> readText)
{
    /// <summary>Returns the ways to change the value that a property has.</summary>
    public IEnumerable<TextEdit[]> Replace(Value current, Value wanted, string property)
    {
        if ((current.At?.ValuePosition ?? current.At) is not { } at)
        {
            return [];
        }

        var inPlace = current.Text is { } text ? TextEdit.ReplaceLiteral(at, text, wanted.Text!) : [];
        if (FindParameterWithDefaultAt(at) is not { } parameter)
        {
            return inPlace.Concat(IntroduceParameter(at, current, wanted, property));
        }

        // A parameter of the type string needs a string, even if the resource converts it.
        var argument = current.Data is string ? (Value)wanted.Text : wanted;
        if (deployment.Root.SourcePaths.Contains(at.Path))
        {
            var files = deployment.Parameters.Paths.Reverse().Take(1);
            return files.Select(file => new[] { SetParameter(file, parameter, argument) }).Concat(inPlace);
        }

        string[] argumentPath = IsBicep(at.Path) ? ["params", parameter] : [parameter];
        return resource
            .GetModuleCalls()
            .Where(call => call.Module == at.Path || call.Module == RepositoryPath.GetFolder(at.Path))
            .Select(call => new[] { BlockEditor.Add(call.At, argumentPath, argument) });
    }

    /// <summary>Returns the ways to set a property that has no value.</summary>
    /// <param name="path">The path of the property in the syntax of the resource's format.</param>
    /// <param name="wanted">The new value.</param>
    /// <param name="parent">The object that lacks the property.</param>
    public IEnumerable<TextEdit[]> Add(string[] path, Value wanted, Value parent)
    {
        // A Bicep module can receive the whole object from its caller.
        if (
            path.Length > 1
            && parent.Map is not null
            && (parent.At?.ValuePosition ?? parent.At) is { } origin
            && IsBicep(origin.Path)
        )
        {
            return AddToBlock(origin, path[^1..], wanted, hasParent: true);
        }

        if (deployment.Root.Kind == TargetKind.CloudFormation)
        {
            return
            [
                [YamlEditor.SetInMapping(resource.At, ["Properties", .. path], wanted)],
            ];
        }

        if (ArmSources.HasJsonExtension(resource.At.Path))
        {
            return
            [
                [YamlEditor.SetInMapping(resource.At, path, wanted)],
            ];
        }

        // The resource of a remote module has the position of the call, whose arguments are not the resource's properties.
        var isResourceBlock = ReadLines(resource.At.Path)[resource.At.Line]
            .TrimStart()
            .StartsWith("resource ", StringComparison.Ordinal);
        return isResourceBlock ? AddToBlock(resource.At, path, wanted, hasParent: !parent.IsNull) : [];
    }

    /// <summary>Returns the edit that makes Terraform ignore changes of attributes; null if the resource's block cannot be edited.</summary>
    public TextEdit? IgnoreChanges(string[] attributes)
    {
        var edit = BlockEditor.IgnoreChanges(resource.At, attributes);
        var text = ReadLines(resource.At.Path).ToString();
        return edit.Apply(text) is { } edited && (edited == text || !EditableFiles.IsForeign(resource.At.Path)) ? edit : null;
    }

    private static bool IsBicep(string path) => path.EndsWith(".bicep", StringComparison.Ordinal);

    private static TextEdit AppendLine(string file, string line) => new(new(file, 1), text =>
        {
            var lines = new SourceLines(text);
            return lines.InsertAfter(lines.Count, [line]).ToString();
        });

    [GeneratedRegex("""^(?:variable\s+"?|param\s+)(?<name>[\w-]+)""")]
    private static partial Regex GetParameterDeclarationRegex();

    private SourceLines ReadLines(string path) => new((readText(path) ?? "").TrimStart('\uFEFF'));

    /// <summary>
    /// Replaces a literal that several environments share with a new parameter, which only the analyzed environment sets. Each
    /// module on the way passes it on.
    /// </summary>
    private IEnumerable<TextEdit[]> IntroduceParameter(SourcePosition at, Value current, Value wanted, string property)
    {
        if (current.Text is null)
        {
            return [];
        }

        if (Path.GetExtension(at.Path) is not (".tf" or ".bicep"))
        {
            return IntroduceTemplateParameter(at, current, wanted, property);
        }

        var parameter = new NewParameter($"{resource.Label} {property}", current, wanted, IsBicep(at.Path));
        return DeclareParameter(parameter, at, wanted, parameter.ReplaceLiteral(at));
    }

    /// <summary>Sets a property for all environments, or else from a parameter that is null in the other ones.</summary>
    private IEnumerable<TextEdit[]> AddToBlock(SourcePosition block, string[] path, Value wanted, bool hasParent)
    {
        var parameter = new NewParameter($"{resource.Label} {path[^1]}", Value.Null, wanted, IsBicep(block.Path));
        var withParameter = hasParent
            ? DeclareParameter(
                parameter,
                block,
                wanted,
                [
                    [parameter.AssignTo(block, path)],
                ]
            )
            : [];
        return withParameter.Prepend([BlockEditor.Add(block, path, wanted)]);
    }

    /// <summary>Replaces a number in the root template of ARM or CloudFormation with a parameter.</summary>
    private IEnumerable<TextEdit[]> IntroduceTemplateParameter(SourcePosition at, Value current, Value wanted, string property)
    {
        if (
            current.Data is not long
            || !deployment.Root.SourcePaths.Contains(at.Path)
            || deployment.Parameters.Paths.LastOrDefault() is not { } file
        )
        {
            return [];
        }

        var name = NewParameter.FormatCamelCase($"{resource.Label} {property}");
        var (reference, section, definition) =
            deployment.Root.Kind == TargetKind.Arm
                ? ($"\"[parameters('{name}')]\"", "parameters", Value.CreateMap(("type", "int"), ("defaultValue", current)))
                : ($"{{ \"Ref\": \"{name}\" }}", "Parameters", Value.CreateMap(("Type", "Number"), ("Default", current)));
        TextEdit[] others = [YamlEditor.SetInFile(at.Path, [section, name], definition), SetParameter(file, name, wanted)];
        return TextEdit.ReplaceLiteral(at, current.Text!, reference).Select(edits => edits.Concat(others).ToArray());
    }

    /// <summary>Adds to each use of a new parameter its declarations, and its value for the analyzed environment.</summary>
    private IEnumerable<TextEdit[]> DeclareParameter(
        NewParameter parameter,
        SourcePosition at,
        Value wanted,
        IEnumerable<TextEdit[]> uses
    )
    {
        var calls = resource
            .GetModuleCalls()
            .SkipWhile(call => call.Module != at.Path && call.Module != RepositoryPath.GetFolder(at.Path))
            .Select(call => call.At)
            .ToList();
        TextEdit assignment;
        if (deployment.Parameters.Paths.LastOrDefault() is { } file)
        {
            assignment = SetParameter(file, parameter.Name, wanted);
        }
        else if (calls is [.., var outermost])
        {
            assignment = BlockEditor.Add(outermost, parameter.ArgumentPath, wanted);
            calls.Remove(outermost);
        }
        else
        {
            return [];
        }

        TextEdit[] others =
        [
            assignment,
            .. calls.Select(parameter.PassTo),
            .. calls.Append(at).Select(use => parameter.DeclareIn(use.Path)),
        ];
        return uses.Select(edits => edits.Concat(others).ToArray());
    }

    /// <summary>Returns the name of the parameter whose default is at a position; null for any other literal.</summary>
    private string? FindParameterWithDefaultAt(SourcePosition at)
    {
        if (!IsBicep(at.Path) && Path.GetExtension(at.Path) is not (".tf" or ".tofu"))
        {
            return
                YamlEditor.FindPath(readText(at.Path), at)
                    is ["parameters" or "Parameters", var name, "defaultValue" or "Default"]
                ? name
                : null;
        }

        var lines = ReadLines(at.Path);
        var declarationLine = Enumerable
            .Range(1, at.Line)
            .LastOrDefault(line => !lines.IsBlankOrComment(line) && lines.GetIndent(line).Length == 0);
        var declaration = GetParameterDeclarationRegex().Match(lines[declarationLine]);
        return declaration.Success ? declaration.Groups["name"].Value : null;
    }

    private TextEdit SetParameter(string file, string name, Value value)
    {
        if (file.EndsWith(".tfvars", StringComparison.Ordinal))
        {
            return AppendLine(file, $"{name} = {BlockEditor.FormatLiteral(value, isBicep: false)}");
        }

        if (file.EndsWith(".bicepparam", StringComparison.Ordinal))
        {
            return AppendLine(file, $"param {name} = {BlockEditor.FormatLiteral(value, isBicep: true)}");
        }

        var root = YamlEditor.ReadRoot(readText(file));
        return deployment.Root.Kind switch
        {
            TargetKind.Arm => YamlEditor.SetInFile(file, ["parameters", name, "value"], value),
            TargetKind.CloudFormation when root is YamlSequence => YamlEditor.SetInFile(
                file,
                [YamlEditor.AppendSegment],
                Value.CreateMap(("ParameterKey", name), ("ParameterValue", value.Text))
            ),
            TargetKind.CloudFormation => YamlEditor.SetInFile(file, ["Parameters", name], value.Text),
            _ => YamlEditor.SetInFile(file, [name], value),
        };
    }
}
