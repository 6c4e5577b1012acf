namespace Spof.Manifests.Scanning;

/// <summary>Holds the inputs of a manifest scan and the results that the format readers have produced so far.</summary>
internal sealed class ManifestReading(FileSet files, string environment, string systemName = "system")
{
    private readonly Dictionary<string, string> _inputs = new(StringComparer.Ordinal);
    private readonly HashSet<string> _ids = [];
    private readonly List<Gap> _gaps = [];

    public FileSet Files { get; } = files;

    /// <summary>Gets the environment that selects overlays, such as "Production".</summary>
    public string Environment { get; } = environment;

    /// <summary>Gets the name of the system, which is the default name for unnamed projects.</summary>
    public string SystemName { get; } = systemName;

    /// <summary>Gets the deployments that the user configured.</summary>
    public StatedDeployments Stated { get; init; } = new();

    /// <summary>The models of operators and Terraform modules.</summary>
    public DeploymentModels Models { get; init; } = DeploymentModels.BuiltIn;

    /// <summary>Gets the deployment targets found so far. Later formats can merge and extend those of earlier ones.</summary>
    public List<TargetDeclaration> Targets { get; } = [];

    /// <summary>Gets the configuration keys that an AppHost has read.</summary>
    public HashSet<string> TakenNames { get; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Gets the deployments that Terraform installs into a cluster, each with its location.</summary>
    public List<(Kubernetes.Deployments.Deployment Deployment, SourcePosition At)> Installed { get; } = [];

    /// <inheritdoc cref="ManifestReaderOptions.ChecksWorkloads"/>
    public bool ChecksWorkloads { get; init; }

    public CancellationToken Cancellation { get; init; }

    /// <summary>Gets whether any Kubernetes target has workloads.</summary>
    public bool HasCluster => Targets.Exists(t => t.Kind == TargetKind.Kubernetes && !t.Workloads.IsEmpty);

    public void AddTarget(TargetDeclaration target) =>
        Targets.Add(target with { Id = Kubernetes.IngressReader.UniqueId(_ids, target.Id) });

    public void AddGap(Gap gap) => _gaps.Add(gap);

    public void AddGaps(IEnumerable<Gap> gaps) => _gaps.AddRange(gaps);

    /// <summary>
    /// Processes one unit of input. An exception becomes a gap, even if the unit is a variant that is not analyzed.
    /// </summary>
    /// <inheritdoc cref="InternalErrors.Isolate"/>
    public void Isolate(SourcePosition at, string phase, Action work)
    {
        var monitored = Files.Budget.Work;
        var (outerPhase, outerAt) = (monitored?.Phase ?? phase, monitored?.At);
        monitored?.BeginUnit(phase, at);
        InternalErrors.Isolate(at, phase, AddGap, work);
        monitored?.BeginUnit(outerPhase, outerAt);
    }

    /// <summary>Records that a file was read. If several formats read it, the first is recorded.</summary>
    public void AddInput(string path, string format) => _inputs.TryAdd(path, format);

    /// <summary>Returns whether any format has read the file.</summary>
    public bool WasRead(string path) => _inputs.ContainsKey(path);

    /// <summary>Returns the result of the scan in a deterministic order.</summary>
    public ManifestModel ToModel() =>
        new()
        {
            Targets = [.. Targets.OrderBy(t => t.Id, StringComparer.Ordinal)],
            Inputs = [.. _inputs.OrderBy(i => i.Key, StringComparer.Ordinal).Select(i => new InputFile(i.Key, i.Value))],
            Suppressions =
            [
                .. Files
                    .Paths.SelectMany(Files.SuppressionsIn)
                    .Where(s => WasRead(s.At.Path) || Kubernetes.Helm.Chart.IsPart(s.At.Path, Files)),
            ],
            Gaps =
            [
                .. _gaps
                    .Concat(Files.Gaps)
                    .Concat(Files.Budget.ListMissingGaps(_gaps))
                    .Distinct()
                    .OrderBy(g => g.At)
                    .ThenBy(g => g.Reason, StringComparer.Ordinal),
            ],
        };
}
