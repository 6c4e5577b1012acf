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
internal sealed partial class AzureDeveloperProject(ManifestFile file, ManifestReading reading)
{
    private readonly YamlNode? _root = file.Yaml.Documents.FirstOrDefault();

    /// <summary>Gets the folder of the infrastructure templates, or null if it is outside the scanned tree.</summary>
    public string? Infrastructure => RootedPath.Resolve(file.Folder, _root?.Find("infra", "path")?.Text ?? "infra");

    private IReadOnlyList<YamlEntry> Services => _root?["services"]?.Entries ?? [];

    public static IEnumerable<AzureDeveloperProject> All(ManifestReading reading) =>
        reading
            .Files.Paths.Where(path => RootedPath.FileName(path) is "azure.yaml" or "azure.yml")
            .Select(reading.Files.Open)
            .OfType<ManifestFile>()
            .Where(found => TextLines.HasKey(found.Text, "services"))
            .Select(found => new AzureDeveloperProject(found, reading));

    /// <summary>
    /// Reads <c>minReplicas</c> from the template that <c>azd infra generate</c> writes for an AppHost resource. Returns
    /// <see cref="Value.Null"/> if there is no such template or setting.
    /// </summary>
    public static Value ReplicasInTemplate(string folder, string resource, Evaluation evaluation)
    {
        if (
            evaluation.Open(RootedPath.Join(folder, $"infra/{resource}.tmpl.yaml")) is not { } template
            || MinReplicas().Match(template.Text) is not { Success: true } match
        )
        {
            return Value.Null;
        }

        Value replicas = long.TryParse(match.Groups[1].Value, out var count)
            ? count
            : evaluation.Symbols.Unknown(template.Path, "its template computes the number of replicas");
        var line = template.Text.AsSpan(0, match.Index).Count('\n') + 1;
        return replicas with { At = new(template.Path, line) };
    }

    public bool Deploys(string project) =>
        Services.Any(service => ProjectOf(service) is { } own && (own == project || own == RootedPath.Folder(project)));

    /// <summary>Links each service's project to the workload that runs it. Reports a gap for a service without one.</summary>
    public void Join()
    {
        reading.AddInput(file.Path, "azure developer cli");
        reading.AddGaps(file.Yaml.Errors.Select(error => error.ToGap()));
        DeclareResources();
        foreach (var service in Services.Where(s => !IsAppHost(s)))
        {
            if (!TryLinkService(service) && service.Value["host"]?.Text != "staticwebapp")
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
        var project = ProjectOf(service);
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
        var isFound = false;
        foreach (var (index, target) in reading.Targets.Index().ToList())
        {
            var hosts = target.Workloads.Where(workload => Runs(service, workload, target)).ToHashSet();
            isFound |= hosts.Count > 0;
            reading.Targets[index] = target with
            {
                Workloads = [.. target.Workloads.Select(w => hosts.Contains(w) ? WithBuild(w, build) : w)],
            };
        }

        return isFound;
    }

    private bool IsAppHost(YamlEntry service) =>
        reading.Targets.Exists(t =>
            t.Kind == TargetKind.Aspire
            && (ProjectOf(service) == t.RenderedFrom[0] || ProjectOf(service) == RootedPath.Folder(t.RenderedFrom[0]))
        );

    /// <summary>Declares the <c>resources:</c> section, unless infrastructure templates or an AppHost override it.</summary>
    private void DeclareResources()
    {
        var module = RootedPath.Join(Infrastructure ?? "", _root?.Find("infra", "module")?.Text ?? "main") + ".";
        if (
            _root?["resources"] is not { } resourcesNode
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
        {
            var entries = evaluation.Budget.Walk(YamlConversion.Plain.ToValue(resourcesNode)).Entries;
            var resources = new AzureDeveloperResources(entries, evaluation).Declare();
            target = new CloudTarget(resources, evaluation).Declare(target);
        });
        reading.AddGaps(evaluation.Gaps);
        if (!target.Workloads.IsEmpty)
        {
            reading.AddTarget(target);
        }
    }

    /// <summary>Returns the project file of a service, or its folder if the service is not a .NET project.</summary>
    private string? ProjectOf(YamlEntry service)
    {
        var path = RootedPath.Resolve(file.Folder, service.Value["project"]?.Text ?? "/");
        return AppHost.ProjectAt(path, reading.Files) ?? path;
    }

    private bool Runs(YamlEntry service, WorkloadDeclaration workload, TargetDeclaration target)
    {
        var isInThisProject = target
            .RenderedFrom.Append(workload.At.At.Path)
            .SelectMany(RootedPath.FoldersAround)
            .Any(folder => folder == file.Folder || folder == Infrastructure);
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

        return cloud.AzdService is { } serviceTag
            ? serviceTag == service.Key
            : workload.Name == (service.Value["resourceName"]?.Text ?? service.Key);
    }
}
