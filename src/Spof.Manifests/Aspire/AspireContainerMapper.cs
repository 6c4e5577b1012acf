using Spof.Manifests.Aspire.CSharp;
using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Proxies;
using Spof.Manifests.Proxies.Yarp;
using Spof.Manifests.Scanning;
using Spof.Manifests.Templates;
using Spof.Manifests.Values;
using Spof.Shared;
using EnvVariable = Spof.Manifests.EnvFiles.EnvVariable;

namespace Spof.Manifests.Aspire;

/// <summary>Maps a workload resource of an Aspire app model to the container that it is deployed as.</summary>
internal sealed class AspireContainerMapper
{
    private const string UnknownPlaceholder = "not-shown";
    private const int MaxFilesPerMount = 200;
    private const int StepCostPerVariable = 100;

    private readonly AppModel _model;
    private readonly AppResource _resource;
    private readonly Dictionary<string, EnvVariable> _variables = new(StringComparer.OrdinalIgnoreCase);

    public AspireContainerMapper(AppModel model, AppResource resource)
    {
        (_model, _resource) = (model, resource);
        model.Evaluation.Budget.Spend(StepCostPerVariable * resource.Environment.Members.Count);
        var assignedVariables = resource.Environment.Members.Where(variable =>
            variable.Value.Data is not (null or InterpretedObject { IsEmptyPlaceholder: true })
        );
        foreach (var (key, value) in assignedVariables)
        {
            var (name, text) = (ToDisplayText(key), ResolveText(value));
            _variables[name] = new(name, text.AsString, text.Unknown?.Reason, resource.ToEvidence(value.At, name));
        }

        Settings = [.. _variables.Values.Select(CreateSetting)];
        var image = ImageReference.RemoveCredentials(ToDisplayText(resource.Image.Text));
        Image = image == "" ? null : image;
    }

    public string? Image { get; }

    public ImmutableArray<Setting> Settings { get; }

    private ScannedFiles Files => _model.Evaluation.Files;

    private List<string> CommandLineArguments => _resource.CommandLine.ConvertAll(word => ResolveText(word).AsString);

    public ContainerDeclaration CreateDeclaration(bool includeProbes) =>
        new()
        {
            Name = _resource.Name,
            Image = Image,
            ImageAt = CreateImageEvidence(),
            Build = Image is null ? CreateBuild() : null,
            Environment =
            [
                .. Settings,
                .. CommandLineSettings
                    .ParseSettings(CommandLineArguments)
                    .Select(a => CreateSetting(new(a.Key, a.Value, null, _resource.ToEvidence()))),
            ],
            Arguments = CommandLineRedactor.RedactArguments(CommandLineArguments),
            Probes =
            [
                .. from probe in _resource.Probes
                where includeProbes
                let path = Redaction.RedactPath(ToDisplayText(probe.Path.Text).Split('?')[0])
                select new ProbeDeclaration(probe.IsLiveness, path, _resource.ToEvidence(probe.At, "probe of " + path)),
            ],
        };

    private Evidence? CreateImageEvidence() => Image is null ? null : _resource.ToEvidence(text: "image: " + Image);

    private BuildDeclaration CreateBuild() =>
        new(
            RepositoryPath.GetFolder(_resource.Path ?? ""),
            _resource.Path ?? "",
            null,
            _resource is { Kind: ResourceKind.Project, Path: { } project } ? [project] : [],
            _resource.ToEvidence(),
            null
        );

    /// <summary>
    /// Creates the volumes. A bind mount of repository files is configuration, not data that the workload writes.
    /// </summary>
    public ImmutableArray<VolumeDeclaration> CreateVolumes(VolumeKind kind) =>
        [
            .. from mount in _resource.Mounts
            let target = ToDisplayText(mount.Target.Text)
            select new VolumeDeclaration(
                target,
                mount.IsBind && GetMountedFilePaths(mount.Source).Any() ? VolumeKind.Configuration : kind,
                _resource.ToEvidence(mount.At, "volume " + target)
            )
            {
                MountPath = target,
            },
        ];

    public ContainerView CreateView(WorkloadDeclaration workload) =>
        new()
        {
            WorkloadId = workload.Id,
            Scope = workload.Scope,
            Instances = workload.Instances,
            Image = Image,
            Arguments = CommandLineArguments.ConvertAll(word => new CommandArgument(word, _resource.At)),
            FindVariable = _variables.GetValueOrDefault,
            Files =
            [
                .. from mount in _resource.Mounts
                where mount.IsBind && mount.Target.Text?.Contains("/etc/", StringComparison.Ordinal) == true
                from file in GetMountedFilePaths(mount.Source).Take(MaxFilesPerMount).Select(Files.Open).OfType<ManifestFile>()
                select new IncludedConfig(
                    mount.Target.Text + file.Path[_model.ResolvePath(mount.Source)!.Length..],
                    file.Text,
                    file.Start
                ),
            ],
        };

    /// <summary>Reads proxy routes from the app model, from mounted configuration files and from project settings.</summary>
    public IEnumerable<ProxyRoutes> ReadProxyRoutes(
        ContainerView view,
        IEnumerable<ContainerView> neighbors,
        ManifestScanContext scanContext
    )
    {
        var yarp = new YarpConfigParser();
        var projectRoutes = _resource is { Kind: ResourceKind.Project, Path: { } project }
            ? YarpProjectReader.Read(
                RepositoryPath.GetFolder(project),
                yarp,
                view.Scope,
                view.WorkloadId,
                view.FindVariable,
                scanContext
            )
            : null;
        List<ProxyRoutes> proxyRoutes =
        [
            .. _resource.Routes.Select(route => ParseModelRoute(route, yarp, view)),
            .. new ContainerProxyReader(ManifestFormats.ProxyParsers, scanContext.AddInput).Read(view, neighbors),
        ];
        if (projectRoutes is not null)
        {
            proxyRoutes.Add(projectRoutes);
        }

        var isConfigurationFileMissing = _resource.Mounts.Exists(mount =>
            mount.IsBind
            && ProxyConfigurationPath.IsConfigurationPath(mount.Target.Text ?? "")
            && !GetMountedFilePaths(mount.Source).Any()
        );
        if (proxyRoutes.Count > 0)
        {
            return proxyRoutes;
        }

        var proxy = isConfigurationFileMissing ? "the proxy" : ContainerProxyReader.FindProxyName(view);
        if (proxy is null)
        {
            return proxyRoutes;
        }

        var reason = $"the configuration of {proxy} is not in the scanned files";
        var unknown = new UnknownFact($"routes of {view.WorkloadId}", reason, _resource.At)
        {
            UnresolvedCallerId = view.WorkloadId,
        };
        return [ProxyRoutes.None with { Unknowns = [unknown] }];
    }

    /// <summary>Converts a route of the app model to YARP configuration and parses it.</summary>
    private ProxyRoutes ParseModelRoute(Value route, YarpConfigParser yarp, ContainerView view)
    {
        var data = AzureProvisioning
            .ToData(route, _model.Interpreter)
            .Copy(scalar => scalar.Data is string ? ResolveText(scalar) : scalar);
        var section = Value.CreateMap(("Routes", Value.CreateMap((_resource.Name, data))), ("Clusters", data));
        var json = GoFormatter.ToJson(Value.CreateMap(("ReverseProxy", section)));
        return yarp.Parse(
            new(FileName: "", json, route.At!, view.Scope, view.WorkloadId) { GetEnvironmentVariable = view.FindVariable }
        );
    }

    /// <summary>Creates the setting for a variable. A partly unknown value is kept if it contains a known host.</summary>
    private static Setting CreateSetting(EnvVariable variable)
    {
        var setting = SettingFactory.Create(variable.Name, variable.Text, [], isPartial: !variable.IsKnown);
        if (
            variable.UnknownReason is { } reason
            && setting.Endpoints.All(e => e.Host.Contains(UnknownPlaceholder, StringComparison.Ordinal))
        )
        {
            setting = SettingFactory.CreateUnknown(variable.Name, reason, []);
        }

        return setting with
        {
            Evidence = [variable.At with { Text = $"{variable.Name} = {setting.Display}" }],
        };
    }

    private IEnumerable<string> GetMountedFilePaths(Value source)
    {
        if (_model.ResolvePath(source) is not { } path)
        {
            return [];
        }

        return Files.Contains(path) ? [path] : Files.GetPathsInFolder(path);
    }

    private string ToDisplayText(string? text) => Redaction.RedactText(_model.Evaluation.Symbols.GetDisplayName(text));

    /// <summary>
    /// Converts a value to text, with a placeholder for each unknown part. A value that is either absent or one known string is
    /// assumed to be set, because the application code determines whether it is required.
    /// </summary>
    private Value ResolveText(Value value)
    {
        var nonNullOptions = value.Unknown?.PossibleValues.Where(option => !option.IsNull).ToList();
        var assumedValue = nonNullOptions is [var only] ? only : MergeSameHostAlternatives(value);
        var text = _model.Interpreter.ConvertToText(assumedValue);
        // Removes the port placeholder together with its separator, as in "host:port", "host,port" and "Host=host;Port=port".
        string[] portSeparators = [":", ",", ";Port="];
        var withoutPort = portSeparators.Aggregate(text.AsString, (result, separator) =>
            result.Replace(separator + ResourceBuilderCallHandler.PortPlaceholder, "", StringComparison.OrdinalIgnoreCase)
        );
        return _model.Evaluation.Symbols.InferUnknownFromPlaceholders(withoutPort) with
        {
            Data = _model.Evaluation.Symbols.ReplacePlaceholders(withoutPort, _ => UnknownPlaceholder),
        };
    }

    /// <summary>Treats two alternative resources with the same host name as one component.</summary>
    private static Value MergeSameHostAlternatives(Value value) =>
        value.Data is ConditionalObject { WhenTrue.Data: AppResource one, WhenFalse.Data: AppResource other }
        && one.Host == other.Host
            ? new(one)
            : value;
}
