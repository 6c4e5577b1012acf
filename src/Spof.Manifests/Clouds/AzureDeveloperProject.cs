using System.Text.RegularExpressions;
using Spof.Manifests.Aspire;
using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds;

/// <summary>
/// Reads an <c>azure.yaml</c> file of the Azure Developer CLI, which maps projects to resources and can declare those resources.
/// </summary>
internal sealed partial class AzureDeveloperProject(ManifestFile file, ManifestScanContext scanContext)
{
    private readonly YamlNode? _root = file.Yaml.Documents.FirstOrDefault();

    /// <summary>Gets the folder of the infrastructure templates, or null if it is outside the scanned tree.</summary>
    public string? InfrastructureFolder => scanContext.Files.Resolve(file.Folder, _root?.Find("infra", "path")?.Text ?? "infra");

    private IReadOnlyList<YamlEntry> Services => _root?["services"]?.Entries ?? [];

    public static IEnumerable<AzureDeveloperProject> FindAll(ManifestScanContext scanContext) =>
        scanContext
            .Files.Paths.Where(path => RepositoryPath.GetFileName(path) is "azure.yaml" or "azure.yml")
            .Select(scanContext.Files.Open)
            .OfType<ManifestFile>()
            .Where(found => TextLines.HasTopLevelKey(found.Text, "services"))
            .Select(found => new AzureDeveloperProject(found, scanContext));

    /// <summary>
    /// Reads <c>minReplicas</c> from the template that <c>azd infra generate</c> writes for an AppHost resource. Returns
    /// <see cref="Value.Null"/> if there is no such template or setting.
    /// </summary>
    public static Value ReadMinReplicasFromTemplate(string folder, string resource, EvaluationContext evaluation)
    {
        if (
            evaluation.OpenFile(RepositoryPath.Join(folder, $"infra/{resource}.tmpl.yaml")) is not { } template
            || GetMinReplicasRegex().Match(template.Text) is not { Success: true } match
        )
        {
            return Value.Null;
        }

        Value replicas = long.TryParse(match.Groups[1].Value, out var count)
            ? count
            : evaluation.Symbols.GetOrCreateUnknown(template.Path, "its template computes the number of replicas");
        var line = template.Text.AsSpan(0, match.Index).Count('\n') + 1;
        return replicas with { At = new(template.Path, line) };
    }

    public bool DeploysProject(string project) =>
        Services.Any(service =>
            GetProjectPath(service) is { } servicePath
            && (servicePath == project || servicePath == RepositoryPath.GetFolder(project))
        );

    /// <summary>Links each service's project to the workload that runs it. Reports a gap for a service without one.</summary>
    public void LinkServicesToWorkloads()
    {
        scanContext.AddInput(file.Path, "azure developer cli");
        scanContext.AddGaps(file.Yaml.Errors.Select(error => error.ToGap()));
        DeclareResources();
        foreach (var service in Services.Where(s => !IsAppHost(s)))
        {
            if (!TryLinkService(service) && service.Value["host"]?.Text != "staticwebapp")
            {
                scanContext.AddGap(
                    new(
                        service.KeyPosition,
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
    private static partial Regex GetMinReplicasRegex();

    private static WorkloadDeclaration WithBuild(WorkloadDeclaration workload, BuildDeclaration? build) =>
        workload.Containers is [var first, ..]
            ? workload with
            {
                Containers = workload.Containers.SetItem(0, first with { Build = build ?? first.Build }),
            }
            : workload;

    /// <summary>Sets the service's project as the build of each workload that runs it. Returns false if there is none.</summary>
    private bool TryLinkService(YamlEntry service)
    {
        var project = GetProjectPath(service);
        var build = project is null
            ? null
            : new BuildDeclaration(
                RepositoryPath.GetFolder(project),
                "",
                null,
                [project],
                new(EvidenceLayer.Manifest, service.Value["project"]!.At, $"the code of '{service.Key}'"),
                null
            );
        var isFound = false;
        foreach (var (index, target) in scanContext.Targets.Index().ToList())
        {
            var hosts = target.Workloads.Where(workload => IsServiceHostedBy(service, workload, target)).ToHashSet();
            isFound |= hosts.Count > 0;
            scanContext.Targets[index] = target with
            {
                Workloads = [.. target.Workloads.Select(w => hosts.Contains(w) ? WithBuild(w, build) : w)],
            };
        }

        return isFound;
    }

    private bool IsAppHost(YamlEntry service) =>
        scanContext.Targets.Exists(t =>
            t.Kind == TargetKind.Aspire
            && (
                GetProjectPath(service) == t.RenderedFrom[0]
                || GetProjectPath(service) == RepositoryPath.GetFolder(t.RenderedFrom[0])
            )
        );

    /// <summary>Declares the <c>resources:</c> section, unless infrastructure templates or an AppHost override it.</summary>
    private void DeclareResources()
    {
        var module = RepositoryPath.Join(InfrastructureFolder ?? "", _root?.Find("infra", "module")?.Text ?? "main") + ".";
        if (
            _root?["resources"] is not { } resourcesNode
            || InfrastructureFolder is null
            || Services.Any(IsAppHost)
            || scanContext
                .Files.GetPathsInFolder(InfrastructureFolder)
                .Any(path => path.StartsWith(module, StringComparison.Ordinal))
        )
        {
            return;
        }

        var evaluation = new EvaluationContext(scanContext, new(), "Azure Developer CLI", file.Start);
        var target = new TargetDeclaration
        {
            Id = $"azd:{file.Folder}".TrimEnd(':'),
            Kind = TargetKind.Arm,
            Name = file.Path,
            RenderedFrom = [file.Path],
        };
        evaluation.RunIsolated(null, () =>
        {
            var entries = evaluation.Budget.SpendOnTraversal(YamlValueConverter.Default.ToValue(resourcesNode)).Entries;
            var resources = new AzureDeveloperResourceMapper(entries, evaluation).CreateResources();
            target = new CloudTargetBuilder(resources, evaluation).Build(target);
        });
        scanContext.AddGaps(evaluation.Gaps);
        if (!target.Workloads.IsEmpty)
        {
            scanContext.AddTarget(target);
        }
    }

    /// <summary>Returns the project file of a service, or its folder if the service is not a .NET project.</summary>
    private string? GetProjectPath(YamlEntry service)
    {
        var path = scanContext.Files.Resolve(file.Folder, service.Value["project"]?.Text ?? "/");
        return AppHost.FindProjectAt(path, scanContext.Files) ?? path;
    }

    private bool IsServiceHostedBy(YamlEntry service, WorkloadDeclaration workload, TargetDeclaration target)
    {
        var isInThisProject = target
            .RenderedFrom.Append(workload.At.At.Path)
            .SelectMany(RepositoryPath.GetAncestorFolders)
            .Any(folder => folder == file.Folder || folder == InfrastructureFolder);
        if (!isInThisProject)
        {
            return false;
        }

        if (service.Value["host"]?.Text == "aks")
        {
            return target.Kind == TargetKind.Kubernetes
                && workload.Name == (service.Value.Find("k8s", "deployment", "name")?.Text ?? service.Key);
        }

        if (workload is not { Cloud: { } cloud, Containers.IsEmpty: false })
        {
            return false;
        }

        return cloud.AzdServiceName is { } serviceTag
            ? serviceTag == service.Key
            : workload.Name == (service.Value["resourceName"]?.Text ?? service.Key);
    }
}
