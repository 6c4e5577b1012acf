using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF1008: Reports a directory, mail or file server that is addressed as a single host. The rule is meant for taking an
/// inventory and is disabled by default.
/// </summary>
internal sealed class Spof1008() : OperationRule(Rule)
{
    public const string Id = "SPOF1008";

    private const string FixText =
        "Use a name that fails over (the directory domain, a mail relay or a clustered share), or add a second host.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        Id,
        DiagnosticSeverity.Info,
        "Directory, mail or file server is a single host",
        "{0} uses the single {1} '{2}'. If it fails, there is no failover. Use a name that resolves to several hosts, or add a second host.",
        "Directory, mail and file servers are often single machines that are overlooked in availability planning.",
        isEnabledByDefault: false
    );

    public override IReadOnlyList<string> CalledMethodNames => ["Connect", "ConnectAsync"];

    public override IReadOnlyList<string> CreatedTypeNames =>
        [
            "SmtpClient",
            "LdapConnection",
            "LdapDirectoryIdentifier",
            "SshClient",
            "SftpClient",
            "ConnectionInfo",
            "FtpClient",
            "AsyncFtpClient",
            "DirectoryEntry",
        ];

    public override IReadOnlyList<string> AssignedMemberNames => ["Host"];

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (EndpointSinks.FindSink(operation, context, cancellationToken) is not { IsDevelopmentOnly: false } sink)
        {
            return null;
        }

        if (DescribeServerKind(sink.Server.Key) is not { } kind)
        {
            return null;
        }

        if (FindSingleHost(sink, context) is not var (host, configurationLocation))
        {
            return null;
        }

        if (!ReportedConstants.Get(context).IsFirstUse(Id, sink.Address.Location, sink.Location))
        {
            return null;
        }

        return CreateFinding(sink.Location, FixText, sink.ContainingTypeName, kind, host) with
        {
            AdditionalLocations = configurationLocation is null
                ? ImmutableArray.Create(sink.Address.Location)
                : ImmutableArray.Create(sink.Address.Location, configurationLocation),
            Properties = ImmutableDictionary<string, string?>
                .Empty.Add("dependencyKind", sink.Server.Key)
                .Add("host", host)
                .Add("configKey", sink.Address.Key),
        };
    }

    private static string? DescribeServerKind(string dependencyKind) =>
        dependencyKind switch
        {
            "ldap" => "directory server",
            "smtp" => "mail server",
            "sftp" or "ftp" => "file server",
            _ => null,
        };

    /// <summary>
    /// Returns the single host that a constant or a configuration value specifies, or null if there is none. The location is
    /// set only for a configuration value.
    /// </summary>
    private static (string Host, Location? ConfigurationLocation)? FindSingleHost(EndpointSink sink, FactContext context)
    {
        if (HardCodedAddress.GetConstantEndpoint(sink, context) is { } constant)
        {
            return IsReportableSingleHost(constant.Host, sink, context) ? (constant.Host, null) : null;
        }

        // A name that looks like a service name is treated as one machine, because no platform load-balances these protocols.
        if (sink.Address is { Source: AddressSource.ServiceDiscovery, Text: { } text })
        {
            return EndpointParser.Parse(text).Endpoints is [{ Host: var name }] && IsReportableSingleHost(name, sink, context)
                ? (name, null)
                : null;
        }

        if (sink.Address is not { Source: AddressSource.ConfigurationKey, Key: { } key })
        {
            return null;
        }

        foreach (var value in context.Configuration.GetValues(key))
        {
            if (
                EndpointParser.Parse(value.Value).Endpoints is [{ Host: var host }]
                && IsReportableSingleHost(host, sink, context)
            )
            {
                return (host, value.Location);
            }
        }

        return null;
    }

    private static bool IsReportableSingleHost(string host, EndpointSink sink, FactContext context) =>
        HostClassifier.Classify(host, context.Options.Hosts).Class
            is HostClass.PrivateIp
                or HostClass.PublicIp
                or HostClass.SingleLabel
                or HostClass.Internal
                or HostClass.PrivateName
                or HostClass.Own
                or HostClass.PublicName
        && !(sink.Server.Key == "ldap" && Spof1005.IsDirectoryDomainName(host))
        && !HostSuffixMatcher.MatchesAny(context.Options.AllowedHosts, host);
}
