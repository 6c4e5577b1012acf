using SpofAnalyzers.Connections;
using SpofAnalyzers.Facts;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF1001: Reports a constant remote host name that reaches an API that connects to it. A string that only looks like an
/// address is not reported. IP addresses are left to SPOF1002, because their text does not show where they lead.
/// </summary>
internal sealed class Spof1001() : FactRule(Rule)
{
    public const string Id = "SPOF1001";

    private const string Fix = "Read the address from configuration. You can then change it without a new build.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        Id,
        DiagnosticSeverity.Warning,
        "Remote endpoint is hard-coded",
        "{0} uses the hard-coded host '{1}'. If it fails or moves, switching hosts requires a new build. Read the address from configuration.",
        "A hard-coded address cannot be switched to another instance, region or provider during an outage."
    );

    public override bool AppliesTo(FactContext context) =>
        context.Options.ApplicationKind is ApplicationKind.Server or ApplicationKind.Client;

    public override IEnumerable<RuleFinding> AnalyzeFacts(CompilationFacts facts, FactContext context) =>
        facts.Sinks.Select(s => AnalyzeSink(s, context)).OfType<RuleFinding>();

    public override IEnumerable<RuleFinding> AnalyzeOperation(
        IOperation operation,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        EndpointSinks.FindSink(operation, context, cancellationToken) is { } sink && AnalyzeSink(sink, context) is { } finding
            ? [finding]
            : [];

    /// <summary>Analyzes one sink. Returns null if its address is not constant, not remote or exempt.</summary>
    private static RuleFinding? AnalyzeSink(EndpointSink sink, FactContext context)
    {
        if (HardCodedAddress.GetConstantEndpoint(sink, context) is not { } endpoint)
        {
            return null;
        }

        var classification = HostClassifier.Classify(endpoint.Host, context.Options.Hosts, endpoint.Path);

        // A raw TCP connection to a third-party server, such as a chat server, has no alternative address.
        var isPublicTcpServer = sink.Server == Server.Tcp && classification.Class == HostClass.PublicName;
        if (isPublicTcpServer && !HostOwner.IsOwnHost(endpoint.Host, context))
        {
            return null;
        }

        if (!IsFixedHost(classification.Class, sink) || HasFailover(sink))
        {
            return null;
        }

        var isExempt =
            classification.Category == KnownHosts.TelemetryCategory
            || KnownHosts.IsIdentifierUriHost(endpoint.Host)
            || HostSuffixMatcher.MatchesAny(context.Options.AllowedHosts, endpoint.Host);
        if (isExempt)
        {
            return null;
        }

        // A constant that reaches several sinks is reported from the first of them.
        if (!ReportedConstants.Get(context).IsFirstUse(Id, sink.Address.Location, sink.Location))
        {
            return null;
        }

        var properties = ImmutableDictionary<string, string?>
            .Empty.Add("dependencyKind", sink.Server.Key)
            .Add("host", endpoint.Host)
            .Add("category", classification.Category);
        var isThirdParty = IsThirdParty(classification.Class, endpoint.Host, sink, context);
        return new RuleFinding(
            Rule,
            Fix,
            isThirdParty ? DiagnosticSeverity.Info : DiagnosticSeverity.Warning,
            sink.Address.Location,
            ImmutableArray.Create(sink.Location),
            ImmutableArray.Create(sink.ContainingTypeName, endpoint.Host),
            properties
        );
    }

    /// <summary>
    /// Returns true if the client fails over without a new build: to a SQL Server failover partner, through an availability group
    /// listener, or to the next endpoint of a list.
    /// </summary>
    private static bool HasFailover(EndpointSink sink)
    {
        var node = sink.Address.Location.SourceTree?.GetRoot().FindNode(sink.Address.Location.SourceSpan);
        var item = node?.FirstAncestorOrSelf<BaseObjectCreationExpressionSyntax>();
        var isListed =
            item?.Parent
            is InitializerExpressionSyntax { Expressions.Count: > 1 }
                or { Parent: CollectionExpressionSyntax { Elements.Count: > 1 } };
        if (sink.Server.IsWeb)
        {
            return false;
        }

        return isListed
            || EndpointParser
                .Parse(sink.Address.Text!, sink.Server.ConnectionStringFormat)
                .Options.Any(SingleHostChecks.IsFailoverOption);
    }

    /// <summary>
    /// Returns true if the name identifies a fixed host. Service discovery or the platform resolves the short name of a web
    /// service, but a connection string has no such indirection.
    /// </summary>
    private static bool IsFixedHost(HostClass kind, EndpointSink sink) =>
        kind switch
        {
            HostClass.Own or HostClass.Saas or HostClass.CloudManaged or HostClass.PublicName => true,
            HostClass.Internal or HostClass.PrivateName => true,
            HostClass.SingleLabel => !sink.Server.IsWeb && sink.Server != Server.Tcp,
            _ => false,
        };

    /// <summary>
    /// Returns true for a third-party host, which has one address that configuration cannot make safer. A public HTTP host counts
    /// as one unless there is evidence of ownership. Databases, brokers and mail servers usually belong to the owner.
    /// </summary>
    private static bool IsThirdParty(HostClass kind, string host, EndpointSink sink, FactContext context) =>
        kind == HostClass.Saas || (kind == HostClass.PublicName && sink.Server.IsWeb && !HostOwner.IsOwnHost(host, context));
}
