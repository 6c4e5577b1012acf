namespace Spof.Linking;

/// <summary>Describes a target as one way to deploy a system: which projects it runs and how close it is to production.</summary>
internal sealed class DeploymentForm
{
    private static readonly string[] TestWords = ["test", "tests", "e2e", "ci"];

    private readonly string _stem;
    private readonly HashSet<string> _services;
    private readonly HashSet<(string Project, int? Least)> _instances;
    private readonly bool _isTaggedForAnother;
    private readonly (Purpose Purpose, bool RunsNoService, bool IsLocal, int Standing, int Distance, bool IsVariant) _rank;

    /// <summary>Classifies and ranks a target.</summary>
    /// <param name="target">A target that has at least one workload.</param>
    /// <param name="matcher">Finds the project that runs in each container.</param>
    /// <param name="environment">The name of the environment being analyzed.</param>
    public DeploymentForm(TargetDeclaration target, ProjectMatcher matcher, string environment)
    {
        var containers = target
            .Workloads.SelectMany(
                w => w.Containers.Where(c => !c.IsInit),
                (w, c) => (w.Name, w.Instances, Container: c, matcher.Match(w, c)?.Project)
            )
            .ToArray();
        Target = target;
        Projects = [.. containers.Select(c => c.Project).OfType<CodeProject>().DistinctBy(p => p.Path)];
        _instances = [.. containers.Where(c => c.Project is not null).Select(c => (c.Project!.Path, c.Instances.Min))];
        _services =
        [
            .. containers
                .Where(c => c.Project is not null || c.Container.Build is not null || !IsOffTheShelf(c.Container.Image))
                .Select(c => c.Name),
        ];
        IsMostlyOffTheShelf =
            Projects.IsEmpty && containers.All(c => c.Container.Build is null) && _services.Count * 2 < target.Workloads.Length;

        _stem = target.Id.Split('@')[0];
        var variant = target.Id[_stem.Length..].TrimStart('@');
        var folders = target.Workloads[0].At.At.Path.Split('/')[..^1];
        var distance = folders.Append(variant).Any(IsAsked)
            ? -1
            : folders.Concat(variant.Split('.', '-')).Max(n => Math.Max(0, EnvironmentNames.RankOf(n)));
        var place = GetPurposeFromLocation();

        // Production deployment files are often stored among the build scripts.
        Purpose = place == Purpose.Tool && (RunsProduct || (!IsLocal && RunsServices)) ? Purpose.Product : place;

        // An AppHost that names a publisher ranks ahead of a Compose project. Any other AppHost ranks behind it.
        _rank = (
            Purpose,
            !RunsServices,
            IsLocal,
            target switch
            {
                { Kind: not TargetKind.Aspire } => 0,
                { Platform: null } => 1,
                _ => -1,
            },
            distance,
            variant.Length > 0
        );

        _isTaggedForAnother =
            distance >= 0
            && target.TaggedEnvironment is { } tagged
            && EnvironmentNames.RankOf(tagged) > distance
            && !IsAsked(tagged);

        bool IsAsked(string name) => EnvironmentNames.AreSame(name, environment);

        Purpose GetPurposeFromLocation()
        {
            if (distance < 0 && environment.Equals("test", StringComparison.OrdinalIgnoreCase))
            {
                return Purpose.Product;
            }

            if (variant.Split('.', '-').Any(TestWords.Contains))
            {
                return Purpose.Test;
            }

            var paths = target.RenderedFrom.IsEmpty ? target.Workloads.Select(w => w.At.At.Path) : target.RenderedFrom;
            return paths.Min(SideFolders.PurposeOf);
        }
    }

    public TargetDeclaration Target { get; }

    public ImmutableArray<CodeProject> Projects { get; }

    public Purpose Purpose { get; }

    public bool IsLocal => Target.Kind is TargetKind.Compose or TargetKind.Aspire;

    /// <summary>False if the target runs only known third-party images, such as stores, proxies and dashboards.</summary>
    public bool RunsServices => _services.Count > 0;

    public bool HasWebServer =>
        !Target.Routes.IsEmpty
        || Target
            .Workloads.SelectMany(w => w.Containers)
            .Any(c => c.Image is { } image && ProductImages.ProductFromImage(image)?.Kind == ComponentKind.Gateway);

    /// <summary>True if the target runs only operations tools.</summary>
    public bool OnlyObserves =>
        Target.Workloads.All(w =>
            !w.Containers.IsEmpty
            && w.Containers.All(c =>
                c.Image is { } image
                && ProductImages.ProductFromImage(image) is (ComponentKind.Workload, var technology)
                && ComponentKinds.IsForOperators(technology)
            )
        );

    public bool RunsProduct => Projects.Any(p => SideFolders.PurposeOf(p.Path) == Purpose.Product);

    /// <summary>True for a Compose project that runs its programs in Development. Another repository may deploy them.</summary>
    public bool IsDevelopersCompose => Target.Kind == TargetKind.Compose && RunsProduct && IsInDevelopment;

    /// <summary>True if the target runs no known code from the repository and consists mostly of third-party images.</summary>
    public bool IsMostlyOffTheShelf { get; }

    /// <summary>Returns true if the other target deploys the same system and is further from production.</summary>
    /// <remarks>
    /// A cloud target with only machines and stores may host a Compose project that is not marked as Development.
    /// </remarks>
    public bool StandsFor(DeploymentForm other)
    {
        if (Purpose == other.Purpose)
        {
            if (other._isTaggedForAnother && Target.Kind == TargetKind.Kubernetes)
            {
                return RunsProduct && _rank.Distance <= 0 && (other.Projects.IsEmpty || HasSharedProjectOrSolution(other));
            }

            if (Target.Kind == TargetKind.Kubernetes && other.Target.IsCloud)
            {
                return _rank.Distance <= other._rank.Distance && Repeats(other);
            }

            if (Target.IsCloud && other.IsLocal)
            {
                return other.IsInDevelopment
                    || (RunsOnPlatform && (Projects.IsEmpty || other.Projects.IsEmpty || HasSharedProjectOrSolution(other)));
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
                || _services.Overlaps(other._services)
                || HasSharedProjectOrSolution(other),
            (true, true) => Target.Id == other._stem || RunsMostOf(other),
            (true, false) => true,
            _ => false,
        };
    }

    /// <summary>
    /// Returns the unread format that deploys this local target's programs to production, or null. Formats such as Terraform may
    /// only create the machine that runs Compose, so they count only if the services are marked as Development.
    /// </summary>
    public string? StandsInFor(IEnumerable<Gap> gaps)
    {
        var formats = IsLocal && RunsProduct && _rank.Distance >= 0 ? gaps.Select(g => g.Deploys).OfType<string>().ToArray() : [];
        return Array.Find(formats, f => f == "Helm") ?? (formats.Length > 0 && IsInDevelopment ? formats[0] : null);
    }

    private bool IsInDevelopment =>
        _rank.Standing > 0
        || Target
            .Workloads.SelectMany(w => w.Containers)
            .Count(c => new EffectiveConfiguration([], c, null).Environment == "Development") * 2
            > Projects.Length;

    private bool RunsOnPlatform => Target.Workloads.Any(w => w is { Containers.IsEmpty: false, Cloud.IsMachine: false });

    private IEnumerable<string> Ties => Projects.SelectMany(p => p.Solutions.Append(p.Path));

    private bool HasSharedProjectOrSolution(DeploymentForm other) => Ties.Intersect(other.Ties).Any();

    /// <summary>
    /// Returns true if this target runs every program of a cloud target with the same instance count, so that analyzing both
    /// would duplicate findings. A cloud target that <c>azure.yaml</c> deploys is in use and is never treated as a duplicate.
    /// </summary>
    private bool Repeats(DeploymentForm cloud) =>
        cloud._instances.Count > 0
        && cloud._instances.IsSubsetOf(_instances)
        && cloud.Target.Workloads.All(w => w.Cloud?.AzdService is null);

    private bool RunsMostOf(DeploymentForm other) =>
        _stem == other._stem
            ? other._services.Count(_services.Contains) * 2 >= other._services.Count
                && Target.Workloads.IntersectBy(other.Target.Workloads.Select(w => w.Name), w => w.Name).Any()
            : other.Projects.IntersectBy(Projects.Select(p => p.Path), p => p.Path).Count() * 2 > other.Projects.Length;

    private static bool IsOffTheShelf(string? image) => image is not null && ProductImages.ProductFromImage(image) is not null;
}
