namespace Spof.Linking;

/// <summary>Describes a target as one way to deploy a system: which projects it runs and how close it is to production.</summary>
internal sealed class DeploymentCandidate
{
    private readonly string _baseTargetId;
    private readonly HashSet<string> _serviceNames;
    private readonly HashSet<(string Project, int? MinInstances)> _instances;
    private readonly bool _isTaggedForOtherEnvironment;

    /// <summary>
    /// The sort key of the deployment. The fields are compared in order, and a lower value is closer to production.
    /// <c>EnvironmentDistance</c> is -1 if a folder or the variant is named after the requested environment.
    /// </summary>
    private readonly (
        FolderPurpose Purpose,
        bool RunsNoService,
        bool IsLocal,
        int FormatRank,
        int EnvironmentDistance,
        bool IsVariant
    ) _rank;

    /// <summary>Classifies and ranks a target.</summary>
    /// <param name="target">A target that has at least one workload.</param>
    /// <param name="matcher">Finds the project that runs in each container.</param>
    /// <param name="environment">The name of the environment being analyzed.</param>
    /// <param name="jobs">The jobs that deploy.</param>
    public DeploymentCandidate(TargetDeclaration target, ProjectMatcher matcher, string environment, ProductionJobs jobs)
    {
        var containers = target
            .Workloads.SelectMany(
                w => w.Containers.Where(c => !c.IsInitContainer),
                (w, c) => (w.Name, w.Instances, Container: c, matcher.Match(w, c)?.Project)
            )
            .ToArray();
        Target = target;
        Projects = [.. containers.Select(c => c.Project).OfType<CodeProject>().DistinctBy(p => p.Path)];
        _instances = [.. containers.Where(c => c.Project is not null).Select(c => (c.Project!.Path, c.Instances.Min))];
        _serviceNames =
        [
            .. containers
                .Where(c => c.Project is not null || c.Container.Build is not null || !IsOffTheShelf(c.Container.Image))
                .Select(c => c.Name),
        ];
        IsMostlyOffTheShelf =
            Projects.IsEmpty
            && containers.All(c => c.Container.Build is null)
            && _serviceNames.Count * 2 < target.Workloads.Length;

        _baseTargetId = target.Id.Split('@')[0];
        var variant = target.Id[_baseTargetId.Length..].TrimStart('@');
        var folders = target.Workloads[0].At.At.Path.Split('/')[..^1];
        var distance = folders.Append(variant).Any(IsRequestedEnvironment)
            ? -1
            : folders.Concat(variant.Split('.', '-')).Max(n => Math.Max(0, EnvironmentNames.GetDistanceFromProduction(n)));
        var locationPurpose = GetPurposeFromLocation();

        IsAmongTools = locationPurpose == FolderPurpose.Tool;

        // Production deployment files are often stored among the build scripts.
        var isProductionTool =
            locationPurpose == FolderPurpose.Tool && (HasProductionProjects || (!IsLocal && HasCustomServices));
        Purpose = isProductionTool ? FolderPurpose.Product : locationPurpose;

        // An AppHost that names a publisher ranks ahead of a Compose project. Any other AppHost ranks behind it.
        var formatRank = target switch
        {
            { Kind.IsApplicationModel: false } => 0,
            { Platform: null } => 1,
            _ => -1,
        };
        _rank = (Purpose, !HasCustomServices, IsLocal, formatRank, distance, variant.Length > 0);

        IsTaggedForEnvironment = target.TaggedEnvironment is { } tag && IsRequestedEnvironment(tag);
        _isTaggedForOtherEnvironment =
            distance >= 0
            && target.TaggedEnvironment is { } tagged
            && EnvironmentNames.GetDistanceFromProduction(tagged) > distance
            && !IsRequestedEnvironment(tagged);

        var values = EnvironmentNames.FindEnvironmentName(target.Variant ?? "", environment);
        HasValuesOfEnvironment = values is not null && IsRequestedEnvironment(values);
        HasValuesOfOtherEnvironment = values is not null && !HasValuesOfEnvironment;
        Evidence = jobs.Classify(target, IsNamedAfterOtherEnvironment || HasValuesOfOtherEnvironment);
        if (Evidence == JobEvidence.Released && Purpose > FolderPurpose.Tool)
        {
            // A job without an environment deploys a sample only to test it.
            Evidence = JobEvidence.None;
        }

        bool IsRequestedEnvironment(string name) => EnvironmentNames.AreEquivalent(name, environment);

        FolderPurpose GetPurposeFromLocation()
        {
            if (distance < 0 && environment.Equals("test", StringComparison.OrdinalIgnoreCase))
            {
                return FolderPurpose.Product;
            }

            if (variant.Split('.', '-').Any(NonProductNames.TestVariantWords.Contains))
            {
                return FolderPurpose.Test;
            }

            var paths = target.RenderedFrom.IsEmpty ? target.Workloads.Select(w => w.At.At.Path) : target.RenderedFrom;
            return paths.Min(NonProductFolders.GetPurpose);
        }
    }

    public TargetDeclaration Target { get; }

    public ImmutableArray<CodeProject> Projects { get; }

    public FolderPurpose Purpose { get; }

    /// <summary>True if its files are in a folder of tools or build scripts.</summary>
    public bool IsAmongTools { get; }

    /// <summary>True if a folder or the variant is named after the analyzed environment.</summary>
    public bool IsNamedAfterEnvironment => _rank.EnvironmentDistance < 0;

    /// <summary>True if its cloud resources are tagged with the analyzed environment.</summary>
    public bool IsTaggedForEnvironment { get; }

    /// <summary>True if its values file, parameter file or overlay is that of the analyzed environment.</summary>
    public bool HasValuesOfEnvironment { get; }

    public bool HasValuesOfOtherEnvironment { get; }

    /// <summary>True if any of its names shows the analyzed environment.</summary>
    public bool IsMarkedAsProduction => IsNamedAfterEnvironment || IsTaggedForEnvironment || HasValuesOfEnvironment;

    public JobEvidence Evidence { get; }

    /// <summary>True if a job deploys it to production, so that it is more than an edition.</summary>
    public bool IsDeployed => Evidence < JobEvidence.None;

    public bool SharesProgramWith(DeploymentCandidate other) =>
        Projects.IntersectBy(other.Projects.Select(p => p.Path), p => p.Path).Any();

    /// <summary>True if a folder or the variant is named after another environment, such as "test".</summary>
    public bool IsNamedAfterOtherEnvironment => _rank.EnvironmentDistance > 0;

    public bool IsLocal => Target.Kind.RunsLocally;

    public int SingleInstanceProgramCount => _instances.Count(program => program.MinInstances == 1);

    /// <summary>False if the target runs only known third-party images, such as stores, proxies and dashboards.</summary>
    public bool HasCustomServices => _serviceNames.Count > 0;

    public bool HasWebServer =>
        !Target.Routes.IsEmpty
        || Target
            .Workloads.SelectMany(w => w.Containers)
            .Any(c => c.Image is { } image && ProductImages.FindProductByImage(image)?.Kind == ComponentKind.Gateway);

    /// <summary>True if the target runs only operations tools.</summary>
    public bool HasOnlyOperationsTools =>
        Target.Workloads.All(w => !w.Containers.IsEmpty && w.Containers.All(RunsOperationsTool));

    private static bool RunsOperationsTool(ContainerDeclaration container) =>
        container.Image is { } image
        && ProductImages.FindProductByImage(image) is (ComponentKind.Workload, var technology)
        && ComponentClassifier.IsOperationsTool(technology);

    public bool HasProductionProjects => Projects.Any(p => NonProductFolders.GetPurpose(p.Path) == FolderPurpose.Product);

    /// <summary>True for a Compose project that runs its programs in Development. Another repository may deploy them.</summary>
    public bool IsDevelopmentCompose => Target.Kind.IsSingleHost && HasProductionProjects && IsInDevelopment;

    /// <summary>True for a Compose project that restarts its services, and that nothing marks as another environment.</summary>
    public bool IsComposeForServers =>
        Target.Kind.IsSingleHost
        && !IsInDevelopment
        && !IsNamedAfterOtherEnvironment
        && Target.Workloads.Any(w => _serviceNames.Contains(w.Name) && w.Repair != SelfHealingPolicy.None);

    /// <summary>True for a Compose project that runs in Development, or that builds its programs and does not restart them.</summary>
    public bool MayBeComposeForDevelopers =>
        Target.Kind.IsSingleHost
        && !IsComposeForServers
        && (IsInDevelopment || Target.Workloads.SelectMany(w => w.Containers).Any(c => c.Build is not null));

    /// <summary>True if the target runs no known code from the repository and consists mostly of third-party images.</summary>
    public bool IsMostlyOffTheShelf { get; }

    /// <summary>Returns true if the other target deploys the same system and is further from production.</summary>
    /// <remarks>
    /// A cloud target with only machines and stores may host a Compose project that is not marked as Development.
    /// </remarks>
    public bool IsPreferredOver(DeploymentCandidate other)
    {
        if (other.IsDeployed && !(IsLocal && IsDeployed && other.IsLocal))
        {
            return false;
        }

        if (Purpose == other.Purpose)
        {
            if (other._isTaggedForOtherEnvironment && Target.Kind.RunsInCluster)
            {
                return HasProductionProjects
                    && _rank.EnvironmentDistance <= 0
                    && (other.Projects.IsEmpty || HasSharedProjectOrSolution(other));
            }

            if (Target.Kind.RunsInCluster && other.Target.IsCloud)
            {
                return _rank.EnvironmentDistance <= other._rank.EnvironmentDistance && HasAllProgramsOf(other);
            }

            if (Target.IsCloud && other.IsLocal)
            {
                return other.IsInDevelopment
                    || (IsOnManagedPlatform && (Projects.IsEmpty || other.Projects.IsEmpty || HasSharedProjectOrSolution(other)));
            }
        }

        if ((other.Target.IsCloud && Purpose >= other.Purpose) || _rank.CompareTo(other._rank) >= 0)
        {
            return false;
        }

        if (Purpose < other.Purpose)
        {
            return true;
        }

        return (IsLocal, other.IsLocal) switch
        {
            (false, true) => Projects.IsEmpty
                || other.Projects.IsEmpty
                || _serviceNames.Overlaps(other._serviceNames)
                || HasSharedProjectOrSolution(other),
            (true, true) => Target.Id == other._baseTargetId || HasMostServicesOf(other),
            (true, false) => true,
            _ => false,
        };
    }

    /// <summary>
    /// Returns the format (such as Helm) of files that could not be read but probably deploy production instead, or null.
    /// Formats such as Terraform may only create the machine that runs Compose, so they count only if the services are marked as
    /// Development.
    /// </summary>
    public string? FindUnreadProductionFormat(IEnumerable<Gap> gaps, ProductionJobs jobs)
    {
        if (IsDeployed)
        {
            return null;
        }

        var isGuessed = Target.SelectionBasis == PremiseBasis.Guessed && !IsNamedAfterEnvironment && !IsTaggedForEnvironment;
        var unread = gaps.Where(g => g is { Deploys: not null, Subject: not GapSubject.Rendering })
            .FirstOrDefault(jobs.MayDeploy);
        if (isGuessed && (!Target.IsCloud || HasProductionProjects) && unread is not null)
        {
            return unread.Deploys;
        }

        if (!IsLocal || !HasProductionProjects || IsNamedAfterEnvironment)
        {
            return null;
        }

        var formats = gaps.Select(g => g.Deploys).OfType<string>().ToArray();
        if (formats.Contains("Helm"))
        {
            return "Helm";
        }

        return formats.Length > 0 && IsInDevelopment ? formats[0] : null;
    }

    private bool IsInDevelopment => _rank.FormatRank > 0 || CountDevelopmentContainers() * 2 > Projects.Length;

    private int CountDevelopmentContainers() =>
        Target
            .Workloads.SelectMany(w => w.Containers)
            .Count(c => EnvironmentNames.AreEquivalent(new EffectiveConfiguration([], c, null).Environment, "Development"));

    private bool IsOnManagedPlatform =>
        Target.Workloads.Any(w => w is { Containers.IsEmpty: false, Cloud.IsVirtualMachine: false });

    private IEnumerable<string> ProjectAndSolutionPaths => Projects.SelectMany(p => p.Solutions.Append(p.Path));

    private bool HasSharedProjectOrSolution(DeploymentCandidate other) =>
        ProjectAndSolutionPaths.Intersect(other.ProjectAndSolutionPaths).Any();

    /// <summary>
    /// Returns true if this target runs every program of a cloud target with the same instance count, so that analyzing both
    /// would duplicate findings.
    /// </summary>
    private bool HasAllProgramsOf(DeploymentCandidate cloud) =>
        cloud._instances.Count > 0 && cloud._instances.IsSubsetOf(_instances);

    private bool HasMostServicesOf(DeploymentCandidate other)
    {
        if (_baseTargetId != other._baseTargetId)
        {
            var sharedProjectCount = other.Projects.IntersectBy(Projects.Select(p => p.Path), p => p.Path).Count();
            return sharedProjectCount * 2 > other.Projects.Length;
        }

        var sharedServiceCount = other._serviceNames.Count(_serviceNames.Contains);
        return sharedServiceCount * 2 >= other._serviceNames.Count
            && Target.Workloads.IntersectBy(other.Target.Workloads.Select(w => w.Name), w => w.Name).Any();
    }

    private static bool IsOffTheShelf(string? image) => image is not null && ProductImages.FindProductByImage(image) is not null;
}
