using Spof.Libraries;
using Spof.Shared;
using SpofAnalyzers.Connections;

namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Fixes SPOF2003 by retrying only the opening of connections. This repeats no command, so it is safe wherever the
/// transactions are. A program that <see cref="RetrySafety"/> accepts gets the retries of EF Core instead.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(DatabaseWithoutRetryCodeFix))]
public sealed class DatabaseWithoutRetryCodeFix() : SpofCodeFix(RuleIds.DatabaseWithoutRetry)
{
    private const string Title = "Wait for the database during a failover";

    private protected override ValueTask<CodeEdit?> CreateEditAsync(FixContext context) => new(CreateEdit(context));

    private static CodeEdit? CreateEdit(FixContext context)
    {
        var node = context.Node.FirstAncestorOrSelf<ExpressionSyntax>(n =>
            n is InvocationExpressionSyntax or BaseObjectCreationExpressionSyntax
        );
        if (node is null || DatabaseDriver.Find(node, context) is not { } driver)
        {
            return null;
        }

        var editor = new FailoverEditor(driver, context);
        if (context.GetProperty(FindingKeys.IsAdoNet) is not null)
        {
            var openings = ConnectionOpenings.FindUnretried(driver.Server, context.Application, context.CancellationToken);
            return editor.CreateEdit(Title, editor.RetryAll(openings));
        }

        var provider = (InvocationExpressionSyntax)node;
        return EnableRetries(provider, driver, context) ?? editor.CreateEdit(Title, editor.AddInterceptor(provider));
    }

    private static CodeEdit? EnableRetries(InvocationExpressionSyntax provider, DatabaseDriver driver, FixContext context)
    {
        // Npgsql does not retry a host list, and the MySQL providers were not measured.
        var retriesFailover =
            driver.Server == Server.SqlServer
            || (
                driver.Server == Server.PostgreSql
                && context.GetProperty(DatabaseWithoutRetryRule.SingleHostPropertyKey) is not null
            );
        if (
            !retriesFailover
            || !FixContext.TargetsDotNet(context.Document.Project, 8)
            || provider.ArgumentList.Arguments is not [{ NameColon: null } connection]
            || !RetrySafety.IsProven(driver, context)
        )
        {
            return null;
        }

        var options = context.FindUnusedName(driver.Prefix.ToLowerInvariant(), provider);
        var arguments = driver.Server.Driver?.UnretriedConnectionErrorNumber is { } number
            ? $"errorNumbersToAdd: new[] {{ {number} }}"
            : "";
        return new(
            "Retry queries with EnableRetryOnFailure",
            [TextEdits.Append(connection, $", {options} => {options}.EnableRetryOnFailure({arguments})")]
        )
        {
            UnsafeReason = null,
            Caution = "The program only reads. If it saves later, EF Core may repeat a save whose commit was not answered.",
        };
    }
}
