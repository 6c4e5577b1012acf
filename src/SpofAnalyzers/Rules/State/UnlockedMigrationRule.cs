namespace SpofAnalyzers.Rules;

/// <summary>SPOF4013: Reports a migration or seeding that each instance runs at startup without a lock.</summary>
internal sealed class UnlockedMigrationRule() : OperationRule(Rule)
{
    private const string FixText = "Hold a database lock while migrating and seeding, or move this work to a deployment job.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.UnlockedMigration,
        DiagnosticSeverity.Info,
        "Migration at startup takes no lock",
        "'{0}' {1} the database at startup without a lock.\nInstances that start together repeat the work or fail.\nHold a database lock.",
        "Instances that start together each find the same pending migration or missing row. They apply it twice, or one of them fails.",
        isEnabledByDefault: false
    );

    public override RuleTraits Traits { get; } =
        new(RuleSubject.Migration, RequiredUse.Execution) { Content = "the database setup" };

    public override IReadOnlyList<string> CalledMethodNames =>
        [.. DatabaseMigrations.Methods, .. DatabaseMigrations.SeedingMethods];

    public override bool IsEnabledForMultipleReplicas => true;

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        var isMigration = DatabaseMigrations.IsMigration(operation);
        if (!isMigration && !DatabaseMigrations.IsSeeding(operation))
        {
            return null;
        }

        if (
            !MayRunAtStartup(operation, isMigration, context, cancellationToken)
            || Callers.Get(context).IsReachedOnlyInDevelopment(operation, cancellationToken)
            || MigrationPrograms.IsMigrationProgram(context, cancellationToken)
            || new DistributedLocks(context, cancellationToken).IsHeldAt(operation)
        )
        {
            return null;
        }

        var name = SyntaxNameIndex.GetSimpleName((InvocationExpressionSyntax)operation.Syntax)!;
        var finding = CreateFinding(operation.GetNameLocation(), FixText, name, isMigration ? "migrates" : "seeds")
            .WithProperty(FindingKeys.DependencyKind, "lock");
        return name == DatabaseMigrations.DbUpMethod && !RegistrationConditions.IsConditional(operation.Syntax)
            ? finding.WithMultiReplicaImpact("each can apply the same script")
            : finding
                .WithMultiReplicaImpact("one can fail or repeat the work")
                .WithProperty(FindingKeys.IsMinorWithReplicas, "true");
    }

    private static bool MayRunAtStartup(
        IOperation operation,
        bool isMigration,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var sites = Callers.Get(context).SearchOnlyCallers(operation, cancellationToken).GetNodes();
        var runsAtStartup = CodePhase.GetPhase(operation, context, cancellationToken) switch
        {
            UsePhase.Startup => true,
            UsePhase.Background => isMigration || (sites.Any(IsInOneTimeService) && !sites.Any(IsInWorkLoop)),
            _ => isMigration && !CodePhase.RunsWhileServing(operation, context),
        };
        return runsAtStartup && !sites.Any(IsInSeparateCommand);
    }

    private static bool IsInOneTimeService(IOperation site) =>
        site.GetEnclosingSymbol() is IMethodSymbol { Name: "ExecuteAsync", IsOverride: true } method
        && CodePhase.IsHostedService(method.ContainingType)
        && !site.IsInLoop();

    /// <summary>Returns true in a loop that waits for work. A loop over the rows to seed is none.</summary>
    private static bool IsInWorkLoop(IOperation site) =>
        site.GetAncestors().Any(outer => outer is IWhileLoopOperation or IForEachLoopOperation { IsAsynchronous: true });

    /// <summary>Returns true in a branch of <c>Main</c> that exits instead of running the host, as for a <c>--migrate</c> argument.</summary>
    private static bool IsInSeparateCommand(IOperation site) =>
        site.GetEnclosingSymbol()?.Name is "Main" or "<Main>$"
        && site.GetAncestors()
            .OfType<IBlockOperation>()
            .Any(block =>
                block is { Parent: IConditionalOperation, Operations: [.., IReturnOperation] }
                && !block.Descendants().Any(MigrationPrograms.RunsHost)
            );
}
