using Microsoft.CodeAnalysis.Operations;
using SpofAnalyzers.Code;
using SpofAnalyzers.Search;
using SpofAnalyzers.State;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Finds the statements that must run under one lock: the check for missing work, the migration, and the seeding after it.</summary>
/// <param name="site">The call that migrates or seeds.</param>
/// <param name="context">The code around it.</param>
internal sealed class MigrationRegion(IOperation site, FixContext context)
{
    private static readonly string[] PendingCheckVerbs =
    [
        "GetPendingMigrations",
        "GetAppliedMigrations",
        "IsUpgradeRequired",
        "HasMigrationsToApplyUp",
    ];

    private static readonly string[] OtherWritePatterns =
    [
        "SaveChanges*",
        "ExecuteSql*",
        "ExecuteUpdate*",
        "ExecuteDelete*",
        "ExecuteNonQuery*",
        "Execute",
        "ExecuteAsync",
        "Insert*",
    ];

    /// <summary>Returns the first statement; null for seeding whose check is not in the same method.</summary>
    /// <param name="earliest">The position from which the variables of the lock can be used.</param>
    public IOperation? FindFirst(int earliest)
    {
        var isMigration = DatabaseMigrations.IsMigration(site);

        // A handler or a retry loop around the work must also cover the connection of the lock.
        var enclosing = site.GetAncestors()
            .TakeWhile(outer =>
                outer is not (IAnonymousFunctionOperation or ILocalFunctionOperation or ITryOperation or IWhileLoopOperation)
            )
            .ToList();
        var checks =
            from block in enclosing.OfType<IBlockOperation>()
            from statement in block.Operations
            where statement.Syntax.SpanStart >= earliest && statement.Syntax.SpanStart <= site.Syntax.SpanStart
            where
                GetFirstExpression(statement) is { } expression
                && Reaches(expression, isMigration ? IsPendingCheck : StoreReads.IsRead)
            orderby statement.Syntax.SpanStart
            select statement;
        var own = enclosing.Find(outer => outer.Parent is IBlockOperation || outer.Syntax is StatementSyntax);
        return checks.FirstOrDefault() ?? (isMigration ? own : null);
    }

    /// <summary>Returns the last statement beside the first; null if the lock would be held while the program runs.</summary>
    public IOperation? FindLast(IOperation first)
    {
        IEnumerable<IOperation> statements = first.Parent is IBlockOperation block
            ? block.Operations.SkipWhile(statement => statement != first)
            : [first];
        var last = statements
            .Where(statement => statement is not ILocalFunctionOperation)
            .TakeWhile(statement => !Reaches(statement, MayNotReturn))
            .LastOrDefault(statement => Reaches(statement, Writes));
        return last?.Syntax.Span.End >= site.Syntax.Span.End ? last : null;
    }

    /// <summary>Returns why a lock from the first to the last statement may not be enough, in sentences; null if it is.</summary>
    public string? FindUncoveredWork(IOperation first, IOperation last)
    {
        IEnumerable<IOperation> statements = first.Parent is IBlockOperation block
            ? block.Operations.Where(statement =>
                statement.Syntax.SpanStart >= first.Syntax.SpanStart && statement.Syntax.SpanStart <= last.Syntax.SpanStart
            )
            : [first];
        var locked = statements.ToList();
        if (
            locked.Exists(statement => Reaches(statement, DatabaseMigrations.IsSeeding))
            && !locked.Exists(statement => Reaches(statement, ChecksForRows))
        )
        {
            return "No query under the lock decides whether the seeding is still needed, so both instances may seed.";
        }

        if (locked.Exists(statement => Reaches(statement, ChangesExistingRows)))
        {
            return "The setup also changes existing rows at each start. Check that this is harmless while another instance runs.";
        }

        return FindOtherStartupWrite() is { } write
            ? $"The write at {FixContext.FormatLocation(write.Syntax)} also runs at each start. Check that it is harmless while another instance starts or runs."
            : null;
    }

    /// <summary>Returns true for a removal, or an assignment to a loaded entity, that a later save writes.</summary>
    private static bool ChangesExistingRows(IOperation operation) =>
        operation switch
        {
            IInvocationOperation { TargetMethod: var method } => method.ContainingType.IsInNamespace(
                SharedDatabase.EntityFramework
            ) && MethodNameVerbs.StartsWithWord(method.Name, ["Remove", "Update"]),
            IAssignmentOperation { Target: IPropertyReferenceOperation { Instance: ILocalReferenceOperation entity } } =>
                entity.Type is { DeclaringSyntaxReferences.IsEmpty: false }
                    && LocalWrites.GetSingleValue(entity)?.UnwrapConversions() is not IObjectCreationOperation,
            _ => false,
        };

    private static bool ChecksForRows(IOperation operation) =>
        StoreReads.IsRead(operation)
        || (
            operation is IInvocationOperation { TargetMethod.Name: "EnsureCreated" or "EnsureCreatedAsync" } creation
            && (creation.Parent as IAwaitOperation ?? operation).Parent is not IExpressionStatementOperation
        );

    /// <summary>Returns a write at startup that is not recognized as seeding, such as a script from a file or an update.</summary>
    private IOperation? FindOtherStartupWrite() =>
        (
            from tree in context.Application.Trees
            from call in SyntaxNameIndex.Get(tree, context.CancellationToken).FindMatchingCalls(OtherWritePatterns)
            let operation = context.GetOperation(call)
            where operation is IInvalidOperation || (operation is IInvocationOperation bound && IsLibraryWrite(bound))
            where !DatabaseMigrations.IsSeeding(operation)
            where CodePhase.GetPhase(operation, context.Application, context.CancellationToken) == UsePhase.Startup
            where !Callers.Get(context.Application).IsReachedOnlyInDevelopment(operation, context.CancellationToken)
            select operation
        ).FirstOrDefault();

    private static bool IsLibraryWrite(IInvocationOperation call) =>
        call.TargetMethod is { DeclaringSyntaxReferences.IsEmpty: true, ContainingType: var type }
        && (
            StoreWrites.IsPersistenceCall(call)
            || (type.IsInNamespace(SharedDatabase.EntityFramework) && !type.Name.Contains("ExecutionStrategy"))
        );

    /// <summary>Returns the part of a statement that always runs; null for a block or a handler.</summary>
    private static IOperation? GetFirstExpression(IOperation statement) =>
        statement switch
        {
            IConditionalOperation branch => GetFirstExpression(branch.Condition),
            IBinaryOperation { OperatorKind: BinaryOperatorKind.ConditionalAnd or BinaryOperatorKind.ConditionalOr } both =>
                GetFirstExpression(both.LeftOperand),
            IBlockOperation
            or ITryOperation
            or ILoopOperation
            or IUsingOperation
            or ISwitchOperation
            or ILocalFunctionOperation => null,
            _ => statement,
        };

    private static bool IsPendingCheck(IOperation operation) =>
        operation.Syntax is InvocationExpressionSyntax call
        && MethodNameVerbs.StartsWithWord(SyntaxNameIndex.GetSimpleName(call) ?? "", PendingCheckVerbs);

    private static bool Writes(IOperation operation) =>
        DatabaseMigrations.IsMigration(operation)
        || DatabaseMigrations.IsSeeding(operation)
        || operation
            is IInvocationOperation
            {
                TargetMethod.Name: "SaveChanges" or "SaveChangesAsync" or "Commit" or "CommitAsync" or "AddToRoleAsync"
            };

    private static bool MayNotReturn(IOperation operation) =>
        MigrationPrograms.RunsHost(operation)
        || operation is IForEachLoopOperation { IsAsynchronous: true }
        || (
            operation is ILoopOperation loop
            && (loop is IWhileLoopOperation || loop.IsInfiniteLoop())
            && (loop.HasAwait() || loop.HasDelay())
        );

    private bool Reaches(IOperation code, Func<IOperation, bool> isMatch) =>
        Callees
            .Get(context.Application)
            .Search([code], body => body.GetOperationsInSameFunction().OfType<IInvocationOperation>(), context.CancellationToken)
            .Any(body => body.GetOperationsInSameFunction().Any(isMatch)) == true;
}
