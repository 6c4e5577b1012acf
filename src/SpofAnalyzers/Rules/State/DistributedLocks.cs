namespace SpofAnalyzers.Rules;

/// <summary>Decides whether code runs under a lock that other processes see.</summary>
internal sealed class DistributedLocks(FactContext context, CancellationToken cancellationToken)
{
    private static readonly string[] SqlFunctions = ["advisory_lock", "advisory_xact_lock", "sp_getapplock", "get_lock("];
    private static readonly string[] AcquireVerbs = ["Acquire", "TryAcquire"];

    /// <summary>Returns true for a call of DistributedLock or RedLock.net that takes a lock.</summary>
    public static bool IsLibraryLock(IOperation operation) =>
        operation switch
        {
            IInvocationOperation { TargetMethod: var method } => method.ContainingType.IsInNamespace("RedLockNet")
                || (
                    method.ContainingType.IsInNamespace("Medallion.Threading")
                    && MethodNameVerbs.StartsWithWord(method.Name, AcquireVerbs)
                ),
            IInvalidOperation { Syntax: InvocationExpressionSyntax call } => MethodNameVerbs.StartsWithWord(
                SyntaxNameIndex.GetSimpleName(call) ?? "",
                AcquireVerbs
            ),
            _ => false,
        };

    /// <summary>Returns true if a lock is held at an operation on every known call path.</summary>
    public bool IsHeldAt(IOperation operation)
    {
        var search = FlowSearch.CreateAcrossMethods<IOperation>([operation], site =>
            IsHeldInMethod(site) ? [] : FindCallers(site)
        );
        var roots = search.GetLeaves().ToList();
        return roots.Count > 0 && roots.TrueForAll(IsHeldInMethod) && !search.IsCutShort;
    }

    /// <summary>Returns true for a call that disposes a local variable, also through <c>?.</c>.</summary>
    public static bool IsDisposalOf(ILocalSymbol handle, IOperation operation) =>
        operation is IInvocationOperation { TargetMethod.Name: "Dispose" or "DisposeAsync" } call
        && (call.Parent is IConditionalAccessOperation access ? access.Operation : call.Instance)
            is ILocalReferenceOperation local
        && SymbolEqualityComparer.Default.Equals(local.Local, handle);

    private static bool IsLockSql(IOperation operation) =>
        operation.ConstantValue.Value is string sql
        && SqlFunctions.Any(name => sql.IndexOf(name, StringComparison.OrdinalIgnoreCase) >= 0);

    private IEnumerable<IOperation> FindCallers(IOperation site) =>
        site.GetEnclosingMember() is IMethodSymbol method ? Callers.Get(context).FindKnownCalls(method, cancellationToken) : [];

    private bool IsHeldInMethod(IOperation site)
    {
        var earlier = site.GetRootOperation()
            .Descendants()
            .Where(other => other.Syntax.Span.End <= site.Syntax.SpanStart)
            .ToList();
        var scopes = site.GetAncestors().ToList();
        var handles =
            from variable in earlier.OfType<IVariableDeclaratorOperation>()
            where
                variable.GetAncestors().FirstOrDefault(outer => outer is IBlockOperation or IUsingOperation)
                    is IBlockOperation block
                && scopes.Contains(block)
            where !earlier.Exists(other => IsDisposalOf(variable.Symbol, other))
            where variable.Symbol.IsUsing || variable.Descendants().Any(IsLibraryLock)
            select variable;
        return earlier.Exists(IsLockSql)
            || scopes.OfType<IUsingOperation>().Select(scope => scope.Resources).Concat(handles).Any(TakesLock);
    }

    private bool TakesLock(IOperation code) =>
        Callees
            .Get(context)
            .Search([code], Callees.GetCalls, cancellationToken)
            .Any(body => body.DescendantsAndSelf().Any(part => IsLibraryLock(part) || IsLockSql(part))) == true;
}
