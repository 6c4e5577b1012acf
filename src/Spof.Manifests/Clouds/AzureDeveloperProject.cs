using System.Text.RegularExpressions;
using Spof.Manifests.Aspire;
using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds;

/// <summary>An <c>azure.yaml</c> of the Azure Developer CLI. It deploys nothing by itself: it says which project goes into which resource.</summary>
internal sealed partial class AzureDeveloperProject(ManifestFile file, ManifestReading reading)
{
    private readonly YamlNode? _root = file.Yaml.Documents.FirstOrDefault();

    /// <summary>The folder of its templates; null where that lies outside of the tree.</summary>
    public string? Infrastructure => RootedPath.Resolve(file.Folder, _root?.Find("infra", "path")?.Text ?? "infra");

    private IReadOnlyList<YamlEntry> Services => _root?["services"]?.Entries ?? [];

    public static IEnumerable<AzureDeveloperProject> All(ManifestReading reading) => reading.Files.Paths.Where(path => RootedPath.FileName(path) is "azure.yaml" or "azure.yml")
        .Select(reading.Files.Open).OfType<ManifestFile>().Where(found => TextLines.HasKey(found.Text, "services")).Select(found => new AzureDeveloperProject(found, reading));

    /// <summary>The least replicas in the template that <c>azd infra generate</c> writes for a resource of an app host; null where there is none.</summary>
    public static Value ReplicasInTemplate(string folder, string resource, Evaluation evaluation) =>
        evaluation.Open(RootedPath.Join(folder, $"infra/{resource}.tmpl.yaml")) is { } template && MinReplicas().Match(template.Text) is { Success: true } found
            ? (long.TryParse(found.Groups[1].Value, out var least) ? least : evaluation.Symbols.Unknown(template.Path, "its template computes the number of replicas")) with
            {
                At = new(template.Path, template.Text.AsSpan(0, found.Index).Count('\n') + 1),
            }
            : Value.Null;

    public bool Deploys(string project) => Services.Any(service => ProjectOf(service) is { } own && (own == project || own == RootedPath.Folder(project)));

    /// <summary>Gives each service's code to the workload that runs it. A service without one is a gap.</summary>
    public void Join()
    {
        reading.AddInput(file.Path, "azure developer cli");
        reading.AddGaps(file.Yaml.Errors.Select(error => error.ToGap()));
        foreach (var service in Services.Where(s => !reading.Targets.Exists(t => t.Kind == TargetKind.Aspire && (ProjectOf(s) == t.RenderedFrom[0] || ProjectOf(s) == RootedPath.Folder(t.RenderedFrom[0])))))
        {
            var (project, isFound) = (ProjectOf(service), false);
            var build = project is null ? null : new BuildDeclaration(RootedPath.Folder(project), "", null, [project], new(EvidenceLayer.Manifest, service.Value["project"]!.At, $"the code of '{service.Key}'"), null);
            foreach (var (index, target) in reading.Targets.Index().ToList())
            {
                var meant = target.Workloads.Where(workload => Runs(service, workload, target)).ToHashSet();
                isFound |= meant.Count > 0;
                reading.Targets[index] = target with
                {
                    Workloads = [.. target.Workloads.Select(w => meant.Contains(w) && w.Containers is [var first, ..] ? w with { Containers = w.Containers.SetItem(0, first with { Build = build ?? first.Build }) } : w)],
                };
            }

            if (!isFound && service.Value["host"]?.Text != "staticwebapp")
            {
                reading.AddGap(new(service.KeyAt, $"Azure Developer CLI: no resource in the scanned files is seen to run the service '{service.Key}'.") { Deploys = "Azure Developer CLI" });
            }
        }
    }

    [GeneratedRegex(@"^ *minReplicas: *(\S*)", RegexOptions.Multiline)]
    private static partial Regex MinReplicas();

    /// <summary>Its project file; of a service in another language its folder.</summary>
    private string? ProjectOf(YamlEntry service) => RootedPath.Resolve(file.Folder, service.Value["project"]?.Text ?? "/") is var path ? AppHost.ProjectAt(path, reading.Files) ?? path : null;

    private bool Runs(YamlEntry service, WorkloadDeclaration workload, TargetDeclaration target) =>
        target.RenderedFrom.Append(workload.At.At.Path).SelectMany(RootedPath.FoldersAround).Any(folder => folder == file.Folder || folder == Infrastructure)
        && (service.Value["host"]?.Text == "aks" ? target.Kind == TargetKind.Kubernetes && workload.Name == (service.Value.Find("k8s", "deployment", "name")?.Text ?? service.Key)
            : workload is { Cloud: { } cloud, Containers.IsEmpty: false } && (cloud.AzdService is { } tag ? tag == service.Key : workload.Name == (service.Value["resourceName"]?.Text ?? service.Key)));
}
