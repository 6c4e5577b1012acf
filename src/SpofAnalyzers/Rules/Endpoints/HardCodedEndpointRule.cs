using System.Collections.Concurrent;
using SpofAnalyzers.Connections;
using SpofAnalyzers.Facts;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF1001: Reports a constant remote host name that reaches an API that connects to it. A string that only looks like an
/// address is not reported. IP addresses are left to SPOF1002, because their text does not show where they lead.
/// </summary>
internal sealed class HardCodedEndpointRule() : FactRule(Rule)
{
    private const string Fix = "Read the address from configuration. You can then change it without a new build.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.HardCodedEndpoint,
        DiagnosticSeverity.Warning,
        "Remote endpoint is hard-coded",
        "{0} uses the hard-coded host '{1}'.\nIf it fails or moves, switching hosts requires a new build.\nRead the address from configuration.",
        "A hard-coded address cannot be switched to another instance, region or provider during an outage."
    );

    public override RuleTraits Traits { get; } =
        new(RuleSubject.Client, RequiredUse.None, "hard-coded host", "configure the address");

    public override bool AppliesTo(FactContext context) =>
        context.Options.ApplicationKind is ApplicationKind.Server or ApplicationKind.Client;

    public override IEnumerable<RuleFinding> AnalyzeFacts(
        CompilationFacts facts,
        FactContext context,
        CancellationToken cancellationToken
    ) => FindFirstPerHost(facts.Sinks, context, cancellationToken);

    /// <summary>Returns the findings in code to which the rule does not apply. Only a scan knows whether it is deployed.</summary>
    public static IEnumerable<RuleFinding> AnalyzeOutsideServer(
        CompilationFacts facts,
        FactContext context,
        CancellationToken cancellationToken
    ) => IsOutsideServer(context) ? FindFirstPerHost(facts.Sinks, context, cancellationToken) : [];

    /// <summary>Returns the finding for a literal that a call graph has traced to a client; null if its host is exempt.</summary>
    public static RuleFinding? AnalyzeLiteral(
        SyntaxToken literal,
        Server server,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var location = literal.GetLocation();
        var address = new AddressFact
        {
            Source = AddressSource.Literal,
            Text = literal.ValueText,
            Location = location,
        };
        var typeName = literal.Parent!.FirstAncestorOrSelf<TypeDeclarationSyntax>()?.Identifier.ValueText ?? "Program";
        return AnalyzeSink(new(address, server, typeName, location, IsDevelopmentOnly: false), context, cancellationToken);
    }

    private static bool IsOutsideServer(FactContext context) =>
        context.Options.ApplicationKind is ApplicationKind.Tool or ApplicationKind.Library;

    public override IEnumerable<RuleFinding> AnalyzeFile(
        SyntaxTree tree,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        // A URL that no sink of this file reports can reach one in any other file.
        var own = FindAtSinks(tree, context, cancellationToken);
        var hasOtherUrl = TextSearch
            .FindTokens("\"http", tree, cancellationToken)
            .Any(url =>
                !own.Exists(finding => finding.Location.SourceTree == tree && finding.Location.SourceSpan.Contains(url.Span))
            );
        if (own.Count == 0 && !hasOtherUrl)
        {
            return [];
        }

        return FindUpTo(hasOtherUrl ? context.Trees.Last() : tree, context, cancellationToken)
            .Where(finding => finding.Location.SourceTree == tree || finding.AdditionalLocations[0].SourceTree == tree);
    }

    public override bool MayApplyToOperation(IOperation operation, FactContext context) =>
        EndpointSinks.IsSink(operation, context.Options.Models);

    public override IEnumerable<RuleFinding> AnalyzeOperation(
        IOperation operation,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            EndpointSinks.FindSink(operation, context, cancellationToken) is not { } sink
            || !FindFirstPerHost([sink], context, cancellationToken).Any()
        )
        {
            return [];
        }

        return FindUpTo(operation.Syntax.SyntaxTree, context, cancellationToken)
            .Where(finding => finding.AdditionalLocations[0] == sink.Location);
    }

    /// <summary>Returns the first finding for each host, from the first file to the given one. Later files cannot change these.</summary>
    private static IEnumerable<RuleFinding> FindUpTo(SyntaxTree last, FactContext context, CancellationToken cancellationToken) =>
        context
            .Trees.TakeWhile(tree => tree != last)
            .Append(last)
            .Where(context.IsNonGenerated)
            .SelectMany(tree => FindAtSinks(tree, context, cancellationToken))
            .GroupBy(finding => finding.Properties[FindingKeys.Host], (_, same) => same.First());

    private static List<RuleFinding> FindAtSinks(SyntaxTree tree, FactContext context, CancellationToken cancellationToken) =>
        context
            .GetOrCreate(_ => new FindingsByFile())
            .GetOrAdd(tree, _ =>
                [.. FindFirstPerHost(EndpointSinks.Extract(context, [tree], cancellationToken), context, cancellationToken)]
            );

    private static IEnumerable<RuleFinding> FindFirstPerHost(
        IEnumerable<EndpointSink> sinks,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        from sink in sinks
        from use in SplitByLiteral(sink, context, cancellationToken)
        let finding = AnalyzeSink(use, context, cancellationToken)
        where finding is not null
        group finding by finding.Properties[FindingKeys.Host] into findings
        select findings.First();

    /// <summary>Returns a sink for each constant. One that an object carries to a shared sender is named after its own class.</summary>
    private static IEnumerable<EndpointSink> SplitByLiteral(
        EndpointSink sink,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var carried = sink is { Address.Source: AddressSource.Unknown, Server.IsWeb: true, Value: { } value }
            ? new CarriedAddresses(context, cancellationToken).Find(value)
            : [];
        return sink
            .Address.Literals.Select(literal => sink with { Address = literal })
            .Concat(
                carried.Select(use =>
                    sink with
                    {
                        Address = use.Literal,
                        ContainingTypeName = use.Creation.GetContainingTypeName(),
                    }
                )
            );
    }

    /// <summary>Analyzes one sink. Returns null if its address is not constant, not remote or exempt.</summary>
    private static RuleFinding? AnalyzeSink(EndpointSink sink, FactContext context, CancellationToken cancellationToken)
    {
        if (HardCodedAddress.GetConstantEndpoint(sink) is not { } endpoint)
        {
            return null;
        }

        var classification = HostClassifier.Classify(endpoint.Host, context.Options.Hosts, endpoint.Path);
        if (
            !IsFixedHost(classification.Class, sink)
            || HasFailover(sink)
            || IsExempt(endpoint.Host, classification, sink, context, cancellationToken)
        )
        {
            return null;
        }

        var finding = CreateHostFinding(endpoint.Host, classification, sink);
        return IsOutsideServer(context) ? finding.WithProperty(FindingKeys.IsOutsideServer, "true") : finding;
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

    private static bool IsExempt(
        string host,
        HostClassification classification,
        EndpointSink sink,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        // A raw TCP connection to a third-party server, such as a chat server, has no alternative address.
        var isPublicTcpServer = sink.Server == Server.Tcp && classification.Class == HostClass.PublicName;
        return (isPublicTcpServer && !HostOwner.IsOwnHost(host, context, cancellationToken))
            || classification.Category == KnownHosts.TelemetryCategory
            || KnownHosts.IsIdentifierUriHost(host)
            || HostSuffixMatcher.MatchesAny(context.Options.AllowedHosts, host);
    }

    private static RuleFinding CreateHostFinding(string host, HostClassification classification, EndpointSink sink)
    {
        var properties = ImmutableDictionary<string, string?>
            .Empty.Add(FindingKeys.DependencyKind, sink.Server.Key)
            .Add(FindingKeys.Host, host)
            .Add(FindingKeys.IsHardCoded, "true")
            .Add(FindingKeys.VendorCategory, classification.Category);

        // A vendor with one global endpoint has no other address to switch to.
        var isVendorEndpoint = classification.Class == HostClass.Saas;
        return new RuleFinding(
            Rule,
            Fix,
            sink.Address.Location,
            ImmutableArray.Create(sink.Location),
            ImmutableArray.Create(sink.ContainingTypeName, host),
            properties
        ).WithCaveat("it is the global endpoint of a known vendor", isVendorEndpoint);
    }

    /// <summary>The findings of the sinks in each file.</summary>
    private sealed class FindingsByFile : ConcurrentDictionary<SyntaxTree, List<RuleFinding>>;
}
