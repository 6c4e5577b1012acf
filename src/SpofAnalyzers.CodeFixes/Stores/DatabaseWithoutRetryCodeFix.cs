using Spof.Libraries;
using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Fixes SPOF2003 with the option of the provider, or by retrying only the opening of connections, which repeats no command.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(DatabaseWithoutRetryCodeFix))]
public sealed class DatabaseWithoutRetryCodeFix() : SpofCodeFix(RuleIds.DatabaseWithoutRetry)
{
    private const string Title = "Wait for the database during a failover";

    private static readonly string[] TransactionNames =
    [
        "BeginTransaction",
        "BeginTransactionAsync",
        "TransactionScope",
        "UseTransaction",
        "UseTransactionAsync",
    ];

    private protected override ValueTask<CodeEdit?[]> CreateEditsAsync(FixContext context)
    {
        var node = context.Node.FirstAncestorOrSelf<ExpressionSyntax>(n =>
            n is InvocationExpressionSyntax or BaseObjectCreationExpressionSyntax
        );
        if (node is null || DatabaseDriver.Find(node, context) is not { } driver)
        {
            return new([]);
        }

        var editor = new FailoverEditor(driver, context);
        if (context.GetProperty(FindingKeys.IsAdoNet) is not null)
        {
            return new([SetRetryProvider(node, driver, context), editor.CreateEdit(Title, editor.RetryAll())]);
        }

        var provider = (InvocationExpressionSyntax)node;
        return new([EnableRetries(provider, driver, context), editor.CreateEdit(Title, editor.AddInterceptor(provider))]);
    }

    private static CodeEdit? SetRetryProvider(ExpressionSyntax connection, DatabaseDriver driver, FixContext context)
    {
        if (
            driver.Namespace != "Microsoft.Data.SqlClient"
            || connection is not BaseObjectCreationExpressionSyntax { Initializer: null }
        )
        {
            return null;
        }

        var initializer = $$"""

            {
                RetryLogicProvider = {{context.FormatType(
                $"{driver.Namespace}.SqlConfigurableRetryFactory",
                connection
            )}}.CreateExponentialRetryProvider(
                    new() { NumberOfTries = 6, DeltaTime = TimeSpan.FromSeconds(1), MaxTimeInterval = TimeSpan.FromSeconds(20) }),
            }
            """;
        var change = TextEdits.Append(connection, initializer.Replace("\n", "\n" + TextEdits.GetIndentation(connection)));
        return new("Retry opening with the retry logic of SqlClient", [change])
        {
            UnsafeReason =
                "After the last attempt, it throws AggregateException, which a handler of SqlException does not catch.",
            IsAlternative = true,
        };
    }

    private static CodeEdit? EnableRetries(InvocationExpressionSyntax provider, DatabaseDriver driver, FixContext context)
    {
        if (
            provider.ArgumentList.Arguments is not [.., { NameColon: null } last]
            || context.GetProperty(DatabaseWithoutRetryRule.HostListPropertyKey) is not null
            || context.FindMention(TransactionNames) is not null
            || $"{provider}".Contains("EnableRetryOnFailure")
        )
        {
            return null;
        }

        var errors = driver.Server.Driver?.UnretriedConnectionErrorNumber is { } number
            ? $"errorNumbersToAdd: new[] {{ {number} }}"
            : "";
        var options = context.FindUnusedName(driver.Prefix.ToLowerInvariant(), provider);
        var changes = last.Expression is SimpleLambdaExpressionSyntax lambda
            ? TextEdits.InsertStatementBefore(
                lambda.ExpressionBody ?? (SyntaxNode?)lambda.Block!.Statements.FirstOrDefault() ?? lambda,
                $"{lambda.Parameter.Identifier}.EnableRetryOnFailure({errors});",
                context.Model
            )
            : [TextEdits.Append(last, $", {options} => {options}.EnableRetryOnFailure({errors})")];

        // A host list in a setting that is not known would get no retries, and the MySQL providers were not measured.
        var retriesFailover =
            driver.Server == Server.SqlServer
            || (
                driver.Server == Server.PostgreSql
                && context.GetProperty(DatabaseWithoutRetryRule.SingleHostPropertyKey) is not null
            );
        var onlyReads = RetrySafety.OnlyQueries(driver, context);
        return new("Retry commands with EnableRetryOnFailure", changes)
        {
            UnsafeReason =
                !onlyReads ? "It repeats a save whose commit was not answered, which can insert a row twice."
                : !retriesFailover ? "It may not retry the errors of a failover, such as that of a host list without a primary."
                : null,
            IsAlternative = !onlyReads || !retriesFailover,
            Caution = "The program only reads. If it saves later, EF Core may repeat a save whose commit was not answered.",
        };
    }
}
