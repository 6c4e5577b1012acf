using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF5005: Reports a worker that ignores its stopping token, so it keeps writing until the process is killed.
/// </summary>
internal sealed class Spof5005Worker() : TypeRule(Spof5005.Rule)
{
    private const string Fix = "Exit the loop when the token is canceled. Pass the token to every call that the loop awaits.";

    /// <summary>The leading verbs of methods that change state outside the process.</summary>
    private static readonly string[] WriteMethodVerbs =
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

    public override IReadOnlyList<string> BaseTypeNames => ["BackgroundService"];

    public override RuleFinding? AnalyzeType(INamedTypeSymbol type, FactContext context, CancellationToken cancellationToken)
    {
        if (BackgroundLoop.FindExecuteMethod(type) is not { } method)
        {
            return null;
        }

        var stoppingToken = method.Parameters[0];
        if (
            stoppingToken.Locations.FirstOrDefault() is not { IsInSource: true } location
            || BackgroundLoop.FindExecuteBody(type, context, cancellationToken) is not { } body
            || IsParameterUsed(stoppingToken, body)
        )
        {
            return null;
        }

        var hasEndlessWritingLoop = body.Descendants().OfType<ILoopOperation>().Any(l => IsEndlessLoop(l) && AwaitsWriteCall(l));
        if (!hasEndlessWritingLoop || HasOtherStopMechanism(type))
        {
            return null;
        }

        return CreateFinding(
            location,
            Fix,
            $"The loop in '{type.Name}' ignores '{stoppingToken.Name}'",
            "Exit the loop when the token is canceled"
        );
    }

    private static bool IsParameterUsed(IParameterSymbol token, IOperation body) =>
        body.Descendants()
            .Any(o => o is IParameterReferenceOperation use && SymbolEqualityComparer.Default.Equals(use.Parameter, token));

    /// <summary>Returns true for <c>while (true)</c>, <c>for (;;)</c> and a loop on <c>WaitForNextTickAsync</c>.</summary>
    private static bool IsEndlessLoop(ILoopOperation loop) =>
        loop switch
        {
            IWhileLoopOperation { Condition: { } condition } => condition.ConstantValue is { HasValue: true, Value: true }
                || condition.UnwrapConversionsAndAwaits() is IInvocationOperation { TargetMethod.Name: "WaitForNextTickAsync" },
            IForLoopOperation { Condition: null } => true,
            _ => false,
        };

    private static bool AwaitsWriteCall(ILoopOperation loop) =>
        loop
            .Body.Descendants()
            .Any(o =>
                o is IAwaitOperation { Operation: var task }
                && task.UnwrapConversionsAndAwaits() is IInvocationOperation { TargetMethod: var method }
                && MethodNameVerbs.StartsWithWord(method.Name, WriteMethodVerbs)
            );

    /// <summary>Returns true if the service declares <c>StopAsync</c>, or has a field that can signal shutdown.</summary>
    private static bool HasOtherStopMechanism(INamedTypeSymbol type) =>
        type.GetMembers("StopAsync").Length > 0
        || type.GetMembers()
            .Any(m =>
                (m as IFieldSymbol)?.Type.Name is "IHostApplicationLifetime" or "CancellationTokenSource" or "CancellationToken"
            );
}
