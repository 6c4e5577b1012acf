using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Pipelines;

/// <summary>Reads the scripts and variables of GitLab CI, Bitbucket Pipelines, CodeBuild and Task files.</summary>
internal sealed class GenericPipelineReader(PipelineRun run)
{
    private static readonly string[] NamePrefixes = [".gitlab-ci", "bitbucket-pipelines", "buildspec", "Taskfile."];
    private static readonly string[] ScriptKeys = ["before_script", "script", "commands", "cmds"];

    public static bool CanRead(string path) =>
        NamePrefixes.Any(prefix => RepositoryPath.GetFileName(path).StartsWith(prefix, StringComparison.Ordinal));

    public void Read(ManifestFile file)
    {
        foreach (var root in file.Yaml.Documents)
        {
            ReadNode(root, new PipelineScope(new(file.Path)).SetVariable("CI_PROJECT_DIR", PipelineTokens.Root));
        }
    }

    private void ReadNode(YamlNode node, PipelineScope scope)
    {
        if (!run.TrySpend())
        {
            return;
        }

        var variables = node["variables"] ?? node.Find("env", "variables") ?? node["env"];
        foreach (var (name, _, value) in variables?.Entries ?? [])
        {
            scope = scope.SetVariable(name, new ShellWordExpander(run, scope, isPowerShell: false).ExpandText(value.Text ?? ""));
        }

        var environment = (node.Find("environment", "name") ?? node["environment"] ?? node["deployment"])?.Text;
        scope = scope with { Job = scope.Job with { Environment = environment ?? scope.Job.Environment } };
        scope = scope.ChangeFolder(node["dir"]?.Text);
        foreach (var (key, _, value) in node.Entries)
        {
            if (ScriptKeys.Contains(key) && value is not YamlMapping)
            {
                ReadScript(value, scope);
                continue;
            }

            var isJob = (value["script"] ?? value["steps"] ?? value["cmds"]) is not null;
            var job = scope.Job with { Name = key, IsForPullRequests = PullRequestTriggers.IsJobForPullRequests(value) };
            ReadNode(value, isJob ? scope with { Job = job } : scope);
        }

        foreach (var item in node.Items)
        {
            ReadNode(item, scope);
        }
    }

    private void ReadScript(YamlNode script, PipelineScope scope)
    {
        foreach (var line in script.Items.DefaultIfEmpty(script))
        {
            scope = ShellInterpreter.Read(run, line.Text ?? "", PipelineRun.GetScriptStart(line), isPowerShell: false, scope);
        }
    }
}
