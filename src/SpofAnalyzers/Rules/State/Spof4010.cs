namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF4010: Reports a lock that works on only one machine. Replicas on different machines can hold it at the same time, so the
/// service cannot safely run more than one instance.
/// </summary>
internal sealed class Spof4010() : OperationRule(Rule)
{
    public const string FixText =
        "Use a distributed lock. Take it in the database ('sp_getapplock', 'pg_advisory_lock'), in Redis, or as a lease.";

    public static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        "SPOF4010",
        DiagnosticSeverity.Info,
        "Lock works on one machine only",
        "{0} works on one machine only. Two replicas can run the guarded code at the same time. Use a distributed lock.",
        "Named mutexes, lock files and static flags are local to one machine or process. Replicas need a lock in a shared store."
    );

    private static readonly string[] DistributedLockProviderTypeNames =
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

    public override IReadOnlyList<string> CreatedTypeNames =>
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

    public override IReadOnlyList<string> CalledMethodNames => ["Open"];

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        var subject = operation switch
        {
            IObjectCreationOperation creation when creation.Type.IsInNamespace("Medallion") => DescribeMedallionLock(
                creation,
                context,
                cancellationToken
            ),
            IObjectCreationOperation { Type: { Name: "Mutex" or "Semaphore" or "EventWaitHandle" } type } creation
                when type.IsInNamespace("System") => MachineLocalLocks.DescribeNamedPrimitive(
                creation,
                context,
                cancellationToken
            ),
            IObjectCreationOperation creation when context.IsType(creation.Type, "System.IO.FileStream") =>
                MachineLocalLocks.DescribeLockFile(creation.Arguments, context, cancellationToken),
            IInvocationOperation { TargetMethod.ContainingType: var type } call when context.IsType(type, "System.IO.File") =>
                MachineLocalLocks.DescribeLockFile(call.Arguments, context, cancellationToken),
            _ => null,
        };
        return subject is null || DevelopmentOnlyCode.IsDevelopmentOnly(operation)
            ? null
            : CreateFinding(operation.GetNameLocation(), FixText, subject).WithProperty("dependencyKind", "lock");
    }

    /// <summary>
    /// Describes a machine-local lock of the DistributedLock library (namespace <c>Medallion</c>). Returns null if it is created
    /// under a condition and the project also uses a provider that works across machines.
    /// </summary>
    private static string? DescribeMedallionLock(
        IObjectCreationOperation creation,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var hasDistributedAlternative =
            RegistrationConditions.IsConditional(creation.Syntax)
            && CallSearch.ContainsAnyIdentifier(context, cancellationToken, DistributedLockProviderTypeNames);
        return hasDistributedAlternative ? null : "'" + creation.Type!.Name + "'";
    }
}
