using System.Globalization;
using Spof.Shared;
using SpofAnalyzers.Clients;

namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Adds a fallback strategy outside the other handlers of a client, for SPOF3001 and SPOF3002. The strategy returns the failure
/// until the user supplies a response, so the diagnostic remains.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(MissingFallbackCodeFix))]
public sealed class MissingFallbackCodeFix() : SpofCodeFix(RuleIds.MissingFallback)
{
    private const double ShareOfTimeout = 0.9;

    private protected override ValueTask<CodeEdit?[]> CreateEditsAsync(FixContext context) => new([CreateEdit(context)]);

    /// <summary>Returns the edit for the registration of a client; null if a fallback cannot be its outermost handler.</summary>
    internal static CodeEdit? CreateEdit(FixContext context)
    {
        var clients = HttpFacts
            .GetAllClients(context.Application, context.CancellationToken)
            .GetClientsCreatedAt(context.Node.GetLocation())
            .ToList();

        // The fallback would run inside the default handlers, and hide failures from their retries.
        if (
            clients is not [{ IsGrpc: false, Defaults.Resilience.IsPresentOrUnknown: false } client]
            || context.Node.FirstAncestorOrSelf<InvocationExpressionSyntax>() is not { } registration
            || registration.FirstAncestorOrSelf<ExpressionStatementSyntax>()
                is not { Parent: BlockSyntax or GlobalStatementSyntax } statement
            || statement.SpanStart != registration.SpanStart
            || (client.TimeoutAssignments.Count > 0 && client.TimeoutSeconds is null)
        )
        {
            return null;
        }

        var builder = context.FindUnusedName("clientBuilder", statement);
        var failure = context.FindUnusedName("failure", statement);
        var pipeline = context.FindUnusedName("pipeline", statement);

        // No handler can replace the exception of HttpClient.Timeout, so the pipeline must time out first.
        var timeout = client.TimeoutSeconds > 0 ? client.TimeoutSeconds.Value : ClientCallLimits.DefaultTimeoutSeconds;
        var seconds = (timeout * ShareOfTimeout).ToString("0.###", CultureInfo.InvariantCulture);
        var addTimeout =
            client.Resilience.HasTimeout == true
                ? ""
                : $".AddTimeout({context.FormatType("System.TimeSpan", statement)}.FromSeconds({seconds}))";
        var fallback = $$"""
            ;
            {{builder}}.AddResilienceHandler("fallback", {{pipeline}} => {{pipeline}}.AddFallback(new()
            {
                ShouldHandle = {{failure}} => new({{failure}}.Outcome.Exception is ExecutionRejectedException
                    || HttpClientResiliencePredicates.IsTransient({{failure}}.Outcome)),
                // TODO: Return a cached or degraded response. The server may have handled the request.
                FallbackAction = {{failure}} => new({{failure}}.Outcome),
            }){{addTimeout}})
            """;
        var continuation = statement.Expression == registration ? "" : $";\n{builder}";
        var added = (fallback + continuation).Replace("\n", "\n" + TextEdits.GetIndentation(statement));
        var helpers = new HelperWriter(context);
        helpers.Reference(Package.HttpResilience, statement, ClientPolicies.ResilienceNamespace, "Polly");
        return helpers.Complete(
            new("Add a fallback", [TextEdits.Prepend(registration, $"var {builder} = "), TextEdits.Append(registration, added)])
            {
                UnsafeReason = "You must write its response.",
            }
        );
    }
}
