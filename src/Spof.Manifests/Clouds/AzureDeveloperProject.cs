using System.Text.RegularExpressions;
using Spof.Manifests.Aspire;
using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds;

/// <summary>An <c>azure.yaml</c> of the Azure Developer CLI. It says which project goes into which resource, and may declare these.</summary>
internal sealed partial class AzureDeveloperProject(ManifestFile file, ManifestReading reading)
{
    private readonly YamlNode? _root = file.Yaml.Documents.FirstOrDefault();

    /// <summary>The folder of its templates; null where that lies outside of the tree.</summary>
    public string? Infrastructure => RootedPath.Resolve(file.Folder, _root?.Find("infra", "path")?.Text ?? "infra");

    private IReadOnlyList<YamlEntry> Services => _root?["services"]?.Entries ?? [];

    public static IEnumerable<AzureDeveloperProject> All(ManifestReading reading) =>
        reading
            .Files.Paths.Where(path => RootedPath.FileName(path) is "azure.yaml" or "azure.yml")
            .Select(reading.Files.Open)
            .OfType<ManifestFile>()
            .Where(found => TextLines.HasKey(found.Text, "services"))
            .Select(found => new AzureDeveloperProject(found, reading));

    /// <summary>The least replicas in the template that <c>azd infra generate</c> writes for a resource of an app host; null where there is none.</summary>
    public static Value ReplicasInTemplate(string folder, string resource, Evaluation evaluation) =>
        evaluation.Open(RootedPath.Join(folder, $"infra/{resource}.tmpl.yaml")) is { } template
        && MinReplicas().Match(template.Text) is { Success: true } found
            ? (
                long.TryParse(found.Groups[1].Value, out var least)
                    ? least
                    : evaluation.Symbols.Unknown(template.Path, "its template computes the number of replicas")
            ) with
            {
                At = new(template.Path, template.Text.AsSpan(0, found.Index).Count('\n') + 1),
            }
            : Value.Null;

    public bool Deploys(string project) =>
        Services.Any(service => ProjectOf(service) is { } own && (own == project || own == RootedPath.Folder(project)));

    /// <summary>Gives each service's code to the workload that runs it. A service without one is a gap.</summary>
    public void Join()
    {
        reading.AddInput(file.Path, "azure developer cli");
        reading.AddGaps(file.Yaml.Errors.Select(error => error.ToGap()));
        DeclareResources();
        foreach (var service in Services.Where(s => !IsAppHost(s)))
        {
            var (project, isFound) = (ProjectOf(service), false);
            var build = project is null
                ? null
                : new BuildDeclaration(
                    RootedPath.Folder(project),
                    "",
                    null,
                    [project],
                    new(EvidenceLayer.Manifest, service.Value["project"]!.At, $"the code of '{service.Key}'"),
                    null
                );
            foreach (var (index, target) in reading.Targets.Index().ToList())
            {
                var meant = target.Workloads.Where(workload => Runs(service, workload, target)).ToHashSet();
                isFound |= meant.Count > 0;
                reading.Targets[index] = target with
                {
                    Workloads =
                    [
                        .. target.Workloads.Select(w =>
                            meant.Contains(w) && w.Containers is [var first, ..]
                                ? w with
                                {
                                    Containers = w.Containers.SetItem(0, first with { Build = build ?? first.Build }),
                                }
                                : w
                        ),
                    ],
                };
            }

            if (!isFound && service.Value["host"]?.Text != "staticwebapp")
            {
                reading.AddGap(
                    new(
                        service.KeyAt,
                        $"Azure Developer CLI: no resource that runs the service '{service.Key}' was found in the scanned files."
                    )
                    {
                        Deploys = "Azure Developer CLI",
                    }
                );
            }
        }
    }

    [GeneratedRegex(@"^ *minReplicas: *(\S*)", RegexOptions.Multiline)]
    private static partial Regex MinReplicas();

    private bool IsAppHost(YamlEntry service) =>
        reading.Targets.Exists(t =>
            t.Kind == TargetKind.Aspire
            && (ProjectOf(service) == t.RenderedFrom[0] || ProjectOf(service) == RootedPath.Folder(t.RenderedFrom[0]))
        );

    /// <summary>Templates in the folder for them, and an app host, are deployed in place of <c>resources:</c>.</summary>
    private void DeclareResources()
    {
        var module = RootedPath.Join(Infrastructure ?? "", _root?.Find("infra", "module")?.Text ?? "main") + ".";
        if (
            _root?["resources"] is not { } written
            || Infrastructure is null
            || Services.Any(IsAppHost)
            || reading.Files.In(Infrastructure).Any(path => path.StartsWith(module, StringComparison.Ordinal))
        )
        {
            return;
        }

        var evaluation = new Evaluation(reading, new(), "Azure Developer CLI", file.Start);
        var target = new TargetDeclaration
        {
            Id = $"azd:{file.Folder}".TrimEnd(':'),
            Kind = TargetKind.Arm,
            Name = file.Path,
            RenderedFrom = [file.Path],
        };
        evaluation.Try(null, () =>
            target = new CloudTarget(
                new AzureDeveloperResources(
                    evaluation.Budget.Walk(YamlConversion.Plain.ToValue(written)).Entries,
                    evaluation
                ).Declare(),
                evaluation
            ).Declare(target)
        );
        reading.AddGaps(evaluation.Gaps);
        if (!target.Workloads.IsEmpty)
        {
            reading.AddTarget(target);
        }
    }

    /// <summary>Its project file; of a service in another language its folder.</summary>
    private string? ProjectOf(YamlEntry service) =>
        RootedPath.Resolve(file.Folder, service.Value["project"]?.Text ?? "/") is var path
            ? AppHost.ProjectAt(path, reading.Files) ?? path
            : null;

    private bool Runs(YamlEntry service, WorkloadDeclaration workload, TargetDeclaration target) =>
        target
            .RenderedFrom.Append(workload.At.At.Path)
            .SelectMany(RootedPath.FoldersAround)
            .Any(folder => folder == file.Folder || folder == Infrastructure)
        && (
            service.Value["host"]?.Text == "aks"
                ? target.Kind == TargetKind.Kubernetes
                    && workload.Name == (service.Value.Find("k8s", "deployment", "name")?.Text ?? service.Key)
                : workload is { Cloud: { } cloud, Containers.IsEmpty: false }
                    && (
                        cloud.AzdService is { } tag
                            ? tag == service.Key
                            : workload.Name == (service.Value["resourceName"]?.Text ?? service.Key)
                    )
        );
}
