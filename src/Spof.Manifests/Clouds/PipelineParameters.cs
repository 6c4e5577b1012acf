using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds;

/// <summary>The parameters that one script or pipeline gives to roots, each for the environment that its words, its job or its path name.</summary>
internal sealed partial class PipelineParameters(ManifestFile script, IReadOnlyList<CloudRoot> roots, ManifestReading reading)
{
    private static readonly string[] AssigningOptions = ["-var", "--var", "--parameters", "-p", "--parameter-overrides"];
    private static readonly string[] NamingKeys = ["stage", "job", "deployment", "environment"];

    public static ILookup<CloudRoot, ParameterSet> Find(IReadOnlyList<CloudRoot> roots, ManifestReading reading) =>
        reading
            .Files.Paths.Where(path =>
                (ScriptCommands.IsScript(RootedPath.FileName(path)) || ScriptCommands.IsPipeline(path))
                && SideFolders.ReasonToLeaveOut(path) is null
            )
            .Select(reading.Files.Open)
            .OfType<ManifestFile>()
            .Select(script => new PipelineParameters(script, roots, reading))
            .SelectMany(own => own.OfSettings().Concat(own.OfCommands()))
            .Where(found => found.Set.Assignments.Count + found.Set.Paths.Count > 0)
            .ToLookup(found => found.Root, found => found.Set);

    [GeneratedRegex(
        """^\s*(?:export )?(TF_VAR_\w+|overrideParameters|parameter-overrides|parameters)\s*[:=] *["']?([^>|\s].*)"""
    )]
    private static partial Regex Setting();

    [GeneratedRegex("""(?:(?<!\S)-(?<name>\w+) +|\b(?<name>\w+)=)"?(?<value>[^\s"',]*)""")]
    private static partial Regex Assignment();

    /// <summary>The names of the jobs, stages and environments around a line.</summary>
    private static IEnumerable<string?> NamesAround(YamlNode? node, int line) =>
        node is null
            ? []
            : NamingKeys
                .Select(key => (node.Find(key, "name") ?? node[key])?.Text)
                .Concat(
                    node.Entries.Where(e => e.KeyAt.Line <= line)
                        .TakeLast(1)
                        .SelectMany(e => NamesAround(e.Value, line).Prepend(e.Key))
                )
                .Concat(NamesAround(node.Items.LastOrDefault(item => item.Line <= line), line));

    /// <summary>Variables for Terraform, and inputs of the tasks that deploy a template which the pipeline names.</summary>
    private IEnumerable<(CloudRoot Root, ParameterSet Set)> OfSettings() =>
        from line in script.Text.Split('\n').Index()
        where line.Item.Contains("TF_VAR_", StringComparison.Ordinal) || line.Item.Contains("arameter", StringComparison.Ordinal)
        from match in Setting().Matches(line.Item)
        let isVariable = match.Groups[1].Value.StartsWith('T')
        from root in roots
        where
            root.Kind == TargetKind.Terraform
                ? isVariable
                : !isVariable && script.Text.Contains(RootedPath.FileName(root.Path), StringComparison.Ordinal)
        select (
            root,
            SetOf(
                new(script.Path, line.Index + 1),
                isVariable ? [] : [line.Item],
                [],
                isVariable
                    ? [$"{match.Groups[1]}={match.Groups[2].Value.TrimEnd().TrimEnd('"', '\'')}"]
                    : Assignment().Matches(match.Groups[2].Value).Select(m => $"{m.Groups["name"]}={m.Groups["value"]}")
            )
        );

    private IEnumerable<(CloudRoot Root, ParameterSet Set)> OfCommands() =>
        from command in ScriptCommands.CommandsInFile(script)
        let words = CommandWords
            .Split(command.Text)
            .SelectMany(word => word.StartsWith('-') ? word.Split('=', 2) : [word])
            .ToArray()
        from root in RootsOf(words)
        select (
            root,
            SetOf(
                command.At,
                words,
                Given(words, "-var-file", "--var-file")
                    .Select(path => CloudRoot.Locate(path, root.Path, [.. root.Parameters.SelectMany(set => set.Paths)]))
                    .OfType<string>(),
                Given(words, AssigningOptions)
                    .Where(word => word.Contains('='))
                    .Select(word =>
                        word.Replace("ParameterKey=", "", StringComparison.Ordinal)
                            .Replace(",ParameterValue", "", StringComparison.Ordinal)
                    )
            )
        );

    private static IEnumerable<string> Given(string[] words, params string[] options) =>
        words
            .Index()
            .Where(word => options.Contains(word.Item))
            .SelectMany(option => words.Skip(option.Index + 1).TakeWhile(word => !word.StartsWith('-')));

    private ParameterSet SetOf(SourcePosition at, string[] words, IEnumerable<string> paths, IEnumerable<string> assignments)
    {
        var around = NamesAround(FileNames.IsYaml(script.Name) ? script.Yaml.Documents.FirstOrDefault() : null, at.Line);
        var environment = EnvironmentNames.NameIn(
            string.Join(
                '/',
                [at.Path, .. around, .. words.SelectMany(word => word.Split(' ')).Select(word => word.Split('=')[^1])]
            ),
            reading.Environment
        );
        return new(environment, [.. paths.Where(_ => environment is not null)])
        {
            Assignments = [.. assignments.Select(text => new Value(text, at))],
        };
    }

    /// <summary>The root that a command deploys: that which it names, else the only one that it can mean.</summary>
    private IEnumerable<CloudRoot> RootsOf(string[] words)
    {
        var kind = words switch
        {
            ["terraform" or "tofu", ..] when words.Any(word => word is "apply" or "plan") => TargetKind.Terraform,
            ["az", "deployment" or "stack", _, "create", ..] => TargetKind.Arm,
            ["aws", "cloudformation", "deploy" or "create-stack" or "update-stack", ..] or ["sam", "deploy", ..] =>
                TargetKind.CloudFormation,
            _ => TargetKind.Code,
        };
        var all = roots.Where(root => root.Kind == kind).ToLookup(root => kind == TargetKind.Terraform ? root.Name : root.Path);
        var named = Given(words, "-chdir", "-f", "-t", "--template-file", "--template-body").FirstOrDefault()
            ?? (words is ["sam", ..] ? "template.yaml" : null);
        return all.Count == 0 ? []
            : CloudRoot.Locate(named, script.Path, [.. all.Select(same => same.Key)]) is { } path ? all[path]
            : all.Count == 1 ? all.First()
            : [];
    }
}
