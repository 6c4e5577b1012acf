using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Aspire;

/// <summary>
/// Represents the targets that an AppHost has published into the repository or references as templates. They describe the
/// AppHost's own deployment rather than a separate system.
/// </summary>
internal sealed partial class PublishedFiles
{
    private readonly Dictionary<AppResource, WorkloadDeclaration> _workloadByResource = [];

    /// <summary>Finds the published targets and removes them from <paramref name="scanContext"/>.</summary>
    /// <param name="resources">The resources of the app model.</param>
    /// <param name="infrastructureFolder">The folder that the Azure Developer CLI deploys for the AppHost, or null.</param>
    /// <param name="scanContext">The results of the other manifest formats.</param>
    public PublishedFiles(IReadOnlyList<AppResource> resources, string? infrastructureFolder, ManifestScanContext scanContext)
    {
        var templates = resources.Where(r => r.Kind == ResourceKind.External).ToLookup(r => r.Path);
        var publishedTargets =
            new List<(TargetDeclaration Target, List<(WorkloadDeclaration Workload, AppResource? Resource)> Pairs)>();
        foreach (var target in scanContext.Targets)
        {
            if (resources.Count == 0 || target is not { IsVariant: false, OtherEnvironment: null, Kind: not TargetKind.Aspire })
            {
                continue;
            }

            var pairs = target
                .Workloads.Select(w => (Workload: w, Resource: FindMatchingResource(w, target)))
                .Where(pair => pair.Resource is not null)
                .DistinctBy(pair => pair.Resource)
                .ToList();
            if (
                target.RenderedFrom.Any(IsDeployedByAppHost)
                || pairs.Exists(pair => IsGenerated(pair.Workload, scanContext.Files))
            )
            {
                publishedTargets.Add((target, pairs));
            }
        }

        // If several targets deploy the same resource, they are independent deployments.
        var pairsByResource = publishedTargets.SelectMany(candidate => candidate.Pairs).ToLookup(pair => pair.Resource);
        var targetsWithoutOverlap = publishedTargets.Where(candidate =>
            candidate.Pairs.TrueForAll(pair => pairsByResource[pair.Resource].Count() == 1)
        );
        foreach (var (target, pairs) in targetsWithoutOverlap)
        {
            pairs.ForEach(pair => _workloadByResource[pair.Resource!] = pair.Workload);
            scanContext.Targets.Remove(target);
            Targets.Add(target);
        }

        bool IsDeployedByAppHost(string path) =>
            templates.Contains(path) || RepositoryPath.GetAncestorFolders(path).Contains(infrastructureFolder);
        AppResource? FindMatchingResource(WorkloadDeclaration workload, TargetDeclaration target)
        {
            var path = workload.At.At.Path;
            var isOnlyWorkloadInFile = target.IsCloud && target.Workloads.Count(w => w.At.At.Path == path) == 1;
            string[] names =
            [
                workload.Name,
                workload.Id.Split('/', '.')[^1],
                isOnlyWorkloadInFile ? RepositoryPath.GetFileName(path).Split('.')[0] : "",
            ];
            var matchesByName = names
                .Select(NormalizeName)
                .SelectMany(name =>
                    resources.Where(r => r.IsProgram != workload.Containers.IsEmpty && NormalizeName(r.Name) == name)
                );
            return templates[isOnlyWorkloadInFile ? path : ""].Concat(matchesByName).FirstOrDefault();
        }
    }

    public List<TargetDeclaration> Targets { get; } = [];

    /// <summary>The published workloads that correspond to no resource of the app model.</summary>
    public IEnumerable<WorkloadDeclaration> UnmatchedWorkloads =>
        Targets.SelectMany(t => t.Workloads).Except(_workloadByResource.Values);

    /// <summary>Returns the published workload for a resource, or null if there is none.</summary>
    public WorkloadDeclaration? FindPublishedWorkload(AppResource resource) => _workloadByResource.GetValueOrDefault(resource);

    private static string NormalizeName(string name) => GetNameDecorationRegex().Replace(name.ToLowerInvariant(), "");

    private static bool IsGenerated(WorkloadDeclaration workload, ScannedFiles files) =>
        workload
            .Containers.SelectMany(c => c.Environment, (_, s) => s.Key)
            .Append(workload.At.At.Path)
            .Append(files.Open(workload.At.At.Path)?.Text ?? "")
            .Any(GetPublisherSignatureRegex().IsMatch);

    [GeneratedRegex("-(deployment|statefulset|containerapp|website)$|[-_]")]
    private static partial Regex GetNameDecorationRegex();

    /// <summary>Matches text that Aspire publishers generate and that hand-written files do not contain.</summary>
    [GeneratedRegex(@"aspire-output/|aspire-resource-name|OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY|\.module\.bicep$")]
    private static partial Regex GetPublisherSignatureRegex();
}
