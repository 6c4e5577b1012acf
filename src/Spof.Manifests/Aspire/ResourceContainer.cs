using Spof.Manifests.Aspire.CSharp;
using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Proxies;
using Spof.Manifests.Proxies.Yarp;
using Spof.Manifests.Scanning;
using Spof.Manifests.Templates;
using Spof.Manifests.Values;
using Spof.Text;
using Variable = Spof.Manifests.EnvFiles.Variable;

namespace Spof.Manifests.Aspire;

/// <summary>Maps a workload resource of an Aspire app model to the container that it is deployed as.</summary>
internal sealed class ResourceContainer
{
    private const string UnknownWord = "not-shown";
    private const int MaxFilesOfFolder = 200;
    private const int StepsOfVariable = 100;

    private readonly AppModel _model;
    private readonly AppResource _resource;
    private readonly Dictionary<string, Variable> _variables = new(StringComparer.OrdinalIgnoreCase);

    public ResourceContainer(AppModel model, AppResource resource)
    {
        (_model, _resource) = (model, resource);
        model.Evaluation.Budget.Spend(StepsOfVariable * resource.Environment.Members.Count);
        foreach (
            var (key, value) in resource.Environment.Members.Where(variable =>
                variable.Value.Data is not (null or Instance { IsBlank: true })
            )
        )
        {
            var (name, text) = (Shown(key), TextOf(value));
            _variables[name] = new(name, text.String, text.Unknown?.Reason, resource.ToEvidence(value.At, name));
        }

        Settings = [.. _variables.Values.Select(SettingOf)];
        var image = ImageReference.WithoutUser(Shown(resource.Image.Text));
        Image = image == "" ? null : image;
    }

    public string? Image { get; }

    public ImmutableArray<Setting> Settings { get; }

    private FileSet Files => _model.Evaluation.Files;

    private List<string> Words => _resource.CommandLine.ConvertAll(word => TextOf(word).String);

    public ContainerDeclaration Declare(bool keepsProbes) =>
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
                    .SettingsInArguments(Words)
                    .Select(a => SettingOf(new(a.Key, a.Value, null, _resource.ToEvidence()))),
            ],
            Arguments = ShownArguments.ArgumentsToShow(Words),
            Probes =
            [
                .. from probe in _resource.Probes
                where keepsProbes
                let path = Redaction.Path(Shown(probe.Path.Text).Split('?')[0])
                select new ProbeDeclaration(probe.IsLiveness, path, _resource.ToEvidence(probe.At, "probe of " + path)),
            ],
        };

    private Evidence? CreateImageEvidence() => Image is null ? null : _resource.ToEvidence(text: "image: " + Image);

    private BuildDeclaration CreateBuild() =>
        new(
            RootedPath.Folder(_resource.Path ?? ""),
            _resource.Path ?? "",
            null,
            _resource is { Kind: ResourceKind.Project, Path: { } project } ? [project] : [],
            _resource.ToEvidence(),
            null
        );

    /// <summary>
    /// Creates the volumes. A bind mount of repository files is configuration, not data that the workload writes.
    /// </summary>
    public ImmutableArray<VolumeDeclaration> VolumesAs(VolumeKind kind) =>
        [
            .. from mount in _resource.Mounts
            let target = Shown(mount.Target.Text)
            select new VolumeDeclaration(
                target,
                mount.IsBind && FilesAt(mount.Source).Any() ? VolumeKind.Configuration : kind,
                _resource.ToEvidence(mount.At, "volume " + target)
            )
            {
                MountPath = target,
            },
        ];

    public ContainerView ViewIn(WorkloadDeclaration workload) =>
        new()
        {
            WorkloadId = workload.Id,
            Scope = workload.Scope,
            Instances = workload.Instances,
            Image = Image,
            Arguments = Words.ConvertAll(word => new CommandArgument(word, _resource.At)),
            Variable = _variables.GetValueOrDefault,
            Files =
            [
                .. from mount in _resource.Mounts
                where mount.IsBind && mount.Target.Text?.Contains("/etc/", StringComparison.Ordinal) == true
                from file in FilesAt(mount.Source).Take(MaxFilesOfFolder).Select(Files.Open).OfType<ManifestFile>()
                select new IncludedConfig(
                    mount.Target.Text + file.Path[_model.PathOf(mount.Source)!.Length..],
                    file.Text,
                    file.Start
                ),
            ],
        };

    /// <summary>Reads proxy routes from the app model, from mounted configuration files and from project settings.</summary>
    public IEnumerable<ProxyRoutes> RoutesOf(ContainerView view, IEnumerable<ContainerView> neighbours, ManifestReading reading)
    {
        var yarp = new YarpConfigParser();
        var projectRoutes = _resource is { Kind: ResourceKind.Project, Path: { } project }
            ? YarpProject.Read(RootedPath.Folder(project), yarp, view.Scope, view.WorkloadId, view.Variable, reading)
            : null;
        var modelRoutes =
            from route in _resource.Routes
            let data = Provisioning.ToData(route, _model.Program).Copy(scalar => scalar.Data is string ? TextOf(scalar) : scalar)
            let section = Value.MapOf(("Routes", Value.MapOf((_resource.Name, data))), ("Clusters", data))
            select yarp.Parse(
                new("", GoText.ToJson(Value.MapOf(("ReverseProxy", section))), route.At!, view.Scope, view.WorkloadId)
                {
                    Environment = view.Variable,
                }
            );
        List<ProxyRoutes> found =
        [
            .. modelRoutes,
            .. new ContainerProxies(ManifestFormats.Proxies, reading.AddInput).Read(view, neighbours),
            .. new[] { projectRoutes }.OfType<ProxyRoutes>(),
        ];
        var lacksFile = _resource.Mounts.Exists(mount =>
            mount.IsBind && ProxyConfigurationPath.IsAt(mount.Target.Text ?? "") && !FilesAt(mount.Source).Any()
        );
        if (found.Count > 0)
        {
            return found;
        }

        var proxy = lacksFile ? "the proxy" : ContainerProxies.ProxyIn(view);
        if (proxy is null)
        {
            return found;
        }

        return
        [
            ProxyRoutes.None with
            {
                Unknowns =
                [
                    new($"routes of {view.WorkloadId}", $"the configuration of {proxy} is not in the scanned files", _resource.At)
                    {
                        LeadsFrom = view.WorkloadId,
                    },
                ],
            },
        ];
    }

    /// <summary>Creates the setting for a variable. A partly unknown value is kept if it contains a known host.</summary>
    private static Setting SettingOf(Variable variable)
    {
        var setting = SettingFactory.Create(variable.Name, variable.Text, [], isPartial: !variable.IsKnown);
        if (
            variable.UnknownReason is { } reason
            && setting.Endpoints.All(e => e.Host.Contains(UnknownWord, StringComparison.Ordinal))
        )
        {
            setting = SettingFactory.Missing(variable.Name, reason, []);
        }

        return setting with
        {
            Evidence = [variable.At with { Text = $"{variable.Name} = {setting.Display}" }],
        };
    }

    private IEnumerable<string> FilesAt(Value source)
    {
        if (_model.PathOf(source) is not { } path)
        {
            return [];
        }

        return Files.Contains(path) ? [path] : Files.In(path);
    }

    private string Shown(string? text) => Redaction.Text(_model.Evaluation.Symbols.Shown(text));

    /// <summary>
    /// Converts a value to text, with a placeholder for each unknown part. A value that is either absent or one known string is
    /// assumed to be set, because the application code determines whether it is required.
    /// </summary>
    private Value TextOf(Value value)
    {
        var text = _model.Program.TextOf(
            value.Unknown?.Options.Where(option => !option.IsNull).ToList() is [var only] ? only : SameResource(value)
        );
        var known = new[] { ":", ",", ";Port=" }.Aggregate(text.String, (rest, before) =>
            rest.Replace(before + ResourceCalls.AnyPort, "", StringComparison.OrdinalIgnoreCase)
        );
        return _model.Evaluation.Symbols.ByMarks(known) with
        {
            Data = _model.Evaluation.Symbols.Replace(known, _ => UnknownWord),
        };
    }

    /// <summary>Treats two alternative resources with the same host name as one component.</summary>
    private static Value SameResource(Value value) =>
        value.Data is OneOf { One.Data: AppResource one, Other.Data: AppResource other } && one.Host == other.Host
            ? new(one)
            : value;
}
