using Microsoft.CodeAnalysis.Operations;
using Spof.Shared;
using SpofAnalyzers.Code;
using SpofAnalyzers.Connections;
using SpofAnalyzers.Search;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Finds the code that makes a database fix unsafe. Each method returns the reason, or null.</summary>
internal static class FailoverHazards
{
    private const string ConnectionType = "System.Data.IDbConnection";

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

    /// <summary>Finds a caller whose own deadline can end while the opening is retried.</summary>
    public static string? FindDeadline(FixContext context)
    {
        var deadline = Deadline
            .FindAll(context.Application, context.CancellationToken)
            .FirstOrDefault(limit =>
                (limit.Abandons || IsSharedWithFallback(limit)) && limit.Covers(UsesDatabase, context) != false
            );
        if (deadline is null)
        {
            return null;
        }

        var location = FixContext.FormatLocation(deadline.Operation.Syntax);
        return deadline.Abandons
            ? $"A call that {location} stops waiting for could still write after the outage."
            : $"The retries may use up the deadline at {location} before its fallback runs.";

        bool UsesDatabase(IOperation value) =>
            context.Application.IsOrInherits(value.Type, RetryingDbContexts.DbContextType)
            || context.Application.IsOrInherits(value.Type, ConnectionType);

        bool IsSharedWithFallback(Deadline limit) =>
            Callees
                .Get(context.Application)
                .Search([limit.Operation.GetEnclosingFunction()], Callees.GetCalls, context.CancellationToken)
                .GetNodes()
                .SelectMany(body => body.Descendants().OfType<ICatchClauseOperation>())
                .Any(clause => ContinuesWithToken(clause, context));
    }

    /// <summary>Checks whether the program continues without a context wherever that fails, so that waiting would only delay it.</summary>
    public static string? FindOptionalContext(FixContext context)
    {
        var (application, token) = (context.Application, context.CancellationToken);
        if (context.GetProperty(FindingKeys.ClientName) is not { } name)
        {
            return null;
        }

        var fallbacks =
            from tree in CallSearch.FindAnalyzedFiles(name, application, token)
            from call in SyntaxNameIndex.Get(tree, token).AllCalls.Select(context.GetOperation).OfType<IInvocationOperation>()
            where call.Type?.Name is nameof(Task) or nameof(ValueTask) || call.TargetMethod.Name == "SaveChanges"
            where call.GetReceiver().DescendantsAndSelf().Any(value => value.Type?.Name == name)
            where ConnectionOpenings.RunsWhileServing(call, application, token)
            select ConnectionOpenings.HasFallback(call, application, token);
        return fallbacks.DefaultIfEmpty(false).All(hasFallback => hasFallback)
            ? $"The code that uses {name} has fallbacks, which would have to wait."
            : null;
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
            : $"Your retries would then reach the command at {FixContext.FormatLocation(repeated.Syntax)}, which may not be safe to repeat.";
    }

    /// <summary>Returns true if a clause catches database errors, and the code in or after it passes a token.</summary>
    private static bool ContinuesWithToken(ICatchClauseOperation clause, FixContext context)
    {
        if (
            !context.Application.IsOrInherits(clause.ExceptionType, "System.Data.Common.DbException")
            && clause.ExceptionType.Name is not (nameof(Object) or nameof(Exception) or nameof(InvalidOperationException))
        )
        {
            return false;
        }

        var continues = clause.SemanticModel!.AnalyzeControlFlow(clause.Handler.Syntax).EndPointIsReachable;
        return (continues ? clause.GetEnclosingFunction() : clause.Handler)
            .Descendants()
            .Where(value => value.Syntax.SpanStart > clause.Syntax.SpanStart || clause.IsInLoop())
            .Any(value => value is IArgumentOperation { IsImplicit: false, Value.Type.Name: nameof(CancellationToken) });
    }
}
