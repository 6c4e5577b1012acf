namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF4006: Reports a scheduler that keeps its jobs in memory. It loses pending jobs on every restart, and each replica runs
/// every job.
/// </summary>
internal sealed class InMemoryJobStoreRule() : OperationRule(Rule)
{
    private const string HangfireFixText =
        "Use persistent Hangfire storage. Choose SQL Server (package Hangfire.SqlServer), PostgreSQL (package Hangfire.PostgreSql) or Redis.";
    private const string CoravelFixText =
        "Make each job take a lock in a shared store. 'PreventOverlapping' works only within one process.";
    private const string QuartzFixText = "Call 'UsePersistentStore' with 'UseClustering'.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.InMemoryJobStore,
        DiagnosticSeverity.Warning,
        "Jobs or schedules are stored in memory",
        "{0} keeps its jobs in process memory ('{1}'). {2}.",
        "In-memory jobs and triggers are lost on restart and are not shared between replicas. A persistent store keeps them and lets another replica run them."
    );

    public override IReadOnlyList<string> CalledMethodNames =>
        ["UseInMemoryStorage", "UseMemoryStorage", "UseInMemoryStore", "AddQuartz", "UseScheduler"];

    public override IReadOnlyList<string> CreatedTypeNames => ["InMemoryStorage", "MemoryStorage"];

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        var finding = operation switch
        {
            IObjectCreationOperation creation when creation.Type.IsInNamespace("Hangfire") => AnalyzeHangfireMemoryStorage(
                creation,
                creation.Type!.Name,
                context,
                cancellationToken
            ),
            IInvocationOperation call => AnalyzeSchedulerCall(call, context, cancellationToken),
            _ => null,
        };
        if (finding is null || DevelopmentOnlyCode.IsDevelopmentOnly(operation))
        {
            return null;
        }

        return RegistrationConditions.IsGuardedByInMemoryOption(operation.Syntax) ? null : finding;
    }

    private RuleFinding? AnalyzeSchedulerCall(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        var type = call.TargetMethod.ContainingType;
        switch (call.TargetMethod.Name)
        {
            case "AddQuartz" when type.IsInNamespace("Quartz") || IsDeclaredInQuartzAssembly(call):
                return AnalyzeQuartzDefaultStore(call, context, cancellationToken);
            case "UseInMemoryStore" when type.IsInNamespace("Quartz"):
                return AnalyzeQuartzInMemoryStore(call, context, cancellationToken);
            case "UseInMemoryStorage" or "UseMemoryStorage" when type.IsInNamespace("Hangfire"):
                return AnalyzeHangfireMemoryStorage(call, call.TargetMethod.Name, context, cancellationToken);
            case "UseScheduler" when type.IsInNamespace("Coravel"):
                return AnalyzeCoravelScheduler(call, context, cancellationToken);
            default:
                return null;
        }
    }

    private RuleFinding? AnalyzeCoravelScheduler(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var finding = CreateSchedulerFinding(
            call,
            CoravelFixText,
            "Coravel",
            "UseScheduler",
            "Runs are missed during downtime, and every replica runs every schedule. Take a lock in a shared store"
        );
        return finding with { Caveat = "the code may create the schedule again at startup" };
    }

    /// <summary>Reports in-memory Hangfire storage, unless a condition chooses between it and another storage.</summary>
    private RuleFinding? AnalyzeHangfireMemoryStorage(
        IOperation operation,
        string apiName,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            RegistrationConditions.IsConditional(operation.Syntax)
            && CallSearch.HasCallWithName(IsPersistentStorageMethodName, context, cancellationToken)
        )
        {
            return null;
        }

        return CreateSchedulerFinding(
            operation,
            HangfireFixText,
            "Hangfire",
            apiName,
            "Enqueued and scheduled jobs are lost on restart. Use persistent storage (for example, package Hangfire.SqlServer)"
        ) with
        {
            Caveat = HasOnlyRecurringJobs(context, cancellationToken)
                ? "all jobs are recurring, and are added again at startup"
                : null,
        };
    }

    /// <summary>
    /// Returns true if the project uses only recurring jobs. They are registered again at every start, so only runs that were due
    /// during the downtime are lost.
    /// </summary>
    private static bool HasOnlyRecurringJobs(FactContext context, CancellationToken cancellationToken) =>
        CallSearch.ContainsAnyIdentifier(context, cancellationToken, "RecurringJob", "IRecurringJobManager")
        && !CallSearch.ContainsAnyIdentifier(
            context,
            cancellationToken,
            "BackgroundJob",
            "IBackgroundJobClient",
            "IBackgroundJobClientV2",
            "Enqueue",
            "Schedule"
        );

    private RuleFinding? AnalyzeQuartzInMemoryStore(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var isAlternativeToPersistentStore =
            RegistrationConditions.IsConditional(call.Syntax)
            && CallSearch.ContainsAnyIdentifier(context, cancellationToken, "UsePersistentStore");
        if (isAlternativeToPersistentStore)
        {
            return null;
        }

        return CreateSchedulerFinding(
            call,
            QuartzFixText,
            product: "Quartz",
            apiName: "UseInMemoryStore",
            "Scheduled jobs are lost on restart, and every replica fires every trigger. Call UsePersistentStore with UseClustering"
        );
    }

    /// <summary>
    /// Reports <c>AddQuartz</c> if neither code nor configuration selects a job store. The default is in memory.
    /// </summary>
    private RuleFinding? AnalyzeQuartzDefaultStore(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (call.Arguments.FindArgument("properties") is not null || MaySelectQuartzJobStore(context, cancellationToken))
        {
            return null;
        }

        var finding = CreateSchedulerFinding(
            call,
            QuartzFixText,
            "Quartz",
            "AddQuartz",
            "Scheduled jobs are lost on restart, and every replica fires every trigger. Call UsePersistentStore with UseClustering"
        );
        return finding with { Caveat = "the code may create the schedule again at startup" };
    }

    private static bool MaySelectQuartzJobStore(FactContext context, CancellationToken cancellationToken)
    {
        var usesJobStoreApi = CallSearch.ContainsAnyIdentifier(
            context,
            cancellationToken,
            "UsePersistentStore",
            "UseInMemoryStore",
            "SetProperty",
            "JobStoreTX",
            "JobStoreType"
        );
        if (usesJobStoreApi || CallSearch.ContainsWord("jobStore", context, cancellationToken))
        {
            return true;
        }

        if (context.Configuration.HasKey(k => k.IndexOf("jobStore", StringComparison.OrdinalIgnoreCase) >= 0))
        {
            return true;
        }

        return HostSetupMethods
            .Get(context)
            .MayConfigureElsewhere(["Quartz"], ["UsePersistentStore", "QuartzOptions"], cancellationToken);
    }

    private RuleFinding CreateSchedulerFinding(
        IOperation operation,
        string fix,
        string product,
        string apiName,
        string consequence
    ) =>
        CreateFinding(operation.GetNameLocation(), fix, product, apiName, consequence)
            .WithProperty("dependencyKind", "inProcessState")
            .WithMultiReplicaImpact("each runs every recurring job");

    private static bool IsPersistentStorageMethodName(string name) =>
        name.StartsWith("Use", StringComparison.Ordinal)
        && name.EndsWith("Storage", StringComparison.Ordinal)
        && name is not ("UseInMemoryStorage" or "UseMemoryStorage");

    private static bool IsDeclaredInQuartzAssembly(IInvocationOperation call) =>
        call.TargetMethod.ContainingAssembly?.Name.StartsWith("Quartz", StringComparison.Ordinal) == true;
}
