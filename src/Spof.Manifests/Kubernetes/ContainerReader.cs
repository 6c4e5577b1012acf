using Spof.Manifests.Containers;
using Spof.Manifests.Proxies;

namespace Spof.Manifests.Kubernetes;

/// <summary>Represents a parsed container, including details that only the Kubernetes reader needs.</summary>
/// <param name="Declaration">The declaration that is added to the model.</param>
/// <param name="View">The view that cluster and proxy detection use.</param>
/// <param name="NamedPorts">The port numbers by port name.</param>
/// <param name="HostPorts">The ports that the container exposes on its node, with their locations.</param>
/// <param name="Missing">The mounted configuration files that are not in the scanned files.</param>
/// <param name="Unknowns">The values that could not be determined.</param>
internal sealed record ContainerReading(
    ContainerDeclaration Declaration,
    ContainerView View,
    IReadOnlyDictionary<string, int?> NamedPorts,
    IReadOnlyList<(int Port, SourcePosition At)> HostPorts,
    IReadOnlyList<MissingFile> Missing,
    IReadOnlyList<Unknown> Unknowns
);

/// <summary>Reads the containers of a pod.</summary>
internal sealed class ContainerReader(ObjectSet objects, ConfigurationValues configuration, string environment)
{
    private readonly MountedFiles _mounted = new(configuration);

    /// <summary>Reads the containers of a pod, followed by its init containers.</summary>
    /// <param name="workload">The object that creates the pod.</param>
    /// <param name="instances">The number of pods.</param>
    /// <param name="podSpec">The pod spec.</param>
    public IReadOnlyList<ContainerReading> Read(KubernetesObject workload, Count instances, YamlNode podSpec)
    {
        var containers = new List<ContainerReading>();
        foreach (var container in podSpec["containers"]?.Items ?? [])
        {
            containers.Add(Container(workload, instances, podSpec, container, isInit: false));
        }

        // An init container with restartPolicy Always is a sidecar that runs alongside the others (Kubernetes 1.29).
        foreach (var container in podSpec["initContainers"]?.Items ?? [])
        {
            containers.Add(Container(workload, instances, podSpec, container, container["restartPolicy"]?.Text != "Always"));
        }

        return containers;
    }

    private ContainerReading Container(
        KubernetesObject workload,
        Count instances,
        YamlNode podSpec,
        YamlNode container,
        bool isInit
    )
    {
        var ns = workload.Namespace;
        var variables = new EnvironmentReader(configuration, objects, ns);
        var (settings, unknowns) = variables.Read(container);
        var files = _mounted.FilesOfContainer(ns, podSpec, container);
        var arguments = Arguments(container);
        var imageNode = container["image"];
        var image = imageNode?.Text is { } written ? ImageReference.WithoutUser(written) : null;
        var declaration = new ContainerDeclaration
        {
            Name = container["name"]?.Text ?? "",
            Image = image,
            ImageAt = image is null ? null : new Evidence(EvidenceLayer.Manifest, imageNode!.At, $"image: {image}"),
            IsInit = isInit,
            Ports = [.. (container["ports"]?.Items ?? []).Select(p => p["containerPort"]?.Integer).OfType<int>()],
            Environment =
            [
                .. MountedSettings.Read(files, settings, EnvironmentName(variables)),
                .. settings,
                .. OnCommandLine(arguments, variables),
            ],
            Arguments = ShownArguments.ArgumentsToShow([.. arguments.Select(a => a.Text)]),
            Resources = ResourceReader.ResourcesOfContainer(container),
            Probes = ProbeReader.ProbesOfContainer(container),
        };
        var view = new ContainerView
        {
            WorkloadId = workload.Id,
            Scope = ns,
            Instances = instances,
            Image = image,
            Arguments = arguments,
            Variable = variables.Find,
            // Base64-encoded files are skipped because they have no source lines to report.
            Files =
            [
                .. files
                    .Where(f => f.Value is { Text: not null, FirstLine: not null })
                    .Select(f => new IncludedConfig(f.Path, f.Value.Text!, f.Value.FirstLine!)),
            ],
        };
        var namedPorts = new Dictionary<string, int?>(StringComparer.Ordinal);
        foreach (var port in container["ports"]?.Items ?? [])
        {
            if (port["name"]?.Text is { } name)
            {
                namedPorts[name] = port["containerPort"]?.Integer;
            }
        }

        return new ContainerReading(
            declaration,
            view,
            namedPorts.Count > 0 ? namedPorts : ImmutableDictionary<string, int?>.Empty,
            HostPorts.PortsOnHost(container),
            [.. _mounted.MissingOf(ns, podSpec, container)],
            unknowns
        );
    }

    private static IEnumerable<Setting> OnCommandLine(List<CommandArgument> arguments, EnvironmentReader variables)
    {
        var words = arguments.ConvertAll(a => variables.Expand(a.Text));
        foreach (var (key, value, index) in CommandLineSettings.SettingsInArguments(words.ConvertAll(w => w.Text ?? "")))
        {
            var at = new Evidence(EvidenceLayer.Manifest, arguments[index].At, $"argument {key}");
            yield return SettingFactory.Create(key, value, [at], words.Exists(w => w.IsSecret));
        }
    }

    private string EnvironmentName(EnvironmentReader variables) =>
        variables.PlainValue("ASPNETCORE_ENVIRONMENT") ?? variables.PlainValue("DOTNET_ENVIRONMENT") ?? environment;

    private static List<CommandArgument> Arguments(YamlNode container) =>
        [
            .. new[] { container["command"], container["args"] }
                .SelectMany(list => list?.Items ?? [])
                .OfType<YamlScalar>()
                .Select(a => new CommandArgument(a.Value, a.At)),
        ];
}
