namespace SpofAnalyzers.Rules;

/// <summary>Reports the volatile stores that library models describe. Each kind of store has its own rule ID.</summary>
internal sealed class VolatileStoreRule(VolatileStoreKind kind, string? dependencyKind, DiagnosticDescriptor descriptor)
    : OperationRule(descriptor)
{
    private const string InProcessState = "inProcessState";

    /// <summary>The model supplies the whole message.</summary>
    private const string MessageFormat = "{0}";

    private static readonly DiagnosticDescriptor TransportRule = CreateDescriptor(
        RuleIds.InMemoryTransport,
        DiagnosticSeverity.Warning,
        "In-memory or learning transport in production code",
        MessageFormat,
        "A message transport that is intended for development is used in production."
    );

    private static readonly DiagnosticDescriptor JobsRule = CreateDescriptor(
        RuleIds.InMemoryJobStore,
        DiagnosticSeverity.Warning,
        "Jobs or schedules are stored in memory",
        MessageFormat,
        "In-memory jobs and triggers are lost on restart and are not shared between replicas. A persistent store keeps them and lets another replica run them."
    );

    private static readonly DiagnosticDescriptor ClusterRule = CreateDescriptor(
        RuleIds.DevelopmentCluster,
        DiagnosticSeverity.Warning,
        "Cluster runs in development mode",
        MessageFormat,
        "Development clustering, in-memory storage, in-memory reminders and a single seed node each make a cluster depend on one process."
    );

    private static readonly DiagnosticDescriptor SagasRule = CreateDescriptor(
        RuleIds.InMemorySaga,
        DiagnosticSeverity.Warning,
        "Saga or outbox state is stored in memory",
        MessageFormat,
        "Sagas and outboxes exist to survive a process failure. They cannot do that if their state is in process memory."
    );

    private static readonly DiagnosticDescriptor LibraryStateRule = CreateDescriptor(
        RuleIds.InMemoryLibraryState,
        DiagnosticSeverity.Info,
        "Library keeps state in process memory",
        MessageFormat,
        "Many libraries keep grants, sessions, subscriptions or workflows in memory unless they are given a store. Replicas do not share this state."
    );

    public static VolatileStoreRule Transport { get; } = new(VolatileStoreKind.Transport, dependencyKind: null, TransportRule);

    public static VolatileStoreRule Jobs { get; } = new(VolatileStoreKind.Jobs, InProcessState, JobsRule);

    public static VolatileStoreRule Cluster { get; } = new(VolatileStoreKind.Cluster, "cluster", ClusterRule);

    public static VolatileStoreRule Sagas { get; } = new(VolatileStoreKind.Sagas, InProcessState, SagasRule);

    public static VolatileStoreRule LibraryState { get; } = new(VolatileStoreKind.State, InProcessState, LibraryStateRule);

    public override RuleTraits Traits { get; } =
        new(RuleSubject.State, RequiredUse.Execution, "state in memory", "use a shared store")
        {
            Content = kind == VolatileStoreKind.Transport ? "the in-memory transport" : null,
        };

    public override IEnumerable<string> GetModeledCalls(LibraryModels models) =>
        models.GetStoreTriggerNames(kind, CodePatternKind.Method);

    public override IEnumerable<string> GetModeledCreations(LibraryModels models) =>
        models.GetStoreTriggerNames(kind, CodePatternKind.Constructor);

    public override IEnumerable<string> GetModeledAssignments(LibraryModels models) =>
        models.GetStoreTriggerNames(kind, CodePatternKind.Property);

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            DevelopmentOnlyCode.IsDevelopmentOnly(operation) || RegistrationConditions.IsGuardedByInMemoryOption(operation.Syntax)
        )
        {
            return null;
        }

        var location = (operation.Syntax as AssignmentExpressionSyntax)?.Right.GetLocation() ?? operation.GetNameLocation();
        var matched = new List<VolatileStore>();
        foreach (var store in context.Options.Models.GetVolatileStores(kind))
        {
            var usage = new VolatileStoreUsage(store, operation.Syntax, context, cancellationToken);
            if (matched.Exists(earlier => TakesPrecedence(earlier, store)) || usage.FindMemberName() is not { } member)
            {
                continue;
            }

            if (usage.IsReported())
            {
                return CreateStoreFinding(store, usage, member, location)?.WithProtection(usage.FindOptionalReplacement());
            }

            matched.Add(store);
        }

        return null;
    }

    /// <summary>The first model of the code decides, such as the user's. That model can have a store for each kind of content.</summary>
    private static bool TakesPrecedence(VolatileStore earlier, VolatileStore later) =>
        earlier.Library != later.Library || earlier.Content == later.Content;

    private RuleFinding? CreateStoreFinding(VolatileStore store, VolatileStoreUsage usage, string member, Location location)
    {
        var caveat = usage.FindCaveat();
        if (usage.FindUncertainty() is { } uncertainty)
        {
            // A store that is both uncertain and of limited harm is not worth a note.
            return caveat is null
                ? Create($"'{member}' may keep {store.Content} in process memory.\n{store.Fix}").WithHostCaveat(uncertainty)
                : null;
        }

        var message = store.Message?.Replace("{member}", member)
            ?? $"'{member}' keeps {store.Content} in process memory.\nThis state is not shared, and restarts lose it.\n{store.Fix}";
        var finding = Create(message) with { Caveat = caveat };
        if (store.IsInstanceId)
        {
            finding = finding.WithProperty(FindingKeys.IsInstanceId, "true").WithProperty(FindingKeys.LostContent, store.Content);
        }

        return store.WithReplicas is { } impact
            ? finding.WithMultiReplicaImpact(impact).WithProperty(FindingKeys.LostContent, store.Content)
            : finding;

        RuleFinding Create(string text)
        {
            var created = CreateFinding(location, store.Fix, text)
                .WithProperty(FindingKeys.RunsJobs, kind == VolatileStoreKind.Jobs ? "true" : null);
            return dependencyKind is null ? created : created.WithProperty(FindingKeys.DependencyKind, dependencyKind);
        }
    }
}
