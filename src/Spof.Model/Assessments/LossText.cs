namespace Spof.Model;

/// <summary>Describes a loss for the failure mode table and for questions.</summary>
public static class LossText
{
    private const int MaxNamesLength = 22;
    private const int MaxResourceLength = 32;

    /// <summary>Returns a text such as "173 routes; cannot restart".</summary>
    public static string DescribeLoss(this FailureModeRow row)
    {
        var loss = row.Loss;
        var extent = loss switch
        {
            { Kind: LossKind.State } => "its local state",
            { Kind: LossKind.SignIn } => "sign-in",
            { Kind: LossKind.Failover, Certain: not null } => "calls during a failover",

            // Most calls that cannot be followed lead to the database, so its few proven routes alone would mislead.
            { Certain: { Routes: > 0 and var least, Services: 0 } certain, Possible.Routes: var more }
                when row.Kind == ComponentKind.Database && more > 2 * least => Join(
                $"{least} to {least + more} routes",
                DescribeJobs(certain)
            ),
            { Certain: { RouteNames: [_, ..] } few, Possible.Routes: > 0 } => Describe(row, few) + ", maybe more",
            { Certain: { Routes: 0, Services: 0 } jobs, Possible.Routes: > 0 } => Describe(row, jobs) + ", maybe routes",
            { Certain: { } certain } => Describe(row, certain, mayBeMore: loss.Possible?.Routes > 0),
            { Possible: not null } when row.HasNoKnownCaller => "no known caller",
            { Possible: { } possible } => "maybe " + Describe(row, possible),
            _ => null,
        };
        var suffix = loss.Kind == LossKind.Writes ? " (writes)" : "";
        var restart = row.Kind == ComponentKind.IdentityProvider ? "sign-in" : "cannot restart";
        return loss switch
        {
            _ when extent is null => restart,
            { BlocksRestart: false } => extent + suffix,
            { Certain: null } => $"{restart}; {extent}{suffix}",
            _ => $"{extent}{suffix}; {restart}",
        };
    }

    /// <summary>Returns the text of <see cref="DescribeLoss"/> with the numbers of routes and services instead of their names.</summary>
    public static string CountLoss(this FailureModeRow row)
    {
        var loss = row.Loss with { Certain = RemoveNames(row.Loss.Certain), Possible = RemoveNames(row.Loss.Possible) };
        return DescribeLoss(row with { Loss = loss });

        static LossExtent? RemoveNames(LossExtent? extent) =>
            extent is null ? null : extent with { RouteNames = [], ServiceName = null };
    }

    private static string Describe(FailureModeRow row, LossExtent extent, bool mayBeMore = false) =>
        extent.Scope switch
        {
            LossScope.Everything => "everything",
            LossScope.AllRoutes => Join("all routes", DescribeJobs(extent)),
            _ => Join(DescribeRoutes(extent, mayBeMore), DescribeServices(row, extent), DescribeJobs(extent)),
        };

    private static string Join(params string?[] parts) => string.Join(", ", parts.OfType<string>());

    private static string? DescribeJobs(LossExtent extent) =>
        extent.Jobs == 0 ? null : Phrases.FormatCount(extent.Jobs, "job", "jobs");

    private static string? DescribeServices(FailureModeRow row, LossExtent extent)
    {
        var name = extent.ServiceName?.Length <= MaxNamesLength ? extent.ServiceName : null;
        var count = Phrases.FormatCount(extent.Services, "service", "services");
        return extent switch
        {
            { Services: 0 } => null,
            { IsPartOfServices: true } => $"part of {name ?? count}",
            _ when name is null => count,

            // Only the routes of a service would show whether all of them use one of its dependencies.
            _ => row.Name == name ? $"all of {name}" : $"calls to {name}",
        };
    }

    private static string? DescribeRoutes(LossExtent extent, bool mayBeMore)
    {
        var count = mayBeMore ? $"{extent.Routes}+ routes" : Phrases.FormatCount(extent.Routes, "route", "routes");
        var resources = extent
            .RouteNames.Select(GetResourceName)
            .Distinct(StringComparer.OrdinalIgnoreCase)
            .Order(StringComparer.OrdinalIgnoreCase)
            .ToList();
        return extent switch
        {
            { Routes: 0 } => null,
            { RouteNames: [] } or { Services: > 0 } => count,
            _ when extent.RouteNames.Any(name => name.Contains(Redaction.Mask, StringComparison.Ordinal)) => count,
            { RouteNames: [{ Length: <= MaxNamesLength } only] } => only,
            _ when resources[0].Length > MaxResourceLength => count,
            _ =>
                $"{Phrases.FormatToFit(MaxNamesLength, resources.Count, shown => Phrases.FormatList(resources, shown))} ({count})",
        };
    }

    /// <summary>Returns the first distinctive segment of a route, such as "orders" for <c>GET /api/v1/orders/{id}</c>.</summary>
    private static string GetResourceName(string route)
    {
        var path = route[(route.LastIndexOf(' ') + 1)..];
        return path.Split('/', '(').FirstOrDefault(IsDistinctive) ?? path;

        static bool IsDistinctive(string segment) =>
            segment.ToLowerInvariant() is not ("" or "api" or ['v', >= '0' and <= '9', ..]) && !segment.Contains('{');
    }
}
