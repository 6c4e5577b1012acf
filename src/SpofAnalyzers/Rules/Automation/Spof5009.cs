using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF5009: Reports an unhandled remote call in the loop of a background service. Its exception stops the host, so the dependency
/// of one loop becomes a dependency of every request that the process serves.
/// </summary>
internal sealed class Spof5009() : TypeRule(Rule)
{
    private const string Fix = "Catch the exception inside the loop. Log it and wait before the next iteration.";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF5009",
        DiagnosticSeverity.Warning,
        "Failed remote call in a background service stops the host",
        "The loop in '{0}' does not catch failures of '{1}'. An outage of that server stops the host in every replica. Catch the exception inside the loop and retry.",
        "Since .NET 6, an unhandled exception in a background service stops the host."
    );

    private static readonly string[] WebHosts = ["WebApplication", "IApplicationBuilder", "WebHost"];

    public override IReadOnlyList<string> Bases => ["BackgroundService"];

    public override RuleFinding? JudgeType(INamedTypeSymbol type, FactContext context, CancellationToken cancellationToken)
    {
        if (
            !AnswersRequests(context, cancellationToken)
            || BackgroundLoop.Body(type, context, cancellationToken) is not { } body
            || NamesInCode.NamesInCompilation(context).Mentions("BackgroundServiceExceptionBehavior", cancellationToken)
        )
        {
            return null;
        }

        var work = new RemoteWork(context, cancellationToken);
        var loops = body.InThisFunction()
            .Where(o =>
                o
                    is IWhileLoopOperation
                        or IForEachLoopOperation { IsAsynchronous: true }
                        or IForLoopOperation { Condition: null }
            );
        if (loops.Select(work.FailingIn).FirstOrDefault(c => c is not null) is not { } call)
        {
            return null;
        }

        return Finding(type.Locations[0], Fix, type.Name, call.TargetMethod.Name).AlsoAt(call.NameLocation());
    }

    /// <summary>Returns true if the process may serve requests. A process that only runs the loop can safely exit and restart.</summary>
    private static bool AnswersRequests(FactContext context, CancellationToken cancellationToken) =>
        context.Options.IsLayer
        || context
            .Sources.Users.Prepend(context.Compilation)
            .SelectMany(c => c.SyntaxTrees)
            .Any(t => WebHosts.Any(n => NameMentions.MentionsOfName(n, t, cancellationToken).Any()));
}
