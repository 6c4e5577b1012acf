using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Pipelines;

/// <summary>Reads the steps of a GitHub Actions workflow, with its local reusable workflows and composite actions.</summary>
internal sealed class GitHubWorkflowReader(PipelineRun run)
{
    private const string WorkflowFolder = ".github/workflows/";

    /// <summary>Returns whether other workflows can call a workflow, and nobody can start it.</summary>
    public static bool IsTemplate(ManifestFile file) =>
        file.Yaml.Documents is [var root, ..]
        && (root["on"]?.Text == "workflow_call" || root["on"]?.Entries is [{ Key: "workflow_call" }]);

    public void Read(ManifestFile file)
    {
        if (file.Yaml.Documents is not [var root, ..])
        {
            return;
        }

        var job = new PipelineJob(file.Path) { IsForPullRequests = PullRequestTriggers.IsWorkflowForPullRequests(root["on"]) };
        var scope = new PipelineScope(job).SetVariable("GITHUB_WORKSPACE", PipelineTokens.Root);
        foreach (var inputs in ListManualInputs(root.Find("on", "workflow_dispatch", "inputs")))
        {
            ReadWorkflow(root, new(scope, inputs));
        }
    }

    /// <summary>
    /// Returns the inputs for each environment that the user can choose. Switches and free choices stay unknown.
    /// </summary>
    private static IEnumerable<ImmutableDictionary<string, string>> ListManualInputs(YamlNode? declarations)
    {
        List<ImmutableDictionary<string, string>> choices = [PipelineScope.NoValues];
        foreach (var (name, _, input) in declarations?.Entries ?? [])
        {
            var options = (input["options"]?.Items ?? []).Select(option => option.Text ?? "").ToList();
            if (!PipelineRun.IsEnvironmentChoice(name, options) && input["type"]?.Text != "environment")
            {
                var isFixed = options.Count == 0 && input["type"]?.Text != "boolean";
                options = isFixed && input["default"]?.Text is { Length: > 0 } value ? [value] : [];
            }

            if (options.Count > 0)
            {
                var combined = choices.SelectMany(inputs => options.Select(option => inputs.SetItem("inputs." + name, option)));
                choices = [.. combined.Take(PipelineRun.MaxRepetitions)];
            }
        }

        return choices;
    }

    private void ReadWorkflow(YamlNode root, Frame frame)
    {
        frame = frame.SetVariables(root["env"]);
        foreach (var (name, _, job) in root["jobs"]?.Entries ?? [])
        {
            var outputs = new List<KeyValuePair<string, string>>();
            foreach (var entry in ListMatrixEntries(job.Find("strategy", "matrix"), frame))
            {
                if (run.TrySpend() && frame.MayRun(job))
                {
                    var end = ReadJob(name, job, root, frame.SetValues("matrix.", entry));
                    outputs.AddRange(end.ExpandAll(job["outputs"]));
                }
            }

            frame = frame.SetValues($"needs.{name}.outputs.", outputs);
        }
    }

    private Frame ReadJob(string name, YamlNode job, YamlNode workflow, Frame frame)
    {
        frame = frame.SetVariables(job["env"]);
        var environment = frame.Expand(job.Find("environment", "name") ?? job["environment"]);
        var caller = frame.Scope.Job;
        var identity = caller with
        {
            Stage = caller.Name,
            Name = name,
            Environment = environment ?? caller.Environment,
            IsForPullRequests = caller.IsForPullRequests || PullRequestTriggers.IsJobForPullRequests(job),
        };
        frame = frame with { Scope = frame.Scope with { Job = identity } };
        if (job["uses"] is { Text: { } uses })
        {
            ReadReusableWorkflow(uses, job, frame);
            return frame;
        }

        var defaults = job.Find("defaults", "run") ?? workflow.Find("defaults", "run");
        var runsOnWindows = PipelineRun.GetText(job["runs-on"]).Contains("windows", StringComparison.OrdinalIgnoreCase);
        var shell = defaults?["shell"]?.Text ?? (runsOnWindows ? "pwsh" : "bash");
        return ReadSteps(job["steps"], frame with { Shell = shell, ScriptFolder = frame.Expand(defaults?["working-directory"]) });
    }

    private void ReadReusableWorkflow(string uses, YamlNode job, Frame frame)
    {
        var path = uses.StartsWith("./" + WorkflowFolder, StringComparison.Ordinal) ? uses[2..] : null;
        if (run.Call(path, frame.Scope)?.Yaml.Documents is not [var root, ..])
        {
            AddTask(job, uses, frame);
            return;
        }

        var scope = frame.Scope.Enter() with { Variables = PipelineScope.NoValues.Add("GITHUB_WORKSPACE", PipelineTokens.Root) };
        var inputs = BindInputs(root.Find("on", "workflow_call", "inputs"), job, frame);
        ReadWorkflow(root, new Frame(scope, PipelineScope.NoValues).SetValues("inputs.", inputs));
    }

    private static ImmutableDictionary<string, string> BindInputs(YamlNode? declarations, YamlNode call, Frame frame) =>
        PipelineScope
            .NoValues.SetItems(
                (declarations?.Entries ?? []).Select(input =>
                    KeyValuePair.Create(input.Key, frame.Expand(input.Value["default"]) ?? "")
                )
            )
            .SetItems(frame.ExpandAll(call["with"]));

    private Frame ReadSteps(YamlNode? steps, Frame frame)
    {
        foreach (var step in steps?.Items ?? [])
        {
            if (!run.TrySpend() || !frame.MayRun(step))
            {
                continue;
            }

            var scope = frame.Scope with { Exports = [] };
            ReadStep(step, (frame with { Scope = scope }).SetVariables(step["env"]));
            foreach (var (name, value) in scope.GetExports("env."))
            {
                frame.Scope.Exports["env." + name] = value;
                frame = frame with { Scope = frame.Scope.SetVariable(name, value) };
            }

            frame = frame.SetValues($"steps.{step["id"]?.Text}.outputs.", scope.GetExports("outputs."));
        }

        return frame;
    }

    private void ReadStep(YamlNode step, Frame frame)
    {
        if (step["uses"]?.Text is { } uses)
        {
            ReadAction(uses, step, frame);
            return;
        }

        var scope = frame.Scope.ChangeFolder(frame.Expand(step["working-directory"]) ?? frame.ScriptFolder);
        ReadScript(step["run"], frame with { Scope = scope, Shell = step["shell"]?.Text ?? frame.Shell });
    }

    private void ReadScript(YamlNode? script, Frame frame)
    {
        if (frame.Expand(script) is { } text)
        {
            var isPowerShell = frame.Shell is "pwsh" or "powershell";
            ShellInterpreter.Read(run, text, PipelineRun.GetScriptStart(script!), isPowerShell, frame.Scope);
        }
    }

    private void ReadAction(string uses, YamlNode step, Frame frame)
    {
        var folder = uses.StartsWith("./", StringComparison.Ordinal) ? run.FindPath("", uses) : null;
        var file = folder is null
            ? null
            : run.Call(RepositoryPath.Join(folder, "action.yml"), frame.Scope)
                ?? run.Call(RepositoryPath.Join(folder, "action.yaml"), frame.Scope);
        if (file?.Yaml.Documents is [var action, ..] && action.Find("runs", "steps") is { } steps)
        {
            var actionPath = $"{PipelineTokens.Root}/{folder}";
            var scope = frame.Scope.Enter().SetVariable("GITHUB_ACTION_PATH", actionPath);
            var start = new Frame(scope, PipelineScope.NoValues.Add("github.action_path", actionPath));
            var end = ReadSteps(steps, start.SetValues("inputs.", BindInputs(action["inputs"], step, frame)));
            foreach (var (name, _, output) in action["outputs"]?.Entries ?? [])
            {
                frame.Scope.Exports["outputs." + name] = end.Expand(output["value"]) ?? PipelineTokens.Create(name);
            }

            return;
        }

        var task = AddTask(step, uses, frame);
        if (task.IsTask("docker/metadata-action") && task.FindInput("images") is { } images)
        {
            var tags = images.Split(['\n', ','], StringSplitOptions.TrimEntries).Select(image => image + ":${tag}");
            frame.Scope.Exports["outputs.tags"] = string.Join('\n', tags);
        }

        var shell = task.IsTask("azure/powershell") ? "pwsh" : "bash";
        var scripts = (step["with"]?.Entries ?? []).Where(input =>
            input.Key is "inlineScript" or "command" || RunsHelm(input.Value)
        );
        foreach (var script in scripts)
        {
            ReadScript(script.Value, frame with { Shell = shell });
        }
    }

    /// <summary>Returns true for an input of an action that is a script, because one of its lines installs a chart.</summary>
    private static bool RunsHelm(YamlNode input) =>
        (input.Text ?? "")
            .Split('\n', StringSplitOptions.TrimEntries)
            .Any(line => line.Split(' ') is ["helm", "upgrade" or "install", ..]);

    private PipelineStep AddTask(YamlNode node, string uses, Frame frame)
    {
        var step = frame.Scope.CreateStep(node["uses"]!.At) with
        {
            Task = uses.Split('@')[0],
            Inputs = PipelineScope.NoValues.SetItems(frame.ExpandAll(node["with"])),
        };
        run.Steps.Add(step);
        return step;
    }

    private static IEnumerable<ImmutableDictionary<string, string>> ListMatrixEntries(YamlNode? matrix, Frame frame)
    {
        matrix = frame.ResolveJson(matrix);
        List<ImmutableDictionary<string, string>> entries = [PipelineScope.NoValues];
        foreach (var (name, _, values) in (matrix?.Entries ?? []).Where(axis => axis.Key is not ("include" or "exclude")))
        {
            if (frame.ResolveJson(values)?.Items is { Count: > 0 } items)
            {
                var combined = entries.SelectMany(entry => items.Select(item => entry.SetItems(Flatten(name, item))));
                entries = [.. combined.Take(PipelineRun.MaxRepetitions)];
            }
        }

        foreach (var excluded in ReadList("exclude"))
        {
            entries.RemoveAll(entry => excluded.All(entry.Contains));
        }

        // An included entry extends every combination that it does not contradict, or else is a combination of its own.
        var combinations = entries.Where(entry => !entry.IsEmpty).ToList();
        entries = [.. combinations];
        foreach (var included in ReadList("include"))
        {
            var extended = combinations
                .Index()
                .Where(c => included.All(v => !c.Item.ContainsKey(v.Key) || c.Item.Contains(v)))
                .ToList();
            extended.ForEach(combination => entries[combination.Index] = entries[combination.Index].SetItems(included));
            if (extended.Count == 0)
            {
                entries.Add(PipelineScope.NoValues.SetItems(included));
            }
        }

        return entries.DefaultIfEmpty(PipelineScope.NoValues);

        IEnumerable<List<KeyValuePair<string, string>>> ReadList(string key) =>
            from item in (frame.ResolveJson(matrix?[key])?.Items ?? []).Take(PipelineRun.MaxRepetitions)
            select item.Entries.SelectMany(entry => Flatten(entry.Key, entry.Value)).ToList();

        IEnumerable<KeyValuePair<string, string>> Flatten(string name, YamlNode node) =>
            node is YamlMapping
                ? node.Entries.SelectMany(entry => Flatten($"{name}.{entry.Key}", entry.Value))
                : [KeyValuePair.Create(name, frame.Expand(node) ?? "")];
    }

    /// <summary>Holds the scope of a step, and the values of contexts by their full names, such as "matrix.image".</summary>
    private sealed record Frame(PipelineScope Scope, ImmutableDictionary<string, string> Contexts)
    {
        public string Shell { get; init; } = "bash";

        public string? ScriptFolder { get; init; }

        public bool MayRun(YamlNode node) =>
            node["if"]?.Text is not { } test || PipelineExpression.Test(test, FindValue) != false;

        public string? Expand(YamlNode? node) =>
            node is null or { IsNull: true } ? null : PipelineExpression.Expand(PipelineRun.GetText(node), FindValue);

        public IEnumerable<KeyValuePair<string, string>> ExpandAll(YamlNode? mapping) =>
            (mapping?.Entries ?? []).Select(entry => KeyValuePair.Create(entry.Key, Expand(entry.Value) ?? ""));

        /// <summary>Returns the JSON that an expression evaluates to. Any other node is returned as it is.</summary>
        public YamlNode? ResolveJson(YamlNode? node) =>
            node is YamlScalar && YamlReader.Read(node.At.Path, Expand(node) ?? "").Documents is [var json] ? json : node;

        public Frame SetVariables(YamlNode? mapping) =>
            this with
            {
                Scope = ExpandAll(mapping).Aggregate(Scope, (scope, variable) => scope.SetVariable(variable.Key, variable.Value)),
            };

        public Frame SetValues(string prefix, IEnumerable<KeyValuePair<string, string>> values) =>
            this with
            {
                Contexts = Contexts.SetItems(values.Select(value => KeyValuePair.Create(prefix + value.Key, value.Value))),
            };

        private string? FindValue(string name) =>
            name.Split('.', 2) switch
            {
                ["env", var variable] => Scope.Variables.GetValueOrDefault(variable),
                ["github", "workspace"] => PipelineTokens.Root,
                _ => Contexts.GetValueOrDefault(name.Replace("github.event.inputs.", "inputs.", StringComparison.Ordinal)),
            };
    }
}
