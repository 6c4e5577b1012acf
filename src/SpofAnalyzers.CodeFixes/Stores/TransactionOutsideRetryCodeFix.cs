using Microsoft.CodeAnalysis.Operations;
using Microsoft.CodeAnalysis.Text;
using Spof.Shared;
using SpofAnalyzers.Code;
using SpofAnalyzers.Connections;

namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Fixes SPOF2004 in the registration of the context: its retries stay, but do not apply inside a transaction. The transaction is
/// not changed, because repeating it on the same context loses or repeats writes.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(TransactionOutsideRetryCodeFix))]
public sealed class TransactionOutsideRetryCodeFix() : SpofCodeFix(RuleIds.TransactionOutsideRetry)
{
    private static readonly HelperClass Strategy = new("TransactionAwareStrategy", "TransactionAwareStrategy")
    {
        Usings =
        [
            "System",
            "System.Threading",
            "System.Threading.Tasks",
            "System.Transactions",
            "Microsoft.EntityFrameworkCore",
            "Microsoft.EntityFrameworkCore.Storage",
        ],
        RequiredTypes = ["Microsoft.EntityFrameworkCore.Storage.RelationalConnection"],
        RelatedNames = ["DbContextOptions", "DbContext"],
    };

    /// <summary>The strategies that <c>EnableRetryOnFailure</c> creates. Their constructors have its parameters.</summary>
    private static readonly string[] RetryingStrategyTypes =
    [
        "Npgsql.EntityFrameworkCore.PostgreSQL.NpgsqlRetryingExecutionStrategy",
        "Microsoft.EntityFrameworkCore.SqlServerRetryingExecutionStrategy",
        "Microsoft.EntityFrameworkCore.MySqlRetryingExecutionStrategy",
    ];

    private protected override ValueTask<CodeEdit?> CreateEditAsync(FixContext context) => new(CreateEdit(context));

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
            .Select(registration => EditRegistration(registration, context))
            .ToList();
        if (edits.Count == 0 || edits.Contains(null))
        {
            return null;
        }

        return edits[0]! with
        {
            Changes = [.. edits.SelectMany(edit => edit!.Changes)],
            UnsafeReason = edits[0]!.UnsafeReason ?? FailoverHazards.FindRepeatedCommand(context),
            Caution = "Outside transactions, your retries still repeat a save or bulk update whose commit was not answered.",
        };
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
            $"new {editor.Helpers.Use(Strategy, call)}({dependencies}, new {context.FormatType(type, call)}({arguments}))";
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
