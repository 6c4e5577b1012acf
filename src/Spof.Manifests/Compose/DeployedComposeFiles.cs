using Spof.Manifests.Containers;
using Spof.Manifests.Pipelines;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Compose;

/// <summary>
/// Finds the Compose files that a pipeline starts in the analyzed environment: over SSH, or in a job that declares that
/// environment. A command without a file option counts only if its job copies the file, because a server often has one of its own.
/// </summary>
internal static class DeployedComposeFiles
{
    /// <summary>Returns the commands by their last file.</summary>
    public static ILookup<string, PipelineStep> Find(ManifestScanContext scanContext)
    {
        var starts =
            from step in scanContext.Pipelines.Steps
            where !step.Job.IsManual
            from command in GetCommandsOnServers(step, scanContext.Environment)
            where IsStartCommand(command)
            let option = command.FindOption("-f", "--file", "-c", "--compose-file")
            let file = option is null ? FindCopiedFile(step.Job, scanContext) : scanContext.Pipelines.FindPath(step, option)
            where file is not null
            select (File: file, Command: command);
        return starts.ToLookup(start => start.File, start => start.Command, StringComparer.Ordinal);
    }

    /// <summary>Returns the Compose file with a default name that a job copies to a server; null unless there is exactly one.</summary>
    private static string? FindCopiedFile(PipelineJob job, ManifestScanContext scanContext)
    {
        var files =
            from step in scanContext.Pipelines.Steps
            where step.Job == job && step.Words is ["scp" or "rsync", ..]
            from source in step.Words.SkipLast(1)
            where ComposeFileName.Parse(RepositoryPath.GetFileName(source)) is { Variant: null, IsOverride: false }
            select scanContext.Pipelines.FindPath(step, source);
        return files.Distinct().ToList() is [var only] ? only : null;
    }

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
