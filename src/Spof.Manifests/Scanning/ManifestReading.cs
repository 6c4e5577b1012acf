namespace Spof.Manifests.Scanning;

/// <summary>One scan under way: what the formats may look up, and what they have found so far.</summary>
internal sealed class ManifestReading(FileSet files, string environment, string systemName = "system")
{
    private readonly Dictionary<string, string> _inputs = new(StringComparer.Ordinal);
    private readonly HashSet<string> _ids = [];
    private readonly List<Gap> _gaps = [];

    public FileSet Files { get; } = files;

    /// <summary>Environment that chooses overlays, such as "Production".</summary>
    public string Environment { get; } = environment;

    /// <summary>Name of the system, for what is named after it.</summary>
    public string SystemName { get; } = systemName;

    /// <summary>What the user says is deployed.</summary>
    public StatedDeployments Stated { get; init; } = new();

    /// <summary>The models of operators and Terraform modules.</summary>
    public DeploymentModels Models { get; init; } = DeploymentModels.BuiltIn;

    /// <summary>What the formats have found so far. Those that are read last join and complete what the others declare.</summary>
    public List<TargetDeclaration> Targets { get; } = [];

    /// <summary>The keys of configuration that an app host has asked for.</summary>
    public HashSet<string> TakenNames { get; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>What Terraform installs into a cluster, and where it says so.</summary>
    public List<(Kubernetes.Deployments.Deployment Deployment, SourcePosition At)> Installed { get; } = [];

    /// <inheritdoc cref="ManifestReaderOptions.ChecksWorkloads"/>
    public bool ChecksWorkloads { get; init; }

    public CancellationToken Cancellation { get; init; }

    /// <summary>True when manifests say what runs in a cluster.</summary>
    public bool HasCluster => Targets.Exists(t => t.Kind == TargetKind.Kubernetes && !t.Workloads.IsEmpty);

    public void AddTarget(TargetDeclaration target) =>
        Targets.Add(target with { Id = Kubernetes.IngressReader.UniqueId(_ids, target.Id) });

    public void AddGap(Gap gap) => _gaps.Add(gap);

    public void AddGaps(IEnumerable<Gap> gaps) => _gaps.AddRange(gaps);

    /// <summary>Runs the work for one unit of input. An exception becomes a gap of the scan, even if the unit is a variant that is not analyzed.</summary>
    /// <inheritdoc cref="InternalErrors.Isolate"/>
    public void Isolate(SourcePosition at, string phase, Action work)
    {
        var monitored = Files.Budget.Work;
        var (outerPhase, outerAt) = (monitored?.Phase ?? phase, monitored?.At);
        monitored?.BeginUnit(phase, at);
        InternalErrors.Isolate(at, phase, AddGap, work);
        monitored?.BeginUnit(outerPhase, outerAt);
    }

    /// <summary>Notes that a file was read; the first format that says so names it.</summary>
    public void AddInput(string path, string format) => _inputs.TryAdd(path, format);

    /// <summary>True when some format has read the file.</summary>
    public bool WasRead(string path) => _inputs.ContainsKey(path);

    /// <summary>The result in an order that depends on the content alone.</summary>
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
