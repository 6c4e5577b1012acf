namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF5006: Reports a database migration that every replica runs at startup. A failed migration or an unavailable database keeps all
/// replicas from starting, and old replicas run against the new schema. The rule is off by default, because this is reasonable for a
/// single replica.
/// </summary>
internal sealed class Spof5006() : OperationRule(Rule)
{
    private const string Fix =
        "Migrate once per deployment. Use a job, an init container or a migration bundle that runs before the new version starts.";

    private static readonly string[] Questions =
    [
        "GetPendingMigrations",
        "GetPendingMigrationsAsync",
        "IsRelational",
        "IsNpgsql",
        "IsSqlServer",
        "CanConnect",
        "CanConnectAsync",
    ];

    private static readonly string[] Endpoints =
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

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF5006",
        DiagnosticSeverity.Info,
        "Every replica migrates the database at startup",
        "'{0}' runs at startup in every replica. No replica starts if the database is unavailable or the migration fails. Migrate once per deployment, in a job or init container.",
        "If every replica migrates the schema at startup, none can start unless the database is available and the migration succeeds.",
        isEnabledByDefault: false
    );

    public override IReadOnlyList<string> Calls => ["Migrate", "MigrateAsync", "EnsureCreated", "EnsureCreatedAsync"];

    public override IReadOnlyList<string> Assemblies => ["Microsoft.EntityFrameworkCore"];

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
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
            && !IsChosen(call)
            && !DevelopmentOnly.Covers(call);
        return alwaysRunsAtStartup && AnswersRequests(context, cancellationToken)
            ? Finding(call.NameLocation(), Fix, call.TargetMethod.Name)
            : null;
    }

    /// <summary>
    /// Returns true if a condition may restrict the call to one of several processes. A condition that only queries the database or
    /// tests for Development does not count.
    /// </summary>
    private static bool IsChosen(IOperation call)
    {
        for (IOperation? at = call.Parent, below = call; at is not null; below = at, at = at.Parent)
        {
            if (
                (
                    at is IConditionalOperation choice
                    && below != choice.Condition
                    && DevelopmentOnly.IsTrueInDevelopmentOnly(choice.Condition) is null
                    && !AsksDatabase(choice.Condition)
                ) || at is ISwitchCaseOperation or ISwitchExpressionArmOperation
            )
            {
                return true;
            }
        }

        return false;
    }

    private static bool AsksDatabase(IOperation condition) =>
        condition.DescendantsAndSelf().OfType<IInvocationOperation>().Any(c => Questions.Contains(c.TargetMethod.Name));

    /// <summary>Returns true if the program maps endpoints. A program that only migrates is the recommended fix and is not reported.</summary>
    private static bool AnswersRequests(FactContext context, CancellationToken cancellationToken) =>
        Endpoints.Any(n => CallSearch.CallsByName(n, context, cancellationToken).Any());
}
