namespace SpofAnalyzers.Rules;

/// <summary>Detects the reads with which code can check whether its work is already done.</summary>
internal static class StoreReads
{
    private static readonly string[] ReadVerbs =
    [
        "Find",
        "Query",
        "ExecuteScalar",
        "ExecuteReader",
        "RoleExists",
        "StringGet",
        "KeyExists",
    ];

    /// <summary>Returns true for a query, or for a call of a library that reads from a store.</summary>
    public static bool IsRead(IOperation operation) =>
        operation is IInvocationOperation { TargetMethod: { DeclaringSyntaxReferences.IsEmpty: true } method } call
        && (
            (method.IsExtensionMethod && IsQueryable(call.GetReceiver()?.UnwrapConversions().Type))
            || (
                MethodNameVerbs.StartsWithWord(method.Name, ReadVerbs)
                && !method.ContainingType.IsInNamespace("System.Collections")
            )
        );

    /// <summary>Returns true for SQL that inserts a row only if its key is new.</summary>
    public static bool IsConditionalInsert(string sql) =>
        sql.IndexOf("on conflict", StringComparison.OrdinalIgnoreCase) >= 0
        || sql.IndexOf("on duplicate key", StringComparison.OrdinalIgnoreCase) >= 0;

    private static bool IsQueryable(ITypeSymbol? type) =>
        type?.AllInterfaces.Any(contract => contract.Name == nameof(IQueryable)) == true;
}
