namespace Spof.Linking;

/// <summary>A target as one of the forms in which a system may run: what it runs of the repository, and how near to production it is.</summary>
internal sealed class DeploymentForm
{
    private static readonly string[] TestWords = ["test", "tests", "e2e", "ci"];

    private readonly string _stem;
    private readonly HashSet<string> _services;
    private readonly HashSet<(string Project, int? Least)> _instances;
    private readonly bool _isTaggedForAnother;
    private readonly (Purpose Purpose, bool RunsNoService, bool IsLocal, int Standing, int Distance, bool IsVariant) _rank;

    /// <param name="target">A target with workloads.</param>
    /// <param name="matcher">Tells what runs in them.</param>
    /// <param name="environment">Environment that the scan asks about.</param>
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
        var place =
            distance < 0 && environment.Equals("test", StringComparison.OrdinalIgnoreCase) ? Purpose.Product
            : variant.Split('.', '-').Any(TestWords.Contains) ? Purpose.Test
            : (target.RenderedFrom.IsEmpty ? target.Workloads.Select(w => w.At.At.Path) : target.RenderedFrom).Min(
                SideFolders.PurposeOf
            );

        // What deploys the product often lies among the scripts that build it.
        Purpose = place == Purpose.Tool && (RunsProduct || (!IsLocal && RunsServices)) ? Purpose.Product : place;

        // An app host that names a publisher stands before a Compose project, any other behind it.
        _rank = (
            Purpose,
            !RunsServices,
            IsLocal,
            target.Kind != TargetKind.Aspire ? 0
            : target.Platform is null ? 1
            : -1,
            distance,
            variant.Length > 0
        );

        _isTaggedForAnother =
            distance >= 0
            && target.TaggedEnvironment is { } tagged
            && EnvironmentNames.RankOf(tagged) > distance
            && !IsAsked(tagged);

        bool IsAsked(string name) => EnvironmentNames.AreSame(name, environment);
    }

    public TargetDeclaration Target { get; }

    public ImmutableArray<CodeProject> Projects { get; }

    public Purpose Purpose { get; }

    public bool IsLocal => Target.Kind is TargetKind.Compose or TargetKind.Aspire;

    /// <summary>False where all of it is known to be made by others: stores, proxies, dashboards.</summary>
    public bool RunsServices => _services.Count > 0;

    public bool HasWebServer =>
        !Target.Routes.IsEmpty
        || Target
            .Workloads.SelectMany(w => w.Containers)
            .Any(c => c.Image is { } image && ProductImages.ProductFromImage(image)?.Kind == ComponentKind.Gateway);

    /// <summary>True where it runs nothing but tools of those who run the system.</summary>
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

    /// <summary>True for a Compose project whose programs say that they are in development. Among many repositories, another may well deploy them.</summary>
    public bool IsDevelopersCompose => Target.Kind == TargetKind.Compose && RunsProduct && IsInDevelopment;

    /// <summary>True where nothing shows that it runs anything of the repository, and most of it is known not to.</summary>
    public bool IsMostlyOffTheShelf { get; }

    /// <summary>True when the other is a form of the same system, and further from production.</summary>
    /// <remarks>A cloud that has nothing but machines and stores may be the ground for a Compose project that does not say it is in development.</remarks>
    public bool StandsFor(DeploymentForm other) =>
        other._isTaggedForAnother && Target.Kind == TargetKind.Kubernetes && Purpose == other.Purpose
            ? RunsProduct && _rank.Distance <= 0 && (other.Projects.IsEmpty || Ties.Intersect(other.Ties).Any())
        : Target.Kind == TargetKind.Kubernetes && other.Target.IsCloud && Purpose == other.Purpose
            ? _rank.Distance <= other._rank.Distance && Repeats(other)
        : Target.IsCloud && other.IsLocal && Purpose == other.Purpose
            ? other.IsInDevelopment
                || (RunsOnPlatform && (Projects.IsEmpty || other.Projects.IsEmpty || Ties.Intersect(other.Ties).Any()))
        : (!other.Target.IsCloud || Purpose < other.Purpose)
            && _rank.CompareTo(other._rank) < 0
            && (IsLocal, other.IsLocal) switch
            {
                (_, _) when Purpose < other.Purpose => true,
                (false, true) => Projects.IsEmpty
                    || other.Projects.IsEmpty
                    || _services.Overlaps(other._services)
                    || Ties.Intersect(other.Ties).Any(),
                (true, true) => Target.Id == other._stem || RunsMostOf(other),
                (true, false) => true,
                _ => false,
            };

    /// <summary>
    /// The format that deploys to production what this runs on a developer's machine. Terraform and its like may only make the machine that
    /// Compose runs on, so beside them the services must say that they are in development.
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

    /// <summary>True where this runs each program of a cloud, and as often, so that judging both would say all twice. What <c>azure.yaml</c> deploys is in use.</summary>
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
