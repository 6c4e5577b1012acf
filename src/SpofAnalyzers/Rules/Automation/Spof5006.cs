namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF5006: Reports a database migration that every replica runs at startup. A failed migration or an unavailable database keeps
/// all replicas from starting, and old replicas run against the new schema. The rule is off by default, because this is
/// reasonable for a single replica.
/// </summary>
internal sealed class Spof5006() : OperationRule(Rule)
{
    private const string Fix =
        "Migrate once per deployment. Use a job, an init container or a migration bundle that runs before the new version starts.";

    private static readonly string[] DatabaseStatusMethods =
    [
        "GetPendingMigrations",
        "GetPendingMigrationsAsync",
        "IsRelational",
        "IsNpgsql",
        "IsSqlServer",
        "CanConnect",
        "CanConnectAsync",
    ];

    private static readonly string[] EndpointMappingMethods =
    [
        "MapGet",
        "MapPost",
        "MapControllers",
        "MapControllerRoute",
        "MapDefaultControllerRoute",
        "MapGrpcService",
        "MapHub",
        "MapRazorPages",
        "MapRazorComponents",
        "MapGroup",
    ];

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        "SPOF5006",
        DiagnosticSeverity.Info,
        "Every replica migrates the database at startup",
        "'{0}' runs at startup in every replica. No replica starts if the database is unavailable or the migration fails. Migrate once per deployment, in a job or init container.",
        "If every replica migrates the schema at startup, none can start unless the database is available and the migration succeeds.",
        isEnabledByDefault: false
    );

    public override IReadOnlyList<string> CalledMethodNames => ["Migrate", "MigrateAsync", "EnsureCreated", "EnsureCreatedAsync"];

    public override IReadOnlyList<string> TriggerAssemblies => ["Microsoft.EntityFrameworkCore"];

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation is not IInvocationOperation call
            || call.TargetMethod.ContainingType.Name is not ("RelationalDatabaseFacadeExtensions" or "DatabaseFacade")
        )
        {
            return null;
        }

        var alwaysRunsAtStartup =
            CodePhase.GetPhase(call, context, cancellationToken) == UsePhase.Startup
            && !MayBeBehindFeatureSwitch(call)
            && !DevelopmentOnlyCode.IsDevelopmentOnly(call);
        return alwaysRunsAtStartup && ServesRequests(context, cancellationToken)
            ? CreateFinding(call.GetNameLocation(), Fix, call.TargetMethod.Name)
            : null;
    }

    /// <summary>
    /// Returns true if a condition may restrict the call to one of several processes. A condition that only queries the database
    /// or tests for Development does not count.
    /// </summary>
    private static bool MayBeBehindFeatureSwitch(IOperation call)
    {
        for (IOperation? ancestor = call.Parent, child = call; ancestor is not null; child = ancestor, ancestor = ancestor.Parent)
        {
            var isInSwitchedBranch =
                ancestor is IConditionalOperation choice
                && child != choice.Condition
                && DevelopmentOnlyCode.ClassifyDevelopmentCondition(choice.Condition) is null
                && !QueriesDatabaseStatus(choice.Condition);
            if (isInSwitchedBranch || ancestor is ISwitchCaseOperation or ISwitchExpressionArmOperation)
            {
                return true;
            }
        }

        return false;
    }

    private static bool QueriesDatabaseStatus(IOperation condition) =>
        condition
            .DescendantsAndSelf()
            .OfType<IInvocationOperation>()
            .Any(c => DatabaseStatusMethods.Contains(c.TargetMethod.Name));

    /// <summary>
    /// Returns true if the program maps endpoints. A program that only migrates is the recommended fix and is not reported.
    /// </summary>
    private static bool ServesRequests(FactContext context, CancellationToken cancellationToken) =>
        EndpointMappingMethods.Any(n => CallSearch.FindCallsByName(n, context, cancellationToken).Any());
}
