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

    private protected override async ValueTask<CodeEdit?> CreateEditAsync(FixContext context)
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
            || ClientTimeouts.FindShortestSeconds(clients, context) is not { } timeout
        )
        {
            return null;
        }

        var builder = context.FindUnusedName("clientBuilder", statement);
        var failure = context.FindUnusedName("failure", statement);
        var pipeline = context.FindUnusedName("pipeline", statement);
        var predicates = context.FormatType("Microsoft.Extensions.Http.Resilience.HttpClientResiliencePredicates", statement);

        // No handler can replace the exception of HttpClient.Timeout, so the pipeline must time out first.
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
                    || {{predicates}}.IsTransient({{failure}}.Outcome)),
                // TODO: Return a cached or degraded response. The server may have handled the request.
                FallbackAction = {{failure}} => new({{failure}}.Outcome),
            }){{addTimeout}})
            """;
        var continuation = statement.Expression == registration ? "" : $";\n{builder}";
        var text = context
            .Root.GetText()
            .WithChanges(
                TextEdits.Prepend(registration, $"var {builder} = ").Change,
                TextEdits
                    .Append(registration, (fallback + continuation).Replace("\n", "\n" + TextEdits.GetIndentation(statement)))
                    .Change
            );
        var root = await context
            .Model.SyntaxTree.WithChangedText(text)
            .GetRootAsync(context.CancellationToken)
            .ConfigureAwait(false);
        root = UsingDirectiveEditor.AddUsingIfMissing(
            root,
            context.Model,
            statement.SpanStart,
            "Polly",
            "ResiliencePipelineBuilder"
        );
        return new("Add a fallback", [await TextEdits.ReplaceRootAsync(context, root).ConfigureAwait(false)])
        {
            UnsafeReason = "You must write its response.",
        };
    }
}
