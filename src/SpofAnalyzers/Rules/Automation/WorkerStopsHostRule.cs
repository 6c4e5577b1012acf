using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF5009: Reports an unhandled remote call in the loop of a background service. Its exception stops the host, so the
/// dependency of one loop becomes a dependency of every request that the process serves.
/// </summary>
internal sealed class WorkerStopsHostRule() : TypeRule(Rule)
{
    private const string Fix = "Catch the exception inside the loop. Log it and wait before the next iteration.";

    private const string TimeoutFix =
        "Catch the exception inside the loop with the filter 'when (!stoppingToken.IsCancellationRequested)'.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.WorkerStopsHost,
        DiagnosticSeverity.Warning,
        "Failed remote call in a background service stops the host",
        "The loop in '{0}' {2} of '{1}'. {3}. Catch the exception inside the loop and retry.",
        "Since .NET 6, an unhandled exception in a background service stops the host."
    );

    private static readonly string[] WebHostTypeNames = ["WebApplication", "IApplicationBuilder", "WebHost"];

    public override RuleTraits Traits { get; } = new(Use: RequiredUse.Execution);

    public override IReadOnlyList<string> BaseTypeNames => ["BackgroundService"];

    public override RuleFinding? AnalyzeType(INamedTypeSymbol type, FactContext context, CancellationToken cancellationToken)
    {
        if (
            BackgroundLoop.FindExecuteBody(type, context, cancellationToken) is not { } body
            || CompilationIdentifiers.Get(context).Contains("BackgroundServiceExceptionBehavior", cancellationToken)
        )
        {
            return null;
        }

        var loops = body.GetOperationsInSameFunction()
            .Where(o =>
                o
                    is IWhileLoopOperation
                        or IForEachLoopOperation { IsAsynchronous: true }
                        or IForLoopOperation { Condition: null }
            )
            .ToList();
        var servesRequests = ServesRequests(context, cancellationToken);
        var finder = new UnhandledRemoteCallFinder(context, cancellationToken);
        foreach (var loop in servesRequests ? loops : [])
        {
            if (finder.FindUnhandledRemoteCall(loop) is { } call)
            {
                const string Consequence = "An outage of that server stops the host in every replica";
                return Report(loop, call, Fix, "does not catch failures", Consequence);
            }
        }

        var (endedLoop, timeout) = loops
            .SelectMany(new LoopTimeoutFinder(context, cancellationToken).FindAll, (loop, found) => (loop, found))
            .FirstOrDefault(pair => servesRequests || !pair.found.StopsHost);
        if (timeout is null)
        {
            return null;
        }

        var effect = timeout.StopsHost ? "stops the host" : "is mistaken for a shutdown";
        return Report(endedLoop, timeout.Request, TimeoutFix, "ends at the first timeout", $"The TaskCanceledException {effect}");

        RuleFinding Report(IOperation loop, IInvocationOperation failed, string fix, string problem, string consequence) =>
            CreateFinding(
                    loop.Syntax.GetFirstToken().GetLocation(),
                    fix,
                    type.Name,
                    failed.TargetMethod.Name,
                    problem,
                    consequence
                )
                .WithAdditionalLocations(failed.GetNameLocation())
                .WithCaveat(
                    "the analyzed host does not register the worker",
                    LibraryUsage.IsUnusedByHost(type.Locations[0], context, cancellationToken)
                );
    }

    /// <summary>
    /// Returns true if the process may serve requests. A process that only runs the loop can safely exit and restart.
    /// </summary>
    private static bool ServesRequests(FactContext context, CancellationToken cancellationToken) =>
        context.Options.IsServerLibrary
        || context
            .Sources.ReferencingCompilations.Concat(context.Sources.AnalyzedCompilations)
            .SelectMany(c => c.SyntaxTrees)
            .Any(t => WebHostTypeNames.Any(n => IdentifierSearch.FindIdentifiers(n, t, cancellationToken).Any()));
}
