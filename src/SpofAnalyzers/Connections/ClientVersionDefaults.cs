namespace SpofAnalyzers.Connections;

/// <summary>Finds the defaults that a client library has only from some version on. If the version is unknown, they do not apply.</summary>
/// <remarks>A scan goes by the package, because it may compile the project with another version.</remarks>
internal static class ClientVersionDefaults
{
    private const string SqlClient = "Microsoft.Data.SqlClient";

    /// <summary>Returns true for SqlClient 8 and later, unless the code names the switch that restores the earlier default.</summary>
    public static bool HasMultiSubnetFailover(FactContext context, CancellationToken cancellationToken)
    {
        var version = context.IsScan
            ? FindPackageVersion(SqlClient, context)
            : context.GetTypeByMetadataName(SqlClient + ".SqlConnection")?.ContainingAssembly.Identity.Version;
        return version?.Major >= 8 && !CallSearch.ContainsWord("EnableMultiSubnetFailoverByDefault", context, cancellationToken);
    }

    /// <summary>Returns true for StackExchange.Redis 3.3 and later. The version of its assembly does not show this.</summary>
    public static bool KnowsRedisCloud(FactContext context) =>
        context.IsScan
            ? FindPackageVersion("StackExchange.Redis", context) >= new Version(3, 3)
            : context.GetTypeByMetadataName("StackExchange.Redis.Configuration.RedisCloudOptionsProvider") is not null;

    private static Version? FindPackageVersion(string id, FactContext context) =>
        context.PackageVersions?.TryGetValue(id, out var version) == true ? version : null;
}
