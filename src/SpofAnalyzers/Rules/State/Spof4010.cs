namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF4010: Reports a lock that works on only one machine. Replicas on different machines can hold it at the same time, so the
/// service cannot safely run more than one instance.
/// </summary>
internal sealed class Spof4010() : OperationRule(Rule)
{
    public const string Fix =
        "Use a distributed lock. Take it in the database ('sp_getapplock', 'pg_advisory_lock'), in Redis, or as a lease.";

    public static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF4010",
        DiagnosticSeverity.Info,
        "Lock works on one machine only",
        "{0} works on one machine only. Two replicas can run the guarded code at the same time. Use a distributed lock.",
        "Named mutexes, lock files and static flags are local to one machine or process. Replicas need a lock in a shared store."
    );

    private static readonly string[] SharedProviders =
    [
        "PostgresDistributedSynchronizationProvider",
        "RedisDistributedSynchronizationProvider",
        "SqlDistributedSynchronizationProvider",
        "AzureBlobLeaseDistributedSynchronizationProvider",
        "MySqlDistributedSynchronizationProvider",
        "OracleDistributedSynchronizationProvider",
        "ZooKeeperDistributedSynchronizationProvider",
        "MongoDistributedSynchronizationProvider",
    ];

    public override IReadOnlyList<string> Creations =>
        [
            "Mutex",
            "Semaphore",
            "EventWaitHandle",
            "FileStream",
            "WaitHandleDistributedSynchronizationProvider",
            "FileDistributedSynchronizationProvider",
            "FileDistributedLock",
            "WaitHandleDistributedSemaphore",
            "EventWaitHandleDistributedLock",
        ];

    public override IReadOnlyList<string> Calls => ["Open"];

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        var subject = operation switch
        {
            IObjectCreationOperation creation when creation.Type.IsInNamespace("Medallion") => RegistrationBranch.IsConditional(
                creation.Syntax
            ) && CallSearch.Mentions(context, cancellationToken, SharedProviders)
                ? null
                : "'" + creation.Type!.Name + "'",
            IObjectCreationOperation { Type: { Name: "Mutex" or "Semaphore" or "EventWaitHandle" } type } creation
                when type.IsInNamespace("System") => Spof4010Locks.Named(creation, context, cancellationToken),
            IObjectCreationOperation creation when context.Is(creation.Type, "System.IO.FileStream") => Spof4010Locks.File(
                creation.Arguments,
                context,
                cancellationToken
            ),
            IInvocationOperation { TargetMethod.ContainingType: var type } call when context.Is(type, "System.IO.File") =>
                Spof4010Locks.File(call.Arguments, context, cancellationToken),
            _ => null,
        };
        return subject is null || DevelopmentOnly.Covers(operation)
            ? null
            : Finding(operation.NameLocation(), Fix, subject).With("dependencyKind", "lock");
    }
}
