using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes.Kustomize;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Kubernetes.Deployments;

/// <summary>
/// Finds the commands in scripts and pipelines that apply a scanned overlay: <c>kubectl apply -k</c>, or a build that is piped
/// into <c>kubectl apply</c>.
/// </summary>
internal static class KustomizeCommandReader
{
    public static IEnumerable<(DeploymentSource Deployment, SourcePosition At)> FindDeployments(ScannedFiles files) =>
        from script in DeploymentScript.FindContaining(files, "kubectl")
        from line in script.Commands.GroupBy(command => command.At, command => command.Words)
        where line.Any(IsApplyCommand)
        from word in line.SelectMany(GetOverlayArguments)
        from resolution in ResolveOverlayPath(word, script, files)
        select (DeploymentSource.FromOverlay(resolution.PathsByArgument[word], line.Key), line.Key);

    private static List<ScriptPathResolution> ResolveOverlayPath(string word, DeploymentScript script, ScannedFiles files)
    {
        var overlayFolders = files.Paths.Where(KustomizeBuilder.IsKustomization).Select(RepositoryPath.GetFolder);
        return script.ResolvePath(word, ScriptPathResolution.Empty, IsOverlayFolder, overlayFolders);

        bool IsOverlayFolder(string folder) => KustomizeBuilder.FindKustomizationFile(folder, files) is not null;
    }

    private static bool IsApplyCommand(string[] words) =>
        words is ["kubectl", ..]
        && words.Any(word => word is "apply" or "create")
        && !words.Any(word => word.StartsWith("--dry-run", StringComparison.Ordinal));

    private static IEnumerable<string> GetOverlayArguments(string[] words) =>
        words switch
        {
            ["kustomize", "build", .. var rest] => rest,
            ["kubectl", "kustomize", .. var rest] => rest,
            _ when IsApplyCommand(words) => words
                .SelectMany(word => word.Split('=', 2))
                .SkipWhile(word => word is not ("-k" or "--kustomize"))
                .Skip(1)
                .Take(1),
            _ => [],
        };
}
