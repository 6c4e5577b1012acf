using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF4009: Reports a periodic hosted service that writes to a shared store or sends messages without a lock. Every replica runs
/// the service, so the application is either limited to one replica or repeats the work.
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

    /// <summary>The words in identifiers and SQL that indicate a lock, a lease or leader election.</summary>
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

        // Repeating a cleanup or a refresh is harmless, and instances that consume a queue share its work.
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

    /// <summary>
    /// Returns true if the type creates a timer or has a loop with a delay. The check is syntactic, because the interval often
    /// comes from a library that is not available.
    /// </summary>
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

    /// <summary>Returns true if the call writes to a store that replicas share. Local files do not count.</summary>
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
