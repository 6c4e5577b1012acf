using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds;

/// <summary>
/// Reads the parameters that a script or pipeline passes to root modules. The environment of each set is inferred from the
/// command line, the enclosing job or the file path.
/// </summary>
internal sealed partial class PipelineParameterReader(
    ManifestFile script,
    IReadOnlyList<CloudRootModule> roots,
    ManifestScanContext scanContext
)
{
    private static readonly string[] ParameterOptionNames = ["-var", "--var", "--parameters", "-p", "--parameter-overrides"];
    private static readonly string[] EnvironmentNameKeys = ["stage", "job", "deployment", "environment"];

    public static ILookup<CloudRootModule, ParameterSet> ReadParameterSets(
        IReadOnlyList<CloudRootModule> roots,
        ManifestScanContext scanContext
    )
    {
        var scripts = scanContext
            .Files.Paths.Where(path =>
                ScriptCommandParser.IsScript(RepositoryPath.GetFileName(path)) || ScriptCommandParser.IsPipeline(path)
            )
            .Where(path => NonProductFolders.GetExclusionReason(path) is null)
            .Select(scanContext.Files.Open)
            .OfType<ManifestFile>();
        return scripts
            .Select(script => new PipelineParameterReader(script, roots, scanContext))
            .SelectMany(reader => reader.ReadFromSettings().Concat(reader.ReadFromCommands()))
            .Where(found => found.Set.Assignments.Count + found.Set.Paths.Count > 0)
            .ToLookup(found => found.Root, found => found.Set);
    }

    [GeneratedRegex(
        """^\s*(?:export )?(TF_VAR_\w+|overrideParameters|parameter-overrides|parameters)\s*[:=] *["']?([^>|\s].*)"""
    )]
    private static partial Regex GetSettingRegex();

    [GeneratedRegex("""(?:(?<!\S)-(?<name>\w+) +|\b(?<name>\w+)=)"?(?<value>[^\s"',]*)""")]
    private static partial Regex GetAssignmentRegex();

    /// <summary>Returns the names of the jobs, stages and environments that enclose a line.</summary>
    private static IEnumerable<string?> GetEnclosingNames(YamlNode? node, int line)
    {
        if (node is null)
        {
            return [];
        }

        var ownNames = EnvironmentNameKeys.Select(key => (node.Find(key, "name") ?? node[key])?.Text);
        var namesInEntry = node
            .Entries.Where(entry => entry.KeyPosition.Line <= line)
            .TakeLast(1)
            .SelectMany(entry => GetEnclosingNames(entry.Value, line).Prepend(entry.Key));
        var namesInItem = GetEnclosingNames(node.Items.LastOrDefault(item => item.Line <= line), line);
        return ownNames.Concat(namesInEntry).Concat(namesInItem);
    }

    /// <summary>Reads <c>TF_VAR_</c> variables, and the parameter inputs of pipeline tasks that deploy a template.</summary>
    private IEnumerable<(CloudRootModule Root, ParameterSet Set)> ReadFromSettings()
    {
        foreach (var (index, line) in script.Text.Split('\n').Index())
        {
            // "arameter" matches both "parameters" and "overrideParameters".
            var mayHaveSetting =
                line.Contains("TF_VAR_", StringComparison.Ordinal) || line.Contains("arameter", StringComparison.Ordinal);
            if (!mayHaveSetting)
            {
                continue;
            }

            foreach (Match match in GetSettingRegex().Matches(line))
            {
                foreach (var root in roots.Where(root => IsSettingForRoot(match, root)))
                {
                    yield return (root, ParseSetting(match, line, new(script.Path, index + 1)));
                }
            }
        }
    }

    /// <summary>Returns true for a <c>TF_VAR_</c> setting, the only kind in the setting regex that starts with 'T'.</summary>
    private static bool IsTerraformVariable(Match setting) => setting.Groups[1].Value.StartsWith('T');

    private bool IsSettingForRoot(Match setting, CloudRootModule root) =>
        root.Kind == TargetKind.Terraform
            ? IsTerraformVariable(setting)
            : !IsTerraformVariable(setting)
                && script.Text.Contains(RepositoryPath.GetFileName(root.Path), StringComparison.Ordinal);

    private ParameterSet ParseSetting(Match setting, string line, SourcePosition location)
    {
        var (name, value) = (setting.Groups[1].Value, setting.Groups[2].Value);
        if (IsTerraformVariable(setting))
        {
            return CreateParameterSet(location, words: [], paths: [], [$"{name}={value.TrimEnd().TrimEnd('"', '\'')}"]);
        }

        var assignments = GetAssignmentRegex().Matches(value).Select(m => $"{m.Groups["name"]}={m.Groups["value"]}");
        return CreateParameterSet(location, words: [line], paths: [], assignments);
    }

    private IEnumerable<(CloudRootModule Root, ParameterSet Set)> ReadFromCommands() =>
        from command in ScriptCommandParser.ReadCommands(script)
        let words = SplitCommandLine(command.Text)
        from root in FindDeployedRoots(words)
        select (root, CreateParameterSet(command.At, words, FindVariableFiles(words, root), GetAssignments(words)));

    /// <summary>Splits a command into words, and each <c>-option=value</c> into two.</summary>
    private static string[] SplitCommandLine(string command) =>
        [.. CommandLineTokenizer.Split(command).SelectMany(word => word.StartsWith('-') ? word.Split('=', 2) : [word])];

    private static IEnumerable<string> FindVariableFiles(string[] words, CloudRootModule root) =>
        GetOptionValues(words, "-var-file", "--var-file")
            .Select(path =>
                CloudRootModule.FindTemplatePath(path, root.Path, [.. root.DiscoveredParameterSets.SelectMany(set => set.Paths)])
            )
            .OfType<string>();

    private static IEnumerable<string> GetAssignments(string[] words) =>
        GetOptionValues(words, ParameterOptionNames)
            .Where(word => word.Contains('='))
            .Select(word =>
                word.Replace("ParameterKey=", "", StringComparison.Ordinal)
                    .Replace(",ParameterValue", "", StringComparison.Ordinal)
            );

    private static IEnumerable<string> GetOptionValues(string[] words, params string[] options) =>
        words
            .Index()
            .Where(word => options.Contains(word.Item))
            .SelectMany(option => words.Skip(option.Index + 1).TakeWhile(word => !word.StartsWith('-')));

    private ParameterSet CreateParameterSet(
        SourcePosition location,
        string[] words,
        IEnumerable<string> paths,
        IEnumerable<string> assignments
    )
    {
        var enclosingNames = GetEnclosingNames(
            ManifestFileExtensions.IsYaml(script.Name) ? script.Yaml.Documents.FirstOrDefault() : null,
            location.Line
        );
        var argumentValues = words.SelectMany(word => word.Split(' ')).Select(word => word.Split('=')[^1]);
        var environment = EnvironmentNames.FindEnvironmentName(
            string.Join('/', [location.Path, .. enclosingNames, .. argumentValues]),
            scanContext.Environment
        );
        return new(environment, [.. paths.Where(_ => environment is not null)])
        {
            Assignments = [.. assignments.Select(text => new Value(text, location))],
        };
    }

    /// <summary>Returns the root that a deploy command names, or else the only root of the command's format.</summary>
    private IEnumerable<CloudRootModule> FindDeployedRoots(string[] words)
    {
        var kind = words switch
        {
            ["terraform" or "tofu", ..] when words.Any(word => word is "apply" or "plan") => TargetKind.Terraform,
            ["az", "deployment" or "stack", _, "create", ..] => TargetKind.Arm,
            ["aws", "cloudformation", "deploy" or "create-stack" or "update-stack", ..] or ["sam", "deploy", ..] =>
                TargetKind.CloudFormation,
            // Not a deploy command. No root module has this kind, so none is found below.
            _ => TargetKind.Code,
        };
        var rootsByPath = roots
            .Where(root => root.Kind == kind)
            .ToLookup(root => kind == TargetKind.Terraform ? root.Name : root.Path);
        if (rootsByPath.Count == 0)
        {
            return [];
        }

        var templateArgument = GetOptionValues(words, "-chdir", "-f", "-t", "--template-file", "--template-body").FirstOrDefault()
            ?? (words is ["sam", ..] ? "template.yaml" : null);
        string[] rootPaths = [.. rootsByPath.Select(group => group.Key)];
        if (CloudRootModule.FindTemplatePath(templateArgument, script.Path, rootPaths) is { } path)
        {
            return rootsByPath[path];
        }

        return rootsByPath.Count == 1 ? rootsByPath.First() : [];
    }
}
