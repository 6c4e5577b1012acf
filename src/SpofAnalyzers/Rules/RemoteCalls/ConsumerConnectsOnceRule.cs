namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3018: Reports a hosted service that connects its consumer once and ignores a failure. A client recovers only connections
/// that it has established, so the process keeps running without the consumer.
/// </summary>
internal sealed class ConsumerConnectsOnceRule() : TypeRule(Rule)
{
    private const string FixText =
        "Connect and subscribe in a loop with a delay until both succeed, or let the failure stop the host.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.ConsumerConnectsOnce,
        DiagnosticSeverity.Info,
        "Consumer connects only once",
        "'{0}' connects to {1} once and never tries again.\nAn instance that starts during an outage consumes nothing until a restart.\nRetry in a loop.",
        "Automatic connection recovery begins only after the first successful connection."
    );

    public override IReadOnlyList<string> BaseTypeNames => ["BackgroundService", "IHostedService"];

    public override bool AppliesTo(FactContext context) => ResilienceCalls.ShouldAnalyzeProject(context);

    public override RuleFinding? AnalyzeType(INamedTypeSymbol type, FactContext context, CancellationToken cancellationToken)
    {
        var brokerLibraries = context.Options.Models.Libraries.Where(library =>
            library.Server?.Kind == ServerKind.Broker && library.Messages.Length > 0 && context.References(library)
        );
        var entryBodies = type.GetMembers()
            .OfType<IMethodSymbol>()
            .Where(method => method.Name is "ExecuteAsync" or "StartAsync")
            .Select(method => SourceOperations.Get(context).GetMethodBody(method, cancellationToken))
            .OfType<IOperation>();
        foreach (var library in brokerLibraries)
        {
            if (new ConsumerConnections(library, context, cancellationToken).FindOnlyAttempt(entryBodies) is { } attempt)
            {
                return CreateFinding(type.Locations[0], FixText, type.Name, library.Server!.Product ?? library.Server.Name)
                    .WithAdditionalLocations(attempt);
            }
        }

        return null;
    }
}
