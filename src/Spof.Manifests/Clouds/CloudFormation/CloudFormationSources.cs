using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.CloudFormation;

/// <summary>Finds CloudFormation, SAM and CDK-generated templates and their parameter files.</summary>
internal sealed partial class CloudFormationSources(IReadOnlyList<ManifestFile> files, ManifestReading reading)
{
    private readonly List<string> _templates = [.. files.Select(f => f.Path)];

    /// <summary>Returns whether a file is a template. Serverless Framework files, whose resources are nested, are not.</summary>
    public static bool IsTemplate(ManifestFile file) =>
        (
            file.Text.Contains("AWSTemplateFormatVersion", StringComparison.Ordinal)
            || (file.Text.Contains("AWS::", StringComparison.Ordinal) && ResourceType().IsMatch(file.Text))
        ) && (TextLines.HasKey(file.Text, "Resources") || file.Text.Contains("\"Resources\"", StringComparison.Ordinal));

    /// <summary>
    /// Returns a root for every template. Nested templates are recognized later, when their parent is evaluated.
    /// </summary>
    public IEnumerable<CloudRoot> Roots()
    {
        var parameterFilesByTemplate = reading
            .Files.Paths.Where(path => files.Count > 0 && (FileNames.IsJson(path) || FileNames.IsYaml(path)))
            .Except(_templates)
            .Select(reading.Files.Open)
            .OfType<ManifestFile>()
            .Where(IsParameterFile)
            .SelectMany(TemplatesOf, (f, template) => (f.Path, template))
            .ToLookup(p => p.template, p => p.Path);
        return files.Select(file => CreateRoot(file, parameterFilesByTemplate[file.Path]));
    }

    private CloudRoot CreateRoot(ManifestFile template, IEnumerable<string> parameterFiles)
    {
        var name = Path.ChangeExtension(template.Path, null).Replace(".template", "", StringComparison.Ordinal);
        return new(TargetKind.CloudFormation, "CloudFormation", template.Path, name, Evaluate)
        {
            Parameters =
            [
                .. parameterFiles.Select(path => ParameterSet.OfFile(path, template.Path)),
                .. SamOverrides(reading.Files.Open(RootedPath.Join(template.Folder, "samconfig.toml"))),
                .. ReadSamYamlOverrides(reading.Files.Open(RootedPath.Join(template.Folder, "samconfig.yaml"))),
            ],
            Stated = reading.Stated.Parameters.Intersect(parameterFiles).ToList() is [_, ..] explicitFiles ? explicitFiles : null,
        };
    }

    private static bool IsParameterFile(ManifestFile file) =>
        FileNames.IsJson(file.Name)
            ? ParameterFile().IsMatch(file.Text)
            : file.Text.Contains("template-file-path", StringComparison.Ordinal);

    [GeneratedRegex("""Type["']?\s*:\s*["']?AWS::""")]
    private static partial Regex ResourceType();

    [GeneratedRegex(
        """^\[(?<variant>[\w-]+)\.(?:deploy|global)\.parameters\](?:\n|[^\[\n].*\n)*?parameter_overrides\s*=\s*(?<text>\[[^\]]*\]|["']{3}(?s:.*?)["']{3}|.*)""",
        RegexOptions.Multiline
    )]
    private static partial Regex Overrides();

    [GeneratedRegex("""(?:ParameterKey=(?<key>\w+),ParameterValue|\b(?<key>\w+))=(?:\\?"(?<value>[^"\\]*)|(?<value>[^\s"']*))""")]
    private static partial Regex Assignment();

    [GeneratedRegex("""\A\s*\[\s*"\w+=|"Parameter(Key|s)"\s*:""")]
    private static partial Regex ParameterFile();

    /// <summary>Reads a parameter file in the format of the AWS CLI, CodePipeline or Git sync.</summary>
    private static Value ValuesIn(YamlNode? document)
    {
        var root = document is null ? Value.Null : YamlConversion.Plain.ToValue(document);
        if (root["Parameters"].Or(root) is not { IsList: true } list)
        {
            return root["Parameters"].Or(root["parameters"]);
        }

        return Value.MapOf(
            list.Items.Select(item =>
                item.Text?.Split('=', 2) is [var name, var text]
                    ? (name, item with { Data = text })
                    : (item["ParameterKey"].Text ?? "", item["ParameterValue"])
            )
        );
    }

    /// <summary>
    /// Returns the nearest templates that mention a parameter of a file, preferring those whose name is part of the file's name.
    /// </summary>
    private IEnumerable<string> TemplatesOf(ManifestFile parameterFile)
    {
        var document = YamlReader.Read(parameterFile.Path, parameterFile.Text.Replace('\t', ' ')).Documents.FirstOrDefault();
        var names = ValuesIn(document).Entries.Keys;
        var candidates = files
            .Where(f =>
                names.Count == 0
                    ? parameterFile.Yaml.Break is not null
                    : names.Any(name => f.Text.Contains(name, StringComparison.Ordinal))
            )
            .ToList();
        var nameMatches = candidates.FindAll(f =>
            parameterFile.Name.Contains(f.Name.Split('.')[0], StringComparison.OrdinalIgnoreCase)
        );
        var preferred = nameMatches.Count > 0 ? nameMatches : candidates;
        return CloudRoot.Nearest(preferred.Select(f => f.Path), path => path, parameterFile.Path);
    }

    private static IEnumerable<ParameterSet> ReadSamYamlOverrides(ManifestFile? file) =>
        from environment in file?.Yaml.Documents.SelectMany(d => d.Entries) ?? []
        from command in environment.Value.Entries
        let overrides = command.Value.Find("parameters", "parameter_overrides")
        where command.Key is "deploy" or "global" && overrides is not null
        select SamSet(
            environment.Key,
            overrides.Text ?? string.Join(' ', overrides.Items.Select(item => item.Text)),
            overrides.At
        );

    private static IEnumerable<ParameterSet> SamOverrides(ManifestFile? file) =>
        from match in file is null ? [] : Overrides().Matches(file.Text).ToArray()
        let at = new SourcePosition(file!.Path, 1 + file.Text.AsSpan(0, match.Groups["text"].Index).Count('\n'))
        select SamSet(match.Groups["variant"].Value, match.Groups["text"].Value, at);

    private static ParameterSet SamSet(string environment, string overrides, SourcePosition at) =>
        new(environment == "default" ? null : environment)
        {
            Assignments =
            [
                .. Assignment().Matches(overrides).Select(m => new Value($"{m.Groups["key"]}={m.Groups["value"]}", at)),
            ],
        };

    private void Evaluate(CloudDeployment deployment)
    {
        var inputs = Operands.Merge([
            .. deployment.Parameters.Paths.Select(path => ValuesIn(deployment.Document(path))),
            Value.MapOf(deployment.Assigned),
        ]);
        var stack = new CloudFormationStack(
            deployment,
            _templates,
            [deployment.Root.Path],
            RootedPath.FileName(deployment.Root.Name),
            inputs
        );
        deployment.Declare = () => stack.DeclareResources();
    }
}
