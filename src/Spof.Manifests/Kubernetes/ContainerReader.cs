using Spof.Manifests.Containers;
using Spof.Manifests.Proxies;
using Spof.Manifests.Releases;

namespace Spof.Manifests.Kubernetes;

/// <summary>Represents a parsed container, including details that only the Kubernetes reader needs.</summary>
/// <param name="Declaration">The declaration that is added to the model.</param>
/// <param name="View">The view that cluster and proxy detection use.</param>
/// <param name="NamedPorts">The port numbers by port name.</param>
/// <param name="HostPorts">The ports that the container exposes on its node, with their locations.</param>
/// <param name="MissingFiles">The mounted configuration files that are not in the scanned files.</param>
/// <param name="Unknowns">The values that could not be determined.</param>
internal sealed record ParsedContainer(
    ContainerDeclaration Declaration,
    ContainerView View,
    IReadOnlyDictionary<string, int?> NamedPorts,
    IReadOnlyList<(int Port, SourcePosition At)> HostPorts,
    IReadOnlyList<MissingFile> MissingFiles,
    IReadOnlyList<UnknownFact> Unknowns
)
{
    /// <summary>Gets the <c>imagePullPolicy</c>, or null if the default applies.</summary>
    public string? PullPolicy { get; init; }
}

/// <summary>Reads the containers of a pod.</summary>
internal sealed class ContainerReader(
    KubernetesObjectSet objects,
    ConfigurationValueLookup configuration,
    string environment,
    ProxyImageIndex proxyImages
)
{
    private readonly MountedFileResolver _mountedFiles = new(configuration);

    /// <summary>Reads the containers of a pod, followed by its init containers.</summary>
    /// <param name="workload">The object that creates the pod.</param>
    /// <param name="instances">The number of pods.</param>
    /// <param name="podSpec">The pod spec.</param>
    public IReadOnlyList<ParsedContainer> Read(KubernetesObject workload, Count instances, YamlNode podSpec)
    {
        var containers = new List<ParsedContainer>();
        foreach (var container in podSpec["containers"]?.Items ?? [])
        {
            containers.Add(ReadContainer(workload, instances, podSpec, container, isInit: false));
        }

        // An init container with restartPolicy Always is a sidecar that runs alongside the others (Kubernetes 1.29).
        foreach (var container in podSpec["initContainers"]?.Items ?? [])
        {
            var isSidecar = container["restartPolicy"]?.Text == "Always";
            containers.Add(ReadContainer(workload, instances, podSpec, container, isInit: !isSidecar));
        }

        return containers;
    }

    private ParsedContainer ReadContainer(
        KubernetesObject workload,
        Count instances,
        YamlNode podSpec,
        YamlNode container,
        bool isInit
    )
    {
        var ns = workload.Namespace;
        var variables = new ContainerEnvironmentReader(configuration, objects, ns);
        var (settings, unknowns) = variables.Read(container);
        var files = _mountedFiles.GetMountedFiles(ns, podSpec, container);
        var arguments = ReadCommandLine(container);
        var imageNode = FindTriggerImage(workload, container) ?? container["image"];
        var image = imageNode?.Text is { } declaredImage ? ImageReference.RemoveCredentials(declaredImage) : null;
        var declaration = new ContainerDeclaration
        {
            Name = container["name"]?.Text ?? "",
            Image = image,
            ImageAt = image is null ? null : new Evidence(EvidenceLayer.Manifest, imageNode!.At, $"image: {image}"),
            IsInitContainer = isInit,
            Ports = [.. (container["ports"]?.Items ?? []).Select(p => p["containerPort"]?.IntegerValue).OfType<int>()],
            Environment =
            [
                .. MountedSettingsReader.Read(files, settings, GetHostEnvironmentName(variables)),
                .. settings,
                .. ReadCommandLineSettings(arguments, variables),
            ],
            Arguments = CommandLineRedactor.RedactArguments([.. arguments.Select(a => a.Text)]),
            Resources = ContainerResourcesReader.ReadResources(container),
            Probes = ProbeReader.ReadProbes(container),
            GrpcProbes = ProbeReader.ReadGrpcProbes(container),
            StartupProbe = ProbeReader.ReadStartupProbe(container),
            StartupLimit = ProbeReader.ReadStartupLimit(container),
        };
        var mountPaths = (container["volumeMounts"]?.Items ?? []).Select(mount => mount["mountPath"]?.Text).OfType<string>();
        var view = new ContainerView
        {
            WorkloadId = workload.Id,
            Scope = ns,
            Instances = instances,
            Image = image,
            Arguments = arguments,
            FindVariable = variables.FindVariable,
            // Base64-encoded files are skipped because they have no source lines to report.
            Files =
            [
                .. files
                    .Where(f => f.Value is { Text: not null, FirstLine: not null })
                    .Select(f => new IncludedConfig(f.Path, f.Value.Text!, f.Value.FirstLine!)),
                .. proxyImages.FindFiles(image, mountPaths),
            ],
        };
        var namedPorts = new Dictionary<string, int?>(StringComparer.Ordinal);
        foreach (var port in container["ports"]?.Items ?? [])
        {
            if (port["name"]?.Text is { } name)
            {
                namedPorts[name] = port["containerPort"]?.IntegerValue;
            }
        }

        var missingFiles = _mountedFiles.FindMissingFiles(ns, podSpec, container).ToList();
        var unreadSettings = missingFiles
            .Where(file =>
                MountedSettingsReader.IsAppSettingsForEnvironment(
                    RepositoryPath.GetFileName(file.Path),
                    GetHostEnvironmentName(variables)
                )
            )
            .Select(file => new UnknownFact(UnknownFact.EnvironmentSubject, file.Reason, file.At));
        return new ParsedContainer(
            declaration,
            view,
            namedPorts.Count > 0 ? namedPorts : ImmutableDictionary<string, int?>.Empty,
            HostPortReader.ReadHostPorts(container),
            [.. missingFiles],
            [.. unknowns, .. unreadSettings]
        )
        {
            PullPolicy = container["imagePullPolicy"]?.Text,
        };
    }

    /// <summary>Returns the image that a DeploymentConfig's trigger gives to a container without an image, or null.</summary>
    private static YamlNode? FindTriggerImage(KubernetesObject workload, YamlNode container)
    {
        if (!string.IsNullOrWhiteSpace(container["image"]?.Text))
        {
            return null;
        }

        var images =
            from trigger in workload.Spec?["triggers"]?.Items ?? []
            from name in trigger.Find("imageChangeParams", "containerNames")?.Items ?? []
            where name.Text == container["name"]?.Text
            select trigger.Find("imageChangeParams", "from", "name");
        return images.FirstOrDefault();
    }

    private static IEnumerable<Setting> ReadCommandLineSettings(
        List<CommandArgument> arguments,
        ContainerEnvironmentReader variables
    )
    {
        var words = arguments.ConvertAll(a => variables.Expand(a.Text));
        foreach (var (key, value, index) in CommandLineSettings.ParseSettings(words.ConvertAll(w => w.Text ?? "")))
        {
            var evidence = new Evidence(EvidenceLayer.Manifest, arguments[index].At, $"argument {key}");
            yield return SettingFactory.Create(key, value, [evidence], words.Exists(w => w.IsSecret));
        }
    }

    private string GetHostEnvironmentName(ContainerEnvironmentReader variables) =>
        variables.GetNonSecretValue("ASPNETCORE_ENVIRONMENT") ?? variables.GetNonSecretValue("DOTNET_ENVIRONMENT") ?? environment;

    private static List<CommandArgument> ReadCommandLine(YamlNode container) =>
        [
            .. new[] { container["command"], container["args"] }
                .SelectMany(list => list?.Items ?? [])
                .OfType<YamlScalar>()
                .Select(a => new CommandArgument(a.Value, a.At)),
        ];
}
