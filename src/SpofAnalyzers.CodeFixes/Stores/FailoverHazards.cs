using Microsoft.CodeAnalysis.Operations;
using SpofAnalyzers.Code;
using SpofAnalyzers.Connections;
using SpofAnalyzers.Search;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Finds the code that makes a database fix unsafe. Each method returns the reason, or null.</summary>
internal static class FailoverHazards
{
    private const string ConnectionType = "System.Data.IDbConnection";

    /// <summary>The methods and the parameter with which Dapper returns before it has read all rows.</summary>
    private static readonly string[] ReaderNames = ["QueryMultiple", "ExecuteReader", "buffered"];

    private static readonly string[] WaitNames = [nameof(Task.WhenAny), nameof(Task.Wait), "WaitAsync"];

    private static readonly string[] CommitNames =
    [
        "Commit",
        "CommitAsync",
        "CommitTransaction",
        "CommitTransactionAsync",
        "Complete",
    ];

    /// <summary>The starts of the names of EF Core methods that may write, or rely on a session, when a strategy repeats a command.</summary>
    private static readonly string[] UnrepeatablePrefixes =
    [
        "ExecuteUpdate",
        "ExecuteDelete",
        "SqlQuery",
        "FromSql",
        "OpenConnection",
    ];

    /// <summary>Checks a Dapper command that would move into a lambda, which runs after its connection is opened.</summary>
    public static string? FindInCommand(InvocationExpressionSyntax call, ExpressionSyntax connection, FixContext context)
    {
        var isReader = call.DescendantTokens().Any(token => ReaderNames.Contains(token.Text.Replace("Async", "")));
        var isOnlyUse =
            context.GetOperation(connection) is ILocalReferenceOperation { Local.IsUsing: true } use
            && !use.IsInLoop()
            && ValueFlow.FindReads(use.Local, use).Count() == 1;
        if (isReader && !isOnlyUse)
        {
            return $"The connection would stay open after '{call.Expression}'.";
        }

        var isStable = context
            .GetOperation(call)
            .DescendantsAndSelf()
            .Where(value => !connection.Contains(value.Syntax))
            .All(value => CanRunLater(value, call, context));
        return isStable ? null : $"'{call.Expression}' and its arguments would be evaluated after the connection is opened.";
    }

    /// <summary>Finds a caller whose own deadline can end while the opening is retried.</summary>
    public static string? FindDeadline(FixContext context)
    {
        var (application, token) = (context.Application, context.CancellationToken);
        var fallbacks =
            from mention in CallSearch.FindMentions(nameof(CancellationTokenSource), application, token)
            from clause in mention.FirstAncestorOrSelf<MemberDeclarationSyntax>()?.DescendantNodes().OfType<CatchClauseSyntax>()
                ?? []
            let handler = context.GetOperation(clause) as ICatchClauseOperation
            where application.IsOrInherits(handler?.ExceptionType, "System.Data.Common.DbException")
            where handler.Descendants().Any(value => value is { IsImplicit: false, Type.Name: nameof(CancellationToken) })
            select $"The retries may use up the deadline of the fallback at {Describe(clause)}.";
        var abandoned =
            from wait in WaitNames.SelectMany(name => CallSearch.FindCallsByName(name, application, token))
            where
                wait is { TargetMethod.ContainingType.Name: nameof(Task), Arguments.IsEmpty: false }
                && MayWaitForDatabase(wait, context)
            select $"A call that {Describe(wait.Syntax)} stops waiting for could still write after the outage.";
        return fallbacks.Concat(abandoned).FirstOrDefault();
    }

    /// <summary>Finds a command after a commit. It never ran while the transaction threw, and the strategy would repeat it.</summary>
    public static string? FindRepeatedCommand(FixContext context)
    {
        var (application, token) = (context.Application, context.CancellationToken);
        var later =
            from commit in CommitNames.SelectMany(name => CallSearch.FindCallsByName(name, application, token))
            where commit.TargetMethod.ContainingType.Name is "IDbContextTransaction" or "DatabaseFacade" or "TransactionScope"
            from site in CallerChain.FindAll(commit, application, token).SelectMany(chain => chain.Calls).Distinct()
            from call in Callees.GetCalls(site.GetEnclosingFunction())
            where call.Syntax.SpanStart > site.Syntax.Span.End
            select call;
        var repeated = Callees
            .Get(application)
            .Search(later, Callees.GetCalls, token)
            .GetNodes()
            .SelectMany(Callees.GetCalls)
            .FirstOrDefault(call =>
                UnrepeatablePrefixes.Any(prefix => call.TargetMethod.Name.StartsWith(prefix, StringComparison.Ordinal))
            );
        return repeated is null
            ? null
            : $"Your retries would then reach the command at {Describe(repeated.Syntax)}, which may not be safe to repeat.";
    }

    private static bool CanRunLater(IOperation value, InvocationExpressionSyntax command, FixContext context) =>
        !context.Application.IsOrInherits(value.Type, ConnectionType)
        && value switch
        {
            IInvocationOperation call => call.TargetMethod
                is { DeclaringSyntaxReferences.IsEmpty: true, MethodKind: not MethodKind.DelegateInvoke },
            IFieldReferenceOperation { Field: var field } => field.IsReadOnly || field.IsConst,
            ILocalReferenceOperation { Local: var local } => !MayChange(local, value, command),
            IParameterReferenceOperation { Parameter: var parameter } => !MayChange(parameter, value, command),
            _ => true,
        };

    /// <summary>Returns true if other code can assign a variable while the command waits for its connection.</summary>
    private static bool MayChange(ISymbol variable, IOperation read, InvocationExpressionSyntax command)
    {
        if (
            command.Parent is AwaitExpressionSyntax
            && SymbolEqualityComparer.Default.Equals(variable.ContainingSymbol, read.GetEnclosingSymbol())
        )
        {
            return false;
        }

        var targets = read.GetRootOperation()
            .Descendants()
            .Select(write => (write as IAssignmentOperation)?.Target ?? (write as IIncrementOrDecrementOperation)?.Target);
        return targets.Any(target =>
            target is ILocalReferenceOperation or IParameterReferenceOperation && $"{target.Syntax}" == variable.Name
        );
    }

    private static bool MayWaitForDatabase(IInvocationOperation wait, FixContext context)
    {
        var tasks = wait.Descendants()
            .OfType<ILocalReferenceOperation>()
            .Where(local => local.Type?.Name == nameof(Task))
            .SelectMany(LocalWrites.GetAllValues)
            .Append(wait);
        var code = Callees.Get(context.Application).Search(tasks, Callees.GetCalls, context.CancellationToken);
        return code.Any(body => body.DescendantsAndSelf().Any(MayUseDatabase)) != false;

        bool MayUseDatabase(IOperation value) =>
            value is IInvocationOperation { TargetMethod.MethodKind: MethodKind.DelegateInvoke }
            || context.Application.IsOrInherits(value.Type, RetryingDbContexts.DbContextType)
            || context.Application.IsOrInherits(value.Type, ConnectionType);
    }

    private static string Describe(SyntaxNode node) =>
        $"{Path.GetFileName(node.SyntaxTree.FilePath)}:{node.GetLocation().GetLineSpan().StartLinePosition.Line + 1}";
}
