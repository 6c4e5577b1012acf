using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Aspire;

/// <summary>The targets that an app host has published into the repository, or brings in as templates. They are evidence of its deployment, and no other system.</summary>
internal sealed partial class PublishedFiles
{
    private readonly Dictionary<AppResource, WorkloadDeclaration> _twins = [];

    /// <summary>Takes them out of the reading.</summary>
    /// <param name="resources">Of the app model.</param>
    /// <param name="infrastructure">The folder that the Azure Developer CLI deploys for it; null where there is none.</param>
    /// <param name="reading">What the other formats have found.</param>
    public PublishedFiles(IReadOnlyList<AppResource> resources, string? infrastructure, ManifestReading reading)
    {
        var templates = resources.Where(r => r.Kind == ResourceKind.External).ToLookup(r => r.Path);
        var found = (
            from target in reading.Targets
            where resources.Count > 0 && target is { IsVariant: false, OtherEnvironment: null, Kind: not TargetKind.Aspire }
            let pairs = target
                .Workloads.Select(w => (Workload: w, Resource: ResourceOf(w, target)))
                .Where(pair => pair.Resource is not null)
                .DistinctBy(pair => pair.Resource)
                .ToList()
            where
                target.RenderedFrom.Any(path =>
                    templates.Contains(path) || RootedPath.FoldersAround(path).Contains(infrastructure)
                ) || pairs.Exists(pair => IsGenerated(pair.Workload, reading.Files))
            select (Target: target, Pairs: pairs)
        ).ToList();

        // Several that deploy the same resource are deployments of their own.
        var copies = found.SelectMany(one => one.Pairs).ToLookup(pair => pair.Resource);
        foreach (var (target, pairs) in found.Where(one => one.Pairs.TrueForAll(pair => copies[pair.Resource].Count() == 1)))
        {
            pairs.ForEach(pair => _twins[pair.Resource!] = pair.Workload);
            reading.Targets.Remove(target);
            Targets.Add(target);
        }

        AppResource? ResourceOf(WorkloadDeclaration workload, TargetDeclaration target)
        {
            var path = workload.At.At.Path;
            var isAlone = target.IsCloud && target.Workloads.Count(w => w.At.At.Path == path) == 1;
            string[] names =
            [
                workload.Name,
                workload.Id.Split('/', '.')[^1],
                isAlone ? RootedPath.FileName(path).Split('.')[0] : "",
            ];
            return templates[isAlone ? path : ""]
                .Concat(
                    names
                        .Select(Bare)
                        .SelectMany(name =>
                            resources.Where(r => r.IsProgram != workload.Containers.IsEmpty && Bare(r.Name) == name)
                        )
                )
                .FirstOrDefault();
        }
    }

    public List<TargetDeclaration> Targets { get; } = [];

    /// <summary>What they have beside the resources of the model.</summary>
    public IEnumerable<WorkloadDeclaration> Others => Targets.SelectMany(t => t.Workloads).Except(_twins.Values);

    /// <summary>Null for a resource that they do not have.</summary>
    public WorkloadDeclaration? TwinOf(AppResource resource) => _twins.GetValueOrDefault(resource);

    private static string Bare(string name) => Decoration().Replace(name.ToLowerInvariant(), "");

    private static bool IsGenerated(WorkloadDeclaration workload, FileSet files) =>
        workload
            .Containers.SelectMany(c => c.Environment, (_, s) => s.Key)
            .Append(workload.At.At.Path)
            .Append(files.Open(workload.At.At.Path)?.Text ?? "")
            .Any(Signature().IsMatch);

    [GeneratedRegex("-(deployment|statefulset|containerapp|website)$|[-_]")]
    private static partial Regex Decoration();

    /// <summary>What the publishers write and people do not.</summary>
    [GeneratedRegex(@"aspire-output/|aspire-resource-name|OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY|\.module\.bicep$")]
    private static partial Regex Signature();
}
