using Microsoft.CodeAnalysis.Operations;
using Microsoft.CodeAnalysis.Text;
using Spof.Shared;
using SpofAnalyzers.Code;
using SpofAnalyzers.Connections;
using SpofAnalyzers.Search;

namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Fixes SPOF2004 in the registration of the context: its retries stay, but do not apply inside a transaction. The transaction is
/// not changed, because repeating it on the same context loses or repeats writes.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(TransactionOutsideRetryCodeFix))]
public sealed class TransactionOutsideRetryCodeFix() : SpofCodeFix(RuleIds.TransactionOutsideRetry)
{
    private const string EntityFramework = SharedDatabase.EntityFramework;

    private static readonly HelperClass Strategy = new(
        "TransactionAwareStrategy",
        "TransactionAwareStrategy",
        ["System", "System.Threading", "System.Threading.Tasks", EntityFramework, $"{EntityFramework}.Storage"]
    );

    /// <summary>The starts of the names of EF Core methods that may write, or rely on a session, when a strategy repeats a command.</summary>
    private static readonly string[] UnrepeatablePrefixes =
    [
        "ExecuteUpdate",
        "ExecuteDelete",
        "SqlQuery",
        "FromSql",
        "OpenConnection",
    ];

    private static readonly string[] CommitNames =
    [
        "Commit",
        "CommitAsync",
        "CommitTransaction",
        "CommitTransactionAsync",
        "Complete",
    ];

    /// <summary>The strategies that <c>EnableRetryOnFailure</c> creates. Their constructors have its parameters.</summary>
    private static readonly string[] RetryingStrategyTypes =
    [
        "Npgsql.EntityFrameworkCore.PostgreSQL.NpgsqlRetryingExecutionStrategy",
        "Microsoft.EntityFrameworkCore.SqlServerRetryingExecutionStrategy",
        "Microsoft.EntityFrameworkCore.MySqlRetryingExecutionStrategy",
    ];

    private protected override ValueTask<CodeEdit?[]> CreateEditsAsync(FixContext context) => new([CreateEdit(context)]);

    private static CodeEdit? CreateEdit(FixContext context)
    {
        if (context.GetProperty(TransactionOutsideRetryRule.RejectedPropertyKey) is null)
        {
            return null;
        }

        var edits = RetryingDbContexts
            .GetOrCreate(context.Application, context.CancellationToken)
            .Registrations.Where(registration =>
                registration.RejectsTransactions && registration.ContextType?.Name == context.GetProperty(FindingKeys.ClientName)
            )
            .Aggregate(new List<CodeEdit?>(), (earlier, registration) =>
            {
                var planned = context.PlannedChanges.Concat(earlier.SelectMany(edit => edit?.Changes ?? []));
                return [.. earlier, EditRegistration(registration, context with { PlannedChanges = [.. planned] })];
            });
        if (edits.Count == 0 || edits.Exists(edit => edit is not { Refusal: null }))
        {
            return edits.Find(edit => edit?.Refusal is not null);
        }

        return edits[0]! with
        {
            Changes = [.. edits.SelectMany(edit => edit!.Changes)],
            UsesMissingCode = edits.Exists(edit => edit!.UsesMissingCode),
            UnsafeReason = edits[0]!.UnsafeReason ?? FindRepeatedCommand(context),
            Caution = "Outside transactions, your retries still repeat a save or bulk update whose commit was not answered.",
        };
    }

    /// <summary>Finds a command after a commit. It never ran while the transaction threw, and the strategy would repeat it.</summary>
    private static string? FindRepeatedCommand(FixContext context)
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

    private static CodeEdit? EditRegistration(RetryRegistration registration, FixContext context)
    {
        if (
            registration
            is not {
                Call: IInvocationOperation
                {
                    TargetMethod.Name: "EnableRetryOnFailure",
                    Syntax: InvocationExpressionSyntax call
                } retries,
                Provider.Syntax: InvocationExpressionSyntax provider
            }
        )
        {
            return null;
        }

        var type = RetryingStrategyTypes.FirstOrDefault(name =>
            retries.TargetMethod.ContainingAssembly.GetTypeByMetadataName(name) is not null
        );
        if (type is null || DatabaseDriver.Find(provider, context) is not { } driver)
        {
            return null;
        }

        var editor = new FailoverEditor(driver, context);
        var dependencies = context.FindUnusedName("dependencies", call);
        var arguments = string.Join(", ", call.ArgumentList.Arguments.Select(argument => $"{argument}").Prepend(dependencies));
        var strategy =
            $"new {editor.Helpers.Use(Strategy, call, ": IExecutionStrategy")}({dependencies}, new {context.FormatType(type, call)}({arguments}))";
        var span = TextSpan.FromBounds(retries.GetNameLocation().SourceSpan.Start, call.Span.End);
        List<SourceChange> changes =
        [
            TextEdits.Replace(
                call.SyntaxTree,
                span,
                $"ExecutionStrategy({dependencies} =>\n{TextEdits.GetIndentation(call)}        {strategy})"
            ),
        ];

        // EF Core opens the connection of a transaction outside the strategy.
        if (!ConnectionOpenings.HasRetryingInterceptor(registration.Provider, context.Application, context.CancellationToken))
        {
            changes.AddRange(editor.AddInterceptor(provider));
        }

        return editor.CreateEdit("Retry only outside transactions, and wait for the database before them", changes);
    }
}
