namespace Spof.Shared;

/// <summary>Detects connection strings that specify a single machine and no failover (SPOF2001 and SPOF2007).</summary>
internal static class SingleHostChecks
{
    public const string MongoFailoverAdvice =
        "Remove the direct connection and list the replica set members ('mongodb://a,b,c/?replicaSet=rs0&socketTimeoutMS=10000'), or use a DNS seed list ('mongodb+srv://').";

    private const string RelationalFailoverAdvice =
        "Configure failover in the connection string (a host list, a failover partner or a multi-subnet listener), or use a name that fails over. A standby must exist first.";

    public static ConnectionStringIssue? AnalyzeRelationalConnection(
        string connectionString,
        string locationSuffix,
        ConnectionUse use
    )
    {
        var server = use.Driver switch
        {
            ConnectionDriver.SqlClient => Server.SqlServer,
            ConnectionDriver.Npgsql => Server.PostgreSql,
            _ => Server.MySql,
        };
        var parsed = EndpointParser.Parse(connectionString, server.ConnectionStringFormat);
        var role = parsed
            .Options.FirstOrDefault(o => o.StartsWith("targetSessionAttributes=", StringComparison.Ordinal))
            ?.Split('=')[1];
        var isReadOnlyConnection =
            role is "standby" or "read-only" or "prefer-standby" || parsed.Options.Contains("applicationIntent=readOnly");

        if (parsed is not { Form: not AddressForm.None, Endpoints: [{ Host: var host }] } || parsed.Options.Any(IsFailoverOption))
        {
            return null;
        }

        // Any other target role with a single host is a conflict that SPOF2002 reports.
        var hasCompatibleRole = isReadOnlyConnection || role is null or "any";
        if (!hasCompatibleRole || !IsSingleMachine(host, use.ExemptHosts))
        {
            return null;
        }

        return new(
            RelationalFailoverAdvice,
            isReadOnlyConnection ? "the connection is only for reads" : null,
            use.Name,
            host,
            locationSuffix,
            GetFailoverAdvice(server, use)
        )
        {
            Host = host,
        };
    }

    public static ConnectionStringIssue? AnalyzeMongoConnection(string connectionString, string locationSuffix, ConnectionUse use)
    {
        var parsed = EndpointParser.Parse(connectionString, ConnectionProvider.MongoDb);
        if (parsed.Endpoints.All(e => IsLocalOrPlaceholder(e.Host)))
        {
            return null;
        }

        var host = parsed.Endpoints[0].Host;
        var isDirect = parsed.Options.Contains(FailoverOptionParser.DirectConnection);
        var isOnlySeed = parsed.Endpoints.Count == 1 && !HasMongoTopologyOption() && IsSingleMachine(host, use.ExemptHosts);
        if (!isDirect && !isOnlySeed)
        {
            return null;
        }

        var reason = isDirect
            ? $"is bound to '{host}'{locationSuffix} by 'directConnection=true'.\nIt does not fail over.\nRemove the option and list the replica set members"
            : $"has the single seed host '{host}'{locationSuffix}.\nWhile it is down, a new process cannot connect.\nList several members or use 'mongodb+srv'";
        return new(MongoFailoverAdvice, isDirect ? null : "a running process discovers the other members", reason)
        {
            Host = host,
        };

        bool HasMongoTopologyOption() =>
            parsed.Options.Any(o => o is "srv" || o.StartsWith("replicaSet", StringComparison.Ordinal))
            || connectionString.IndexOf("loadBalanced=true", StringComparison.OrdinalIgnoreCase) >= 0;
    }

    /// <summary>
    /// Returns true if the host identifies a single machine: an IP address, a public name, or an internal name with an instance
    /// number. Service names and managed services are left to the <c>spof</c> tool, which can see the deployment behind them.
    /// </summary>
    public static bool IsSingleMachine(string host, IReadOnlyList<string> exemptHosts) =>
        HostClassifier.Classify(host, HostClassifierOptions.Empty).Class switch
        {
            HostClass.PrivateIp or HostClass.PublicIp or HostClass.PublicName => true,
            HostClass.Internal or HostClass.PrivateName => HostClassifier.HasInstanceNumber(host),
            _ => false,
        } && !HostSuffixMatcher.MatchesAny(exemptHosts, host);

    /// <summary>Returns true for a single cluster member: a machine, or a container or pod with an instance number.</summary>
    public static bool IsSingleClusterMember(string host, IReadOnlyList<string> exemptHosts) =>
        IsSingleMachine(host, exemptHosts)
        || (
            InstanceHostNames.IsInstanceName(host, HostClassifierOptions.Empty)
            && !HostSuffixMatcher.MatchesAny(exemptHosts, host)
        );

    /// <summary>Returns true for a loopback, placeholder or documentation host, which a real deployment does not use.</summary>
    public static bool IsLocalOrPlaceholder(string host) =>
        HostClassifier.Classify(host, HostClassifierOptions.Empty).Class
            is HostClass.Loopback
                or HostClass.Placeholder
                or HostClass.Documentation;

    public static bool IsFailoverOption(string option) =>
        option is "failoverPartner" or "multiSubnetFailover" or "multiHost" or "failover" or "srv" or "haEvents";

    private static string GetFailoverAdvice(Server server, ConnectionUse use)
    {
        if (server == Server.SqlServer)
        {
            return "Use a listener with 'MultiSubnetFailover=true', or a 'Failover Partner'";
        }

        if (server.Driver is { HostList: HostListSupport.OnlyAfterRefusal })
        {
            return "Use a proxy or virtual IP address; a host list does not help if the first host is off";
        }

        return use.Options.Contains(ConnectionUse.RoleInCodeOption)
            ? "Add the standby to 'Host' and use BuildMultiHost with WithTargetSession"
            : "Add the standby ('Host=a,b;Target Session Attributes=primary')";
    }
}
