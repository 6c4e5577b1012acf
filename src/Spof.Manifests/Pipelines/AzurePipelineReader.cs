using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Pipelines;

/// <summary>Reads the steps of an Azure pipeline and of its local templates.</summary>
internal sealed partial class AzurePipelineReader(PipelineRun run, ManifestFile pipeline)
{
    private const int MaxMacroDepth = 5;

    private static readonly string[] ListKeys = ["stages", "jobs", "steps"];
    private static readonly string[] StepMarkers = ["task:", "template:", "script:", "bash:", "pwsh:", "powershell:"];
    private static readonly string[] ScriptKeys = ["script", "bash", "pwsh", "powershell"];
    private static readonly string[] ScriptTasks =
    [
        "Bash",
        "CmdLine",
        "ShellScript",
        "PowerShell",
        "AzureCLI",
        "AzurePowerShell",
        "AWSShellScript",
    ];
    private static readonly string[] RootVariables =
    [
        "Build.SourcesDirectory",
        "System.DefaultWorkingDirectory",
        "Build.Repository.LocalPath",
    ];

    /// <summary>Returns whether a YAML file is an Azure pipeline or template. These can have any name.</summary>
    public static bool CanRead(ManifestFile file) =>
        ListKeys.Append("extends").Any(key => HasTopLevelKey(file, key))
        && StepMarkers.Any(marker => file.Text.Contains(marker, StringComparison.Ordinal));

    private static bool HasTopLevelKey(ManifestFile file, string key) =>
        file.IsYamlParsed
            ? file.Yaml.Documents is [var root, ..] && root[key] is not null
            : TextLines.HasTopLevelKey(file.Text, key);

    public static bool IsTemplate(ManifestFile file) =>
        file.Yaml.Documents is [var root, ..]
        && (root["trigger"] ?? root["pr"] ?? root["resources"] ?? root["pool"] ?? root["name"]) is null;

    public void Read()
    {
        if (pipeline.Yaml.Documents is not [var root, ..])
        {
            return;
        }

        var job = new PipelineJob(pipeline.Path) { IsForPullRequests = PullRequestTriggers.IsAzurePipelineForPullRequests(root) };
        var scope = RootVariables.Aggregate(new PipelineScope(job), (s, name) => s.SetVariable(name, PipelineTokens.Root));
        var choice = (root["parameters"]?.Items ?? []).FirstOrDefault(parameter =>
            parameter["values"] is { } values
            && PipelineRun.IsEnvironmentChoice(parameter["name"]?.Text ?? "", values.Items.Select(value => value.Text))
        );
        if (choice is null)
        {
            ReadFile(root, arguments: [], scope);
            return;
        }

        foreach (var value in choice["values"]!.Items.Take(PipelineRun.MaxRepetitions))
        {
            ReadFile(root, [new(choice["name"]?.Text ?? "", value.At, value)], scope with { Exports = [] });
        }
    }

    /// <summary>Reads a pipeline or template, and returns the scope with its variables.</summary>
    private PipelineScope ReadFile(YamlNode root, IEnumerable<YamlEntry> arguments, PipelineScope scope)
    {
        // The user sets the switches of a pipeline when starting it, so their defaults say nothing.
        var defaults =
            from parameter in root["parameters"]?.Items ?? []
            where parameter["default"] is not null && (scope.Depth > 0 || parameter["type"]?.Text != "boolean")
            select new YamlEntry(parameter["name"]?.Text ?? "", parameter.At, parameter["default"]!);
        var entries = arguments.Concat(defaults).Concat(root["parameters"]?.Entries ?? []).DistinctBy(entry => entry.Key);
        var values = ImmutableDictionary<string, YamlNode>.Empty.Add(
            "parameters",
            YamlMapping.FromEntries(root.At, [.. entries])
        );
        if (root["variables"] is { } variables)
        {
            scope = ReadVariables(new AzureTemplateExpander(run, values, scope).Expand(variables), scope);
        }

        var body = YamlMapping.FromEntries(
            root.At,
            [.. root.Entries.Where(entry => entry.Key is not ("variables" or "parameters"))]
        );
        ReadChildren(new AzureTemplateExpander(run, values, scope).Expand(body), scope);
        return scope;
    }

    private PipelineScope ReadVariables(YamlNode? variables, PipelineScope scope)
    {
        foreach (var (name, _, value) in variables?.Entries ?? [])
        {
            scope = scope.SetVariable(name, value.Text ?? "");
        }

        foreach (var item in variables?.Items ?? [])
        {
            if (item["name"]?.Text is { } name)
            {
                scope = scope.SetVariable(name, item["value"]?.Text ?? "");
            }
            else if (item["template"] is not null)
            {
                scope = scope with { Variables = ReadTemplate(item, scope).Variables };
            }
        }

        return scope;
    }

    private PipelineScope ReadTemplate(YamlNode call, PipelineScope scope)
    {
        var reference = ExpandMacros(call["template"]?.Text ?? "", scope).Split('@');
        var path = reference switch
        {
            [['/', .. var fromRoot]] => fromRoot,
            [var relative] => run.Files.Resolve(RepositoryPath.GetFolder(call["template"]!.At.Path), relative),
            [var own, "self"] => run.FindPath("", own.TrimStart('/')),
            _ => null,
        };
        if (run.Call(path, scope)?.Yaml.Documents is [var root, ..])
        {
            return ReadFile(root, call["parameters"]?.Entries ?? [], scope.Enter());
        }

        AddTask(call["template"]!, reference[0], call["parameters"], scope);

        // A template of another repository runs the stages, jobs and steps that it is given.
        foreach (var item in (call["parameters"]?.Entries ?? []).SelectMany(parameter => parameter.Value.Items))
        {
            ReadItem(item, scope.Enter());
        }

        return scope;
    }

    private void ReadChildren(YamlNode node, PipelineScope scope)
    {
        var strategies = (node["strategy"]?.Entries ?? []).Where(strategy => strategy.Key != "matrix");
        var parents = strategies.SelectMany(strategy => strategy.Value.Entries).Select(hook => hook.Value).Prepend(node);
        foreach (var item in parents.SelectMany(parent => ListKeys.SelectMany(key => parent[key]?.Items ?? [])))
        {
            ReadItem(item, scope);
        }

        if (node["extends"] is { } extends)
        {
            ReadItem(extends, scope);
        }
    }

    private void ReadItem(YamlNode item, PipelineScope scope)
    {
        if (
            !run.TrySpend()
            || PipelineRun.IsTooDeep(scope)
            || item["enabled"]?.Text == "false"
            || item["condition"]?.Text == "false"
        )
        {
            return;
        }

        if ((item["stage"] ?? item["job"] ?? item["deployment"]) is not null && PullRequestTriggers.IsJobForPullRequests(item))
        {
            scope = scope with { Job = scope.Job with { IsForPullRequests = true } };
        }

        if (item["template"] is not null)
        {
            ReadTemplate(item, scope);
        }
        else if (item["stage"] is { } stage)
        {
            ReadChildren(item, ReadVariables(item["variables"], scope with { Job = scope.Job with { Stage = stage.Text } }));
        }
        else if ((item["job"] ?? item["deployment"]) is { } job)
        {
            ReadJob(job.Text, item, ReadVariables(item["variables"], scope));
        }
        else
        {
            ReadStep(item, scope);
        }
    }

    private void ReadJob(string? name, YamlNode job, PipelineScope scope)
    {
        var environment = (job.Find("environment", "name") ?? job["environment"])?.Text;
        scope = scope with
        {
            Job = scope.Job with { Name = name, Environment = environment is null ? null : ExpandMacros(environment, scope) },
        };
        var matrix = (job.Find("strategy", "matrix")?.Entries ?? [])
            .Select(entry => entry.Value)
            .Take(PipelineRun.MaxRepetitions);
        foreach (var entry in matrix.DefaultIfEmpty())
        {
            ReadChildren(job, ReadVariables(entry, scope with { Exports = [] }));
        }
    }

    private void ReadStep(YamlNode step, PipelineScope jobScope)
    {
        var scope = jobScope with { Variables = jobScope.Variables.SetItems(jobScope.GetExports("env.")), Exports = [] };
        foreach (
            var (name, value) in scope.Variables.Where(variable =>
                variable.Value.Contains('$') && run.TrySpend(variable.Value.Length)
            )
        )
        {
            scope = scope.SetVariable(name, ExpandMacros(value, scope));
        }

        foreach (var (name, _, value) in step["env"]?.Entries ?? [])
        {
            scope = scope.SetVariable(name, ExpandMacros(value.Text ?? "", scope));
        }

        if (step["task"] is { Text: { } task } node)
        {
            ReadTask(AddTask(node, task.Split('@')[0], step["inputs"], scope), step["inputs"], scope);
        }
        else if (step["publish"] is { } published)
        {
            AddTask(published, "PublishPipelineArtifact", step, scope);
        }
        else if (Array.Find(ScriptKeys, key => step[key] is not null) is { } key)
        {
            var folder = ExpandMacros(step["workingDirectory"]?.Text ?? "", scope);
            ReadScript(step[key]!, isPowerShell: key is "pwsh" or "powershell", scope.ChangeFolder(folder));
        }

        foreach (var (name, value) in scope.Exports)
        {
            jobScope.Exports[name] = value;
        }
    }

    private void ReadTask(PipelineStep task, YamlNode? inputs, PipelineScope scope)
    {
        if (inputs is null || !ScriptTasks.Any(task.IsTask))
        {
            return;
        }

        scope = scope.ChangeFolder(task.FindInput("workingDirectory", "cwd"));
        var isPowerShell =
            task.Task!.EndsWith("PowerShell", StringComparison.OrdinalIgnoreCase)
            || task.FindInput("scriptType") is "ps" or "pscore";
        if ((inputs["script"] ?? inputs["inlineScript"] ?? inputs["Inline"] ?? inputs["inline"]) is { } script)
        {
            ReadScript(script, isPowerShell, scope);
        }
        else if (task.FindInput("filePath", "scriptPath") is { } path)
        {
            var arguments = task.FindInput("arguments", "scriptArguments", "args")?.ReplaceLineEndings(" ");
            ShellInterpreter.Read(
                run,
                $"'{PipelineTokens.Root}/{PipelinePaths.Combine("", path)}' {arguments}",
                task.At,
                isPowerShell,
                scope
            );
        }
    }

    private void ReadScript(YamlNode script, bool isPowerShell, PipelineScope scope)
    {
        // In a script, an undefined $(name) can be a command. The shell interpreter turns it into the same token.
        var text = ExpandMacros(script.Text ?? "", scope, keepsUnknown: true);
        ShellInterpreter.Read(run, text, PipelineRun.GetScriptStart(script), isPowerShell, scope);
    }

    private PipelineStep AddTask(YamlNode at, string name, YamlNode? inputs, PipelineScope scope)
    {
        var values =
            from input in inputs?.Entries ?? []
            select KeyValuePair.Create(input.Key, ExpandMacros(PipelineRun.GetText(input.Value), scope));
        var step = scope.CreateStep(at.At) with { Task = name, Inputs = PipelineScope.NoValues.SetItems(values) };
        run.Steps.Add(step);
        return step;
    }

    private string ExpandMacros(string text, PipelineScope scope, bool keepsUnknown = false, int depth = 0) =>
        GetMacroRegex()
            .Replace(text, match =>
            {
                var name = match.Groups["name"].Value;
                if (depth < MaxMacroDepth && scope.Variables.TryGetValue(name, out var value) && run.TrySpend(value.Length))
                {
                    return value.StartsWith("$[", StringComparison.Ordinal)
                        ? PipelineTokens.Create(value)
                        : ExpandMacros(value, scope, keepsUnknown: false, depth + 1);
                }

                return keepsUnknown ? match.Value : PipelineTokens.Create(name);
            });

    /// <summary>Matches a macro, or the token of a variable that was not known when its template was expanded.</summary>
    [GeneratedRegex(@"\$\((?<name>[\w.-]+)\)|\$\{(?<name>[\w.-]+)\}")]
    private static partial Regex GetMacroRegex();
}
