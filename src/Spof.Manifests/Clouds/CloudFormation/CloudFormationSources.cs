using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.CloudFormation;

/// <summary>The templates of CloudFormation, SAM and the output of the CDK in a tree, and their parameters.</summary>
internal sealed partial class CloudFormationSources(IReadOnlyList<ManifestFile> files, ManifestReading reading)
{
    private readonly List<string> _templates = [.. files.Select(f => f.Path)];

    /// <summary>Files of other tools, such as the Serverless Framework, hold resources further down.</summary>
    public static bool IsTemplate(ManifestFile file) =>
        (
            file.Text.Contains("AWSTemplateFormatVersion", StringComparison.Ordinal)
            || (file.Text.Contains("AWS::", StringComparison.Ordinal) && ResourceType().IsMatch(file.Text))
        ) && (TextLines.HasKey(file.Text, "Resources") || file.Text.Contains("\"Resources\"", StringComparison.Ordinal));

    /// <summary>All templates; those that another one nests show only when that is evaluated.</summary>
    public IEnumerable<CloudRoot> Roots()
    {
        var parameters = reading
            .Files.Paths.Where(path => files.Count > 0 && (FileNames.IsJson(path) || FileNames.IsYaml(path)))
            .Except(_templates)
            .Select(reading.Files.Open)
            .OfType<ManifestFile>()
            .Where(f =>
                FileNames.IsJson(f.Name)
                    ? ParameterFile().IsMatch(f.Text)
                    : f.Text.Contains("template-file-path", StringComparison.Ordinal)
            )
            .SelectMany(TemplatesOf, (f, template) => (f.Path, template))
            .ToLookup(p => p.template, p => p.Path);
        return files.Select(file => new CloudRoot(
            TargetKind.CloudFormation,
            "CloudFormation",
            file.Path,
            Path.ChangeExtension(file.Path, null).Replace(".template", "", StringComparison.Ordinal),
            Evaluate
        )
        {
            Parameters =
            [
                .. parameters[file.Path].Select(path => ParameterSet.OfFile(path, file.Path)),
                .. SamOverrides(reading.Files.Open(RootedPath.Join(file.Folder, "samconfig.toml"))),
                .. from environment in reading
                    .Files.Open(RootedPath.Join(file.Folder, "samconfig.yaml"))
                    ?.Yaml.Documents.SelectMany(d => d.Entries)
                    ?? []
                from command in environment.Value.Entries
                let overrides = command.Value.Find("parameters", "parameter_overrides")
                where command.Key is "deploy" or "global" && overrides is not null
                select SamSet(
                    environment.Key,
                    overrides.Text ?? string.Join(' ', overrides.Items.Select(item => item.Text)),
                    overrides.At
                ),
            ],
            Stated = reading.Stated.Parameters.Intersect(parameters[file.Path]).ToList() is [_, ..] stated ? stated : null,
        });
    }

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

    /// <summary>As the command line of AWS, CodePipeline or Git sync take them.</summary>
    private static Value ValuesIn(YamlNode? document) =>
        (document is null ? Value.Null : YamlConversion.Plain.ToValue(document)) is var all
        && all["Parameters"].Or(all) is { IsList: true } list
            ? Value.MapOf(
                list.Items.Select(item =>
                    item.Text?.Split('=', 2) is [var name, var text]
                        ? (name, item with { Data = text })
                        : (item["ParameterKey"].Text ?? "", item["ParameterValue"])
                )
            )
            : all["Parameters"].Or(all["parameters"]);

    /// <summary>Of the templates that declare the most of its parameters, those with its name, else the nearest.</summary>
    private IEnumerable<string> TemplatesOf(ManifestFile parameters)
    {
        var names = ValuesIn(
            YamlReader.Read(parameters.Path, parameters.Text.Replace('\t', ' ')).Documents.FirstOrDefault()
        ).Entries.Keys;
        var fitting = files
            .Where(f =>
                names.Count == 0
                    ? parameters.Yaml.Break is not null
                    : names.Any(name => f.Text.Contains(name, StringComparison.Ordinal))
            )
            .ToList();
        var named = fitting.FindAll(f => parameters.Name.Contains(f.Name.Split('.')[0], StringComparison.OrdinalIgnoreCase));
        return CloudRoot.Nearest((named.Count > 0 ? named : fitting).Select(f => f.Path), path => path, parameters.Path);
    }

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
