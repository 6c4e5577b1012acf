namespace Spof.Reporting;

/// <summary>Represents a server that the system depends on.</summary>
/// <param name="Name">The name that its owner would use.</param>
/// <param name="Loss">What users lose while it is down.</param>
/// <param name="Redundancy">Its redundancy, or <see cref="DependencyTable.Unknown"/>.</param>
/// <param name="Source">The failure mode with the greatest loss among those of the server.</param>
internal sealed record DependencyRow(string Name, string Loss, string Redundancy, FailureModeRow Source);

/// <summary>Answers "if this is down, what stops?". The first screen, the HTML report and the comment show the same rows.</summary>
internal sealed class DependencyTable
{
    public const int MaxRows = 6;
    public const string Unknown = "unknown";

    private const int MaxNamedRoutes = 2;

    /// <summary>The share of the primary function whose loss ranks like that of a start.</summary>
    private const double BlockedStartShare = 0.05;

    private readonly Assessment _assessment;
    private readonly ILookup<string, TargetLookup> _targetsById;
    private readonly HashSet<string> _serviceNames;
    private readonly int _routeCount;
    private readonly bool _hasProvenDatabase;

    public DependencyTable(Assessment assessment)
    {
        _assessment = assessment;
        _routeCount = assessment.FailureModes.Services.Sum(service => service.Routes);
        _targetsById = assessment.System.Targets.ToLookup(target => target.Id, target => new TargetLookup(target));
        _serviceNames = [.. assessment.FailureModes.Services.Select(service => service.Name)];
        Names = new(assessment);
        var dependencies = assessment.FailureModes.Rows.Where(IsDependency).ToList();
        _hasProvenDatabase = dependencies.Exists(row => row is { Kind: ComponentKind.Database, Loss.Certain.Routes: > 0 });
        var servers = (
            from row in dependencies.OrderByDescending(GetOrder)
            let name = FindName(row)
            group (Row: row, Name: name) by name is null ? (object)row : GetLetters(name)
        ).ToList();
        var showsAll = !dependencies.Exists(IsWorthShowing);
        All =
        [
            .. from server in servers
            let first = server.First()
            where first.Name is not null && (showsAll || IsWorthShowing(first.Row))
            select CreateRow(first.Name, [.. server.Select(client => client.Row)]),
        ];
        Rows = [.. All.Take(MaxRows)];
        OmittedCount = servers.Count - Rows.Count;

        static string GetLetters(string name) => string.Concat(name.Where(char.IsLetterOrDigit)).ToUpperInvariant();
    }

    public static string[] Headers { get; } = ["If this is down", "Users lose", "Redundancy"];

    /// <summary>The names of the servers, including those that the table omits.</summary>
    public ServerNames Names { get; }

    /// <summary>All servers that have a name, the greatest loss first.</summary>
    public List<DependencyRow> All { get; }

    /// <summary>The first <see cref="MaxRows"/> servers.</summary>
    public List<DependencyRow> Rows { get; }

    /// <summary>The number of further dependencies, including those without a name.</summary>
    public int OmittedCount { get; }

    /// <summary>Returns what users lose without the server of a row, with one count.</summary>
    public string DescribeLoss(FailureModeRow row)
    {
        if (row.Loss.Kind == LossKind.Failover)
        {
            row = row with { Loss = row.Loss with { Kind = LossKind.Outage } };
        }

        if (row.Loss is not { Kind: LossKind.Outage, Certain: { Routes: > 0 and var count } certain } loss)
        {
            var others = row.Loss is { Certain.Services: > 0, Possible: { Routes: 0, Services: > 0 } more }
                ? $", maybe {more.ServiceName ?? "more"}"
                : "";
            return row.DescribeLoss() + others;
        }

        // Most calls that cannot be followed lead to the database, so its few proven routes alone would mislead.
        var possibleCount = row.Kind == ComponentKind.Database && loss.Possible?.Routes > 2 * count ? loss.Possible.Routes : 0;
        var routes = certain switch
        {
            { Scope: LossScope.Everything } => "everything",
            { Scope: LossScope.AllRoutes } => "all routes",
            _ when possibleCount > 0 => $"{count} to {count + possibleCount} routes",
            { RouteNames: { Length: > 0 and <= MaxNamedRoutes } few }
                when !few.Any(IsMasked) && few.Sum(name => name.Length) <= 36 => string.Join(", ", few),
            _ when count < _routeCount => $"{count} of {_routeCount} routes",
            _ => Phrases.FormatCount(count, "route", "routes"),
        };
        return loss.BlocksRestart && certain.Scope == LossScope.Part ? $"{routes}; cannot restart" : routes;

        static bool IsMasked(string route) => route.Contains(Shared.Redaction.Mask, StringComparison.Ordinal);
    }

    private string? FindName(FailureModeRow row) =>
        row.IsPlatformService || row is { Kind: ComponentKind.Workload, NodeId: not null, UnknownIds.Length: > 1 }
            ? row.Name
            : Names.Find(row);

    private (bool, bool, bool, double) GetOrder(FailureModeRow row)
    {
        var extent = IsLikelyMainDatabase(row) ? row.Loss.Possible : row.Loss.Certain;
        var isOnlyOtherServices = extent is { Routes: 0, Services: > 0, Scope: LossScope.Part } && _routeCount > 0;
        var share = Math.Max(
            IsLikelyMainDatabase(row) ? extent!.Share : row.Loss.Share,
            row.Loss.BlocksRestart ? BlockedStartShare : 0
        );
        return (!row.IsPlatformService, row.Loss.IsProven || IsLikelyMainDatabase(row), !isOnlyOtherServices, share);
    }

    /// <summary>Most calls that cannot be followed lead to the database.</summary>
    private bool IsLikelyMainDatabase(FailureModeRow row) =>
        row is { Kind: ComponentKind.Database, Loss.Possible: not null } && !_hasProvenDatabase;

    /// <summary>A server without a known caller may be unused. That is unlikely for the only database.</summary>
    private bool MayBeUnused(FailureModeRow row) =>
        row is { HasNoKnownCaller: true, Loss.IsProven: false }
        && (row.Kind != ComponentKind.Database || _assessment.FailureModes.Rows.Count(other => other.Kind == row.Kind) > 1);

    /// <summary>Leaves out failure domains, and the programs that users call, unless only this table would say that their count is unknown.</summary>
    private bool IsDependency(FailureModeRow row)
    {
        if (row.NodeId is { } id && new NodeId(id).IsFailureDomain || row.Loss.Kind == LossKind.State || MayBeUnused(row))
        {
            return false;
        }

        if (FindComponent(row) is not { Kind: ComponentKind.Workload, IsExternal: false } program)
        {
            return true;
        }

        return row.IsQuestion
            ? _assessment.System.HasProductionDeployment && GetLookup(row).Target.Kind.HasManifests
            : !_serviceNames.Contains(program.Name) && row.Loss.Certain is not { Routes: 0, Services: 0 };
    }

    /// <summary>The loss of a server that no route is known to require is only an upper bound.</summary>
    private bool IsWorthShowing(FailureModeRow row) =>
        row.Loss.IsProven || IsLikelyMainDatabase(row) || row.Status >= FailureModeStatus.Warning;

    private TargetLookup GetLookup(FailureModeRow row) => _targetsById[row.TargetId].First();

    private Component? FindComponent(FailureModeRow row) => GetLookup(row).FindComponent(row.NodeId);

    private DependencyRow CreateRow(string name, List<FailureModeRow> clients)
    {
        var first = clients[0];
        var loss = DescribeLoss(first);
        if (first.Loss.Kind != LossKind.SignIn && clients.Exists(client => client.Loss.Kind == LossKind.SignIn))
        {
            loss = $"sign-in, {loss}";
        }

        // Without this, the row of a server that only one job calls would look wrong.
        var causesCrash = GetLookup(first).CausesCrash(first);
        var redundancy = clients.Select(DescribeRedundancy).FirstOrDefault(text => text != Unknown, Unknown);
        return new(name, causesCrash ? $"{loss} (crash)" : loss, redundancy, first);
    }

    private string DescribeRedundancy(FailureModeRow row)
    {
        var isDevelopmentSetup = GetLookup(row).Target.IsDevelopmentSetup;
        return FindComponent(row) switch
        {
            null => Unknown,
            { IsRedundancyStated: false, Kind: ComponentKind.ThirdParty, BackingStore: null } => "third party",
            { IsRedundancyStated: false } when isDevelopmentSetup => Unknown,
            { Cloud.IsManaged: true } server => server.IsInOneZone() ? "managed, one zone" : "managed",
            { Instances.Min: null } => Unknown,
            { Instances.Min: 1 } => "1 instance",
            var server => $"{server.Instances.Min} instances{DescribeLimit(server)}",
        };

        static string DescribeLimit(Component server) =>
            server switch
            {
                { Failover.Kind: FailoverKind.None } when server.Kind.IsStore() => ", no failover",
                { Failover.Kind: FailoverKind.Manual } => ", manual failover",
                _ => server.IsInOneZone() ? ", one zone" : "",
            };
    }
}
