namespace SpofAnalyzers.Rules;

/// <summary>Recognizes the calls that migrate or seed a database, whether or not their package is restored.</summary>
internal static class DatabaseMigrations
{
    /// <summary>The method of DbUp. Two concurrent calls both apply a script, and both succeed (dbup-postgresql 7.0.1).</summary>
    public const string DbUpMethod = "PerformUpgrade";

    private const string FluentMigratorMethod = "MigrateUp";
    private const string EntityFrameworkNamespace = "Microsoft.EntityFrameworkCore";

    private static readonly string[] WritingSqlPrefixes = ["insert into ", "create table ", "alter table "];

    public static string[] EntityFrameworkMethods { get; } = ["Migrate", "MigrateAsync", "EnsureCreated", "EnsureCreatedAsync"];

    public static string[] Methods { get; } = [.. EntityFrameworkMethods, DbUpMethod, FluentMigratorMethod];

    /// <summary>The methods of EF Core, ASP.NET Core Identity, ADO.NET and Dapper that <see cref="IsSeeding"/> considers.</summary>
    public static string[] SeedingMethods { get; } =
    [
        "SaveChanges",
        "SaveChangesAsync",
        "CreateAsync",
        "Execute",
        "ExecuteAsync",
        "ExecuteNonQuery",
        "ExecuteNonQueryAsync",
        "ExecuteSqlRaw",
        "ExecuteSqlRawAsync",
    ];

    /// <summary>Returns true for a migration of EF Core, DbUp or FluentMigrator.</summary>
    public static bool IsMigration(IOperation operation)
    {
        if (
            operation.Syntax is not InvocationExpressionSyntax call
            || SyntaxNameIndex.GetSimpleName(call) is not { } name
            || !Methods.Contains(name)
        )
        {
            return false;
        }

        if (operation is IInvocationOperation { TargetMethod.ContainingType: var type })
        {
            return type.IsInNamespace(EntityFrameworkNamespace)
                || type.IsInNamespace("DbUp")
                || type.IsInNamespace("FluentMigrator");
        }

        return operation is IInvalidOperation
            && (
                name is DbUpMethod or FluentMigratorMethod
                || UnboundNameMatcher.GetReceiverExpression(call)
                    is MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Database" }
            );
    }

    /// <summary>Returns true for a call that inserts rows or creates tables. It does not check when the call runs.</summary>
    public static bool IsSeeding(IOperation operation)
    {
        if (
            operation is not (IInvocationOperation or IInvalidOperation)
            || operation.Syntax is not InvocationExpressionSyntax call
            || SyntaxNameIndex.GetSimpleName(call) is not { } name
            || !SeedingMethods.Contains(name)
        )
        {
            return false;
        }

        var neighbors = operation.GetEnclosingFunction().GetOperationsInSameFunction();
        return name switch
        {
            "CreateAsync" => operation
                is IInvocationOperation { TargetMethod.ContainingType.Name: "UserManager" or "RoleManager" },
            "SaveChanges" or "SaveChangesAsync" => neighbors.Any(AddsEntity),
            _ => neighbors.Any(IsWritingSql),
        };
    }

    private static bool AddsEntity(IOperation operation) =>
        operation
            is IInvocationOperation
            {
                TargetMethod: { Name: "Add" or "AddAsync" or "AddRange" or "AddRangeAsync", ContainingType: var type }
            }
        && type.IsInNamespace(EntityFrameworkNamespace);

    private static bool IsWritingSql(IOperation operation) =>
        operation.ConstantValue.Value is string sql
        && WritingSqlPrefixes.Any(prefix => sql.TrimStart().StartsWith(prefix, StringComparison.OrdinalIgnoreCase))
        && !StoreReads.IsConditionalInsert(sql);
}
