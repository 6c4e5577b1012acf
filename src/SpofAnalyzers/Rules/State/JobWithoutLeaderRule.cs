using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF4009: Reports a periodic hosted service that writes to a shared store or sends messages without a lock. Every replica runs
/// the service, so the application is either limited to one replica or repeats the work.
/// </summary>
internal sealed class JobWithoutLeaderRule() : TypeRule(Rule)
{
    private const string FixText =
        "Claim each period in a shared store, or use a Quartz cluster or Hangfire. A lock in each tick prevents only overlap, not repetition.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.JobWithoutLeader,
        DiagnosticSeverity.Info,
        "Periodic job has no leader election",
        "'{0}' {2} ('{1}') periodically on every instance.\nEvery replica repeats the work.\nClaim each period in a shared store.",
        "Every replica runs every hosted service. Without leader election, a periodic job runs once per replica, or the service is limited to one replica.",
        isEnabledByDefault: false
    );

    /// <summary>The words in identifiers and SQL that indicate a lock, a lease or leader election.</summary>
    private static readonly string[] LockOrLeaseWords =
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

    private static readonly string[] InsertVerbs =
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
    private static readonly string[] ConsumeVerbs =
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
    public override RuleTraits Traits { get; } = new(RuleSubject.Timer, RequiredUse.Execution);

    public override IReadOnlyList<string> BaseTypeNames => ["BackgroundService", "IHostedService"];

    public override bool IsEnabledForMultipleReplicas => true;

    public override RuleFinding? AnalyzeType(INamedTypeSymbol type, FactContext context, CancellationToken cancellationToken)
    {
        if (
            type.IsAbstract
            || !type.DeclaringSyntaxReferences.Any(r => RunsPeriodically(CodeAccessLog.ReadSyntax(r, cancellationToken)))
        )
        {
            return null;
        }

        var bodies = SourceOperations.Get(context);
        var declaredBodies = type.GetMembers()
            .OfType<IMethodSymbol>()
            .Select(m => bodies.GetMethodBody(m, cancellationToken))
            .OfType<IOperation>()
            .ToArray();

        var released = declaredBodies.SelectMany(FindReleasedHandles).ToList();
        var search = Callees.Get(context).Search(declaredBodies, GetCalls, cancellationToken);
        var reachableBodies = search.GetNodes().ToArray();
        var calls = reachableBodies.SelectMany(b => b.Descendants()).OfType<IInvocationOperation>().ToArray();
        var write = Array.Find(calls, SendsMessage) ?? Array.Find(calls, WritesToSharedStore);
        if (write is null || search.IsCutShort)
        {
            return null;
        }

        var mayTakeLock =
            reachableBodies.Any(b => MentionsLockOrLease(b.Syntax, released))
            || type.DeclaringSyntaxReferences.Any(r =>
                MentionsLockOrLease(CodeAccessLog.ReadSyntax(r, cancellationToken), released)
            );
        var operations = reachableBodies.SelectMany(body => body.Descendants()).ToList();
        var claimsRow =
            operations.Exists(operation => operation.ConstantValue.Value is string sql && StoreReads.IsConditionalInsert(sql))
            && Array.Exists(calls, IsRowCountUsed);
        var onlyPreventsOverlap = operations.Exists(IsLockOfOneTick) && !operations.Exists(StoreReads.IsRead);
        if (claimsRow || (mayTakeLock && !onlyPreventsOverlap))
        {
            return null;
        }

        var location = type.Locations.FirstOrDefault(l => l.IsInSource) ?? Location.None;
        var effect = SendsMessage(write) ? "sends messages" : "writes to a shared store";
        var finding = CreateFinding(location, FixText, type.Name, write.TargetMethod.Name, effect)
            .WithAdditionalLocations(write.GetNameLocation())
            .WithProperty(FindingKeys.DependencyKind, "lock");
        return DuplicatesWork(calls) ? finding.WithMultiReplicaImpact("each runs the job") : finding;

        IEnumerable<IInvocationOperation> GetCalls(IOperation body) =>
            Callees.GetCalls(body).Where(call => !released.Exists(statement => statement.Contains(call.Syntax)));
    }

    /// <summary>Returns the statements that take and release a handle before the loop starts, as for the lock of a migration.</summary>
    private static IEnumerable<SyntaxNode> FindReleasedHandles(IOperation body) =>
        from call in body.Descendants().OfType<IInvocationOperation>()
        where call.TargetMethod.Name is "Dispose" or "DisposeAsync" && !call.IsInLoop()
        where body.Syntax.DescendantNodes().Any(node => node.SpanStart > call.Syntax.SpanStart && IsDelayInLoop(node))
        from variable in body.Descendants().OfType<IVariableDeclaratorOperation>()
        where DistributedLocks.IsDisposalOf(variable.Symbol, call)
        from statement in new[] { variable.Syntax, (call.Parent as IConditionalAccessOperation)?.Syntax ?? call.Syntax }
        select statement;

    /// <summary>Returns true for a lock that is released before the next tick. Two instances then ran 20 times in 10 periods.</summary>
    private static bool IsLockOfOneTick(IOperation operation) =>
        DistributedLocks.IsLibraryLock(operation)
        && operation.IsInLoop()
        && operation.GetAncestors().FirstOrDefault(outer => outer is IUsingOperation or IUsingDeclarationOperation)
            is { } declaration
        && !RunsPeriodically((declaration as IUsingOperation ?? declaration.Parent!).Syntax);

    private static bool IsRowCountUsed(IInvocationOperation call) =>
        call.TargetMethod.Name.StartsWith("Execute", StringComparison.Ordinal)
        && (call.Parent as IAwaitOperation ?? (IOperation)call).Parent is not IExpressionStatementOperation;

    private static bool DuplicatesWork(IInvocationOperation[] calls)
    {
        // Repeating a cleanup or a refresh is harmless.
        if (!Array.Exists(calls, c => SendsMessage(c) || InsertsIntoSharedStore(c) || DatabaseMigrations.IsSeeding(c)))
        {
            return false;
        }

        // Instances that consume a queue share its work.
        return !Array.Exists(calls, c => MethodNameVerbs.StartsWithWord(c.TargetMethod.Name, ConsumeVerbs));
    }

    private static bool InsertsIntoSharedStore(IInvocationOperation call) =>
        WritesToSharedStore(call) && MethodNameVerbs.StartsWithWord(call.TargetMethod.Name, InsertVerbs);

    private static bool SendsMessage(IInvocationOperation call) =>
        call.GetReceiver()?.UnwrapConversions().Type?.Name switch
        {
            "HttpClient" => call.TargetMethod.Name.StartsWith("Post", StringComparison.Ordinal),
            { } type => call.TargetMethod.Name.StartsWith("Send", StringComparison.Ordinal)
                && NameTokenizer.SplitIntoWords(type).Any(w => w is "smtp" or "mail" or "email" or "mailer" or "sms"),
            _ => false,
        };

    /// <summary>
    /// Returns true if the type creates a timer or has a loop with a delay. The check is syntactic, because the interval often
    /// comes from a library that is not available.
    /// </summary>
    private static bool RunsPeriodically(SyntaxNode type) =>
        type.DescendantNodes().Any(node => IsTimerCreation(node) || IsDelayInLoop(node));

    private static bool IsTimerCreation(SyntaxNode node) =>
        node is BaseObjectCreationExpressionSyntax creation
        && SyntaxNameIndex.GetCreatedTypeSyntax(creation) is { } createdType
        && SyntaxNameIndex.GetSimpleName(createdType) == "Timer";

    private static bool IsDelayInLoop(SyntaxNode node)
    {
        if (node is not InvocationExpressionSyntax call)
        {
            return false;
        }

        var isDelay =
            SyntaxNameIndex.GetSimpleName(call) == "WaitForNextTickAsync"
            || call.Expression.ToString().EndsWith("Task.Delay", StringComparison.Ordinal);
        return isDelay && call.Ancestors().Any(a => a is WhileStatementSyntax or DoStatementSyntax or ForStatementSyntax);
    }

    /// <summary>Returns true if the call writes to a store that replicas share. Local files do not count.</summary>
    private static bool WritesToSharedStore(IInvocationOperation call) =>
        StoreWrites.IsPersistenceCall(call) && call.TargetMethod.ContainingType?.IsInNamespace("System") != true;

    private static bool MentionsLockOrLease(SyntaxNode code, List<SyntaxNode> ignored) =>
        code.DescendantTokens(node => !ignored.Contains(node))
            .Any(token => token.Text.Length > 3 && LockOrLeaseWords.Any(word => ContainsLockWord(token.Text, word)));

    /// <summary>
    /// Matches a capitalized word case-sensitively, so that "Lock" does not match "Block". Matches lowercase SQL names in any case.
    /// </summary>
    private static bool ContainsLockWord(string text, string word)
    {
        var comparison = word[0] is >= 'a' ? StringComparison.OrdinalIgnoreCase : StringComparison.Ordinal;
        return text.IndexOf(word, comparison) >= 0;
    }
}
