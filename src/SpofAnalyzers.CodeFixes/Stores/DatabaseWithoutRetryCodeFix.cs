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

        var errors = driver.Server.Driver
            is { UnretriedConnectionErrorNumber: { } lost, UnretriedRefusalErrorNumber: { } refused }
            ? $"errorNumbersToAdd: new[] {{ {lost}, {refused} }}"
            : "";
        var options = context.FindUnusedName(driver.Prefix.ToLowerInvariant(), provider);
        var changes = last.Expression is SimpleLambdaExpressionSyntax lambda
            ? TextEdits.InsertStatementBefore(
                lambda.ExpressionBody ?? (SyntaxNode?)lambda.Block!.Statements.FirstOrDefault() ?? lambda,
                $"{lambda.Parameter.Identifier}.EnableRetryOnFailure({errors});",
                context.Model
            )
            : [TextEdits.Append(last, $", {options} => {options}.EnableRetryOnFailure({errors})")];

        return new("Retry commands with EnableRetryOnFailure", changes)
        {
            UnsafeReason =
                "It repeats a save whose commit was not answered, which can insert a row twice. It has no deadline, so a call can take minutes.",
            IsAlternative = true,
        };
    }
}
