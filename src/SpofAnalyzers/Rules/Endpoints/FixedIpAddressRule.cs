using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF1002: Reports a constant IP address that reaches an API that connects to it. The address belongs to one machine, and DNS
/// cannot redirect it to another. An address that is only parsed or compared is not a dependency.
/// </summary>
internal sealed class FixedIpAddressRule() : OperationRule(Rule)
{
    public static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.FixedIpAddress,
        DiagnosticSeverity.Warning,
        "Remote endpoint is a fixed IP address",
        "{0} uses the fixed IP address '{1}'.\nIf that machine fails or moves, DNS cannot redirect the traffic.\nUse a DNS name{2}.",
        "An IP address identifies one machine. A DNS name can be moved to a standby or a load balancer."
    );

    private const string Fix = "Use a DNS name and read it from configuration. You can then switch hosts without a new build.";

    public override RuleTraits Traits { get; } = new(RuleSubject.Client, RequiredUse.None, "fixed IP address", "use a DNS name");

    public override IEnumerable<string> GetModeledCalls(LibraryModels models) => models.MethodNames;

    public override IEnumerable<string> GetModeledCreations(LibraryModels models) => models.TypeNames;

    public override IEnumerable<string> GetModeledAssignments(LibraryModels models) => models.PropertyNames;

    public override bool MayApplyToNode(SyntaxNode node, FactContext context, CancellationToken cancellationToken) =>
        EndpointSinks.MayBeSink(node, context, cancellationToken);

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (EndpointSinks.FindSink(operation, context, cancellationToken) is not { } sink)
        {
            return null;
        }

        if (
            HardCodedAddress.GetConstantEndpoint(sink) is not { Host: var host }
            || HardCodedIpAddress.ClassifyIpAddress(host, context) is null
        )
        {
            return null;
        }

        var finding = CreateFinding(sink.Address.Location, Fix, sink.ContainingTypeName, host, " from configuration")
            .WithAdditionalLocations(sink.Location)
            .WithProperty(FindingKeys.DependencyKind, sink.Server.Key)
            .WithProperty(FindingKeys.Host, host);
        return finding with { UseOfConstant = sink.Location };
    }
}
