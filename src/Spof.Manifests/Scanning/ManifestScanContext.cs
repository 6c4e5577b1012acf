using Spof.Files;

namespace Spof.Manifests.Scanning;

/// <summary>Holds the inputs of a manifest scan and the results that the format readers have produced so far.</summary>
internal sealed class ManifestScanContext(ScannedFiles files, string environment, string systemName = "system")
{
    private readonly Dictionary<string, string> _formatsByInputPath = new(StringComparer.Ordinal);
    private readonly HashSet<string> _usedTargetIds = [];
    private readonly List<Gap> _gaps = [];

    public ScannedFiles Files { get; } = files;

    /// <summary>Gets the environment that selects overlays, such as "Production".</summary>
    public string Environment { get; } = environment;

    /// <summary>Gets the name of the system, which is the default name for unnamed projects.</summary>
    public string SystemName { get; } = systemName;

    /// <inheritdoc cref="ManifestReaderOptions.StoredIds"/>
    public ImmutableArray<string> StoredIds { get; init; } = [];

    /// <summary>Gets the deployments that the user configured.</summary>
    public DeploymentSettings ConfiguredDeployments { get; init; } = new();

    /// <summary>The models of operators and Terraform modules.</summary>
    public DeploymentModels Models { get; init; } = DeploymentModels.BuiltIn;

    /// <summary>Gets the steps of the pipelines and scripts.</summary>
    public Pipelines.PipelineIndex Pipelines => field ??= new(this);

    public Releases.ProxyImageIndex ProxyImages => field ??= new(this);

    public Kubernetes.Deployments.ReplicaChanges ReplicaChanges => field ??= new(this);

    /// <summary>Gets the deployment targets found so far. Later formats can merge and extend those of earlier ones.</summary>
    public List<TargetDeclaration> Targets { get; } = [];

    /// <inheritdoc cref="ManifestModel.Jobs"/>
    public List<DeployJob> Jobs { get; } = [];

    public Clouds.Systems.EvaluatedTemplates Clouds { get; } = new();

    /// <summary>Gets the configuration keys that an AppHost has read.</summary>
    public HashSet<string> AppHostConfigurationKeys { get; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Gets the deployments that Terraform installs into a cluster, each with its location.</summary>
    public List<(Kubernetes.Deployments.DeploymentSource Deployment, SourcePosition At)> TerraformDeployments { get; } = [];

    /// <inheritdoc cref="ManifestReaderOptions.Sources"/>
    public ManifestSources? Sources { get; init; }

    public CancellationToken Cancellation { get; init; }

    /// <summary>The Terraform modules that <c>terraform init</c> has installed for a call in a checked-in file.</summary>
    public HashSet<DownloadedFolder> InstalledModules { get; } = [];

    /// <summary>Gets whether any Kubernetes target has workloads.</summary>
    public bool HasKubernetesWorkloads => Targets.Exists(t => t.Kind == TargetKind.Kubernetes && !t.Workloads.IsEmpty);

    public void AddTarget(TargetDeclaration target) =>
        Targets.Add(target with { Id = Kubernetes.IngressReader.ReserveUniqueId(_usedTargetIds, target.Id) });

    public void AddGap(Gap gap) => _gaps.Add(gap);

    public void AddGaps(IEnumerable<Gap> gaps) => _gaps.AddRange(gaps);

    /// <summary>
    /// Processes one unit of input. An exception becomes a gap, even if the unit is a variant that is not analyzed.
    /// </summary>
    /// <inheritdoc cref="InternalErrors.RunIsolated"/>
    public void RunIsolated(SourcePosition at, string phase, Action work)
    {
        var monitored = Files.Budget.Work;
        var (outerPhase, outerAt) = (monitored?.Phase ?? phase, monitored?.Position);
        monitored?.BeginUnit(phase, at);
        InternalErrors.RunIsolated(at, phase, AddGap, work);
        monitored?.BeginUnit(outerPhase, outerAt);
    }

    /// <summary>Records that a file was read. If several formats read it, the first is recorded.</summary>
    public void AddInput(string path, string format) => _formatsByInputPath.TryAdd(path, format);

    /// <summary>Returns whether any format has read the file.</summary>
    public bool WasRead(string path) => _formatsByInputPath.ContainsKey(path);

    /// <summary>Returns the result of the scan in a deterministic order.</summary>
    public ManifestModel ToModel() =>
        new()
        {
            Targets = [.. Targets.OrderBy(t => t.Id, StringComparer.Ordinal)],
            Inputs =
            [
                .. _formatsByInputPath.OrderBy(i => i.Key, StringComparer.Ordinal).Select(i => new InputFile(i.Key, i.Value)),
            ],
            Jobs = [.. Jobs],
            Downloads = [.. InstalledModules, .. DownloadedFolderFinder.FindAll(Files)],
            Suppressions =
            [
                .. Files
                    .Paths.SelectMany(Files.GetSuppressions)
                    .Where(s => WasRead(s.At.Path) || Kubernetes.Helm.HelmChart.IsChartInternalFile(s.At.Path, Files)),
            ],
            Gaps =
            [
                .. NameMergeConflicts(_gaps)
                    .Concat(Files.Gaps)
                    .Concat(Files.Budget.ListMissingGaps(_gaps))
                    .Distinct()
                    .OrderBy(g => g.At)
                    .ThenBy(g => g.Reason, StringComparer.Ordinal),
            ],
        };

    /// <summary>
    /// Reports a merge conflict as the cause of the errors in its file. A format that accepts the markers gets an error too,
    /// because it has read both sides.
    /// </summary>
    private IEnumerable<Gap> NameMergeConflicts(List<Gap> gaps)
    {
        const string Reason = $"File cannot be read: {MergeConflict.Description}.";
        var markers = Files.ConflictMarkers;
        var accepted = markers.Values.Where(at => WasRead(at.Path) && !gaps.Exists(g => g.IsError && g.At.Path == at.Path));
        return gaps.Select(g => g.IsError && markers.TryGetValue(g.At.Path, out var at) ? g with { At = at, Reason = Reason } : g)
            .Concat(accepted.Select(at => new Gap(at, Reason, GapKind.Error)));
    }
}
