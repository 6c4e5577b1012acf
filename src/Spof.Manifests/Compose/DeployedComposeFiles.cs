using Spof.Manifests.Pipelines;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Compose;

/// <summary>
/// Finds the Compose files that a pipeline starts in the analyzed environment: over SSH, or in a job that declares that
/// environment. A command without a file option does not count, because a server often has a Compose file of its own.
/// </summary>
internal static class DeployedComposeFiles
{
    /// <summary>Returns the last file of each command.</summary>
    public static HashSet<string> Find(ManifestScanContext scanContext) =>
        [
            .. (
                from step in scanContext.Pipelines.Steps
                where !step.Job.IsManual
                from command in GetCommandsOnServers(step, scanContext.Environment)
                where IsStartCommand(command)
                let file = command.FindOption("-f", "--file", "-c", "--compose-file")
                where file is not null
                select scanContext.Pipelines.FindPath(step, file)
            ).OfType<string>(),
        ];

    private static IEnumerable<PipelineStep> GetCommandsOnServers(PipelineStep step, string environment)
    {
        if (FindRemoteScript(step) is not { } script)
        {
            var declared = EnvironmentNames.FindEnvironmentName(step.Job.Environment ?? "", environment);
            return declared is not null && EnvironmentNames.AreEquivalent(declared, environment) ? [step] : [];
        }

        return from command in step.Job.MayDeployTo(environment) ? ShellLexer.Split(script, isPowerShell: false) : []
            let words = command.Words.SkipWhile(word => word is not ("docker" or "docker-compose"))
            select step with
            {
                Words = [.. words.Select(word => word.Trim('"', '\''))],
            };
    }

    private static string? FindRemoteScript(PipelineStep step)
    {
        if (step.Words is ["ssh" or "sshpass", ..])
        {
            return $"{string.Join(' ', step.Words)}\n{step.Streams.InputText}";
        }

        var isSshTask = step.Task?.Contains("ssh", StringComparison.OrdinalIgnoreCase) == true;
        return isSshTask ? step.FindInput("script", "inline", "commands", "command") : null;
    }

    /// <summary>Returns true if a step starts a Compose project, or runs commands on a server.</summary>
    public static bool MayStartContainers(PipelineStep step) => IsStartCommand(step) || FindRemoteScript(step) is not null;

    public static bool IsStartCommand(PipelineStep step) =>
        step.Words is ["docker" or "docker-compose", ..] && step.Words.Any(word => word is "up" or "deploy");
}
