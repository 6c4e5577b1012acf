using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.CloudFormation;

/// <summary>Finds CloudFormation, SAM, Serverless Framework and CDK-generated templates and their parameter files.</summary>
internal sealed partial class CloudFormationSources(IReadOnlyList<ManifestFile> files, ManifestScanContext scanContext)
{
    private readonly List<string> _templatePaths = [.. files.Select(f => f.Path)];

    /// <summary>Returns whether a file is a template. Serverless Framework files, whose resources are nested, are not.</summary>
    public static bool IsTemplate(ManifestFile file)
    {
        var text = file.Text;
        var isCloudFormation =
            text.Contains("AWSTemplateFormatVersion", StringComparison.Ordinal)
            || (text.Contains("AWS::", StringComparison.Ordinal) && GetResourceTypeRegex().IsMatch(text));
        if (!isCloudFormation)
        {
            return false;
        }

        return TextLines.HasTopLevelKey(text, "Resources") || text.Contains("\"Resources\"", StringComparison.Ordinal);
    }

    /// <summary>
    /// Returns a root for every template. Nested templates are recognized later, when their parent is evaluated.
    /// </summary>
    public IEnumerable<CloudRootModule> FindRoots()
    {
        var candidatePaths = scanContext
            .Files.Paths.Where(path =>
                files.Count > 0 && (ManifestFileExtensions.IsJson(path) || ManifestFileExtensions.IsYaml(path))
            )
            .Except(_templatePaths);
        var parameterFilesByTemplate = candidatePaths
            .Select(scanContext.Files.Open)
            .OfType<ManifestFile>()
            .Where(IsParameterFile)
            .SelectMany(FindMatchingTemplates, (f, template) => (f.Path, template))
            .ToLookup(p => p.template, p => p.Path);
        return files.Select(file =>
            ServerlessTemplate.IsServerlessFile(file)
                ? CreateServerlessRoot(file)
                : CreateRoot(file, parameterFilesByTemplate[file.Path])
        );
    }

    private CloudRootModule CreateServerlessRoot(ManifestFile file) =>
        new(
            TargetKind.CloudFormation,
            ServerlessTemplate.FormatName,
            file.Path,
            Path.ChangeExtension(file.Path, null),
            EvaluateServerlessDeployment
        )
        {
            SourcePaths = [file.Path, .. ServerlessVariables.FindIncludedFiles(file, scanContext.Files)],
        };

    private void EvaluateServerlessDeployment(CloudDeployment deployment)
    {
        var template = new ServerlessTemplate(deployment);
        var name = RepositoryPath.GetFileName(deployment.Root.Name);
        var stack = new CloudFormationStack(
            deployment,
            _templatePaths,
            [deployment.Root.Path],
            name,
            Value.Null,
            template.Translate()
        )
        {
            Region = template.Region,
        };
        deployment.DeclareResources = () => stack.DeclareResources();
    }

    private CloudRootModule CreateRoot(ManifestFile template, IEnumerable<string> parameterFiles)
    {
        var name = Path.ChangeExtension(template.Path, null).Replace(".template", "", StringComparison.Ordinal);
        return new(TargetKind.CloudFormation, "CloudFormation", template.Path, name, EvaluateDeployment)
        {
            DiscoveredParameterSets =
            [
                .. parameterFiles.Select(path => ParameterSet.FromFile(path, template.Path)),
                .. ReadSamTomlOverrides(scanContext.Files.Open(RepositoryPath.Join(template.Folder, "samconfig.toml"))),
                .. ReadSamYamlOverrides(scanContext.Files.Open(RepositoryPath.Join(template.Folder, "samconfig.yaml"))),
            ],
            ExplicitParameterFiles = scanContext.ConfiguredDeployments.Parameters.Intersect(parameterFiles).ToList()
                is [_, ..] explicitFiles
                ? explicitFiles
                : null,
        };
    }

    private static bool IsParameterFile(ManifestFile file) =>
        ManifestFileExtensions.IsJson(file.Name)
            ? GetParameterFileRegex().IsMatch(file.Text)
            : file.Text.Contains("template-file-path", StringComparison.Ordinal);

    [GeneratedRegex("""Type["']?\s*:\s*["']?AWS::""")]
    private static partial Regex GetResourceTypeRegex();

    [GeneratedRegex(
        """^\[(?<variant>[\w-]+)\.(?:deploy|global)\.parameters\](?:\n|[^\[\n].*\n)*?parameter_overrides\s*=\s*(?<text>\[[^\]]*\]|["']{3}(?s:.*?)["']{3}|.*)""",
        RegexOptions.Multiline
    )]
    private static partial Regex GetSamOverridesRegex();

    [GeneratedRegex("""(?:ParameterKey=(?<key>\w+),ParameterValue|\b(?<key>\w+))=(?:\\?"(?<value>[^"\\]*)|(?<value>[^\s"']*))""")]
    private static partial Regex GetAssignmentRegex();

    [GeneratedRegex("""\A\s*\[\s*"\w+=|"Parameter(Key|s)"\s*:""")]
    private static partial Regex GetParameterFileRegex();

    /// <summary>Reads a parameter file in the format of the AWS CLI, CodePipeline or Git sync.</summary>
    private static Value ReadParameterValues(YamlNode? document)
    {
        var root = document is null ? Value.Null : YamlValueConverter.Default.ToValue(document);
        if (root["Parameters"].DefaultIfNull(root) is not { IsList: true } list)
        {
            return root["Parameters"].DefaultIfNull(root["parameters"]);
        }

        return Value.CreateMap(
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
    private IEnumerable<string> FindMatchingTemplates(ManifestFile parameterFile)
    {
        var document = YamlReader.Read(parameterFile.Path, parameterFile.Text.Replace('\t', ' ')).Documents.FirstOrDefault();
        var names = ReadParameterValues(document).Entries.Keys;
        var candidates = files
            .Where(f =>
                names.Count == 0
                    ? parameterFile.Yaml.FirstFatalError is not null
                    : names.Any(name => f.Text.Contains(name, StringComparison.Ordinal))
            )
            .ToList();
        var nameMatches = candidates.FindAll(f =>
            parameterFile.Name.Contains(f.Name.Split('.')[0], StringComparison.OrdinalIgnoreCase)
        );
        var preferred = nameMatches.Count > 0 ? nameMatches : candidates;
        return CloudRootModule.FindNearest(preferred.Select(f => f.Path), path => path, parameterFile.Path);
    }

    private static IEnumerable<ParameterSet> ReadSamYamlOverrides(ManifestFile? file)
    {
        if (file is null)
        {
            yield break;
        }

        foreach (var environment in file.Yaml.Documents.SelectMany(d => d.Entries))
        {
            foreach (var command in environment.Value.Entries.Where(e => e.Key is "deploy" or "global"))
            {
                if (command.Value.Find("parameters", "parameter_overrides") is { } overrides)
                {
                    var text = overrides.Text ?? string.Join(' ', overrides.Items.Select(item => item.Text));
                    yield return CreateSamParameterSet(environment.Key, text, overrides.At);
                }
            }
        }
    }

    private static IEnumerable<ParameterSet> ReadSamTomlOverrides(ManifestFile? file)
    {
        if (file is null)
        {
            yield break;
        }

        foreach (Match match in GetSamOverridesRegex().Matches(file.Text))
        {
            var overrides = match.Groups["text"];
            var line = 1 + file.Text.AsSpan(0, overrides.Index).Count('\n');
            yield return CreateSamParameterSet(
                match.Groups["variant"].Value,
                overrides.Value,
                new SourcePosition(file.Path, line)
            );
        }
    }

    private static ParameterSet CreateSamParameterSet(string environment, string overrides, SourcePosition at) =>
        new(environment == "default" ? null : environment)
        {
            Assignments =
            [
                .. GetAssignmentRegex().Matches(overrides).Select(m => new Value($"{m.Groups["key"]}={m.Groups["value"]}", at)),
            ],
        };

    private void EvaluateDeployment(CloudDeployment deployment)
    {
        var inputs = deployment.MergeInputs([
            .. deployment.Parameters.Paths.Select(path =>
                ReadParameterValues(CloudDeployment.ParseDocument(deployment.OpenParameterFile(path)))
                    .Copy(deployment.Inputs.ReplaceTokens)
            ),
            Value.CreateMap(deployment.Inputs.Assignments),
        ]);
        var stack = new CloudFormationStack(
            deployment,
            _templatePaths,
            [deployment.Root.Path],
            RepositoryPath.GetFileName(deployment.Root.Name),
            inputs
        );
        deployment.DeclareResources = () => stack.DeclareResources();
    }
}
