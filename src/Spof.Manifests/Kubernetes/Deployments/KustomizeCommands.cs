using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes.Kustomize;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Kubernetes.Deployments;

/// <summary>
/// Finds the commands in scripts and pipelines that apply a scanned overlay: <c>kubectl apply -k</c>, or a build that is piped
/// into <c>kubectl apply</c>.
/// </summary>
internal static class KustomizeCommands
{
    public static IEnumerable<(Deployment Deployment, SourcePosition At)> DeploymentsOf(FileSet files) =>
        from script in Script.With(files, "kubectl")
        from line in script.Commands.GroupBy(command => command.At, command => command.Words)
        where line.Any(Applies)
        from word in line.SelectMany(FoldersIn)
        from reading in script.Read(
            word,
            PathReading.None,
            folder => KustomizeBuild.FileIn(folder, files) is not null,
            files.Paths.Where(KustomizeBuild.IsKustomization).Select(RootedPath.Folder)
        )
        select (Deployment.OfOverlay(reading.Places[word], line.Key), line.Key);

    private static bool Applies(string[] words) =>
        words is ["kubectl", ..]
        && words.Any(word => word is "apply" or "create")
        && !words.Any(word => word.StartsWith("--dry-run", StringComparison.Ordinal));

    private static IEnumerable<string> FoldersIn(string[] words) =>
        words switch
        {
            ["kustomize", "build", .. var rest] => rest,
            ["kubectl", "kustomize", .. var rest] => rest,
            _ when Applies(words) => words
                .SelectMany(word => word.Split('=', 2))
                .SkipWhile(word => word is not ("-k" or "--kustomize"))
                .Skip(1)
                .Take(1),
            _ => [],
        };
}
