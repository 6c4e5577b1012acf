using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>SPOF5005: Reports a worker that ignores its stopping token, so it keeps writing until the process is killed.</summary>
internal sealed class Spof5005Worker() : TypeRule(Spof5005.Rule)
{
    private const string Fix = "Exit the loop when the token is canceled. Pass the token to every call that the loop awaits.";

    /// <summary>The leading verbs of methods that change state outside the process.</summary>
    private static readonly string[] Writing =
    [
        "Save",
        "Write",
        "Send",
        "Publish",
        "Insert",
        "Update",
        "Delete",
        "Upsert",
        "Store",
        "Put",
        "Post",
        "Commit",
        "Produce",
        "Upload",
        "Enqueue",
        "Execute",
    ];

    public override IReadOnlyList<string> Bases => ["BackgroundService"];

    public override RuleFinding? JudgeType(INamedTypeSymbol type, FactContext context, CancellationToken cancellationToken)
    {
        if (BackgroundLoop.Method(type) is not { } method)
        {
            return null;
        }

        var stoppingToken = method.Parameters[0];
        if (
            stoppingToken.Locations.FirstOrDefault() is not { IsInSource: true } location
            || BackgroundLoop.Body(type, context, cancellationToken) is not { } body
            || IsUsed(stoppingToken, body)
        )
        {
            return null;
        }

        var hasEndlessWritingLoop = body.Descendants().OfType<ILoopOperation>().Any(l => NeverEnds(l) && Writes(l));
        if (!hasEndlessWritingLoop || StopsOtherwise(type))
        {
            return null;
        }

        return Finding(
            location,
            Fix,
            $"The loop in '{type.Name}' ignores '{stoppingToken.Name}'",
            "Exit the loop when the token is canceled"
        );
    }

    private static bool IsUsed(IParameterSymbol token, IOperation body) =>
        body.Descendants()
            .Any(o => o is IParameterReferenceOperation use && SymbolEqualityComparer.Default.Equals(use.Parameter, token));

    /// <summary>Returns true for <c>while (true)</c>, <c>for (;;)</c> and a loop on <c>WaitForNextTickAsync</c>.</summary>
    private static bool NeverEnds(ILoopOperation loop) =>
        loop switch
        {
            IWhileLoopOperation { Condition: { } condition } => condition.ConstantValue is { HasValue: true, Value: true }
                || condition.Core() is IInvocationOperation { TargetMethod.Name: "WaitForNextTickAsync" },
            IForLoopOperation { Condition: null } => true,
            _ => false,
        };

    private static bool Writes(ILoopOperation loop) =>
        loop
            .Body.Descendants()
            .Any(o =>
                o is IAwaitOperation { Operation: var task }
                && task.Core() is IInvocationOperation { TargetMethod: var method }
                && CallVerbs.StartsWithWord(method.Name, Writing)
            );

    /// <summary>Returns true if the service declares <c>StopAsync</c>, or has a field that can signal shutdown.</summary>
    private static bool StopsOtherwise(INamedTypeSymbol type) =>
        type.GetMembers("StopAsync").Length > 0
        || type.GetMembers()
            .Any(m =>
                (m as IFieldSymbol)?.Type.Name is "IHostApplicationLifetime" or "CancellationTokenSource" or "CancellationToken"
            );
}
