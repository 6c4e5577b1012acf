namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF4006: Reports a scheduler that keeps its jobs in memory. It loses pending jobs on every restart, and each replica runs
/// every job.
/// </summary>
internal sealed class Spof4006() : OperationRule(Rule)
{
    private const string HangfireFix =
        "Use persistent Hangfire storage. Choose SQL Server (package Hangfire.SqlServer), PostgreSQL (package Hangfire.PostgreSql) or Redis.";
    private const string CoravelFix =
        "Make each job take a lock in a shared store. 'PreventOverlapping' works only within one process.";
    private const string QuartzFix = "Call 'UsePersistentStore' with 'UseClustering'.";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF4006",
        DiagnosticSeverity.Warning,
        "Jobs or schedules are stored in memory",
        "{0} keeps its jobs in process memory ('{1}'). {2}.",
        "In-memory jobs and triggers are lost on restart and are not shared between replicas. A persistent store keeps them and lets another replica run them."
    );

    /// <summary>The words that identify a job that only refreshes cached data, for which a missed run is harmless.</summary>
    private static readonly string[] Refreshing = ["Cache", "Refresh", "Warmup", "WarmUp", "Reload"];

    public override IReadOnlyList<string> Calls =>
        ["UseInMemoryStorage", "UseMemoryStorage", "UseInMemoryStore", "AddQuartz", "UseScheduler"];

    public override IReadOnlyList<string> Creations => ["InMemoryStorage", "MemoryStorage"];

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        var finding = operation switch
        {
            IObjectCreationOperation creation when creation.Type.IsInNamespace("Hangfire") => Hangfire(
                creation,
                creation.Type!.Name,
                context,
                cancellationToken
            ),
            IInvocationOperation { TargetMethod: { Name: "AddQuartz", ContainingType: var type } } call
                when type.IsInNamespace("Quartz") || IsForServices(call) => Quartz(call, context, cancellationToken),
            IInvocationOperation { TargetMethod: { Name: "UseInMemoryStore", ContainingType: var type } } call
                when type.IsInNamespace("Quartz") => Store(call, context, cancellationToken),
            IInvocationOperation
            {
                TargetMethod: { Name: "UseInMemoryStorage" or "UseMemoryStorage", ContainingType: var type }
            } call when type.IsInNamespace("Hangfire") => Hangfire(call, call.TargetMethod.Name, context, cancellationToken),
            IInvocationOperation { TargetMethod: { Name: "UseScheduler", ContainingType: var type } } call
                when type.IsInNamespace("Coravel") && !RefreshesOnly(context, cancellationToken) => FindingAt(
                call,
                CoravelFix,
                "Coravel",
                "UseScheduler",
                "Runs are missed during downtime, and every replica runs every schedule. Take a lock in a shared store"
            ) with
            {
                Severity = DiagnosticSeverity.Info,
            },
            _ => null,
        };
        return finding is null || DevelopmentOnly.Covers(operation) || RegistrationBranch.AsksForMemory(operation.Syntax)
            ? null
            : finding;
    }

    /// <summary>Reports in-memory Hangfire storage, unless a condition chooses between it and another storage.</summary>
    private RuleFinding? Hangfire(IOperation at, string marker, FactContext context, CancellationToken cancellationToken)
    {
        if (RegistrationBranch.IsConditional(at.Syntax) && CallSearch.AnyName(IsOtherStorage, context, cancellationToken))
        {
            return null;
        }

        return FindingAt(
            at,
            HangfireFix,
            "Hangfire",
            marker,
            "Enqueued and scheduled jobs are lost on restart. Use persistent storage (for example, package Hangfire.SqlServer)"
        ) with
        {
            Severity = OnlyRecurs(context, cancellationToken) ? DiagnosticSeverity.Info : DiagnosticSeverity.Warning,
        };
    }

    /// <summary>
    /// Returns true if the project uses only recurring jobs. They are registered again at every start, so only runs that were due
    /// during the downtime are lost.
    /// </summary>
    private static bool OnlyRecurs(FactContext context, CancellationToken cancellationToken) =>
        CallSearch.Mentions(context, cancellationToken, "RecurringJob", "IRecurringJobManager")
        && !CallSearch.Mentions(
            context,
            cancellationToken,
            "BackgroundJob",
            "IBackgroundJobClient",
            "IBackgroundJobClientV2",
            "Enqueue",
            "Schedule"
        );

    private RuleFinding? Store(IInvocationOperation call, FactContext context, CancellationToken cancellationToken) =>
        RegistrationBranch.IsConditional(call.Syntax) && CallSearch.Mentions(context, cancellationToken, "UsePersistentStore")
            ? null
            : FindingAt(
                call,
                QuartzFix,
                "Quartz",
                "UseInMemoryStore",
                "Scheduled jobs are lost on restart, and every replica fires every trigger. Call UsePersistentStore with UseClustering"
            );

    /// <summary>
    /// Reports <c>AddQuartz</c> if neither code nor configuration selects a job store. The default is in memory.
    /// </summary>
    private RuleFinding? Quartz(IInvocationOperation call, FactContext context, CancellationToken cancellationToken) =>
        call.Arguments.Argument("properties") is not null
        || CallSearch.Mentions(
            context,
            cancellationToken,
            "UsePersistentStore",
            "UseInMemoryStore",
            "SetProperty",
            "JobStoreTX",
            "JobStoreType"
        )
        || CallSearch.Says("jobStore", context, cancellationToken)
        || context.Configuration.HasKey(k => k.IndexOf("jobStore", StringComparison.OrdinalIgnoreCase) >= 0)
        || HostSetup
            .SetupInCompilation(context)
            .MayConfigureElsewhere(["Quartz"], ["UsePersistentStore", "QuartzOptions"], cancellationToken)
        || RefreshesOnly(context, cancellationToken)
            ? null
            : FindingAt(
                call,
                QuartzFix,
                "Quartz",
                "AddQuartz",
                "Scheduled jobs are lost on restart, and every replica fires every trigger. Call UsePersistentStore with UseClustering"
            ) with
            {
                Severity = DiagnosticSeverity.Info,
            };

    private RuleFinding FindingAt(IOperation at, string fix, string product, string marker, string loss) =>
        Finding(at.NameLocation(), fix, product, marker, loss)
            .With("dependencyKind", "inProcessState")
            .WithSeveralInstances("each runs every recurring job");

    private static bool IsOtherStorage(string name) =>
        name.StartsWith("Use", StringComparison.Ordinal)
        && name.EndsWith("Storage", StringComparison.Ordinal)
        && name is not ("UseInMemoryStorage" or "UseMemoryStorage");

    private static bool IsForServices(IInvocationOperation call) =>
        call.TargetMethod.ContainingAssembly?.Name.StartsWith("Quartz", StringComparison.Ordinal) == true;

    /// <summary>Returns true if there is at least one job and the name of every job indicates a cache refresh.</summary>
    private static bool RefreshesOnly(FactContext context, CancellationToken cancellationToken)
    {
        var jobs = new[] { "AddJob", "ScheduleJob", "Schedule" }
            .SelectMany(name => CallSearch.CallsByName(name, context, cancellationToken))
            .SelectMany(c => c.TargetMethod.TypeArguments)
            .Select(t => t.Name)
            .ToArray();
        return jobs.Length > 0 && jobs.All(j => Refreshing.Any(w => j.IndexOf(w, StringComparison.Ordinal) >= 0));
    }
}
