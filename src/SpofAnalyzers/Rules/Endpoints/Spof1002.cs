using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF1002: a constant IP address reaches an API that connects to it. The address belongs to one machine, and there is no name that could be
/// pointed at another one. An address that is only parsed or compared is no dependency.
/// </summary>
internal sealed class Spof1002() : OperationRule(Rule)
{
    public const string Id = "SPOF1002";

    public static readonly DiagnosticDescriptor Rule = Describe(
        Id,
        DiagnosticSeverity.Warning,
        "Remote endpoint is a fixed IP address",
        "{0} depends on the fixed address '{1}': if the machine behind it is lost or moves, no name can be pointed at another one; use a DNS name{2}",
        "An IP address means one machine: a name can be moved to a standby or to a load balancer, an address that clients know cannot."
    );

    private const string Fix =
        "Give the host a DNS name and read it from configuration, so that it can be pointed elsewhere without a new build.";

    public override IReadOnlyList<string> Calls => [.. ClientApis.MethodNames];

    public override IReadOnlyList<string> Creations => [.. ClientApis.TypeNames];

    public override IReadOnlyList<string> Assignments => [.. ClientApis.PropertyNames];

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            EndpointSinks.SinkOfOperation(operation, context, cancellationToken) is not { } sink
            || HardCodedAddress.EndpointOfSink(sink, context) is not { Host: var host }
            || FixedAddress.ClassOfFixedAddress(host, context) is null
            || !FirstReports.ReportsInCompilation(context).IsFirst(Id, sink.Address.Location, sink.Location)
        )
        {
            return null;
        }

        return Finding(sink.Address.Location, Fix, sink.Owner, host, ", and read it from configuration")
            .AlsoAt(sink.Location)
            .With("dependencyKind", sink.Server.Key)
            .With("host", host);
    }
}
