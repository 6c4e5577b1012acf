namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF4006: a scheduler that keeps its jobs in memory forgets on every restart what it was asked to do later, and two replicas of it do
/// everything twice.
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

    /// <summary>Words in the name of a job that only brings a copy up to date: what it misses, the next start makes good.</summary>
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

    /// <summary>An arm of a choice between stores is an option, no decision.</summary>
    private RuleFinding? Hangfire(IOperation at, string marker, FactContext context, CancellationToken cancellationToken) =>
        RegistrationBranch.IsConditional(at.Syntax) && CallSearch.AnyName(IsOtherStorage, context, cancellationToken)
            ? null
            : FindingAt(
                at,
                HangfireFix,
                "Hangfire",
                marker,
                "Enqueued and scheduled jobs are lost on restart. Use persistent storage (for example, package Hangfire.SqlServer)"
            ) with
            {
                Severity = OnlyRecurs(context, cancellationToken) ? DiagnosticSeverity.Info : DiagnosticSeverity.Warning,
            };

    /// <summary>Every start declares the recurring jobs anew: what can be lost is a run that was due in between.</summary>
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

    /// <summary>Without a word about a store, Quartz takes the one in memory; properties and configuration may name another.</summary>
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

    /// <summary>True when all jobs that are declared have such a name, and there is one.</summary>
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
