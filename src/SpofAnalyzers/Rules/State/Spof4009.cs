using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF4009: a hosted service that does its round by the clock does it in every replica. Where the round writes to a shared store, the service
/// either stays at one replica, or does everything as often as it runs.
/// </summary>
internal sealed class Spof4009() : TypeRule(Rule)
{
    private const string Fix =
        "Let only one replica run the job at a time. Use a lease or lock in the shared store, SKIP LOCKED, a Quartz cluster or Hangfire.";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF4009",
        DiagnosticSeverity.Info,
        "Periodic job has no leader election",
        "'{0}' {2} ('{1}') periodically without a lock or lease. Every replica repeats the work. Take a lock or lease in a shared store.",
        "Every replica runs every hosted service. Without leader election, a periodic job runs once per replica, or the service is limited to one replica.",
        isEnabledByDefault: false
    );

    /// <summary>Words of identifiers and SQL by which code says that it takes ownership first.</summary>
    private static readonly string[] Ownership =
    [
        "Lock",
        "Lease",
        "Leader",
        "Election",
        "Acquire",
        "Advisory",
        "Claim",
        "Ownership",
        "Singleton",
        "SKIP LOCKED",
        "applock",
        "advisory_lock",
        "FOR UPDATE",
        "UPDLOCK",
    ];

    private static readonly string[] Adding =
    [
        "Add",
        "Insert",
        "Append",
        "Publish",
        "BasicPublish",
        "Produce",
        "Send",
        "Enqueue",
    ];
    private static readonly string[] Taking =
    [
        "Consume",
        "BasicConsume",
        "BasicGet",
        "Receive",
        "Dequeue",
        "TryDequeue",
        "TryRead",
        "TryTake",
        "ReadAll",
        "WaitToRead",
        "Subscribe",
    ];
    private static readonly string[] OfEachInstance =
    [
        "heartbeat",
        "metrics",
        "telemetry",
        "health",
        "flush",
        "flusher",
        "token",
        "cache",
    ];

    public override IReadOnlyList<string> Bases => ["BackgroundService", "IHostedService"];

    public override bool IsOnWithSeveralInstances => true;

    public override RuleFinding? JudgeType(INamedTypeSymbol type, FactContext context, CancellationToken cancellationToken)
    {
        if (type.IsAbstract || !type.DeclaringSyntaxReferences.Any(r => Ticks(r.GetSyntax(cancellationToken))))
        {
            return null;
        }

        var bodies = SourceBodies.BodiesInCompilation(context);
        var own = type.GetMembers()
            .OfType<IMethodSymbol>()
            .Select(m => bodies.BodyOfMethod(m, cancellationToken))
            .OfType<IOperation>()
            .ToArray();

        var search = Callees.Get(context).Search(own, Callees.GetCalls, cancellationToken);
        var all = search.GetNodes().ToArray();
        var calls = all.SelectMany(b => b.Descendants()).OfType<IInvocationOperation>().ToArray();
        if (
            (Array.Find(calls, Sends) ?? Array.Find(calls, Writes)) is not { } write
            || search.IsCutShort
            || all.Any(b => TakesOwnership(b.Syntax))
            || type.DeclaringSyntaxReferences.Any(r => TakesOwnership(r.GetSyntax(cancellationToken)))
        )
        {
            return null;
        }

        var finding = Finding(
                type.Locations.FirstOrDefault(l => l.IsInSource) ?? Location.None,
                Fix,
                type.Name,
                write.TargetMethod.Name,
                Sends(write) ? "sends messages" : "writes to a shared store"
            )
            .AlsoAt(write.NameLocation())
            .With("dependencyKind", "lock");

        // To clean up or to refresh twice does no harm, and instances that take their work from a queue share it.
        var isDoneTwice =
            Array.Exists(calls, c => Sends(c) || (Writes(c) && CallVerbs.StartsWithWord(c.TargetMethod.Name, Adding)))
            && !Array.Exists(calls, c => CallVerbs.StartsWithWord(c.TargetMethod.Name, Taking))
            && !KeyWords.SplitIntoWords(type.Name).Any(OfEachInstance.Contains);
        return isDoneTwice ? finding.WithSeveralInstances("each runs the job") : finding;
    }

    private static bool Sends(IInvocationOperation call) =>
        call.Receiver()?.Unwrapped().Type?.Name switch
        {
            "HttpClient" => call.TargetMethod.Name.StartsWith("Post", StringComparison.Ordinal),
            { } type => call.TargetMethod.Name.StartsWith("Send", StringComparison.Ordinal)
                && KeyWords.SplitIntoWords(type).Any(w => w is "smtp" or "mail" or "email" or "mailer" or "sms"),
            _ => false,
        };

    /// <summary>A timer, or a loop that waits for the clock. By syntax: the time often comes from a library that is not at hand.</summary>
    private static bool Ticks(SyntaxNode type) =>
        type.DescendantNodes()
            .Any(n =>
                (
                    n is BaseObjectCreationExpressionSyntax creation
                    && TreeNames.TypeOf(creation) is { } made
                    && TreeNames.NameOf(made) == "Timer"
                )
                || (
                    n is InvocationExpressionSyntax call
                    && (
                        TreeNames.NameOf(call) == "WaitForNextTickAsync"
                        || call.Expression.ToString().EndsWith("Task.Delay", StringComparison.Ordinal)
                    )
                    && call.Ancestors().Any(a => a is WhileStatementSyntax or DoStatementSyntax or ForStatementSyntax)
                )
            );

    /// <summary>A file is of one machine; what counts is a store that the replicas share.</summary>
    private static bool Writes(IInvocationOperation call) =>
        WriteThrough.Persists(call) && call.TargetMethod.ContainingType?.IsInNamespace("System") != true;

    private static bool TakesOwnership(SyntaxNode code) =>
        code.DescendantTokens()
            .Any(t =>
                t.Text.Length > 3
                && Ownership.Any(w =>
                    t.Text.IndexOf(w, w[0] is >= 'a' ? StringComparison.OrdinalIgnoreCase : StringComparison.Ordinal) >= 0
                )
            );
}
